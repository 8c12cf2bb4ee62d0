// The engine's worker, as the window's program sees it.
//
// A worker that needs a chunk before it has arrived ends with a record of its run; see `src/site/worker/src/host/handover.rs`. This
// class then waits for all chunks and starts another worker, which continues the run. The window's program sees only a pause.
import { loadFirst, waitForChunks } from './engine-loader.js';
import { partsOf } from './texts.js';

export class EngineWorker {
  /** @type {((event: MessageEvent) => void) | null} */
  onmessage = null;
  /** @type {((event: Event) => void) | null} */
  onerror = null;

  /** @type {Worker | undefined} */
  #worker = this.#start();
  /** @type {object | undefined} The message with the engine's module. */
  #startMessage;
  /** @type {string[] | undefined} Every request, until the worker has all chunks. */
  #requests = [];
  /** @type {(string | File)[] | undefined} The messages that wait for the next worker. */
  #backlog;
  #isTerminated = false;

  /** @param {string | File | object} message A request, a lab file, the engine's module or the chunks. */
  postMessage(message) {
    if (typeof message === 'object' && 'engine' in message) this.#startMessage = message;
    if (typeof message === 'string') this.#requests?.push(message);
    if (!this.#backlog) this.#worker?.postMessage(message);
    else if (typeof message === 'string' || message instanceof File) this.#backlog.push(message);
  }

  terminate() {
    this.#isTerminated = true;
    this.#stop();
  }

  #start() {
    const worker = new Worker(new URL('./worker.js', import.meta.url), { type: 'module', name: 'engine' });
    worker.onmessage = (event) => this.#receive(event);
    worker.onerror = (event) => this.onerror?.(event);
    // The window's program posts the chunks only once all have arrived.
    loadFirst(1).then((chunks) => worker.postMessage({ chunks }));
    return worker;
  }

  #stop() {
    if (!this.#worker) return;
    Object.assign(this.#worker, { onmessage: null, onerror: null }).terminate();
    this.#worker = undefined;
  }

  /** @param {MessageEvent} event */
  #receive(event) {
    const { data } = event;
    if (data.handover) this.#replace(data.handover);
    else if (data.waitsForChunks) waitForChunks();
    else if (data.wantsLesson) this.#sendLesson(data.wantsLesson);
    else if (data.hasChunks) this.#requests = undefined;
    else if (data === '"Ready"' && this.#backlog) this.#sendBacklog();
    else this.onmessage?.(event);
  }

  /** @param {string} handover */
  async #replace(handover) {
    this.#stop();
    this.#backlog = this.#requests?.slice(JSON.parse(handover).received) ?? [];
    this.#requests = undefined;
    const chunks = await waitForChunks();
    if (this.#isTerminated) return;
    this.#worker = this.#start();
    this.#worker.postMessage({ ...this.#startMessage, chunks, handover });
  }

  /** @param {string} id An own lesson, which only the window can prepare. */
  async #sendLesson(id) {
    const lab = await partsOf(id).then((parts) => parts[1], () => '');
    this.#worker?.postMessage({ lesson: { id, lab } });
  }

  #sendBacklog() {
    for (const message of this.#backlog ?? []) this.#worker?.postMessage(message);
    this.#backlog = undefined;
  }
}
