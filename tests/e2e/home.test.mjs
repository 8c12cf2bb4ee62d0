// The front page: static text, the live diagram, progress, and the way into and out of the lab.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { retry } from './retry.mjs';
import { NARROW, ONLY_WHOLE, WIDE, looks, open, settles, shot, useSite, violations } from './site.mjs';
import { sees, type } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

const openHome = (t, options) => open(t, { path: '', ready: false, reducedMotion: 'reduce', ...options });
const headline = (page) => page.getByRole('heading', { name: /^Learn Kafka on a cluster/ });
const demoIs = (page, state) => page.locator(`.demo[data-state=${state}]`).waitFor();
const labRuns = (page) => page.locator('html[data-engine=running]').waitFor({ state: 'attached' });
const withProgress = (progress) => (page) => page.addInitScript((text) => localStorage.setItem('ottla-progress', text), JSON.stringify(progress));
const done = (...ids) => Object.fromEntries(ids.map((id) => [id, { done: true }]));
const scrollsSideways = (page) => page.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth);

/// The text and classes of everything in the diagram.
const frame = (page) => page.locator('.demo-status *, .demo-flow *, .demo-caption').evaluateAll((nodes) => nodes.map(
  (node) => `${[...node.classList].join('.')} ${node.textContent.replace(/\s+/g, '')}`,
));

test('without JavaScript, the front page leads to the text of each lesson and to the glossary', async (t) => {
  const { page, errors, url } = await openHome(t, { javaScriptEnabled: false });
  await headline(page).waitFor();
  assert.equal(await page.locator('.home-path').count(), 4);
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await page.getByText(/--create --topic greetings/).first().waitFor();
  assert.equal(page.url(), `${url}lesson/first-records.html`);
  await page.locator('.doc-term', { hasText: /^topics?$/ }).first().click();
  await retry(async () => assert.equal(await page.locator(':target dt').innerText(), 'topic'));
  assert.deepEqual(errors.filter((error) => !error.endsWith('.js')), []);
});

test('without JavaScript, the front page leads to the error index, and an error to its lesson', async (t) => {
  const { page, url } = await openHome(t, { javaScriptEnabled: false });
  await page.getByRole('link', { name: /^Error index/ }).click();
  await page.getByRole('navigation', { name: 'Errors by area' }).getByRole('link', { name: 'RecordTooLargeException' }).click();
  await retry(async () => assert.match(await page.locator(':target').innerText(), /Cause[^]*Fix[^]*max\.message\.bytes/));
  await page.locator(':target').getByRole('link', { name: /^Lesson: / }).click();
  await page.waitForURL(`${url}lesson/record-too-large.html`);
});

test('the diagram is a real run that ends in the still frame, and stores nothing', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openHome(t);
  await demoIs(page, 'still');
  assert.equal(page.workers().length, 0, 'with reduced motion, nothing runs until the visitor asks');
  const still = await frame(page);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.locator('.demo').getByText('ISR: 1, 2, 3').waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  assert.deepEqual(await page.evaluate(async () => (await navigator.locks.query()).held), []);
  await page.getByRole('button', { name: 'Resume' }).click();
  await demoIs(page, 'done');
  assert.deepEqual(await frame(page), still);
  assert.deepEqual(await page.evaluate(async () => [await indexedDB.databases(), localStorage.getItem('ottla-progress')]), [[], null]);
  assert.deepEqual(errors, []);
});

test('a lesson opens from the running front page, and Back returns to it', async (t) => {
  const { page } = await openHome(t, { reducedMotion: 'no-preference' });
  await demoIs(page, 'running');
  await page.getByRole('link', { name: 'Start the first lesson' }).click();
  await labRuns(page);
  await type(page, 1, 'echo $((6 * 7))');
  await sees(page, 1, '42');
  await retry(async () => assert.deepEqual([await page.locator('#home').count(), page.workers().length], [0, 1]));
  await page.goBack();
  await headline(page).waitFor();
  await settles(page, () => page.evaluate(async () => (await navigator.locks.query()).held), []);
});

test('the address of a lesson, the sandbox, a tool or a run never shows the front page', ONLY_WHOLE, async (t) => {
  for (const path of ['#/lesson/acks', '#/sandbox', '#/tool/kcat', '#/run/1.abc']) {
    // Without the main script, the page stays as it is first painted.
    const { page } = await openHome(t, { path, prepare: (page) => page.route('**/boot-*.js', (route) => route.abort()) });
    await page.getByRole('region', { name: 'Terminals' }).waitFor();
    assert.equal(await headline(page).count(), 0, path);
  }
});

