// Metrics under their JMX names: a plot of each with fault markers, and what has changed since a baseline.
import { h, patch } from '../shared/dom.js';
import { bytes, number, truncate, visible } from './format.js';
import { t } from './messages.js';
import { PLOT_US, actionButton, empty, input, plot, segments } from './widgets.js';

/** @import { Metric, Metrics, Series } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */
/** @typedef {{ from: number, to: number, baselineUs: number | undefined, faults: Metrics['faults'] }} Range */

/** A value has changed if it differs from its baseline by more than this share. */
const CHANGE_THRESHOLD = 0.1;
/** The most lines in a plot: one for each of 9 brokers. Of clients, the newest are shown. */
const MAX_SERIES = 9;
const MAX_FAULT_BUTTONS = 6;

/**
 * @param {Metric} metric
 * @param {number | null} value
 */
function format({ unit }, value) {
  if (value === null) return '–';
  const amount = unit.startsWith('bytes') ? bytes(value) : number(value);
  return unit.endsWith('per_second') ? t('per-second', { amount }) : unit === 'millis' ? t('unit-millis', { amount }) : amount;
}

/**
 * A series' value at the baseline, if it has changed since. A process that has stopped does not count, or it would change every metric.
 * @param {Series} series
 * @param {number | undefined} baselineUs
 */
function changeSince({ points, value }, baselineUs) {
  if (baselineUs === undefined || value === null) return undefined;
  const was = points.filter(([us]) => us <= baselineUs).at(-1)?.[1] ?? null;
  const rise = value - (was ?? 0);
  return Math.abs(rise) > CHANGE_THRESHOLD * Math.abs(was ?? 0) + 1e-3 ? { was, rise } : undefined;
}

/** @param {Series} series */
const owner = ({ node, client }) => (node === null ? visible(truncate(client ?? '', 24)) : t('metric-node', { id: String(node) }));

/**
 * Splits a command before each option.
 * @param {string} command
 */
const commandParts = (command) => command.split(/ (?=--)/);

/**
 * Labels the start, middle and end of a plot with the cluster's time, which the fault markers use too.
 * @param {number} from
 * @param {number} to
 */
const timeAxis = (from, to) => h('div', { class: 'time-axis', 'aria-hidden': 'true' },
  [from, (from + to) / 2, to].map((us) => h('span', {}, t('plot-time', { seconds: Math.round(us / 1e6) }))));

/**
 * @param {Page} page
 * @param {Metric} metric
 * @param {Range} range
 */
function metricRow(page, metric, { from, to, baselineUs, faults }) {
  const series = metric.series.slice(-MAX_SERIES);
  /** @type {(style: string, us: number) => HTMLElement | false} */
  const marker = (style, us) => us >= from && us <= to && h('i', { class: style, style: `inset-inline-start: ${(100 * (us - from)) / Math.max(1, to - from)}%` });
  const values = series.map((each, index) => {
    const change = changeSince(each, baselineUs);
    return h('li', {}, h('i', { class: `series-${index % 4}` }),
      each.command ? actionButton(page, owner(each), { command: commandParts(each.command) }, 'link') : h('span', {}, owner(each)),
      h('strong', { class: change && change.rise > 0 && metric.higher_is_worse && 'bad' }, format(metric, each.value)),
      change && h('small', {}, t('metric-was', { value: format(metric, change.was) })));
  });
  const base = metric.unit.startsWith('bytes') ? 1024 : 1000;
  return h('section', { class: 'metric' },
    h('div', { class: 'described' }, h('code', { title: `${metric.bean} · ${metric.attribute}` }, metric.name), h('small', {}, metric.meaning)),
    plot(series.map(({ points }) => points), { from, to, label: metric.name, atLeast: 1, base, format: (value) => format(metric, value) }, timeAxis(from, to),
      faults.map(({ at_us: us }) => marker('is-fault', us)), baselineUs !== undefined && marker('is-baseline', baselineUs)),
    h('ul', {}, values));
}

/**
 * @param {Page} page
 * @param {Metric[]} metrics
 * @param {Range} range
 */
function sections(page, metrics, range) {
  /** @param {Metric[]} some */
  const rows = (some) => some.map((metric) => metricRow(page, metric, range));
  if (metrics.length === 0) return [empty(t('metrics-no-match'))];
  if (range.baselineUs === undefined) return rows(metrics);
  const changed = metrics.filter(({ series }) => series.some((each) => changeSince(each, range.baselineUs)));
  const unchanged = metrics.filter((metric) => !changed.includes(metric));
  return [h('h3', {}, t('metrics-changed', { count: changed.length })), ...rows(changed), h('h3', {}, t('metrics-unchanged', { count: unchanged.length })), ...rows(unchanged)];
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function metricsView(page) {
  const search = input({ type: 'search', placeholder: t('search-metrics'), 'aria-label': t('search-metrics') });
  const period = segments(t('metrics-period'), [[String(PLOT_US), t('period-minute')], [String(10 * PLOT_US), t('period-ten-minutes')], ['Infinity', t('all')]]);
  const [buttons, legend, body] = [h('span', { class: 'title-actions' }), h('p', { class: 'metrics-legend' }), h('div', { class: 'scrolls' })];
  /** @param {number | undefined} us */
  const setBaseline = (us) => {
    page.memory.baselineUs = us;
    page.refresh();
  };
  let isClosed = false;
  const update = async () => {
    const { metrics, faults: allFaults } = await page.query('metrics', {});
    if (isClosed) return;
    const to = page.cluster.now_us;
    const from = Math.max(0, to - Number(period.value()));
    // After a rewind, the baseline can be in the future.
    const baselineUs = (page.memory.baselineUs ?? Infinity) <= to ? page.memory.baselineUs : undefined;
    const faults = allFaults.filter(({ at_us: us }) => us >= from);
    const text = search.value.trim().toLowerCase();
    const shown = metrics.filter(({ name, meaning, bean }) => `${name} ${meaning} ${bean}`.toLowerCase().includes(text));
    patch(buttons, h('button', { class: 'button is-main', title: 'M', onclick: () => setBaseline(page.cluster.now_us) }, t('baseline-set')),
      baselineUs !== undefined && h('button', { class: 'quiet', onclick: () => setBaseline(undefined) }, t('baseline-clear')));
    patch(legend, h('span', {}, baselineUs === undefined ? t('baseline-hint') : [h('i', { class: 'is-baseline' }), t('baseline-at', { seconds: baselineUs / 1e6 })]),
      faults.slice(-MAX_FAULT_BUTTONS).map(({ at_us: us, text: fault }) => h('button', { class: 'quiet', title: t('baseline-before-fault'), onclick: () => setBaseline(us - 1) },
        h('i', { class: 'is-fault' }), t('fault-at', { fault, seconds: us / 1e6 }))));
    patch(body, sections(page, shown, { from, to, baselineUs, faults }));
    const command = shown.flatMap(({ series }) => series).find((each) => each.command && each.value !== null)?.command;
    page.show({ command: command ? commandParts(command) : [] });
  };
  /** @param {string} key */
  const onKey = (key) => {
    if (key === 'm') setBaseline(page.cluster.now_us);
    return key === 'm';
  };
  const header = h('header', { class: 'title', oninput: page.refresh }, h('h2', {}, t('section-metrics')), search, period.node, buttons);
  return { nodes: [header, legend, body], update, onKey, close: () => { isClosed = true; } };
}
