// The failed-start screen: what failed, and a Reload button that also activates a waiting update.
//
// The page loads this module by a script element of its own, and it imports nothing, so it works when any other file is missing. For the
// same reason it uses neither the page's markup nor its stylesheet.

const SITE = new URL('./', import.meta.url).href;
/** How long a reload waits for the server's answer to an update check, and for the update to take over. */
const UPDATE_TIMEOUT_MS = 5_000;
/** How long a reload waits for an update that is still downloading. */
const INSTALL_TIMEOUT_MS = 60_000;

const MESSAGES = {
  page: 'Ottla could not start. Check your connection, then reload the page.',
  crash: 'Ottla stopped because of an internal error. Reload the page to continue.',
  engine: 'Ottla could not start the Kafka engine. Check your connection, then reload the page.',
};

const STYLE = `
  position: fixed; inset: 16px 16px auto; z-index: 1000; box-sizing: border-box; max-width: 36rem; margin: auto; padding: 16px;
  border: 2px solid var(--bad, #b3261e); border-radius: 8px; box-shadow: 0 8px 32px #0005; overflow-wrap: anywhere;
  background: var(--surface, Canvas); color: var(--text, CanvasText); font: 1rem / 1.4 var(--sans, sans-serif);`;

/** @type {HTMLElement | undefined} */
let screen;

/**
 * Shows a failure above the page, in place of any earlier one.
 * @param {keyof typeof MESSAGES} what
 * @param {unknown} cause
 */
export function showFailure(what, cause) {
  console.error(cause);
  const message = element('p', MESSAGES[what], 'margin: 0; font-weight: 600;');
  const details = element('p', `Details: ${cause}`, 'margin: 8px 0 12px; font-size: 0.875rem;');
  const button = element('button', 'Reload', 'padding: 6px 16px; font: inherit;');
  button.className = 'button';
  button.addEventListener('click', () => {
    button.textContent = 'Reloading…';
    reloadWithUpdate();
  }, { once: true });
  screen?.remove();
  screen = element('div', '', STYLE);
  screen.setAttribute('role', 'alert');
  screen.dataset.failure = what;
  screen.append(message, details, button);
  document.body.prepend(screen);
}

/**
 * Removes the screen if it shows this failure.
 * @param {keyof typeof MESSAGES} what
 */
function hideFailure(what) {
  if (screen?.dataset.failure === what) screen.remove();
}

/** Reloads the page. If the server has a newer build, or one is waiting, the page comes back with that build. */
export async function reloadWithUpdate() {
  await activateUpdate().catch(console.warn);
  location.reload();
}

async function activateUpdate() {
  const registration = await navigator.serviceWorker?.getRegistration(SITE);
  if (registration?.scope !== SITE) return;
  if (!registration.waiting) await within(UPDATE_TIMEOUT_MS, registration.update().catch(console.warn));
  if (registration.installing) await within(INSTALL_TIMEOUT_MS, nextEvent(registration.installing, 'statechange'));
  if (!registration.waiting) return;
  registration.waiting.postMessage('switch');
  await within(UPDATE_TIMEOUT_MS, nextEvent(navigator.serviceWorker, 'controllerchange'));
}

/** @type {(target: EventTarget, type: string) => Promise<Event>} */
const nextEvent = (target, type) => new Promise((resolve) => { target.addEventListener(type, resolve, { once: true }); });

/** @type {(timeout_ms: number, promise: Promise<unknown>) => Promise<unknown>} */
const within = (timeout_ms, promise) => Promise.race([promise, new Promise((resolve) => { setTimeout(resolve, timeout_ms); })]);

/**
 * @param {string} tag
 * @param {string} text
 * @param {string} style Set through the CSSOM, which the content security policy allows.
 */
function element(tag, text, style) {
  const created = document.createElement(tag);
  created.textContent = text;
  created.style.cssText = style;
  return created;
}

/**
 * A panic in the window's program is a wasm trap, and may leave the page empty.
 * @param {unknown} error
 */
function showCrash(error) {
  if (globalThis.WebAssembly && error instanceof WebAssembly.RuntimeError) showFailure('crash', error);
}

addEventListener('unhandledrejection', ({ reason }) => showCrash(reason));
// Capturing, because the error event of a script that fails to load does not bubble.
addEventListener('error', ({ target, error }) => {
  if (target instanceof HTMLScriptElement && target.src.startsWith(SITE)) {
    showFailure('page', `${target.src} or one of its imports could not be loaded`);
  } else {
    showCrash(error);
  }
}, { capture: true });

const root = document.documentElement;
new MutationObserver(() => root.dataset.engine === 'running' && hideFailure('engine')).observe(root, { attributeFilter: ['data-engine'] });
