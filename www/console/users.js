// The users that the cluster knows, and the form that sets a SCRAM password. No query returns a password or a key.
import { h, patch, verbatim } from '../shared/dom.js';
import { option } from '../shared/quote.js';
import { securityHeader, shortName } from './acls.js';
import { configs, deleteConfig, tool } from './commands.js';
import { number, readable } from './format.js';
import { t } from './messages.js';
import { actionButton, empty, field, form, input, limitedList, link, notice, options } from './widgets.js';

/** @import { User } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */

/**
 * @param {Page} page
 * @param {User} user
 */
function credentials(page, { name, has_plain: hasPlain, scram }) {
  if (!hasPlain && scram.length === 0) return h('span', { class: 'muted' }, t('user-no-credentials'));
  return [
    hasPlain && h('div', { title: t('user-plain') }, 'PLAIN'),
    scram.map(([mechanism, iterations]) => h('div', { class: 'credential' }, h('span', { title: t('user-iterations', { count: iterations }) }, mechanism),
      actionButton(page, t('remove'), {
        command: configs(page.cluster, [['users', name]], ...deleteConfig(mechanism)), label: t('user-remove'),
        notice: notice('loss', 'user-removal', { name: shortName(name), mechanism }),
      }, 'quiet'))),
  ];
}

/**
 * The quotas of the user as a whole, without those for one of its client IDs.
 * @param {Page} page
 * @param {User} user
 */
function quotas({ cluster }, { name }) {
  const own = cluster.quotas.find(({ entity }) => entity.length === 1 && entity[0][0] === 'user' && entity[0][1] === name);
  return Object.entries(own?.values ?? {}).map(([key, value]) => {
    const size = readable(key, String(value));
    return h('div', {}, h('code', {}, key), ' ', size ? t('per-second', { amount: size }) : number(value));
  });
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function usersView(page) {
  const search = input({ type: 'search', placeholder: t('search-by-name'), 'aria-label': t('search-users') });
  const [filters, body] = [form(page, 'filters', search), h('div')];
  /** @param {User} user */
  const cells = (user) => [
    [verbatim(shortName(user.name)), ' ', user.is_super_user && h('span', { class: 'badge is-own' }, t('super-user'))], credentials(page, user),
    user.acls > 0 ? link(page, ['acls', `User:${user.name}`], t('acl-count', { count: user.acls })) : t('acl-count', { count: 0 }), quotas(page, user),
  ];
  const update = async () => {
    page.show({ command: tool(page.cluster, 'configs', '--entity-type users', '--describe') });
    const all = await page.query('users', {});
    const text = search.value.trim().toLowerCase();
    const shown = all.filter(({ name }) => name.toLowerCase().includes(text));
    filters.hidden = all.length === 0;
    const nothing = all.length > 0 ? empty(t('no-user-matches')) : empty(t('no-users'), t('no-users-text'));
    patch(body, shown.length === 0 ? nothing : limitedList([t('user'), t('user-credentials'), t('acls'), t('section-quotas')], shown, cells, 'is-users'));
  };
  const set = h('button', { class: 'button is-main', onclick: () => page.go('set-password') }, t('user-set'));
  return { nodes: [...securityHeader(page, 'users', set), h('div', { class: 'scrolls' }, filters, body)], update };
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function setPasswordView(page) {
  const [name, password] = [input({ 'data-autofocus': true }), input()];
  const mechanism = h('select', {}, options([['SCRAM-SHA-512', 'SCRAM-SHA-512'], ['SCRAM-SHA-256', 'SCRAM-SHA-256']]));
  const update = () => {
    const user = name.value.trim();
    // `kafka-configs.sh` splits the value at these characters and trims it.
    const problem = /[,=[\]]|^\s|\s$/.test(password.value) ? notice('invalid', 'user-password-invalid') : undefined;
    page.show({
      command: configs(page.cluster, [['users', user || 'NAME']], '--alter', option('add-config', `${mechanism.value}=[password=${password.value || 'PASSWORD'}]`)),
      label: t('user-set'), notice: user && password.value ? problem : notice('invalid', 'user-incomplete'), onSuccess: () => page.go('users'),
    });
  };
  const sheet = form(page, 'sheet scrolls', h('h2', {}, t('user-set')), field(t('user'), name, t('user-name-hint')),
    field(t('user-password'), password, t('user-password-hint')), field(t('user-mechanism'), mechanism, t('user-mechanism-hint')));
  return { nodes: [sheet], update };
}
