// One topic: its summary, the Delete action, and tabs for messages, producing, configuration and partitions.
import { h, patch } from '../shared/dom.js';
import { option } from '../shared/quote.js';
import { messagesView } from './browse.js';
import { tool, topicPattern } from './commands.js';
import { configView } from './config.js';
import { bytes, number, truncate, visible } from './format.js';
import { t } from './messages.js';
import { produceView } from './produce.js';
import { groupsOf } from './topics.js';
import { actionButton, empty, field, form, input, list, nodeBadge, notice, tabs } from './widgets.js';

/** @import { Partition, TopicSummary } from '../types/lab.js' */
/** @import { Action, Page, View } from './types.js' */

/** @satisfies {Record<string, (page: Page, topic: string) => View>} */
const TABS = {
  messages: messagesView, produce: produceView, configuration: (page, topic) => configView(page, 'topics', topic), partitions: partitionsView,
};

/**
 * @param {Page} page
 * @param {TopicSummary} topic
 * @returns {Action}
 */
function deletion(page, { name, messages, offline, messages_per_second: rate }) {
  const behind = groupsOf(page.cluster, name).filter((group) => group.topics[name] > 0);
  const groups = behind.map((group) => t('delete-topic-lag', { count: group.topics[name], group: visible(truncate(group.id, 80)) }));
  const text = [...groups.slice(0, 3), rate > 0 && t('delete-topic-producers'), t(page.canRewind ? 'undo-by-rewind' : 'undo-impossible')];
  // The message count leaves out offline partitions.
  const title = offline > 0 ? t('delete-topic-offline', { count: offline, name }) : t('delete-topic-loss', { count: messages, name });
  return {
    command: tool(page.cluster, 'topics', '--delete', topicPattern(name)), label: t('delete-topic'),
    notice: { level: 'loss', title, text: text.filter(Boolean).join(' ') },
    confirm: page.canRewind ? undefined : name, onSuccess: () => page.go('topics'),
  };
}

/**
 * @param {Page} page
 * @param {string} [name]
 * @param {string} [asked]
 * @returns {View}
 */
export function topicView(page, name = '', asked = 'messages') {
  const names = /** @type {(keyof typeof TABS)[]} */ (Object.keys(TABS));
  const tab = names.find((each) => each === asked) ?? 'messages';
  const [summary, actions, body] = [h('p', { class: 'muted' }), h('span', { class: 'title-actions' }), h('div', { class: 'tab-body' })];
  const nav = h('div', { class: 'tabs' }, tabs(page, ['topic', name], tab, names.map((each) => [each, t(`tab-${each}`)])));
  /** @type {View | undefined} */
  let view;
  const update = () => {
    const topic = page.cluster.topics.find((each) => each.name === name);
    patch(actions, topic && !topic.is_internal && actionButton(page, t('delete'), deletion(page, topic), 'link bad'));
    patch(summary, topic && t('topic-summary', {
      count: topic.partitions, factor: topic.replication_factor, messages: topic.messages, rate: topic.messages_per_second, size: bytes(topic.size_bytes),
    }));
    if (!topic) {
      // The topic may not have been created yet at this point of the timeline.
      view?.close?.();
      view = undefined;
      patch(body, empty(t('topic-missing', { name }), '', h('button', { class: 'button', onclick: () => page.go('topics') }, t('section-topics'))));
      return page.show({ command: tool(page.cluster, 'topics', '--list') });
    }
    if (!view) {
      view = TABS[tab](page, name);
      body.replaceChildren(...view.nodes);
    }
    return view.update();
  };
  const nodes = [h('header', { class: 'title' }, h('h2', { translate: 'no' }, name), summary, actions), nav, body];
  return { nodes, update, onKey: (key) => Boolean(view?.onKey?.(key)), close: () => view?.close?.() };
}

/**
 * @param {Page} page
 * @param {string} topic
 * @param {Partition} row
 */
function partitionRow(page, topic, { partition, leader, replicas, isr, bounds, size_bytes: size }) {
  const [preferred] = replicas;
  const command = tool(page.cluster, 'leader-election', '--election-type preferred', option('topic', topic), `--partition ${partition}`);
  const canElect = leader !== null && leader !== preferred && isr.includes(preferred);
  return [
    String(partition), leader === null ? h('span', { class: 'bad' }, t('offline')) : nodeBadge(leader, 'is-leader'),
    replicas.map((id) => nodeBadge(id, isr.includes(id) ? '' : 'is-down')), isr.join(', '),
    bounds ? String(bounds.start) : '–', bounds ? String(bounds.end) : '–', bounds ? bytes(size) : '–',
    canElect && actionButton(page, t('elect-preferred', { id: String(preferred) }), { command, label: t('elect-leader') }),
  ];
}

/**
 * @param {Page} page
 * @param {string} topic
 * @returns {View}
 */
function partitionsView(page, topic) {
  const table = h('div', { class: 'scrolls', tabindex: 0, role: 'group', 'aria-label': t('partitions') });
  const wanted = input({ type: 'number', min: 1, class: 'is-short' });
  const update = () => {
    const { cluster } = page;
    const count = cluster.topics.find(({ name }) => name === topic)?.partitions ?? 0;
    const isMore = Number(wanted.value) > count;
    page.show(wanted.value === '' ? { command: tool(cluster, 'topics', '--describe', topicPattern(topic)) } : {
      command: tool(cluster, 'topics', '--alter', topicPattern(topic), option('partitions', wanted.value)), label: t('add-partitions'),
      notice: isMore ? notice('warning', 'partitions-added') : notice('refused', 'partitions-not-more', { count }),
      onSuccess: () => { wanted.value = ''; },
    });
    wanted.placeholder = number(count + 1);
    const columns = [t('partition'), t('leader'), t('replicas'), t('isr'), t('start-offset'), t('end-offset'), t('size'), ''];
    return page.query('topic', { name: topic }).then((rows) => patch(table, list(columns, rows.map((row) => partitionRow(page, topic, row)))));
  };
  return { nodes: [form(page, 'filters', field(t('increase-partitions'), wanted)), table], update };
}
