// The overview: alerts, then brokers, the largest topics, the groups with the most lag, and the quorum.
import { h, patch, verbatim } from '../shared/dom.js';
import { alerts } from './alerts.js';
import { describeQuorum, tool } from './commands.js';
import { bytes, number } from './format.js';
import { groupLink, lagCell } from './groups.js';
import { t } from './messages.js';
import { partitionsCell } from './topics.js';
import { actionButton, empty, lagPlot, link, list, nodeBadge } from './widgets.js';

/** @import { Child } from '../shared/dom.js' */
/** @import { Broker } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */

const PANEL_ROWS = 5;
const MAX_ALERTS = 12;

/**
 * @param {Child} title
 * @param {...Child} content
 */
const panel = (title, ...content) => h('section', { class: 'panel' }, h('h3', {}, title), ...content);

/** @param {Page} page */
function health(page) {
  const all = alerts(page);
  if (all.length === 0) {
    return h('section', { class: 'health is-good' }, h('h2', {}, t('healthy')), h('p', {}, t('healthy-text', { count: page.cluster.brokers.length })));
  }
  return h('section', { class: 'health' }, h('h2', {}, t('alerts', { count: all.length })),
    h('ol', {}, all.slice(0, MAX_ALERTS).map(({ level, title, text, button }) => h('li', { class: `is-${level}` },
      h('span', { class: 'sign', 'aria-hidden': 'true' }, level === 'bad' ? '✕' : '!'),
      h('div', {}, h('strong', {}, title), h('span', {}, text)), button?.()))));
}

/** @param {Broker} broker */
function disk({ faults, size_bytes: size }) {
  if (faults.disk_full || faults.disk_failing) return h('span', { class: 'bad' }, t(faults.disk_full ? 'disk-full' : 'disk-failing'));
  return size === null ? '–' : bytes(size);
}

/** @param {Page} page */
function brokersPanel(page) {
  const rows = page.cluster.brokers.map((broker) => [
    link(page, ['broker', String(broker.id)], nodeBadge(broker.id, broker.state === 'running' ? '' : 'is-down'), ' ',
      h('span', { class: broker.state !== 'running' && 'bad' }, t(`state-${broker.state}`), broker.is_controller && ` · ${t('role-controller')}`)),
    number(broker.leaders), t('n-of-m', { n: broker.in_sync, m: broker.replicas }), disk(broker),
  ]);
  return panel(t('brokers'), list([t('broker'), t('leaders'), t('in-sync-replicas'), t('disk')], rows));
}

/** @param {Page} page */
function topicsPanel(page) {
  const topics = page.cluster.topics.filter((topic) => !topic.is_internal).sort((a, b) => b.offline - a.offline || b.messages - a.messages);
  const rows = topics.slice(0, PANEL_ROWS).map((topic) =>
    [link(page, ['topic', topic.name], verbatim(topic.name)), partitionsCell(topic), number(topic.messages), number(topic.messages_per_second)]);
  return panel(link(page, ['topics'], t('all-topics', { count: topics.length })),
    rows.length > 0 ? list([t('name'), t('partitions'), t('messages'), t('message-rate')], rows) : h('p', {}, t('no-topics')));
}

/** @param {Page} page */
function groupsPanel(page) {
  const groups = [...page.cluster.groups].sort((a, b) => b.lag - a.lag);
  const rows = groups.slice(0, PANEL_ROWS).map((group) =>
    [groupLink(page, group.id), number(group.members), lagCell(page, group), lagPlot(page, group.history, group.id)]);
  return panel(link(page, ['groups'], t('all-groups', { count: groups.length })),
    rows.length > 0 ? list([t('group-id'), t('members'), t('lag'), t('lag-history')], rows, 'has-plot') : h('p', {}, t('no-groups')));
}

/** @param {Page} page */
function quorumPanel(page) {
  const { controllers, has_zookeeper: hasZooKeeper } = page.cluster;
  const running = controllers.filter(({ state }) => state === 'running');
  const [leader] = running.filter(({ role }) => /^(leader|standalone)$/i.test(role)).sort((a, b) => b.epoch - a.epoch);
  const rows = controllers.map((node) => [
    nodeBadge(node.id, node === leader ? 'is-leader' : node.state === 'running' ? '' : 'is-down'),
    node.state === 'running' ? node.role : h('span', { class: 'bad' }, t(`state-${node.state}`)),
    node.state === 'running' ? String(node.epoch) : '–',
    node.state === 'running' && leader ? number(Math.max(0, leader.log_end_offset - node.log_end_offset)) : '–',
  ]);
  const values = { running: running.length, total: controllers.length, majority: Math.floor(controllers.length / 2) + 1 };
  return panel(actionButton(page, t(hasZooKeeper ? 'zookeeper-ensemble' : 'kraft-quorum'), { command: describeQuorum(page.cluster) }, 'link'),
    list([t(hasZooKeeper ? 'server' : 'controller'), t('role'), t('epoch'), t('lag')], rows), h('p', {}, t('quorum-text', values)));
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function overviewView(page) {
  const body = h('div', { class: 'scrolls' });
  const update = () => {
    const { cluster } = page;
    page.show({ command: tool(cluster, 'topics', '--describe', '--under-replicated-partitions') });
    if (cluster.brokers.length + cluster.controllers.length === 0) patch(body, empty(t('no-cluster'), t('no-cluster-text')));
    else patch(body, health(page), h('div', { class: 'panels' }, brokersPanel(page), topicsPanel(page), groupsPanel(page), quorumPanel(page)));
  };
  return { nodes: [body], update };
}
