// The nodes' server.log files, merged by time and filtered by node, level and text.
import { h, patch } from '../shared/dom.js';
import { withManualLinks } from '../shared/manual-links.js';
import { quote } from '../shared/quote.js';
import { t } from './messages.js';
import { empty, input, nodeBadge, options, segments } from './widgets.js';

/** @import { Cluster, LogEntry, LogSearch } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */

const LEVELS = ['INFO', 'WARN', 'ERROR'];
/** Scrolling further than this from the end stops following. */
const END_PX = 40;

/**
 * @param {Cluster} cluster
 * @returns {[value: string, text: string][]}
 */
function nodeChoices({ brokers, controllers, has_zookeeper: hasZooKeeper }) {
  const choices = new Map([['', t('logs-all-nodes')]]);
  for (const { id } of brokers) choices.set(String(id), t('logs-broker', { id: String(id) }));
  for (const { id } of hasZooKeeper ? [] : controllers) choices.set(String(id), t('logs-controller', { id: String(id) }));
  return [...choices];
}

/**
 * The command for the same search. `-A 1` includes the exception that follows a line.
 * @param {LogSearch} search
 */
function command({ node, text, levels }) {
  const file = `/opt/kafka/logs/${node ?? '*'}/server.log`;
  const [first = 'tail -f', second] = [
    ...levels.length < LEVELS.length ? [`grep -A 1 -E ${quote(levels.join('|'))}`] : [],
    ...text ? [`grep -iF -e ${quote(text)}`] : [],
  ];
  return second ? [first, file, `| ${second}`] : [first, file];
}

/** @param {LogEntry} entry */
const row = ({ node, time, level, text }) => h('div', { translate: 'no', class: `log-entry is-${level.toLowerCase()}` },
  nodeBadge(node), h('span', { class: 'muted', title: time }, time.split(' ').at(-1)), h('strong', {}, level), h('span', {}, withManualLinks(text)));

/**
 * @param {Page} page
 * @param {string} [id] The node that is selected at first.
 * @returns {View}
 */
export function logsView(page, id = '') {
  const node = h('select', { 'aria-label': t('logs-node') }, options(nodeChoices(page.cluster)));
  node.selectedIndex = Math.max(0, nodeChoices(page.cluster).findIndex(([value]) => value === id));
  const text = input({ type: 'search', placeholder: t('search-logs'), 'aria-label': t('search-logs') });
  const level = segments(t('logs-level'), LEVELS.map((each) => [each, each]));
  const follow = h('input', { type: 'checkbox', checked: true });
  const body = h('div', { class: 'scrolls', role: 'region', tabindex: 0, 'aria-label': t('logs-entries') });
  body.onscroll = () => {
    if (body.scrollHeight - body.scrollTop - body.clientHeight > END_PX) follow.checked = false;
  };
  let [shown, isClosed] = ['', false];
  const update = async () => {
    patch(node, options(nodeChoices(page.cluster)));
    const search = { node: node.value ? Number(node.value) : null, text: text.value, levels: LEVELS.slice(LEVELS.indexOf(level.value())) };
    page.show({ command: command(search) });
    const wanted = JSON.stringify([search, page.moment]);
    const isPaused = () => isClosed || (!follow.checked && wanted === shown);
    if (isPaused()) return;
    const { entries, matches } = await page.query('logs', search);
    if (isPaused()) return;
    shown = wanted;
    patch(body, matches > entries.length && h('p', { class: 'muted' }, t('logs-newest', { shown: entries.length, count: matches })),
      matches > 0 ? entries.map(row) : empty(t('logs-no-match')));
    body.scrollTop = body.scrollHeight;
  };
  const header = h('header', { class: 'title', oninput: page.refresh },
    h('h2', {}, t('section-logs')), node, text, level.node, h('label', { class: 'check' }, follow, t('logs-follow')));
  return { nodes: [header, body], update, close: () => { isClosed = true; } };
}
