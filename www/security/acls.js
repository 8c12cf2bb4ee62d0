// The table of ACLs. Each row says why it does or does not match the request, and a dashed row is the ACL to add.
import { places } from '../services/format.js';
import { t } from '../services/messages.js';
import { h } from '../shared/dom.js';
import { accessName, literal, shownAccess, withCode } from './text.js';

/** @import { Access, AclMatch, AclRow, ClientChecks, SecurityView } from '../types/view.js' */
/** @import { Focus } from './focus.js' */
/** @typedef {{ text: string, tone?: 'allows' | 'denies' | 'missing', place?: string }} Verdict */

/** The ACL to add follows the closest ones, so that it stays in view in a long table. */
const MAX_ROWS_ABOVE_MISSING = 3;
const COLUMNS = /** @type {const} */ (['acl-principal', 'acl-permission', 'acl-operation', 'acl-resource', 'acl-host']);

/** @param {ClientChecks} client */
const isAllowedNow = ({ rule_now: rule }) => rule !== 'deny_acl' && rule !== 'default_deny';

/**
 * The operation and the host matter only in an ACL for this principal and resource.
 * @param {AclMatch['differences']} differences
 */
function difference(differences) {
  const [principal, resource, operation, host] = /** @type {const} */ (['principal', 'resource', 'operation', 'host']).map((part) => differences.includes(part));
  if (principal) return t(resource ? 'acl-different-principal-resource' : 'acl-different-principal');
  if (resource) return t('acl-different-resource');
  return t(operation ? (host ? 'acl-different-operation-host' : 'acl-different-operation') : 'acl-different-host');
}

/**
 * @param {AclMatch} row
 * @param {ClientChecks} client
 * @param {Access} access
 * @returns {Verdict}
 */
function verdictOf({ acl, differences, allowed }, client, access) {
  if (differences.length > 0) {
    const other = access.is_allowed && allowed !== null && client.attempt.accesses[allowed];
    return other ? { text: t('acl-allowed-other', { access: accessName(other) }), tone: 'allows' } : { text: difference(differences) };
  }
  const place = 'mark:matching-acl';
  if (acl.is_deny) return { text: t(access.is_allowed ? 'acl-denies-now' : 'acl-denies'), tone: 'denies', place };
  if (!isAllowedNow(client)) return { text: t('acl-overruled') };
  return { text: t(access.is_allowed ? 'acl-allows' : 'acl-allows-now'), tone: 'allows', place };
}

/**
 * @param {AclRow} acl
 * @param {Verdict} [verdict]
 * @param {string} [requested] The request's operation.
 */
function row(acl, verdict, requested) {
  const isImplied = verdict?.place && requested && ![requested, 'All'].includes(acl.operation);
  const resource = acl.resource_type === 'Cluster' && !acl.is_prefixed && acl.name === 'kafka-cluster'
    ? acl.resource_type : withCode(t(acl.is_prefixed ? 'acl-prefixed' : 'acl-literal', { type: acl.resource_type, name: literal(acl.name) }));
  const place = places(verdict?.tone !== 'missing' && `acl:${acl.principal.replace(/^User:/, '')}`, verdict?.place);
  return h('tr', { class: verdict?.tone && `is-${verdict.tone}`, 'data-place': place },
    h('td', { class: 'acl-name' }, h('code', {}, acl.principal)),
    h('td', {}, t(acl.is_deny ? 'acl-deny' : 'acl-allow')),
    h('td', {}, acl.operation, isImplied && [' ', h('small', {}, t('acl-implies', { operation: requested }))]),
    h('td', { class: 'acl-name' }, resource),
    h('td', { class: acl.host === '*' ? 'acl-host acl-any-host' : 'acl-host' }, h('code', {}, acl.host)),
    verdict && h('td', { class: 'acl-verdict' }, verdict.text));
}

/**
 * The sentence below the table.
 * @param {ClientChecks} client
 * @param {Access} access
 * @param {AclRow | null} missing
 */
function advice(client, access, missing) {
  if (access.is_allowed !== isAllowedNow(client)) return t(access.is_allowed ? 'advice-denied-now' : 'advice-allowed-now');
  if (client.rule_now === 'deny_acl') return t('advice-deny');
  if (access.is_silent) return t('advice-silent');
  if (missing?.resource_type === 'Topic' && access.api === 'InitProducerId') return t('advice-idempotence');
  if (!missing || missing.operation === access.operation) return undefined;
  if (missing.resource_type === 'Group') return missing.operation === 'Read' && client.is_consumer && t('advice-group');
  if (missing.resource_type === 'TransactionalId') return t('advice-transactional');
  return t(missing.operation === 'Read' ? 'advice-consumer' : 'advice-producer');
}

/**
 * @param {SecurityView} view
 * @param {ClientChecks | undefined} client
 * @param {boolean} hidesSolution
 * @param {Focus | undefined} focus
 */
export function aclTable(view, client, hidesSolution, focus) {
  // The authorizer does not read a super user's ACLs.
  const access = client?.rule_now === 'super_user' ? undefined : shownAccess(client);
  const missing = client && !hidesSolution && (!focus || focus.mentions('mark:missing-acl')) ? client.missing : null;
  const rows = client && access ? client.acls.map((match) => row(match.acl, verdictOf(match, client, access), access.operation)) : view.acls.map((acl) => row(acl));
  const [total, more] = [view.acl_count, view.acl_count - rows.length];
  if (missing) rows.splice(MAX_ROWS_ABOVE_MISSING, 0, row(missing, { text: t('acl-missing'), tone: 'missing', place: 'mark:missing-acl' }, access?.operation));
  const count = client && access ? t('acls-matching', { count: client.matching_acls, total }) : t('acls-count', { count: total });
  // A step has its own advice.
  const notes = [client && access && !focus && advice(client, access, missing), more > 0 && t('acls-more', { count: more })];
  const heads = [...COLUMNS, ...(access ? /** @type {const} */ (['acl-match']) : [])];
  return h('section', { class: 'acls', 'data-place': 'mark:acls' },
    h('header', {}, h('h3', {}, t('acls')), h('small', {}, total === 0 ? t('acls-none') : count)),
    rows.length > 0 && h('table', { 'aria-label': t('acls') },
      h('thead', {}, h('tr', {}, heads.map((head) => h('th', { scope: 'col', class: head }, t(head))))),
      h('tbody', {}, rows)),
    notes.some(Boolean) && h('footer', {}, notes.map((note) => note && h('p', {}, withCode(note)))));
}
