// The site and the npm package carry Ottla's licence and the notices of their libraries.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { DIST, HAS_PYTHON, NARROW, ONLY_WHOLE, built, open, shot, useSite, violations } from './site.mjs';

const ROOT = new URL('../../', import.meta.url);

useSite({ prefix: '/some/path/' });

test('the footer has the trademark sentence and links to the notices', ONLY_WHOLE, async (t) => {
  const { page, url, errors } = await open(t, { path: 'glossary.html', ready: false, viewport: NARROW });
  for (const path of ['', 'errors.html', 'lesson/acks.html']) {
    await page.goto(url + path);
    const footer = page.locator('.site-bottom');
    assert.match(await footer.innerText(), /Apache Kafka is a trademark of the Apache Software Foundation/);
    await footer.getByRole('link', { name: 'Licences' }).click();
    await page.waitForURL(`${url}legal/notices.html`);
  }
  assert.match(await page.locator('details', { hasText: 'Notice: credits' }).textContent(), /Apache Kafka\s+Copyright/);
  await page.locator('summary', { hasText: /^snap / }).click();
  assert.match(await page.locator('details[open]').innerText(), /Copyright.*Redistributions in binary form/s);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.deepEqual(await violations(page), []);
  await shot(page, 'notices');
  assert.deepEqual(errors, []);
  await page.getByRole('link', { name: "the Rust project's notices" }).click();
  await page.getByRole('heading', { name: 'dlmalloc' }).waitFor();
});

test('the notices list the crates that the wasm modules name, and the JavaScript libraries', async (t) => {
  const { page } = await open(t, { path: 'legal/notices.html', ready: false });
  const listed = (await page.locator('main summary').allTextContents()).flatMap((names) => names.split(', '));
  for (const module of ['window_bg.wasm', 'engine_bg.wasm', ...HAS_PYTHON ? ['interpreter/module.wasm'] : []]) {
    // Panic messages contain source paths.
    const paths = (await readFile(join(DIST, await built(module)), 'latin1')).matchAll(/registry\/src\/[^/]+\/([\w-]+?)-(\d+\.\d[^/]+)\//g);
    const crates = new Set([...paths].map(([, name, version]) => `${name} ${version}`));
    assert.ok(crates.size > 5, module);
    assert.deepEqual([...crates].filter((name) => !listed.includes(name)), [], module);
  }
  for (const name of ['@codemirror/view', '@lezer/python', 'style-mod', 'minisearch', 'stemmer']) assert.ok(listed.some((each) => each.startsWith(`${name} `)), name);
});

test('the service worker does not download the notices', async () => {
  assert.doesNotMatch(await readFile(join(DIST, 'sw.js'), 'utf8'), /legal\/|LICENSE|NOTICE/);
});

test('the npm package has the licence and the notices', ONLY_WHOLE, async (t) => {
  for (const name of ['LICENSE', 'NOTICE']) assert.deepEqual(await readFile(join(DIST, name)), await readFile(new URL(name, ROOT)));
  const cwd = await mkdtemp(join(tmpdir(), 'ottla-package-'));
  t.after(() => rm(cwd, { recursive: true }));
  for (const path of ['package.json', '.gitignore', 'LICENSE', 'NOTICE', 'packages/npm']) await cp(new URL(path, ROOT), join(cwd, path), { recursive: true });
  const { stdout } = await promisify(execFile)('npm', ['pack', '--dry-run', '--json'], { cwd, env: { ...process.env, OTTLA_SITE: DIST } });
  for (const path of ['LICENSE', 'NOTICE', 'dist/LICENSE', 'dist/NOTICE', 'dist/legal/notices.html', 'dist/legal/rust.html']) assert.ok(stdout.includes(`"${path}"`), path);
});
