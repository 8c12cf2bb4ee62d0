// Small pieces that several views use.
import { h, svg } from '../shared/dom.js';
import { number } from './format.js';
import { t } from './messages.js';

/** @import { Arguments, Values } from '../translate.js' */
/** @import { Child } from '../shared/dom.js' */
/** @import { Action, History, Notice, Page, Points, TitledMessages } from './types.js' */

/** The time that a plot covers, in microseconds. */
export const PLOT_US = 60e6;
const MAX_LIST_ROWS = 200;

/**
 * @param {Page} page
 * @param {string[]} route
 * @param {...Child} content
 */
export const link = (page, route, ...content) => h('button', { class: 'link', onclick: () => page.go(...route) }, ...content);

/**
 * A button that previews its command on hover and focus, and puts it in the command bar on click.
 * @param {Page} page
 * @param {string} text
 * @param {Action} action
 * @param {string} [style]
 */
export function actionButton(page, text, action, style = 'button') {
  const [show, hide] = [() => page.preview(action.command), () => page.preview()];
  const onclick = () => page.propose(action);
  return h('button', { class: style, type: 'button', onclick, onpointerenter: show, onfocus: show, onpointerleave: hide, onblur: hide }, text);
}

/**
 * The messages `ID` and `ID-text`. Callers check the variables, which TypeScript cannot do for a generic id.
 * @param {keyof TitledMessages} id
 * @param {Values} [values]
 */
export function titled(id, values) {
  const variables = /** @type {Record<TitledMessages[typeof id], string | number>} */ (values);
  return { title: t(id, variables), text: t(`${id}-text`, variables) };
}

/**
 * A notice from the messages `ID` and `ID-text`.
 * @template {keyof TitledMessages} Id
 * @param {Notice['level']} level
 * @param {Id} id
 * @param {Arguments<TitledMessages[Id]>} values
 * @returns {Notice}
 */
export const notice = (level, id, ...values) => ({ level, ...titled(id, values[0]) });

/**
 * A short table whose first column names the row.
 * @param {string[]} columns
 * @param {Child[][]} rows
 * @param {string} [style]
 */
export const list = (columns, rows, style = '') => h('table', { class: `list ${style}` },
  h('thead', {}, h('tr', {}, columns.map((name) => h(name ? 'th' : 'td', { scope: name ? 'col' : undefined }, name)))),
  h('tbody', {}, rows.map(([first, ...rest]) => h('tr', {}, h('th', { scope: 'row' }, first), rest.map((cell) => h('td', {}, cell))))));

/**
 * A `list` of the first items, and the number of the others.
 * @template T
 * @param {string[]} columns
 * @param {T[]} items
 * @param {(item: T) => Child[]} cells
 * @param {string} [style]
 */
export const limitedList = (columns, items, cells, style) => [
  list(columns, items.slice(0, MAX_LIST_ROWS).map(cells), style),
  items.length > MAX_LIST_ROWS && h('p', { class: 'muted' }, t('and-more', { count: items.length - MAX_LIST_ROWS })),
];

/**
 * @param {string} title
 * @param {string} [text]
 * @param {Child} [button]
 */
export const empty = (title, text, button) => h('div', { class: 'empty' }, h('strong', {}, title), text && h('span', {}, text), button);

/**
 * A broker or controller id.
 * @param {number} id
 * @param {string} [style]
 */
export const nodeBadge = (id, style = '') => h('span', { class: `node ${style}` }, String(id));

/**
 * A labelled form control.
 * @param {string} label
 * @param {HTMLElement} control
 * @param {string} [hint]
 */
export const field = (label, control, hint) => h('div', { class: 'field' }, h('label', {}, h('span', {}, label), control), hint && h('small', {}, hint));

