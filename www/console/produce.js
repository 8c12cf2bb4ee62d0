// The Produce tab: a message, and a preview of the partition that it will go to.
import { produce } from './commands.js';
import { h, patch } from './dom.js';
import { bytes, keyColor, truncate, visible } from './format.js';
import { t } from './messages.js';
import { field, form, input, notice, options } from './widgets.js';

/** @import { Draft, Page, View } from './types.js' */

const MAX_COUNT = 10_000;
/** The producer's default `max.request.size`, less the overhead of a batch. */
const MAX_RECORD_BYTES = 1_048_576 - 100;

/**
 * @param {Page} page
 * @param {[string, string][]} initial
 */
function headerFields(page, initial) {
  const rows = h('div', { class: 'header-rows' });
  const addButton = h('button', { type: 'button', class: 'quiet', onclick: () => add(['', '']).focus() }, t('header-add'));
  /** @param {[string, string]} header */
  const add = ([name, value]) => {
    const first = input({ value: name, placeholder: t('name'), 'aria-label': t('header-name') });
    const row = h('div', {}, first, input({ value, placeholder: t('value'), 'aria-label': t('header-value') }));
    const onclick = () => {
      row.remove();
      addButton.focus();
      page.refresh();
    };
    row.append(h('button', { type: 'button', class: 'quiet', 'aria-label': t('header-remove'), onclick }, '✕'));
    rows.append(row);
    return first;
  };
  initial.forEach(add);
  const read = () => [...rows.children]
    .map((row) => /** @type {[string, string]} */ ([...row.querySelectorAll('input')].map(({ value }) => value)))
    .filter(([name]) => name);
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
 * @param {Draft & { partition: string }} message
 * @param {number} size
 */
function problem({ key, value, headers, partition }, size) {
  if (headers.some(([name, text]) => name.includes('=') || `${name}${text}`.includes('\0'))) return notice('invalid', 'header-invalid');
  if (key === '' && value === '' && (partition !== '' || headers.length > 0)) return notice('invalid', 'message-empty');
  if (value === null) return notice(key === '' ? 'warning' : 'loss', key === '' ? 'tombstone-without-key' : 'tombstone-deletes');
  return size > MAX_RECORD_BYTES ? notice('warning', 'message-large') : undefined;
}

/**
 * @param {Draft & { partition: string, count: number }} message
 * @param {number} size
 * @param {number | undefined} keyPartition
 */
function preview({ key, value, partition, count }, size, keyPartition) {
  /** @param {string} text */
  const first = (text) => visible(truncate(count > 1 ? text.replaceAll('{n}', '1') : text, 80));
  const target = partition || (keyPartition === undefined ? '' : String(keyPartition));
  return [
    h('h3', {}, count > 1 ? t('preview-first', { count }) : t('preview')),
    h('code', { class: `key ${key ? keyColor(key) : ''}` }, key && `${first(key)}: `, value === null ? 'null' : first(value) || '""'),
    h('p', {}, target ? t('preview-partition', { partition: target }) : t(key ? 'preview-by-key' : 'preview-no-key')),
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
  const draft = page.memory.draft ?? { key: '', value: '', headers: [] };
  page.memory.draft = undefined;
  const key = input({ value: draft.key, class: 'mono' });
  const value = h('textarea', { rows: 4, spellcheck: 'false', autocapitalize: 'off' }, draft.value);
  // Form controls normalize line breaks. Until the user edits a copied message, its original text is sent.
  const initial = { key: key.value, value: value.value };
  const isNull = h('input', { type: 'checkbox', checked: draft.value === null });
  const [partition, count] = [h('select'), input({ type: 'number', min: 1, max: MAX_COUNT, value: 1, required: true })];
  const headers = headerFields(page, draft.headers);
  const aside = h('aside', { class: 'preview', 'aria-label': t('preview') });
  const update = () => {
    const partitions = page.cluster.topics.find(({ name }) => name === topic)?.partitions ?? 0;
    patch(partition, options([['', t('partition-auto')]]), Array.from({ length: partitions }, (_, each) => h('option', {}, String(each))));
    value.disabled = isNull.checked;
    const message = {
      key: key.value === initial.key ? draft.key : key.value,
      value: isNull.checked ? null : value.value === initial.value ? draft.value ?? '' : value.value,
      headers: headers.read(), partition: partition.value, count: count.validity.valid ? Number(count.value) : 1,
    };
    const size = new TextEncoder().encode(message.key + (message.value ?? '')).length;
    page.show({
      command: produce(page.cluster, topic, message), label: t('produce-messages', { count: message.count }),
      notice: count.validity.valid ? problem(message, size) : notice('invalid', 'count-invalid', { count: MAX_COUNT }),
    });
    const isFixedKey = message.key !== '' && !(message.count > 1 && message.key.includes('{n}'));
    if (!isFixedKey) return patch(aside, preview(message, size, undefined));
    // The preview may arrive late, but the command must follow each keystroke, so this is not awaited.
    page.query('partition_for_key', { topic, key: message.key }).then((found) => patch(aside, preview(message, size, found)), () => {});
    return undefined;
  };
  const sheet = form(page, 'sheet is-produce', field(t('key'), key, t('key-hint')), field(t('partition'), partition),
    field(t('message-count'), count, t('message-count-hint', { counter: '{n}' })), h('div', { class: 'is-wide' }, field(t('value'), value)),
    h('label', { class: 'check is-wide' }, isNull, t('value-is-null')), headers.node);
  return { nodes: [h('div', { class: 'produce scrolls' }, sheet, aside)], update };
}
