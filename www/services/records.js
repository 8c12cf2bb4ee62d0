// The records under a pipeline's stages, the errors of its tasks, and its dead-letter topic.
import { simpleName } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { byWord, hex, name, places, printable, quietButton, recordCount, verdict } from './format.js';
import { t } from './messages.js';
import { endsOf } from './pipelines.js';
import { columnNames } from './stages.js';
import { difference, hasConsumed, topicColumn, tracesOf } from './traces.js';

/** @import { ConnectError, TracedValue } from '../types/view.js' */
/** @import { Child, Context, Pipeline, Step, Trace } from './types.js' */

/** The number of bytes that fit a stage, and of characters up to the end of a transform's change. Beyond that, the fields before it are left out. */
const [MAX_BYTES, MAX_LEAD] = [4, 20];
const MAX_FAILURES = 3;
export const MAIN_HEADERS = ['__connect.errors.stage', '__connect.errors.offset'];

/**
 * Lets a value's lines break between its fields, and after the name of a field that is too long for a narrow stage.
 * @param {string} text
 */
const byField = (text) => (text.match(/^Struct\{|[^,]{0,9}(?:,|$)|[^,=:]*[,=:]?/g) ?? []).filter(Boolean).flatMap((part) => [part, h('wbr')]);

/** @param {TracedValue | undefined} value */
const dataText = (value) => (typeof value === 'object' && 'data' in value ? value.data.text : undefined);

/**
 * A value's content and its description. A topic shows bytes as a console consumer does, if they are text.
 * @param {Context} cx
 * @param {{ value: TracedValue, before?: TracedValue }} step
 * @param {boolean} prefersText
 * @returns {[Child, string]}
 */
function describeValue({ choices }, { value, before }, prefersText) {
  if (value === 'null') return ['null', t('value-null')];
  if ('bytes' in value) {
    const { start, length } = value.bytes;
    const text = prefersText ? printable(start)?.concat(length > start.length ? '…' : '') : undefined;
    return [text !== undefined ? byField(text) : hex(start, choices.showsWholeValues ? Infinity : MAX_BYTES, length), t('value-bytes', { count: length })];
  }
  const [{ kind, text }, old] = [value.data, dataText(before)];
  if (old === undefined) return [byField(text), kind];
  if (old === text) return [byField(text), t('value-unchanged', { kind })];
  const [start, change, end] = difference(old, text);
  const field = start.lastIndexOf(',') + 1;
  const lead = choices.showsWholeValues || field === 0 || start.length + change.length <= MAX_LEAD ? start : `…${start.slice(field)}`;
  const marked = change ? h('mark', {}, byField(change)) : h('del', {}, byField(old.slice(start.length, old.length - end.length)));
  return [[byField(lead), marked, byField(end)].flat(), t('value-changed', { kind })];
}

/**
 * @param {Context} cx
 * @param {Pipeline} pipeline
 * @param {Trace} trace
 * @param {Step} step
 * @param {boolean} isInTopic
 * @returns {[content: Child, note: Child, className: string]}
 */
function describeStep(cx, { sink }, { last }, step, isInTopic) {
  if ('isFiltered' in step) return [t('value-filtered'), '', 'is-filtered'];
  if ('error' in step) return [byWord(simpleName(step.error?.class ?? '')), byWord(step.stage ?? ''), 'is-failed'];
  if ('written' in step) return [byField(step.written), t(sink?.external.kind === 'search_index' ? 'value-document' : 'value-line'), 'is-delivered'];
  const [content, note] = describeValue(cx, step, isInTopic);
  if (!isInTopic || !last.position) return [content, note, ''];
  return [content, t('value-stored', { offset: String(last.position[1]) }), sink ? '' : 'is-delivered'];
}

/**
 * @param {Pipeline} pipeline
 * @param {Trace} trace
 */
function headline({ sink }, { last, isInSink }) {
  const { outcome } = last;
  if (outcome !== 'delivered') return t(outcome === 'dead_lettered' ? 'trace-dead-lettered' : `trace-${outcome}`);
  if (!isInSink) return t(hasConsumed(sink, last) ? 'trace-consumed' : 'trace-stored');
  return t(sink?.external.kind === 'search_index' ? 'trace-indexed' : 'trace-written');
}

/** @param {ConnectError} error */
const errorText = ({ class: type, message, cause }) => [
  h('p', { title: message }, h('b', {}, simpleName(type)), `: ${message}`), cause && cause !== message && h('p', { title: cause }, t('error-cause', { cause })),
];

/**
 * One of several traces: the user's choice, or else the latest.
 * @param {Context} cx
 * @param {Pipeline} pipeline
 * @param {Trace[]} traces
 * @param {'delivered' | 'undelivered'} lane
 */
function traceRow(cx, pipeline, traces, lane) {
  const trace = traces.find(({ key }) => key === cx.choices[lane]) ?? traces.filter(({ last }) => last.outcome !== 'pending').at(-1) ?? traces.at(-1);
  if (!trace) return {};
  const { outcome, position, topic, error } = trace.last;
  const [names, previous] = [columnNames(pipeline), traces.at(traces.indexOf(trace) - 1)];
  const cell = (/** @type {Step | undefined} */ step, /** @type {number} */ column) => {
    if (!step) return undefined;
    const [content, note, className] = describeStep(cx, pipeline, trace, step, column === topicColumn(pipeline));
    return h('li', { class: className, style: `--column: ${column + 1}` }, h('span', { class: 'pipe-column' }, names[column]), h('code', {}, content), h('small', {}, note));
  };
  const node = h('section', { class: 'pipe-trace' },
    h('div', { class: 'pipe-headline' },
      h('h3', {}, verdict(outcome === 'delivered' ? 'good' : error ? 'bad' : 'neutral'), headline(pipeline, trace)),
      position && h('small', { class: 'one-line' }, t('trace-position', { topic, partition: String(position[0]), offset: String(position[1]) })),
      traces.length > 1 && quietButton(t('trace-another'), () => cx.choose({ [lane]: previous?.key }))),
    h('ol', { class: 'pipe-row' }, trace.steps.map(cell)));
  return { trace, node };
}

/**
 * @param {Context} cx
 * @param {string} topic
 * @param {Trace | undefined} trace The record above it, if that is a dead letter.
 * @param {Step | undefined} stored That record in the sink's topic.
 */
function deadLetters(cx, topic, trace, stored) {
  const all = trace?.last.error_headers ?? [];
  const headers = cx.choices.showsWholeValues ? all : MAIN_HEADERS.flatMap((key) => all.filter(([other]) => other === key));
  const count = recordCount(cx.snapshot, [topic]);
  return h('section', { class: `dead-letters ${trace ? 'has-record' : ''}`, 'data-place': places(`topic:${topic}`, count > 0 && 'mark:dead-letter') },
    h('div', { class: 'pipe-headline' }, h('h3', {}, t('dead-letter-topic')), name(topic), h('small', {}, t('records', { count }))),
    trace && stored && 'value' in stored && [
      h('code', { class: 'dead-letter-value' }, describeValue(cx, stored, true)[0]),
      headers.length > 0 ? h('dl', { translate: 'no' }, headers.map(([key, value]) => [h('dt', {}, key), h('dd', {}, value)])) : h('small', {}, t('dead-letter-no-headers')),
    ]);
}

/**
 * The failures of a pipeline's connectors and tasks.
 * @param {Pipeline} pipeline
 */
const failures = (pipeline) => endsOf(pipeline).flatMap(({ row, slots }) => [
  ...(row.status.state === 'failed' ? [[h('h3', {}, t('connector-failed', { connector: row.name })), h('p', {}, row.status.trace?.split('\n')[0])]] : []),
  ...slots.flatMap(({ id, task }) => (task?.error ? [[h('h3', {}, t('task-failed', { task: id })), ...errorText(task.error)]] : [])),
]).slice(0, MAX_FAILURES).map((content) => h('section', { class: 'pipe-error is-fatal', 'data-place': 'mark:failed' }, content));

/**
 * A record that got through and one that did not, followed by what became of the second.
 * @param {Context} cx
 * @param {Pipeline} pipeline
 */
export function recordRows(cx, pipeline) {
  const traces = tracesOf(pipeline);
  const isOnTrack = (/** @type {Trace} */ { last }) => last.outcome === 'delivered' || last.outcome === 'pending';
  const delivered = traceRow(cx, pipeline, traces.filter(isOnTrack), 'delivered');
  const { trace, node } = traceRow(cx, pipeline, traces.filter((other) => !isOnTrack(other)), 'undelivered');
  const [outcome, error, topic] = [trace?.last.outcome, trace?.last.error, pipeline.sink?.deadLetterTopic];
  const deadLetter = outcome === 'dead_lettered' ? trace : undefined;
  const column = topicColumn(pipeline) + 2;
  // The arrow into the dead-letter topic starts under the stage that failed.
  const arrow = ((deadLetter?.steps.length ?? column) - column) / (columnNames(pipeline).length + 1 - column);
  return [
    delivered.node,
    node,
    h('div', { class: 'pipe-row pipe-outcome', style: `--column: ${column}; --arrow: ${arrow}` },
      error && outcome !== 'failed' && h('div', { class: 'pipe-error' }, errorText(error)),
      topic && deadLetters(cx, topic, deadLetter, deadLetter?.steps[topicColumn(pipeline)])),
    failures(pipeline),
  ];
}
