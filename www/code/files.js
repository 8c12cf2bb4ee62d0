// The files of one lab: the worker's text of each, and the edits that the worker has not accepted yet.
//
// The worker stores a file a moment after it gets it. Until then the edit is also in local storage, which is synchronous, so a reload
// right after a keystroke loses nothing. An edit that the worker refuses stays there.
import { stored } from '../shared/stored.js';
import { query } from './engine.js';

/**
 * @typedef {import('../types/worker.js').LabFile} LabFile
 * @typedef {import('./types.js').Problem} Problem
 * @typedef {{ text: string, version: number | null, number: number | null }} Edit `version` is that of the file that was edited. A tab's version also changes when
 * its own text is saved, so it is `null` until the first state after the edit. `number` is that of the stored lab.
 */

/** How long an accepted edit stays in local storage. */
const BACKUP_MS = 5_000;

/**
 * Replaces halves of surrogate pairs, which JSON cannot carry to the worker.
 * @param {string} text
 */
const wellFormed = (text) => text.replace(/\p{Surrogate}/gu, '\ufffd');

/** Whether the lab is being saved; see `src/site/ui/src/state/saving.rs`. */
export const saveState = () => document.documentElement.dataset.saving;

/** The source files of a lab, and the other text files that are open. */
export class Files {
  /** Identifies the worker's files as they were last received. */
  digest = '';
  /** Counts local changes, so that a response which was requested before one can be discarded. */
  changes = 0;
  #state;
  /** @type {Map<string, LabFile>} */
  #files = new Map();
  /** @type {Map<string, Edit>} */
  #pending = new Map();
  /** @type {Map<string, Edit>} */
  #backup = new Map();
  /** @type {Map<string, Problem>} */
  #refusals = new Map();
  /** @type {Promise<void> | undefined} */
  #sending;
  /** @type {WeakMap<Edit, Promise<{ error: import('./types.js').EditError | null }>>} */
  #responses = new WeakMap();

  /** @param {import('../types/worker.js').State} state The lab's first state, with its files. */
  constructor(state) {
    this.#state = state;
    this.update(state);
    for (const [path, edit] of Object.entries((this.#hasBackup && stored(this.#key)) || {})) {
      // After a change from a terminal, the backup is out of date.
      const isCurrent = edit?.version === null ? state.tabs.includes(path) : edit?.version === this.#version(path);
      const isOfThisLab = (edit?.number ?? state.number) === state.number;
      if (typeof edit?.text === 'string' && isCurrent && isOfThisLab) this.edit(path, edit.text);
    }
    this.#writeBackup();
  }

  get #key() {
    return `ottla-code:${this.#state.lab}`;
  }

  /** A lesson has one backup, which belongs to the tab that has its lab. */
  get #hasBackup() {
    return this.#state.number !== null && saveState() !== 'other_tab';
  }

