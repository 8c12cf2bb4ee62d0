// The alerts of the overview, most severe first.
import { h } from '../shared/dom.js';
import { describeQuorum } from './commands.js';
import { hasFailed } from './connectors.js';
import { truncate, visible } from './format.js';
import { t } from './messages.js';
import { actionButton, titled } from './widgets.js';

/** @import { Broker, GroupSummary } from '../types/lab.js' */
/** @import { Page, TitledMessages } from './types.js' */
/** @typedef {{ level: 'bad' | 'warn', title: string, text: string, button?: () => HTMLElement }} Alert */

/** A group is behind from this lag on. Automatic commits alone cause a small lag. */
const HIGH_LAG = 50;
/** The lag trend compares the lowest lag of two windows of this length, which hides the sawtooth of periodic commits. */
const TREND_US = 6e6;

/**
 * @param {GroupSummary} group
 * @param {number} nowUs
 * @returns {'increasing' | 'decreasing' | 'steady'}
 */
export function lagTrend({ history }, nowUs) {
  /** @param {number} end */
  const lowest = (end) => Math.min(...history.filter(([us]) => us > end - TREND_US && us <= end).map(([, lag]) => lag));
  const [before, now] = [lowest(nowUs - TREND_US), lowest(nowUs)];
  if (!Number.isFinite(before + now) || Math.abs(now - before) <= 0.05 * before + 2) return 'steady';
  return now > before ? 'increasing' : 'decreasing';
}

/**
 * @template {keyof TitledMessages} Id
 * @param {Alert['level']} level
 * @param {Id} id
 * @param {import('../translate.js').Arguments<TitledMessages[Id]>[0]} values
 * @param {Alert['button']} [button]
 * @returns {Alert}
 */
const alert = (level, id, values, button) => ({ level, ...titled(id, values), button });

/**
 * @param {Page} page
 * @param {string} text
 * @param {...string} route
 */
const goTo = (page, text, ...route) => () => h('button', { class: 'button', onclick: () => page.go(...route) }, text);

/**
 * @param {Page} page
 * @param {Alert['level']} level
 * @param {'alert-offline' | 'alert-under-min-isr' | 'alert-under-replicated'} id
 * @param {'offline' | 'under_min_isr' | 'under_replicated'} counter
 */
function partitionAlert(page, level, id, counter) {
  const topics = page.cluster.topics.filter((topic) => topic[counter] > 0).sort((a, b) => Number(a.is_internal) - Number(b.is_internal));
  if (topics.length === 0) return [];
  const count = topics.reduce((sum, topic) => sum + topic[counter], 0);
  const names = truncate(topics.slice(0, 20).map(({ name }) => name).join(', '), 80);
  return [alert(level, id, { count, topics: names }, goTo(page, t('view-partitions'), 'topic', topics[0].name, 'partitions'))];
}

/**
 * @param {Page} page
 * @param {Broker} broker
 */
function brokerAlerts(page, { id, state, faults, is_ready: isReady }) {
  const values = { id: String(id), state: t(`state-${state}`) };
  /** @type {(label: 'heal-disk' | 'resume-broker' | 'start-broker', ...words: string[]) => Alert['button']} */
  const fix = (label, ...words) => () => actionButton(page, t(label, values), { command: ['fault', ...words], label: t(label, values) });
  const found = [];
  if (faults.disk_full || faults.disk_failing) {
    found.push(alert('bad', faults.disk_full ? 'alert-disk-full' : 'alert-disk-failing', values, fix('heal-disk', `disk ${id} heal`)));
  }
  if (page.cluster.is_concealed && state !== 'running') found.push(alert('bad', 'alert-unreachable', values, goTo(page, t('view-log'), 'logs', String(id))));
  else if (state === 'paused') found.push(alert('bad', 'alert-broker', values, fix('resume-broker', `resume ${id}`)));
  else if (state !== 'running') found.push(alert('bad', 'alert-broker', values, state === 'stopping' ? undefined : fix('start-broker', `start ${id}`)));
  else if (!isReady) found.push(alert('warn', 'alert-fenced', values));
  return found;
}

/** @param {Page} page */
function controllerAlerts(page) {
  const { cluster } = page;
  const { controllers, brokers, has_zookeeper: hasZooKeeper } = cluster;
  const running = controllers.filter(({ state }) => state === 'running');
  const isActive = hasZooKeeper
    ? brokers.some((broker) => broker.is_controller && broker.state === 'running') && 2 * running.length > controllers.length
    : running.some(({ role }) => role === 'Leader');
  const details = () => actionButton(page, t('describe-quorum'), { command: describeQuorum(cluster) });
  if (!isActive && brokers.length + controllers.length > 0) return [alert('bad', 'alert-no-controller', {}, details)];
  const values = { count: controllers.length - running.length, majority: Math.floor(controllers.length / 2) + 1 };
  return values.count > 0 ? [alert('warn', hasZooKeeper ? 'alert-zookeeper' : 'alert-controllers', values, details)] : [];
}

/**
 * @param {Page} page
 * @param {GroupSummary} group
 */
function lagAlerts(page, group) {
  const trend = lagTrend(group, page.cluster.now_us);
  const recent = group.history.filter(([us]) => us > page.cluster.now_us - TREND_US).map(([, lag]) => lag);
  if (Math.min(group.lag, ...recent) < HIGH_LAG || trend === 'decreasing') return [];
  const values = { group: visible(truncate(group.id, 80)), lag: group.lag, count: group.members };
  const title = t(trend === 'increasing' ? 'alert-lag-increasing' : 'alert-lag', values);
  const text = t(group.members > 0 ? 'alert-lag-members' : 'alert-lag-no-members', values);
  return [/** @type {Alert} */ ({ level: 'warn', title, text, button: goTo(page, t('view-group'), 'group', group.id) })];
}

/** @param {Page} page */
const connectorAlerts = (page) => page.cluster.connect.flatMap((cluster) => cluster.connectors.filter(hasFailed).map(({ name }) =>
  alert('bad', 'alert-connector', { name: visible(truncate(name, 80)) }, goTo(page, t('view-connector'), 'connector', cluster.name, name))));

/**
 * @param {Page} page
 * @returns {Alert[]}
 */
export const alerts = (page) => [
  ...partitionAlert(page, 'bad', 'alert-offline', 'offline'),
  ...controllerAlerts(page),
  ...partitionAlert(page, 'bad', 'alert-under-min-isr', 'under_min_isr'),
  ...page.cluster.brokers.flatMap((broker) => brokerAlerts(page, broker)),
  ...partitionAlert(page, 'warn', 'alert-under-replicated', 'under_replicated'),
  ...connectorAlerts(page),
  ...page.cluster.groups.flatMap((group) => lagAlerts(page, group)),
].sort((a, b) => Number(a.level === 'warn') - Number(b.level === 'warn'));
