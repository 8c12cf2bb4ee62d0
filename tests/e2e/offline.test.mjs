// Without a network after the first visit; a newer build waits until it is wanted, and the lab is kept.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { eventually, waitUntilCached } from './browsers/tab.mjs';
import { firstLesson } from './first.mjs';
import { ONLY_WHOLE, DIST, open, site, useSite } from './site.mjs';
import { SERVER, sees, type } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

/// The title in the page's file; the program changes the one that is seen.
const served = (page) => page.evaluate(async () => /<title>(.*)<\/title>/.exec(await (await fetch('./')).text())[1]);

const builds = (page) => page.evaluate(() => caches.keys());

/// A copy of the site as another build of it, with another title.
async function otherBuild(t, title) {
  const dir = await mkdtemp(join(tmpdir(), 'ottla-site-'));
  t.after(() => rm(dir, { recursive: true }));
  await cp(DIST, dir, { recursive: true });
  await rm(join(dir, 'index.html.br'), { force: true });
  await rm(join(dir, 'sw.js.br'), { force: true });
  const integrity = (text) => `sha256-${createHash('sha256').update(text).digest('base64')}`;
  const page = await readFile(join(dir, 'index.html'), 'utf8');
  const other = page.replace(/<title>.*<\/title>/, `<title>${title}</title>`);
  const worker = await readFile(join(dir, 'sw.js'), 'utf8');
  assert.ok(worker.includes(integrity(page)));
  await writeFile(join(dir, 'index.html'), other);
  await writeFile(join(dir, 'sw.js'), worker.replace(integrity(page), integrity(other)).replace(/build:'\w+'/, `build:'${title}'`));
  return dir;
}

// CI runs the offline tests of `browsers.test.mjs` instead.
test('the first lesson is done without a network', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { serviceWorkers: 'allow' });
  await waitUntilCached(page);
  await page.context().setOffline(true);
  await page.reload();
  await firstLesson(page);
  assert.deepEqual(errors, []);
});

test('a newer build is told, waits, and keeps the lab', async (t) => {
  t.after(() => { site.dir = DIST; });
  const { page, errors, url } = await open(t, { path: '#/sandbox', serviceWorkers: 'allow' });
  await waitUntilCached(page);
  const [before] = await builds(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic precious --replication-factor 3`);
  await sees(page, 1, 'Created topic precious.');

  site.dir = await otherBuild(t, 'newer');
  await page.evaluate(async () => (await navigator.serviceWorker.getRegistration()).update());
  const notice = page.getByRole('status').filter({ hasText: 'A new version of Ottla is available' });
  await notice.waitFor();
  // Until it is wanted the page is what it was, in other tabs as well.
  const tab = await page.context().newPage();
  await tab.goto(`${url}#/lesson/first-records`);
  assert.notEqual(await served(tab), 'newer');
  await tab.close();

  await Promise.all([page.waitForEvent('load'), notice.getByRole('button', { name: 'Reload' }).click()]);
  assert.equal(await served(page), 'newer');
  await type(page, 1, `kafka-topics.sh ${SERVER} --list`);
  await sees(page, 1, /^precious$/m);
  // What the former build was made of has gone.
  await eventually('the former cache is deleted', async () => !(await builds(page)).includes(before));
  assert.deepEqual(await builds(page), ['ottla:/some/path/:newer']);
  assert.deepEqual(errors, []);
});
