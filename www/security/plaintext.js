// The view of a cluster without TLS, SASL or an authorizer. The engine sends none, so that such a lab never loads its security code.

/** @import { Snapshot } from '../scene/types.js' */
/** @import { ClientChecks, SecurityView } from '../types/view.js' */

const PLAINTEXT = 'PLAINTEXT';

/**
 * @param {Snapshot} snapshot
 * @returns {SecurityView}
 */
export function plaintextView({ brokers, processes }) {
  const addressOf = (/** @type {number} */ id) => `localhost:${brokers.find(([broker]) => broker === id)?.[1]}`;
  const connected = processes.filter(({ connected_to: nodes }) => brokers.some(([id]) => nodes.includes(id)));
  /** @type {ClientChecks[]} */
  const clients = connected.map(({ pid, command, terminal, writes, reads, connected_to: [node] }) => ({
    attempt: {
      pid, command, node, listener: PLAINTEXT, protocol: PLAINTEXT, address: addressOf(node), at_us: 0,
      tls: 'absent', sasl: 'absent', authorizer: 'absent', failure: null, server_certificate: null, skipped_check: null, client_certificate: null,
      mechanism: null, user: null, principal: 'User:ANONYMOUS', accesses: [], denied_requests: 0,
    },
    terminal, is_running: true, is_producer: writes.length > 0, is_consumer: reads.length > 0, group: null, topics: [...new Set([...reads, ...writes])],
    shown: null, rule_now: null, missing: null, acls: [], matching_acls: 0,
  }));
  const listenerOf = (/** @type {number} */ id) => ({
    name: PLAINTEXT, protocol: PLAINTEXT, address: addressOf(id), mechanisms: [], is_inter_broker: true,
    clients: connected.filter((process) => process.connected_to.includes(id)).map(({ pid }) => pid),
  });
  const isRunning = (/** @type {number} */ id) => brokers.some(([broker, , isUp]) => broker === id && isUp);
  return { brokers: brokers.map(([id]) => ({ id, has_authorizer: false, listeners: isRunning(id) ? [listenerOf(id)] : [] })), clients, unconnected: null, acls: [], acl_count: 0 };
}
