// @ts-check
import { Meter } from './meter.mjs';

/**
 * @typedef {object} Sample
 * @property {number} cpu In seconds.
 * @property {number} elapsed In seconds.
 * @property {number} megabytes
 * @property {boolean} [isStopped] Whether the work exceeded its limit, and so never finished.
 */

/** Work may take this much longer than its limit of CPU time, because it can wait and share the machine. */
const PATIENCE_SECONDS = 90;

/** One run of a case, at one size. */
export class Trial {
  /**
   * By stage. The main stage has no name.
   * @type {Map<string, Sample>}
   */
  samples = new Map();
  /** Disposed when the run ends, which also ends any work that is stuck. */
  resources = new AsyncDisposableStack();
  /** Whether all steps have succeeded. */
  hasFinished = false;
  /**
   * The error that ended the run, and the stage that was being run or checked.
   * @type {{ stage: string, message: string } | undefined}
   */
  failure;
  #stage = '';
  #limitOf;
  /** @type {PromiseWithResolvers<void>} */
  #end = Promise.withResolvers();
  /** @type {NodeJS.Timeout | undefined} */
  #watchdog;

  /**
   * @param {number} n The size of the input.
   * @param {import('./random.mjs').Random} random The source of everything else about the input.
   * @param {(stage: string) => number} limitOf The CPU seconds after which a stage is stopped.
   */
  constructor(n, random, limitOf) {
    this.n = n;
    this.random = random;
    this.#limitOf = limitOf;
  }

  /**
   * Resolves once `steps` have finished or failed, or a stage has been stopped.
   * @param {(trial: Trial) => Promise<void>} steps
   */
  async run(steps) {
    this.#watchUntimedSteps();
    try {
      this.hasFinished = await Promise.race([steps(this).then(() => true), this.#end.promise.then(() => false)]);
    } catch (error) {
      this.failure = { stage: this.#stage, message: `at size ${this.n}: ${error instanceof Error ? error.message : error}` };
      this.samples.delete(this.#stage);
    } finally {
      await this.resources.disposeAsync();
      clearTimeout(this.#watchdog);
    }
  }

  /**
   * Measures `work` as a stage.
   * @template T
   * @param {import('./meter.mjs').Subject} subject
   * @param {() => Promise<T>} work
   */
  async time(subject, work, stage = '') {
    clearTimeout(this.#watchdog);
    this.#stage = stage;
    const limit = this.#limitOf(stage);
    const meter = new Meter(subject);
    const timer = setInterval(() => {
      const sample = meter.read();
      if (sample.cpu < limit && sample.elapsed < 2 * limit + PATIENCE_SECONDS) return;
      this.samples.set(stage, { ...sample, isStopped: true });
      clearInterval(timer);
      this.#end.resolve();
    }, subject.intervalMs ?? 20);
    try {
      const result = await work();
      if (!this.samples.has(stage)) this.samples.set(stage, meter.read());
      this.#watchUntimedSteps();
      return result;
    } finally {
      clearInterval(timer);
    }
  }

  #watchUntimedSteps() {
    const seconds = this.#limitOf('') + PATIENCE_SECONDS;
    const error = new Error(`The preparation or the check did not end in ${Math.round(seconds)} s.`);
    this.#watchdog = setTimeout(() => this.#end.reject(error), seconds * 1000).unref();
  }
}
