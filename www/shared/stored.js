// Reads this site's values in local storage.

/**
 * This site's name for a local storage key; see `www/storage.js`.
 * @param {string} key
 */
export const storageKey = (key) => key + (Reflect.get(globalThis, 'ottlaStorageSuffix') ?? '');

/**
 * A JSON value from this site's local storage, or `undefined` if it is missing or unreadable.
 * @param {string} key
 * @returns {any}
 */
export function stored(key) {
  try {
    return JSON.parse(localStorage.getItem(storageKey(key)) ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}
