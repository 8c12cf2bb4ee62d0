// The Produce tab: a message, and a preview of the partition that it will go to.
import { h, patch } from '../shared/dom.js';
import { RAW_BYTE } from '../shared/quote.js';
import { isKcatHeader, produce } from './commands.js';
import { bindText } from './draft.js';
import { bytes, keyColor, truncate, visible } from './format.js';
import { t } from './messages.js';
import { field, form, input, notice, options } from './widgets.js';

/** @import { Draft, Page, View } from './types.js' */

const MAX_COUNT = 10_000;
/** The producer's default `max.request.size`, less the overhead of a batch. */
const MAX_RECORD_BYTES = 1_048_576 - 100;

/**
 * The hint below a field that is edited with escapes.
 * @param {{ isEscaped: boolean }} text
 */
const escapeHint = ({ isEscaped }) => (isEscaped ? t('escapes-hint') : undefined);

/**
 * @param {Page} page
 * @param {Draft['headers']} initial
 */
function headerFields(page, initial) {
  const rows = h('div', { class: 'header-rows' });
  const addButton = h('button', { type: 'button', class: 'quiet', onclick: () => add().focus() }, t('header-add'));
  /** @type {Map<Element, () => Draft['headers']>} */
  const readers = new Map();
  /** @param {Draft['headers'][number]} [copied] */
  const add = (copied) => {
    const isNull = copied?.[1] === null;
    const first = input({ placeholder: copied?.[0] === '' ? '""' : t('name'), 'aria-label': t('header-name') });
    const second = input({ placeholder: isNull ? 'null' : t('value'), 'aria-label': t('header-value') });
    const [name, value] = [bindText(first, copied?.[0] ?? ''), bindText(second, copied?.[1] ?? '')];
    const row = h('div', {}, first, second);
    // A row that was added and left blank is not a header.
    readers.set(row, () => (copied || first.value || second.value ? [[name.read(), value.read() || (isNull ? null : '')]] : []));
    const onclick = () => {
      readers.delete(row);
      row.remove();
      addButton.focus();
      page.refresh();
    };
    row.append(h('button', { type: 'button', class: 'quiet', 'aria-label': t('header-remove'), onclick }, '✕'));
    if (name.isEscaped || value.isEscaped) row.append(...[name, value].map((text) => h('small', { class: 'muted' }, escapeHint(text))));
    rows.append(row);
    return first;
  };
  initial.forEach(add);
  const read = () => [...readers.values()].flatMap((reader) => reader());
  return { node: h('fieldset', { class: 'is-wide' }, h('legend', {}, t('headers')), rows, addButton), read };
}

