// What a lesson's step draws of the scene `security`. Its places decide; the sandbox and challenges draw everything.
import { actorOf } from '../scene/actors.js';

/** @import { Snapshot } from '../scene/types.js' */
/** @import { ClientChecks, SecurityView } from '../types/view.js' */

/**
 * @typedef {object} Focus
 * @property {(place: string) => boolean} mentions
 * @property {boolean} hasChecks Whether the step is about a client and its checks.
 * @property {boolean} hasAcls
 * @property {boolean} hasListeners
 */

/**
 * @param {Snapshot} snapshot
 * @param {SecurityView} view
 * @returns {Focus | undefined}
 */
export function focusOf({ has_controls: hasControls, mentioned }, { brokers }) {
  if (hasControls) return undefined;
  const has = (/** @type {RegExp} */ pattern) => mentioned.some((place) => pattern.test(place));
  const [hasChecks, hasAcls, hasListeners] = [/^(check:|mark:(client|principal|failed)$)/, /^(acl:|mark:.*acl)/, /^listeners?:/].map(has);
  const mentions = (/** @type {string} */ place) => mentioned.includes(place);
  if (hasChecks || hasAcls || hasListeners) return { mentions, hasChecks, hasAcls, hasListeners };
  // The checks are those of one broker, so they do not describe a larger cluster.
  return { mentions, hasChecks: brokers.length === 1, hasAcls: false, hasListeners: brokers.length > 1 };
}

/**
 * The client that a step is about: the actor that it points at, or else the latest one.
 * @param {Snapshot} snapshot
 * @param {SecurityView} view
 * @param {Focus} focus
 * @returns {ClientChecks | undefined}
 */
export function focusedClient(snapshot, { clients, unconnected }, focus) {
  const actor = (/** @type {ClientChecks} */ client) => actorOf(snapshot, client.attempt.pid);
  const players = clients.filter((client) => focus.mentions(actor(client)?.place ?? ''));
  const player = players.filter((client) => client.is_running).at(-1) ?? players.at(-1);
  if (player || unconnected) return player;
  // The tool that changes the ACLs must not replace the client that they are for.
  const isAdmin = (/** @type {ClientChecks} */ client) => client.rule_now === 'super_user' && !client.is_producer && !client.is_consumer;
  const latest = clients.filter((client) => client.terminal !== null && !(focus.hasAcls && isAdmin(client))).at(-1);
  return latest && focus.hasAcls && actor(latest)?.is_drawn === false ? undefined : latest;
}
