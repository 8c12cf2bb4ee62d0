// Resets a group's offsets for one topic, after a preview of how many records will be redelivered or skipped.
import { h, patch, verbatim } from '../shared/dom.js';
import { option } from '../shared/quote.js';
import { groupTool } from './commands.js';
import { dateTime, parseTime, truncate, visible } from './format.js';
import { t } from './messages.js';
import { empty, field, form, input, list, notice, options, segments } from './widgets.js';

/** @import { Bounds, GroupSummary } from '../types/lab.js' */
/** @import { Page, View } from './types.js' */
/** @typedef {{ name: string, bounds: Bounds | null, current: number | null, target: number | null }} Move */

/**
 * The offset that Kafka's tool will choose. It clamps the result to the log.
 * @param {string} way
 * @param {number} amount
 * @param {{ bounds: Bounds | null, current: number | null, atTime: number | null }} partition
 */
function target(way, amount, { bounds, current, atTime }) {
  if (!bounds) return null;
  const wanted = { earliest: bounds.start, latest: bounds.end, offset: amount, timestamp: atTime, shift: current === null ? null : current + amount }[way] ?? null;
  return wanted === null ? null : Math.max(bounds.start, Math.min(bounds.end, wanted));
}

/**
 * How far a partition moves; negative means backwards. Records that retention has deleted cannot be skipped any more.
 * @param {Move} move
 */
const distance = ({ bounds, current, target: to }) => (current === null || to === null ? 0 : to - Math.max(current, bounds?.start ?? 0));

/** @param {Move} move */
function previewRow(move) {
  const { name, bounds, current, target: to } = move;
  const count = Math.abs(distance(move));
  const isBack = distance(move) < 0;
  const effect = count > 0 ? h('span', { class: isBack ? 'warn' : 'bad' }, t(isBack ? 'reset-redelivered' : 'reset-skipped', { count }))
    : t(!bounds ? 'offline' : current === null ? 'reset-no-offset' : 'reset-no-change');
  /** @param {number} offset */
  const percent = (offset) => (bounds ? Math.max(0, Math.min(100, (100 * (offset - bounds.start)) / Math.max(1, bounds.end - bounds.start))) : 0);
  const [from, until] = [percent(current ?? to ?? 0), percent(to ?? 0)];
  const track = to !== null && h('span', { class: 'track', 'aria-hidden': 'true' },
    h('i', { class: isBack ? 'is-back' : 'is-forward', style: `inset-inline: ${Math.min(from, until)}% ${100 - Math.max(from, until)}%` }),
    h('b', { class: 'is-current', style: `inset-inline-start: ${from}%` }), h('b', { style: `inset-inline-start: ${until}%` }));
  return [verbatim(name), String(current ?? '–'), h('strong', {}, String(to ?? '–')), effect, track];
}

/**
 * @param {GroupSummary} group
 * @param {Move[]} moves
 */
function consequence({ id, kind, members }, moves) {
  const group = visible(truncate(id, 80));
  const skipped = moves.reduce((sum, move) => sum + Math.max(0, distance(move)), 0);
  const redelivered = moves.reduce((sum, move) => sum + Math.max(0, -distance(move)), 0);
  if (members > 0) return notice('refused', 'reset-active', { group, count: members });
  if (moves.some(({ bounds }) => !bounds)) return notice('refused', 'reset-offline');
  if (moves.some((move) => move.target === null)) return notice('refused', 'reset-no-shift');
  if (kind === 'share' && moves.some(({ current }) => current === null)) return notice('warning', 'reset-share');
  if (skipped > 0) return notice('loss', redelivered > 0 ? 'reset-both' : 'reset-skips', { group, count: skipped, redelivered });
  return redelivered > 0 ? notice('warning', 'reset-redelivers', { count: redelivered }) : undefined;
}

/**
 * @param {Page} page
 * @param {GroupSummary} initial
 * @returns {View}
 */
