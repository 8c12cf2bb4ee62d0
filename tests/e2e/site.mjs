// What every end-to-end test needs: the built site, a browser, and a page that reports each error.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { after, before } from 'node:test';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { retry } from './retry.mjs';
import { serve } from './server.mjs';

const root = new URL('../../', import.meta.url);
export const DIST = process.env.DIST ?? fileURLToPath(new URL('dist', root));
const SHOTS = fileURLToPath(new URL('target/screenshots/', root));
export const AXE = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/// The path of a file of the built site, by its name in the sources.
export async function built(source) {
  const { files } = JSON.parse(await readFile(`${DIST}/files.json`, 'utf8'));
  return Object.keys(files).find((path) => files[path].source === source);
}

/// Whether what is slow and seldom breaks is tested too.
export const WHOLE = process.env.WHOLE === 'yes';

/** The options of a test that only `e2e-all` runs, to keep CI short. */
export const ONLY_WHOLE = { skip: !WHOLE && 'runs in `cargo xtask test --all`' };

/** The options of a test that needs the release build's files or speed. xtask sets `RELEASE`, so no stage skips it by accident. */
export const ONLY_RELEASE = { skip: !process.env.RELEASE && !existsSync(`${DIST}/index.html.br`) && 'needs a release build' };

/** The options of a slow test that also needs the release build. */
export const ONLY_WHOLE_RELEASE = WHOLE ? ONLY_RELEASE : ONLY_WHOLE;

/** Whether the site must have the Python interpreter. The `e2e` stage builds it without. */
export const HAS_PYTHON = WHOLE || Boolean(await built('interpreter/module.wasm'));

/** The options of a test that runs Python. */
export const ONLY_PYTHON = HAS_PYTHON ? {} : ONLY_WHOLE;

/// The variants of a test that run: the named ones, or all of them with WHOLE. An unknown name must not switch the test off.
export function looks(all, ...names) {
  assert.deepEqual(names.filter((name) => !(name in all)), [], 'unknown variants');
  return Object.entries(all).filter(([name]) => WHOLE || names.includes(name));
}

export const WIDE = { width: 1440, height: 900 };
export const NARROW = { width: 360, height: 740 };

export let site;
let browser;

/// Chromium as people have it. For each storage of its own it opens a window, unseen, and its address bar costs more than loading the page.
export const BROWSER = process.env.CHROMIUM ?? '/usr/bin/chromium';
/// The same without windows, where it is installed.
const SHELL = '/usr/bin/chromium-headless-shell';
const QUICKEST = WHOLE || process.env.CHROMIUM || !existsSync(SHELL) ? BROWSER : SHELL;

/// A browser that makes no requests of its own; `host` is this machine.
export const launch = ({ host = 'localhost', executablePath = QUICKEST, args = [] } = {}) => chromium.launch({
  executablePath,
  headless: true,
  args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
    '--disable-component-update', '--disable-sync', `--host-resolver-rules=MAP ${host} 127.0.0.1`, ...args],
});

/// Call once in each test file. With `host` the site is reached by that name, over plain http: such a page is no secure one.
export function useSite({ host, ...options } = {}) {
  before(async () => {
    site = await serve(DIST, options);
    if (host) site.url = site.url.replace('127.0.0.1', host);
    browser = await launch({ host });
  });
  after(async () => {
    await browser?.close();
    site?.close();
  });
}

/// Waits until what is read is as wanted: a page is drawn a moment after a key or a click, on a busy machine a long one.
export async function settles(page, read, wanted) {
  await retry(async () => assert.deepEqual(await read(), wanted));
}

/** Tests open an image to reach the storage without an engine. The browser then asks for this icon, at a time of its own choosing. */
const isDefaultIcon = (url) => url === new URL('/favicon.ico', site.url).href;

/// A page with a storage of its own; `prepare` is called with it before it opens the site. `errors` holds every uncaught error, console error, and failed or outside request.
export async function open(t, { path = '#/lesson/first-records', ready = true, prepare = async () => {}, ...options } = {}) {
  // What tests put in a file's place comes from the network: only those that say so let the site be kept for offline use.
  const context = await browser.newContext({ viewport: WIDE, serviceWorkers: 'block', ...options });
  t.after(() => context.close());
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error' && !isDefaultIcon(message.location().url)) errors.push(message.text());
  });
  page.on('requestfailed', (request) => {
    // Leaving the page cancels its background downloads. A missing file is still reported, as a console error.
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') errors.push(`failed: ${request.url()}`);
  });
  page.on('request', (request) => {
    const local = request.url().startsWith(site.url) || request.url().startsWith('data:') || isDefaultIcon(request.url());
    if (!local) errors.push(`outside: ${request.url()}`);
  });
  await prepare(page);
  await page.goto(site.url + path);
  if (ready) {
    // An error before the engine runs ends the test at once.
    const failed = new Promise((_, reject) => page.once('pageerror', reject));
    failed.catch(() => {});
    await Promise.race([page.locator('html[data-engine="running"]').waitFor({ state: 'attached' }), failed]);
  }
  return { page, errors, url: site.url };
}

/// Writes a picture into target/screenshots/, for a person to look at.
export async function shot(page, name) {
  await mkdir(SHOTS, { recursive: true });
  await page.screenshot({ path: `${SHOTS}${name}.png` });
}

/// The ids of axe-core's violations, with the places.
export async function violations(page) {
  await page.evaluate(AXE);
  // To preload adopted style sheets, axe-core copies them into a `style` element, which the page's policy reports. No default rule needs them.
  // Describing every element that passes would take half of the time.
  const found = await page.evaluate(() => globalThis.axe.run({ preload: { assets: ['media'] }, resultTypes: ['violations'] }));
  if (found.passes.length < 5) throw new Error('axe-core saw hardly anything');
  return found.violations.map((rule) => `${rule.id}: ${rule.nodes.map((node) => node.target.join(' ')).join(', ')}`);
}
