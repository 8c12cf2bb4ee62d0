// @ts-check
// Starts the programs that are measured. `OTTLA` names the binary.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { processTree } from './meter.mjs';

export const ROOT = resolve(import.meta.dirname, '../..');
export const OTTLA = resolve(process.env.OTTLA ?? join(ROOT, 'target/release/ottla'));

const KEPT_ERROR_CHARACTERS = 300;

/** @param {import('./trial.mjs').Trial} trial */
export const temporaryFolder = async (trial) => trial.resources.use(await mkdtempDisposable(join(tmpdir(), 'ottla-bench-'))).path;

/** A program that is killed, with its descendants, when its trial ends. */
export class Child {
  /** The end of its standard error. */
  errors = '';
  #process;
  #lines;
  /** @type {Promise<number | null>} */
  #status;

  /**
   * @param {import('./trial.mjs').Trial} trial
   * @param {string[]} command
   * @param {NodeJS.ProcessEnv} [env]
   */
  constructor(trial, [program, ...args], env) {
    const child = this.#process = spawn(program, args, { env: { ...process.env, ...env } });
    this.#status = new Promise((resolve) => child.on('close', resolve));
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    child.stderr.on('data', (text) => { this.errors = (this.errors + text).slice(-KEPT_ERROR_CHARACTERS); });
    child.on('error', ({ message }) => { this.errors = message; });
    // The next read reports that the program has exited.
    child.stdin.on('error', () => {});
    trial.resources.defer(() => this.#kill());
  }

  /** It and its descendants, while it runs. */
  pids = () => {
    const { pid, exitCode, signalCode } = this.#process;
    return pid && exitCode === null && signalCode === null ? processTree(pid) : [];
  };

  /** @param {string} line */
  write(line) {
    this.#process.stdin.write(`${line}\n`);
  }

  /** @returns {Promise<string>} */
  async readLine() {
    const { value, done } = await this.#lines.next();
    assert.ok(!done, `${this.#process.spawnfile} has exited: ${this.errors}`);
    return value;
  }

  /** Ends its input, and returns the rest of its output once it has succeeded. */
  async finish(input = '') {
    this.#process.stdin.end(input);
    const lines = await Array.fromAsync(this.#lines);
    assert.ok(await this.#status === 0, `${this.#process.spawnfile} has failed: ${lines.slice(-4).join('\n')} ${this.errors}`);
    return lines;
  }

  /** Shuts it down cleanly. */
  async stop() {
    this.#process.kill();
    await this.#status;
  }

  async #kill() {
    for (const pid of this.pids()) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It has exited meanwhile.
      }
    }
    await this.#status;
  }
}
