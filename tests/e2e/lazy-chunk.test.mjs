// The engine's chunks (`tools/src/split`), and the download size that they keep within budget.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { exists, waitForOutput } from './browsers/tab.mjs';
import { mainMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { firstLesson } from './first.mjs';
import { learn } from './learner.mjs';
import { firstLessonWithMistakes } from './newcomer.mjs';
import { DIST, ONLY_RELEASE, ONLY_WHOLE, ONLY_WHOLE_RELEASE, built, open, shot, site, useSite } from './site.mjs';
import { saved, savedToDisks } from './stored.mjs';
import { SERVER, enter, hasBrokers, idle, inScrollback, output, reopen, sees, topic, type } from './terminal.mjs';

/** The limit for everything downloaded until the first lesson is won, compressed with brotli. */
const MAX_DOWNLOAD_BYTES = 2_870_000;
const CHUNK = '**/engine_rest-*.wasm*';
const BOTH_CHUNKS = '**/engine_{basics,rest}-*.wasm*';
const RECORD_AGAIN = 'Run `cargo xtask record-engine`, and commit src/site/worker/chunks.recording';
const LAZY_COMMAND = `seq 6 | awk '{ product = product ? product * $1 : 1 } END { print product }' | jq '. / 16'`;

useSite();

const indicator = (page, state) => page.locator(`[data-chunk=${state}]`);
const produce = (value) => `echo ${value} | kafka-console-producer.sh ${SERVER} --topic precious`;

/** Opens the site. Its requests for the last chunk, or for the files of `pattern`, are answered only after `chunk.release()`. */
async function openWithoutChunk(t, path, pattern = CHUNK) {
  const chunk = { requests: 0 };
  const released = new Promise((resolve) => { chunk.release = resolve; });
  const prepare = (page) => page.route(pattern, async (route) => {
    chunk.requests += 1;
    await released;
    await route.continue();
  });
  return { ...await open(t, { path, prepare }), chunk };
}

/** Leaves a consumer running in terminal 2, which has printed one record. */
async function startConsumer(page) {
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic precious --partitions 1`);
  await sees(page, 1, 'Created topic precious.');
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic precious --from-beginning`);
  await type(page, 1, produce('before'));
  await sees(page, 2, /^before$/m);
  await idle(page, 1);
}

async function assertUndisturbed(page) {
  assert.equal(await exists(page, '[data-chunk], [data-failure], .notice'), false);
  assert.doesNotMatch(await page.locator('body').innerText(), /crashed/);
}

/**
 * Fails as soon as the lab waits for a chunk. A new or renamed function never causes that, only a call of one that the recording lists.
 * @param {import('playwright-core').Page} page
 * @param {Promise<unknown>} playing
 */
async function assertNoWait(page, playing) {
  const waits = indicator(page, 'loading').waitFor({ timeout: 0 }).then(() => true, () => false);
  const hasWaited = await Promise.race([waits, playing.then(() => false)]);
  assert.ok(!hasWaited, `The lesson now calls a function that loads later, so it waits for the whole engine. ${RECORD_AGAIN}`);
}

test('the first lesson needs no chunk and stays within the download budget', ONLY_RELEASE, async (t) => {
  site.sent.clear();
  const { page, errors } = await openWithoutChunk(t, '#/lesson/first-records', BOTH_CHUNKS);
  await assertNoWait(page, firstLesson(page).then(() => advance(page, 60_000)));
  const bytes = [...site.sent.values()].reduce((sum, size) => sum + size);
  t.diagnostic(`${bytes} bytes until the first lesson is won`);
  assert.ok(bytes <= MAX_DOWNLOAD_BYTES, `${bytes} bytes: new code loads first until it is recorded. ${RECORD_AGAIN}`);
  assert.deepEqual([...site.sent.keys()].filter((file) => file.startsWith('lessons/')), [await built('lessons/first-records.json')]);
  assert.deepEqual(errors, []);
});

test('common mistakes in the first lesson do not need the last chunk', ONLY_WHOLE_RELEASE, async (t) => {
  const { page, errors } = await openWithoutChunk(t, '#/lesson/first-records');
  await assertNoWait(page, firstLessonWithMistakes(page));
  assert.deepEqual(errors, []);
});

test('another lesson of Basics opens with the first chunk, and does not need the last', ONLY_WHOLE_RELEASE, async (t) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  const prepare = async (page) => {
    await page.route(BOTH_CHUNKS, (route) => released.then(() => route.continue()));
    await page.route(CHUNK, () => {});
  };
  const { page, errors } = await open(t, { path: '#/lesson/partitions', prepare, ready: false });
  await indicator(page, 'loading').waitFor();
  release();
  await indicator(page, 'loading').waitFor({ state: 'detached' });
  await assertNoWait(page, learn(page, { insists: false }));
  assert.deepEqual(errors, []);
});

