// A listener with its three checks in order: TLS, SASL and the authorizer.
import { places } from '../services/format.js';
import { t } from '../services/messages.js';
import { h } from '../shared/dom.js';
import { handshake } from './handshake.js';
import { accessName, hostOf, literal, shownAccess, withCode } from './text.js';

/** @import { Attempt, BrokerListeners, Check, ClientChecks, Listener } from '../types/view.js' */
/** @import { Focus } from './focus.js' */
/** @typedef {{ label?: string, value?: string, place?: string, detail?: string, list?: Node }} Finding What a check's card says. `list` replaces the rest. */
/** @typedef {{ layer: 'tls' | 'sasl' | 'identity' | 'authorizer', check: Check, finding: Finding }} Card */

const LABELS = /** @type {const} */ ({ absent: 'check-absent', not_reached: 'check-not-reached', pending: 'check-pending', passed: 'check-passed', failed: 'check-failed' });

/**
 * @param {Attempt} attempt
 * @param {Listener | undefined} listener
 * @returns {Finding}
 */
function failure(attempt, listener) {
  const { protocol, server_certificate: server, client_certificate: client, mechanism } = attempt;
  const [host, value] = [literal(hostOf(attempt)), t('failure-protocol')];
  switch (attempt.failure) {
    case 'missing_tls': return { value, detail: t('failure-missing-tls', { protocol }) };
    case 'unexpected_tls': return { value, detail: t('failure-unexpected-tls', { protocol }) };
    case 'missing_sasl': return { value, detail: t('failure-missing-sasl', { protocol }) };
    case 'unexpected_sasl': return { value, detail: t('failure-unexpected-sasl', { protocol }) };
    case 'untrusted_issuer': return { label: t('failure-issuer'), value: server?.issuer, detail: t('failure-issuer-detail') };
    case 'host_name_mismatch': {
      const names = literal(server?.names.join(', ') ?? '');
      return { value: t('failure-host'), detail: names ? t('failure-host-detail', { host, names }) : t('failure-host-no-names', { host }) };
    }
    case 'certificate_expired': return { label: t('tls-broker-certificate'), value: server?.subject, detail: t('failure-expired-detail') };
    case 'missing_client_certificate': return { label: t('tls-client-certificate'), value: t('failure-none-sent'), detail: t('failure-missing-certificate') };
    case 'rejected_client_certificate': return { label: t('tls-client-certificate'), value: client?.subject, detail: t('failure-rejected-certificate') };
    case 'unsupported_mechanism': {
      const mechanisms = literal(listener?.mechanisms.join(', ') ?? '');
      // The broker may have restarted with this mechanism since.
      const isCurrent = mechanisms && !listener?.mechanisms.includes(mechanism ?? '');
      return { label: t('sasl-mechanism'), value: mechanism ?? undefined, detail: isCurrent ? t('failure-mechanism', { mechanisms }) : t('failure-mechanism-unknown') };
    }
    case 'unknown_user': return { label: t('failure-user'), value: attempt.user ?? undefined, detail: t('failure-user-detail', { mechanism: literal(mechanism ?? '') }) };
    case 'wrong_password': return { label: t('failure-password'), value: attempt.user ?? undefined, detail: t('failure-password-detail', { mechanism: literal(mechanism ?? '') }) };
    default: return { value: t(attempt.tls === 'failed' ? 'security-tls-failed' : 'security-sasl-failed'), detail: t('failure-other') };
  }
}

/**
 * @param {Attempt} attempt
 * @returns {Finding}
 */
function tlsFinding(attempt) {
  const { server_certificate: server, client_certificate: client } = attempt;
  if (attempt.tls === 'absent') return { value: t('check-absent'), detail: t('tls-absent') };
  if (attempt.tls === 'pending' || !server) return { value: t(attempt.tls === 'pending' ? 'check-in-progress' : 'check-passed') };
  const host = hostOf(attempt);
  const unverified = attempt.skipped_check
    && (attempt.skipped_check === 'host_name' ? t('tls-passed-any-host', { host: literal(host) }) : t('tls-passed-unverified'));
  const verified = client ? t('tls-passed-mutual', { subject: literal(client.subject) }) : t('tls-passed');
  const value = server.names.find((name) => name === host) ?? server.names[0] ?? server.subject;
  return { label: t('tls-broker-certificate'), value, detail: unverified ?? verified };
}

