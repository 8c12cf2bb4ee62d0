// What each side checked in a TLS handshake, for a step that is about it.
import { verdict } from '../services/format.js';
import { t } from '../services/messages.js';
import { h } from '../shared/dom.js';
import { hostOf, literal, withCode } from './text.js';

/** @import { Attempt } from '../types/view.js' */

const EXPLAINED = ['untrusted_issuer', 'host_name_mismatch', 'missing_client_certificate', 'rejected_client_certificate'];

/**
 * @param {'good' | 'bad' | 'neutral'} tone
 * @param {string} label
 * @param {string} value
 * @param {string} note
 */
const row = (tone, label, value, note) => h('li', { class: `is-${tone}` },
  verdict(tone), h('span', {}, label), h('b', {}, value), h('small', {}, withCode(note)));

/** @param {Attempt} attempt */
function clientRow({ failure, client_certificate: certificate }) {
  const label = t('tls-client-certificate');
  if (failure === 'missing_client_certificate') return row('bad', label, t('failure-none-sent'), t('handshake-required'));
  if (failure === 'rejected_client_certificate') return row('bad', label, certificate?.subject ?? '', t('failure-rejected-certificate'));
  return certificate && row('good', label, certificate.subject, t('handshake-accepted'));
}

/**
 * The list of checks, unless the handshake failed for a reason that it does not have.
 * @param {Attempt} attempt
 */
export function handshake(attempt) {
  const { tls, failure, skipped_check: skipped, server_certificate: server } = attempt;
  if (!server || !(tls === 'passed' || EXPLAINED.includes(failure ?? ''))) return undefined;
  const [isUntrusted, unchecked] = [failure === 'untrusted_issuer', t('handshake-unchecked')];
  const issuer = (/** @type {Parameters<typeof row>[0]} */ tone, /** @type {string} */ note) => row(tone, t('handshake-issuer'), server.issuer.split(',')[0], note);
  const names = server.names.includes(hostOf(attempt)) ? hostOf(attempt) : server.names.join(', ');
  const host = (/** @type {Parameters<typeof row>[0]} */ tone, /** @type {string} */ note) => row(tone, t('handshake-host'), names || t('handshake-no-host'), note);
  return h('ul', { class: 'handshake' },
    skipped === 'certificate' ? issuer('neutral', unchecked) : isUntrusted ? issuer('bad', t('handshake-untrusted')) : issuer('good', t('handshake-trusted')),
    skipped || isUntrusted ? host('neutral', unchecked)
      : host(failure === 'host_name_mismatch' ? 'bad' : 'good', t('handshake-connected', { host: literal(hostOf(attempt)) })),
    clientRow(attempt));
}
