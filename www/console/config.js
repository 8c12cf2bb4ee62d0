// The configuration of a topic or broker: each property with its meaning and source, and an editor for one of them.
import { h, patch } from '../shared/dom.js';
import { configs, deleteConfig, setConfig } from './commands.js';
import { readable, truncate, visible } from './format.js';
import { t } from './messages.js';
import { actionButton, empty, input, notice, segments } from './widgets.js';

/** @import { Property } from '../types/lab.js' */
/** @import { Notice, Page, View } from './types.js' */

/** Kafka's `ConfigSource` ids. */
const SOURCE = { topics: 1, brokers: 2, default: 5 };
const COMMON = new Set([
  'cleanup.policy', 'retention.ms', 'retention.bytes', 'min.insync.replicas', 'max.message.bytes', 'segment.bytes', 'segment.ms',
  'compression.type', 'message.timestamp.type', 'unclean.leader.election.enable', 'delete.retention.ms', 'log.retention.ms',
  'log.retention.bytes', 'message.max.bytes', 'auto.create.topics.enable', 'num.partitions', 'default.replication.factor',
]);

/**
 * @param {string} name
 * @param {string | null} value
 */
const display = (name, value) => (value === null ? 'null' : readable(name, value) ?? (visible(truncate(value, 200)) || '""'));

/**
 * An overridden value. It needs its name if that has another unit, as `log.retention.hours` has for `log.retention.ms`.
 * @param {[name: string, value: string | null, source: number]} synonym
 */
const overridden = ([name, value]) => (/\.(minutes|hours)$/.test(name) ? `${name}=${display(name, value)}` : display(name, value));

/**
 * What a new value of a topic's property would delete or break.
 * @param {Page} page
 * @param {string} topic
 * @param {Property[]} properties
 * @param {[name: string, value: string]} change
 * @returns {Promise<Notice | undefined>}
 */
async function topicConsequence(page, topic, properties, [name, value]) {
  /** @param {string} other */
  const current = (other) => properties.find((each) => each.name === other)?.value ?? '';
  const [amount, deletes] = [value.trim() === '' ? NaN : Number(value), current('cleanup.policy').includes('delete')];
  const partitions = await page.query('topic', { name: topic });
  if (name === 'retention.ms' && amount >= 0 && deletes) {
    const offsets = await page.query('offsets', { topic, timestamp: Math.max(0, Math.floor(page.cluster.wall_ms - amount)) });
    const count = partitions.reduce((sum, { partition, bounds }) => sum + (bounds ? (offsets[partition] ?? bounds.start) - bounds.start : 0), 0);
    return count > 0 ? notice('loss', 'config-retention-ms', { count }) : undefined;
  }
  if (name === 'retention.bytes' && amount >= 0 && deletes) {
    const count = partitions.filter((each) => each.size_bytes > amount).length;
    return count > 0 ? notice('loss', 'config-retention-bytes', { count }) : undefined;
  }
  if (name === 'cleanup.policy' && value.includes('compact') && !current(name).includes('compact')) return notice('loss', 'config-compact');
  if (name === 'cleanup.policy' && value.includes('delete') && !deletes) return notice('loss', 'config-delete');
  if (name === 'min.insync.replicas' && partitions.some(({ isr }) => isr.length < amount)) return notice('warning', 'config-min-isr');
  return undefined;
}

/**
 * The value that applies once a property's own value is removed.
 * Kafka lists no synonym for a topic's `retention.ms` if the brokers set the retention in minutes or hours, as they do by default.
 * @param {Page} page
 * @param {Property} property
 */
async function inheritedValue(page, { name, overrides }) {
  const broker = page.cluster.brokers.find(({ state }) => state === 'running');
  if (overrides || name !== 'retention.ms' || !broker) return overrides?.[1] ?? '';
  const properties = await page.query('broker_config', { id: broker.id });
  /** @param {string} unit */
  const retention = (unit) => properties.find((each) => each.name === `log.retention.${unit}`)?.value;
  return String(60_000 * Number(retention('minutes') ?? 60 * Number(retention('hours'))));
}

class ConfigEditor {
  #search = input({ type: 'search', placeholder: t('search-by-name'), 'aria-label': t('search-config') });
  #scope = segments(t('config-scope'), /** @type {const} */ (['common', 'overridden', 'all']).map((each) => [each, t(`config-${each}`)]));
  #body = h('div', { class: 'scrolls', tabindex: -1 });
  /** @type {Property[]} */
  #properties = [];
  /** @type {{ name: string, value: string } | undefined} */
  #editing;
  #isClosed = false;
  #page;
  #type;
  #name;

