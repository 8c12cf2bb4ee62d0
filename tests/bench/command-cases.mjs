// @ts-check
// `ottla test`, the Compose check and the test fixtures.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { Child, OTTLA, ROOT, temporaryFolder } from './child.mjs';

/** @typedef {import('./trial.mjs').Trial} Trial */

const MIN_TEST_RECORDS = 20;
const JUNIT = join(ROOT, 'packages/junit');

/** Each fixture's driver prints a line once it has started. It then reads topics, serves them, and counts those with a leader. */
const PYTHON_DRIVER = `
from ottla import serve
print("started", flush=True)
topics = input().split()
with serve(*(f"--topic={topic}:3:3" for topic in topics)) as ottla:
    print(sum(ottla.leader(topic, 2) > 0 for topic in topics), flush=True)
    input()
`;
const JAVA_DRIVER = `
void main() {
    var topics = List.of(IO.readln("started\\n").split(" "));
    try (var server = new ottla.junit.Ottla(topics.stream().map(topic -> "--topic=" + topic + ":3:3").toArray(String[]::new))) {
        IO.readln(topics.stream().filter(topic -> server.leader(topic, 2) > 0).count() + "\\n");
    }
}
`;

/**
 * Times an `ottla` command from its start to its exit, without the programs that it runs. Returns its output.
 * @param {Trial} trial
 * @param {string[]} args
 * @param {string} [stage]
 */
export async function timeCommand(trial, args, stage) {
  const child = new Child(trial, [OTTLA, ...args]);
  const lines = await trial.time({ pids: () => child.pids().slice(0, 1), intervalMs: 5 }, () => child.finish(), stage);
  return lines.join('\n');
}

/**
 * A working Compose file whose application has `trial.n` variables.
 * @param {Trial} trial
 */
export function composeFile({ n, random }) {
  const variables = Array.from({ length: n }, (_, index) => `      ${random.word().toUpperCase()}_${index}: \${UNSET:-${random.word()}}\n`);
  return `services:
  kafka:
    image: apache/kafka:4.3.1
    ports: ["9092:9092"]
  app:
    image: nginx
    environment:
${variables.join('')}`;
}

/** @param {Trial} trial */
async function composeCheck(trial) {
  const path = join(await temporaryFolder(trial), 'compose.yaml');
  await writeFile(path, composeFile(trial));
  assert.match(await timeCommand(trial, ['serve', '--compose', path, '--check', '--no-strict']), /localhost:9092/);
}

/** @param {Trial} trial */
async function applicationTest(trial) {
  const folder = await temporaryFolder(trial);
  const lines = Array.from({ length: Math.max(MIN_TEST_RECORDS, trial.n) }, (_, id) => `order-${id}\t{"id":${id},"item":"${trial.random.word()}"}\n`);
  await writeFile(join(folder, 'records.tsv'), lines.join(''));
  const report = await timeCommand(trial, [
    'test', '--input=orders', '--output=invoices', '--scenario=acknowledgement-lost', '--base-port=0',
    `--records=${folder}/records.tsv`, `--report=${folder}/report`, '--', process.execPath, join(import.meta.dirname, 'copier.mjs'),
  ]);
  assert.match(report, /PASS +acknowledgement-lost/);
}

/**
 * @param {Trial} trial
 * @param {Child} driver
 */
async function timeFixture(trial, driver) {
  const word = trial.random.word();
  await driver.readLine();
  const count = await trial.time(driver, () => {
    driver.write(Array.from({ length: trial.n }, (_, index) => `${word}${index}`).join(' '));
    return driver.readLine();
  });
  assert.equal(Number(count), trial.n);
  await driver.finish('\n');
}

/** @param {Trial} trial */
async function pytestFixture(trial) {
  await timeFixture(trial, new Child(trial, ['python3', '-c', PYTHON_DRIVER], { OTTLA, PYTHONPATH: join(ROOT, 'packages/python/src') }));
}

/** @type {string | undefined} */
let junitClassPath;

/** @param {Trial} trial */
async function junitFixture(trial) {
  const folder = await temporaryFolder(trial);
  if (!junitClassPath) {
    const goals = ['compiler:compile', 'dependency:build-classpath', `-Dmdep.outputFile=${folder}/libraries`];
    await new Child(trial, ['mvn', '--batch-mode', '--quiet', '--file', JUNIT, ...goals]).finish();
    junitClassPath = join(JUNIT, 'target/classes') + delimiter + await readFile(join(folder, 'libraries'), 'utf8');
  }
  const source = join(folder, 'Driver.java');
  await writeFile(source, JAVA_DRIVER);
  await timeFixture(trial, new Child(trial, ['java', '-XX:TieredStopAtLevel=1', '-cp', junitClassPath, source], { OTTLA }));
}

/** @type {import('./compare.mjs').Case[]} */
export const COMMAND_CASES = [
  { via: 'serve', name: 'compose-check', size: 400, run: composeCheck },
  // `ottla test` accepts up to 2,000 records.
  { via: 'test', name: 'records', size: 160, run: applicationTest },
  { via: 'fixture', name: 'pytest-topics', size: 50, run: pytestFixture },
  { via: 'fixture', name: 'junit-topics', size: 50, run: junitFixture },
];
