// The row of file tabs in the editor's header.
import { h, patch } from '../shared/dom.js';
import { button } from './controls.js';
import { t } from './messages.js';

/**
 * @typedef {{ path: string, name: string, isSelected: boolean, canClose: boolean }} Tab
 * @typedef {{ select: (path: string) => unknown, close: (path: string) => unknown }} Handlers
 */

/** The row. It scrolls sideways, and keeps the selected tab in view. */
export class TabRow {
  node = h('div', { class: 'tabs', role: 'group', 'aria-label': t('code-files') });
  #handlers;
  /** The selected tab and the row's width when it was last scrolled, so that a poll does not undo the learner's scrolling. */
  #revealed = '';

  /** @param {Handlers} handlers */
  constructor(handlers) {
    this.#handlers = handlers;
    // A mouse wheel has no horizontal axis.
    this.node.addEventListener('wheel', ({ deltaY }) => this.node.scrollBy(deltaY, 0), { passive: true });
  }

  /** @param {Tab[]} tabs */
  render(tabs) {
    const { select, close } = this.#handlers;
    patch(this.node, tabs.map(({ path, name, isSelected, canClose }) => h('div', { translate: 'no', class: isSelected ? 'tab is-selected' : 'tab' },
      button(name, () => select(path), { icon: 'file', isPressed: isSelected }),
      canClose && button('', () => close(path), { class: 'is-quiet', icon: 'close', label: t('code-close-tab', { name }) }))));
    const revealed = `${tabs.find(({ isSelected }) => isSelected)?.path} ${this.node.clientWidth}`;
    const selected = this.node.querySelector('.is-selected');
    if (revealed === this.#revealed || !selected) return;
    this.#revealed = revealed;
    const [row, tab] = [this.node.getBoundingClientRect(), selected.getBoundingClientRect()];
    this.node.scrollBy(Math.max(0, tab.right - row.right) || Math.min(0, tab.left - row.left), 0);
  }
}