  get paths() {
    return [...new Set([...this.#files.keys(), ...this.#pending.keys()])].sort();
  }

  /** @param {string} path */
  #version(path) {
    return this.#files.get(path)?.version ?? 0;
  }

  /**
   * The size limit of a file, in bytes.
   * @param {string} path
   */
  maxBytes(path) {
    return this.#state.tabs.includes(path) ? this.#state.max_tab_bytes : this.#state.max_bytes;
  }

  /**
   * The latest text of a file; `undefined` if it does not exist or cannot be edited.
   * @param {string} path
   */
  text(path) {
    return this.#pending.get(path)?.text ?? this.#files.get(path)?.text ?? undefined;
  }

  /**
   * Whether the worker has the latest text of a file.
   * @param {string} path
   */
  isSent(path) {
    return !this.#pending.has(path);
  }

  /**
   * Why a file cannot be edited or saved: the end of a message id.
   * @param {string} path
   * @returns {Problem | undefined}
   */
  problem(path) {
    const unreadable = this.isSent(path) && this.#files.get(path)?.error;
    const unwritable = this.#state.unwritable.includes(path) ? 'unwritable' : undefined;
    return this.#refusals.get(path) ?? (unreadable ? `unreadable_${unreadable}` : unwritable);
  }

  /** @param {import('../types/worker.js').State} state */
  update(state) {
    this.#state = state;
    if (state.files) this.#files = new Map(state.files.map((file) => [file.path, file]));
    this.digest = state.digest;
    for (const [path, edit] of this.#backup) {
      const isAnswered = this.isSent(path) || this.#refusals.has(path);
      if (edit.version !== null || !isAnswered) continue;
      edit.version = this.#version(path);
      // A terminal has changed the file since.
      if (this.isSent(path) && this.text(path) !== wellFormed(edit.text)) this.#backup.delete(path);
      this.#writeBackup();
    }
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  edit(path, text) {
    const edit = { text, version: this.#state.tabs.includes(path) ? null : this.#version(path), number: this.#state.number };
    this.#pending.set(path, edit);
    this.#backup.set(path, edit);
    this.#refusals.delete(path);
    this.changes += 1;
    this.#writeBackup();
    this.send();
  }

  /**
   * Creates a file.
   * @param {string} path
   * @param {string} text
   * @returns {Promise<Problem | null>} Why that failed, if it did.
   */
  async create(path, text) {
    if (this.paths.includes(path)) return 'exists';
    const { error } = await this.#sendEdit(path, text);
    if (!error) this.#accept(path, text);
    return error;
  }

  /** Sends the pending edits, one at a time. Resolves when the worker has responded to all of them. */
  send() {
    this.#sending ??= this.#sendAll().finally(() => { this.#sending = undefined; });
    return this.#sending;
  }

  /** Sends the pending edits without waiting for earlier responses, so that they reach the worker before the next command. */
  flush() {
    for (const [path, edit] of this.#pending) if (!this.#refusals.has(path)) this.#post(path, edit);
  }

  /**
   * Forgets the text of a file that the worker has not accepted.
   * @param {string} path
   */
  discard(path) {
    for (const edits of [this.#pending, this.#backup, this.#refusals]) edits.delete(path);
    this.#writeBackup();
  }

  /**
   * Sends an edit, unless it has been sent.
   * @param {string} path
   * @param {Edit} edit
   */
  #post(path, edit) {
    const isTooLarge = new Blob([edit.text]).size > this.maxBytes(path);
    const text = wellFormed(edit.text);
    /** @type {Promise<{ error: import('./types.js').EditError | null }>} */
    const response = this.#responses.get(edit) ?? (isTooLarge ? Promise.resolve({ error: 'too_large' }) : this.#sendEdit(path, text));
    this.#responses.set(edit, response);
    return response;
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  #sendEdit(path, text) {
    return query({ edit: { lab: this.#state.lab, generation: this.#state.generation, path, text } });
  }

  async #sendAll() {
    for (;;) {
      const [path, edit] = [...this.#pending].find(([path]) => !this.#refusals.has(path)) ?? [];
      if (path === undefined || !edit) return;
      const { error } = await this.#post(path, edit);
      if (error === 'timeout' || error === 'other_lab') {
        this.#responses.delete(edit);
        return;
      }
      if (this.#pending.get(path) !== edit) continue;
      if (error) {
        this.#refusals.set(path, error);
        continue;
      }
      this.#pending.delete(path);
      this.#accept(path, wellFormed(edit.text));
      setTimeout(() => this.#backup.get(path) === edit && this.#backup.delete(path) && this.#writeBackup(), BACKUP_MS);
    }
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  #accept(path, text) {
    this.#files.set(path, { path, text, error: null, version: this.#version(path) });
    this.digest = '';
    this.changes += 1;
  }

  #writeBackup() {
    if (!this.#hasBackup) return;
    const key = this.#key + (Reflect.get(globalThis, 'ottlaStorageSuffix') ?? '');
    try {
      if (this.#backup.size > 0) localStorage.setItem(key, JSON.stringify(Object.fromEntries(this.#backup)));
      else localStorage.removeItem(key);
    } catch {
      // Local storage is full or blocked. The text is still in the editor, and the worker stores what it accepts.
    }
  }
}
