// A failed start shows what failed and a Reload button, which also activates a waiting update.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildOf, nextBuild } from './browsers/deployment.mjs';
import { eventually, exists, waitUntilCached } from './browsers/tab.mjs';
import { DIST, ONLY_WHOLE, built, looks, open, shot, site, useSite } from './site.mjs';
import { sees, type } from './terminal.mjs';

const LESSON = '#/lesson/first-records';

useSite({ prefix: '/some/path/', cacheControl: 'max-age=0' });

const failure = (page, what) => page.locator(`[role=alert][data-failure=${what}]`);

async function answersACommand(page) {
  await page.locator('html[data-engine=running]').waitFor({ state: 'attached' });
  await type(page, 1, 'echo $((6 * 70707))');
  await sees(page, 1, '424242');
  assert.equal(await exists(page, '[data-failure]'), false);
}

const FILES = {
  'boot.js': 'page', 'program.js': 'page', 'window.js': 'page', 'window_bg.wasm': 'page',
  'worker.js': 'engine', 'engine.js': 'engine', 'engine_bg.wasm': 'engine',
};

for (const [file, what] of looks(FILES, 'boot.js', 'window_bg.wasm', 'worker.js', 'engine_bg.wasm')) {
  test(`a missing ${file} is reported, and Reload starts the page once it is back`, ONLY_WHOLE, async (t) => {
    const pattern = `**/${await built(file)}*`;
    const prepare = (page) => page.route(pattern, (route) => route.fulfill({ status: 404 }));
    const { page } = await open(t, { path: LESSON, ready: false, prepare });
    await failure(page, what).waitFor();
    await shot(page, `failed-start-${what}`);
    await page.unroute(pattern);
    await failure(page, what).getByRole('button').click();
    await answersACommand(page);
  });
}

test('a trap in the window is reported even if it has emptied the page', async (t) => {
  const { page } = await open(t, { path: LESSON });
  await page.evaluate(() => {
    document.body.replaceChildren();
    queueMicrotask(() => { throw new WebAssembly.RuntimeError('unreachable'); });
  });
  await failure(page, 'crash').getByRole('button').waitFor();
});

test('Reload replaces a cached build that cannot start with the deployed one', ONLY_WHOLE, async (t) => {
  t.after(() => { site.dir = DIST; });
  const { page } = await open(t, { path: LESSON, serviceWorkers: 'allow' });
  await waitUntilCached(page);
  const before = await buildOf(page);
  await page.evaluate(async (path) => {
    const [name] = await caches.keys();
    await (await caches.open(name)).delete(path);
  }, await built('window_bg.wasm'));
  site.dir = await nextBuild(t);

  await page.reload();
  await failure(page, 'page').getByRole('button').click();
  await eventually('the next build is shown', async () => await buildOf(page) !== before);
  await answersACommand(page);
});
