// Draws the figure of a run. The engine decides what every cell says; see `src/course/lesson/src/experiment/figure`.
import { h } from '../shared/dom.js';
import { slider } from './controls.js';
import { hue, keyHue, letter, rich } from './text.js';

/** @import { Session } from './session.js' */
/** @import { Figure, FigureCell, FigureRow } from '../types/lesson.js' */

/** The word of a label such as "offset 3". A narrow column shows only the number. */
const WORD = /^\D+ (?=\d+$)/;
/** With more columns than this, their headings would overlap side by side. */
const MAX_FULL_HEADINGS = 12;

/**
 * The position of a range on the axis, as fractions of its length.
 * @param {Figure} figure
 * @param {number} from
 * @param {number} [to]
 */
const place = ({ length }, from, to = from) => `--from: ${from / length}; --size: ${(Math.min(to, length) - from) / length}`;

/**
 * @param {Session} session
 * @param {Figure} figure
 * @param {FigureCell} cell
 */
function cell(session, figure, { from, to, tone, text, note, actor, key }) {
  const ownHue = key === null ? '' : keyHue(key);
  return h('li', { class: `run-cell is-${tone} ${actor ? hue(session.head, actor) : ownHue}`, style: place(figure, from, to), title: `${text} ${note}`.trim() || undefined },
    h('span', { translate: actor === text && 'no', 'data-short': actor === text ? letter(text) : undefined }, h('span', {}, text)), note && h('small', {}, note));
}

/**
 * @param {Session} session
 * @param {Figure} figure
 * @param {FigureRow} row
 */
function row(session, figure, { title, note, cells, frames }) {
  return h('div', { class: `run-row${cells.some(({ tone }) => tone === 'success' || tone === 'failure') ? ' is-responses' : ''}` },
    h('p', {}, h('b', {}, rich(session.head, title)), note && h('small', {}, note)),
    h('div', { class: 'run-track' },
      frames.map(([from, to]) => h('i', { class: `run-frame${to > figure.length ? ' is-open' : ''}`, style: place(figure, from, to) })),
      h('ol', {}, [...cells].sort((a, b) => a.from - b.from).map((one) => cell(session, figure, one)))));
}

/**
 * The handle that is dragged between the columns. An invisible slider lies on its label.
 * @param {Session} session
 * @param {Figure} figure
 */
function marker(session, figure) {
  const index = session.experiment.handle.findIndex(({ in_figure }) => in_figure);
  if (index < 0) return undefined;
  const { name, label, values } = session.experiment.handle[index];
  return h('div', { class: 'run-marker', 'data-handle': name, style: place(figure, Number(values[0]), Number(values.at(-1))) },
    slider(session, index), h('div', { style: place(figure, Number(values[session.choice[index]])), 'aria-hidden': 'true' }, h('b', {}, `↔ ${label}`)));
}

/**
 * @param {Session} session
 * @param {Figure} figure
 */
export function drawFigure(session, figure) {
  const { caption, is_timeline, ticks, marks, rows } = figure;
  const tick = (/** @type {[number, string]} */ [at, text]) => h('li', { class: is_timeline || WORD.test(text) ? undefined : 'is-name', style: place(figure, at, is_timeline ? at : at + 1) },
    h('span', {}, WORD.exec(text)?.[0]), text.replace(WORD, ''));
  const mark = (/** @type {[number, string]} */ [at, text], /** @type {number} */ index) => (
    h('div', { class: `run-mark${at > figure.length / 2 ? ' is-late' : ''}`, style: `${place(figure, at)}; --line-number: ${index}` }, h('span', {}, text)));
  const isBare = rows.length === 1 && rows[0].frames.length > 0;
  const isDense = !is_timeline && ticks.length > MAX_FULL_HEADINGS;
  // As in the lessons, a log has its numbers below it.
  const isLog = !is_timeline && ticks.every(([, text]) => WORD.test(text));
  const axis = ticks.length > 0 && h('ol', { class: 'run-ticks' }, ticks.map(tick));
  return h('figure', { class: `run-card run-figure${is_timeline ? ' is-timeline' : ''}${isBare ? ' is-bare' : ''}${isDense ? ' is-dense' : ''}`, style: `--marks: ${marks.length}` },
    h('div', { class: 'run-rows' },
      h('div', { class: 'run-moments' }, marker(session, figure), marks.map(mark)),
      !isLog && axis,
      rows.map((one) => row(session, figure, one)),
      isLog && axis),
    caption && h('figcaption', {}, caption));
}
