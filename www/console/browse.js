// The Messages tab: filters, the list of messages, and the details of the selected one.
import { h, patch, verbatim } from '../shared/dom.js';
import { consume, consumeAvro } from './commands.js';
import { bytes, dateTime, keyColor, parseTime, shortTime, visible } from './format.js';
import { t } from './messages.js';
import { recordDetails } from './record.js';
import { MAX_ROWS, Scan, hasFilter } from './scan.js';
import { VirtualTable } from './table.js';
import { empty, field, input, notice, options, segments } from './widgets.js';

/** @import { Selection } from './scan.js' */
/** @import { Row } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */

/** A list this short reloads by itself when messages arrive. A longer one offers a button, so that rows stay under the pointer. */
const AUTO_RELOAD_ROWS = 20;
/** The number of messages per partition that the command for "Newest" prints. */
const COMMAND_TAIL = 50;

/**
 * @param {Page} page
 * @param {() => void} onChange
 */
function filterForm(page, onChange) {
  const from = segments(t('start-from'), /** @type {const} */ (['newest', 'live', 'offset', 'timestamp']).map((each) => [each, t(`from-${each}`)]));
  const offset = input({ type: 'number', min: 0, value: 0, class: 'is-short' });
  const timestamp = input({ value: dateTime(page.cluster.wall_ms - 60_000).slice(0, 19), class: 'is-time' });
  const partition = h('select');
  const texts = { key: input(), value: input({ placeholder: t('filter-contains') }), header: input({ placeholder: 'name=value' }), jq: input({ placeholder: '.amount > 50' }) };
  const [offsetField, timestampField] = [field(t('offset'), offset), field(t('timestamp-utc'), timestamp)];
  const more = h('div', { class: 'more-filters' }, field(t('partition'), partition), field(t('header'), texts.header), field('jq', texts.jq));
  const toggle = h('button', { type: 'button', class: 'quiet more-toggle', 'aria-expanded': 'false' }, t('more-filters'));
  toggle.onclick = () => toggle.setAttribute('aria-expanded', String(more.classList.toggle('is-open')));
  const clear = () => {
    for (const control of [partition, ...Object.values(texts)]) control.value = '';
    onChange();
  };
  const node = h('form', { class: 'filters', 'aria-label': t('message-filters'), oninput: onChange, onsubmit: (event) => event.preventDefault() },
    from.node, offsetField, timestampField, field(t('key'), texts.key), field(t('value'), texts.value), more, toggle,
    h('button', { type: 'button', class: 'quiet', onclick: clear }, t('clear-filters')));
  /** @returns {Selection} */
  const read = () => {
    const mode = from.value();
    [offsetField.hidden, timestampField.hidden] = [mode !== 'offset', mode !== 'timestamp'];
    const position = mode === 'timestamp' ? parseTime(timestamp.value, page.cluster.wall_ms) ?? NaN : Math.max(0, Math.floor(Number(offset.value)));
    const filter = { key: texts.key.value, value: texts.value.value, header: texts.header.value, jq: texts.jq.value };
    return { from: mode, position: Math.min(position, Number.MAX_SAFE_INTEGER), partition: partition.value, filter };
  };
  /** @param {number} count */
  const setPartitions = (count) => patch(partition, options([['', t('all')]]), Array.from({ length: count }, (_, each) => h('option', { value: each }, String(each))));
  return { node, read, clear, setPartitions };
}

/**
 * @param {Page} page
 * @param {Row} row
 */
const cells = (page, { timestamp, partition, offset, key, value, size, transaction, is_avro: isAvro }) => [
  shortTime(timestamp, page.cluster.wall_ms), [h('small', {}, `${t('partition')} `), String(partition)], [h('small', {}, `${t('offset')} `), String(offset)],
  key === null ? h('i', {}, 'null') : h('span', { translate: 'no', class: `key ${keyColor(key)}` }, visible(key)),
  [transaction !== null && transaction !== 'committed' && h('span', { class: 'badge' }, t(`transaction-${transaction}`)),
    isAvro && h('span', { class: 'badge' }, t('format-avro')), value === null ? h('i', {}, t('tombstone')) : verbatim(visible(value))],
  bytes(size),
];

