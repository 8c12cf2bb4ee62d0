// Groups instances into applications, and finds the owner of each task.
import { actorOf } from '../scene/actors.js';
import { simpleName } from '../scene/element.js';
import { lettersOf } from './letters.js';
import { t } from './messages.js';

/** @import { StreamsInstance, SubtopologyRow } from '../types/view.js' */
/** @import { Application, Assignment, Instance, Snapshot, Status } from './types.js' */

/** @type {Record<StreamsInstance['state'], Status>} */
const STATUSES = { running: 'running', rebalancing: 'rebalancing', pending_shutdown: 'stopping', error: 'failed' };

/**
 * The running instances and the exited ones, oldest first. An exited one is shown until another instance of its application starts.
 * Those of an actor that the step does not draw are left out.
 * @param {Snapshot} snapshot
 * @returns {Instance[]}
 */
export function knownInstances(snapshot) {
  const { instances, processes, exited: programs } = snapshot;
  const processOf = (/** @type {StreamsInstance} */ { pid }) => processes.find((process) => process.pid === pid);
  const all = [
    ...programs.flatMap(({ instance, next_pid: nextPid }) => (instance ? [{ instance, next_pid: nextPid }] : [])),
    ...instances.map((instance) => ({ instance, next_pid: Infinity })),
  ].sort((a, b) => a.instance.pid - b.instance.pid);
  const letters = lettersOf(all);
  const shown = all.filter((old) => all.every(({ instance }) => instance.application_id !== old.instance.application_id || instance.pid < old.next_pid));
  return shown.flatMap(({ instance }) => {
    const actor = actorOf(snapshot, instance.pid);
    if (actor?.is_drawn === false) return [];
    const letter = letters.get(instance.pid) ?? '?';
    const { terminal = null, error = null } = processOf(instance) ?? {};
    const isShared = instances.some((other) => other !== instance && processOf(other)?.terminal === terminal);
    const name = terminal === null || isShared ? t('instance-process', { pid: String(instance.pid) }) : t('instance-terminal', { number: terminal + 1 });
    const named = { ...instance, letter, name, actor };
    if (instances.includes(instance)) return { ...named, status: instance.is_paused ? 'paused' : STATUSES[instance.state], has_exited: false };
    const isKilled = programs.some((program) => program.pid === instance.pid && program.is_killed);
    return { ...named, error, status: error ? 'failed' : 'stopped', has_exited: true, is_killed: isKilled, tasks: [] };
  });
}

/**
 * The application to draw: the user's choice, or else the lesson's sample, or else the one that started last.
 * @param {Instance[]} known
 * @param {string | undefined} chosen
 * @param {string | null} sample
 * @returns {Application | undefined}
 */
export function pickApplication(known, chosen, sample) {
  const running = known.filter((instance) => !instance.has_exited).reverse();
  const all = [...running, ...known.filter((instance) => instance.has_exited).reverse()];
  const newest = running.find((instance) => instance.application_id === chosen)
    ?? all.find((instance) => !sample || simpleName(instance.class) === sample) ?? running[0];
  if (!newest) return undefined;
  const own = known.filter((instance) => instance.application_id === newest.application_id);
  return { id: newest.application_id, newest, instances: own, subtopologies: inFlowOrder(newest.subtopologies) };
}

/**
 * Global stores first, and then each sub-topology after those that produce to its sources.
 * @param {SubtopologyRow[]} subtopologies
 */
function inFlowOrder(subtopologies) {
  const left = [...subtopologies].sort((a, b) => Number(b.is_global) - Number(a.is_global));
  const isProduced = (/** @type {{ name: string }} */ { name }) => left.some(({ sinks }) => sinks.some((sink) => sink.name === name));
  return subtopologies.flatMap(() => left.splice(Math.max(0, left.findIndex(({ sources }) => !sources.some(isProduced))), 1));
}

/**
 * @param {Snapshot} snapshot
 * @param {{ name: string }[]} topics
 * @returns {number} The highest partition count of the topics.
 */
export const partitionCount = ({ logs }, topics) => Math.max(0, ...topics.map(({ name }) => logs.filter((log) => log.topic === name).length));

/**
 * The instances that have a task. A paused instance still lists a task that another one has taken over, so it comes last.
 * @param {Application} application
 * @param {number} subtopology
 * @param {number} partition
 * @returns {{ owner: Assignment | undefined, others: Assignment[] }}
 */
export function assignments({ instances }, subtopology, partition) {
  const all = instances.filter(({ status }) => status !== 'failed').flatMap((instance) => instance.tasks
    .filter((task) => task.subtopology === subtopology && task.partition === partition).map((task) => ({ instance, task })));
  all.sort((a, b) => Number(a.instance.is_paused) - Number(b.instance.is_paused));
  const owner = all.find(({ task }) => task.state !== 'standby');
  return { owner, others: all.filter((assignment) => assignment !== owner) };
}

/**
 * The owner of each task except the global one, or `undefined` where a task has none.
 * @param {Snapshot} snapshot
 * @param {Application} application
 */
export const owners = (snapshot, application) => application.subtopologies.filter((row) => !row.is_global)
  .flatMap(({ id, sources }) => Array.from({ length: partitionCount(snapshot, sources) }, (_, partition) => assignments(application, id, partition).owner));

/** @param {Assignment | undefined} owner */
export function taskStatus(owner) {
  if (!owner) return 'unassigned';
  return owner.instance.is_paused ? 'paused' : owner.task.state;
}

/** @param {Application} application */
export const hasWindows = ({ subtopologies, instances }) => subtopologies.some(({ operators }) => operators.includes('windowedBy'))
  || instances.some(({ tasks }) => tasks.some((task) => task.windows));
