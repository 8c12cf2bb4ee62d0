// Work is removed only by the user's own Delete or Reset, whatever other tabs, shared runs and the quota do.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { press } from './code.mjs';
import { advance } from './engine.mjs';
import {
  claims, closeDialog, deleteRow, download, labRows, newCluster, openProfile, opened, readCode, readNotes, resetLab, share, stores,
  visit, writeCode, writeNote,
} from './saved-labs.mjs';
import { ONLY_WHOLE, site, useSite } from './site.mjs';
import { saved, savedToDisks, storedValue } from './stored.mjs';
import { SERVER, sees, type } from './terminal.mjs';

useSite();

/** A profile whose sandbox has `note-1`, and the tab that shows it. */
async function withSandbox(t, options) {
  const profile = await openProfile(t, options);
  const page = await profile.newTab('#/sandbox');
  await writeNote(page, 'note-1');
  await savedToDisks(page);
  return { profile, page };
}

test('a reset or a new cluster in a shared run leaves the own lab', async (t) => {
  const { profile, page } = await withSandbox(t);
  const link = await share(page);
  await visit(page, link);
  await resetLab(page);
  await newCluster(page);
  await visit(page, '#/sandbox');
  assert.deepEqual(await readNotes(page), ['note-1']);

  await page.close();
  const other = await profile.newTab(link);
  await resetLab(other);
  await stores(profile, ['sandbox note-1']);
});

