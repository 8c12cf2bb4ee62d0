// The registry's box: a subject's versions and its rejected schemas.
import { actorChip } from '../scene/actors.js';
import { toggle } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { around, name, places, ranked, verdict } from './format.js';
import { t } from './messages.js';
import { changedFields } from './subjects.js';

/** @import { RejectedSchema, RejectionReason, SchemaOutline, SubjectRow, VersionRow } from '../types/view.js' */
/** @import { Client, Context, Focus } from './types.js' */
/** @typedef {{ producers: Client[], consumers: Client[], id: number | undefined }} Usage `id` is the schema ID in the record that is shown. */

/** The width that a version needs for each field to fit one line, in CSS pixels. */
const CARD_WIDTH = 250;
const [MIN_CARDS, MAX_FIELDS] = [2, 6];

/**
 * @param {number} id
 * @param {number | undefined} selected
 */
export const schemaId = (id, selected) => h('span', { class: `schema-id ${id === selected ? 'is-selected' : ''}` }, t('schema-id', { id: String(id) }));

/**
 * @param {Context} cx
 * @param {SchemaOutline} schema
 * @param {SchemaOutline | undefined} previous
 * @param {RejectionReason[]} reasons
 */
function fieldList({ choices }, schema, previous, reasons) {
  if (schema.fields.length === 0) return h('p', {}, name(schema.name));
  const fields = changedFields(schema, previous).map((field) => ({ ...field, reason: reasons.find((reason) => reason.field === field.name) }));
  const shown = ranked(fields, ({ reason, change }) => [Boolean(reason), Boolean(change)]).slice(0, choices.showsAllVersions ? Infinity : MAX_FIELDS);
  return h('ul', { class: 'schema-fields' },
    fields.filter((field) => shown.includes(field)).map((field) => {
      const lacksDefault = field.reason?.error_type === 'READER_FIELD_MISSING_DEFAULT_VALUE';
      const note = lacksDefault ? t('field-no-default') : field.default !== null && t('field-default', { value: field.default });
      return h('li', { class: `${field.change ? `is-${field.change}` : ''} ${field.reason ? 'is-incompatible' : ''}` },
        field.change && h('span', { class: 'sr' }, t(`field-${field.change}`)), name(field.name), name(field.kind), note && h('small', { class: 'one-line', title: note }, note));
    }),
    fields.length > shown.length && h('li', {}, h('small', {}, t('more', { count: fields.length - shown.length }))));
}

/**
 * @param {Context} cx
 * @param {VersionRow} row
 * @param {VersionRow | undefined} previous
 * @param {Usage} usage
 */
function versionCard(cx, { version, id, schema }, previous, usage) {
  const [writes, reads] = [usage.producers, usage.consumers].map((clients) => clients.some((client) => client.version === version));
  const actors = [...usage.producers, ...usage.consumers].flatMap((client) => (client.version === version && client.actor) || []);
  const users = t(writes && reads ? 'version-used-by-both' : writes ? 'version-used-by-producer' : 'version-used-by-consumer');
  return h('li', { class: `schema-version ${id === usage.id ? 'is-selected' : ''}`, 'data-place': `version:${version}` },
    h('div', { class: 'schema-version-head' }, h('h4', {}, t('version', { version: String(version) })), schemaId(id, usage.id)),
    fieldList(cx, schema, previous?.schema, []),
    (writes || reads) && h('p', {}, actors.length > 0 ? actors.map(actorChip) : users));
}

/**
 * @param {Context} cx
 * @param {RejectedSchema} rejected
 * @param {VersionRow | undefined} previous
 * @param {string | undefined} currentLevel
 */
function rejectedCard(cx, { schema, reasons, level }, previous, currentLevel) {
  const sentences = new Set(reasons.map((reason) => t(reason.is_backward ? 'rejected-backward' : 'rejected-forward', { version: String(reason.version) })));
  return h('li', { class: 'schema-version is-rejected', 'data-place': 'mark:rejected' },
    h('div', { class: 'schema-version-head' }, h('h4', {}, t('rejected-schema')), h('b', {}, verdict('bad'), level === currentLevel ? t('rejected') : t('rejected-under', { level }))),
    fieldList(cx, schema, previous?.schema, reasons),
    h('div', {}, [...sentences].map((sentence) => h('p', {}, sentence))));
}

