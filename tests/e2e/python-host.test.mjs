// The Python interpreter in the page: its download, offline use, its limits, and replays that match native ones.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { eventually } from './browsers/tab.mjs';
import { openTimeline } from './controls.mjs';
import { ONLY_PYTHON, ONLY_WHOLE, built, open, shot, site, useSite, violations } from './site.mjs';
import { saved, storedValue } from './stored.mjs';
import { hasBrokers, idle, inScrollback, sees, type } from './terminal.mjs';

useSite();

const MODULE = '**/interpreter/module-*.wasm*';
/** A run that `src/native/tests/python_host.rs` recorded, and the hash of all its events. */
const pinned = (name) => readFile(new URL(`../journals/${name}`, import.meta.url), 'utf8');
const JOURNAL = await pinned('python.journal');
const HISTORY_HASH = BigInt(`0x${(await pinned('python.hash')).split('\n')[1]}`);
const END_US = JSON.parse(JOURNAL.trim().split('\n').at(-1)).at;
const LAST_OUTPUT = 'interrupted with 4 totals';

const indicator = (page, state) => page.locator(state ? `[data-python=${state}]` : '[data-python]');
const recoveries = (page) => page.locator('.notice', { hasText: 'saved disks' }).allInnerTexts();

async function openSandbox(t, options) {
  const opened = await open(t, { path: '#/sandbox', ...options });
  await hasBrokers(opened.page);
  return opened;
}

test('the interpreter is downloaded on first use, with progress, and then works offline', ONLY_PYTHON, async (t) => {
  const module = await built('interpreter/module.wasm');
  site.sent.clear();
  const { page, errors } = await openSandbox(t, { serviceWorkers: 'allow' });
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  assert.equal(site.sent.has(module), false, 'neither the page nor the service worker asks for it');

  await type(page, 1, 'python3 -c "print(6 * 7)"');
  await sees(page, 1, /^42$/m);
  await eventually('the module is cached', () => page.evaluate(async (url) => Boolean(await caches.match(url)), module));
  await saved(page, 'sandbox');
  await page.context().setOffline(true);
  await page.reload();
  await inScrollback(page, 1, /^42$/m);
  await type(page, 1, 'python3 -c "print(7 * 8)"');
  await sees(page, 1, /^56$/m);
  assert.deepEqual(await recoveries(page), []);
  assert.deepEqual(errors, []);
});

test('a program waits for a slow or failed download, and can be interrupted meanwhile', ONLY_WHOLE, async (t) => {
  const { page } = await openSandbox(t);
  let fail;
  const failed = new Promise((resolve) => { fail = resolve; });
  await page.route(MODULE, (route) => failed.then(() => route.abort()));
  await type(page, 1, 'python3 -c "print(6 * 7)"');
  await indicator(page, 'loading').getByRole('progressbar').waitFor();
  await shot(page, 'python-download');
  fail();
  await indicator(page, 'failed').waitFor();
  assert.deepEqual(await violations(page), []);

  // In the past no program waits. Back in the present, it waits again. The worker checks this in each tick, before it saves.
  await openTimeline(page);
  const past = page.getByRole('region', { name: 'History', exact: true });
  await page.getByRole('slider', { name: 'Timeline position' }).press('Home');
  await past.waitFor();
  await saved(page);
  await page.getByRole('slider', { name: 'Timeline position' }).press('End');
  await past.waitFor({ state: 'detached' });
  await saved(page);

  await page.getByLabel('Terminal 1 input').press('Control+c');
  await type(page, 1, 'sleep 0.2; echo $((1 + 1))');
  await sees(page, 1, /^2$/m);
  await type(page, 1, 'python3 -c "print(7 * 8)"');
  await page.unroute(MODULE);
  await sees(page, 1, /^56$/m);
  await indicator(page).waitFor({ state: 'detached' });
  assert.deepEqual(await recoveries(page), []);
});

test('a native run resumes with the same history, after waiting for the interpreter', ONLY_PYTHON, async (t) => {
  const { page, url } = await openSandbox(t);
  await saved(page, 'sandbox');
  await page.goto(`${url}glossary.html`);
  const point = { ...JSON.parse(await storedValue(page, 'resume:sandbox')), now_us: END_US, history_hash: 'HASH' };
  await storedValue(page, 'run:sandbox', `${point.lab}\n${JOURNAL}`);
  await storedValue(page, 'resume:sandbox', JSON.stringify(point).replace('"HASH"', HISTORY_HASH));

  // A slow clock in the worker keeps a busy machine from abandoning the replay.
  await page.route('**/worker-*.js', async (route) => {
    const response = await route.fetch();
    const slowClock = 'const now = performance.now.bind(performance); performance.now = () => now() / 100;';
    await route.fulfill({ response, body: `${await response.text()}\n${slowClock}` });
  });
  await page.route(MODULE, (route) => route.abort());
  await page.goto(`${url}#/sandbox`);
  await indicator(page, 'failed').waitFor();
  await page.unroute(MODULE);
  await hasBrokers(page);
  assert.deepEqual(await recoveries(page), [], 'the engine recovers from the disks if the hash differs');
  await inScrollback(page, 2, LAST_OUTPUT);
});

test('a link with Python opens in the middle of its programs, and plays on', ONLY_WHOLE, async (t) => {
  const link = gzipSync(`{"at":${END_US - 3_000_000}}\n${JOURNAL}`).toString('base64url');
  const { page, errors } = await open(t, { path: `#/run/1.${link}` });
  await inScrollback(page, 2, /order 11 /);
  assert.equal(await page.getByText(LAST_OUTPUT).count(), 0);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await sees(page, 2, LAST_OUTPUT);
  assert.deepEqual(errors, []);
});

test('a program that exceeds a limit ends alone, and the lab survives a reload', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openSandbox(t);
  const programs = [
    ['while True: pass', /Check for an endless loop/],
    ['x = []\\nwhile True: x.append([0] * 1000)', /MiB of memory/],
    ['("a " * 14_000_000).split()', /ran out of memory or stack/],
    ['def f(): f()\\nf()', /RecursionError/],
    [`x = ${'('.repeat(400)}1${')'.repeat(400)}`, /levels deep/],
    ['x = 3\\nwhile True: x *= x', /computed for too long/],
  ];
  for (const [index, [code, message]] of programs.entries()) {
    await type(page, 1, `printf '${code}\\n' > a.py; python3 a.py 2> error; python3 -c "print(${index}, $?, 6 * 7)"; tail -n 1 error`);
    await sees(page, 1, new RegExp(`^${index} 1 42$`, 'm'));
    await sees(page, 1, message);
    await idle(page, 1);
  }
  await saved(page, 'sandbox');
  await page.reload();
  await hasBrokers(page);
  await type(page, 1, 'python3 -c "print(open(\'a.py\').read().upper())"');
  await sees(page, 1, 'WHILE TRUE: X *= X');
  assert.deepEqual(errors, []);
});
