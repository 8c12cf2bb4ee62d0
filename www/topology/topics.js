// A topic's row in the topology, with the latest records of each partition.
import { h } from '../shared/dom.js';
import { t } from './messages.js';
import { midnight, seconds } from './time-axis.js';

/** @import { RecordCell } from '../types/view.js' */
/** @import { Context, Log } from './types.js' */

/**
 * @typedef {{ partitions: number[], width: number, scale: number }} Columns The visible partitions, the width of each in CSS pixels, and the
 * factor by which their records are enlarged.
 * @typedef {{ offset: number, mark: 'is-unprocessed' | 'is-unrestored', committed?: number }} Unread The records from `offset` on get the mark.
 * @typedef {'topic' | 'topic-source' | 'topic-repartition' | 'topic-changelog' | 'topic-sink'} Role
 */

/** Sizes from `topology.css`, in CSS pixels. */
const [CHARACTER, RECORD_PADDING, MIN_RECORD, MAX_RECORD, SHORT_LABEL, LONG_LABEL, COMMITTED] = [7.3, 15, 35, 170, 40, 80, 100];
const MIN_WIDTH_FOR_LONG_LABEL = 340;

const MARK_LABELS = /** @type {const} */ ({
  'is-unprocessed': 'legend-waiting', 'is-unrestored': 'legend-unrestored', 'is-uncommitted': 'legend-uncommitted', 'is-aborted': 'legend-aborted',
});

/**
 * Shortens a windowed key, `[KEY@START/END]` in milliseconds, to the record key and the start in seconds.
 * @param {string | null} key
 */
