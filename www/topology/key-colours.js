// Gives each key a colour, which it keeps while its records scroll out of the view.

/** @import { Snapshot } from './types.js' */

const [HUES, MAX_COLOURED_KEYS] = [7, 500];

export class KeyColours {
  /** @type {Map<string, number>} */
  #hues = new Map();
  /** @type {string[]} */
  #topics = [];

  /**
   * Colours the new keys. A missing topic is taken as the start of another run, unless it is one that the reset tool deletes.
   * @param {Snapshot} snapshot
   */
  update({ logs }) {
    const topics = logs.map((log) => log.topic).filter((topic) => !/-(changelog|repartition)$/.test(topic));
    if (this.#hues.size > MAX_COLOURED_KEYS || this.#topics.some((topic) => !topics.includes(topic))) this.#hues.clear();
    this.#topics = topics;
    for (const { key } of logs.flatMap((log) => log.cells).sort((a, b) => a.timestamp_ms - b.timestamp_ms)) this.colour(key);
  }

  /**
   * The CSS class of a key. A windowed key has that of its record key.
   * @param {string | null} key
   */
  colour = (key) => {
    if (key === null) return 'tint-none';
    const name = key.replace(/^\[(?=.*@\d)/, '').replace(/ ?(\[-?\d|@-?\d).*/, '');
    if (!this.#hues.has(name)) this.#hues.set(name, this.#hues.size % HUES);
    return `tint-${this.#hues.get(name)}`;
  };
}
