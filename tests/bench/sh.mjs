// @ts-check
// The interface `ottla sh`.
import assert from 'node:assert/strict';
import { Child, OTTLA } from './child.mjs';

const KEPT_LINES = 30;
/** `ottla sh` stops virtual time when a command is silent. Each line in the second terminal lets more of it pass. */
const TICK = '[2] echo tick';

/** @type {import('./script.mjs').OpenShell} */
export async function openSh(trial, { seed, version = '4.3' }) {
  const child = new Child(trial, [OTTLA, 'sh', '--seed', String(seed), '--version', version]);
  let isTicking = false;

  /** @param {string} command */
  async function run(command) {
    child.errors = '';
    child.write(`${command}; echo "status: $?"`);
    if (!isTicking) child.write(TICK);
    isTicking = true;
    const lines = [];
    for (;;) {
      const line = await child.readLine();
      if (line.startsWith('status: ')) {
        assert.ok(line === 'status: 0', `${line} ${child.errors || lines.slice(-4).join('\n')}`);
        return lines;
      }
      if (line === 'tick') child.write(TICK);
      else if (!/^(\$ |--- terminal \d|echo tick)/.test(line)) lines.push(line);
      if (lines.length > KEPT_LINES) lines.shift();
    }
  }
  return { subject: child, run };
}
