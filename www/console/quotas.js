// Client quotas: the ones that are set, and a form that sets one.
import { h, patch, verbatim } from '../shared/dom.js';
import { configs, deleteConfig, setConfig, tool } from './commands.js';
import { number, readable, truncate, visible } from './format.js';
import { t } from './messages.js';
import { actionButton, empty, field, form, input, list, notice, options } from './widgets.js';

/** @import { Page, QuotaEntity, View } from './types.js' */

const QUOTAS = /** @type {const} */ (['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate']);
/** @type {Record<string, string>} The names of the entity types in `kafka-configs.sh`. */
const ENTITY_TYPES = { 'client-id': 'clients', user: 'users', ip: 'ips' };

/**
 * @param {Page} page
 * @param {import('../types/lab.js').Quota} quota
 */
function rows(page, { entity, values }) {
  const name = entity.map(([type, each]) => `${type} ${each === null ? t('quota-default') : visible(truncate(each, 80))}`).join(', ');
  const selector = /** @type {QuotaEntity} */ (entity.map(([type, each]) => [ENTITY_TYPES[type] ?? type, each]));
  return Object.entries(values).map(([key, value]) => {
    const size = readable(key, String(value));
    const removal = { command: configs(page.cluster, selector, ...deleteConfig(key)), label: t('quota-remove'), notice: notice('warning', 'quota-removal', { key, name }) };
    return [verbatim(name), h('code', {}, key), size ? t('per-second', { amount: size }) : number(value), actionButton(page, t('remove'), removal, 'quiet')];
  });
}

/**
 * @param {Page} page
 * @returns {View}
 */
export function quotasView(page) {
  const type = h('select', {}, options([['clients', t('client-id')], ['users', t('user')]]));
  const name = input({ placeholder: t('quota-default') });
  const key = h('select', { translate: 'no' }, options(QUOTAS.map((each) => [each, each])));
  const limit = input({ type: 'number', min: 1, placeholder: 1_048_576 });
  const [table, meaning] = [h('div'), h('p', { class: 'muted' })];
  const update = () => {
    const { cluster } = page;
    const all = cluster.quotas.flatMap((quota) => rows(page, quota));
    patch(table, all.length > 0 ? list([t('quota-entity'), t('quota'), t('quota-limit'), ''], all) : empty(t('no-quotas'), t('no-quotas-text')));
    patch(meaning, t(`quota-${QUOTAS[key.selectedIndex]}`));
    if (limit.value === '') return page.show({ command: tool(cluster, 'configs', `--entity-type ${type.value}`, '--describe') });
    return page.show({
      command: configs(cluster, [[type.value, name.value || null]], ...setConfig(key.value, limit.value)), label: t('quota-set'),
      notice: limit.validity.valid ? undefined : notice('invalid', 'number-invalid'), onSuccess: () => { limit.value = ''; },
    });
  };
  const editor = form(page, 'filters', field(t('quota-entity'), type), field(t('name'), name), field(t('quota'), key), field(t('quota-limit'), limit));
  return { nodes: [h('header', { class: 'title' }, h('h2', {}, t('section-quotas'))), h('div', { class: 'scrolls' }, editor, meaning, table)], update };
}
