// The scene `windows`: event time runs from left to right, and the order of arrival from top to bottom.
import { h, svg, verbatim, withName } from '../shared/dom.js';
import { owners } from './application.js';
import { t } from './messages.js';
import { midnight, seconds, timeAxis } from './time-axis.js';
import { flag } from './toolbar.js';
import { barsOf, drawBars } from './window-bars.js';

/** @import { ArrivalRow, WindowsView } from '../types/view.js' */
/** @import { Application, Assignment, Chart, Context } from './types.js' */

const [MIN_ARRIVALS, MAX_ARRIVALS] = [3, 10];
/** Sizes in CSS pixels. `FRAME` is the height of a card without its windows and records. */
const [MAX_WIDTH, PADDING, FRAME, MIN_ROW, MAX_ROW, CHARACTER, NUMBER, TITLE_LINE] = [900, 26, 94, 29, 58, 7, 28, 17];

/** @param {number} ms */
const duration = (ms) => t('seconds', { seconds: seconds(ms) });

/**
 * @param {Context} cx
 * @param {WindowsView} view
 * @param {number} count The number of records to include, from the newest.
 * @returns {Chart}
 */
function layOut(cx, view, count) {
  const { kind } = view;
  const arrivals = view.arrivals.slice(-count);
  const bars = barsOf(view, arrivals);
  const width = Math.min(cx.width, MAX_WIDTH) - PADDING;
  const origin = midnight(Math.min(...arrivals.map((row) => row.timestamp_ms)));
  const times = [
    ...arrivals.flatMap((row) => [row.timestamp_ms, row.stream_time_ms]).filter((ms) => ms >= 0),
    ...bars.flatMap((bar) => [bar.start, bar.end, bar.graceStart, bar.close]),
  ];
  const hasOneKey = new Set([...arrivals, ...bars.flatMap((bar) => bar.rows)].flatMap(({ key }) => key ?? [])).size === 1;
  // A lesson needs stream time only where it decides something.
  const hasStreamTime = cx.snapshot.has_controls || cx.snapshot.mentioned.includes('mark:stream-time')
    || bars.some((bar) => bar.close > bar.graceStart) || arrivals.some((row) => row.late > 0);
  return {
    cx, view, arrivals, bars, width, hasOneKey, hasStreamTime,
    axis: timeAxis(times, 'time' in kind ? kind.time.size_ms : 2 * kind.session.gap_ms, width < 400 && hasOneKey ? 44 : 62, width - 22),
    time: (ms) => duration(ms - origin),
    range: ({ start, end }) => `[${seconds(start - origin)},${seconds(end - origin)}${'time' in kind ? ')' : ']'}`,
  };
}

/**
 * The chart with the most windows that leave room for the newest records.
 * @param {Context} cx
 * @param {WindowsView} view
 * @param {number} room
 */
function fit(cx, view, room) {
  if (cx.choices.showsEarlier) return layOut(cx, view, view.arrivals.length);
  for (let count = Math.min(MAX_ARRIVALS, view.arrivals.length); count > MIN_ARRIVALS; count -= 1) {
    const chart = layOut(cx, view, count);
    if (FRAME + drawBars(chart).height + MIN_ARRIVALS * MIN_ROW <= room) return chart;
  }
  return layOut(cx, view, MIN_ARRIVALS);
}

/**
 * @param {Chart} chart
 * @param {ArrivalRow} arrival
 * @returns {[tone: string, outcome: string, detail: string]}
 */
function outcome({ bars, range }, { key, accepted, late, number, timestamp_ms: ms, stream_time_ms: streamTime }) {
  const counted = t('arrival-counted', { count: accepted });
  if (key === null) return ['bad', t('arrival-no-key'), ''];
  if (accepted === 0) return ['bad', t('arrival-late'), t('arrival-closed')];
  if (late > 0) return ['waits', t('arrival-partly-late', { late, count: late + accepted }), ''];
  if (ms < streamTime) return ['told', t('arrival-out-of-order'), accepted > 1 ? counted : t('arrival-still-open')];
  const closed = bars.filter((bar) => bar.closedBy === number);
  if (closed.length > 1) return ['', counted, t('arrival-closes-many', { count: closed.length })];
  return ['', counted, closed.length > 0 ? t('arrival-closes', { range: range(closed[0]) }) : ''];
}

/**
 * @param {Chart} chart
 * @param {ArrivalRow} arrival
 */