/** @param {import('../shared/dom.js').Attributes} [attributes] */
export const input = (attributes = {}) => h('input', { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', ...attributes });

/** @param {[value: string, text: string][]} choices */
export const options = (choices) => choices.map(([value, text]) => h('option', { value }, text));

/**
 * A form that updates the view on each change. Enter in a field runs the command.
 * @param {Page} page
 * @param {string} style
 * @param {...Child} content
 */
export function form(page, style, ...content) {
  /** @param {KeyboardEvent} event */
  const onkeydown = (event) => {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || event.isComposing || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    page.submit();
  };
  return h('form', { class: style, onkeydown, oninput: () => page.refresh(), onsubmit: (event) => event.preventDefault() }, ...content);
}

/**
 * Radio buttons that look like a segmented control. The first one is selected.
 * @param {string} label
 * @param {[value: string, text: string][]} choices
 */
export function segments(label, choices) {
  const radios = choices.map(([value], index) => h('input', { type: 'radio', name: label, value, checked: index === 0 }));
  const node = h('div', { class: 'segments', role: 'radiogroup', 'aria-label': label },
    radios.map((radio, index) => h('label', {}, radio, choices[index][1])));
  return { node, value: () => radios.find((radio) => radio.checked)?.value ?? '' };
}

/**
 * @param {Page} page
 * @param {string[]} route The route without its tab.
 * @param {string} current
 * @param {[tab: string, text: string][]} all
 */
export const tabs = (page, route, current, all) => all.map(([tab, text]) =>
  h('button', { 'data-tab': tab, 'aria-current': tab === current && 'page', onclick: () => page.go(...route, tab) }, text));

/**
 * The top of a value axis: 1, 2 or 5 times a power of ten, in units of a power of `base`.
 * @param {number} value At least 1.
 * @param {number} base
 */
function roundUp(value, base) {
  const unit = base ** Math.floor(Math.log(value) / Math.log(base));
  return unit * ([1, 2, 5, 10, 20, 50, 100, 200, 500].find((step) => step * unit >= value) ?? base);
}

/**
 * A step plot of one or more series, with a value axis from zero. A null value is a gap.
 * @param {Points[]} series
 * @param {{ from: number, to: number, label: string, atLeast?: number, base?: number, format?: (value: number) => string }} range
 * @param {...Child} overlays Elements that are positioned relative to the lines.
 */
export function plot(series, { from, to, label, atLeast = 10, base = 1000, format = number }, ...overlays) {
  const shown = series.map((points) => points.filter((_, index) => (points[index + 1]?.[0] ?? to + 1) > from));
  const highest = roundUp(Math.max(atLeast, ...shown.flat().map(([, value]) => value ?? 0)), base);
  /** @param {number} us */
  const x = (us) => ((1000 * (Math.max(from, us) - from)) / Math.max(1, to - from)).toFixed(1);
  /** @param {number} value */
  const y = (value) => (100 - (100 * Math.max(0, value)) / highest).toFixed(1);
  const paths = shown.map((points, index) => {
    const steps = points.map(([us, value], step) => {
      if (value === null) return '';
      const start = (points[step - 1]?.[1] ?? null) === null ? `M${x(us)} ` : 'V';
      return `${start}${y(value)}H${x(points[step + 1]?.[0] ?? to)}`;
    });
    return svg('path', { class: `series-${index % 4}`, d: steps.join('') });
  });
  const lines = svg('svg', { class: 'plot', viewBox: '0 0 1000 100', preserveAspectRatio: 'none', role: 'img', 'aria-label': label }, paths);
  return h('div', { class: 'chart' }, h('div', { class: 'value-axis', 'aria-hidden': 'true' }, h('span', {}, format(highest)), h('span', {}, '0')),
    h('div', { class: 'chart-area' }, lines, ...overlays));
}

/**
 * @param {Page} page
 * @param {History} history
 * @param {string} name
 */
export const lagPlot = ({ cluster }, history, name) =>
  plot([history], { from: Math.max(0, cluster.now_us - PLOT_US), to: cluster.now_us, label: t('lag-plot', { name }) });
