// The page while the engine or a lesson has not arrived.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { DIST, ONLY_WHOLE, built, open, useSite, violations } from './site.mjs';
import { restore } from './stored.mjs';
import { hasBrokers, topic } from './terminal.mjs';

useSite();

const NOT_LOADED = 'This lesson could not be loaded.';

/** Runs in the page. Holds the engine's download after its first part, until `resumeDownload` is called. */
function holdEngine() {
  const { fetch } = globalThis;
  const resumed = new Promise((resolve) => { globalThis.resumeDownload = resolve; });
  const transform = (bytes, controller) => {
    controller.enqueue(bytes);
    return resumed;
  };
  globalThis.fetch = async (url, options) => {
    const response = await fetch(url, options);
    return String(url).includes('engine_bg') ? new Response(response.body.pipeThrough(new TransformStream({ transform })), response) : response;
  };
}

test('a progress bar follows the download of the engine', async (t) => {
  const { page, errors } = await open(t, { ready: false, prepare: (page) => page.addInitScript(holdEngine) });
  const bar = page.getByRole('progressbar', { name: 'Downloading the Kafka engine' });
  await bar.and(page.locator(':not([value="0"])')).waitFor();
  const [value, max] = await bar.evaluate(({ value, max }) => [value, max]);
  assert.equal(max, (await readFile(`${DIST}/${await built('engine_bg.wasm')}`)).length);
  assert.ok(value < max);
  assert.deepEqual(await violations(page), []);
  await page.evaluate(() => globalThis.resumeDownload());
  await hasBrokers(page);
  assert.equal(await bar.count(), 0);
  assert.deepEqual(errors, []);
});

test('a saved lab waits for its lesson, and other labs open meanwhile', ONLY_WHOLE, async (t) => {
  const { page, url } = await open(t, { path: 'icon.svg', ready: false });
  await restore(page, 'be6cb7cc/page.json');
  await page.route('**/lessons/*', (route) => route.abort());
  await page.goto(`${url}#/lesson/first-records`);
  await page.getByText(NOT_LOADED).waitFor();
  await page.locator('html[data-engine=running]').waitFor({ state: 'attached' });
  await page.goto(`${url}#/sandbox`);
  await topic(page, 'orders').getByRole('button', { name: 'after' }).first().waitFor();

  await page.goto(`${url}#/lesson/first-records`);
  await page.getByText(NOT_LOADED).waitFor();
  await page.unroute('**/lessons/*');
  await topic(page, 'greetings').getByRole('button', { name: 'hello' }).first().waitFor();
});

test('a shared run opens although its lesson cannot be downloaded', ONLY_WHOLE, async (t) => {
  const path = (await readFile(new URL('../stored/link-2.txt', import.meta.url), 'utf8')).trim();
  const { page } = await open(t, { path, prepare: (page) => page.route('**/lessons/acks-*', (route) => route.abort()) });
  await topic(page, 'tips').waitFor();
});
