// The console in the lab: the element `<ottla-console>`, whose backend is the page's worker.
//
// `src/site/ui/src/view/lazy_view.rs` renders the element and runs its commands.
import { queryWorker } from '../query.js';
import { stored } from '../shared/stored.js';
import { createConsole } from './app.js';
import { t } from './messages.js';

const TIMEOUT_MS = 15_000;

/** @param {string} request */
async function query(request) {
  const response = await queryWorker('console', request, TIMEOUT_MS);
  if (response === undefined) throw new Error(t('engine-timeout'));
  return response;
}

/** Defines the element. There is one console, so it reopens on the view that was open last. */
export function defineConsole() {
  const app = createConsole({
    query,
    run: async (detail) => { dispatchEvent(new CustomEvent('ottla-console-run', { detail })); },
    canRewind: true,
    hasShortcuts: () => stored('ottla-settings')?.keys !== false,
    moment: () => document.querySelector('ottla-console')?.getAttribute('data-moment') ?? '',
  }, ['overview']);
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
