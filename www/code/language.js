// Remembers whether the learner last chose Python or Java with the Code view's switch.
import { storageKey, stored } from '../shared/stored.js';

const KEY = 'ottla-language';

/** @type {boolean | undefined} The choice, if local storage is blocked or full. */
let unsaved;

export const prefersJava = () => unsaved ?? stored(KEY) === 'java';

/** @param {boolean} isJava */
export function rememberLanguage(isJava) {
  try {
    localStorage.setItem(storageKey(KEY), JSON.stringify(isJava ? 'java' : 'python'));
    unsaved = undefined;
  } catch {
    unsaved = isJava;
  }
}
