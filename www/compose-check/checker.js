// Checks files in a worker of its own.
import { loadEngine, waitForChunks } from '../engine-loader.js';
import { SideWorker } from '../shared/side-worker.js';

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
  /** @type {SideWorker | undefined} */
  #worker;
  #handlers;

  /**
   * Starts the engine, so that it is ready for the first file.
   * @param {{ onOutcome: (files: Files, outcome: Outcome) => void, onDownloaded: () => void }} handlers
   */
  constructor(handlers) {
    this.#handlers = handlers;
    this.#worker = this.#start();
  }

  /**
   * Checks these files, and cancels the check in progress.
   * @param {Files} files
   */
  check(files) {
    // A check is one call into the engine, which only the end of its worker interrupts.
    if (this.pending && this.#worker?.isReady) {
      this.#worker.stop();
      this.#worker = undefined;
    }
    this.pending = files;
    this.#worker ??= this.#start();
    this.#worker.post({ check: files });
    // A chunk's download never gives up, so the page shows its progress and its failures.
    if (!this.isDownloaded) loadEngine().then(waitForChunks, () => {});
  }

  /** @param {Outcome} outcome */
  #finish(outcome) {
    const files = this.pending;
    this.pending = undefined;
    if (files) this.#handlers.onOutcome(files, outcome);
  }

  /** @returns {SideWorker} */
  #start() {
    return new SideWorker('compose', {
      onDownloaded: () => {
        this.isDownloaded = true;
        this.#handlers.onDownloaded();
      },
      onReady: () => this.pending && this.#worker?.post({ check: this.pending }),
      onMessage: ({ report, labFiles }) => report && this.#finish({ report: JSON.parse(report), labFiles: JSON.parse(labFiles) }),
      onFailure: (reason, wasReady) => {
        this.#worker = undefined;
        this.#finish({ failure: wasReady ? 'crash' : 'download', reason });
      },
    });
  }
}
