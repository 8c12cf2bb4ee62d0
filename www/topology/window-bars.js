// The windows at the top of the scene `windows`, each followed by its grace period.
import { h } from '../shared/dom.js';
import { t } from './messages.js';

/** @import { ArrivalRow, WindowsView } from '../types/view.js' */
/** @import { Bar, Chart } from './types.js' */

/** A grace period of more than this many window sizes or gaps would fill the chart, so it is drawn only once a window has closed. */
const MAX_GRACE_RATIO = 4;
/** Sizes in CSS pixels. */
const [LINE, PADDING, CHARACTER, MIN_BAR, MIN_LABELLED, SHORT_GRACE, LONG_GRACE] = [15, 10, 7.2, 6, 36, 56, 104];

/**
 * The windows that are open, contain one of the records, or were closed by one of them, by start.
 * @param {WindowsView} view
 * @param {ArrivalRow[]} arrivals
 * @returns {Bar[]}
 */
export function barsOf({ windows, kind, grace_ms: grace }, arrivals) {
  const isGraceDrawn = grace <= MAX_GRACE_RATIO * ('session' in kind ? kind.session.gap_ms : kind.time.size_ms) || windows.some((row) => row.closed_by !== null);
  /** @type {Map<string, Bar>} */
  const bars = new Map();
  for (const row of windows) {
    const { start_ms: start, end_ms: end, closed_by: closedBy } = row;
    const [last, graceStart] = 'session' in kind ? [end, end + kind.session.gap_ms] : [end - 1, end];
    const isWaiting = closedBy === null && 'time' in kind && isGraceDrawn;
    if (!isWaiting && !arrivals.some(({ timestamp_ms: ms, number }) => (start <= ms && ms <= last) || number === closedBy)) continue;
    const bar = bars.get(`${start} ${end}`) ?? { start, end, graceStart, close: graceStart + (isGraceDrawn ? grace : 0), closedBy, rows: [] };
    // A window that received only late records has no value.
    if (row.value !== '') bar.rows.push(row);
    bars.set(`${start} ${end}`, bar);
  }
  return [...bars.values()].sort((a, b) => a.start - b.start);
}

/**
 * A bar's label, which is inside the bar if it fits, and otherwise beside it.
 * @param {Chart} chart
 * @param {Bar} bar
 */
function label({ cx, view, axis: { x }, width, hasOneKey, range }, bar) {
  const open = t(view.is_suppressed ? 'window-suppressed' : 'window-open');
  const closed = t(view.is_suppressed ? 'window-emitted' : 'window-closed');
  const [state, room] = [bar.closedBy === null ? open : closed, x(bar.end) - x(bar.start)];
  const measure = (/** @type {string} */ text) => PADDING + CHARACTER * text.length;
  const values = bar.rows.map(({ key, value }) => (hasOneKey ? t('window-count', { value }) : `${key} ${value}`));
  const long = t('session' in view.kind ? 'window-session' : 'window', { range: range(bar) });
  const valueWidth = Math.max(0, ...values.map(measure));
  const title = measure(long) + valueWidth <= room ? long : range(bar);
  const textWidth = Math.max(measure(title), measure(state));
  const lineWidth = measure(title + state);
  // A key can be cut short, because its colour identifies it too. Sessions need many rows, so their labels have one line.
  const isSession = 'session' in view.kind;
  const narrowest = isSession ? lineWidth + valueWidth : Math.max(textWidth, hasOneKey ? valueWidth : 0);
  const isInside = narrowest <= room + PADDING / 2;
  const isStacked = isInside && textWidth + valueWidth > room;
  const isFlat = isStacked ? lineWidth <= room + PADDING / 2 : (isSession || !isInside) && 2 * (lineWidth + valueWidth) < width;
  const [textLines, usedWidth] = isFlat ? [1, lineWidth] : [2, textWidth];
  const size = isInside ? room : Math.min(width, usedWidth + valueWidth);
  const beside = x(bar.close) + size > width && x(bar.start) >= size ? x(bar.start) - size : Math.min(x(bar.close), width - size);
  const left = isInside ? x(bar.start) : beside;
  const node = h('div', { class: `window-label ${isStacked ? 'is-narrow' : ''}`, style: `left: ${left}px; width: ${size}px` },
    h('p', { class: isFlat && 'is-flat' }, h('b', {}, title), h('span', {}, state)),
    h('p', {}, hasOneKey ? h('b', {}, values) : bar.rows.map(({ key, value }) => h('b', { translate: 'no', class: `window-key ${cx.colour(key)}`, title: key }, h('i', {}, key), value))));
  return { node, left, right: left + size, lines: isStacked ? textLines + values.length : Math.max(textLines, values.length) };
}