  /**
   * @param {Page} page
   * @param {'topics' | 'brokers'} type
   * @param {string} name
   */
  constructor(page, type, name) {
    this.#page = page;
    this.#type = type;
    this.#name = name;
    this.nodes = [h('div', { class: 'filters', oninput: () => this.#render() }, this.#scope.node, this.#search), this.#body];
  }

  async update() {
    const page = this.#page;
    if (!this.#editing) page.show({ command: this.#command('--describe', '--all') });
    this.#properties = await (this.#type === 'topics' ? page.query('topic_config', { name: this.#name }) : page.query('broker_config', { id: Number(this.#name) }));
    this.#render();
    await this.#showChange();
  }

  /** @param {string} key */
  onKey(key) {
    if (key !== 'Escape' || !this.#editing) return false;
    this.#edit(undefined);
    return true;
  }

  close() {
    this.#isClosed = true;
  }

  /** @param {string[]} options */
  #command(...options) {
    return configs(this.#page.cluster, [[this.#type, this.#name]], ...options);
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  async #consequence(name, value) {
    if (name === 'unclean.leader.election.enable' && value === 'true') return notice('warning', 'config-unclean');
    if (this.#type === 'topics') return topicConsequence(this.#page, this.#name, this.#properties, [name, value]);
    return /^log\.(retention|cleanup)\./.test(name) ? notice('loss', 'config-broker-retention') : undefined;
  }

  async #showChange() {
    const editing = this.#editing;
    if (!editing) return;
    const found = await this.#consequence(editing.name, editing.value);
    if (editing !== this.#editing || this.#isClosed) return;
    const command = this.#command(...setConfig(editing.name, editing.value));
    this.#page.show({ command, label: t('save'), notice: found, onSuccess: () => this.#edit(undefined) });
  }

  /** @param {Property | undefined} property */
  #edit(property) {
    const name = (property ?? this.#editing)?.name;
    this.#editing = property && { name: property.name, value: property.value ?? '' };
    this.#render();
    const control = this.#body.querySelector(`[data-name="${name}"] :is(input, .config-value)`);
    if (control instanceof HTMLElement) control.focus();
    if (control instanceof HTMLInputElement) control.select();
    this.#page.refresh();
  }

  /** @param {Property} property */
  #editor(property) {
    const { name, source } = property;
    const page = this.#page;
    const value = this.#editing?.value ?? '';
    /** @param {{ target: HTMLInputElement }} event */
    const oninput = ({ target }) => {
      this.#editing = { name, value: target.value };
      page.show({ command: [], label: t('save') }); // The previous command must not run while the consequences are looked up.
      page.refresh();
    };
    /** @param {KeyboardEvent} event */
    const onkeydown = (event) => {
      if (event.key === 'Enter' && !event.ctrlKey && !event.metaKey) this.#showChange().then(page.submit, page.refresh);
    };
    const removal = { command: this.#command(...deleteConfig(name)), label: t('config-remove'), onSuccess: () => this.#edit(undefined) };
    const remove = actionButton(page, t('config-remove'), removal, 'quiet');
    remove.onclick = async () => {
      const found = await inheritedValue(page, property).then((inherited) => this.#consequence(name, inherited)).catch(() => undefined);
      page.propose({ ...removal, notice: found });
    };
    return h('div', { class: 'config-editor' }, input({ value, class: 'mono', 'aria-label': name, oninput, onkeydown }), h('small', {}, readable(name, value)),
      source === SOURCE[this.#type] && remove, h('button', { class: 'quiet', onclick: () => this.#edit(undefined) }, t('cancel')));
  }

  /** @param {Property} property */
  #row(property) {
    const { name, value, description, source, overrides } = property;
    const shown = [h('code', {}, display(name, value)), value !== null && readable(name, value) && value.length < 14 && h('small', {}, value)];
    const control = property.is_dynamic
      ? h('button', { class: 'config-value', title: t('config-edit', { name }), onclick: () => this.#edit(property) }, shown)
      : h('span', { class: 'config-value', title: t('config-read-only') }, shown);
    return h('div', { class: `config-row ${name === this.#editing?.name ? 'is-editing' : ''}`, 'data-name': name },
      h('div', { class: 'described' }, h('code', {}, name), h('small', {}, description)),
      name === this.#editing?.name ? this.#editor(property) : control,
      h('div', {}, h('span', { class: `badge ${source === SOURCE[this.#type] ? 'is-own' : ''}` }, t(`source-${source}`)),
        !property.is_dynamic && h('small', {}, ` ${t('config-read-only')}`),
        overrides && source !== SOURCE.default && h('small', {}, ` ${t('config-overrides', { value: overridden(overrides) })}`)));
  }

  #render() {
    const [text, scope] = [this.#search.value.trim().toLowerCase(), this.#scope.value()];
    /** @param {Property} property */
    const isInScope = ({ name, source }) => scope === 'all' || source !== SOURCE.default || (scope === 'common' && COMMON.has(name));
    const shown = this.#properties.filter((each) => (text ? each.name.includes(text) : isInScope(each)));
    shown.sort((a, b) => a.name.localeCompare(b.name));
    patch(this.#body, shown.length > 0 ? shown.map((each) => this.#row(each)) : empty(t('config-no-match')));
  }
}

/**
 * @param {Page} page
 * @param {'topics' | 'brokers'} type
 * @param {string} name
 * @returns {View}
 */
export const configView = (page, type, name) => new ConfigEditor(page, type, name);

/**
 * @param {Page} page
 * @param {string} [id]
 * @returns {View}
 */
export function brokerView(page, id = '') {
  const [editor, summary] = [new ConfigEditor(page, 'brokers', id), h('p', { class: 'muted' })];
  const update = () => {
    const broker = page.cluster.brokers.find((each) => String(each.id) === id);
    patch(summary, broker && t('broker-summary', {
      state: t(`state-${broker.state}`), port: String(broker.port), leaders: broker.leaders, n: broker.in_sync, m: broker.replicas,
    }));
    return editor.update();
  };
  const nodes = [h('header', { class: 'title' }, h('h2', {}, t('broker-title', { id })), summary), ...editor.nodes];
  return { nodes, update, onKey: (key) => editor.onKey(key), close: () => editor.close() };
}
