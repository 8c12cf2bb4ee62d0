// The scene `topology`: one row for each topic or sub-topology, and one column for each partition.
import { actorChip } from '../scene/actors.js';
import { h, svg } from '../shared/dom.js';
import { assignments, partitionCount } from './application.js';
import { drawsSubtopology, drawsTopic, isOneBox } from './focus.js';
import { t } from './messages.js';
import { applicationBox, taskRow } from './tasks.js';
import { topicRow } from './topics.js';

/** @import { SubtopologyRow, TaskRow } from '../types/view.js' */
/** @import { Columns } from './topics.js' */
/** @import { Application, Context } from './types.js' */

/** Sizes in CSS pixels. `PADDING` and `GAP` are also in `topology.css`. */
const [PADDING, GAP, MIN_COLUMN, MIN_COLUMN_BESIDE_HEAD, MAX_COLUMN, NARROW_HEAD, WIDE_HEAD] = [22, 8, 150, 185, 560, 132, 216];
/** A lesson's task has fewer labels, so three of them fit on a phone. */
const MIN_LESSON_COLUMN = 108;
/** The factor by which a lesson's step with few rows is enlarged, if the scene is at least this high. */
const [LARGE, MIN_HEIGHT_FOR_LARGE] = [1.2, 330];

/**
 * Lays out rows for as many of `count` partitions as fit, with buttons that show the others.
 * @param {Context} cx
 * @param {number} count
 * @param {boolean} hasFewRows
 * @param {(columns: Columns) => (HTMLElement | false)[]} rows
 */
function grid(cx, count, hasFewRows, rows) {
  const isLesson = !cx.snapshot.has_controls;
  const room = Math.min(cx.width - PADDING, WIDE_HEAD + Math.max(1, count) * MAX_COLUMN);
  const wanted = room > (count > 1 ? 800 : 700) ? WIDE_HEAD : NARROW_HEAD;
  const head = room > 420 && room - wanted >= Math.min(count, 3) * MIN_COLUMN_BESIDE_HEAD ? wanted : 0;
  const narrowest = isLesson ? MIN_LESSON_COLUMN : MIN_COLUMN;
  const length = Math.max(1, Math.min(count, Math.floor((room - head) / (head ? MIN_COLUMN_BESIDE_HEAD : narrowest))));
  const scale = isLesson && hasFewRows && head > 0 && cx.height >= MIN_HEIGHT_FOR_LARGE ? LARGE : 1;
  const mentioned = cx.snapshot.mentioned.map((place) => /^(?:task|lane|record):.*[_-](\d+)(?:@\d+)?$/.exec(place)).find(Boolean);
  const first = Math.max(0, Math.min(count - length, cx.choices.firstPartition ?? Number(mentioned?.[1] ?? 0) - length + 1));
  /** @type {(label: string, sign: string, to: number, isDisabled: boolean) => HTMLElement} */
  const page = (label, sign, to, isDisabled) => h('button', {
    type: 'button', class: 'button', 'aria-label': label, 'aria-disabled': String(isDisabled), onclick: () => cx.choose({ firstPartition: to }),
  }, sign);
  return h('div', { class: `tiers ${head ? 'has-heads' : ''}`, style: `--width: ${room + PADDING}px; --columns: ${length}; --head: ${head}px; --scale: ${scale}` },
    count > length && h('p', { class: 'tier-pages' },
      h('span', { role: 'status' }, t('pages', { first, last: first + length - 1, count })),
      page(t('pages-previous'), '‹', first - length, first === 0), page(t('pages-next'), '›', first + length, first + length >= count)),
    rows({ partitions: Array.from({ length }, (_, index) => first + index), width: (room - head) / length - GAP, scale }));
}

/** @type {(application: Application, subtopology: SubtopologyRow, partition: number) => TaskRow | undefined} */
const taskOf = (application, { id, is_global: isGlobal }, partition) => (isGlobal ? undefined : assignments(application, id, partition).owner?.task);

/** @type {(application: Application, topic: { name: string }) => boolean} */
const isOutput = ({ subtopologies }, { name }) => !subtopologies.some((row) => row.sources.some((topic) => topic.name === name));

const arrow = () => h('div', { class: 'tier-arrow' });

