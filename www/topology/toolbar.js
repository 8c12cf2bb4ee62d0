// What surrounds both scenes: the instances with their controls, the summary and the legend.
import { actorChip } from '../scene/actors.js';
import { simpleName, toggle } from '../scene/element.js';
import { h } from '../shared/dom.js';
import { owners, taskStatus } from './application.js';
import { t } from './messages.js';

/** @import { TaskRow } from '../types/view.js' */
/** @import { Application, Command, Context, Instance, Snapshot } from './types.js' */

/** The class of each mark and its label. */
const LEGEND = /** @type {const} */ ([
  ['has-key', 'legend-key'], ['is-unrestored', 'legend-unrestored'], ['is-unprocessed', 'legend-waiting'],
  ['is-uncommitted', 'legend-uncommitted'], ['is-aborted', 'legend-aborted'], ['is-cached', 'legend-cached'],
  ['is-stream-time', 'legend-stream-time'], ['is-session-gap', 'window-gap'], ['is-grace', 'window-grace'],
  ['is-dropped', 'legend-dropped'], ['is-axis-break', 'legend-break'],
]);

/** The marks that have a label where they are drawn. A lesson's legend leaves them out. */
const LABELLED = ['has-key', 'is-stream-time', 'is-session-gap', 'is-grace', 'is-dropped'];

/**
 * The legend of the marks that a scene contains.
 * @param {Snapshot} snapshot
 * @param {Element} scene
 */
export const legend = (snapshot, scene) => h('ul', { class: 'streams-legend', 'aria-label': t('legend') },
  LEGEND.filter(([mark]) => (snapshot.has_controls || !LABELLED.includes(mark)) && scene.querySelector(`.${mark}`))
    .map(([mark, label]) => h('li', {}, h('i', { class: mark }), t(label))));

/**
 * The chip of the actor that an instance plays, or else its letter.
 * @param {Instance} instance
 */
export const flag = ({ letter, name, actor }) => (actor ? actorChip(actor) : h('span', { translate: 'no', class: 'flag', title: name }, letter));

/** @param {Instance} instance */
export const stateText = ({ status, is_killed: isKilled, error }) => [t(isKilled ? 'state-killed' : `state-${status}`), error && `: ${simpleName(error)}`];

/**
 * @param {Context} cx
 * @param {Instance} instance
 */
function instanceChip(cx, instance) {
  const { pid, letter, name, status, actor } = instance;
  const isInert = instance.has_exited || cx.snapshot.is_comparison;
  /** @type {(action: string, command: Command) => HTMLElement} */
  const control = (action, command) => h('button', {
    type: 'button', class: 'button is-quiet', 'aria-label': t('instance-action', { action, letter }), onclick: () => cx.send(command),
  }, action);
  return h('li', { class: 'instance', 'data-status': status, 'data-place': actor?.place },
    h('button', {
      type: 'button', class: 'instance-name', disabled: isInert, title: t('instance-details', { letter, name }), onclick: () => cx.send({ inspect_process: pid }),
    }, flag(instance), !actor && h('span', { translate: 'no', class: 'aside' }, name)),
    h('span', { class: status === 'running' ? 'sr' : 'scene-state' }, stateText(instance)),
    !isInert && cx.snapshot.has_controls && [
      instance.is_paused ? control(t('instance-resume'), { run: `kill -CONT ${pid}` }) : control(t('instance-pause'), { run: `kill -STOP ${pid}` }),
      control(t('instance-kill'), { kill: pid }),
    ]);
}

/**
 * The application's instances, after a choice of application if several are running.
 * @param {Context} cx
 * @param {Application} application
 */
export function instanceList(cx, application) {
  const ids = [...new Set([...cx.snapshot.instances.map((instance) => instance.application_id), application.id])];
  const letter = (/** @type {Instance} */ instance) => instance.actor?.letter ?? instance.letter;
  const instances = [...application.instances].sort((a, b) => letter(a).localeCompare(letter(b)));
  return [
    h('div', { class: 'scene-choice', role: 'group', 'aria-label': t('applications') },
      cx.snapshot.has_controls && ids.length > 1 && ids.map((id) => toggle(id, id === application.id, () => cx.choose({ application: id })))),
    h('ul', { class: 'instances', 'aria-label': t('instances', { application: application.id }) }, instances.map((instance) => instanceChip(cx, instance))),
  ];
}

/**
 * The tasks' dropped records. The metric counts a late record once for each closed hopping window, so it is then shown by name.
 * @param {TaskRow[]} tasks
 */
export function dropped(tasks) {
  const count = tasks.reduce((sum, task) => sum + task.dropped, 0);
  const isHopping = tasks.some(({ windows }) => windows && 'time' in windows.kind && windows.kind.time.advance_ms < windows.kind.time.size_ms);
  return count > 0 && h('b', { class: 'bad' }, t(isHopping ? 'summary-drop-metric' : 'summary-dropped', { count }));
}

/**
 * The totals for the diagram's header.
 * @param {Snapshot} snapshot
 * @param {Application | undefined} application
 * @param {string} scene
 */
export function summary(snapshot, application, scene) {
  const tasks = application ? owners(snapshot, application) : [];
  const having = (/** @type {string[]} */ ...statuses) => tasks.filter((owner) => statuses.includes(taskStatus(owner))).length;
  const processed = tasks.reduce((sum, owner) => sum + (owner?.task.processed ?? 0), 0);
  /** @type {(name: 'running' | 'restoring' | 'stalled' | 'processed', count: number, tone: string) => HTMLElement | false} */
  const part = (name, count, tone) => count > 0 && h('span', { class: tone }, t(`summary-${name}`, { count }));
  return [
    h('span', {}, t('summary-instances', { count: application?.instances.filter((instance) => !instance.has_exited).length ?? 0 })),
    scene === 'windows' ? part('processed', processed, 'told') : part('running', having('running'), 'told'),
    part('restoring', having('restoring'), 'waits'),
    part('stalled', having('paused', 'unassigned'), 'waits'),
    dropped(tasks.flatMap((owner) => owner?.task ?? [])),
  ];
}
