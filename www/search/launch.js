// Opens search on `/` or on a click on any element with `data-search`, whose value, if any, is the query. The dialog's script and
// the index are loaded on first use.
import { find } from '../shared/dom.js';
import { stored } from '../shared/stored.js';

/** @type {HTMLDialogElement | undefined} */
let dialog;
let isConnected = false;

/**
 * Opens the dialog at once, so that no key is lost while its script loads.
 * @param {string | null} [query]
 */
function open(query) {
  dialog ??= create();
  if (!dialog.open) dialog.showModal();
  const input = /** @type {HTMLInputElement} */ (find('input', dialog));
  input.value = query || input.value;
  input.select();
  input.dispatchEvent(new Event('input'));
  import('./dialog.js').then(({ connect }) => {
    if (dialog && !isConnected) connect(dialog);
    isConnected = true;
  }).catch(console.warn);
}

function create() {
  const template = /** @type {HTMLTemplateElement} */ (find('#search-template'));
  const created = /** @type {HTMLDialogElement} */ (find('dialog', document.importNode(template.content, true)));
  created.addEventListener('click', ({ target }) => {
    // The dialog itself is the target of clicks on its backdrop.
    if (target === created || (target instanceof Element && target.closest('a, button'))) created.close();
  });
  document.body.append(created);
  return created;
}

addEventListener('click', ({ target }) => {
  const button = target instanceof Element && target.closest('[data-search]');
  if (button) open(button.getAttribute('data-search'));
});

// In the capture phase, because the lab sends keys that nothing else handles to a terminal.
addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.ctrlKey || event.metaKey || event.altKey) return;
  const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select, [contenteditable], ottla-console, ottla-code');
  if (isTyping || stored('ottla-settings')?.keys === false) return;
  event.preventDefault();
  open();
}, { capture: true });