function arrivalRow(chart, arrival) {
  const [tone, text, detail] = outcome(chart, arrival);
  const [x, time, key] = [chart.axis.x(arrival.timestamp_ms), chart.time(arrival.timestamp_ms), chart.hasOneKey ? '' : arrival.key ?? ''];
  const half = 7 + Math.max(time.length, Math.min(key.length, 8)) * CHARACTER / 2;
  const line = arrival.stream_time_ms < 0 || !chart.hasStreamTime ? x : chart.axis.x(arrival.stream_time_ms);
  // The label takes the first stretch that it fits in, or else the widest. The record and the stream time line bound the stretches.
  const stretches = [[x + half, line], [Math.max(x + half, line), chart.width + 6], [line < x - half ? line : NUMBER, x - half]]
    .map(([from, to]) => ({ left: from + 6, size: to - from - 10 }));
  const wanted = Math.min(Math.max(text.length, detail.length) * CHARACTER, Math.max(...stretches.map(({ size }) => size)));
  const [{ left, size }] = stretches.filter((stretch) => stretch.size >= wanted);
  return h('li', { class: 'arrival-row', 'data-place': arrival.late > 0 && 'mark:late' },
    h('small', {}, t('arrival-number', { number: arrival.number })),
    h('b', {
      class: `arrival-record ${chart.cx.colour(arrival.key)} ${arrival.accepted > 0 ? '' : 'is-dropped'}`,
      style: `left: ${x - half}px; width: ${2 * half}px`, title: key,
    }, key && h('span', { translate: 'no' }, key), time),
    h('p', { style: `left: ${left}px; width: ${size}px; text-align: ${left < x ? 'end' : 'start'}` },
      h(tone ? 'b' : 'span', { class: tone }, text), detail && h('span', { class: text.length * CHARACTER > size && 'sr' }, detail)));
}

/**
 * The axis, with the stream time and as many window bounds as have room for their labels.
 * @param {Chart} chart
 */
function axisRow({ axis: { x, breaks }, bars, arrivals, time, width, hasStreamTime }) {
  const streamTime = hasStreamTime ? Math.max(...arrivals.map((row) => row.stream_time_ms)) : -1;
  const text = t('stream-time', { time: time(streamTime) });
  const half = 8 + text.length * CHARACTER / 2;
  const centre = Math.max(half, Math.min(width - half, x(streamTime)));
  const taken = streamTime < 0 ? [] : [[x(streamTime), 0]];
  const bounds = new Set([...bars.flatMap((bar) => [bar.start, bar.end]), ...bars.map((bar) => bar.close)]);
  const ticks = [...bounds].map((ms) => {
    const own = 4 + time(ms).length * CHARACTER / 2;
    const hasRoom = taken.every(([at, other]) => Math.abs(at - x(ms)) >= own + other);
    if (hasRoom) taken.push([x(ms), own]);
    return h('span', { class: 'event-tick', style: `left: ${x(ms)}px`, 'aria-hidden': 'true' }, hasRoom && time(ms));
  });
  return h('div', { class: 'event-axis', 'data-newest': arrivals.at(-1)?.number },
    h('b', { class: 'event-axis-name', style: centre < width / 2 ? 'right: 0' : 'left: 0' }, t('event-time')),
    streamTime >= 0 && h('b', { class: 'stream-time-label', style: `left: ${centre}px`, 'data-place': 'mark:stream-time' }, text),
    ticks, breaks.map((at) => h('i', { class: 'is-axis-break', style: `left: ${at}px` })));
}

/**
 * @param {Chart} chart
 * @param {number} room The height that the card should fit in.
 */
function plot(chart, room) {
  const { cx, view, bars, axis: { x } } = chart;
  const [top, { showsEarlier }] = [drawBars(chart), cx.choices];
  const arrivals = showsEarlier ? chart.arrivals : chart.arrivals.slice(-Math.max(MIN_ARRIVALS, Math.floor((room - FRAME - top.height) / MIN_ROW)));
  const count = view.arrivals.length - arrivals.length;
  const row = Math.floor(Math.max(MIN_ROW, Math.min(MAX_ROW, (room - FRAME - top.height) / arrivals.length)));
  const first = arrivals.findIndex((arrival) => chart.hasStreamTime && arrival.stream_time_ms >= 0);
  const steps = arrivals.map(({ stream_time_ms: ms }, index) => {
    if (ms < 0) return '';
    return `${index === first ? `M${x(ms)} ${arrivals[index].number === 1 ? row / 2 : index * row}` : `H${x(ms)}`}V${(index + 1) * row}`;
  });
  return [
    top.node,
    h('div', { class: 'arrivals', style: `--row: ${row}px` },
      h('div', {}, bars.filter(({ start, end }) => end > start).map(({ start, end, closedBy }) =>
        h('i', { class: `window-band ${closedBy === null ? '' : 'is-closed'}`, style: `left: ${x(start)}px; width: ${Math.max(2, x(end) - x(start) - 2)}px` }))),
      h('p', {}, h('b', { 'aria-hidden': 'true' }, t('arrivals')), (showsEarlier || count > 0)
        && h('button', { type: 'button', onclick: () => cx.choose({ showsEarlier: !showsEarlier }) }, showsEarlier ? t('arrivals-newest') : t('arrivals-earlier', { count }))),
      svg('svg', { 'aria-hidden': 'true' }, first >= 0 && svg('path', { class: 'is-stream-time', d: `${steps.join('')}v22` })),
      h('ol', { 'aria-label': t('arrivals-list') }, arrivals.map((arrival) => arrivalRow(chart, arrival)))),
    axisRow(chart),
  ];
}

