// Kafka Connect: the list of connectors, and one connector with its tasks, traces and configuration.
import { h, patch, verbatim } from '../shared/dom.js';
import { curl } from './commands.js';
import { truncate, visible } from './format.js';
import { t } from './messages.js';
import { actionButton, empty, limitedList, link, list, notice, tabs } from './widgets.js';

/** @import { ConnectCluster } from '../types/lab.js' */
/** @import { ConnectStatus, ConnectorRow } from '../types/view.js' */
/** @import { Action, Page, View } from './types.js' */

const MAX_VALUE_LENGTH = 1000;
const MAX_TRACE_LENGTH = 20_000;

/** @param {string} text */
const name = (text) => visible(truncate(text, 120));

/** @param {ConnectStatus} status */
const state = (status) => h('span', { class: status.state === 'running' ? 'good' : status.state === 'failed' ? 'bad' : 'warn' }, status.state.toUpperCase());

/** @param {ConnectorRow} connector */
export const hasFailed = ({ status, tasks }) => [status, ...tasks].some((each) => each.state === 'failed');

/** @param {ConnectorRow} connector */
function taskSummary({ tasks }) {
  /** @param {ConnectStatus['state']} wanted */
  const count = (wanted) => tasks.filter((task) => task.state === wanted).length;
  const values = { running: count('running'), failed: count('failed'), count: tasks.length };
  return values.failed > 0 ? h('strong', { class: 'bad' }, t('tasks-failed', values)) : t('tasks-running', values);
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function connectorsView(page) {
  const search = h('input', { type: 'search', placeholder: t('search-by-name'), 'aria-label': t('search-connectors'), oninput: page.refresh });
  const body = h('div', { class: 'scrolls' });
  const update = () => {
    const { connect } = page.cluster;
    page.show({ command: connect.length > 0 ? curl(connect[0].address, ['connectors'], { query: 'expand=status' }) : [] });
    const all = connect.flatMap((cluster) => cluster.connectors.map((connector) => ({ cluster, connector })));
    const found = all.filter(({ connector }) => connector.name.toLowerCase().includes(search.value.trim().toLowerCase()));
    const columns = [t('name'), t('connector-type'), t('connector-class'), t('state'), t('tab-tasks'), t('connect-cluster')];
    const table = limitedList(columns, found, ({ cluster, connector }) => [
      link(page, ['connector', cluster.name, connector.name], verbatim(name(connector.name))), connector.kind, verbatim(name(connector.class.split('.').at(-1) ?? '')),
      state(connector.status), taskSummary(connector), verbatim(name(cluster.name)),
    ], 'is-connectors');
    if (connect.length === 0) patch(body, empty(t('no-workers'), t('no-workers-text')));
    else if (all.length === 0) patch(body, empty(t('no-connectors'), t('no-connectors-text')));
    else patch(body, found.length > 0 ? table : empty(t('no-name-matches')));
  };
  return { nodes: [h('header', { class: 'title' }, h('h2', {}, t('section-connectors')), search), body], update };
}

/**
 * @param {Page} page
 * @param {ConnectCluster} cluster
 * @param {ConnectorRow} connector
 */
function buttons(page, { address }, connector) {
  /** @type {(label: string, method: string, path: string[], query?: string) => Action} */
  const action = (label, method, path, query) => ({ label, command: curl(address, ['connectors', connector.name, ...path], { method, query }) });
  const isHalted = connector.status.state === 'paused' || connector.status.state === 'stopped';
  const toggle = t(isHalted ? 'connector-resume' : 'connector-pause');
  const deletion = { ...action(t('delete-connector'), 'DELETE', []), notice: notice('loss', 'delete-connector-loss', { name: name(connector.name) }) };
  return [
    hasFailed(connector) && actionButton(page, t('connector-restart'), action(t('connector-restart'), 'POST', ['restart'], 'includeTasks=true&onlyFailed=true')),
    actionButton(page, toggle, action(toggle, 'PUT', [isHalted ? 'resume' : 'pause'])), actionButton(page, t('delete'), deletion, 'link bad'),
  ];
}

/** @param {ConnectorRow} connector */
function tasksTab({ status, tasks }) {
  /** @type {[title: string, status: ConnectStatus][]} */
  const parts = tasks.map((task, id) => [t('task-title', { id: String(id) }), task]);
  parts.unshift([t('connector'), status]);
  const traces = parts.flatMap(([title, { trace }]) => (trace === null ? [] : h('section', { class: 'listing' },
    h('h3', {}, t('trace-title', { title })), h('pre', { class: 'value-body' }, visible(truncate(trace, MAX_TRACE_LENGTH), '\n\t')))));
  return [list([t('name'), t('state'), t('worker')], parts.map(([title, each]) => [title, state(each), name(each.worker) || '–'])), ...traces];
}

/** @param {ConnectorRow} connector */
const configurationTab = ({ config }) =>
  limitedList([t('name'), t('value')], config, (pair) => pair.map((text) => h('code', {}, visible(truncate(text, MAX_VALUE_LENGTH)))));

/**
 * @param {Page} page
 * @param {string} [clusterName]
 * @param {string} [id]
 * @param {string} [tab]
 * @returns {View}
 */
export function connectorView(page, clusterName = '', id = '', tab = 'tasks') {
  const [summary, actions] = [h('p', { class: 'muted' }), h('span', { class: 'title-actions' })];
  const isConfiguration = tab === 'configuration';
  const body = h('div', { class: 'scrolls', tabindex: 0, role: 'group', 'aria-label': t(isConfiguration ? 'tab-configuration' : 'tab-tasks') });
  const nav = h('div', { class: 'tabs' }, tabs(page, ['connector', clusterName, id], tab, [['tasks', t('tab-tasks')], ['configuration', t('tab-configuration')]]));
  const update = () => {
    const cluster = page.cluster.connect.find((each) => each.name === clusterName);
    const connector = cluster?.connectors.find((each) => each.name === id);
    page.show({ command: cluster ? curl(cluster.address, connector ? ['connectors', id, isConfiguration ? 'config' : 'status'] : ['connectors']) : [] });
    patch(actions, cluster && connector && buttons(page, cluster, connector));
    patch(summary, connector && `${connector.kind} · ${name(connector.class)}`);
    if (connector) patch(body, isConfiguration ? configurationTab(connector) : tasksTab(connector));
    else patch(body, cluster ? empty(t('connector-missing', { name: name(id) })) : empty(t('no-workers'), t('no-workers-text')));
  };
  return { nodes: [h('header', { class: 'title' }, h('h2', { translate: 'no' }, name(id)), summary, actions), nav, body], update };
}