test('lessons and manual pages are not in the engine', ONLY_RELEASE, async () => {
  const has = async (file, text) => (await readFile(`${DIST}/${await built(file)}`)).includes(text);
  for (const [file, text] of [['lessons/acks.json', 'Which producer would not retry?'], ['engine_basics.wasm', 'decode instead of encode']]) {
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

test('once the window has the chunk, the engine needs no network', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await page.evaluate(async () => { await globalThis.ottlaEngineChunk(); });
  await page.route(CHUNK, (route) => route.abort());
  await type(page, 1, LAZY_COMMAND);
  await waitForOutput(page, /^45$/m);
  assert.deepEqual(errors, []);
});

test('a delayed chunk is downloaded once, and the run continues with its programs', ONLY_WHOLE_RELEASE, async (t) => {
  const { page, errors, chunk } = await openWithoutChunk(t, '#/sandbox');
  await startConsumer(page);
  await enter(page, 1, LAZY_COMMAND);
  await indicator(page, 'loading').getByRole('progressbar').waitFor();
  await shot(page, 'chunk-loading');
  await enter(page, 1, produce('typed-meanwhile'));
  chunk.release();
  await waitForOutput(page, /^45$/m);
  await sees(page, 2, /^typed-meanwhile$/m);
  assert.equal((await output(page, 2).innerText()).match(/^before$/gm).length, 1);
  await assertUndisturbed(page);
  assert.equal(chunk.requests, 1);
  assert.deepEqual(errors, []);

  // The second worker has saved the whole run.
  await saved(page, 'sandbox');
  await page.reload();
  await hasBrokers(page);
  await inScrollback(page, 1, /^45$/);
  await type(page, 1, `kafka-get-offsets.sh ${SERVER} --topic precious`);
  await sees(page, 1, 'precious:0:2');
});

test('a refused chunk is retried, and the run continues when it arrives', ONLY_RELEASE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox', prepare: (page) => page.route(CHUNK, (route) => route.abort()) });
  await startConsumer(page);
  assert.equal(await exists(page, '[data-chunk]'), false, 'nothing has needed the chunk yet');
  await enter(page, 1, LAZY_COMMAND);
  await indicator(page, 'failed').getByRole('button', { name: 'Reload' }).waitFor();
  await shot(page, 'chunk-refused');
  await page.waitForRequest(CHUNK);
  await page.unroute(CHUNK);
  await waitForOutput(page, /^45$/m);
  await type(page, 1, produce('after'));
  await sees(page, 2, /^after$/m);
  await assertUndisturbed(page);
});

test('a lesson keeps its step while it waits for a manual page', ONLY_WHOLE, async (t) => {
  const { page, errors, chunk } = await openWithoutChunk(t, '#/lesson/first-records', BOTH_CHUNKS);
  await firstLesson(page, async (moment) => {
    if (moment !== 'middle') return;
    await enter(page, 4, 'man basename');
    await indicator(page, 'loading').waitFor();
    chunk.release();
    await sees(page, 4, 'Prints the last component of a path.');
  });
  await assertUndisturbed(page);
  assert.deepEqual(errors, []);
});

test('a lesson whose lab needs the chunk opens when it arrives', ONLY_WHOLE_RELEASE, async (t) => {
  const { page, errors, chunk } = await openWithoutChunk(t, '#/lesson/zookeeper');
  await indicator(page, 'loading').waitFor();
  chunk.release();
  await hasBrokers(page);
  await saved(page, 'zookeeper');
  await assertUndisturbed(page);
  assert.deepEqual(errors, []);
});

test('a link opens when the chunk arrives', ONLY_WHOLE_RELEASE, async (t) => {
  const { page: sender } = await open(t, { path: '#/sandbox' });
  await startConsumer(sender);
  await mainMenu(sender, 'Share');
  const [path] = /#\/run\/\S+/.exec(await sender.locator('.share-link', { hasText: '#/run/' }).textContent());
  const { page, errors, chunk } = await openWithoutChunk(t, path);
  await indicator(page, 'loading').waitFor();
  chunk.release();
  await inScrollback(page, 2, /^before$/);
  assert.deepEqual(errors, []);
});

test('a run from a file opens when the chunk arrives', ONLY_WHOLE_RELEASE, async (t) => {
  const { page, errors, chunk } = await openWithoutChunk(t, '#/sandbox');
  await hasBrokers(page);
  await mainMenu(page, 'Settings');
  const journal = fileURLToPath(new URL('../stored/journal-1/first-lab.journal', import.meta.url));
  await page.locator('input[type=file][accept*=".journal"]').setInputFiles(journal);
  await indicator(page, 'loading').waitFor();
  chunk.release();
  await page.locator('.notice').first().waitFor();
  await advance(page, 60_000);
  await page.getByRole('button', { name: /^Play/ }).first().click();
  await type(page, 1, LAZY_COMMAND);
  await sees(page, 1, /^45$/m);
  assert.deepEqual(errors, []);
});

test('a saved lab waits for the chunk, and is not replaced meanwhile', async (t) => {
  const { page, errors, chunk } = await openWithoutChunk(t, '#/sandbox');
  await startConsumer(page);
  await savedToDisks(page);
  await page.reload();
  await indicator(page, 'loading').waitFor();
  chunk.release();
  await hasBrokers(page);
  await type(page, 1, `kafka-get-offsets.sh ${SERVER} --topic precious`);
  await sees(page, 1, 'precious:0:1');
  assert.deepEqual(errors, []);
});

test('a tab that waits for the chunk does not take the storage back from another tab', ONLY_WHOLE_RELEASE, async (t) => {
  const { page: first, url, chunk } = await openWithoutChunk(t, '#/sandbox');
  await startConsumer(first);
  await savedToDisks(first);
  await enter(first, 1, LAZY_COMMAND);
  await indicator(first, 'loading').waitFor();

  const second = await first.context().newPage();
  await second.goto(`${url}#/sandbox`);
  await topic(second, 'precious').waitFor();
  await type(second, 1, `kafka-topics.sh ${SERVER} --create --topic second`);
  await sees(second, 1, 'Created topic second.');
  chunk.release();
  await sees(first, 1, /^45$/m);
  await savedToDisks(second);
  await first.close();
  await reopen(second, url);
  await topic(second, 'second').waitFor();
});
