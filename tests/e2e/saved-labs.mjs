// Several tabs of one browser profile: what they say about saving, what the storage holds, and the actions that replace a lab.
import assert from 'node:assert/strict';
import { press, sourceOf } from './code.mjs';
import { mainMenu, newClusterForm } from './controls.mjs';
import { applied, evaluateIn } from './engine.mjs';
import { TIMEOUT_MS, retry } from './retry.mjs';
import { open, site } from './site.mjs';
import { sees, type } from './terminal.mjs';

/**
 * A lab in IndexedDB. A *mark* is a unique word in a user's work: `note-1` in a file, or `code-2` in the editor.
 * @typedef {object} StoredLab
 * @property {number | null} number `null` for code that is stored without a lab, as after a reset.
 * @property {string} lab A lesson's id, or `sandbox`.
 * @property {boolean} isArchived
 * @property {string[]} marks The marks in its disks, journal, branches and code.
 */

export const MARK = /\b(?:note|code)-\d+(?=\.end)/g;
export const marksIn = (text) => [...new Set(text.match(MARK))].sort();
export const hashOf = (lab) => (lab === 'sandbox' ? '#/sandbox' : `#/lesson/${lab}`);

/** A quota that the tests do not reach by accident. */
const QUOTA_BYTES = 24 << 20;

/** Runs in the page. Reads the text of every lab in one transaction, and does not create the database. */
async function readLabs(source) {
  const done = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  if (!(await indexedDB.databases()).some(({ name }) => name === 'ottla')) return [];
  const database = await done(indexedDB.open('ottla'));
  const transaction = database.transaction(['labs', 'blocks', 'kv']);
  const [records, blocks, values] = await Promise.all(['labs', 'blocks', 'kv'].map(async (name) => {
    const store = transaction.objectStore(name);
    const [keys, rows] = await Promise.all([done(store.getAllKeys()), done(store.getAll())]);
    return keys.map((key, at) => [key, rows[at]]);
  }));
  database.close();

  const labs = records.map(([number, text]) => ({ number, ...JSON.parse(text) }));
  const current = (lab) => labs.findLast((other) => other.lab === lab && typeof other.aside !== 'string');
  const codeOnly = values.map(([key]) => /^code:(.*)/.exec(key)?.[1]).filter((lab) => lab && !current(lab));
  return [...labs, ...codeOnly.map((lab) => ({ number: null, lab }))].map(({ number, lab }) => {
    const isArchived = number !== null && current(lab)?.number !== number;
    const keys = (number === null ? ['code'] : ['run', 'left', 'code']).map((name) => `${isArchived ? `${number}/` : ''}${name}:${lab}`);
    const texts = [
      ...values.filter(([key]) => keys.includes(key)).map(([, text]) => text.replaceAll('\\n', ' ')),
      ...blocks.filter(([[owner]]) => owner === number).map(([, bytes]) => new TextDecoder().decode(bytes)),
    ];
    return { number, lab, isArchived, marks: [...new Set(texts.join(' ').match(new RegExp(source, 'g')))].sort() };
  });
}

/** Opens a browser profile with an empty storage. `observer` is a page of the site that runs no engine. */
export async function openProfile(t, { quota = QUOTA_BYTES } = {}) {
  const { page: observer, url } = await open(t, { path: 'icon.svg', ready: false });
  const context = observer.context();
  context.setDefaultTimeout(TIMEOUT_MS);
  const errors = [];
  context.on('weberror', (error) => errors.push(String(error.error())));
  const session = await context.newCDPSession(observer);
  const setQuota = (quotaSize) => session.send('Storage.overrideQuotaForOrigin', { origin: new URL(url).origin, quotaSize });
  await setQuota(quota);
  return {
    observer,
    errors,
    /** @returns {Promise<StoredLab[]>} */
    labs: () => observer.evaluate(readLabs, MARK.source),
    async newTab(hash) {
      const page = await context.newPage();
      await visit(page, hash);
      return page;
    },
    /** Lowers the real quota below the usage. Chromium caches the free space until a write exceeds it. */
    async fill() {
      await setQuota(1);
      assert.equal(await observer.evaluate(writeBallast, quota + 1), 'QuotaExceededError');
    },
    restoreQuota: () => setQuota(quota),
  };
}

/** Waits until the storage has exactly these labs with marks, each described like `archived sandbox note-1,note-2`. */
export const stores = (profile, wanted) => retry(async () => {
  const labs = (await profile.labs()).filter(({ marks }) => marks.length > 0);
  assert.deepEqual(labs.map(({ isArchived, lab, marks }) => `${isArchived ? 'archived ' : ''}${lab} ${marks}`).sort(), wanted.toSorted());
});

