// Chooses what the scene `schemas` shows: a subject and its topic, their clients, and the fields that a version changed.
import { ranked } from './format.js';
import { changeRank } from './history.js';

/** @import { Snapshot } from '../scene/types.js' */
/** @import { SchemaField, SchemaOutline, WireField, WireRecord } from '../types/view.js' */
/** @import { Client, Context, Focus } from './types.js' */

const SUFFIX = '-value';

/**
 * The subjects, each with the topic that it is named after, and the scene's topics that have no subject.
 * @param {Snapshot} snapshot
 * @returns {Focus[]}
 */
export function focusesOf({ schemas, logs, scene_topics: wanted }) {
  const topics = [...new Set(logs.map((log) => log.topic))];
  const subjects = (schemas?.registry?.subjects ?? []).filter(({ versions }) => versions.some((row) => !row.is_deleted))
    .map((subject) => ({ name: subject.name, subject, topic: topics.find((topic) => topic + SUFFIX === subject.name) }));
  const others = topics.filter((topic) => (wanted.length === 0 || wanted.includes(topic)) && subjects.every((focus) => focus.topic !== topic));
  return [...subjects, ...others.map((topic) => ({ name: topic, topic }))];
}

/**
 * The first place is the focus's key.
 * @param {Focus} focus
 */
export const placesOf = ({ subject, topic }) => [...(subject ? [`subject:${subject.name}`] : []), ...(topic ? [`topic:${topic}`] : [])];

/**
 * The user's choice, or else what the lesson is about, or else the subject that changed last.
 * @param {Context} cx
 * @param {Focus[]} focuses
 */
export const pickFocus = ({ snapshot, choices }, focuses) => ranked(focuses, (focus) => [
  placesOf(focus)[0] === choices.subject,
  placesOf(focus).some((place) => snapshot.mentioned.includes(place)),
  snapshot.scene_topics.some((topic) => topic === focus.topic || topic + SUFFIX === focus.name),
  changeRank(snapshot, placesOf(focus)[0]),
  snapshot.schemas?.uses.map(({ topic }) => topic).lastIndexOf(focus.topic ?? '') ?? -1,
]).at(0);

/**
 * The running producers or consumers of a topic, and the latest one even if it has exited.
 * @param {Context} cx
 * @param {Focus} focus
 * @param {boolean} isWriter
 * @returns {Client[]}
 */
export function clientsOf({ snapshot: { schemas, processes } }, { subject, topic }, isWriter) {
  const uses = (schemas?.uses ?? []).filter((use) => use.topic === topic && use.is_writer === isWriter);
  const versions = subject?.versions.filter((row) => !row.is_deleted) ?? [];
  const known = uses.map((use) => {
    const process = processes.filter(({ pid }) => pid === use.pid).at(-1);
    const row = versions.find(({ id, schema }) => (isWriter ? id === use.id : schema.text === use.reader_schema?.text));
    return { use, process, schema: use.reader_schema ?? row?.schema, version: row?.version };
  });
  const plain = processes.filter((process) => process[isWriter ? 'writes' : 'reads'].includes(topic ?? '') && uses.every(({ pid }) => pid !== process.pid));
  /** @type {Client[]} */
  const all = [...known, ...plain.map((process) => ({ process }))];
  const pidOf = (/** @type {Client} */ { use, process }) => use?.pid ?? process?.pid ?? 0;
  return all.sort((a, b) => pidOf(a) - pidOf(b)).filter((client) => client.process?.is_running || client === all.at(-1));
}

/** @param {WireRecord} record */
export const recordKey = ({ topic, partition, offset }) => `${topic}-${partition}@${offset}`;

/** @param {WireRecord | undefined} record */
export const avroOf = (record) => (typeof record?.layout === 'object' && 'avro' in record.layout ? record.layout.avro : undefined);

/**
 * The user's choice, or else the first record that cannot be decoded while a consumer fails, or else the latest.
 * @param {Context} cx
 * @param {WireRecord[]} records
 * @param {Client[]} consumers
 */
export function pickRecord({ snapshot, choices }, records, consumers) {
  const isMentioned = (/** @type {string[]} */ ...marks) => marks.some((mark) => snapshot.mentioned.includes(`mark:${mark}`));
  return records.find((record) => recordKey(record) === choices.record)
    ?? records.filter((record) => isMentioned('schema-id', 'payload') && avroOf(record)).at(-1)
    ?? records.find((record) => consumers.some(({ use }) => use?.error) && record.layout !== 'null' && !avroOf(record))
    ?? records.at(-1);
}

/**
 * A schema's fields compared with those of the version before it, followed by the removed ones.
 * @param {SchemaOutline} schema
 * @param {SchemaOutline | undefined} previous
 * @returns {(SchemaField & { change?: 'added' | 'removed' | 'changed' })[]}
 */
export function changedFields({ fields }, previous) {
  if (!previous) return fields;
  const find = (/** @type {SchemaField[]} */ among, /** @type {SchemaField} */ { name }) => among.find((field) => field.name === name);
  return [
    ...fields.map((field) => {
      const old = find(previous.fields, field);
      if (!old) return { ...field, change: /** @type {const} */ ('added') };
      return old.kind === field.kind && old.default === field.default ? field : { ...field, change: /** @type {const} */ ('changed') };
    }),
    ...previous.fields.filter((field) => !find(fields, field)).map((field) => ({ ...field, change: /** @type {const} */ ('removed') })),
  ];
}

/**
 * The fields that a reader schema gets from a record, by Avro's rules for names, aliases and defaults.
 * @param {WireField[]} written
 * @param {SchemaOutline | undefined} reader
 * @returns {{ name: string, value?: string, note?: 'default' | 'missing' | 'ignored' }[]}
 */
export function resolvedFields(written, reader) {
  if (!reader || reader.fields.length === 0) return written;
  const matches = (/** @type {SchemaField} */ field, /** @type {WireField} */ { name }) => field.name === name || field.aliases.includes(name);
  return [
    ...reader.fields.map((field) => {
      const value = written.find((other) => matches(field, other))?.value;
      if (value !== undefined) return { name: field.name, value };
      return field.default === null ? { name: field.name, note: /** @type {const} */ ('missing') } : { name: field.name, value: field.default, note: /** @type {const} */ ('default') };
    }),
    ...written.filter((other) => !reader.fields.some((field) => matches(field, other))).map(({ name }) => ({ name, note: /** @type {const} */ ('ignored') })),
  ];
}
