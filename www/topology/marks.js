// The colours of record keys and the letters of instances.

/** @import { StreamsInstance } from '../types/view.js' */
/** @import { Snapshot } from './types.js' */

const [HUES, MAX_COLOURED_KEYS, LETTERS] = [7, 500, 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];

export class Marks {
  /** @type {Map<string, number>} */
  #hues = new Map();
  /** @type {string[]} */
  #topics = [];
  /** @type {{ application: string, directory: string | undefined, pid: number }[]} The latest process of each `state.dir`. */
  #slots = [];

  /**
   * Marks the new keys and instances. A missing topic, or the absence of all known processes, is taken as the start of another run.
   * @param {Snapshot} snapshot
   */
  update({ logs, instances, processes }) {
    const topics = logs.map((log) => log.topic);
    if (this.#hues.size > MAX_COLOURED_KEYS || this.#topics.some((topic) => !topics.includes(topic))) this.#hues.clear();
    this.#topics = topics;
    for (const { key } of logs.flatMap((log) => log.cells).sort((a, b) => a.timestamp_ms - b.timestamp_ms)) this.colour(key);
    if (!this.#slots.some((slot) => processes.some(({ pid }) => pid === slot.pid))) this.#slots = [];
    for (const { pid, application_id: application, properties } of instances) {
      const directory = new Map(properties).get('state.dir');
      const own = this.#slots.filter((slot) => slot.application === application);
      const isFree = (/** @type {{ pid: number }} */ slot) => instances.every((other) => other.pid !== slot.pid);
      // A process that failed on a locked directory does not reserve its letter.
      const slot = own.find((other) => other.pid === pid) ?? own.find((other) => isFree(other) && other.directory === directory)
        ?? own.find((other, index) => isFree(other) && own.findIndex((first) => first.directory === other.directory) < index);
      if (slot) Object.assign(slot, { pid, directory });
      else this.#slots.push({ application, directory, pid });
    }
  }

  /**
   * The CSS class of a key. A windowed key has that of its record key.
   * @param {string | null} key
   */
  colour = (key) => {
    if (key === null) return 'hue-none';
    const name = key.replace(/^\[(?=.*@\d)/, '').replace(/ ?(\[-?\d|@-?\d).*/, '');
    if (!this.#hues.has(name)) this.#hues.set(name, this.#hues.size % HUES);
    return `hue-${this.#hues.get(name)}`;
  };

  /**
   * An instance's letter within its application, which a restart with the same `state.dir` keeps.
   * @param {StreamsInstance} instance
   */
  letter = ({ pid, application_id: id }) =>
    LETTERS[this.#slots.filter((slot) => slot.application === id).findIndex((slot) => slot.pid === pid) % LETTERS.length] ?? '?';
}
