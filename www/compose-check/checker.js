// Checks files in a worker of its own, which takes no storage lock and saves nothing.
import { loadChunk, loadEngine, waitForChunk } from '../engine-loader.js';

/** @import { ComposeReport } from '../types/compose.js' */

/**
 * @typedef {{ compose: string, env: string }} Files
 * @typedef {{ report: ComposeReport, labFiles: Files | null }} Checked `labFiles` have only what the lab runs, if it can run the file.
 * @typedef {Checked | { failure: 'download' | 'crash', reason: string }} Outcome
 */

export class Checker {
  /** Whether the engine has arrived. */
  isDownloaded = false;
  /** @type {Files | undefined} The files that have no outcome yet. */
  pending;
  /** @type {Worker | undefined} */
  #worker;
  #isReady = false;
  #handlers;

  /**
   * Starts the engine, so that it is ready for the first file.
   * @param {{ onOutcome: (files: Files, outcome: Outcome) => void, onDownloaded: () => void }} handlers
   */
  constructor(handlers) {
    this.#handlers = handlers;
    this.#start();
  }

  /**
   * Checks these files, and cancels the check in progress.
   * @param {Files} files
   */
  check(files) {
    // A check is one call into the engine, which only the end of its worker interrupts.
    if (this.pending && this.#isReady) this.#stop();
    this.pending = files;
    if (!this.#worker) this.#start();
    else if (this.#isReady) this.#worker.postMessage({ check: files });
    // The chunk's download never gives up, so the page shows its progress and its failures.
    if (!this.isDownloaded) loadEngine().then(waitForChunk, () => {});
  }

  #stop() {
    this.#worker?.terminate();
    [this.#worker, this.#isReady] = [undefined, false];
  }

  /** @param {Outcome} outcome */
  #finish(outcome) {
    const files = this.pending;
    this.pending = undefined;
    if (files) this.#handlers.onOutcome(files, outcome);
  }

  #start() {
    const worker = new Worker(new URL('../worker.js', import.meta.url), { type: 'module', name: 'compose' });
    this.#worker = worker;
    const fail = (/** @type {unknown} */ reason) => {
      if (worker !== this.#worker) return;
      const failure = this.#isReady ? 'crash' : 'download';
      this.#stop();
      this.#finish({ failure, reason: String(reason) });
    };
    worker.onerror = (event) => fail(event.message ?? 'worker.js');
    worker.onmessage = ({ data }) => {
      if (worker !== this.#worker) return;
      // The engine's own messages are JSON text.
      const failure = typeof data !== 'string' ? data.failure : data === '"OtherBuild"' ? data : JSON.parse(data).Panicked;
      if (failure) {
        fail(failure);
      } else if (data.isReady) {
        this.#isReady = true;
        if (this.pending) worker.postMessage({ check: this.pending });
      } else if (data.report) {
        this.#finish({ report: JSON.parse(data.report), labFiles: JSON.parse(data.labFiles) });
      }
    };
    loadEngine().then(async (engine) => {
      worker.postMessage({ chunk: await loadChunk() });
      worker.postMessage({ engine, suffix: '', checksCompose: true });
      this.isDownloaded = true;
      this.#handlers.onDownloaded();
    }).catch(fail);
  }
}
