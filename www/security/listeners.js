// Each broker's listeners, with the clients that are connected to them.
import { h } from '../console/dom.js';
import { places } from '../services/format.js';
import { t } from '../services/messages.js';
import { clientKind, whereItRuns } from './text.js';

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
 */
export function listenerList({ brokers, clients }, { processes }) {
  const nameOf = (/** @type {number} */ pid) => {
    const client = clients.find(({ attempt }) => attempt.pid === pid);
    const place = whereItRuns(pid, (client ?? processes.find((process) => process.pid === pid))?.terminal);
    return client ? `${clientKind(client)} · ${place}` : place;
  };
  return h('section', { class: 'broker-listeners' },
    h('header', {}, h('h3', {}, t('listeners'))),
    brokers.map(({ id, has_authorizer: hasAuthorizer, listeners }) => h('div', { 'data-place': `listeners:${id}` },
      h('h4', {}, t('check-broker', { id: String(id) }), hasAuthorizer && h('small', {}, t('listeners-authorizer'))),
      listeners.length > 0 ? h('ul', {}, listeners.map((listener) => listenerCard(listener, nameOf))) : h('p', { class: 'bad' }, t('listeners-down')))));
}
