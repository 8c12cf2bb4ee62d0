// The service worker on a host that redirects `/x.html` to `/x`.
import assert from 'node:assert/strict';
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { serve } from './server.mjs';
import { DIST, ONLY_WHOLE, launch } from './site.mjs';

const PREFIX = '/some/path/';
const CACHED_PAGES = { errors: '.doc-error', glossary: '.doc-terms', index: '#course' };

/** Caches and serves pages as earlier releases did: with the redirect. */
const EARLIER_WORKER = `
  oninstall = (event) => event.waitUntil(caches.open('ottla:${PREFIX}:earlier').then((cache) => cache.addAll(['./', './errors.html'])));
  onfetch = (event) => event.respondWith(caches.match(event.request).then((cached) => cached ?? fetch(event.request)));`;

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

/** Serves `dir`, and returns a page that its service worker controls. */
async function visit(t, dir) {
  const site = await serve(dir, { prefix: PREFIX, cleanUrls: true });
  const context = await browser.newContext();
  t.after(() => context.close().finally(site.close));
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto(`${site.url}glossary.html`);
  assert.equal(page.url(), `${site.url}glossary`);
  await page.evaluate(async () => { globalThis.registration = await navigator.serviceWorker.register('./sw.js'); });
  await page.waitForFunction(() => globalThis.registration.active?.state === 'activated');
  await page.reload();
  return { site, page };
}

async function opens(page, url, selector) {
  const response = await page.goto(url, { waitUntil: 'domcontentloaded' });
  assert.ok(response.fromServiceWorker(), url);
  assert.ok(await page.locator(selector).count() > 0, url);
}

async function opensCachedPages(page, site) {
  for (const [name, selector] of Object.entries(CACHED_PAGES)) {
    for (const ending of ['.html', '', '.html?from=mail#top', '?from=mail#top']) await opens(page, site.url + name + ending, selector);
  }
  await opens(page, site.url, CACHED_PAGES.index);
}

test('every page opens at both of its addresses', async (t) => {
  const { site, page } = await visit(t, DIST);
  await opensCachedPages(page, site);
  for (const path of ['lesson/acks.html', 'lesson/acks']) await opens(page, site.url + path, '.doc-start');
  assert.equal((await page.goto(`${site.url}missing`)).status(), 404);
});

test('cached pages open at both addresses offline', ONLY_WHOLE, async (t) => {
  const { site, page } = await visit(t, DIST);
  site.close();
  await opensCachedPages(page, site);
});

test('an update repairs the cache of an earlier release before the visitor accepts it', ONLY_WHOLE, async (t) => {
  const earlier = await mkdtemp(join(tmpdir(), 'ottla-site-'));
  t.after(() => rm(earlier, { recursive: true }));
  await cp(DIST, earlier, { recursive: true, filter: (path) => !/\.(br|gz|wasm)$/.test(path) });
  await writeFile(join(earlier, 'sw.js'), EARLIER_WORKER);
  const { site, page } = await visit(t, earlier);
  assert.ok(await page.evaluate(async () => (await caches.match('./errors.html')).redirected));

  site.dir = DIST;
  await page.evaluate(async () => {
    const registration = globalThis.registration = await navigator.serviceWorker.ready;
    // A check that the browser started earlier can still have fetched the old script.
    while (!registration.installing && !registration.waiting) await registration.update();
  });
  await page.waitForFunction(() => globalThis.registration.waiting);
  const tab = await page.context().newPage();
  await opens(tab, `${site.url}errors.html`, CACHED_PAGES.errors);

  await page.evaluate(() => globalThis.registration.waiting.postMessage('switch'));
  await page.waitForFunction(() => !globalThis.registration.waiting);
  site.close();
  for (const path of ['errors.html', 'errors']) await opens(tab, site.url + path, CACHED_PAGES.errors);
});