/**
 * @param {Attempt} attempt
 * @returns {Finding}
 */
function saslFinding({ sasl, principal, mechanism, client_certificate: certificate }) {
  const identity = principal ? { label: t('sasl-principal'), value: principal, place: 'mark:principal' } : { value: t('check-absent') };
  if (sasl === 'absent') return { ...identity, detail: t(certificate && principal ? 'sasl-absent-certificate' : 'sasl-absent') };
  if (sasl !== 'passed') return { value: t('check-in-progress') };
  return { ...identity, detail: t(mechanism === 'PLAIN' ? 'sasl-passed-plain' : 'sasl-passed', { mechanism: literal(mechanism ?? '') }) };
}

/**
 * @param {ClientChecks} client
 * @returns {Finding}
 */
function authorizerFinding(client) {
  const access = shownAccess(client);
  if (client.attempt.authorizer === 'absent') return { value: t('check-absent'), detail: t('authorizer-absent') };
  if (!access) return { detail: t('authorizer-pending') };
  const { api } = access;
  const detail = {
    super_user: t('authorizer-super-user', { principal: literal(client.attempt.principal ?? '') }),
    allow_acl: t('authorizer-allow-acl', { api }),
    default_allow: t('authorizer-default-allow'),
    deny_acl: t('authorizer-deny-acl', { api }),
    default_deny: t(client.rule_now === 'default_deny' ? 'authorizer-default-deny' : 'authorizer-denied-earlier', { api }),
  }[access.rule];
  return { label: t(access.is_allowed ? 'authorizer-allowed' : 'authorizer-denied'), value: accessName(access), detail: access.is_silent ? t('authorizer-silent', { api }) : detail };
}

/**
 * Lets a certificate's subject wrap between its parts.
 * @param {string} text
 */
const breakAfterCommas = (text) => text.split(',').flatMap((part, index) => (index > 0 ? [',', h('wbr', {}), part] : [part]));

/**
 * @param {Card} card
 * @param {boolean} isBrief Whether to leave out the explanation.
 */
function drawCard({ layer, check, finding }, isBrief) {
  const { label, value, place, detail, list } = check === 'not_reached' ? /** @type {Finding} */ ({ value: t('check-not-reached') }) : finding;
  return h('li', { class: `gate ${isBrief ? 'is-brief' : ''}`, 'data-check': check, 'data-place': places(`check:${layer}`, place, check === 'failed' && 'mark:failed') },
    h('header', {},
      h('span', { class: 'gate-result', role: 'img', 'aria-label': t(LABELS[check]) }),
      h('h4', {}, t(`check-${layer}`)), (layer === 'tls' || layer === 'sasl') && h('small', {}, t(`check-${layer}-purpose`))),
    list ?? [
      value && h('p', {}, label && h('small', {}, label), h('b', { translate: 'no', title: value }, breakAfterCommas(value))),
      detail && !isBrief && h('small', {}, withCode(detail)),
    ]);
}

/**
 * Whether a listener and its broker have a layer.
 * @param {Card['layer']} layer
 * @param {string} protocol
 * @param {BrokerListeners | undefined} broker
 */
const hasLayer = (layer, protocol, broker) =>
  ({ tls: protocol.endsWith('SSL'), sasl: protocol.startsWith('SASL'), authorizer: broker?.has_authorizer, identity: true })[layer];

/**
 * A step explains the checks that it points at and one that failed. It only names the listener's others.
 * @param {Card[]} cards
 * @param {(layer: Card['layer']) => boolean | undefined} isThere
 * @param {Focus | undefined} focus
 */