/** @type {(rows: HTMLElement[], arrows: HTMLElement[]) => HTMLElement[]} Topics with arrows from them, if there are any. */
const above = (rows, arrows) => (rows.length > 0 ? [h('div', { class: 'tier-card' }, rows), h('div', { class: 'tier-links' }, h('small'), arrows)] : []);

/** @type {(arrows: HTMLElement[], rows: HTMLElement[]) => HTMLElement[]} Topics with arrows to them, if there are any. */
const beneath = (arrows, rows) => above(rows, arrows).reverse();

/**
 * The arrow below a task, which points up while the task restores its stores. A short restoration is over before anyone sees it, so
 * the arrow stays in a step about the changelog.
 * @param {Context} cx
 * @param {TaskRow | undefined} task
 */
function outputArrow({ snapshot }, task) {
  const stores = task?.stores.filter(({ changelog }) => task.state === 'restoring' || snapshot.mentioned.includes(`topic:${changelog}`)) ?? [];
  const restores = stores.flatMap(({ restore }) => restore ?? []);
  const done = restores.reduce((sum, restore) => sum + restore.position - restore.start_offset, 0);
  const total = restores.reduce((sum, restore) => sum + restore.end_offset - restore.start_offset, 0);
  return total > 0 ? h('div', { class: 'tier-arrow is-restoring' }, h('b', {}, t('link-restored', { done, total }))) : arrow();
}

/**
 * The curves from each task to every other partition of a repartition topic.
 * @param {number} columns
 * @param {number} tasks
 * @param {number} partitions
 */
