// The guarantees of the helpers that all other end-to-end tests rely on.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ESLint } from 'eslint';
import { dockButton, terminalTab } from './controls.mjs';
import { advance, applied } from './engine.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, useSite } from './site.mjs';
import { saved, storedValue } from './stored.mjs';
import { hasBrokers, idle, output, sees, type } from './terminal.mjs';

useSite();

const ONCE = { timeout: 0 };
const doesNotSee = (page, text) => assert.rejects(sees(page, 1, text, ONCE), /has no new output/);
const state = (page) => page.locator('#terminal-0').getAttribute('data-state');
const nowMs = async (page) => Number(await page.locator('.screen').getAttribute('data-now-ms'));

/** A lab in which time passes only through `advance`. */
async function openPaused(t, path = '#/sandbox') {
  const { page } = await open(t, { path });
  await hasBrokers(page);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await advance(page, 100);
  return page;
}

test('sees matches neither typed text, nor an earlier command\'s output, nor the same row twice', async (t) => {
  const page = await openPaused(t);
  await type(page, 1, 'echo first # comment');
  await advance(page, 500);
  await doesNotSee(page, 'comment');
  await doesNotSee(page, 'f.rst');
  await sees(page, 1, /^first$/, ONCE);

  await type(page, 1, 'echo again; sleep 2; echo again >&2; cat > /dev/null');
  await advance(page, 500);
  await doesNotSee(page, 'first');
  await sees(page, 1, /^again$/, ONCE);
  await doesNotSee(page, /^again$/);
  await advance(page, 2_000);
  await sees(page, 1, /^again$/, ONCE);

  await type(page, 1, 'input');
  await doesNotSee(page, 'input');
});

test('sees ignores the output before a command that is still queued', ONLY_WHOLE, async (t) => {
  const page = await openPaused(t, '#/lesson/first-records');
  await type(page, 1, 'echo Created; sleep 600');
  await advance(page, 500);
  await dockButton(page, /^Run in terminal 1: kafka-topics/).click();
  await doesNotSee(page, 'Created');
});

test('type opens a terminal that has no tab, and sees selects one that is hidden', ONLY_WHOLE, async (t) => {
  const page = await openPaused(t);
  for (const terminal of [3, 1]) await type(page, terminal, `echo in $((${terminal}))`);
  await advance(page, 500);
  await sees(page, 3, /^in 3$/);
  assert.equal(await terminalTab(page, 3).getAttribute('aria-pressed'), 'true');
});

test('type returns after the echo, even if the engine starts later, and idle after the exit', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.route('**/worker-*.js', async (route) => {
    await page.getByText('queued', { exact: true }).waitFor();
    await route.continue();
  });
  const { page } = await open(t, { path: '#/sandbox', ready: false, prepare });
  await type(page, 1, 'sleep 1; echo done');
  assert.match(await output(page, 1).textContent(), /sleep 1; echo done/);
  await idle(page, 1);
  await sees(page, 1, 'done', ONCE);
});

test('advance lets exactly the given time pass, and a terminal is busy until its command exits', ONLY_WHOLE, async (t) => {
  const page = await openPaused(t);
  const start = await nowMs(page);
  await type(page, 1, 'sleep 10');
  assert.equal(await state(page), 'busy');
  await advance(page, 9_000);
  assert.deepEqual([await nowMs(page) - start, await state(page)], [9_000, 'busy']);
  await advance(page, 2_000);
  assert.deepEqual([await nowMs(page) - start, await state(page)], [11_000, 'idle']);
});

test('saved covers the journal and the terminals, also of a lab that has not changed', ONLY_WHOLE, async (t) => {
  const page = await openPaused(t);
  for (const word of ['apple', 'banana']) {
    await type(page, 1, `echo ${word}`);
    await saved(page, 'sandbox');
    for (const key of ['screen:sandbox', 'run:sandbox']) assert.ok((await storedValue(page, key)).includes(word), key);
  }
  await saved(page);
  await assert.rejects(saved(page, 'acks'), /not stored/);
});

test('saved waits for the transaction to commit', ONLY_WHOLE, async (t) => {
  const page = await openPaused(t);
  await saved(page);
  const before = await page.locator('html').getAttribute('data-saved');
  const [worker] = page.workers();
  await worker.evaluate(() => {
    const { put } = IDBObjectStore.prototype;
    Object.assign(globalThis, { isHeld: true, reads: 0 });
    IDBObjectStore.prototype.put = function (...args) {
      // A transaction cannot commit while it has a pending request.
      const hold = () => {
        globalThis.reads += 1;
        if (globalThis.isHeld) this.count().onsuccess = hold;
      };
      hold();
      return put.apply(this, args);
    };
  });
  await type(page, 1, 'echo held');
  const saving = saved(page);
  await retry(async () => assert.ok(await worker.evaluate(() => globalThis.reads) > 5_000));
  await applied(page);
  assert.equal(await page.locator('html').getAttribute('data-saved'), before);
  await worker.evaluate(() => { globalThis.isHeld = false; });
  await saving;
  assert.match(await storedValue(page, 'run:sandbox'), /echo held/);
});

test('retry returns the first success, or throws the last failure', async () => {
  let calls = 0;
  assert.equal(await retry(() => { assert.equal(calls += 1, 3); return 'done'; }), 'done');
  await assert.rejects(retry(() => assert.fail('still wrong'), ONCE), /still wrong/);
});

test('ESLint refuses fixed sleeps, also in the files that its other rules exempt', async () => {
  const eslint = new ESLint({ cwd: fileURLToPath(new URL('../../', import.meta.url)), overrideConfigFile: 'tests/e2e/eslint.config.mjs' });
  const sleeps = ['page.waitForTimeout(9)', 'new Promise((done) => setTimeout(done, 9))', "import { setTimeout as sleep } from 'node:timers/promises'"];
  for (const filePath of ['tests/e2e/ui.test.mjs', 'tests/e2e/browsers/new.mjs']) {
    for (const code of sleeps) {
      const [{ messages }] = await eslint.lintText(code, { filePath });
      assert.ok(messages.some(({ ruleId }) => ruleId === 'no-restricted-syntax'), `${filePath}: ${code}`);
    }
  }
});
