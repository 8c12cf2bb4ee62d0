// The list of topics, and the form that creates one.
import { h, patch, verbatim } from '../shared/dom.js';
import { option } from '../shared/quote.js';
import { tool } from './commands.js';
import { bytes, number, visible } from './format.js';
import { t } from './messages.js';
import { VirtualTable } from './table.js';
import { empty, field, form, input, notice } from './widgets.js';

/** @import { Cluster, TopicSummary } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */

/** @param {TopicSummary} topic */
export const partitionsCell = ({ partitions, offline }) =>
  (offline > 0 ? h('span', { class: 'bad' }, t('partitions-online', { n: partitions - offline, m: partitions })) : number(partitions));

/**
 * The groups that read a topic.
 * @param {Cluster} cluster
 * @param {string} topic
 */
export const groupsOf = (cluster, topic) => cluster.groups.filter((group) => Object.hasOwn(group.topics, topic));

/**
 * @param {Page} page
 * @returns {View}
 */
export function topicsView(page) {
  const search = input({ type: 'search', placeholder: t('search-by-name'), 'aria-label': t('search-topics'), oninput: page.refresh });
  const internal = h('input', { type: 'checkbox', oninput: page.refresh });
  const [count, nothing] = [h('span', { class: 'muted' }), h('div')];
  /** @type {VirtualTable<TopicSummary>} */
  const table = new VirtualTable({
    label: t('section-topics'), style: 'is-topics',
    columns: [t('name'), t('partitions'), t('replication-factor'), t('messages'), t('message-rate'), t('size'), t('section-groups')],
    open: ({ name }) => page.go('topic', name),
    cells: (topic) => [
      h('strong', { translate: 'no' }, topic.name), [partitionsCell(topic), h('small', {}, ` ${t('partitions')}`)], number(topic.replication_factor),
      [number(topic.messages), h('small', {}, ` ${t('messages')}`)], number(topic.messages_per_second), bytes(topic.size_bytes),
      verbatim(visible(groupsOf(page.cluster, topic.name).map(({ id }) => id).join(', '))),
    ],
  });
  const update = () => {
    const all = page.cluster.topics.filter((topic) => internal.checked || !topic.is_internal);
    const text = search.value.trim().toLowerCase();
    const shown = all.filter(({ name }) => name.toLowerCase().includes(text)).sort((a, b) => Math.sign(b.offline) - Math.sign(a.offline));
    table.setRows(shown);
    table.node.hidden = shown.length === 0;
    patch(nothing, shown.length === 0 && (text ? empty(t('no-topic-matches')) : empty(t('no-topics'), t('no-topics-text'))));
    patch(count, text ? t('n-of-m', { n: shown.length, m: all.length }) : t('topic-count', { count: all.length }));
    page.show({ command: tool(page.cluster, 'topics', '--list', !internal.checked && '--exclude-internal') });
  };
  const header = h('header', { class: 'title' }, h('h2', {}, t('section-topics')), search, h('label', { class: 'check' }, internal, t('show-internal')),
    count, h('button', { class: 'button is-main', onclick: () => page.go('create-topic') }, t('create-topic')));
  return { nodes: [header, table.node, nothing], update, close: () => table.close() };
}

/**
 * @param {Cluster} cluster
 * @param {string} name
 * @param {number} factor
 */
function creationNotice(cluster, name, factor) {
  const ready = cluster.brokers.filter((broker) => broker.is_ready).length;
  // With ZooKeeper only live brokers get replicas. KRaft also counts registered brokers that are fenced.
  const usable = cluster.has_zookeeper ? ready : cluster.brokers.length;
  if (cluster.topics.some((topic) => topic.name === name)) return notice('refused', 'topic-exists', { name });
  if (!/^(?!\.\.?$)[\w.-]{1,249}$/.test(name)) return notice('refused', 'topic-name-invalid');
  if (factor > usable) return notice('refused', 'factor-too-high', { count: usable });
  return factor > ready ? notice('warning', 'factor-above-running', { count: ready }) : undefined;
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function createTopicView(page) {
  const name = input({ 'data-autofocus': true });
  const partitions = input({ type: 'number', min: 1, value: 3 });
  const factor = input({ type: 'number', min: 1, value: Math.max(1, Math.min(3, page.cluster.brokers.length)) });
  const policy = h('select', { translate: 'no' }, ['delete', 'compact', 'compact,delete'].map((value) => h('option', {}, value)));
  const update = () => {
    const topic = name.value.trim();
    const command = tool(page.cluster, 'topics', '--create', option('topic', topic || 'NAME'), option('partitions', partitions.value),
      option('replication-factor', factor.value), policy.value !== 'delete' && option('config', `cleanup.policy=${policy.value}`));
    const isComplete = topic && [partitions, factor].every((each) => each.value && each.validity.valid);
    const problem = isComplete ? creationNotice(page.cluster, topic, Number(factor.value)) : notice('invalid', 'topic-incomplete');
    page.show({ command, label: t('create-topic'), notice: problem, onSuccess: () => page.go('topic', topic) });
  };
  const sheet = form(page, 'sheet scrolls', h('h2', {}, t('create-topic')), field(t('name'), name, t('topic-name-hint')),
    field(t('partitions'), partitions, t('partitions-hint')), field(t('replication-factor'), factor, t('replication-factor-hint')),
    field(t('cleanup-policy'), policy, t('cleanup-policy-hint')));
  return { nodes: [sheet], update };
}
