// The console in the lab: the element `<ottla-console>`, whose backend is the page's worker.
//
// `src/ui/src/view/console.rs` renders the element and runs its commands. `src/window/src/console.rs` relays its queries.
import { stored } from '../dom.js';
import { createConsole } from './app.js';
import { t } from './messages.js';

const TIMEOUT_MS = 15_000;
/** How soon a query is repeated while the worker is opening a lab. */
const RETRY_MS = 200;

/** @type {Map<number, (response: string | undefined) => void>} */
const waiting = new Map();
let lastId = 0;

/**
 * @param {string} request
 * @returns {Promise<string>}
 */
function query(request) {
  const id = (lastId += 1);
  return new Promise((resolve, reject) => {
    const send = () => waiting.has(id) && dispatchEvent(new CustomEvent('ottla-console-query', { detail: `${id} ${request}` }));
    const timer = setTimeout(() => {
      waiting.delete(id);
      reject(new Error(t('engine-timeout')));
    }, TIMEOUT_MS);
    waiting.set(id, (response) => {
      if (response === undefined) {
        setTimeout(send, RETRY_MS);
        return;
      }
      waiting.delete(id);
      clearTimeout(timer);
      resolve(response);
    });
    send();
  });
}

/** Defines the element. There is one console, so it reopens on the view that was open last. */
export async function defineConsole() {
  const app = await createConsole({
    query,
    run: async (detail) => { dispatchEvent(new CustomEvent('ottla-console-run', { detail })); },
    canRewind: true,
    hasShortcuts: () => stored('ottla-settings')?.keys !== false,
    moment: () => document.querySelector('ottla-console')?.getAttribute('data-moment') ?? '',
  }, ['overview']);
  Reflect.set(globalThis, 'ottlaConsoleAnswer', (/** @type {number} */ id, /** @type {string | undefined} */ response) => waiting.get(id)?.(response));
  customElements.define('ottla-console', class extends HTMLElement {
    connectedCallback() {
      this.append(app.node);
      app.start();
    }

    disconnectedCallback() {
      if (!app.node.isConnected) app.stop();
    }
  });
}