/** @param {Scan} scan */
function progress(scan) {
  const { rows, total, remaining, skipped, offline, selection } = scan;
  const isFiltered = hasFilter(selection.filter);
  const count = t(isFiltered ? 'messages-found' : 'messages-shown', { count: rows.length });
  const isLive = selection.from === 'live';
  const details = [
    isLive ? t('messages-arrived', { count: total }) : t(isFiltered ? 'messages-scanned' : 'messages-total', { n: total - remaining, m: total }),
    t(scan.isNewestFirst ? 'newest-first' : 'oldest-first'),
    rows.length >= MAX_ROWS && t('messages-limit', { count: MAX_ROWS }), skipped > 0 && t('messages-skipped', { count: skipped }),
  ];
  return [h('strong', {}, isLive ? t('messages-live', { count }) : count), h('span', {}, details.filter(Boolean).join(' · ')),
    offline > 0 && h('span', { class: 'bad' }, t('messages-offline', { count: offline }))];
}

class MessageBrowser {
  #status = h('div', { class: 'scan-status' });
  #nothing = h('div');
  #details = h('div', { class: 'details', hidden: true });
  /** @type {Scan | undefined} */
  #scan;
  /** @type {{ row: Row, update: () => Promise<void> } | undefined} */
  #selected;
  /** Offsets that were appended after the list was loaded. */
  #arrived = 0;
  #moment = '';
  /** @type {number | null} The registry that decoded the rows. */
  #registryPort = null;
  #isClosed = false;
  /** Whether the topic has shown an Avro value, under any filter. */
  #hasAvro = false;
  #page;
  #topic;
  #filters;
  #table;

