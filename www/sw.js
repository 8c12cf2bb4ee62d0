// The service worker: keeps one whole build of the site, and answers with it, so that the page works without a network. A build has a cache
// of its own, which is full before any page is answered from it; another build waits until a person wants it.
// Packing the site writes `SITE` above this: what the build consists of.

/**
 * @typedef {[path: string, integrity: string]} SiteFile
 * @typedef {{ build: string, files: SiteFile[], onDemand: Record<string, SiteFile[]> }} Site `onDemand` has groups of large files, by the
 *   start of their paths. A group is cached once a page has used it.
 * @type {ServiceWorkerGlobalScope & { SITE: Site }}
 */
const worker = /** @type {any} */ (self);
const { build, files, onDemand } = worker.SITE;
const PAGE = new URL('./', location.href).href;
/** Caches belong to the origin, so their names include the site's folder. */
const PREFIX = `ottla:${new URL(PAGE).pathname}:`;
/** Earlier releases named a cache `ottla-BUILD`, whichever folder it was for. */
const LEGACY_PREFIX = 'ottla-';
const CACHE = PREFIX + build;
/** Servers send the same content whatever the browser says of itself. */
const ANYHOW = { ignoreVary: true };

/**
 * Takes each file, or fails as a whole.
 * @param {SiteFile[]} wanted
 */
async function fill(wanted) {
  const cache = await caches.open(CACHE);
  await Promise.all(wanted.map(async ([path, integrity]) => {
    const url = new URL(path, location.href).href;
    // A name with a hash means the same content in every build.
    const kept = /-[0-9a-f]{16}\./.test(path) && (await caches.match(url, ANYHOW));
    await cache.put(url, kept || (await take(url, integrity)));
  }));
}

/**
 * A file from the browser's cache or the network. What is not of this build is asked for past the caches, and then refused.
 * @param {string} url
 * @param {string} integrity
 * @returns {Promise<Response>}
 */
async function take(url, integrity) {
  const response = await fetch(url, { integrity }).catch(() => fetch(url, { integrity, cache: 'reload' }));
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response.redirected ? withoutRedirect(response) : response;
}

/**
 * Some hosts redirect `x.html` to `x`, and browsers refuse a redirected response as the answer to a navigation.
 * @param {Response} response
 */
async function withoutRedirect(response) {
  return new Response(await response.blob(), { headers: response.headers });
}

/**
 * Replaces the redirected pages in an earlier release's cache. Its worker stays active until the visitor accepts the update.
 * @param {string} name
 */
async function repair(name) {
  const cache = await caches.open(name);
  for (const request of await cache.keys()) {
    const response = request.url.endsWith('.html') && (await cache.match(request, ANYHOW));
    if (response && response.redirected) await cache.put(request, await withoutRedirect(response));
  }
}

/**
 * What a request is cached under. A page has one entry, with or without `.html` and whatever its query.
 * @param {Request} request
 */
function cacheKey(request) {
  const name = request.url.split(/[?#]/)[0].slice(PAGE.length).replace(/\.html$/, '');
  if (name === '' || name === 'index') return PAGE;
  return files.some(([path]) => path === `./${name}.html`) ? `${PAGE}${name}.html` : request;
}

/**
 * The page of this build. What it names is the same in every cache: another tab may still run another build.
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function answer(request) {
  const own = await caches.open(CACHE);
  return (await own.match(cacheKey(request), ANYHOW)) ?? (await caches.match(request, ANYHOW)) ?? fetch(request);
}

/** @returns {Promise<string[]>} The names of the caches that earlier releases filled for this site. */
async function legacyCaches() {
  const names = (await caches.keys()).filter((name) => name.startsWith(LEGACY_PREFIX));
  const pages = await Promise.all(names.map((cacheName) => caches.match(PAGE, { ...ANYHOW, cacheName })));
  return names.filter((_, index) => pages[index]);
}

/**
 * The files of every on-demand group to which one of the URLs belongs.
 * @param {string[]} urls
 */
function groupsOf(urls) {
  return Object.entries(onDemand).flatMap(([start, group]) => (urls.some((url) => url.startsWith(PAGE + start)) ? group : []));
}

/**
 * Caches the on-demand group of a file that a page has downloaded.
 * @param {string} used
 */
async function cacheGroup(used) {
  const cache = await caches.open(CACHE);
  const group = groupsOf([used]);
  const cached = await Promise.all(group.map(([path]) => cache.match(new URL(path, location.href), ANYHOW)));
  await fill(group.filter((_, index) => !cached[index]));
}

async function install() {
  const older = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  const isFirst = older.length === 0;
  await Promise.all(older.map(repair));
  // What worked offline before an update must work afterwards.
  const requests = await Promise.all(older.map(async (name) => (await caches.open(name)).keys()));
  await fill([...files, ...groupsOf(requests.flat().map(({ url }) => url))]);
  // A cached page of an earlier release cannot start once its files have left the server, so it can never ask for this update.
  if (isFirst && (await legacyCaches()).length > 0) await worker.skipWaiting();
}

/**
 * Other builds go as soon as no page but this one is open. One that waits is not touched.
 * @param {string} page
 */
async function tidy(page) {
  const pages = await worker.clients.matchAll({ includeUncontrolled: true });
  const { installing, waiting } = worker.registration;
  if (installing || waiting || pages.some(({ id, url }) => id !== page && url.startsWith(PAGE))) return;
  const old = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  await Promise.all([...old, ...await legacyCaches()].map((name) => caches.delete(name)));
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(PAGE)) event.respondWith(answer(event.request));
});
worker.addEventListener('message', (event) => {
  if (event.data === 'switch') worker.skipWaiting();
  if (typeof event.data?.used === 'string') event.waitUntil(cacheGroup(event.data.used));
  if (event.data === 'started' && event.source instanceof Client) event.waitUntil(tidy(event.source.id));
});