test('in a browser that cannot run the lab, the address of a lesson leads to its text', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.addInitScript(() => { WebAssembly.validate = () => false; });
  const { page, url } = await openHome(t, { path: '#/lesson/isr', prepare });
  await page.getByRole('link', { name: 'Read the whole lesson as text' }).click();
  await page.waitForURL(`${url}lesson/isr.html`);
});

test('the lesson on use cases links to the examples', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: 'lesson/streams-of-life.html', ready: false, viewport: NARROW });
  await page.getByRole('link', { name: 'the examples' }).click();
  await page.getByRole('cell', { name: 'flink', exact: true }).waitFor();
  await page.waitForLoadState();
  assert.deepEqual(await violations(page), []);
});

test('#/glossary and its terms open the glossary page', ONLY_WHOLE, async (t) => {
  const { page, url } = await open(t, { path: '#/sandbox' });
  await page.evaluate(() => { location.hash = '#/glossary/high-watermark'; });
  await page.waitForURL(`${url}glossary.html#high-watermark`);
  await page.goto(`${url}#/glossary`, { waitUntil: 'commit' });
  await page.getByRole('heading', { name: 'Kafka glossary' }).waitFor();
});

test('a returning learner continues on their path', ONLY_WHOLE, async (t) => {
  const cases = [
    [{ last: 'acks', lessons: { ...done('first-records', 'keys'), acks: { reached: 1 } } }, 'acks', /^Basics: 2 of \d+ lessons done/],
    [{ last: 'acks', lessons: done('acks', 'min-isr', 'at-most-once') }, 'at-least-once', /^Basics: 3 of /],
    [{ last: 'heartbeats', lessons: done('placement', 'heartbeats') }, 'replay', /^Operator: 2 of /],
    [{ last: null, lessons: done('immutable') }, 'first-records', /^Basics: 0 of /],
    [{ last: 'heartbeats', path: 'developer', lessons: done('placement', 'heartbeats') }, 'slow-poll', /^Developer: 1 of /],
  ];
  for (const [progress, next, summary] of cases) {
    const { page } = await openHome(t, { prepare: withProgress(progress) });
    assert.equal(await page.getByRole('link', { name: /^Continue: / }).getAttribute('href'), `#/lesson/${next}`);
    const resume = await page.locator('.home-resume').innerText();
    assert.match(resume, summary);
    const path = page.locator('.home-path', { has: page.getByRole('heading', { name: resume.split(':')[0] }) });
    assert.ok(resume.includes(` of ${await path.locator('.home-required [data-kind=lesson]').count()} lessons done`), resume);
    const completed = Object.values(progress.lessons).filter((lesson) => lesson.done).length;
    assert.equal(await page.locator('#course').getByRole('link', { name: /Completed$/ }).count(), completed);
    await page.close();
  }
});

test('unreadable progress counts as none', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openHome(t, { prepare: withProgress({ last: 7, lessons: { acks: null, isr: 'x' } }) });
  await demoIs(page, 'still');
  assert.equal(await page.getByRole('link', { name: 'Start the first lesson' }).getAttribute('href'), '#/lesson/first-records');
  assert.deepEqual(errors, []);
});

const LOOKS = {
  wide: { viewport: WIDE },
  dark: { viewport: { width: 1280, height: 720 }, colorScheme: 'dark', prepare: withProgress({ last: 'offsets', lessons: done('first-records', 'partitions') }) },
  phone: { viewport: { width: 390, height: 844 } },
};

for (const [name, options] of looks(LOOKS, 'dark')) {
  test(`the front page, search and the static pages have no accessibility violation: ${name}`, ONLY_WHOLE, async (t) => {
    const { page, errors, url } = await openHome(t, options);
    const check = async (what) => {
      await shot(page, `${what}-${name}`);
      assert.deepEqual([await violations(page), await scrollsSideways(page)], [[], false], what);
    };
    await demoIs(page, 'still');
    await check('home');
    await page.getByRole('button', { name: /^Search/ }).click();
    await page.getByRole('combobox').fill('NOT_ENOUGH_REPLICAS');
    await page.getByRole('option').first().waitFor();
    await check('search');
    await page.goto(`${url}lesson/acks.html`);
    await check('static-lesson');
    await page.goto(`${url}glossary.html`);
    await check('glossary');
    await page.goto(`${url}errors.html`);
    await check('errors');
    await page.goto(url);
    await page.getByRole('link', { name: /^Install Ottla/ }).click();
    await page.waitForURL(`${url}install.html`);
    await check('install');
    assert.deepEqual(errors, []);
  });
}
