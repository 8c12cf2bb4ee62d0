// `ottla serve --console`, while the real kcat produces. It needs target/debug/ottla, and no built site.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { produce } from '../../www/console/commands.js';
import { INPUTS, LINES, button, catchUp, consoleOf, doFourTasks, field, openTopic, runButton, shows } from './console.mjs';
import { openConsole, query, run, startServer, stopServer, url } from './served-console.mjs';
import { ONLY_WHOLE, looks, violations } from './site.mjs';

const SERVER = 'localhost:23092';
const HOSTILE = `<img src=x onerror=alert(1)> '"; $(echo no) \`echo no\` !! \\n %s {a,b} * \u202e`;

let liveProducer, ticker;

const createTopic = (name, partitions = 1) => `kafka-topics.sh --bootstrap-server ${SERVER} --create --topic ${name} --partitions ${partitions}`;

before(async () => {
  await startServer('--base-port', SERVER.split(':')[1]);
  await run([createTopic('large', 3), createTopic('live'), createTopic('odd')].join('; '));
  await promisify(execFile)('bash', ['-c', `${LINES} | kcat -P -b ${SERVER} -t large -K :`]);
  await run(Object.keys(INPUTS).map((group) => catchUp(SERVER, group)).join('; '));
  liveProducer = spawn('kcat', ['-P', '-b', SERVER, '-t', 'live'], { stdio: ['pipe', 'inherit', 'inherit'] });
  // kcat reads its input in blocks of 1 KiB.
  ticker = setInterval(() => liveProducer.stdin.write(`tick ${'.'.repeat(250)}\n`.repeat(4)), 200);
});

after(async () => {
  clearInterval(ticker);
  liveProducer?.kill('SIGKILL');
  await stopServer();
});

// `console.test.mjs` does the same tasks with every input device.
for (const [name, { viewport }] of looks(INPUTS, 'mouse')) {
  test(`create, produce, search and reset: ${name}`, async (t) => doFourTasks(await openConsole(t, { viewport }), name));
}

test('the live view follows a real producer, and the views are accessible', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t, { hash: '#/topic/live', bypassCSP: true });
  await field(page, 'Live').check();
  await shows(page, /^Live: \d\d shown/);
  await consoleOf(page).getByRole('row').nth(1).click();
  await shows(page, 'CreateTime');
  assert.deepEqual(await violations(page), []);
  for (const [name, text] of [['Produce', 'Preview'], [/^Overview/, 'KRaft quorum'], ['Quotas', 'No quotas'], ['Security', 'No authorizer']]) {
    await button(page, name).click();
    await shows(page, text);
    assert.deepEqual(await violations(page), [], text);
  }
});

test('the produce command sends exactly the given bytes', async () => {
  const cluster = await query('cluster');
  const messages = [
    { key: HOSTILE, value: HOSTILE },
    { key: '-k:|', value: '-n' },
    { key: '', value: '' },
    { key: null, value: '' },
    { key: ':|<key>', value: null, headers: [['', '<end><null>'], ['a=b', null], ['', ''], [' z ', '\0<is><next>']] },
    { key: ':|\t\x1f', value: 'a\nb\r\n\x1e\x1b[31m\x001\\0\u0085\n', headers: [['-h', `=${HOSTILE}\n`]] },
    { key: 'gone', value: null, partition: '0' },
    { key: 'k{n}', value: `'{n}{n}`, count: 2 },
  ].map((message) => ({ headers: [], partition: '', count: 1, ...message }));
  await run(messages.map((message) => produce(cluster, 'odd', message).join(' ')).join('; '));
  const expected = [...messages.slice(0, -1), { key: 'k1', value: `'11`, headers: [] }, { key: 'k2', value: `'22`, headers: [] }];
  for (const [offset, { key, value, headers }] of expected.entries()) {
    const stored = await query('message', { topic: 'odd', partition: 0, offset });
    const text = (data) => data && Buffer.from(data.base64, 'base64').toString();
    assert.deepEqual([text(stored.key), text(stored.value), stored.headers], [key, value, headers]);
  }
});

/** Opens the details of the oldest message of a topic, and selects "Produce again". */
async function produceAgain(page, topic) {
  await page.goto(`${url}#/topic/${topic}`);
  await consoleOf(page).getByLabel(`Messages in ${topic}`).getByRole('row', { name: /\d B/ }).last().click();
  await button(page, 'Produce again…').click();
}

/** Runs the form's command, and returns the first two messages of a partition without their timestamps. */
async function originalAndCopy(page, topic, partition) {
  await runButton(page).click();
  await shows(page, /^Finished in Terminal/);
  return Promise.all([0, 1].map(async (offset) => ({ ...await query('message', { topic, partition, offset }), timestamp: 0 })));
}

/** Creates a topic, and pipes the output of `printf` to its partition 2 with the real kcat. */
async function seed(topic, format, options) {
  await run(createTopic(topic, 3));
  await promisify(execFile)('bash', ['-c', `printf '${format}' | kcat -P -b ${SERVER} -t ${topic} -p 2 -D END ${options}`]);
}

