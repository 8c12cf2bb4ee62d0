// The engine's lazy chunk (`src/worker/lazy.rules`), and the download size that it keeps within budget.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exists, waitFor, waitForOutput } from './browsers/tab.mjs';
import { ONLY_RELEASE, open, site, useSite } from './site.mjs';
import { SERVER, type } from './terminal.mjs';

/** The limit for everything downloaded up to the first answered command, compressed with brotli. */
const MAX_DOWNLOAD_BYTES = 2_000_000;
const CHUNK = '**/engine_lazy-*.wasm*';
const LAZY_COMMAND = `seq 6 | awk '{ product = product ? product * $1 : 1 } END { print product }' | jq '. / 16'`;

useSite();

test('the first step of the first lesson needs no lazy chunk and stays within the download budget', ONLY_RELEASE, async (t) => {
  const blocking = [];
  const prepare = (page) => page.route(CHUNK, (route) => {
    // The background download stays pending. A synchronous request means that the engine has called a lazy function.
    if (route.request().resourceType() === 'fetch') return undefined;
    blocking.push(route.request().url());
    return route.abort();
  });
  site.sent.clear();
  const { page, errors } = await open(t, { path: '#/lesson/first-records', prepare });
  const step = page.locator('.step.is-open');
  await step.locator('.command-run').first().click();
  await waitForOutput(page, /Created topic greetings\./).finally(() => {
    assert.deepEqual(blocking, [], 'the first command calls a function that src/worker/lazy.rules makes lazy');
  });
  const bytes = [...site.sent.values()].reduce((sum, size) => sum + size);
  t.diagnostic(`${bytes} bytes up to the first answered command`);
  assert.ok(bytes <= MAX_DOWNLOAD_BYTES, `${bytes} bytes: make more of the engine lazy in src/worker/lazy.rules`);

  await step.locator('.step-next').click();
  await page.locator('.step.is-done').waitFor();
  assert.deepEqual([...blocking, ...errors], []);
});

test('a command that needs the chunk before the window has it is answered', ONLY_RELEASE, async (t) => {
  let blocking = 0;
  const prepare = (page) => page.route(CHUNK, (route) => {
    if (route.request().resourceType() === 'fetch') return undefined;
    blocking += 1;
    return route.continue();
  });
  const { page, errors } = await open(t, { path: '#/sandbox', prepare });
  await type(page, 1, LAZY_COMMAND);
  await waitForOutput(page, /^45$/m);
  assert.equal(blocking, 1);
  assert.deepEqual(errors, []);
});

test('once the window has the chunk, the engine needs no network', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await page.evaluate(async () => { await globalThis.ottlaEngineChunk(); });
  await page.route(CHUNK, (route) => route.abort());
  await type(page, 1, LAZY_COMMAND);
  await waitForOutput(page, /^45$/m);
  assert.deepEqual(errors, []);
});

test('a chunk that cannot be downloaded is reported, and the lab resumes when it arrives', ONLY_RELEASE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox', prepare: (page) => page.route(CHUNK, (route) => route.abort()) });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic precious`);
  await waitForOutput(page, /Created topic precious\./);
  await page.waitForTimeout(2_500); // The lab is saved in the background.
  assert.equal(await exists(page, '[data-failure]'), false, 'nothing has needed the chunk yet');

  await type(page, 1, LAZY_COMMAND);
  await waitFor(page, '[data-failure=chunk] button');
  await page.unroute(CHUNK);
  await waitFor(page, 'html[data-engine=running]');
  assert.equal(await exists(page, '[data-failure]'), false);
  await type(page, 1, `kafka-topics.sh ${SERVER} --list | awk '{ print "found " $1 }'`);
  await waitForOutput(page, /^found precious$/m);
});
