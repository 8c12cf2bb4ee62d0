// Draws the engine's view of the partition into the front page's diagram. The markup matches `messages/en/pages/demo.html`.
import { find, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { TOPIC, leaderReplica, partitionOf, replicaOn } from './scenario.js';

/** @typedef {import('./scenario.js').View} View */
/** @typedef {import('./scenario.js').Broker} Broker */

/** @param {Record<string, boolean>} states */
const classes = (states) => Object.keys(states).filter((name) => states[name]).join(' ');

/** @param {Broker} broker */
const isDown = (broker) => broker.state !== 'running';

/**
 * @param {Broker} broker
 * @param {boolean} isLeader
 */
const badge = (broker, isLeader) => h(
  'span',
  { class: classes({ 'demo-node': true, 'is-leader': isLeader && !isDown(broker), 'is-down': isDown(broker) }) },
  String(broker.id),
);

/**
 * A replica's records, and an empty cell for each record that it has not fetched yet.
 * @param {View} view
 * @param {Broker} broker
 * @param {boolean} isLeader
 */
function records(view, broker, isLeader) {
  const leader = leaderReplica(view);
  const losses = view.ledger.entries.filter(({ kind, topic }) => kind === 'lost' && topic === TOPIC);
  const cells = (replicaOn(broker)?.cells ?? []).map(({ offset, value, confirmed }) => {
    const isLost = leader?.cells[offset]?.value !== value
      && losses.some((loss) => offset >= loss.first_offset && offset < loss.first_offset + loss.records);
    const state = classes({
      'demo-record': true,
      'is-acked': isLeader && confirmed,
      'is-pending': isLeader && offset >= (leader?.high_watermark ?? 0),
      'is-lost': isLost,
    });
    const cell = h('li', { translate: 'no', class: state, 'data-order': value?.split(' ')[1] ?? '' }, value ?? '');
    if (isLost) cell.append(h('em', {}, message('demo-lost')));
    return cell;
  });
  while (!isDown(broker) && cells.length < (leader?.log_end_offset ?? 0)) cells.push(h('li', { class: 'demo-record is-empty' }));
  return cells;
}

/**
 * @param {View} view
 * @param {Broker} broker
 */
function replicaRow(view, broker) {
  const isLeader = partitionOf(view)?.leader === broker.id;
  const role = h('span', {}, message(isLeader ? 'demo-leader' : 'demo-follower'));
  if (isDown(broker)) role.append(h('small', { class: 'demo-bad' }, message('demo-broker-down')));
  return h(
    'div',
    { class: classes({ 'demo-replica': true, 'is-down': isDown(broker) }) },
    h('span', { class: 'demo-role' }, badge(broker, isLeader), role),
    h('ol', { class: 'demo-log' }, ...records(view, broker, isLeader)),
  );
}

/**
 * Replaces an element's content if it differs, because most views change nothing that the diagram shows.
 * @param {HTMLElement} target
 * @param {...Node} children
 */
function update(target, ...children) {
  const next = h('div', {}, ...children);
  if (next.innerHTML !== target.innerHTML) target.replaceChildren(...next.childNodes);
}

/**
 * Draws a view, unless the topic has no leader yet.
 * @param {HTMLElement} figure
 * @param {View} view
 */
export function draw(figure, view) {
  const [isr, leader] = [partitionOf(view)?.isr, leaderReplica(view)];
  if (!isr || !leader) return;
  const { acknowledged, lost } = view.ledger;
  update(find('.demo-brokers', figure), ...view.brokers.flatMap((broker) => [
    badge(broker, false),
    ...isDown(broker) ? [h('b', { class: 'demo-bad demo-wide' }, message('demo-down'))] : [],
  ]));
  update(find('.demo-totals', figure), message(lost > 0 ? 'demo-totals-lost' : 'demo-totals', { acknowledged, lost }));
  update(find('.demo-acks', figure), message('demo-acks', { acknowledged }));
  const rows = (/** @type {boolean} */ inSync) => view.brokers
    .filter(({ id }) => isr.includes(id) === inSync)
    .map((broker) => replicaRow(view, broker));
  update(find('.demo-replicas', figure), ...rows(false), h(
    'div',
    { class: 'demo-isr' },
    h('span', { class: 'demo-isr-label' }, message('demo-isr', { brokers: isr.join(', ') })),
    ...rows(true),
    h('span', { class: 'demo-watermark' }, h('span', {}, message('demo-watermark', { offset: leader.high_watermark }))),
  ));
  figure.style.setProperty('--high-watermark', String(leader.high_watermark));
  // Narrow screens show three offsets, and hide the first two once the log is longer than that.
  figure.classList.toggle('is-short', leader.log_end_offset <= 3 && lost === 0);
}
