// The topic's card: one record split according to the wire format, or the latest records as text.
import { h, withName } from '../shared/dom.js';
import { hex, places, printable, quietButton } from './format.js';
import { t } from './messages.js';
import { recordKey } from './subjects.js';

/** @import { WireField, WireRecord } from '../types/view.js' */
/** @import { Child, Context } from './types.js' */

/** The size of the magic byte and the schema ID. */
const HEADER_BYTES = 5;
const [MAX_BYTES, MAX_FIELDS, MAX_TEXT_RECORDS] = [5, 6, 4];

/**
 * @param {string} bytes
 * @param {string} caption
 */
const run = (bytes, caption) => h('dd', {}, h('code', {}, bytes), h('small', { class: 'one-line', title: caption }, caption));

/**
 * @param {string} title
 * @param {string} className
 * @param {string | undefined} place
 * @param {Child} runs
 */
const part = (title, className, place, runs) => h('div', { class: className, 'data-place': place }, h('dt', {}, title), runs);

/**
 * @param {WireRecord} record
 * @param {WireField[]} fields
 */
function payload({ start, length }, fields) {
  if (fields.length === 0) return run(hex(start.slice(HEADER_BYTES), MAX_BYTES, length - HEADER_BYTES), t('value-bytes', { count: length - HEADER_BYTES }));
  let end = HEADER_BYTES;
  const runs = fields.slice(0, MAX_FIELDS).map((field) => {
    end += field.length;
    return run(hex(start.slice(end - field.length, end), MAX_BYTES, field.length) || '–', field.name ? `${field.name}: ${field.value}` : field.value);
  });
  return [...runs, ...(fields.length > MAX_FIELDS ? [run('…', t('more', { count: fields.length - MAX_FIELDS }))] : [])];
}

/**
 * The parts of a value, and a sentence about them.
 * @param {WireRecord} record
 * @returns {[Child, string]}
 */
function split(record) {
  const { start, length, layout } = record;
  if (layout === 'null' || length === 0) return [undefined, t(layout === 'null' ? 'wire-null' : 'wire-empty')];
  if (layout === 'unframed') {
    const character = printable(start.slice(0, 1));
    const caption = character ? t('wire-character', { character }) : t('wire-format', { number: start[0] });
    return [[
      part(t('wire-magic-byte'), start[0] === 0 ? '' : 'is-wrong', 'mark:magic-byte', run(hex(start.slice(0, 1), 1), caption)),
      length > 1 && part(t('wire-rest'), 'is-rest', undefined, run(hex(start.slice(1), 2 * MAX_BYTES, length - 1), printable(start)?.slice(character?.length) ?? '')),
    ], t(start[0] === 0 ? 'wire-short' : 'wire-unframed')];
  }
  const [id, fields] = 'avro' in layout ? [layout.avro.id, layout.avro.fields] : ['unknown_id' in layout ? layout.unknown_id : layout.malformed, []];
  const sentence = 'avro' in layout ? t('wire-avro') : t('unknown_id' in layout ? 'wire-unknown-id' : 'wire-malformed', { id: String(id) });
  return [[
    part(t('wire-magic-byte'), '', 'mark:magic-byte', run(hex(start.slice(0, 1), 1), t('wire-format', { number: start[0] }))),
    part(t('wire-schema-id'), 'is-id', 'mark:schema-id', run(hex(start.slice(1, HEADER_BYTES), MAX_BYTES), t('schema-id', { id: String(id) }))),
    length > HEADER_BYTES && part(t('wire-payload'), 'avro' in layout ? 'is-payload' : 'is-rest', 'mark:payload', payload(record, fields)),
  ], sentence];
}

/**
 * The latest records of a topic that no subject or client names, and the groups that would resume at them.
 * @param {Context} cx
 * @param {string} topic
 */
export function textRecords({ snapshot }, topic) {
  const logs = snapshot.logs.filter((log) => log.topic === topic);
  const label = logs.some(({ partition }) => partition > 0) ? 'wire-partition-offset' : 'wire-offset';
  const cells = logs.flatMap(({ partition, cells }) => cells.map((cell) => ({ ...cell, partition })));
  if (cells.length === 0) return h('p', {}, t('wire-no-records'));
  return h('ol', { class: 'wire-records' }, cells.sort((a, b) => a.timestamp_ms - b.timestamp_ms).slice(-MAX_TEXT_RECORDS).map(({ partition, offset, value, value_bytes: size }) =>
    h('li', { 'data-place': places(`record:${topic}-${partition}@${offset}`) },
      h('small', {}, t(label, { partition: String(partition), offset: String(offset) })),
      h('code', {}, value?.replace(/\p{Cc}/gu, '·') ?? 'null', new TextEncoder().encode(value ?? '').length < size && '…'),
      snapshot.committed.filter((row) => row[1] === topic && row[2] === partition && row[3] === offset)
        .map(([group]) => h('small', { class: 'one-line is-next', title: group }, withName((group) => t('wire-committed', { group }), group))))));
}

/**
 * @param {Context} cx
 * @param {string} topic
 * @param {WireRecord[]} records
 * @param {WireRecord | undefined} record The one to show.
 */
export function topicCard(cx, topic, records, record) {
  const attributes = { class: 'wire-topic', 'data-place': places(`topic:${topic}`) };
  const title = h('h3', { translate: 'no', class: 'one-line', title: topic }, topic);
  if (!record) return h('section', attributes, title, textRecords(cx, topic));
  const [[parts, sentence], previous] = [split(record), records.at(records.indexOf(record) - 1) ?? record];
  return h('section', attributes,
    h('div', { class: 'pipe-headline' }, title,
      h('small', {}, t('wire-position', { partition: String(record.partition), offset: String(record.offset), count: record.length })),
      records.length > 1 && quietButton(t('wire-another'), () => cx.choose({ record: recordKey(previous) }))),
    parts && h('dl', { class: 'wire-bytes' }, parts),
    // A step has its own sentence, and this one could answer the question for which a part is hidden.
    cx.snapshot.has_controls && cx.snapshot.hidden.length === 0 && h('p', {}, sentence));
}
