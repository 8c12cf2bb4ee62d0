// The Schema Registry: the list of subjects, and one subject with its versions and their schemas.
import { h, patch, verbatim } from '../shared/dom.js';
import { curl } from './commands.js';
import { number, truncate, visible } from './format.js';
import { t } from './messages.js';
import { empty, limitedList, link } from './widgets.js';

/** @import { Subject } from '../types/lab.js' */
/** @import { VersionRow } from '../types/view.js' */
/** @import { Page, View } from './types.js' */

const MAX_SCHEMA_LENGTH = 50_000;

/** @param {string} text */
const name = (text) => visible(truncate(text, 120));

const noRegistry = () => empty(t('no-registry'), t('no-registry-text'));

/** @param {{ level: string, has_own_level: boolean }} subject */
const level = (subject) => (subject.has_own_level ? subject.level : t('level-global', { level: subject.level }));

/**
 * The command for a path of the registry's REST API.
 * @param {Page} page
 * @param {string[]} path
 * @param {string} [query]
 */
const get = ({ cluster: { registry_port: port } }, path, query) => (port === null ? [] : curl(`localhost:${port}`, path, { query }));

/**
 * Indents a schema that has no white space. `JSON.parse` would round a 64-bit default.
 * @param {string} text
 */
export function indent(text) {
  let depth = 0;
  const newline = () => `\n${'  '.repeat(depth)}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\}|\[\]|[[\]{},:]/g, (token) => {
    if (token.length > 1) return token;
    if (token === ':') return ': ';
    if (token === ',') return token + newline();
    const isOpening = token === '{' || token === '[';
    depth = Math.max(0, depth + (isOpening ? 1 : -1));
    return isOpening ? token + newline() : newline() + token;
  });
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function subjectsView(page) {
  const search = h('input', { type: 'search', placeholder: t('search-by-name'), 'aria-label': t('search-subjects'), oninput: page.refresh });
  const body = h('div', { class: 'scrolls' });
  const update = async () => {
    page.show({ command: get(page, ['subjects']) });
    const all = await page.query('subjects', {});
    if (all === null) return patch(body, noRegistry());
    if (all.length === 0) return patch(body, empty(t('no-subjects'), t('no-subjects-text')));
    const found = all.filter((subject) => subject.name.toLowerCase().includes(search.value.trim().toLowerCase()));
    const columns = [t('subject'), t('schema-name'), t('latest-version'), t('schema-id'), t('compatibility')];
    return patch(body, found.length === 0 ? empty(t('no-name-matches')) : limitedList(columns, found, (subject) => [
      link(page, ['subject', subject.name], verbatim(name(subject.name))), verbatim(name(subject.schema_name)), String(subject.version), String(subject.id), level(subject),
    ], 'is-subjects'));
  };
  return { nodes: [h('header', { class: 'title' }, h('h2', {}, t('section-subjects')), search), body], update };
}

/**
 * The versions, newest first.
 * @param {Page} page
 * @param {string} id
 * @param {Subject} subject
 * @param {VersionRow} shown
 */
const versionsTable = (page, id, { versions }, shown) => limitedList([t('version'), t('schema-id'), t('schema-name'), t('fields')], [...versions].reverse(), (each) => [
  [h('button', { class: 'link', 'aria-current': each === shown && 'true', onclick: () => page.go('subject', id, String(each.version)) },
    t('version-title', { version: String(each.version) })), each.is_deleted && h('span', { class: 'badge' }, t('version-deleted'))],
  String(each.id), verbatim(name(each.schema.name)), number(each.schema.fields.length),
], 'is-versions');

/** @param {VersionRow} version */
const schemaListing = ({ version, id, schema }) => h('section', { class: 'listing' },
  h('h3', {}, t('schema-title', { version: String(version), id: String(id) })),
  h('pre', { class: 'value-body' }, visible(indent(truncate(schema.text, MAX_SCHEMA_LENGTH)), '\n')));

/**
 * @param {Page} page
 * @param {string} [id]
 * @param {string} [version] The latest one by default.
 * @returns {View}
 */
export function subjectView(page, id = '', version = '') {
  const [summary, actions] = [h('p', { class: 'muted' }), h('span', { class: 'title-actions' })];
  const body = h('div', { class: 'scrolls', tabindex: 0, role: 'group', 'aria-label': t('versions') });
  const update = async () => {
    const subject = await page.query('subject', { name: id });
    const versions = subject?.versions ?? [];
    const shown = versions.find((each) => String(each.version) === version) ?? versions.filter((each) => !each.is_deleted).at(-1) ?? versions.at(-1);
    const topic = page.cluster.topics.find((each) => id === `${each.name}-value` || id === `${each.name}-key`);
    patch(summary, subject && t('subject-summary', { level: level(subject) }));
    patch(actions, topic && link(page, ['topic', topic.name], t('view-messages')));
    if (subject && shown) {
      page.show({ command: get(page, ['subjects', id, 'versions', String(shown.version)], shown.is_deleted ? 'deleted=true' : undefined) });
      patch(body, h('div', { class: 'subject' }, h('div', {}, versionsTable(page, id, subject, shown)), schemaListing(shown)));
    } else {
      page.show({ command: get(page, ['subjects']) });
      patch(body, page.cluster.registry_port === null ? noRegistry() : empty(t('subject-missing', { name: name(id) })));
    }
  };
  return { nodes: [h('header', { class: 'title' }, h('h2', { translate: 'no' }, name(id)), summary, actions), body], update };
}
