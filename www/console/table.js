// A table of any length. Only the visible rows exist in the page. The arrow keys move a cursor, and Enter opens its row.
import { h, patch } from '../shared/dom.js';

/** @import { Child } from '../shared/dom.js' */

/** Row heights in pixels. A narrow table has two lines per row. */
const ROW_HEIGHT = 30;
const TALL_ROW_HEIGHT = 48;
const NARROW_WIDTH = 560;
/** Rows that are rendered beyond each edge. */
const OVERSCAN = 4;

/** @template T */
export class VirtualTable {
  /** @type {T[]} */
  #rows = [];
  #cursor = -1;
  #frame = 0;
  #size = { width: 800, height: 600 };
  #head = h('div', { class: 'table-head', role: 'row', 'aria-rowindex': 1 });
  #window = h('div', { role: 'rowgroup' });
  #space = h('div', { class: 'table-space' }, this.#window);
  #observer = new ResizeObserver(([{ contentRect }]) => {
    if (contentRect.width > 0) this.#size = contentRect;
    this.#render();
  });
  #options;

  /**
   * @param {object} options
   * @param {string} options.label
   * @param {string} options.style The class that lays out the columns.
   * @param {string[]} options.columns
   * @param {(row: T) => Child[]} options.cells
   * @param {(row: T) => void} options.open
   * @param {(row: T) => boolean} [options.isSelected]
   * @param {() => void} [options.onEnd] Called when the last row is visible.
   */
  constructor(options) {
    this.#options = options;
    patch(this.#head, options.columns.map((name) => h('span', { role: 'columnheader' }, name)));
    this.node = h('div', { class: `table ${options.style}`, role: 'grid', tabindex: 0, 'aria-label': options.label }, this.#head, this.#space);
    this.node.addEventListener('scroll', () => this.#render(), { passive: true });
    this.node.addEventListener('keydown', (event) => this.#onKey(event));
    this.node.addEventListener('click', ({ target }) => {
      const row = target instanceof Element && target.closest('[data-row]');
      if (row) this.#open(Number(row.getAttribute('data-row')));
    });
    this.#observer.observe(this.node);
  }

  get #rowHeight() {
    return this.#size.width < NARROW_WIDTH ? TALL_ROW_HEIGHT : ROW_HEIGHT;
  }

  /**
   * Shows these rows in the next frame. If the user has scrolled, rows that were added at the top do not move the others.
   * @param {T[]} rows
   * @param {number} [prepended]
   */
  setRows(rows, prepended = 0) {
    this.#rows = rows;
    if (this.#cursor >= 0) this.#cursor = Math.min(rows.length - 1, this.#cursor + prepended);
    if (prepended > 0 && this.node.scrollTop > 0) {
      this.#space.style.blockSize = `${rows.length * this.#rowHeight}px`;
      this.node.scrollTop += prepended * this.#rowHeight;
    }
    this.#frame ||= requestAnimationFrame(() => this.#render());
  }

  scrollToTop() {
    this.node.scrollTop = 0;
    this.#cursor = -1;
  }

  close() {
    this.#observer.disconnect();
    cancelAnimationFrame(this.#frame);
  }

  /** @param {number} index */
  #open(index) {
    if (index < 0 || index >= this.#rows.length) return;
    this.#cursor = index;
    this.#options.open(this.#rows[index]);
    this.#render();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const [height, cursor] = [this.#rowHeight, this.#cursor];
    const viewport = this.#size.height - this.#head.offsetHeight;
    const page = Math.max(1, Math.floor(viewport / height) - 1);
    const target = { ArrowDown: cursor + 1, ArrowUp: cursor - 1, PageDown: cursor + page, PageUp: cursor - page, Home: 0, End: Infinity }[event.key];
    if (event.key === 'Enter' && !event.ctrlKey && !event.metaKey) {
      this.#open(Math.max(0, cursor));
    } else if (target !== undefined) {
      this.#cursor = Math.min(this.#rows.length - 1, Math.max(0, target));
      const top = this.#cursor * height;
      this.node.scrollTop = Math.min(top, Math.max(this.node.scrollTop, top + height - viewport));
      this.#render();
    } else {
      return;
    }
    event.preventDefault();
  }

  #render() {
    cancelAnimationFrame(this.#frame);
    this.#frame = 0;
    const { cells, isSelected, onEnd } = this.#options;
    const [rows, height] = [this.#rows, this.#rowHeight];
    const visibleRows = Math.ceil(this.#size.height / height);
    const first = Math.max(0, Math.min(Math.floor(this.node.scrollTop / height), rows.length - visibleRows) - OVERSCAN);
    const last = Math.min(rows.length, first + visibleRows + 2 * OVERSCAN);
    this.node.classList.toggle('is-narrow', height === TALL_ROW_HEIGHT);
    this.node.setAttribute('aria-rowcount', String(rows.length + 1));
    if (this.#cursor >= first && this.#cursor < last) this.node.setAttribute('aria-activedescendant', `row-${this.#cursor}`);
    else this.node.removeAttribute('aria-activedescendant');
    this.#space.style.blockSize = `${rows.length * height}px`;
    this.#window.style.setProperty('--row', `${height}px`);
    this.#window.style.translate = `0 ${first * height}px`;
    patch(this.#window, rows.slice(first, last).map((row, offset) => {
      const index = first + offset;
      const style = `table-row${index === this.#cursor ? ' is-cursor' : ''}`;
      const attributes = { class: style, role: 'row', id: `row-${index}`, 'data-row': index, 'aria-rowindex': index + 2 };
      return h('div', { ...attributes, 'aria-selected': isSelected?.(row) && 'true' }, cells(row).map((cell) => h('span', { role: 'gridcell' }, cell)));
    }));
    if (rows.length > 0 && last === rows.length) onEnd?.();
  }
}
