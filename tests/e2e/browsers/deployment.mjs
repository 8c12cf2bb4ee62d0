// Simulates deployments of the built site.
import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { serve } from '../server.mjs';
import { DIST } from '../site.mjs';

const TEXT_FILE = /\.(css|html|js|webmanifest)$/;

const integrity = (bytes) => `sha256-${createHash('sha256').update(bytes).digest('base64')}`;

/** Gives every hashed file name in a text another hash. */
const renamed = (text) => text.replace(/-([0-9a-f]{16})\./g, (_, hash) => `-${[...hash].reverse().join('')}.`);

/** A folder that is deleted after the test. */
export async function temporaryFolder(t) {
  const dir = await mkdtemp(join(tmpdir(), 'ottla-site-'));
  t.after(() => rm(dir, { recursive: true }));
  return dir;
}

/** Serves a site as many static hosts do: the HTTP cache may not reuse any file without asking the server. */
export async function serveUncached(t, dir = DIST, prefix = '/some/path/') {
  const site = await serve(dir, { prefix, cacheControl: 'max-age=0' });
  t.after(site.close);
  return site;
}

/** Writes the next build of the site, whose id is `next`, and returns its folder. None of the current hashed files exists in it. */
export async function nextBuild(t) {
  const dir = await temporaryFolder(t);
  const { files } = JSON.parse(await readFile(join(DIST, 'files.json'), 'utf8'));
  let worker = renamed(await readFile(join(DIST, 'sw.js'), 'utf8')).replace(/build:'\w+'/, "build:'next'");
  for (const path of Object.keys(files)) {
    const before = await readFile(join(DIST, path));
    const after = TEXT_FILE.test(path) ? renamed(before.toString()) : before;
    worker = worker.replaceAll(integrity(before), integrity(after));
    await mkdir(dirname(join(dir, path)), { recursive: true });
    await writeFile(join(dir, renamed(path)), after);
  }
  await writeFile(join(dir, 'sw.js'), worker);
  return dir;
}

/** Identifies the build that a tab shows, by the hashed name of its boot script. */
export const buildOf = (tab) => tab.evaluate(() => document.querySelector('script[src*="boot-"]').src);

/** Makes the browser look for an update, and waits until that has been downloaded. */
export const hasWaitingUpdate = (tab) => tab.evaluate(async () => {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration.installing && !registration.waiting) await registration.update();
  return registration.waiting !== null;
});