function drawCards(cards, isThere, focus) {
  if (!focus) return cards.map((card) => drawCard(card, false));
  const isSubject = (/** @type {Card} */ { layer, check, finding }) => check === 'failed' || focus.mentions(`check:${layer}`)
    || (isThere(layer) && focus.mentions(finding.place ?? '')) || (layer === 'authorizer' && focus.hasAcls);
  const drawn = cards.filter((card) => isSubject(card) || (isThere(card.layer) && !focus.hasAcls));
  return (drawn.length > 0 ? drawn : cards).map((card) => drawCard(card, drawn.length > 1 && !isSubject(card)));
}

/**
 * @param {string} node
 * @param {{ name: string, protocol: string, address: string } | undefined} listener
 * @param {Node[]} cards
 */
function frame(node, listener, cards) {
  const address = literal(`${listener?.name}://${listener?.address}`);
  const isNamed = listener && listener.name !== listener.protocol;
  return h('section', { class: 'gates' },
    h('header', {}, h('h3', {}, node),
      listener && h('small', {}, withCode(isNamed ? t('check-named-listener', { address, protocol: listener.protocol }) : t('check-listener', { address }))),
      listener?.protocol.endsWith('SSL') && h('small', { class: 'security-note' }, t('security-simulated'))),
    h('ol', {}, cards));
}

/**
 * The checks that a client met.
 * @param {ClientChecks} client
 * @param {BrokerListeners[]} brokers
 * @param {Focus | undefined} focus
 */
export function clientChecks(client, brokers, focus) {
  const { attempt } = client;
  const broker = brokers.find(({ id }) => id === attempt.node);
  const failed = () => failure(attempt, broker?.listeners.find(({ name }) => name === attempt.listener));
  // A step has no card for a missing SASL login, so the principal needs its own.
  const isIdentity = focus?.mentions('mark:principal') && !focus.mentions('check:sasl') && attempt.sasl === 'absent' && attempt.principal;
  const isAboutTls = focus && (focus.mentions('check:tls') || (attempt.protocol === 'SSL' && !broker?.has_authorizer && !isIdentity));
  const list = isAboutTls ? handshake(attempt) : undefined;
  /** @type {Card[]} */
  const cards = [
    { layer: 'tls', check: attempt.tls, finding: { ...(attempt.tls === 'failed' ? failed() : tlsFinding(attempt)), list } },
    isIdentity ? { layer: 'identity', check: attempt.client_certificate ? 'passed' : 'absent', finding: saslFinding(attempt) }
      : { layer: 'sasl', check: attempt.sasl, finding: attempt.sasl === 'failed' ? failed() : saslFinding(attempt) },
    { layer: 'authorizer', check: attempt.authorizer, finding: authorizerFinding(client) },
  ];
  return frame(t(broker ? 'check-broker' : 'check-controller', { id: String(attempt.node) }), { ...attempt, name: attempt.listener },
    drawCards(cards, (layer) => hasLayer(layer, attempt.protocol, broker), focus));
}

/**
 * The checks that await a client on a listener.
 * @param {BrokerListeners} broker
 * @param {Listener | undefined} listener
 * @param {Focus | undefined} focus
 */
export function idleChecks(broker, listener, focus) {
  const isThere = (/** @type {Card['layer']} */ layer) => hasLayer(layer, listener?.protocol ?? '', broker);
  /** @type {(layer: 'tls' | 'sasl' | 'authorizer') => Card} */
  const idle = (layer) => {
    if (!listener) return { layer, check: 'not_reached', finding: {} };
    if (isThere(layer)) return { layer, check: 'pending', finding: { value: t('check-waits-for-client') } };
    return { layer, check: 'absent', finding: { value: t('check-absent'), detail: t(`${layer}-absent`) } };
  };
  return frame(t('check-broker', { id: String(broker.id) }), listener, drawCards([idle('tls'), idle('sasl'), idle('authorizer')], isThere, focus));
}
