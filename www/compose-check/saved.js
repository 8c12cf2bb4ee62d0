// What the page stores in the tab's session storage; see docs/reference/stored-formats.md.
import { storageSuffix } from '../storage.js';

/** @import { Files } from './checker.js' */

/**
 * A fix that was applied: the file before and after it, the lines that it wrote, and the services to recreate.
 * @typedef {{ before: string, after: string, lines: number[], services: string[] }} AppliedFix
 * @typedef {{ files: Files, fix?: AppliedFix }} Draft
 */

const suffix = await storageSuffix();
const DRAFT_KEY = `ottla-compose${suffix}`;
/** `src/site/ui/src/dom/storage.rs` takes this value. */
const LAB_KEY = `ottla-compose-lab${suffix}`;

/**
 * @param {string} key
 * @param {unknown} value `undefined` removes the key.
 * @returns {boolean} False if the storage is blocked or full.
 */
function write(key, value) {
  try {
    if (value === undefined) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** @returns {Draft} */
export function loadDraft() {
  try {
    const { files: { compose, env }, fix } = JSON.parse(sessionStorage.getItem(DRAFT_KEY) ?? '');
    if (typeof compose === 'string' && typeof env === 'string') return { files: { compose, env }, fix };
  } catch {
    // Nothing readable is stored.
  }
  return { files: { compose: '', env: '' } };
}

/** @param {Draft} draft */
export const saveDraft = (draft) => write(DRAFT_KEY, draft);

/**
 * Leaves the files for the sandbox. An address would put their passwords into the browser's history.
 * @param {Files} files
 * @param {string} version
 */
export const offerToLab = (files, version) => write(LAB_KEY, { version, ...files });

/** Withdraws files that the sandbox did not take, so that a later visit to it does not start them. */
export const withdrawFromLab = () => write(LAB_KEY, undefined);
