// Reads and changes the saved progress. A value that cannot be parsed is never overwritten.
import { storageKey } from '../dom.js';
import { parseProgress } from './format.js';

/** @typedef {import('./format.js').Progress} Progress */

const KEY = 'ottla-progress';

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
  if (readSaved().problem) return false;
  try {
    localStorage.setItem(storageKey(KEY), JSON.stringify(readProgress()));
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