/**
 * The place `latest:TOPIC/KEY` for each key whose newest result, in the scene's last topic, is from this window.
 * @param {Chart} chart
 * @param {Bar} bar
 */
function latestPlaces({ cx, view, bars }, bar) {
  const isLatest = (/** @type {string} */ key) => {
    if (view.is_suppressed) {
      // Of the windows that one record closed, the first has waited longest.
      const emitted = bars.filter((other) => other.closedBy !== null && other.rows.some((row) => row.key === key));
      return bar === emitted.find((other) => other.closedBy === emitted.at(-1)?.closedBy);
    }
    const ms = view.arrivals.filter((row) => row.key === key && row.accepted > 0).at(-1)?.timestamp_ms ?? -1;
    return bar.start <= ms && ('session' in view.kind ? ms <= bar.end : ms < bar.end);
  };
  return bar.rows.filter(({ key }) => /^[\w.-]+$/.test(key) && isLatest(key)).map(({ key }) => `latest:${cx.snapshot.scene_topics.at(-1)}/${key}`).join(' ');
}

/**
 * @param {Chart} chart
 * @param {Bar} bar
 * @param {number} lines The lines of text that fit.
 */
function shapes(chart, bar, lines) {
  const [{ axis: { x }, time }, { start, end, graceStart, close, closedBy }] = [chart, bar];
  /** @type {(from: number, to: number) => string} */
  const span = (from, to) => `left: ${x(from)}px; width: ${Math.max(MIN_BAR, x(to) - x(from) - 1)}px`;
  const ends = t(closedBy === null ? 'grace-ends' : 'grace-ended', { time: time(close) });
  const [room, places] = [x(close) - x(graceStart), latestPlaces(chart, bar)];
  const [name, until] = room < LONG_GRACE ? [t('grace'), t('grace-until', { time: time(close) })] : [t('window-grace'), ends];
  return [
    graceStart > end && h('div', { class: 'window-shape is-session-gap', style: span(end, graceStart), title: t('window-gap') },
      x(graceStart) - x(end) >= MIN_LABELLED && h('small', {}, t('gap'))),
    h('div', { class: 'window-shape is-size', style: span(start, end) }),
    // A session of one record has no width, so its ring includes the gap.
    places !== '' && h('div', { class: 'window-shape is-result', style: span(start, graceStart), 'data-place': places }),
    close > graceStart && h('div', { class: 'window-shape is-grace', style: span(graceStart, close), title: `${t('window-grace')} ${ends}`, 'data-place': 'mark:grace' },
      h('p', { class: room < MIN_LABELLED && 'sr' },
        h(room < SHORT_GRACE ? 'small' : 'b', {}, name), h('span', { class: (room < SHORT_GRACE || lines < 2) && 'sr' }, until))),
  ];
}

/**
 * Draws each bar in the first row in which it overlaps no other.
 * @param {Chart} chart
 */
export function drawBars(chart) {
  const labels = chart.bars.map((bar) => label(chart, bar));
  /** @type {{ end: number, lines: number }[]} */
  const rows = [];
  const places = chart.bars.map((bar, index) => {
    const { left, right, lines } = labels[index];
    const free = rows.findIndex(({ end }) => end <= Math.min(left, chart.axis.x(bar.start)));
    const row = free < 0 ? rows.length : free;
    rows[row] = { end: Math.max(right, chart.axis.x(bar.close)), lines: Math.max(lines, rows[row]?.lines ?? 0) };
    return row;
  });
  const top = (/** @type {number} */ row) => rows.slice(0, row).reduce((sum, { lines }) => sum + PADDING + LINE * lines, 0);
  const items = places.map((row, index) => h('li', {
    class: `window-bar ${chart.bars[index].closedBy === null ? '' : 'is-closed'}`, style: `top: ${top(row)}px; height: ${top(row + 1) - top(row) - 3}px`,
  }, labels[index].node, shapes(chart, chart.bars[index], rows[row].lines)));
  const height = top(rows.length);
  return { height, node: h('ul', { class: 'window-bars', 'aria-label': t('windows-list'), style: `height: ${height}px` }, items) };
}