/** Runs in the page. Writes to another database of the origin, and returns the name of the error. */
function writeBallast(bytes) {
  return new Promise((resolve) => {
    const request = indexedDB.open('ballast');
    request.onupgradeneeded = () => request.result.createObjectStore('ballast').put(crypto.getRandomValues(new Uint8Array(16)), 0);
    request.onerror = () => resolve(request.error.name);
    request.onsuccess = () => {
      const transaction = request.result.transaction('ballast', 'readwrite');
      transaction.objectStore('ballast').put(new Blob([new Uint8Array(bytes)]), 0);
      transaction.onabort = () => resolve(transaction.error.name);
      transaction.oncomplete = () => resolve(null);
      request.result.close();
    };
  });
}

/** Waits until a tab shows its lab or run. */
export async function opened(page) {
  await applied(page);
  await page.locator('.pane-terminals').waitFor({ state: 'attached' });
  await page.getByText('Loading run…').waitFor({ state: 'detached' });
  await applied(page);
}

/** Goes to a fragment of the site. In a tab that shows the site, this does not load the page again. */
export async function visit(page, hash) {
  await page.goto(site.url + hash);
  await opened(page);
}

const NOTICES = {
  other_tab: 'Your saved lab is open in another tab',
  older_tab: 'An older version of Ottla is open in another tab',
  full: 'Browser storage is full',
  unavailable: 'Browser storage is unavailable',
};

/** What a tab's notices say about saving: a key of `NOTICES`, or `saved` without such a notice. `data-saving` must agree. */
export async function claimOf(scope) {
  const { texts, attribute } = await evaluateIn(scope, () => ({
    texts: [...document.querySelectorAll('.notice p')].map((notice) => notice.textContent),
    attribute: document.documentElement.dataset.saving,
  }));
  const claims = Object.keys(NOTICES).filter((claim) => texts.some((text) => text.startsWith(NOTICES[claim])));
  if (attribute === undefined) return claims[0] ?? 'saved';
  assert.ok(attribute in NOTICES ? claims.includes(attribute) : claims.length === 0, `data-saving is ${attribute}, with the notices: ${texts}`);
  return attribute;
}

/** Waits until a tab says this about saving. */
export const claims = (scope, wanted) => retry(async () => assert.equal(await claimOf(scope), wanted));

/** Makes each reading's output unique, because `sees` skips a row that its pattern has matched before. */
let readings = 0;

/** Prints the notes in a lab's files, after a command if there is one, and returns their marks. */
export async function readNotes(scope, command = 'true') {
  readings += 1;
  await type(scope, 1, `${command}; echo notes: $(cat *.note) done ${readings}`);
  await sees(scope, 1, new RegExp(`^notes:.* done ${readings}$`));
  const rows = await scope.locator('#terminal-0 .terminal-row').allTextContents();
  return marksIn(rows.findLast((row) => /^(\$ )*notes:/.test(row)));
}

/** Writes a mark to a file, and returns the marks of all notes. */
export const writeNote = (scope, mark) => readNotes(scope, `echo ' ${mark}.end' > ${mark}.note`);

/** The marks on the last line of the open source file. */
export async function readCode(page) {
  await sourceOf(page).press('ControlOrMeta+End');
  return marksIn(await sourceOf(page).innerText());
}

/** Appends a mark to the open source file, and returns all its marks. */
export async function writeCode(page, mark) {
  await sourceOf(page).press('ControlOrMeta+End');
  await page.keyboard.insertText(`# ${mark}.end `);
  return readCode(page);
}

export async function closeDialog(page) {
  const dialog = page.getByRole('dialog');
  if (await dialog.count() > 0) await page.keyboard.press('Escape');
  await dialog.waitFor({ state: 'detached' });
}

/** Opens Settings, and returns the rows of Saved labs. They are in the order of the labs' numbers. */
export async function labRows(page) {
  await mainMenu(page, 'Settings');
  return page.getByRole('group', { name: 'Saved labs' }).getByRole('listitem');
}

export async function deleteRow(row) {
  await press(row, 'Delete');
  await press(row, 'Delete permanently?');
}

/** Presses a button, and returns the downloaded file's path. */
export async function download(page, scope, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(scope, name)]);
  return file.path();
}

export async function resetLab(page) {
  await mainMenu(page, 'Settings');
  await press(page, 'Reset lab');
  await press(page, 'Discard this lab?');
  await opened(page);
  await closeDialog(page);
}

export async function newCluster(page) {
  await press(await newClusterForm(page), 'Create');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await opened(page);
}

/** Chooses a file for "Replay a run…", and waits for the run. */
export async function replayRun(page, path) {
  await mainMenu(page, 'Settings');
  await page.locator('input[accept=".json,.journal"]').setInputFiles(path);
  await page.getByText('This is a recorded run').waitFor();
  await opened(page);
  await closeDialog(page);
}

/** Returns the fragment of a link to the run, or `null` if the run starts from disks and so has no link. */
export async function share(page) {
  await mainMenu(page, 'Share');
  const link = page.locator('.share-link', { hasText: '#/run/' });
  await link.or(page.getByText('This run was resumed from saved disks')).waitFor();
  const text = await link.count() > 0 ? await link.textContent() : null;
  await closeDialog(page);
  return text?.slice(text.indexOf('#')) ?? null;
}
