// The names and formatted messages that the parts of the scene `security` share.
import { t } from '../services/messages.js';
import { h } from '../shared/dom.js';

/** @import { Access, Attempt, ClientChecks } from '../types/view.js' */

/**
 * Protects the backticks in a user's text from `withCode`.
 * @param {string} text
 */
export const literal = (text) => text.replaceAll('`', '\0');

/**
 * Shows the parts of a message between backticks as code.
 * @param {string} message
 */
export const withCode = (message) =>
  message.split('`').map((part) => part.replaceAll('\0', '`')).map((part, index) => (index % 2 ? h('code', {}, part) : part));

/**
 * An operation with its resource, such as "Describe group invoices".
 * @param {Access} access
 */
export function accessName({ operation, resource_type: type, name }) {
  if (type === 'Cluster') return t('authorizer-access-cluster', { operation });
  return t('authorizer-access', { operation, type: type === 'TransactionalId' ? 'transactional ID' : type.toLowerCase(), name });
}

/** @param {ClientChecks} client */
export function clientKind({ is_producer: isProducer, is_consumer: isConsumer }) {
  if (isProducer && isConsumer) return t('security-application');
  return t(isProducer ? 'producer' : isConsumer ? 'consumer' : 'security-client');
}

/**
 * @param {number} pid
 * @param {number | null | undefined} terminal
 */
export const whereItRuns = (pid, terminal) =>
  (typeof terminal === 'number' ? t('security-terminal', { number: terminal + 1 }) : t('security-process', { pid: String(pid) }));

/** @param {Attempt} attempt */
export const hasFailed = ({ tls, sasl, authorizer }) => [tls, sasl, authorizer].includes('failed');

/**
 * The access that the scene shows.
 * @param {ClientChecks | undefined} client
 */
export const shownAccess = (client) => (client && client.shown !== null ? client.attempt.accesses[client.shown] : undefined);

/** @param {Attempt} attempt */
export const hostOf = ({ address }) => address.replace(/:\d+$/, '');