function shuffle(columns, tasks, partitions) {
  const centres = (/** @type {number} */ length) => Array.from({ length }, (_, index) => index + 0.5);
  const curves = centres(tasks).flatMap((from) => centres(partitions).map((to) => `M${from} 0C${from} .45 ${to} .2 ${to} .65V1`));
  return svg('svg', { viewBox: `0 0 ${columns} 1`, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, svg('path', { d: curves.join('') }));
}

/**
 * The rows of the topics that a sub-topology consumes.
 * @param {Context} cx
 * @param {Application} application
 * @param {SubtopologyRow} subtopology
 * @param {Columns} columns
 */
function inputRows(cx, application, subtopology, columns) {
  const isDrawn = (/** @type {{ name: string }} */ topic) => drawsTopic(cx.snapshot, application, topic);
  // Without the repartition topic, the arrows to it would end at another input.
  const sources = subtopology.sources.filter((topic) => (topic.is_internal ? subtopology.sources.some(isDrawn) : isDrawn(topic)));
  return sources.sort((a, b) => Number(b.is_internal) - Number(a.is_internal)).map(({ name, is_internal: isInternal }) =>
    topicRow(cx, columns, name, isInternal ? 'topic-repartition' : 'topic-source', (partition) => {
      const position = taskOf(application, subtopology, partition)?.positions.find(([topic]) => topic === name)?.[1];
      const committed = cx.snapshot.committed.find(([group, topic, number]) => group === application.id && topic === name && number === partition)?.[3];
      return { offset: position ?? committed ?? Infinity, mark: 'is-unprocessed', committed };
    }));
}

/**
 * The rows of a sub-topology's changelogs and sinks. A topic that another sub-topology consumes is drawn above that one.
 * @param {Context} cx
 * @param {Application} application
 * @param {SubtopologyRow} subtopology
 * @param {Columns} columns
 */
function outputRows(cx, application, subtopology, columns) {
  const isDrawn = (/** @type {{ name: string }} */ topic) => isOutput(application, topic) && drawsTopic(cx.snapshot, application, topic);
  const changelogs = subtopology.changelogs.filter(isDrawn).map(({ name }) => topicRow(cx, columns, name, 'topic-changelog', (partition) => {
    const task = taskOf(application, subtopology, partition);
    const restore = task?.state === 'restoring' && task.stores.find((store) => store.changelog === name)?.restore;
    return restore ? { offset: restore.position, mark: 'is-unrestored' } : undefined;
  }));
  const sinks = subtopology.sinks.filter(isDrawn).map(({ name }) => topicRow(cx, columns, name, 'topic-sink'));
  // The changelogs of a join would push its result out of sight, but the restore arrow has to start at a changelog.
  const isRestoring = columns.partitions.some((partition) => taskOf(application, subtopology, partition)?.state === 'restoring');
  return changelogs.length > 1 && !isRestoring ? [...sinks, ...changelogs] : [...changelogs, ...sinks];
}

/**
 * A sub-topology between its source topics and its outputs.
 * @param {Context} cx
 * @param {Application} application
 * @param {SubtopologyRow} subtopology
 * @param {Columns} columns
 */
function block(cx, application, subtopology, columns) {
  const { id, sources, sinks } = subtopology;
  const visible = (/** @type {{ name: string }[]} */ topics) => columns.partitions.filter((partition) => partition < partitionCount(cx.snapshot, topics));
  const [tasks, targets] = [visible(sources), visible(sinks.filter((topic) => topic.is_internal))];
  const below = beneath(tasks.map((partition) => outputArrow(cx, taskOf(application, subtopology, partition))), outputRows(cx, application, subtopology, columns));
  // The arrow to a repartition topic passes beside the other outputs, because its records do not come from them.
  const onward = () => (below.length > 0
    ? h('div', { class: 'tier-bypass' }, arrow(), below, h('small', {}, t('link-from', { id })))
    : h('div', { class: 'tier-links is-shuffle' }, h('small', {}, t('link-repartition')),
      targets.map(arrow), shuffle(columns.partitions.length, tasks.length, targets.length)));
  return [
    ...above(inputRows(cx, application, subtopology, columns), tasks.map(arrow)),
    taskRow(cx, application, subtopology, columns.partitions),
    ...(sinks.every((topic) => isOutput(application, topic)) ? below : [onward()]),
  ];
}

/**
 * @param {Context} cx
 * @param {Application} application
 */
export function topology(cx, application) {
  const { snapshot } = cx;
  const { subtopologies } = application;
  if (isOneBox(snapshot, application)) {
    return grid(cx, 1, true, (columns) => [
      ...above(subtopologies.flatMap((row) => inputRows(cx, application, row, columns)), [arrow()]),
      applicationBox(cx, application),
      ...beneath([arrow()], subtopologies.flatMap((row) => outputRows(cx, application, row, columns))),
    ]);
  }
  const drawn = subtopologies.filter((row) => drawsSubtopology(snapshot, application, row));
  const topics = drawn.flatMap(({ sources, sinks }) => [...sources, ...sinks]);
  const count = partitionCount(snapshot, topics);
  return grid(cx, count, drawn.length === 1 && count <= 2, (columns) => drawn.flatMap((row) => block(cx, application, row, columns)));
}

/**
 * Whether a group has consumed both topics, so that neither is the output of the other.
 * @param {Context} cx
 * @param {string} one
 * @param {string | undefined} other
 */
const areBothInputs = ({ snapshot: { committed } }, one, other) =>
  committed.some(([group, topic]) => topic === one && committed.some((row) => row[0] === group && row[1] === other));

/**
 * The scene's topics, while no topology is known. In a lesson, the last of several is the application's output, unless it is a known input.
 * @param {Context} cx
 */
export function withoutInstance(cx) {
  const { logs, scene_topics: wanted, show, actors, has_controls: hasControls } = cx.snapshot;
  const existing = new Set(logs.map((log) => log.topic));
  const names = wanted.length > 0 ? wanted.filter((name) => existing.has(name)) : [...existing];
  const actor = actors.find((other) => other.is_drawn && other.is_consumer);
  const count = partitionCount(cx.snapshot, names.map((name) => ({ name })));
  return grid(cx, count, count <= 1, (columns) => {
    const rows = names.map((name) => topicRow(cx, columns, name, 'topic'));
    if (hasControls || !actor) {
      return [
        ...rows.map((row) => h('div', { class: 'tier-card' }, row)),
        h('p', { class: 'scene-empty' }, h('b', {}, t('no-instance')), t(show === 'windows' ? 'no-instance-windows' : 'no-instance-topology')),
      ];
    }
    const outputs = areBothInputs(cx, names[0], names.at(-1)) ? [] : rows.splice(Math.max(1, rows.length - 1));
    const outline = h('div', { class: 'stream-task is-application is-absent', 'data-place': actor.place },
      h('p', { class: 'stream-task-head' }, actorChip(actor), h('small', {}, t('state-absent'))));
    return [...above(rows, columns.partitions.map(arrow)), outline, ...beneath(columns.partitions.map(arrow), outputs)];
  });
}