/** @param {string} text */
function isBrokenJson(text) {
  try {
    if (/^\s*[[{]/.test(text)) JSON.parse(text.replaceAll('{n}', '1'));
    return false;
  } catch {
    return true;
  }
}

/**
 * Why no command can produce a message.
 * @param {Page} page
 * @param {string} topic
 * @param {Draft} message
 */
function refusal(page, topic, message) {
  if (produce(page.cluster, topic, { ...message, partition: '', count: 1 }).length > 0) return notice('invalid', 'partition-unavailable');
  return notice('invalid', message.headers.every(isKcatHeader) ? 'message-empty' : 'header-invalid');
}

/**
 * @param {Draft} message
 * @param {number} size
 */
function problem({ key, value }, size) {
  if (value === null) return key === null ? notice('warning', 'tombstone-without-key') : notice('loss', 'tombstone-deletes');
  return size > MAX_RECORD_BYTES ? notice('warning', 'message-large') : undefined;
}

/**
 * @param {Draft & { count: number }} message
 * @param {number} size
 * @param {number | undefined} keyPartition
 */
function preview({ key, value, partition, count }, size, keyPartition) {
  /** @param {string} text */
  const first = (text) => visible(truncate(count > 1 ? text.replaceAll('{n}', '1') : text, 80));
  const target = partition || (keyPartition === undefined ? '' : String(keyPartition));
  return [
    h('h3', {}, count > 1 ? t('preview-first', { count }) : t('preview')),
    h('code', { class: `key ${key ? keyColor(key) : ''}` }, key !== null && `${first(key) || '""'}: `, value === null ? 'null' : first(value) || '""'),
    h('p', {}, target ? t('preview-partition', { partition: target }) : t(key === null ? 'preview-no-key' : 'preview-by-key')),
    h('p', { class: 'muted' }, bytes(size)),
    keyPartition !== undefined && target !== String(keyPartition) && h('p', { class: 'warn' }, t('preview-other-partition', { partition: String(keyPartition) })),
    value !== null && isBrokenJson(value) && h('p', { class: 'warn' }, t('preview-invalid-json')),
  ];
}

/**
 * @param {Page} page
 * @param {string} topic
 * @returns {View}
 */
export function produceView(page, topic) {
  const draft = page.memory.draft ?? { key: null, value: '', headers: [], partition: '' };
  page.memory.draft = undefined;
  const key = input({ class: 'mono' });
  const value = h('textarea', { rows: 4, spellcheck: 'false', autocapitalize: 'off' });
  const [keyText, valueText] = [bindText(key, draft.key ?? ''), bindText(value, draft.value ?? '')];
  const isEmptyKey = h('input', { type: 'checkbox', checked: draft.key === '' });
  const isNull = h('input', { type: 'checkbox', checked: draft.value === null });
  const [partition, count] = [h('select'), input({ type: 'number', min: 1, max: MAX_COUNT, value: 1, required: true })];
  const headers = headerFields(page, draft.headers);
  const aside = h('aside', { class: 'preview', 'aria-label': t('preview') });
  const update = () => {
    const partitions = page.cluster.topics.find(({ name }) => name === topic)?.partitions ?? 0;
    const selected = partition.options.length > 0 ? partition.value : draft.partition;
    patch(partition, options([['', t('partition-auto')]]), Array.from({ length: partitions }, (_, each) => h('option', { value: each }, String(each))));
    if (partition.value !== selected) partition.value = selected;
    value.disabled = isNull.checked;
    const message = {
      key: keyText.read() || (isEmptyKey.checked ? '' : null), value: isNull.checked ? null : valueText.read(),
      headers: headers.read(), partition: partition.value, count: count.validity.valid ? Number(count.value) : 1,
    };
    const size = new TextEncoder().encode([message.key, message.value].join('').replace(new RegExp(RAW_BYTE, 'gu'), '?')).length;
    const command = produce(page.cluster, topic, message);
    const remark = command.length > 0 ? problem(message, size) : refusal(page, topic, message);
    page.show({
      command, label: t('produce-messages', { count: message.count }),
      notice: count.validity.valid ? remark : notice('invalid', 'count-invalid', { count: MAX_COUNT }),
    });
    if (message.key === null || RAW_BYTE.test(message.key) || (message.count > 1 && message.key.includes('{n}'))) {
      return patch(aside, preview(message, size, undefined));
    }
    // The preview may arrive late, but the command must follow each keystroke, so this is not awaited.
    page.query('partition_for_key', { topic, key: message.key }).then((found) => patch(aside, preview(message, size, found)), () => {});
    return undefined;
  };
  const sheet = form(page, 'sheet is-produce', field(t('key'), key, escapeHint(keyText) ?? t('key-hint')), field(t('partition'), partition),
    field(t('message-count'), count, t('message-count-hint', { counter: '{n}' })), h('div', { class: 'is-wide' }, field(t('value'), value, escapeHint(valueText))),
    draft.key === '' && h('label', { class: 'check is-wide' }, isEmptyKey, t('key-is-empty')),
    h('label', { class: 'check is-wide' }, isNull, t('value-is-null')), headers.node);
  return { nodes: [h('div', { class: 'produce scrolls' }, sheet, aside)], update };
}
