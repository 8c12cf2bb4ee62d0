// The scene `connect`: the workers, and one pipeline with the records that pass it.
import { toggle } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { chain } from './chain.js';
import { flow } from './flow.js';
import { places, ranked, recordCount, stepFigure } from './format.js';
import { changeRank } from './history.js';
import { t } from './messages.js';
import { connectorsOf, endsOf, pipelinesOf, placesOf } from './pipelines.js';
import { workerList } from './processes.js';
import { recordRows } from './records.js';
import { columnNames, stageRow } from './stages.js';

/** @import { Connector, Context, Drawing, Pipeline } from './types.js' */

/** With less room for a stage and its arrow, in CSS pixels, the stages are listed from top to bottom. */
const MIN_COLUMN = 106;
/** With less, they have less space around them. */
const ROOMY_COLUMN = 150;

/**
 * The user's choice, or else what the lesson is about, or else the pipeline that was configured last.
 * @param {Context} cx
 * @param {Pipeline[]} pipelines
 */
const pick = ({ snapshot, choices }, pipelines) => ranked(pipelines, (pipeline) => [
  pipeline.key === choices.pipeline,
  placesOf(pipeline).filter((place) => snapshot.mentioned.includes(place)).length,
  pipeline.topics.some((topic) => snapshot.scene_topics.includes(topic)),
  Math.max(...endsOf(pipeline).map(({ row }) => changeRank(snapshot, `connector:${row.name}`))),
]).at(0);

/**
 * The button of a pipeline. It stands in for those of its places that are not drawn.
 * @param {Context} cx
 * @param {Pipeline} pipeline
 * @param {Pipeline} shown
 */
function pipelineButton(cx, pipeline, shown) {
  const drawn = placesOf(shown);
  const place = places(...placesOf(pipeline).filter((name) => !drawn.includes(name)));
  const label = endsOf(pipeline).map(({ row }) => row.name).join(' → ');
  return h('button', {
    type: 'button', class: 'button', title: label, 'aria-pressed': String(pipeline === shown), 'data-place': place, onclick: () => cx.choose({ pipeline: pipeline.key }),
  }, h('span', { class: 'one-line' }, label), endsOf(pipeline).some(({ status }) => status === 'failed') && h('b', { class: 'bad' }, t('state-failed')));
}

/**
 * @param {Context} cx
 * @param {Connector[]} connectors
 */
function summary({ snapshot }, connectors) {
  const slots = connectors.flatMap((connector) => connector.slots);
  const having = (/** @type {string[]} */ ...statuses) => slots.filter(({ status }) => statuses.includes(status)).length;
  const skipped = connectors.flatMap(({ tasks }) => tasks).reduce((sum, { counters }) => sum + counters.skipped - counters.dead_lettered, 0);
  // Dead letters outlive the task that counted them.
  const deadLetters = recordCount(snapshot, connectors.flatMap(({ deadLetterTopic }) => deadLetterTopic ?? []));
  /** @type {(name: 'running' | 'stalled' | 'failed' | 'skipped' | 'dead-letters', count: number, tone: string) => HTMLElement | false} */
  const part = (name, count, tone) => count > 0 && h('span', { class: tone }, t(`summary-${name}`, { count }));
  return [
    part('running', having('running'), 'told'),
    part('stalled', slots.length - having('running', 'failed'), 'waits'),
    part('failed', having('failed'), 'bad'),
    part('skipped', skipped, 'bad'),
    part('dead-letters', deadLetters, 'bad'),
  ];
}

/** @param {Context} cx */
function empty({ snapshot }) {
  const worker = snapshot.workers?.at(-1);
  if (!worker) return h('p', { class: 'scene-empty' }, h('b', {}, t('no-worker')), t('no-worker-hint'));
  return h('p', { class: 'scene-empty' }, h('b', {}, t('no-connector')), t('no-connector-hint', { worker: worker.id }));
}

/**
 * A lesson's step draws only a pipeline of its own topics.
 * @param {Context} cx
 * @param {Connector[]} connectors
 * @param {Pipeline[]} pipelines
 */
function connectStep(cx, connectors, pipelines) {
  const { scene_topics: wanted, mentioned } = cx.snapshot;
  const shown = pick(cx, pipelines.filter(({ topics }) => wanted.length === 0 || topics.length === 0 || topics.some((topic) => wanted.includes(topic))));
  const isAboutTransform = mentioned.some((place) => place.startsWith('transform:'));
  return stepFigure(cx, (isNarrow) => (shown && isAboutTransform ? chain(cx, shown) : flow(cx, connectors, shown, isNarrow)));
}

/**
 * @param {Context} cx
 * @returns {Drawing}
 */
export function connect(cx) {
  const connectors = connectorsOf(cx.snapshot.workers ?? []);
  const pipelines = pipelinesOf(connectors);
  if (!cx.snapshot.has_controls) return connectStep(cx, connectors, pipelines);
  const [processes, shown] = [workerList(cx, connectors), pick(cx, pipelines)];
  if (!shown) return { processes, content: empty(cx), summary: summary(cx, connectors) };
  const { showsWholeValues = false } = cx.choices;
  const columns = columnNames(shown).length;
  const hasRecords = endsOf(shown).some(({ tasks }) => tasks.some(({ records }) => records.length > 0));
  const classes = ['pipeline', cx.width / columns < MIN_COLUMN ? 'is-stacked' : 'is-row', cx.width / columns < ROOMY_COLUMN ? 'is-tight' : '', showsWholeValues ? 'is-whole' : ''];
  const content = [
    pipelines.length > 1 && h('div', { class: 'scene-choice scene-list', role: 'group', 'aria-label': t('pipelines') },
      pipelines.map((pipeline) => pipelineButton(cx, pipeline, shown))),
    h('div', { class: classes.join(' '), style: `--count: ${columns}` }, stageRow(cx, shown), recordRows(cx, shown)),
  ];
  const options = hasRecords && toggle(t('whole-values'), showsWholeValues, () => cx.choose({ showsWholeValues: !showsWholeValues }));
  return { processes, options, content, summary: summary(cx, connectors) };
}