/** @param {WindowsView} view */
function definition({ kind }) {
  if ('session' in kind) return t('windows-session', { gap: duration(kind.session.gap_ms) });
  const [size, advance] = [duration(kind.time.size_ms), duration(kind.time.advance_ms)];
  return t(size === advance ? 'windows-tumbling' : 'windows-hopping', { size, advance });
}

/**
 * @param {Chart} chart
 * @param {Application} application
 * @param {Assignment} owner
 * @param {number} room
 */
function card(chart, application, { instance, task: { subtopology, partition } }, room) {
  const { view, arrivals, cx: { snapshot } } = chart;
  const topic = application.subtopologies.find(({ id }) => id === subtopology)?.sources[0]?.name;
  const hasPartitions = snapshot.logs.filter((log) => log.topic === topic).length > 1;
  const onlyKey = arrivals.find(({ key }) => key !== null)?.key ?? '';
  const facts = (/** @type {string} */ key) => [
    (snapshot.has_controls || hasPartitions) && t('windows-partition', { number: partition }),
    definition(view),
    (snapshot.has_controls || view.grace_ms > 0) && t('windows-grace', { grace: duration(view.grace_ms) }),
    view.is_suppressed && t('windows-suppressed'),
    chart.hasOneKey && t('windows-key', { key }),
  ].filter(Boolean).join(' · ');
  const wrappedLines = Math.floor(`${topic}${facts(onlyKey)}`.length * CHARACTER / chart.width);
  const isGraceOnlyNamed = view.grace_ms > 0 && chart.bars.some((bar) => bar.close === bar.graceStart);
  return h('div', { class: 'window-chart' },
    h('h3', { 'data-place': `topic:${topic} task:${subtopology}_${partition} ${instance.actor?.place ?? ''}` }, instance.actor ? flag(instance) : verbatim(topic ?? ''), ' ',
      h('small', { 'data-place': isGraceOnlyNamed && 'mark:grace' }, withName(facts, onlyKey))),
    arrivals.length > 0 ? plot(chart, room - wrappedLines * TITLE_LINE) : h('p', { class: 'scene-empty' }, t('windows-empty')));
}

/**
 * Each key has its own sessions, so a step that is about one key leaves out the others.
 * @param {Context} cx
 * @param {WindowsView} view
 * @returns {WindowsView}
 */
function focused({ snapshot: { mentioned, scene_topics: topics } }, view) {
  const isMeant = (/** @type {{ key: string | null }} */ { key }) => mentioned.includes(`latest:${topics.at(-1)}/${key}`);
  if (!('session' in view.kind && view.arrivals.some(isMeant))) return view;
  // A record without a key stays, because its row says why it was not counted.
  return { ...view, arrivals: view.arrivals.filter((row) => row.key === null || isMeant(row)), windows: view.windows.filter(isMeant) };
}

/**
 * One card for each task that has received records, because each task has its own stream time.
 * @param {Context} cx
 * @param {Application} application
 */
export function windows(cx, application) {
  const all = owners(cx.snapshot, application).flatMap((owner) => (owner?.task.windows ? [{ owner, view: focused(cx, owner.task.windows) }] : []));
  const used = all.filter(({ view }) => view.arrivals.length > 0);
  const shown = used.length > 0 ? used : all.slice(0, 1);
  const room = cx.height / shown.length;
  return h('div', { class: 'window-charts' },
    shown.map(({ owner, view }) => card(fit(cx, view, room), application, owner, room)),
    shown.length === 0 && h('p', { class: 'scene-empty' }, t('windows-no-task')));
}
