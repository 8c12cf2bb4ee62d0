// The manual on the site: its pages, search, offline use, and the links in messages.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Search } from '../../www/search/search.js';
import { serve } from './server.mjs';
import { DIST, NARROW, ONLY_WHOLE, built, open, useSite, violations } from './site.mjs';
import { idle, type } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

const index = JSON.parse(await readFile(`${DIST}/${await built('search/index.json')}`, 'utf8'));

/** The pages that the engine's messages point to. */
function pointers() {
  const folders = ['messages/en', ...['kafka', 'runtime', 'services', 'terminal'].map((layer) => `src/${layer}`)];
  const options = { cwd: new URL('../../', import.meta.url), encoding: 'utf8' };
  const lines = execFileSync('grep', ['-rhI', '--exclude-dir=native', ' docs/', ...folders], options).split('\n');
  return [...new Set(lines.filter((line) => !/^\s*(\/\/|#|""")/.test(line)).flatMap((line) => line.match(/docs\/[a-z/-]+\.md/g) ?? []))];
}

test('every pointer in a message is a link to a page of the manual', async (t) => {
  const { page, url, errors } = await open(t, { path: '#/sandbox' });
  const files = pointers();
  assert.ok(files.includes('docs/python.md') && files.includes('docs/compatibility.md'));
  const text = `see ${files.join(', ')} and docs/my-notes.md`;
  const addresses = files.map((file) => url + index.manual.find(({ source }) => source === file)?.address);
  await type(page, 1, `echo ${text}`);
  await idle(page, 1);
  const links = page.locator('.terminal-log a');
  assert.deepEqual(await links.evaluateAll((all) => all.map(({ href }) => href)), addresses);
  const linksInScripts = async ([module, message]) => (await import(module)).withManualLinks(message).flatMap(({ href }) => href ?? []);
  assert.deepEqual(await page.evaluate(linksInScripts, [url + await built('shared/manual-links.js'), text]), addresses);

  await type(page, 1, 'coproc a');
  const refusal = page.locator('.terminal-row', { hasText: 'coproc is not supported' });
  const [manual] = await Promise.all([page.waitForEvent('popup'), refusal.getByRole('link').click()]);
  await manual.getByRole('heading', { level: 1, name: 'Differences from Kafka' }).waitFor();
  assert.deepEqual(errors, []);
});

test('search finds a page by its title, by its file and by a word that the course lacks', () => {
  const search = new Search(index);
  const pages = (query) => search.find(query).groups.flatMap(({ hits }) => hits).map(({ route }) => route.split('#')[0]);
  assert.deepEqual(index.manual.filter(({ title, address }) => !pages(title).includes(address)).map(({ title }) => title), []);
  for (const { source, address } of index.manual) assert.equal(pages(`[ottla] This is not supported. See ${source}.`)[0], address);
  for (const query of ['pytest fixture', 'ottla serve']) assert.match(pages(query)[0], /^docs\//, query);
});

test('every page opens offline, and fits a phone', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: 'glossary.html', ready: false, viewport: NARROW, serviceWorkers: 'allow' });
  const site = await serve(DIST, { cleanUrls: true });
  t.after(() => site.close());
  await page.goto(`${site.url}manual.html`);
  await page.evaluate(async () => { await navigator.serviceWorker.register('./sw.js'); });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  site.close();
  assert.deepEqual(await violations(page), []);
  for (const { address, title } of index.manual) {
    await page.goto(site.url + address);
    assert.equal(await page.locator('h1').textContent(), title);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), NARROW.width, address);
  }
  assert.deepEqual(await violations(page), []);
  await page.keyboard.type('/docs/python.md');
  await page.getByRole('option').first().click();
  await page.waitForURL(`${site.url}docs/python.html`);
});