test('a reloaded tab keeps its own lab, also if another tab has taken its place meanwhile', async (t) => {
  const { profile, page } = await withSandbox(t);
  const second = await profile.newTab('#/sandbox');
  await writeNote(second, 'note-2');
  await writeNote(page, 'note-3');
  await stores(profile, ['sandbox note-1,note-3', 'archived sandbox note-1,note-2']);
  // The reload lasts until the second tab has the lock.
  await page.route('**/*.wasm', (route) => claims(second, 'saved').then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  await stores(profile, ['archived sandbox note-1,note-3', 'sandbox note-1,note-2']);
  await claims(page, 'other_tab');
  await opened(page);
  assert.deepEqual(await writeNote(page, 'note-4'), ['note-1', 'note-3', 'note-4']);
  await stores(profile, ['archived sandbox note-1,note-3,note-4', 'sandbox note-1,note-2']);
});

test('a second tab that deletes another lab does not stop the first from saving', async (t) => {
  const profile = await openProfile(t);
  const first = await profile.newTab('#/lesson/first-records');
  await saved(first);
  await visit(first, '#/sandbox');
  await saved(first);
  const second = await profile.newTab('#/sandbox');
  const rows = await labRows(second);
  await deleteRow(rows.filter({ hasText: 'first topic' }));
  await rows.filter({ hasText: 'first topic' }).waitFor({ state: 'detached' });
  await deleteRow(rows);
  await rows.getByText('may be open in another tab').waitFor();

  await writeNote(first, 'note-1');
  await claims(first, 'saved');
  await stores(profile, ['sandbox note-1']);
});

test('Settings never lists a lab that another tab has deleted', ONLY_WHOLE, async (t) => {
  const profile = await openProfile(t);
  const first = await profile.newTab('#/lesson/first-records');
  await saved(first);
  await visit(first, '#/sandbox');
  await saved(first);
  await (await labRows(first)).filter({ hasText: 'first topic' }).waitFor();
  await closeDialog(first);
  const deleted = (await labRows(await profile.newTab('#/sandbox'))).filter({ hasText: 'first topic' });
  await deleteRow(deleted);
  await deleted.waitFor({ state: 'detached' });

  const watch = await first.evaluateHandle(() => {
    const seen = new Set();
    const look = () => document.querySelectorAll('.kept-labs b').forEach((name) => seen.add(name.textContent));
    new MutationObserver(look).observe(document.body, { childList: true, subtree: true });
    return seen;
  });
  await (await labRows(first)).filter({ hasText: 'running' }).waitFor();
  assert.deepEqual(await watch.evaluate((seen) => [...seen]), ['Sandbox']);
});

test('two lessons are saved at once, and a second tab with one of them keeps its code', async (t) => {
  const profile = await openProfile(t);
  const other = await profile.newTab('#/lesson/first-records');
  const first = await profile.newTab('#/lesson/python-commit');
  await writeNote(other, 'note-1');
  await writeCode(first, 'code-2');
  await stores(profile, ['first-records note-1', 'python-commit code-2']);

  const second = await profile.newTab('#/lesson/python-commit');
  await claims(second, 'other_tab');
  await writeCode(second, 'code-3');
  await first.close();
  await claims(second, 'saved');
  await stores(profile, ['first-records note-1', 'archived python-commit code-2', 'python-commit code-2,code-3']);
  await second.reload();
  await opened(second);
  assert.deepEqual(await readCode(second), ['code-2', 'code-3']);
});

test('two embedded lessons on one page are both saved', ONLY_WHOLE, async (t) => {
  const profile = await openProfile(t);
  const page = await profile.observer.context().newPage();
  const body = '<script src="lab.js"></script><ottla-lab lesson="first-records"></ottla-lab><ottla-lab lesson="offsets"></ottla-lab>';
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${site.url}blog.html`);
  for (const [index, mark] of ['note-1', 'note-2'].entries()) {
    await page.locator('ottla-lab').nth(index).scrollIntoViewIfNeeded();
    const frame = page.frameLocator(`ottla-lab:nth-of-type(${index + 1}) iframe`);
    await writeNote(frame, mark);
    await claims(frame, 'saved');
  }
  await stores(profile, ['first-records note-1', 'offsets note-2']);
});

test('in a full storage a lab opens and can be downloaded, and deleting it makes room', async (t) => {
  const { profile, page } = await withSandbox(t, { quota: 3 << 20 });
  await type(page, 1, `kafka-producer-perf-test.sh ${SERVER} --topic t --num-records 6000 --record-size 1000 --throughput -1`);
  await sees(page, 1, '6000 records sent');
  await advance(page, 5_000);
  await claims(page, 'full');
  await page.reload();
  await opened(page);
  assert.deepEqual(await readNotes(page), ['note-1']);

  const rows = await labRows(page);
  assert.ok((await readFile(await download(page, rows, 'Download'))).includes('note-1.end'));
  await deleteRow(rows);
  await opened(page);
  await closeDialog(page);
  await claims(page, 'saved');
  assert.deepEqual(await writeNote(page, 'note-2'), ['note-2']);
  await stores(profile, ['sandbox note-2']);
});

/** Does what a tab of 0.1.0 does when it takes the storage: it holds one lock exclusively, and increments `owner`. */
async function imitateOlderTab({ observer }) {
  await observer.evaluate(() => new Promise((granted) => {
    navigator.locks.request('ottla-lab', { steal: true }, () => new Promise((release) => {
      globalThis.release = release;
      granted();
    })).catch(() => {});
  }));
  await storedValue(observer, 'owner', String(Number(await storedValue(observer, 'owner')) + 1));
}

test('nothing is written while a tab of 0.1.0 has the storage, and nothing is lost', async (t) => {
  const { profile, page } = await withSandbox(t);
  await imitateOlderTab(profile);
  await claims(page, 'older_tab');
  await writeNote(page, 'note-2');
  await advance(page, 5_000);
  await stores(profile, ['sandbox note-1']);

  await profile.observer.evaluate(() => globalThis.release());
  await claims(page, 'saved');
  await stores(profile, ['archived sandbox note-1', 'sandbox note-1,note-2']);
});

test('a lab that was left while it could not be saved opens with its work later', async (t) => {
  const { profile, page } = await withSandbox(t);
  await imitateOlderTab(profile);
  await claims(page, 'older_tab');
  await writeNote(page, 'note-2');
  await visit(page, '#/lesson/first-records');
  const isPrevented = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));
  assert.ok(await page.evaluate(isPrevented), 'closing the page asks first');
  await profile.observer.evaluate(() => globalThis.release());
  await stores(profile, ['archived sandbox note-1', 'sandbox note-1,note-2']);
});

test('in a full storage, neither a second new cluster nor its reset deletes the saved sandbox', async (t) => {
  const { profile, page } = await withSandbox(t);
  await profile.fill();
  await newCluster(page);
  await newCluster(page);
  await resetLab(page);
  await profile.restoreQuota();
  await claims(page, 'saved');
  await stores(profile, ['archived sandbox note-1']);
});

test('in a full storage, a tab with a new cluster gets the lock, and both labs are kept', ONLY_WHOLE, async (t) => {
  const { profile, page } = await withSandbox(t);
  const other = await profile.newTab('#/sandbox');
  await newCluster(other);
  await profile.fill();
  await resetLab(other);
  await page.close();
  assert.deepEqual(await writeNote(other, 'note-2'), ['note-2']);
  await claims(other, 'full');
  await profile.restoreQuota();
  await claims(other, 'saved');
  await stores(profile, ['archived sandbox note-1', 'sandbox note-2']);
});

test('a downloaded lab has no deleted file', async (t) => {
  const { page } = await withSandbox(t);
  const secret = randomBytes(8).toString('hex');
  await type(page, 1, `echo ${secret} > secret.txt`);
  await savedToDisks(page);
  await readNotes(page, 'rm secret.txt');
  await savedToDisks(page);
  const file = await readFile(await download(page, await labRows(page), 'Download'));
  assert.deepEqual([file.includes('note-1.end'), file.includes(secret)], [true, false]);
});

test('a link that was cut off says so, and the own lab opens', async (t) => {
  const { profile, page } = await withSandbox(t);
  const link = await share(page);
  await page.close();
  const other = await profile.newTab(link.slice(0, -20));
  await other.getByText('the link is incomplete').waitFor();
  await claims(other, 'saved');
  await press(other, 'Dismiss');
  await stores(profile, ['sandbox note-1']);
});