function shortKey(key) {
  const [, name, start] = /^\[(.*)@(\d{13})\b/.exec(key ?? '') ?? [];
  return start ? `${name}@${seconds(Number(start) - midnight(Number(start)))}` : key;
}

/**
 * Whether a record has the latest value of a key that a place can name.
 * @param {Log} log
 * @param {RecordCell} cell
 */
const isLatest = ({ cells }, { key, offset }) => /^[\w.-]+$/.test(key ?? '') && !cells.some((other) => other.key === key && other.offset > offset);

/**
 * The records that fit: those that the lesson mentions, and then the latest.
 * @param {Context} cx
 * @param {Log} log
 * @param {number} room
 */
function visibleRecords(cx, log, room) {
  const [{ topic, partition, cells }, { mentioned }] = [log, cx.snapshot];
  const width = (/** @type {RecordCell} */ { key, value }) =>
    Math.min(MAX_RECORD, Math.max(MIN_RECORD, RECORD_PADDING + CHARACTER * Math.max(shortKey(key)?.length ?? 0, (value ?? 'null').length)));
  const shown = new Set(cells.filter((cell) => mentioned.includes(`record:${topic}-${partition}@${cell.offset}`)
    || (mentioned.includes(`latest:${topic}/${cell.key}`) && isLatest(log, cell))));
  let used = [...shown].reduce((sum, cell) => sum + width(cell), 0);
  for (const cell of cells.filter((other) => !shown.has(other)).reverse()) {
    used += width(cell);
    if (used > room && shown.size > 0) break;
    shown.add(cell);
  }
  return cells.filter((cell) => shown.has(cell));
}

/**
 * @param {RecordCell} cell
 * @param {Unread | undefined} unread
 */
function markOf({ fate, offset }, unread) {
  if (fate === 'Aborted') return 'is-aborted';
  if (fate === 'Open') return 'is-uncommitted';
  return unread && offset >= unread.offset ? unread.mark : undefined;
}

/**
 * @param {Context} cx
 * @param {Log} log
 * @param {RecordCell} cell
 * @param {Unread | undefined} unread
 */
function record(cx, log, cell, unread) {
  const { key, value, offset } = cell;
  const lane = `${log.topic}-${log.partition}`;
  const places = [`record:${lane}@${offset}`, cell.fate === 'Aborted' && 'mark:aborted', isLatest(log, cell) && `latest:${log.topic}/${key}`];
  const mark = markOf(cell, unread);
  const label = t('record', { offset: String(offset), key: key ?? 'null', value: value ?? 'null' }) + (mark ? ` (${t(MARK_LABELS[mark])})` : '');
  return h('button', {
    type: 'button', class: `tier-record ${cx.colour(shortKey(key))} ${key === null ? '' : 'has-key'} ${mark ?? ''}`, title: label,
    'data-place': places.filter(Boolean).join(' '), onclick: () => cx.send({ inspect_record: [lane, offset] }),
  }, key !== null && h('b', { translate: 'no' }, shortKey(key) || '""'), value === null ? h('i', {}, 'null') : (value !== key || !value) && h('span', { translate: 'no' }, value || '""'));
}

/**
 * @param {Log} log
 * @param {Role} role
 */
function whyEmpty({ start_offset: count }, role) {
  if (count === 0) return t('partition-empty');
  return t(role === 'topic-repartition' ? 'partition-purged' : 'partition-deleted', { count });
}

/**
 * The committed offset of a source partition. A lesson shows it only in a step about that topic.
 * @param {Context} cx
 * @param {string} topic
 * @param {number | undefined} offset
 * @param {boolean} isWide
 */
function committedText({ snapshot }, topic, offset, isWide) {
  if (snapshot.has_controls ? !isWide || offset === undefined : !snapshot.mentioned.includes(`topic:${topic}`)) return undefined;
  return offset === undefined ? t('partition-uncommitted') : t('partition-committed', { offset: String(offset) });
}

/**
 * @param {Context} cx
 * @param {Columns} columns
 * @param {string} name
 * @param {Role} role
 * @param {(partition: number) => Unread | undefined} [unreadIn]
 */
export function topicRow(cx, { partitions, width, scale }, name, role, unreadIn) {
  const logs = cx.snapshot.logs.filter((log) => log.topic === name);
  // The only partition of a topic spans all columns, unless it belongs to one task.
  const isSpanning = ['topic-sink', 'topic'].includes(role) && logs.length === 1;
  const isWide = width >= MIN_WIDTH_FOR_LONG_LABEL;
  const isNumbered = cx.snapshot.has_controls || logs.length > 1;
  const room = width * (isSpanning ? partitions.length : 1) - (isWide && isNumbered ? LONG_LABEL : SHORT_LABEL);
  const newest = role === 'topic-sink' && logs.flatMap((log) => log.cells.at(-1)?.offset ?? []).join();
  const column = (/** @type {number} */ partition) => {
    const [log, number, lane] = [logs.find((other) => other.partition === partition), String(partition), `${name}-${partition}`];
    if (!log) return h('div', { class: 'tier-partition' }, h('small', {}, t('partition-missing', { number })));
    const unread = unreadIn?.(partition);
    const committed = role === 'topic-source' && committedText(cx, name, unread?.committed, isWide);
    const records = log.is_offline ? [] : visibleRecords(cx, log, (committed ? room - COMMITTED : room) / scale);
    const count = log.earlier_records + log.cells.length - records.length;
    return h('div', { class: 'tier-partition', role: 'group', 'aria-label': t('partition', { number }), 'data-place': `lane:${lane}` },
      h('small', { class: 'tier-label' }, isNumbered && t(isWide ? 'partition' : 'partition-short', { number }), count > 0
        && h('span', { title: t('partition-earlier-label', { count }) }, t(isWide && isNumbered ? 'partition-earlier' : 'partition-earlier-short', { count }))),
      records.map((cell) => record(cx, log, cell, unread)),
      log.is_offline ? h('b', { class: 'bad' }, t('partition-offline')) : records.length + count === 0 && h('small', {}, whyEmpty(log, role)),
      committed && h('small', { class: 'tier-committed' }, committed));
  };
  return h('div', { class: 'tier', role: 'group', 'aria-label': t('topic-label', { name }), 'data-place': `topic:${name}`, 'data-newest': newest || undefined },
    h('div', { class: 'tier-head' }, h('b', {}, t(role)), h('code', { title: name }, name)),
    logs.length > 0 ? (isSpanning ? [0] : partitions).map(column) : h('div', { class: 'tier-partition' }, h('small', {}, t('topic-missing'))));
}
