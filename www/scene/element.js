// The base of the elements that `src/site/ui/src/view/stage/lazy.rs` renders inside the diagram.
import { h, patch } from '../shared/dom.js';

/** @import { Child } from '../shared/dom.js' */
/** @import { Command, Snapshot } from './types.js' */

/** @param {URL} url */
const loadStyles = ({ href }) => new Promise((onload, onerror) => {
  document.head.append(h('link', { rel: 'stylesheet', href, onload, onerror }));
});

const frameStyles = loadStyles(new URL('./frame.css', import.meta.url));

/**
 * Defines an element once its styles have loaded.
 * @param {string} name
 * @param {CustomElementConstructor} element
 * @param {URL[]} styles
 */
export const define = (name, element, styles) => Promise.all([frameStyles, ...styles.map(loadStyles)]).then(() => customElements.define(name, element));

/**
 * @param {string} label
 * @param {boolean} isPressed
 * @param {() => void} onclick
 */
export const toggle = (label, isPressed, onclick) => h('button', { type: 'button', class: 'button', 'aria-pressed': String(isPressed), onclick }, label);

/** @param {string} className */
export const simpleName = (className) => className.slice(className.lastIndexOf('.') + 1);

/**
 * An element that draws itself again after each snapshot, choice and resize.
 * @template {{ scene?: string }} Choices
 */
export class SceneElement extends HTMLElement {
  #json = '';
  /** @type {Snapshot | undefined} */
  #snapshot;
  /** @type {Partial<Choices>} What the user has chosen in the diagram. An absent field has its default. */
  choices = {};
  // Drawing can add a scroll bar, which the observer must not see within its own callback.
  #observer = new ResizeObserver(() => requestAnimationFrame(() => this.#redraw()));
  /** @type {((snapshot: Snapshot) => void) | undefined} Sees every new snapshot, even while the diagram is hidden. */
  receive;
  /** @type {((snapshot: Snapshot, stage: HTMLElement) => void) | undefined} */
  draw;

  /** @param {string} json */
  set snapshot(json) {
    if (json === this.#json) return;
    /** @type {Snapshot} */
    const snapshot = JSON.parse(json);
    const subject = (/** @type {Snapshot | undefined} */ of) => String([of?.show, of?.java, of?.mentioned]);
    // The user's choices must not hide what the lesson turns to.
    if (subject(snapshot) !== subject(this.#snapshot)) this.choices = {};
    [this.#json, this.#snapshot] = [json, snapshot];
    this.receive?.(snapshot);
    this.#redraw();
  }

  connectedCallback() {
    if (this.parentElement) this.#observer.observe(this.parentElement);
    this.#redraw();
  }

  disconnectedCallback() {
    this.#observer.disconnect();
  }

  #redraw() {
    if (this.#snapshot && this.parentElement?.clientWidth) this.draw?.(this.#snapshot, this.parentElement);
  }

  /** @param {Command} command */
  send = (command) => this.dispatchEvent(new CustomEvent('ottla-scene-command', { bubbles: true, detail: JSON.stringify(command) }));

  /** @param {Partial<Choices>} choices */
  choose = (choices) => {
    Object.assign(this.choices, choices);
    this.#redraw();
    if (choices.scene) this.send({ show_topics: choices.scene === 'topics' });
  };

  /**
   * Replaces the content and the totals in the diagram's header. Keeps the lesson's highlights and the focus, and covers the hidden places.
   * @param {Child} content
   * @param {Child} summary
   */
  update(content, summary) {
    const hidden = this.#snapshot?.hidden ?? [];
    const at = (/** @type {string} */ place) => this.querySelectorAll(`[data-place~="${CSS.escape(place)}"]`);
    const meant = new Set([...this.querySelectorAll('[data-meant]')].map((node) => node.getAttribute('data-meant') ?? ''));
    const hadFocus = this.contains(document.activeElement);
    patch(this, content);
    for (const place of meant) at(place).forEach((node) => node.setAttribute('data-meant', place));
    for (const place of hidden) at(place).forEach((node) => node.classList.add('is-covered'));
    if (hadFocus && !this.contains(document.activeElement)) this.parentElement?.focus({ preventScroll: true });
    const slot = this.parentElement?.querySelector('.scene-summary');
    // The totals could answer the question for which a place is hidden.
    if (slot) patch(slot, hidden.length === 0 && summary);
  }
}
