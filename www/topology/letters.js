// The letters by which the scenes tell an application's instances apart.

/** @import { StreamsInstance } from '../types/view.js' */

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/**
 * Gives each instance a letter within its application. A restart with the same `state.dir` keeps the letter.
 * @param {{ instance: StreamsInstance, next_pid: number }[]} all Oldest first. Processes from `next_pid` on started after it had exited.
 * @returns {Map<number, string>}
 */
export function lettersOf(all) {
  /** @type {{ application: string, directory: string | undefined, next_pid: number }[]} */
  const slots = [];
  return new Map(all.map(({ instance: { pid, application_id: application, properties }, next_pid: nextPid }) => {
    const directory = new Map(properties).get('state.dir');
    const own = slots.filter((slot) => slot.application === application);
    const free = own.filter((slot) => slot.next_pid <= pid);
    // A process that failed on a locked directory does not reserve its letter.
    const slot = free.find((other) => other.directory === directory)
      ?? free.find((other) => own.find((first) => first.directory === other.directory) !== other);
    if (slot) Object.assign(slot, { directory, next_pid: nextPid });
    else slots.push({ application, directory, next_pid: nextPid });
    return [pid, LETTERS[(slot ? own.indexOf(slot) : own.length) % LETTERS.length]];
  }));
}