/**
 * The cards in the order of registration. If not all fit, those that the lesson and the clients refer to are preferred.
 * @param {Context} cx
 * @param {SubjectRow} subject
 * @param {Usage} usage
 */
function cardsOf(cx, subject, usage) {
  const versions = subject.versions.filter((row) => !row.is_deleted);
  const clients = [...usage.producers, ...usage.consumers];
  const { has_controls: hasControls, mentioned } = cx.snapshot;
  // A lesson's step drops a rejection once a later version is registered.
  const rejected = (cx.choices.showsAllVersions ? subject.rejected : subject.rejected.slice(-1))
    .filter((one) => hasControls || one.after_version === versions.at(-1)?.version || mentioned.includes('mark:rejected'));
  const all = [
    ...versions.map((row, index) => ({
      order: row.version, id: row.id, place: `version:${row.version}`, draw: () => versionCard(cx, row, versions[index - 1], usage),
      isInUse: row.id === usage.id || row === versions.at(-1) || clients.some(({ version }) => version === row.version),
    })),
    ...rejected.map((one) => ({
      order: one.after_version + 0.5, id: undefined, place: 'mark:rejected',
      draw: () => rejectedCard(cx, one, versions.filter((row) => row.version <= one.after_version).at(-1), subject.level ?? cx.snapshot.schemas?.registry?.level),
      isInUse: one.after_version === versions.at(-1)?.version,
    })),
  ].sort((a, b) => a.order - b.order);
  const room = cx.choices.showsAllVersions ? Infinity : Math.max(MIN_CARDS, Math.floor(cx.width / CARD_WIDTH));
  const best = ranked(all, ({ place, isInUse, order }) => [mentioned.includes(place), isInUse, order]);
  const omitted = best.slice(room);
  const hasMore = omitted.length > 0 || subject.rejected.length > 1 || [...versions, ...rejected].some(({ schema }) => schema.fields.length > MAX_FIELDS);
  return { cards: all.filter((card) => !omitted.includes(card)), omitted, hasMore };
}

/**
 * The box, and the schema ID of each card in it.
 * @param {Context} cx
 * @param {Focus | undefined} focus
 * @param {Usage} usage
 * @returns {{ box: HTMLElement, ids: (number | undefined)[] }}
 */
export function registryBox(cx, focus, usage) {
  const [registry, subject, { showsAllVersions = false }] = [cx.snapshot.schemas?.registry, focus?.subject, cx.choices];
  if (!registry) return { box: h('p', { class: 'registry is-absent' }, h('b', {}, t('no-registry')), t('no-registry-hint')), ids: [] };
  // In a lesson, the level appears once it matters.
  const hasLevel = cx.snapshot.has_controls || Boolean(subject?.rejected.length) || cx.snapshot.mentioned.includes(`subject:${subject?.name}`);
  const level = hasLevel && h('span', {}, around((value) => t('registry-level', { level: value }), h('code', {}, subject?.level ?? registry.level)));
  if (!subject) {
    const text = focus ? t('no-subject-for-topic', { topic: focus.name }) : t('no-subject');
    return { box: h('section', { class: 'registry' }, h('div', { class: 'registry-head' }, h('h3', {}, t('registry')), h('p', {}, level)), h('p', {}, text)), ids: [] };
  }
  const { cards, omitted, hasMore } = cardsOf(cx, subject, usage);
  const box = h('section', { class: 'registry' },
    h('div', { class: 'registry-head' }, h('h3', {}, t('registry')),
      h('p', { 'data-place': places(`subject:${subject.name}`) }, h('span', {}, around((value) => t('registry-subject', { subject: value }), h('code', {}, subject.name))), cx.snapshot.has_controls && h('span', {}, 'Avro'), level),
      cx.snapshot.has_controls && (hasMore || showsAllVersions) && h('span', { 'data-place': places(...omitted.map(({ place }) => place)) },
        toggle(t('show-all', { count: omitted.length }), showsAllVersions, () => cx.choose({ showsAllVersions: !showsAllVersions })))),
    h('ol', { class: 'schema-versions', style: `--min-card: ${CARD_WIDTH - 20}px` }, cards.map((card) => card.draw())));
  return { box, ids: showsAllVersions ? [] : cards.map(({ id }) => id) };
}
