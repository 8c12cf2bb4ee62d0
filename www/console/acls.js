// The list of ACLs, and the form that adds some.
import { h, patch, verbatim } from '../shared/dom.js';
import { option } from '../shared/quote.js';
import { acls, aclResource, tool } from './commands.js';
import { truncate, visible } from './format.js';
import { t } from './messages.js';
import { actionButton, empty, field, form, input, list, notice, options, tabs } from './widgets.js';

/** @import { Acl, AclList } from '../types/lab.js' */
/** @import { Notice, Page, View } from './types.js' */

const MAX_NAME_LENGTH = 80;

/** @param {string} text */
export const shortName = (text) => visible(truncate(text, MAX_NAME_LENGTH));

/**
 * The title and the tabs of the section.
 * @param {Page} page
 * @param {string} tab
 * @param {HTMLElement} button
 */
export const securityHeader = (page, tab, button) => [
  h('header', { class: 'title' }, h('h2', {}, t('section-security')), button),
  h('div', { class: 'tabs' }, tabs(page, [], tab, [['acls', t('acls')], ['users', t('users')]])),
];

/** @param {Acl} acl */
function resource({ resource_type: type, name, is_prefixed: isPrefixed }) {
  const badge = isPrefixed ? t('acl-prefix') : name === '*' && t('acl-all');
  return [h('span', { class: 'muted' }, type), ' ', h('code', {}, shortName(name)), badge && [' ', h('span', { class: 'badge' }, badge)]].flat();
}

/**
 * @param {Page} page
 * @param {Acl} acl
 */
function row(page, acl) {
  const { principal, operation, host, is_allow: isAllow } = acl;
  const values = { principal: shortName(principal), operation, type: acl.resource_type, name: shortName(acl.name) };
  const removal = {
    command: acls(page.cluster, '--remove --force', acl), label: t('acl-remove'),
    notice: notice('warning', isAllow ? 'acl-allow-removal' : 'acl-deny-removal', values),
  };
  return [
    verbatim(values.principal), h('span', { class: isAllow ? 'good' : 'bad' }, t(isAllow ? 'acl-allow' : 'acl-deny')), operation, resource(acl),
    h('span', { class: host === '*' && 'is-any' }, verbatim(shortName(host))), actionButton(page, t('remove'), removal, 'quiet'),
  ];
}

/**
 * @param {Page} page
 * @param {AclList} result
 */
function listing(page, { acls: shown, matches, total, authorizer }) {
  const rules = authorizer && h('p', { class: 'muted' }, t(authorizer.is_open ? 'acl-default-allow' : 'acl-default-deny'), ' ',
    authorizer.super_users.length > 0 && t('acl-super-users', { names: shortName(authorizer.super_users.join(', ')) }));
  if (shown.length === 0) return [rules, total > 0 ? empty(t('no-acl-matches')) : empty(t('no-acls'), t('no-acls-text'))];
  const columns = [t('acl-principal'), t('acl-permission'), t('acl-operation'), t('acl-resource'), t('acl-host'), ''];
  return [
    rules, list(columns, shown.map((acl) => row(page, acl)), 'is-acls'),
    matches > shown.length && h('p', { class: 'muted' }, t('and-more', { count: matches - shown.length })),
  ];
}

/**
 * @param {Page} page
 * @param {AclList} result
 */
const noAuthorizer = ({ canRewind: isLab }, { authorizer_class: name }) =>
  empty(t('no-authorizer'), isLab ? t('no-authorizer-text', { name }) : t('no-authorizer-served'));

/**
 * @param {Page} page
 * @param {string} [selected] A principal to filter by.
 * @returns {View}
 */
export function aclsView(page, selected = '') {
  const principal = input({ type: 'search', list: 'principals', placeholder: t('acl-any'), value: selected, class: 'is-long' });
  const principals = h('datalist', { id: 'principals' });
  const type = h('select', {}, options([['', t('acl-any')], ...['Topic', 'Group', 'Cluster', 'TransactionalId'].map(same)]));
  const name = input({ type: 'search', placeholder: t('acl-any'), title: t('acl-name-filter') });
  const [nameField, count, body] = [field(t('name'), name), h('span', { class: 'muted' }), h('div')];
  const filters = form(page, 'filters', field(t('acl-principal'), principal), principals, field(t('acl-resource-type'), type), nameField, count);
  const add = h('button', { class: 'button is-main', hidden: true, onclick: () => page.go('add-acl') }, t('acl-add'));
  filters.hidden = true;
  const update = async () => {
    nameField.hidden = type.value === '' || type.value === 'Cluster';
    const filter = { principal: toPrincipal(principal.value), resource_type: type.value, name: nameField.hidden ? '' : name.value };
    const result = await page.query('acls', filter);
    if (!body.isConnected) return;
    filters.hidden = !result.authorizer || result.total === 0;
    add.hidden = !result.authorizer;
    patch(principals, result.principals.map((value) => h('option', { value })));
    patch(count, t('n-of-m', { n: result.matches, m: result.total }));
    patch(body, result.authorizer ? listing(page, result) : noAuthorizer(page, result));
    const isNamed = filter.name !== '' || type.value === 'Cluster';
    page.show({
      command: tool(page.cluster, 'acls', '--list', filter.principal && option('principal', filter.principal),
        isNamed && aclResource(type.value, filter.name), filter.name && '--resource-pattern-type match'),
    });
  };
  return { nodes: [...securityHeader(page, 'acls', add), h('div', { class: 'scrolls' }, filters, body)], update };
}

