// Two sites on one origin have separate caches, labs, locks and local storage. Data of earlier releases stays with its site.
import assert from 'node:assert/strict';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { serveUncached, temporaryFolder } from './browsers/deployment.mjs';
import { eventually, textOf, visit, waitFor, waitUntilCached } from './browsers/tab.mjs';
import { DIST, ONLY_WHOLE, open, useSite } from './site.mjs';
import { savedToDisks } from './stored.mjs';
import { SERVER, sees, type } from './terminal.mjs';

useSite();

/** Serves the site at `/a/` and `/b/`, and opens a blank tab. */
async function twoSites(t) {
  const dir = await temporaryFolder(t);
  await Promise.all(['a', 'b'].map((name) => symlink(DIST, join(dir, name))));
  const server = await serveUncached(t, dir, '/');
  const { page } = await open(t, { path: 'icon.svg', ready: false, serviceWorkers: 'allow' });
  return { server, page, a: `${server.url}a/`, b: `${server.url}b/` };
}

async function createTopic(page, site, topic) {
  await visit(page, `${site}#/sandbox`);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic ${topic}`);
  await sees(page, 1, `Created topic ${topic}.`);
  await savedToDisks(page);
}

let listings = 0;

/** Opens a site's sandbox and lists its topics. */
async function topicsAt(page, site) {
  await visit(page, `${site}#/sandbox`);
  listings += 1;
  await type(page, 1, `echo "topics ${listings}:" $(kafka-topics.sh ${SERVER} --list) end`);
  // If the lab was saved during the previous listing, it resumes with that command. This one is then typed ahead, and its output
  // follows the prompt.
  const listing = new RegExp(`^(?:\\$ )?topics ${listings}:(.*) end$`, 'm');
  await sees(page, 1, listing);
  return listing.exec(await textOf(page, '[role=log]'))[1].trim();
}

const cacheNames = (page) => page.evaluate(() => caches.keys());

test('two sites keep separate labs, command histories and caches', ONLY_WHOLE, async (t) => {
  const { server, page, a, b } = await twoSites(t);
  const other = await page.context().newPage();
  // Both are open at once. With a shared lock, the second would not save its lab.
  await createTopic(page, a, 'apples');
  await createTopic(other, b, 'bananas');
  const stored = await page.evaluate(() => ({ ...localStorage }));
  assert.doesNotMatch(stored['ottla-history'], /bananas/);
  assert.doesNotMatch(stored['ottla-history@/b/'], /apples/);
  await Promise.all([page, other].map(waitUntilCached));
  await other.close();

  // A site that is alone in the browser deletes its outdated caches, and only those.
  for (const [site, folder] of [[a, '/a/'], [b, '/b/']]) {
    await page.evaluate(async (name) => { await caches.open(name); }, `ottla:${folder}:outdated`);
    await visit(page, `${site}#/sandbox`);
    await eventually('the outdated cache is deleted', async () => !(await cacheNames(page)).includes(`ottla:${folder}:outdated`));
  }
  server.close();
  assert.equal(await topicsAt(page, a), 'apples');
  assert.equal(await topicsAt(page, b), 'bananas');
});

test('data under the names of earlier releases goes to the site that wrote it, whichever is opened first', async (t) => {
  const { page, a, b } = await twoSites(t);
  await createTopic(page, a, 'apples');
  await waitUntilCached(page);
  // What an earlier release leaves: the plain names, no owner, and a cache named `ottla-BUILD` with its page.
  await page.goto(`${a}icon.svg`);
  assert.deepEqual(await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name)), ['ottla']);
  await page.evaluate(async (site) => {
    localStorage.removeItem('ottla-owner');
    await (await caches.open('ottla-0123456789abcdef')).put(site, new Response('an earlier page'));
  }, a);

  assert.equal(await topicsAt(page, b), '');
  assert.equal(await topicsAt(page, a), 'apples');
  await eventually('the earlier cache is deleted', async () => !(await cacheNames(page)).includes('ottla-0123456789abcdef'));
  assert.equal(await topicsAt(page, b), '');
});

test('persistent storage is requested, and WebKit\'s warning shown, only after the first command', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.addInitScript(() => {
    globalThis.requests = 0;
    navigator.storage.persist = async () => { globalThis.requests += 1; return false; };
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
  });
  const { page } = await open(t, { path: '#/lesson/first-records', prepare });
  const requests = () => page.evaluate(() => globalThis.requests);
  await waitFor(page, '#dock-button[data-purpose=run]');
  await savedToDisks(page);
  assert.deepEqual([await requests(), await page.locator('.notice').count()], [0, 0]);

  for (const number of [1, 2]) {
    await type(page, 1, `echo $((${number} * 1111))`);
    await sees(page, 1, new RegExp(`^${number * 1111}$`, 'm'));
  }
  await page.locator('.notice').waitFor();
  assert.equal(await requests(), 1);
});
