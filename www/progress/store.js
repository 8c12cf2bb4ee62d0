// Reads and changes the saved progress. A value that cannot be parsed is never lost.
import { storageKey } from '../shared/stored.js';
import { parseProgress } from './format.js';

/** @typedef {import('./format.js').Progress} Progress */

const KEY = 'ottla-progress';
const UNREADABLE_KEY = 'ottla-progress-unreadable';

/** @type {((progress: Progress) => Progress)[]} Changes that could not be saved. They apply until the page is closed. */
let unsaved = [];

/** @returns {{ progress: Progress, problem?: 'unavailable' | 'unreadable', unreadable?: string }} */
function readSaved() {
  try {
    const text = localStorage.getItem(storageKey(KEY)) ?? '{}';
    const progress = parseProgress(text);
    return progress ? { progress } : { progress: {}, problem: 'unreadable', unreadable: text };
  } catch {
    return { progress: {}, problem: 'unavailable' };
  }
}

export const readProgress = () => unsaved.reduce((progress, change) => change(progress), readSaved().progress);

/** Why changes are not saved, if they are not. */
export const storageProblem = () => readSaved().problem ?? (unsaved.length > 0 ? 'unavailable' : undefined);

/** The text of an exported file. Unreadable progress is exported as it is, unless the page shows other progress. */
export const exportedText = () => (unsaved.length === 0 && readSaved().unreadable) || JSON.stringify({ lessons: {}, ...readProgress() }, null, 2);

/**
 * Applies a change to the latest progress, which another tab may have written.
 * @param {(progress: Progress) => Progress} change
 * @returns {boolean} Whether it was saved.
 */
export function updateProgress(change) {
  unsaved.push(change);
  return !readSaved().problem && replaceProgress(readProgress());
}

/**
 * Saves progress that includes the latest `readProgress()`. An unreadable value is copied to another key first.
 * @param {Progress} progress
 * @returns {boolean} Whether it was saved.
 */
export function replaceProgress(progress) {
  try {
    const { unreadable } = readSaved();
    if (unreadable !== undefined) localStorage.setItem(storageKey(UNREADABLE_KEY), unreadable);
    localStorage.setItem(storageKey(KEY), JSON.stringify(progress));
    unsaved = [];
    return true;
  } catch {
    return false;
  }
}

/**
 * Calls the listener when another tab changes the progress, or when Back restores this page.
 * @param {() => void} listener
 * @param {AbortSignal} [signal]
 */
export function watchProgress(listener, signal) {
  addEventListener('storage', ({ key }) => (key === null || key === storageKey(KEY)) && listener(), { signal });
  addEventListener('pageshow', ({ persisted }) => persisted && listener(), { signal });
}