/**
 * @param {string} value
 * @returns {[string, string]}
 */
function same(value) {
  return [value, value];
}

/**
 * A name without a type is a user's.
 * @param {string} text
 */
function toPrincipal(text) {
  const name = text.trim();
  return name === '' || name.includes(':') ? name : `User:${name}`;
}

/**
 * What adding an ACL does besides the obvious.
 * @param {Acl} acl
 * @param {AclList} existing The ACLs that already apply to its resource.
 * @returns {Notice | undefined}
 */
function additionNotice(acl, { authorizer, matches }) {
  if (!authorizer) return notice('refused', 'acl-needs-authorizer');
  if (/[^*]\*|\*./.test(acl.name) || (acl.is_prefixed && acl.name === '*')) return notice('warning', 'acl-star');
  if (authorizer.is_open && matches === 0) return notice('warning', 'acl-closes');
  return authorizer.super_users.includes(acl.principal) ? notice('warning', 'acl-super-user', { principal: shortName(acl.principal) }) : undefined;
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function addAclView(page) {
  const principal = input({ 'data-autofocus': true, placeholder: 'User:shop' });
  const role = h('select', {}, options([['Allow', t('acl-role-allow')], ['Deny', t('acl-role-deny')], ['producer', t('acl-role-producer')], ['consumer', t('acl-role-consumer')]]));
  const type = h('select', {}, options(['Topic', 'Group', 'Cluster', 'TransactionalId'].map(same)));
  const [operation, name, group, host] = [h('select'), input(), input(), input({ placeholder: t('acl-any') })];
  const pattern = h('select', {}, options([['literal', t('acl-literal')], ['prefixed', t('acl-prefixed')]]));
  const fields = {
    type: field(t('acl-resource-type'), type), operation: field(t('acl-operation'), operation), name: field(t('acl-resource-name'), name, t('acl-name-hint')),
    group: field(t('acl-group'), group), pattern: field(t('acl-pattern-type'), pattern),
  };
  const update = async () => {
    const isRole = role.value === 'producer' || role.value === 'consumer';
    const resourceType = isRole ? 'Topic' : type.value;
    const isCluster = resourceType === 'Cluster';
    fields.type.hidden = fields.operation.hidden = isRole;
    fields.name.hidden = fields.pattern.hidden = isCluster;
    fields.group.hidden = role.value !== 'consumer';
    const existing = await page.query('acls', { principal: '', resource_type: resourceType, name: isCluster ? '' : name.value.trim() });
    if (!operation.isConnected) return;
    patch(operation, options(existing.operations.map(same)));
    const acl = {
      principal: toPrincipal(principal.value) || 'User:NAME', is_allow: role.value !== 'Deny', operation: isRole ? '' : operation.value, host: host.value.trim() || '*',
      resource_type: resourceType, name: isCluster ? '' : name.value.trim() || 'NAME', is_prefixed: !isCluster && pattern.value === 'prefixed',
    };
    const isComplete = principal.value.trim() && (isCluster || name.value.trim()) && (fields.group.hidden || group.value.trim());
    page.show({
      command: acls(page.cluster, '--add', acl, isRole && `--${role.value}`, !fields.group.hidden && option('group', group.value.trim() || 'GROUP')),
      label: t('acl-add'), notice: isComplete ? additionNotice(acl, existing) : notice('invalid', 'acl-incomplete'), onSuccess: () => page.go('acls'),
    });
  };
  const sheet = form(page, 'sheet scrolls', h('h2', {}, t('acl-add')), field(t('acl-principal'), principal, t('acl-principal-hint')), field(t('acl-access'), role),
    fields.type, fields.operation, fields.name, fields.group, fields.pattern, field(t('acl-host'), host, t('acl-host-hint')));
  return { nodes: [sheet], update };
}