  /**
   * @param {Page} page
   * @param {string} topic
   */
  constructor(page, topic) {
    this.#page = page;
    this.#topic = topic;
    this.#filters = filterForm(page, () => this.#reload());
    this.#table = new VirtualTable({
      label: t('messages-in', { topic }), style: 'is-messages',
      columns: [t('time-utc'), t('partition'), t('offset'), t('key'), t('value'), t('size')],
      cells: (/** @type {Row} */ row) => cells(page, row), open: (row) => this.#select(row),
      isSelected: (row) => row.partition === this.#selected?.row.partition && row.offset === this.#selected.row.offset,
      onEnd: () => { if (this.#scan && !hasFilter(this.#scan.selection.filter)) this.#scan.more(); },
    });
    const results = h('div', { class: 'results' }, this.#status, this.#table.node, this.#nothing);
    this.nodes = [this.#filters.node, h('div', { class: 'split' }, results, this.#details)];
    this.#reload();
  }

  async update() {
    const partitions = await this.#page.query('topic', { name: this.#topic });
    if (this.#isClosed) return;
    this.#filters.setPartitions(partitions.length);
    const scan = this.#scan;
    if (this.#moment !== this.#page.moment || this.#registryPort !== this.#page.cluster.registry_port) {
      this.#reload(true);
      if (this.#selected) this.#showDetails(undefined);
    } else if (scan && !scan.isLoading && (scan.selection.from !== 'live' || scan.error)) {
      this.#arrived = scan.growth(partitions);
      const isCheap = scan.rows.length < AUTO_RELOAD_ROWS && (!hasFilter(scan.selection.filter) || scan.total < MAX_ROWS);
      if (this.#arrived < 0 || (this.#arrived > 0 && isCheap && !scan.error)) this.#reload(true);
      else this.#render(0);
    }
    await this.#selected?.update();
  }

  /** @param {string} key */
  onKey(key) {
    if (key !== 'Escape' || !this.#selected) return false;
    this.#select(undefined);
    return true;
  }

  close() {
    this.#isClosed = true;
    this.#scan?.close();
    this.#scan = undefined;
    this.#table.close();
  }

  /** @param {boolean} [keepsPosition] */
  #reload(keepsPosition = false) {
    const selection = this.#filters.read();
    this.#scan?.close();
    this.#arrived = 0;
    this.#moment = this.#page.moment;
    this.#registryPort = this.#page.cluster.registry_port;
    if (!keepsPosition) this.#table.scrollToTop();
    this.#scan = Number.isNaN(selection.position) ? undefined : new Scan(this.#page, this.#topic, selection, (count) => this.#render(count));
    if (this.#scan) this.#showCommand(this.#scan);
    else this.#page.show({ command: [], notice: notice('invalid', 'timestamp-invalid') });
  }

  /** @param {Row | undefined} row */
  #select(row) {
    const details = this.#showDetails(row);
    // On a phone, the details replace the list.
    (details && this.#table.node.offsetParent === null ? details : this.#table.node).focus();
  }

  /** @param {Row | undefined} row */
  #showDetails(row) {
    const details = row && recordDetails(this.#page, this.#topic, row, () => this.#select(undefined));
    this.#selected = row && details && { row, update: details.update };
    this.#details.hidden = !details;
    this.#details.parentElement?.classList.toggle('is-open', Boolean(details));
    this.#details.replaceChildren(...(details ? [details.node] : []));
    this.#render(0);
    return details?.node;
  }

  /** @param {Scan} scan */
  #showCommand({ selection, rows }) {
    const { from, position, partition, filter } = selection;
    this.#hasAvro ||= rows.some((row) => row.is_avro);
    const avro = this.#hasAvro ? consumeAvro(this.#page.cluster, this.#topic, selection) : undefined;
    const start = { live: 'end', offset: String(position), timestamp: `s@${position}` }[from] ?? (hasFilter(filter) ? 'beginning' : `-${COMMAND_TAIL}`);
    const hasUncommitted = rows.some(({ transaction }) => transaction === 'aborted' || transaction === 'pending');
    this.#page.show({ command: avro ?? consume(this.#page.cluster, this.#topic, { start, partition, filter, hasUncommitted }) });
  }

  /** @param {number} prepended */
  #render(prepended) {
    const scan = this.#scan;
    if (!scan) return;
    /** @type {(id: 'scan-stop' | 'scan-resume' | 'messages-new', onclick: () => void) => HTMLElement} */
    const button = (id, onclick) => h('button', { class: 'link', onclick }, t(id, { count: this.#arrived }));
    const isSearch = hasFilter(scan.selection.filter) && scan.remaining > 0 && scan.rows.length < MAX_ROWS;
    patch(this.#status, scan.error ? h('span', { class: 'bad', role: 'alert' }, visible(scan.error.split('\n')[0])) : [
      ...progress(scan), isSearch && (scan.isLoading ? button('scan-stop', () => scan.pause()) : button('scan-resume', () => scan.more())),
      this.#arrived > 0 && button('messages-new', () => this.#reload()),
    ]);
    this.#status.setAttribute('aria-busy', String(scan.isLoading));
    this.#table.setRows(scan.rows, prepended);
    this.#table.node.hidden = scan.rows.length === 0;
    patch(this.#nothing, scan.rows.length === 0 && !scan.error && !scan.isLoading && this.#emptyState(scan));
    this.#showCommand(scan);
  }

  /** @param {Scan} scan */
  #emptyState({ selection }) {
    if (selection.from === 'live') return empty(t('messages-waiting'), t('messages-waiting-text'));
    if (hasFilter(selection.filter) || selection.partition || selection.from !== 'newest') {
      return empty(t('messages-no-match'), '', h('button', { class: 'button', onclick: this.#filters.clear }, t('clear-filters')));
    }
    const onclick = () => this.#page.go('topic', this.#topic, 'produce');
    return empty(t('messages-none'), t('messages-none-text'), h('button', { class: 'button', onclick }, t('produce-first')));
  }
}

/**
 * @param {Page} page
 * @param {string} topic
 * @returns {View}
 */
export const messagesView = (page, topic) => new MessageBrowser(page, topic);
