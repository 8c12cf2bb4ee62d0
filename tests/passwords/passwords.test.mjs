// Which lines have a secret. These tests need no browser; `tests/e2e/passwords.test.mjs` imports them.
import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { test } from 'node:test';
import { promptName, secretNames } from '../../www/passwords/find.js';
import { option, quote } from '../../www/shared/quote.js';

const secretName = (line) => secretNames(line)[0];
const ROOT = new URL('../../', import.meta.url);
const read = (path) => readFile(new URL(path, ROOT), 'utf8');

/** A lesson's other answers, which only its test types, and the values of its variables. */
const NEVER_TYPED = /^(?:(?:accepts|refuses) = \[(?:\n[^]*?^\]|.*)|\w+ = \["[^"=]*"(?:, "[^"=]*")*\])$/gm;

/** A line of a lesson or starting point as the lab gets it, without the TOML around it. */
function unwrap(line) {
  const setting = /^"([\w.-]+)" = (["'])(.*)\2$/.exec(line);
  if (setting) return `${setting[1]}=${setting[3]}`;
  return line.replace(/^\s*(?:'''|"(?=.*",$))|(?:'''|"),$/g, '').replace(/^(?:set|\d\$|try\d) /, '');
}

test('secrets are told from mentions of the word', async () => {
  const cases = (await read('tests/passwords/lines.txt')).split('\n').filter((line) => line.includes('\t')).map((line) => line.split('\t'));
  assert.deepEqual(cases.map(([, line]) => [secretName(line) ?? '-', line]), cases);
});

test('every secret of a line is named, but no part of one', () => {
  for (const [line, names] of [
    ['kcat -X sasl.password=hunter2 -X ssl.key.password=hunter3 -L', ['sasl.password', 'ssl.key.password']],
    ["kafka-configs.sh --add-config 'ssl.key.password=a1,ssl.keystore.password=b2'", ['ssl.key.password', 'ssl.keystore.password']],
    ['PlainLoginModule required password="a my.secret=b" user_shop="c";', ['password', 'user_shop']],
    ['echo "password=\\"a my.secret=b\\"" API_TOKEN=c', ['password', 'API_TOKEN']],
  ]) assert.deepEqual(secretNames(line), names, line);
});

test('nothing that a lesson or a starting point types is a secret', async () => {
  const lessons = (await readdir(new URL('lessons', ROOT))).filter((name) => /\.(md|toml)$/.test(name)).map((name) => `lessons/${name}`);
  const texts = await Promise.all([...lessons, 'src/site/ui/src/state/starts.txt'].map(read));
  const lines = texts.flatMap((text) => text.replace(NEVER_TYPED, '').split('\n')).map(unwrap);
  assert.deepEqual(lines.filter(secretName), [], 'Use a password from SAMPLES in www/passwords/patterns.js, or add this one.');
  assert.ok(lines.filter((line) => secretName(line.replaceAll('-secret', '-hunter2'))).length > 30, 'The lines with a password were read.');
});

test('a password is found whatever its characters', () => {
  const parts = ['$UPER', '${A}', '${a:b}', '$(a)', '<a>', '{a}', '***', 'true', 'null', 'os.a', 'shop-secret', '""', ...' \t\'"\\`$#;&|()-@/:‸é'];
  const passwords = parts.flatMap((first) => [`${first}x9`, ...parts.map((second) => `${first}${second}x9`)]);
  const jaas = (password) => `sasl.jaas.config=PlainLoginModule required username="shop" password=${JSON.stringify(password)};`;
  const places = [
    (password) => `kafka-configs.sh --alter ${option('add-config', `SCRAM-SHA-512=[password=${password}]`)} --entity-type users`,
    (password) => `kcat -X ${quote(`sasl.password=${password}`)} -L`,
    (password) => `keytool -list -storepass ${quote(password)}`,
    (password) => `openssl genrsa -passout ${quote(`pass:${password}`)}`,
    (password) => `export PASS=${quote(password)}`,
    (password) => `ssl.key.password=${password}`,
    (password) => `Producer({"sasl.password": ${JSON.stringify(password)}})`,
    (password) => `echo ${quote(jaas(password))} > client.properties`,
    jaas,
  ];
  assert.deepEqual(places.flatMap((place) => passwords.map(place)).filter((line) => !secretName(line)), []);
  const whole = parts.filter((part) => part.trim() && part !== 'shop-secret');
  assert.deepEqual(whole.map(places[0]).filter((line) => !secretName(line)), []);
});

test('the answer to a prompt for a password is a secret', () => {
  for (const command of ['read -s X', 'read -rsp "Login: " X; echo', 'read DB_PASSWORD']) assert.equal(promptName(command, '$UPER'), 'read', command);
  for (const command of ['read name', 'read -s PASS < file', 'echo ready to pass']) assert.equal(promptName(command, 'ls'), undefined, command);
  assert.equal(promptName('read -s PASS', 'mara-secret'), undefined);
});
