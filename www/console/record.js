// The details of one message: its key, headers and value, and which groups have consumed it.
import { h, patch, withName } from '../shared/dom.js';
import { consumeOne } from './commands.js';
import { toDraft } from './draft.js';
import { bytes, dateTime, truncate, visible } from './format.js';
import { t } from './messages.js';
import { groupsOf } from './topics.js';
import { decode, valueViewer } from './value.js';
import { actionButton, link, notice } from './widgets.js';

/** @import { Child } from '../shared/dom.js' */
/** @import { Avro, Message, Row } from '../types/lab.js' */
/** @import { Page } from './types.js' */

const MAX_TEXT_LENGTH = 1000;
const MAX_HEADERS = 100;
const MAX_GROUPS = 10;

/**
 * @param {string} name
 * @param {...Child} content
 */
const fact = (name, ...content) => h('div', {}, h('dt', {}, name), h('dd', {}, ...content));

/** @param {string | null} text */
const code = (text) => (text === null ? h('i', {}, 'null') : h('code', {}, visible(truncate(text, MAX_TEXT_LENGTH))));

/**
 * The schema of a key or value in Confluent's wire format, or why it could not be decoded.
 * @param {Page} page
 * @param {Avro} avro
 */
function schema(page, { id, json, error, version }) {
  const values = { id: String(id), reason: visible(truncate(error ?? '', MAX_TEXT_LENGTH)) };
  if (json === null && error === null) return [h('span', { class: 'muted' }, t('avro-unknown-id', values))];
  return [
    version && link(page, ['subject', version[0], String(version[1])], t('subject-version', { name: visible(truncate(version[0], 80)), version: String(version[1]) })),
    error === null ? h('small', {}, t('avro-id', values)) : h('span', { class: 'bad' }, t('avro-malformed', values)),
  ];
}

/**
 * @param {Page} page
 * @param {string} topic
 * @param {Row} row
 */
async function consumers(page, topic, { partition, offset }) {
  return Promise.all(groupsOf(page.cluster, topic).slice(0, MAX_GROUPS).map(async ({ id }) => {
    const { offsets } = await page.query('group', { id });
    const committed = offsets.find((each) => each.topic === topic && each.partition === partition)?.committed ?? null;
    const uncommitted = committed === null ? 'record-no-commit' : 'record-pending';
    const isConsumed = committed !== null && committed > offset;
    const state = (/** @type {string} */ group) => t(isConsumed ? 'record-consumed' : uncommitted, { group, offset: String(committed) });
    return h('span', { class: isConsumed ? 'good' : 'warn' }, withName(state, visible(truncate(id, 80))));
  }));
}

/**
 * @param {Page} page
 * @param {string} topic
 * @param {Row} row
 * @param {() => void} onClose
 */
export function recordDetails(page, topic, row, onClose) {
  const { partition, offset } = row;
  const [again, body, groups] = [h('span'), h('div'), h('dd')];
  const title = t('record-title', { partition: String(partition), offset: String(offset) });
  const node = h('article', { class: 'record', tabindex: -1, 'aria-label': title },
    h('header', {}, h('h3', {}, title), actionButton(page, t('record-consume'), { command: consumeOne(page.cluster, topic, row) }, 'quiet'), again,
      h('button', { class: 'quiet', 'aria-label': t('record-close'), title: 'Escape', onclick: onClose }, '✕')), body);
  const update = async () => {
    const all = await consumers(page, topic, row);
    patch(groups, all.length > 0 ? all : t('record-no-groups'));
  };
  /** @param {Message} message */
  const show = (message) => {
    const onclick = () => {
      const draft = toDraft(message, partition);
      if (typeof draft === 'string') return page.propose({ command: [], notice: notice('invalid', draft) });
      page.memory.draft = draft;
      return page.go('topic', topic, 'produce');
    };
    patch(again, h('button', { class: 'quiet', onclick }, t('record-produce-again')));
    const { key, value, headers, transaction, compression } = message;
    patch(body, h('dl', {},
      fact(t('key'), code(key && (key.avro?.json ?? decode(key).text)), key && h('small', {}, bytes(key.size))),
      key?.avro && fact(t('key-schema'), schema(page, key.avro)),
      value?.avro && fact(t('value-schema'), schema(page, value.avro)),
      fact(t('timestamp'), `${dateTime(message.timestamp)} UTC`, h('small', {}, message.is_append_time ? 'LogAppendTime' : 'CreateTime')),
      compression !== 'none' && fact(t('compression'), compression),
      transaction && fact(t('transaction'), t(`transaction-${transaction}`)),
      h('div', {}, h('dt', {}, t('consumers')), groups),
      headers.slice(0, MAX_HEADERS).map(([name, text]) => fact(t('header'), code(name), '=', code(text))),
      headers.length > MAX_HEADERS && fact(t('header'), t('and-more', { count: headers.length - MAX_HEADERS })),
    ), valueViewer(value));
    return update();
  };
  page.query('message', { topic, partition, offset }).then(show).catch((error) => body.replaceChildren(h('p', { class: 'bad' }, error.message)));
  return { node, update };
}
