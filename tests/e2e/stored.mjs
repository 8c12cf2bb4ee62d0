// Puts a sample from `tests/stored` into the browser's storage, and changes what the page has stored.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { acknowledged, advance } from './engine.mjs';

/// Writes a copy of IndexedDB and local storage. The page must be on the site's origin and run no engine.
export async function restore(page, name) {
  const stored = JSON.parse(await readFile(new URL(`../stored/${name}`, import.meta.url), 'utf8'));
  await page.evaluate(async ({ version, stores, local_storage: values }) => {
    Object.entries(values).forEach(([name, value]) => localStorage.setItem(name, value));
    const request = indexedDB.open('ottla', version);
    request.onupgradeneeded = () => Object.keys(stores).forEach((name) => request.result.createObjectStore(name));
    const database = await new Promise((resolve) => { request.onsuccess = () => resolve(request.result); });
    const transaction = database.transaction(Object.keys(stores), 'readwrite');
    for (const [name, rows] of Object.entries(stores)) {
      for (const [key, value] of rows) {
        const bytes = value?.base64 === undefined ? value : Uint8Array.from(atob(value.base64), (c) => c.charCodeAt(0));
        transaction.objectStore(name).put(bytes, key);
      }
    }
    await new Promise((resolve) => { transaction.oncomplete = resolve; });
    database.close();
  }, stored);
}

/// Reads a named value of the worker, such as `run:acks`. With `value` it is replaced first.
export const storedValue = (page, key, value) => page.evaluate(async ([key, value]) => {
  const done = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const [{ name }] = await indexedDB.databases();
  const database = await done(indexedDB.open(name));
  const values = database.transaction('kv', 'readwrite').objectStore('kv');
  if (value !== undefined) await done(values.put(value, key));
  const found = await done(values.get(key));
  database.close();
  return found;
}, [key, value]);

/**
 * Waits until the storage has committed the open lab's current state.
 * @param {import('playwright-core').Page} page
 * @param {string} [lab] A lesson's id or `sandbox`, to check that the storage has this lab.
 */
export async function saved(page, lab) {
  assert.ok(await acknowledged(page, 'saved'), 'the engine has crashed');
  if (lab) assert.ok(await storedValue(page, `resume:${lab}`), `the lab ${lab} is not stored`);
}

/** The virtual time within which followers have fetched a record and every node has written its page cache to disk. */
const WRITEBACK_MS = 2_500;

/**
 * Like `saved`, for a lab that will recover from its disks and so loses its page caches.
 * @param {import('playwright-core').Page} page
 */
export async function savedToDisks(page) {
  await advance(page, WRITEBACK_MS);
  await saved(page);
}
