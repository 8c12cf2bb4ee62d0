// @ts-check
// Cases that are scripts for the lab's shell, and so run in both `ottla sh` and the page.
import assert from 'node:assert/strict';

/**
 * @typedef {object} Input
 * @property {number} n The size.
 * @property {number} seed For `srand` and the lab.
 * @property {string} word A prefix for names and keys.
 * @property {number} keys The number of distinct keys, which grows with `n`.
 * @property {number} bytes A record size near 100.
 */

/**
 * A line that is timed. It must succeed, and it or its check must print a line that shows that all the work was done.
 * @typedef {object} Stage
 * @property {string} time
 * @property {string} [name] Needed if the script has several stages.
 * @property {string} [check] Runs afterwards, untimed.
 * @property {string | number} [prints] By default, `n`.
 */

/**
 * @typedef {object} Script
 * @property {string} name
 * @property {number} size
 * @property {string} [version] Of Kafka.
 * @property {boolean} [needsPython]
 * @property {(input: Input) => (string | Stage)[]} steps A string is an untimed line, which must succeed.
 */

/**
 * A terminal of a new lab.
 * @typedef {object} Shell
 * @property {import('./meter.mjs').Subject} subject
 * @property {(line: string) => Promise<string[]>} run Returns the last lines of output, or throws if the line fails.
 */

/** @typedef {{ seed: number } & Pick<Script, 'version' | 'needsPython'>} Lab */
/** @typedef {(trial: import('./trial.mjs').Trial, lab: Lab) => Promise<Shell>} OpenShell */

/**
 * @param {import('./trial.mjs').Trial} trial
 * @returns {Input}
 */
export const inputOf = ({ n, random }) => ({
  n,
  seed: random.between(1, 1e6),
  word: random.word(),
  keys: Math.ceil(n / random.between(5, 20)),
  bytes: random.between(80, 120),
});

/**
 * A command that appends lines to a file.
 * @param {string} path
 * @param {string[]} lines Without single quotes.
 */
export const append = (path, ...lines) => `printf '%s\\n' ${lines.map((line) => `'${line}'`).join(' ')} >> ${path}`;

/**
 * A command that prints `n` JSON lines of about 35 bytes, with a unique `id`, a key `k` and a number `v`.
 * @param {Input} input
 */
export const jsonLines = ({ n, seed, word, keys }) => (
  `awk 'BEGIN { srand(${seed}); for (i = 1; i <= ${n}; i++) `
  + `printf "{\\"id\\":%d,\\"k\\":\\"${word}%d\\",\\"v\\":%d}\\n", i, rand() * ${keys}, rand() * 10000 }'`
);

/**
 * @param {Script[]} scripts
 * @param {string} via
 * @param {OpenShell} openShell
 * @returns {import('./compare.mjs').Case[]}
 */
export const scriptCases = (scripts, via, openShell) => scripts.map(({ name, size, steps, ...lab }) => ({
  via,
  name,
  size,
  async run(trial) {
    const input = inputOf(trial);
    const shell = await openShell(trial, { ...lab, seed: input.seed });
    await shell.run('set -o pipefail');
    for (const step of steps(input)) {
      if (typeof step === 'string') {
        await shell.run(step);
        continue;
      }
      const output = await trial.time(shell.subject, () => shell.run(step.time), step.name);
      const lines = step.check ? await shell.run(step.check) : output;
      const wanted = String(step.prints ?? input.n);
      assert.ok(lines.includes(wanted), `Expected ${wanted} from ${step.name ?? name}, but got: ${lines.slice(-4).join('\n')}`);
    }
  },
}));
