// The scene `connect` in a step about a transform: one record, with a row for each place at which it can change.
import { simpleName } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { effectsOf } from './effects.js';
import { fieldsOf, follow } from './fields.js';
import { places, printable } from './format.js';
import { changeRank } from './history.js';
import { t } from './messages.js';
import { placesOf, stagePlace } from './pipelines.js';
import { className, externalOf } from './stages.js';
import { topicColumn, tracesOf } from './traces.js';

/** @import { FollowedField } from './fields.js' */
/** @import { Connector, Context, Pipeline, Step, Trace } from './types.js' */
/** @typedef {{ title: string, name: string, step?: Step, place?: string, isTransform?: boolean }} Row */

/** @param {Step | undefined} step */
export function textOf(step) {
  if (step && 'written' in step) return step.written;
  if (!step || !('value' in step)) return undefined;
  if (step.value === 'null') return 'null';
  if ('data' in step.value) return step.value.data.text;
  const { start, length } = step.value.bytes;
  return printable(start)?.concat(length > start.length ? '…' : '');
}

/**
 * A connector's transforms, except those that only set the key and that the step is not about.
 * @param {Context} cx
 * @param {Connector} connector
 * @param {(Step | undefined)[]} steps The record after each of its stages.
 * @returns {Row[]}
 */
const transformRows = ({ snapshot }, connector, steps) => connector.stages.flatMap((stage, index) => {
  const [place, step] = [stagePlace(connector, stage), steps[index]];
  const isOmitted = stage.alias === null || (/(\$Key|ValueToKey)$/.test(stage.class) && !snapshot.mentioned.includes(place));
  if (isOmitted && !(step && 'error' in step)) return [];
  const title = stage.alias === null ? t('converter') : t(`chain-${connector.row.kind}`);
  return { title, name: effectsOf(connector.row, stage).join('. ') || className(stage), step, place, isTransform: true };
});

/**
 * The topic's row has the data on the other side of a converter, because its bytes may start with a long schema.
 * @param {Context} cx
 * @param {Pipeline} pipeline
 * @param {Trace['steps']} steps
 * @returns {Row[]}
 */
function rowsOf(cx, pipeline, steps) {
  const [{ source, sink, topics }, middle] = [pipeline, topicColumn(pipeline)];
  const rank = (/** @type {Connector} */ { row }) => changeRank(cx.snapshot, `connector:${row.name}`);
  const transforms = source ? transformRows(cx, source, steps.slice(1)) : [];
  const hasSource = source && (!sink || (transforms.length > 0 && rank(source) > rank(sink)));
  const stored = [steps[middle + 1], steps[middle - 2], steps[middle]].find((step) => step && 'value' in step);
  return [
    ...(hasSource ? [{ ...externalOf(cx, source), step: steps[0] }, ...transforms] : []),
    { title: t('topic'), name: topics.join(', '), step: stored, place: places(...topics.map((topic) => `topic:${topic}`)) },
    ...(sink ? [...transformRows(cx, sink, steps.slice(middle + 1)), { ...externalOf(cx, sink), step: steps[middle + sink.stages.length + 1] }] : []),
  ];
}

/** @param {FollowedField | undefined} field */
const fieldCell = (field) => h('span', { class: `chain-field ${field?.change ? `is-${field.change}` : ''}` }, field && [
  field.change && h('span', { class: 'sr' }, t(field.change === 'removed' ? 'field-removed' : 'field-changed')),
  h('b', { translate: 'no', class: 'one-line' }, field.name), h('code', { class: 'one-line', title: field.value }, field.value),
]);

/** @param {Step | undefined} step */
function wholeValue(step) {
  if (step && 'error' in step) return h('p', { class: 'one-line bad', title: step.error?.message }, `${simpleName(step.error?.class ?? '')}: ${step.error?.message ?? ''}`);
  return h('p', { class: 'one-line' }, step && 'isFiltered' in step ? t('value-filtered') : textOf(step));
}

/**
 * @param {Context} cx
 * @param {Pipeline} pipeline
 */
export function chain(cx, pipeline) {
  const traces = tracesOf(pipeline).filter(({ last, isInSink }) => last.outcome !== 'pending' && isInSink === Boolean(pipeline.sink));
  const rows = rowsOf(cx, pipeline, traces.at(-1)?.steps ?? []);
  // The learner may have given the step's transform another alias. Its result then gets the ring.
  const renamed = cx.snapshot.mentioned.filter((place) => place.startsWith('transform:') && !placesOf(pipeline).includes(place));
  /** @type {(FollowedField | undefined)[] | undefined} */
  let before;
  return h('ol', { class: 'chain-rows', 'aria-label': t('stages') }, rows.map(({ title, name, step, place, isTransform }, index) => {
    const fields = fieldsOf(textOf(step) ?? '');
    before = fields.length > 0 ? follow(fields, before) : undefined;
    return h('li', { class: isTransform ? 'is-transform' : '', 'data-place': [place, ...(index === rows.length - 1 ? renamed : [])].join(' ').trim() || undefined },
      h('div', {}, h('small', { class: 'one-line' }, title), h('b', { translate: 'no' }, name)),
      before ? h('div', { class: 'chain-fields' }, before.map(fieldCell)) : wholeValue(step));
  }));
}
