// Each broker's listeners, with the clients that are connected to them.
import { actorChip, actorOf } from '../scene/actors.js';
import { places, recordCount } from '../services/format.js';
import { t } from '../services/messages.js';
import { h } from '../shared/dom.js';
import { clientKind, literal, whereItRuns, withCode } from './text.js';

/** @import { Snapshot } from '../scene/types.js' */
/** @import { Listener, SecurityView } from '../types/view.js' */

const MAX_CLIENTS = 4;

/**
 * @param {Listener} listener
 * @param {(pid: number) => string} nameOf
 */
function listenerCard({ name, protocol, address, mechanisms, is_inter_broker: isInterBroker, clients }, nameOf) {
  const users = [...(isInterBroker ? [t('listener-inter-broker')] : []), ...clients.slice(0, MAX_CLIENTS).map(nameOf)];
  if (clients.length > MAX_CLIENTS) users.push(t('more', { count: clients.length - MAX_CLIENTS }));
  const layers = [...(name === protocol ? [] : [protocol]), ...mechanisms];
  return h('li', { class: 'listener-card', 'data-place': places(`listener:${name}`) },
    h('p', {}, h('code', {}, `${name}://${address}`), layers.length > 0 && h('small', {}, layers.join(', '))),
    users.length > 0 ? h('ul', {}, users.map((user) => h('li', {}, user))) : h('small', {}, t('listener-unused')));
}

/**
 * @param {SecurityView} view
 * @param {Snapshot} snapshot
 * @param {number} pid
 */
function clientName({ clients }, { processes }, pid) {
  const client = clients.find(({ attempt }) => attempt.pid === pid);
  const place = whereItRuns(pid, (client ?? processes.find((process) => process.pid === pid))?.terminal);
  return client ? `${clientKind(client)} · ${place}` : place;
}

/**
 * @param {SecurityView} view
 * @param {Snapshot} snapshot
 */
export function listenerList(view, snapshot) {
  const { brokers } = view;
  const nameOf = (/** @type {number} */ pid) => clientName(view, snapshot, pid);
  return h('section', { class: 'broker-listeners' },
    h('header', {}, h('h3', {}, t('listeners'))),
    brokers.map(({ id, has_authorizer: hasAuthorizer, listeners }) => h('div', { 'data-place': `listeners:${id}` },
      h('h4', {}, t('check-broker', { id: String(id) }), hasAuthorizer && h('small', {}, t('listeners-authorizer'))),
      listeners.length > 0 ? h('ul', {}, listeners.map((listener) => listenerCard(listener, nameOf))) : h('p', { class: 'bad' }, t('listeners-down')))));
}

/**
 * The listeners of one name: who uses them, and their port on each broker.
 * @param {SecurityView} view
 * @param {Snapshot} snapshot
 * @param {string} name
 */
function listenerLane(view, snapshot, name) {
  const own = view.brokers.map(({ listeners }) => listeners.find((listener) => listener.name === name));
  const open = own.filter((listener) => listener !== undefined);
  const { protocol, mechanisms } = open[0];
  const pids = [...new Set(open.flatMap(({ clients }) => clients))].sort((a, b) => a - b);
  const users = pids.slice(0, MAX_CLIENTS).map((pid) => {
    const actor = actorOf(snapshot, pid);
    return h('li', { 'data-place': actor?.place }, actor ? actorChip(actor) : clientName(view, snapshot, pid));
  });
  if (pids.length > MAX_CLIENTS) users.push(h('li', {}, t('more', { count: pids.length - MAX_CLIENTS })));
  if (view.brokers.length > 1 && open.some((listener) => listener.is_inter_broker)) users.push(h('li', {}, t('listener-replication')));
  const layers = [t(protocol.endsWith('SSL') ? 'listener-tls' : 'listener-no-tls'),
    protocol.startsWith('SASL') ? t('listener-sasl', { mechanisms: mechanisms.join(', ') }) : t('listener-no-sasl')];
  return h('li', { class: 'listener-lane', 'data-place': places(`listener:${name}`) },
    h('ul', { class: 'listener-users' }, users.length > 0 ? users : h('li', { class: 'is-absent' }, t('listener-unused'))),
    h('section', { class: users.length > 0 ? 'is-used' : undefined },
      h('header', {}, h('h3', { translate: 'no' }, name), h('small', {}, layers.join(' · '))),
      h('ul', {}, view.brokers.map(({ id, listeners }, index) => {
        const [port, isDown] = [own[index]?.address.replace(/^.*:/, ''), listeners.length === 0];
        return h('li', { class: port ? undefined : isDown ? 'is-down' : 'is-absent', 'data-place': `listeners:${id}` },
          h('small', {}, t('check-broker', { id: String(id) })), h('b', {}, port ? t('listener-port', { port }) : t(isDown ? 'listeners-down' : 'listener-closed')));
      }))));
}

/**
 * A step's figure, with a lane for each listener name.
 * @param {SecurityView} view
 * @param {Snapshot} snapshot
 */
export function listenerLanes(view, snapshot) {
  const names = [...new Set(view.brokers.flatMap(({ listeners }) => listeners.map(({ name }) => name)))].sort();
  if (names.length === 0) return listenerList(view, snapshot);
  return [
    h('ul', { class: 'listener-lanes', 'aria-label': t('listeners') }, names.map((name) => listenerLane(view, snapshot, name))),
    snapshot.scene_topics.map((topic) => h('p', { class: 'listener-topic' }, withCode(t('security-topic-records', { name: literal(topic), count: recordCount(snapshot, [topic]) })))),
  ];
}
