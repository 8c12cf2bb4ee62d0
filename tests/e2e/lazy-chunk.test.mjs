// The engine's lazy chunk (`src/worker/lazy.rules`), and the download size that it keeps within budget.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { exists, waitFor, waitForOutput } from './browsers/tab.mjs';
import { advance } from './engine.mjs';
import { firstLesson } from './first.mjs';
import { DIST, ONLY_RELEASE, built, open, site, useSite } from './site.mjs';
import { savedToDisks } from './stored.mjs';
import { SERVER, sees, type } from './terminal.mjs';

/** The limit for everything downloaded until the first lesson is won, compressed with brotli. */
const MAX_DOWNLOAD_BYTES = 3_200_000;
const CHUNK = '**/engine_lazy-*.wasm*';
const LAZY_COMMAND = `seq 6 | awk '{ product = product ? product * $1 : 1 } END { print product }' | jq '. / 16'`;

useSite();

test('the first lesson needs no lazy chunk and stays within the download budget', ONLY_RELEASE, async (t) => {
  const blocking = [];
  const prepare = (page) => page.route(CHUNK, (route) => {
    // The background download stays pending. A synchronous request means that the engine has called a lazy function.
    if (route.request().resourceType() === 'fetch') return undefined;
    blocking.push(route.request().url());
    return route.abort();
  });
  site.sent.clear();
  const { page, errors } = await open(t, { path: '#/lesson/first-records', prepare });
  await firstLesson(page).then(() => advance(page, 60_000)).finally(() => {
    assert.deepEqual(blocking, [], 'the first lesson calls a function that src/worker/lazy.rules makes lazy');
  });
  const bytes = [...site.sent.values()].reduce((sum, size) => sum + size);
  t.diagnostic(`${bytes} bytes until the first lesson is won`);
  assert.ok(bytes <= MAX_DOWNLOAD_BYTES, `${bytes} bytes: make more of the engine lazy in src/worker/lazy.rules`);
  assert.deepEqual([...site.sent.keys()].filter((file) => file.startsWith('lessons/')), [await built('lessons/first-records.json')]);
  assert.deepEqual(errors, []);
});

test('lessons and manual pages are not in the engine', ONLY_RELEASE, async () => {
  const has = async (file, text) => (await readFile(`${DIST}/${await built(file)}`)).includes(text);
  for (const [file, text] of [['lessons/acks.json', 'but no tip was lost'], ['engine_lazy.wasm', 'decode instead of encode']]) {
    assert.deepEqual([await has(file, text), await has('engine_bg.wasm', text)], [true, false], text);
  }
});

test('manual pages print the text from the chunk', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await type(page, 1, 'base64 --help');
  await sees(page, 1, /--decode +decode instead of encode/);
  await type(page, 1, 'man basename');
  await sees(page, 1, 'Prints the last component of a path.');
  await type(page, 1, "man kafka-topics | grep -A1 -E '^(DESCRIPTION|EXAMPLES)' | grep -c '^    [A-Z][a-z]'");
  await sees(page, 1, /^2$/m);
  assert.deepEqual(errors, []);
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
  await savedToDisks(page);
  assert.equal(await exists(page, '[data-failure]'), false, 'nothing has needed the chunk yet');

  await type(page, 1, LAZY_COMMAND);
  await waitFor(page, '[data-failure=chunk] button');
  await page.unroute(CHUNK);
  await waitFor(page, 'html[data-engine=running]');
  assert.equal(await exists(page, '[data-failure]'), false);
  await type(page, 1, `kafka-topics.sh ${SERVER} --list | awk '{ print "found " $1 }'`);
  await waitForOutput(page, /^found precious$/m);
});
