// What a snapshot says about the past: the services that have exited, and what changed last.

/** @import { Snapshot } from '../scene/types.js' */
/** @import { Exited } from './types.js' */

/** @param {{ id: string }} worker */
export const portOf = ({ id }) => id.slice(id.lastIndexOf(':') + 1);

/**
 * The workers and the registry that have exited and that no running process has replaced. The registry has no `port`.
 * @param {Snapshot} snapshot
 * @returns {Exited[]}
 */
export function exitedServices({ exited, processes, workers, schemas }) {
  const ports = [...(workers ?? []).map(portOf), ...(schemas?.registry ? [null] : [])];
  return exited.filter((old) => old.worker !== null || old.is_registry).map(({ pid, worker }) => ({
    pid, port: worker === null ? null : portOf({ id: worker }), command: processes.find((process) => process.pid === pid)?.command ?? '',
  })).filter(({ port }) => !ports.includes(port));
}

/**
 * A number that is higher for a connector or subject that was created or changed later. A connector is listed once a task has started.
 * @param {Snapshot} snapshot
 * @param {string} place
 */
export const changeRank = ({ changed }, place) => (place.startsWith('connector:') && !changed.includes(place) ? changed.length : changed.indexOf(place));