test('"Produce again" keeps every byte, null and the partition', async (t) => {
  const page = await openConsole(t);
  const allBytes = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
  for (const [topic, format, options] of [
    ['breaks', '\ufeffa\\nbKEY\\n\\\\n\u0085📀\\r\\n\\r', "-K KEY -H $'trace=l1\\nl2\\r' -H null -H empty= -H a=1 -H a==2 -H $'x\\ny=\ufffd'"],
    ['bytes', `${allBytes}KEY${allBytes}`, '-K KEY'],
    ['empty', ':', '-K :'],
    ['nulls', ':', '-K : -Z'],
    ['tombstone', ':', "-K : -Z -k ''"],
  ]) {
    await seed(topic, format, options);
    await produceAgain(page, topic);
    const [original, copy] = await originalAndCopy(page, topic, 2);
    assert.deepEqual(copy, original, topic);
  }
});

test('editing a copied field keeps its other bytes', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t);
  await seed('edited', 'a\\r\\n\\xff', "-H $'trace=l1\\nl2'");
  await produceAgain(page, 'edited');
  await shows(page, 'Preview');
  for (const name of ['Value', 'Header value']) await field(page, name).fill(`${await field(page, name).inputValue()}!`);
  const [, { value, headers }] = await originalAndCopy(page, 'edited', 2);
  assert.deepEqual([atob(value.base64), headers], ['a\r\n\xff!', [['trace', 'l1\nl2!']]]);
});

test('"Produce again" says when no command can send the message', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t);
  await seed('binary-header', 'v', "-H $'id=\\xff'");
  await produceAgain(page, 'binary-header');
  await shows(page, 'This message cannot be copied exactly');
  const unnamed = { key: 'k', value: 'v', headers: [['', 'x']], partition: '', count: 1 };
  await run(`${createTopic('unnamed', 3)}; ${produce(await query('cluster'), 'unnamed', unnamed).join(' ')}`);
  await produceAgain(page, 'unnamed');
  await shows(page, 'No command can send this message to a chosen partition');
  assert.equal(await runButton(page).isDisabled(), true);
  await consoleOf(page).getByRole('combobox', { name: 'Partition' }).selectOption('');
  const [original, copy] = await originalAndCopy(page, 'unnamed', await query('partition_for_key', { topic: 'unnamed', key: 'k' }));
  assert.deepEqual([copy, copy.headers], [original, unnamed.headers]);
});

test('the cluster answers during a costly jq search, and "Clear filters" ends it', ONLY_WHOLE, async (t) => {
  await run(`${createTopic('costly')}; seq 3000 | kcat -P -b ${SERVER} -t costly`);
  const page = await openConsole(t, { hash: '#/topic/costly' });
  await field(page, 'jq').fill('[range(200000)]|length<0');
  await shows(page, /\b[1-9]\d? of 3,000/);
  await promisify(execFile)('kcat', ['-L', '-b', SERVER, '-m', '30']);
  await button(page, 'Clear filters').click();
  await shows(page, '500 shown');
});

test('HTML, control characters and a 1 MB value stay text', async (t) => {
  const page = await openConsole(t);
  await openTopic(page, 'odd');
  await button(page, 'Produce').click();
  await field(page, 'Key').fill('<b>big</b>');
  await field(page, 'Value').fill(`<script>alert(1)</script>\x07${'x'.repeat(1_000_000)}`);
  await runButton(page).click();
  await shows(page, /^Finished in Terminal/);
  await button(page, 'Messages').click();
  await consoleOf(page).getByRole('row', { name: '<b>big</b>' }).click();
  await consoleOf(page).getByRole('article').getByText('<script>alert(1)</script>␇xxx').waitFor();
  await shows(page, '976.6 KiB');
  await field(page, 'Key').fill(HOSTILE);
  await shows(page, '1 found');
  await runButton(page).click();
  await page.getByRole('log').getByText('"offset":0').waitFor();
  assert.equal(await page.locator('main :is(img, script)').count(), 0);
});

test('deleting a topic needs its name, and deletes no other topic', async (t) => {
  await run(`${createTopic('a.b')}; ${createTopic('a-b')}`);
  const page = await openConsole(t, { hash: '#/topic/a.b' });
  await button(page, 'Delete…').click();
  await shows(page, 'This cannot be undone.');
  assert.equal(await runButton(page).isDisabled(), true);
  await page.keyboard.type('a.b\n');
  await consoleOf(page).getByRole('heading', { name: 'Topics' }).waitFor();
  assert.deepEqual((await query('cluster')).topics.map(({ name }) => name).filter((name) => /^a.b$/.test(name)), ['a-b']);
});

test('other origins and host names are refused, and commands see only the simulated machine', async () => {
  const status = async (headers) => {
    const sent = request(`${url}api/query`, { method: 'POST', headers: { 'Content-Type': 'application/json', ...headers } });
    const [response] = await once(sent.end('{"cluster":{}}'), 'response');
    return response.resume().statusCode;
  };
  assert.equal(await status({}), 200);
  assert.equal(await status({ Origin: 'http://example.test' }), 403);
  assert.equal(await status({ Host: 'example.test' }), 403);
  assert.equal(await status({ 'Content-Type': 'text/plain' }), 415);
  assert.match(await run(`cat ${fileURLToPath(import.meta.url)}`), /No such file or directory/);
});

test('a pointer in the terminal opens the manual, although the binary has no site', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t);
  await page.locator('.terminal summary').click();
  await page.locator('.terminal input').fill('coproc a');
  await page.keyboard.press('Enter');
  const response = await fetch(await page.getByRole('link', { name: 'docs/compatibility.md' }).getAttribute('href'));
  assert.match(response.headers.get('content-type'), /^text\/plain/);
  assert.match(await response.text(), /^# Differences from Kafka/);
});
