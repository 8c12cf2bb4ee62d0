// @ts-check
// Reads the CPU time and the peak memory of running processes from `/proc`.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';

/**
 * The processes to measure.
 * @typedef {object} Subject
 * @property {() => number[]} pids
 * @property {RegExp} [threads] The names of the threads that count, besides each main thread. By default, all count.
 * @property {number} [intervalMs] A thread that exits loses its time since the last reading.
 */

/**
 * A process can exit between any two accesses.
 * @template T
 * @param {() => T} access
 */
function ifRunning(access) {
  try {
    return access();
  } catch (error) {
    if (!['ENOENT', 'ESRCH'].includes(/** @type {NodeJS.ErrnoException} */ (error).code ?? '')) throw error;
    return undefined;
  }
}

/** @param {string} path */
export const readProc = (path) => ifRunning(() => readFileSync(`/proc/${path}`, 'utf8')) ?? '';

/** @param {number} pid */
const threadsOf = (pid) => ifRunning(() => readdirSync(`/proc/${pid}/task`)) ?? [];

/**
 * A process and its descendants.
 * @param {number} pid
 * @returns {number[]}
 */
export function processTree(pid) {
  const children = threadsOf(pid).flatMap((thread) => readProc(`${pid}/task/${thread}/children`).match(/\d+/g) ?? []);
  return [pid, ...children.map(Number).flatMap(processTree)];
}

/** Measures from its creation. It reads `schedstat`, because `stat` counts in steps of 10 ms. */
export class Meter {
  #subject;
  /** @type {Map<string, number>} */
  #nanosecondsByThread = new Map();
  #peakBytes = 0;
  #startSeconds = 0;
  #startMs = performance.now();

  /** @param {Subject} subject */
  constructor(subject) {
    this.#subject = subject;
    // This resets the kernel's record of the peak.
    for (const pid of subject.pids()) ifRunning(() => writeFileSync(`/proc/${pid}/clear_refs`, '5'));
    this.#startSeconds = this.read().cpu;
  }

  /** The CPU seconds of all processes, the elapsed seconds, and the peak resident memory of the largest process. */
  read() {
    const { pids, threads } = this.#subject;
    for (const pid of pids()) {
      const kibibytes = Number(/^VmHWM:\s*(\d+)/m.exec(readProc(`${pid}/status`))?.[1] ?? 0);
      this.#peakBytes = Math.max(this.#peakBytes, kibibytes * 1024);
      for (const thread of threadsOf(pid)) {
        if (threads && Number(thread) !== pid && !threads.test(readProc(`${pid}/task/${thread}/comm`))) continue;
        const nanoseconds = Number.parseInt(readProc(`${pid}/task/${thread}/schedstat`));
        if (nanoseconds > 0) this.#nanosecondsByThread.set(thread, nanoseconds);
      }
    }
    const cpu = this.#nanosecondsByThread.values().reduce((sum, each) => sum + each, 0) / 1e9 - this.#startSeconds;
    return { cpu, elapsed: (performance.now() - this.#startMs) / 1000, megabytes: this.#peakBytes / 1e6 };
  }
}
