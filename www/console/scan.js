// Loads the messages of a topic in slices, so that neither the page nor the engine is blocked, and follows new ones.

/** @import { Filter, OffsetRange, Partition, Row } from '../types/lab.js' */
/** @import { Page } from './types.js' */
/**
 * @typedef {object} Selection
 * @property {string} from `newest`, `live`, `offset` or `timestamp`.
 * @property {number} position The offset or timestamp.
 * @property {string} partition Empty for all partitions.
 * @property {Filter} filter
 */

/** The most rows that a view stores. */
export const MAX_ROWS = 10_000;
/** How many rows are loaded at a time without a filter. With a filter, the whole topic is scanned. */
const PAGE_ROWS = 500;
const LIVE_INTERVAL_MS = 100;
/** The most slices per live update. Beyond that, messages are skipped so that the view stays current. */
const LIVE_SLICES = 3;

/** @param {OffsetRange[]} ranges */
const length = (ranges) => ranges.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0);

/** @param {Filter} filter */
export const hasFilter = (filter) => Object.values(filter).some(Boolean);

export class Scan {
  /** @type {Row[]} */
  rows = [];
  /** The offsets to scan, and those that a live view skipped. */
  total = 0;
  skipped = 0;
  /** Partitions without a leader. */
  offline = 0;
  isLoading = true;
  /** @type {string | undefined} */
  error;
  /** @type {OffsetRange[]} */
  #remaining = [];
  /** @type {Map<number, number>} The end offset of each partition when it was last read. */
  #ends = new Map();
  #isClosed = false;
  #isPaused = false;
  #page;
  #topic;
  #onChange;

  /**
   * @param {Page} page
   * @param {string} topic
   * @param {Selection} selection
   * @param {(prepended: number) => void} onChange
   */
  constructor(page, topic, selection, onChange) {
    this.#page = page;
    this.#topic = topic;
    this.selection = selection;
    this.#onChange = onChange;
    this.#guard(() => this.#start());
  }

  get remaining() {
    return length(this.#remaining);
  }

  get isNewestFirst() {
    return this.selection.from === 'newest' || this.selection.from === 'live';
  }

  /**
   * Compares the log with what was loaded: the number of new offsets, or -1 if the log is no longer the same.
   * @param {Partition[]} partitions
   */
  growth(partitions) {
    const online = this.#select(partitions);
    const differences = online.map(({ partition, to }) => to - (this.#ends.get(partition) ?? Infinity));
    const isTrimmed = this.selection.from !== 'live'
      && online.some(({ partition, from }) => from > 0 && this.rows.some((row) => row.partition === partition && row.offset < from));
    const isSame = online.length === this.#ends.size && !isTrimmed && differences.every((each) => each >= 0);
    return isSame ? differences.reduce((sum, each) => sum + each, 0) : -1;
  }

  /** Loads another page, or resumes a search. */
  more() {
    if (this.isLoading || this.error || this.#remaining.length === 0 || this.rows.length >= MAX_ROWS) return;
    this.isLoading = true;
    this.#isPaused = false;
    this.#guard(() => this.#load());
  }

  pause() {
    this.#isPaused = true;
  }

  close() {
    this.#isClosed = true;
  }

  /** @param {() => Promise<void>} work */
  async #guard(work) {
    try {
      await work();
    } catch (error) {
      this.error = error instanceof Error ? error.message : String(error);
    }
    this.isLoading = false;
    if (!this.#isClosed) this.#onChange(0);
  }

  /**
   * The readable offsets of the selected partitions.
   * @param {Partition[]} partitions
   * @returns {OffsetRange[]}
   */
  #select(partitions) {
    const selected = partitions.filter(({ partition }) => ['', String(partition)].includes(this.selection.partition));
    this.offline = selected.filter(({ bounds }) => !bounds).length;
    return selected.flatMap(({ partition, bounds }) => (bounds ? [{ partition, from: bounds.start, to: bounds.end }] : []));
  }

  async #start() {
    const { from, position } = this.selection;
    const ranges = this.#select(await this.#page.query('topic', { name: this.#topic }));
    this.#ends = new Map(ranges.map(({ partition, to }) => [partition, to]));
    if (from === 'live') return this.#follow();
    const offsets = from === 'timestamp' ? await this.#page.query('offsets', { topic: this.#topic, timestamp: position }) : [];
    /** @param {number} partition */
    const first = (partition) => (from === 'offset' ? position : offsets[partition] ?? 0);
    this.#remaining = ranges.map((range) => ({ ...range, from: Math.max(range.from, first(range.partition)) }));
    this.total = this.remaining;
    return this.#isClosed ? undefined : this.#load();
  }

  /**
   * @param {OffsetRange[]} ranges
   * @param {number} limit
   */
  #slice(ranges, limit) {
    return this.#page.query('messages', { topic: this.#topic, ranges, newest_first: this.isNewestFirst, filter: this.selection.filter, limit });
  }

  async #load() {
    const wanted = hasFilter(this.selection.filter) ? MAX_ROWS : Math.min(MAX_ROWS, this.rows.length + PAGE_ROWS);
    do {
      const { rows, remaining } = await this.#slice(this.#remaining, wanted - this.rows.length);
      if (this.#isClosed) return;
      this.rows = this.rows.concat(rows);
      this.#remaining = remaining;
      this.#onChange(0);
    } while (this.#remaining.length > 0 && this.rows.length < wanted && !this.#isPaused);
  }

  async #follow() {
    this.isLoading = false;
    await this.#slice([], 0); // Reports an invalid filter before the first message arrives.
    while (!this.#isClosed) {
      const current = this.#select(await this.#page.query('topic', { name: this.#topic }));
      let ranges = current.map((range) => ({ ...range, from: this.#ends.get(range.partition) ?? range.from })).filter(({ from, to }) => from < to);
      for (const { partition, to } of current) this.#ends.set(partition, to);
      this.total += length(ranges);
      /** @type {Row[]} */
      let fresh = [];
      for (let slices = 0; ranges.length > 0 && slices < LIVE_SLICES && !this.#isClosed; slices += 1) {
        const slice = await this.#slice(ranges, MAX_ROWS);
        [fresh, ranges] = [fresh.concat(slice.rows), slice.remaining];
      }
      if (this.#isClosed) return;
      this.skipped += length(ranges);
      if (fresh.length > 0) this.rows = fresh.concat(this.rows.slice(0, MAX_ROWS - fresh.length));
      this.#onChange(fresh.length);
      await new Promise((resolve) => { setTimeout(resolve, LIVE_INTERVAL_MS); });
    }
  }
}
