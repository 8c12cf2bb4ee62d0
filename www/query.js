// Sends the queries of the console and the Code view to the lab's worker. `src/site/window/src/queries.rs` relays them.

/** How soon a query is repeated while the worker is opening a lab. */
const RETRY_MS = 200;

/** @type {Map<number, (response: string | undefined) => void>} */
const waiting = new Map();
let lastId = 0;

Reflect.set(globalThis, 'ottlaAnswer', (/** @type {number} */ id, /** @type {string | undefined} */ response) => waiting.get(id)?.(response));

/**
 * @param {'console' | 'code'} view
 * @param {string} request
 * @param {number} timeoutMs
 * @returns {Promise<string | undefined>} The response, or `undefined` if none came in time.
 */
export function queryWorker(view, request, timeoutMs) {
  const id = (lastId += 1);
  return new Promise((resolve) => {
    const send = () => waiting.has(id) && dispatchEvent(new CustomEvent('ottla-query', { detail: `${view} ${id} ${request}` }));
    const finish = (/** @type {string | undefined} */ response) => {
      waiting.delete(id);
      clearTimeout(timer);
      resolve(response);
    };
    const timer = setTimeout(() => finish(undefined), timeoutMs);
    waiting.set(id, (response) => (response === undefined ? setTimeout(send, RETRY_MS) : finish(response)));
    send();
  });
}
