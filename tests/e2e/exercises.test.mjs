// The chapter "Java and Spring", and the Java solutions in the Code view.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Search } from '../../www/search/search.js';
import { editorOf, line, press } from './code.mjs';
import { DIST, NARROW, ONLY_PYTHON, ONLY_WHOLE, built, open, shot, useSite, violations } from './site.mjs';

useSite({ prefix: '/some/path/' });

const source = (path) => readFile(new URL(`../../exercises/${path}`, import.meta.url), 'utf8');
const { pages } = JSON.parse(await source('chapter.json'));
const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor();

const UNZIP = `import json, sys, zipfile
archive = zipfile.ZipFile(sys.argv[1])
print(json.dumps({f.filename: {"mode": f.external_attr >> 16, "text": archive.read(f).decode()} for f in archive.filelist}))`;

/** Clicks a control, and unpacks its download with an independent ZIP reader. */
async function downloaded(page, control) {
  const [download] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return { name: download.suggestedFilename(), files: JSON.parse(execFileSync('python3', ['-c', UNZIP, await download.path()])) };
}

test('on a phone, each exercise shows its code, its failure and its fix', async (t) => {
  const { page, errors } = await open(t, { path: 'java/setup.html', ready: false, viewport: NARROW });
  for (const { id, title } of pages.slice(1)) {
    await page.locator('a[rel=next]').click();
    await heading(page, title);
    await page.waitForLoadState();
    for (const listing of await page.locator('.listing.is-code').all()) {
      const file = await source(`project/${await listing.locator('figcaption').textContent()}`);
      assert.ok(file.endsWith(await listing.locator('code').textContent()), id);
    }
    assert.equal(await page.locator('samp:has(.is-failed)').textContent(), await source(`output/${id}.txt`));
    assert.ok(await page.locator('.is-fix ins').count() > 0, id);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), id);
  }
  assert.deepEqual(await violations(page), []);
  await shot(page, 'exercise');
  assert.deepEqual(errors, []);
});

test('the lesson picker leads to the chapter and its Maven project', ONLY_WHOLE, async (t) => {
  const { page } = await open(t);
  await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('button').click();
  await page.getByRole('dialog').getByRole('link', { name: pages[0].title }).click();
  const { name, files } = await downloaded(page, page.getByRole('link', { name: 'Download the Maven project' }));
  assert.equal(name, 'ottla-java.zip');
  assert.equal(files['ottla-java/check.sh'].mode & 0o777, 0o755);
  assert.ok(files['ottla-java/pom.xml'] && !Object.keys(files).some((path) => path.includes('/target/')));
  for (const [path, { text }] of Object.entries(files)) assert.equal(text, await source(path.replace('ottla-java', 'project')));
});

test('the front page and search lead to the exercises offline', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '', ready: false, serviceWorkers: 'allow', reducedMotion: 'reduce' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  await page.locator('#course').getByRole('link', { name: pages[1].title }).click();
  await heading(page, pages[1].title);
  await page.waitForLoadState();
  assert.ok(await page.locator('a[download]').evaluate(async ({ href }) => (await fetch(href)).ok));
  await page.keyboard.type('/@KafkaListener');
  await page.getByRole('option', { selected: true, name: /^@KafkaListener/ }).click();
  await heading(page, '@KafkaListener');
});

test('every title and question has its exercise among the best matches', async () => {
  const index = JSON.parse(await readFile(`${DIST}/${await built('search/index.json')}`, 'utf8'));
  const search = new Search(index);
  const finds = (query, id) => search.find(query).groups[0]?.hits.some(({ route }) => route === `java/${id}.html`);
  assert.deepEqual(index.exercises.flatMap(({ id, title, questions }) => [title, ...questions].filter((query) => !finds(query, id))), []);
});

test('the choice of Java outlasts a lesson and a reload, and downloads a Maven project', ONLY_PYTHON, async (t) => {
  const { page, url, errors } = await open(t, { path: '#/lesson/python-producer' });
  const download = async () => Object.keys((await downloaded(page, editorOf(page).getByRole('button', { name: 'Download' }))).files).sort();
  await press(editorOf(page), 'Java');
  assert.deepEqual(await download(), ['orders.jsonl', 'pom.xml', 'src/main/java/OrderProducer.java']);
  await page.goto(`${url}#/lesson/python-commit`);
  await line(page, 'class Billing').waitFor();
  await page.reload();
  await line(page, 'class Billing').waitFor();
  assert.deepEqual(await download(), ['pom.xml', ...['Billing', 'JsonLines', 'Ledger', 'Search'].map((name) => `src/main/java/${name}.java`)]);
  await press(editorOf(page), 'Python');
  await page.reload();
  await line(page, 'consumer.commit(').waitFor();
  assert.deepEqual(errors, []);
});
