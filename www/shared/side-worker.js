// A worker with an engine of its own, which takes no storage lock and saves nothing.
import { loadChunks, loadEngine } from '../engine-loader.js';

/**
 * @typedef {object} Handlers
 * @property {() => void} [onDownloaded] The engine has arrived.
 * @property {() => void} onReady The worker takes messages from now on.
 * @property {(data: any) => void} onMessage
 * @property {(reason: string, wasReady: boolean) => void} onFailure The worker has ended.
 */

export class SideWorker {
  isReady = false;
  #worker;
  #isStopped = false;

  /**
   * @param {'compose' | 'experiment' | 'system'} name Chooses the runner in `www/worker.js`.
   * @param {Handlers} handlers
   * @param {string} [argument] For the runner.
   */
  constructor(name, handlers, argument) {
    const worker = new Worker(new URL('../worker.js', import.meta.url), { type: 'module', name });
    this.#worker = worker;
    const fail = (/** @type {unknown} */ reason) => {
      if (this.#isStopped) return;
      const wasReady = this.isReady;
      this.stop();
      handlers.onFailure(String(reason), wasReady);
    };
    worker.onerror = (event) => fail(event.message ?? 'worker.js');
    worker.onmessage = ({ data }) => {
      if (this.#isStopped) return;
      // The engine's own messages are JSON text.
      const failure = typeof data !== 'string' ? data.failure : data === '"OtherBuild"' ? data : JSON.parse(data).Panicked;
      if (failure) {
        fail(failure);
      } else if (data.isReady) {
        this.isReady = true;
        handlers.onReady();
      } else {
        handlers.onMessage(data);
      }
    };
    loadEngine().then(async (engine) => {
      worker.postMessage({ chunks: await loadChunks() });
      worker.postMessage({ engine, suffix: '', runner: name, argument });
      handlers.onDownloaded?.();
    }).catch(fail);
  }

  /**
   * Does nothing until the worker is ready.
   * @param {object} message
   */
  post(message) {
    if (this.isReady) this.#worker.postMessage(message);
  }

  stop() {
    this.#worker.terminate();
    [this.#isStopped, this.isReady] = [true, false];
  }
}