export function resetView(page, { id, kind }) {
  /** @type {('earliest' | 'latest' | 'timestamp' | 'offset' | 'shift')[]} */
  const ways = ['earliest', 'latest', 'timestamp'];
  if (kind !== 'share') ways.push('offset', 'shift');
  const way = segments(t('reset-to'), ways.map((each) => [each, t(`reset-${each}`)]));
  const topic = h('select', { translate: 'no' });
  const time = input({ value: dateTime(page.cluster.wall_ms - 60_000).slice(0, 19), class: 'is-time' });
  const [offset, shift] = [input({ type: 'number', min: 0, value: 0, required: true, class: 'is-short' }), input({ type: 'number', value: -1, required: true, class: 'is-short' })];
  const fields = { timestamp: field(t('timestamp-utc'), time), offset: field(t('offset'), offset), shift: field(t('reset-shift-amount'), shift) };
  const preview = h('div', { class: 'scrolls', tabindex: 0, role: 'group', 'aria-label': t('preview') });
  const label = t('tab-reset');
  let edits = 0;
  const update = async () => {
    const { cluster } = page;
    const [group, chosen, edit] = [/** @type {GroupSummary} */ (cluster.groups.find((each) => each.id === id)), way.value(), edits];
    const own = Object.keys(group.topics);
    patch(topic, options((own.length > 0 ? own : cluster.topics.filter((each) => !each.is_internal).map((each) => each.name)).map((each) => [each, each])));
    for (const [name, node] of Object.entries(fields)) node.hidden = name !== chosen;
    const [name, timestamp, number] = [topic.value, parseTime(time.value, cluster.wall_ms), chosen === 'shift' ? shift : offset];
    if (!name) return patch(preview, empty(t('no-topics')));
    if (chosen === 'timestamp' && timestamp === undefined) return page.show({ command: [], label, notice: notice('invalid', 'timestamp-invalid') });
    if (['offset', 'shift'].includes(chosen) && !number.validity.valid) return page.show({ command: [], label, notice: notice('invalid', 'number-invalid') });
    const [partitions, { offsets }, atTime] = await Promise.all([
      page.query('topic', { name }), page.query('group', { id }), page.query('offsets', { topic: name, timestamp: timestamp ?? 0 }),
    ]);
    if (edit !== edits) return undefined;
    // kafka-streams-groups.sh resets nothing if one of the partitions has no committed offset.
    const committed = offsets.filter((each) => each.topic === name && each.committed !== null).map((each) => each.partition);
    const isStreams = kind === 'streams';
    if (isStreams && committed.length === 0) {
      patch(preview, empty(t('no-offsets')));
      return page.show({ command: [], label });
    }
    const scope = isStreams ? option('input-topic', `${name}:${committed.join(',')}`) : option('topic', name);
    const moves = partitions.filter(({ partition }) => !isStreams || committed.includes(partition)).map(({ partition, bounds }) => {
      const current = offsets.find((each) => each.topic === name && each.partition === partition)?.committed ?? null;
      return { name: `${name}-${partition}`, bounds, current, target: target(chosen, Number(number.value), { bounds, current, atTime: atTime[partition] }) };
    });
    patch(preview, list([t('partition'), t('current-offset'), t('new-offset'), t('effect'), ''], moves.map(previewRow), 'has-plot'));
    const to = { timestamp: `--to-datetime ${dateTime(timestamp ?? 0)}`, offset: `--to-offset ${Number(offset.value)}`, shift: `--shift-by ${Number(shift.value)}` };
    const command = groupTool(cluster, group, scope, '--reset-offsets', Reflect.get(to, chosen) ?? `--to-${chosen}`, '--execute');
    return page.show({ command, label, notice: consequence(group, moves) });
  };
  const controls = form(page, 'filters', field(t('topic'), topic), way.node, Object.values(fields));
  // The previous command must not run while the new preview is computed.
  controls.addEventListener('input', () => {
    edits += 1;
    page.show({ command: [], label });
  }, { capture: true });
  return { nodes: [controls, preview], update, close: () => { edits += 1; } };
}
