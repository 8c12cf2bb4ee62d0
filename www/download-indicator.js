// A notice at the top of the page for a download that the lab is waiting for. It does not block the page.
import { reloadWithUpdate } from './failure.js';

const STYLE = `
  position: fixed; inset: 8px 16px auto; z-index: 999; box-sizing: border-box; width: fit-content; max-width: 36rem; margin: auto;
  display: flex; gap: 12px; align-items: center; padding: 8px 16px; pointer-events: none;
  border: 1px solid currentColor; border-radius: 8px; box-shadow: 0 4px 16px #0003;
  background: var(--surface, Canvas); color: var(--text, CanvasText); font: 0.875rem / 1.4 var(--sans, sans-serif);`;

/** @template {string} State */
export class DownloadIndicator {
  #box = document.createElement('div');
  #message = document.createElement('span');
  #progress = document.createElement('progress');
  #reload = document.createElement('button');
  #name;
  #messages;

  /**
   * @param {string} name The data attribute that holds the state.
   * @param {Record<State | 'loading', string>} messages The text of each state. `loading` has a progress bar, and `failed` a Reload button.
   */
  constructor(name, messages) {
    this.#name = name;
    this.#messages = messages;
    this.#box.style.cssText = STYLE;
    this.#message.setAttribute('role', 'status');
    this.#progress.setAttribute('aria-label', messages.loading);
    // On a phone, a second line would cover the toolbar.
    this.#progress.style.width = 'min(10rem, 20vw)';
    this.#reload.className = 'button';
    this.#reload.textContent = 'Reload';
    this.#reload.style.cssText = 'flex: none; pointer-events: auto;';
    this.#reload.addEventListener('click', reloadWithUpdate);
  }

  /**
   * @param {State | 'loading'} state
   * @param {number} [fraction] The part that has arrived, from 0 to 1.
   */
  show(state, fraction) {
    if (!this.#box.isConnected) document.body.append(this.#box);
    // Repeated reports change nothing, so that a screen reader announces each state once and the button keeps the focus.
    if (this.#box.dataset[this.#name] !== state) {
      this.#box.dataset[this.#name] = state;
      this.#box.replaceChildren(this.#message);
      if (state === 'loading') this.#box.append(this.#progress);
      if (state === 'failed') this.#box.append(this.#reload);
      this.#message.textContent = this.#messages[state];
    }
    if (fraction !== undefined) this.#progress.value = fraction;
  }

  hide() {
    this.#box.remove();
  }
}
