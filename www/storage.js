// Separates the data of Ottla sites that share an origin, such as `/a/` and `/b/`.
//
// A site appends a suffix to the names of its database, its Web Lock and its local storage keys. Earlier releases used no suffix, so one
// site per origin adopts the plain names, and with them any existing data. Nothing is copied or deleted.

const SITE = new URL('./', import.meta.url);
/** The local storage key that holds the folder of the site with the plain names. */
const OWNER_KEY = 'ottla-owner';
/** The session storage key that holds the number of the stored lab that this tab writes. */
const TAB_LAB_KEY = 'ottla-tab-lab';
/** The prefix of the caches of earlier releases; see `sw.js`. */
const LEGACY_CACHE_PREFIX = 'ottla-';

/** @type {Promise<string> | undefined} */
let suffix;

/** @returns {Promise<string>} This site's suffix: empty for the owner of the plain names, otherwise for example `@/b/`. */
export function storageSuffix() {
  // Where local storage is blocked or full, no owner can be recorded. The plain names keep existing data reachable.
  suffix ??= ownsPlainNames().then((isOwner) => (isOwner ? '' : `@${SITE.pathname}`), () => '');
  return suffix;
}

/**
 * Asks the browser to protect the site's data from eviction.
 * @returns {Promise<boolean>} Whether WebKit refused. It then deletes the data after seven days without a visit.
 */
export async function protectStorage() {
  // The API is unavailable over plain HTTP.
  const isGranted = await navigator.storage?.persist?.().catch(() => false);
  return !isGranted && navigator.vendor.startsWith('Apple');
}

/**
 * @param {string} siteSuffix
 * @param {number | undefined} number The stored lab that this tab writes.
 */
export function rememberLab(siteSuffix, number) {
  try {
    sessionStorage.setItem(TAB_LAB_KEY + siteSuffix, String(number ?? ''));
  } catch {
    // After a reload, the tab then opens its lesson's lab.
  }
}

/**
 * The stored lab that this tab had, if the page was reloaded. A duplicated tab also has the key, but not the lab.
 * @param {string} siteSuffix
 */
export function labBeforeReload(siteSuffix) {
  try {
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    return (navigation.type === 'reload' && Number(sessionStorage.getItem(TAB_LAB_KEY + siteSuffix))) || undefined;
  } catch {
    return undefined;
  }
}

/** @returns {boolean} Whether this site's own service worker serves the page. That of a site in a parent folder does not count. */
export function isServedOffline() {
  try {
    return navigator.serviceWorker?.controller?.scriptURL === new URL('./sw.js', SITE).href;
  } catch {
    return false; // A sandboxed frame may not read `navigator.serviceWorker`.
  }
}

/** The first site to be opened becomes the owner, unless the existing data evidently belongs to another. */
async function ownsPlainNames() {
  // A site that has been given a suffix keeps it, even if the evidence disappears.
  const suffixedKey = `${OWNER_KEY}@${SITE.pathname}`;
  if (localStorage.getItem(suffixedKey) !== null) return false;
  if (localStorage.getItem(OWNER_KEY) === null && await isLegacySiteElsewhere().catch(() => false)) {
    localStorage.setItem(suffixedKey, SITE.pathname);
    return false;
  }
  if (localStorage.getItem(OWNER_KEY) === null) localStorage.setItem(OWNER_KEY, SITE.pathname);
  return localStorage.getItem(OWNER_KEY) === SITE.pathname;
}

/** Whether an earlier release was cached for offline use on this origin, but not from this folder. */
async function isLegacySiteElsewhere() {
  const names = (await caches.keys()).filter((name) => name.startsWith(LEGACY_CACHE_PREFIX));
  const pages = await Promise.all(names.map((cacheName) => caches.match(SITE, { cacheName, ignoreVary: true })));
  return names.length > 0 && !pages.some(Boolean);
}
