// The scene `schemas` in a lesson's step: its actors around the topic, and the registry or a record's bytes only if it is about them.
import { actorChip } from '../scene/actors.js';
import { h, withName } from '../shared/dom.js';
import { hex, name, places, printable, programOf } from './format.js';
import { t } from './messages.js';
import { avroOf, clientsOf, recordKey, resolvedFields } from './subjects.js';
import { registryBox } from './versions.js';
import { textRecords, topicCard } from './wire.js';

/** @import { Actor } from '../scene/types.js' */
/** @import { WireRecord } from '../types/view.js' */
/** @import { Client, Context, Focus } from './types.js' */

const [MAX_RECORDS, MAX_CLIENTS, MAX_BYTES] = [4, 2, 7];

/**
 * The step's actors with this role, each with its latest program, followed by the other programs that run.
 * @param {Context} cx
 * @param {Focus} focus
 * @param {boolean} isWriter
 * @returns {Client[]}
 */
function castOf(cx, focus, isWriter) {
  const [{ actors }, clients] = [cx.snapshot, clientsOf(cx, focus, isWriter)];
  const plays = (/** @type {Actor} */ { pids }, /** @type {Client} */ { use, process }) => pids.includes(use?.pid ?? process?.pid ?? -1);
  return [
    ...actors.filter((actor) => actor.is_drawn && actor.is_consumer !== isWriter).map((actor) => ({ ...clients.filter((client) => plays(actor, client)).at(-1), actor })),
    ...clients.filter((client) => client.process?.is_running && !actors.some((actor) => plays(actor, client))),
  ].slice(0, MAX_CLIENTS);
}

/**
 * A consumer's card has the latest record as it reads it.
 * @param {Client} client
 * @param {boolean} isWriter
 * @param {WireRecord | undefined} latest
 */
function clientCard({ actor, process, use, schema, version }, isWriter, latest) {
  const [error, avro] = [use?.error?.split(/, details: \[|\. This message was not/)[0], avroOf(latest)];
  const fields = !isWriter && use && !error && avro && process?.is_running ? resolvedFields(avro.fields, schema) : [];
  const state = error ? 'failed' : process?.is_running ? 'running' : process || use ? 'exited' : undefined;
  return h('li', { class: `wire-client ${error ? 'is-failed' : ''} ${state ? '' : 'is-absent'}`, 'data-place': places(actor?.place, error && 'mark:failed') },
    h('h3', {}, actor ? actorChip(actor) : process && name(programOf(process)), state && h('small', {}, t(`state-${state}`))),
    version !== undefined && !(error && isWriter) && h('p', {}, t(isWriter ? 'client-writes-version' : 'client-reads-version', { version: String(version) })),
    error && h('p', { class: 'wire-error', title: error }, error),
    fields.length > 0 && h('ul', { class: 'wire-values' }, fields.map(({ name: field, value, note }) => h('li', { class: note && `is-${note}` },
      name([field, value].filter(Boolean).join(': ')), note && h('small', {}, t(`read-${note}`))))));
}

/**
 * @param {Context} cx
 * @param {WireRecord} record
 * @param {boolean} areAllAvro Whether no record has a wrong first byte, which a step about that byte would mean.
 */
function recordRow({ snapshot }, record, areAllAvro) {
  const [{ topic, partition, offset, start, length }, avro] = [record, avroOf(record)];
  const hasBytes = snapshot.mentioned.includes('mark:magic-byte');
  const text = avro ? avro.fields.map((field) => `${field.name}: ${field.value}`).join(', ') : printable(start) ?? hex(start, MAX_BYTES, length);
  const next = snapshot.committed.filter((row) => row[1] === topic && row[2] === partition && row[3] === offset);
  return h('li', { class: avro ? '' : 'is-wrong', 'data-place': places(`record:${recordKey(record)}`, !avro && 'mark:magic-byte') },
    h('small', {}, t('wire-offset', { offset: String(offset) })),
    hasBytes && h('code', { class: 'wire-start' }, h('b', { 'data-place': places(areAllAvro && 'mark:magic-byte') }, hex(start.slice(0, 1), 1)), ` ${hex(start.slice(1), MAX_BYTES - 1, length - 1)}`),
    avro && !hasBytes && h('span', { class: 'wire-tag' }, 'Avro'), !(avro && hasBytes) && h('code', {}, text),
    next.map(([group]) => h('small', { class: 'one-line is-next' }, withName((group) => t('wire-committed', { group }), group))));
}

/**
 * @param {Context} cx
 * @param {string} topic
 * @param {WireRecord[]} records
 */
const recordList = (cx, topic, records) => h('section', { class: 'wire-topic', 'data-place': places(`topic:${topic}`) },
  h('h3', {}, h('small', {}, t('topic')), h('span', { translate: 'no', class: 'one-line' }, topic)),
  records.length > 0 ? h('ol', { class: 'wire-records' }, records.slice(-MAX_RECORDS).map((record) => recordRow(cx, record, records.every(avroOf)))) : textRecords(cx, topic));

/**
 * @param {Context} cx
 * @param {Focus | undefined} focus
 * @param {boolean} isNarrow
 */
export function schemasStep(cx, focus, isNarrow) {
  const { mentioned, hidden, schemas } = cx.snapshot;
  const isAbout = (/** @type {RegExp} */ pattern) => mentioned.some((place) => pattern.test(place));
  const [producers, consumers] = [true, false].map((isWriter) => (focus ? castOf(cx, focus, isWriter) : []));
  const records = schemas?.records.filter(({ topic }) => topic === focus?.topic) ?? [];
  const split = isAbout(/^mark:(schema-id|payload)$/) ? records.find(avroOf) : undefined;
  const isRejected = Boolean(focus?.subject?.rejected.length) && producers.some(({ use }) => use?.error);
  const hasRegistry = !focus?.topic || isRejected || isAbout(/^(subject:|version:|mark:rejected)/) || (!focus.subject && Boolean(schemas?.registry));
  const cards = (/** @type {Client[]} */ clients, /** @type {boolean} */ isWriter) =>
    clients.length > 0 && h('ul', { class: 'wire-clients' }, clients.map((client) => clientCard(client, isWriter, records.at(-1))));
  return [
    hasRegistry && registryBox(cx, focus, { producers, consumers, id: hidden.length === 0 ? avroOf(split)?.id : undefined }).box,
    // A phone has no room for the clients beside the registry, whose versions name them.
    focus?.topic && (split || !(hasRegistry && isNarrow && focus.subject)) && h('div', { class: 'wire-path' },
      !split && cards(producers, true), split ? topicCard(cx, focus.topic, [split], split) : recordList(cx, focus.topic, records), !split && cards(consumers, false)),
  ];
}
