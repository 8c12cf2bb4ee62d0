// The list of challenges: its rows, the results, and the ways to it and back.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHALLENGES } from './challenge.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, WIDE, looks, open, shot, useSite, violations } from './site.mjs';
import { inScrollback, type } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

const SHOWN = { result: 'solution_shown', variant: 2, help: { 2: { hints: 3, solution: true }, 3: { hints: 1 } } };

/** For each challenge: what is saved, the result that is shown, and the end of the row's address. */
const CASES = {
  'challenge-topics': [{ result: 'solved', done: true, variant: 5, harm: [4] }, 'Solved', '/5'],
  'challenge-consumers': [{ result: 'solved_with_hints', done: true, variant: 1, harm: [2] }, 'Solved with hints', '/1'],
  'challenge-operator': [{ ...SHOWN, variant: 1, harm: [1, 5], statements: { 4: ['broker 2: disk'] } }, 'Fixed, with harm', '/6'],
  'challenge-troubleshooting': [SHOWN, 'Solution shown', '/4'],
  'challenge-pipelines': [{ variant: 7, harm: [], statements: { 7: ['broker 1: network'] } }, 'In progress', '/7'],
  'challenge-streams': [undefined, 'Not started', ''],
  'python-payments': [{ done: true }, 'Completed', ''],
};
const LEARNER = { lessons: Object.fromEntries(Object.entries(CASES).map(([id, [saved]]) => [id, saved])) };

const row = (page, id) => page.locator(`.catalogue-row[data-lesson=${id}]`);
const hasScore = (page, done) => page.getByText(`${done} of ${CHALLENGES.length + 1} solved`).waitFor();

function openWith(t, options) {
  const prepare = (page) => page.addInitScript((text) => { localStorage['ottla-progress'] ??= text; }, JSON.stringify(LEARNER));
  return open(t, { path: 'challenges.html', ready: false, prepare, ...options });
}

test('without JavaScript, every challenge is listed under a level, and leads to its text', async (t) => {
  const { page } = await open(t, { path: 'challenges.html', ready: false, javaScriptEnabled: false });
  assert.equal(await page.locator('.catalogue-level .catalogue-row').count(), CHALLENGES.length);
  const inLevel = (name, id) => row(page.getByRole('region', { name }), id).innerText();
  assert.match(await inLevel('Easy', 'challenge-basics'), /Build · \d+ min · Basics final/);
  assert.match(await inLevel('Medium', 'challenge-pipelines'), /Diagnose · \d+ min · Pipelines/);
  assert.match(await inLevel('Hard', 'challenge-operator'), /Diagnose · \d+ min · Operator final/);
  await row(page, 'challenge-basics').click();
  await page.getByRole('main').getByRole('link', { name: 'Challenges', exact: true }).click();
  await page.waitForURL(/challenges\.html$/);
});

test('a row has the best result and opens a variant that can be solved, without the engine', async (t) => {
  const { page, errors, url } = await openWith(t);
  await hasScore(page, 3);
  for (const [id, [, result, variant]] of Object.entries(CASES)) {
    const shown = [await row(page, id).locator('.catalogue-result').textContent(), await row(page, id).getAttribute('href')];
    assert.deepEqual(shown, [result, `./#/lesson/${id}${variant}`]);
  }
  assert.deepEqual(await page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.includes('.wasm'))), []);
  const other = await page.context().newPage();
  await other.goto(`${url}glossary.html`);
  await other.evaluate(() => localStorage.setItem('ottla-progress', '{}'));
  await hasScore(page, 0);
  assert.deepEqual(errors, []);
});

test('the header, the progress page and search lead to the list', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await openWith(t, { path: 'progress.html' });
  await page.getByRole('link', { name: 'All challenges' }).click();
  await hasScore(page, 3);
  await page.goto(url);
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Challenges' }).click();
  await hasScore(page, 3);
  await page.goto(`${url}glossary.html`);
  await page.locator('.site-search').click();
  for (const query of ['practice', 'list of challenges', 'challenge', 'challenges']) {
    await page.getByRole('combobox').fill(query);
    await retry(async () => assert.equal(await page.getByRole('option').first().getAttribute('href'), './#/challenges', query));
  }
  await page.keyboard.press('Enter');
  await hasScore(page, 3);
  assert.deepEqual(errors, []);
});

test('offline, a running challenge leads to the list, and its row and Back return to the same lab', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/challenge-producers/7', serviceWorkers: 'allow' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  for (const [number, comeBack] of [() => row(page, 'challenge-producers').click(), () => page.goBack()].entries()) {
    await type(page, 1, `echo visit-$((${number} + 10))`);
    await inScrollback(page, 1, `visit-1${number}`);
    await page.evaluate(() => { location.hash = '#/challenges'; });
    await row(page, 'challenge-producers').getByText('In progress').waitFor();
    await comeBack();
    await page.waitForURL(/#\/lesson\/challenge-producers\/7$/);
    await inScrollback(page, 1, `visit-1${number}`);
  }
});

const LOOKS = {
  laptop: { viewport: { width: 1366, height: 650 } },
  dark: { viewport: WIDE, colorScheme: 'dark' },
  phone: { viewport: { width: 390, height: 844 } },
};

for (const [name, options] of looks(LOOKS, 'laptop')) {
  test(`the list fits and has no accessibility violation: ${name}`, async (t) => {
    const { page, errors } = await openWith(t, options);
    await hasScore(page, 3);
    await shot(page, `challenges-${name}`);
    assert.deepEqual([await violations(page), await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)], [[], false]);
    const { y, height } = await page.locator('.catalogue-levels').boundingBox();
    assert.ok(name === 'phone' || y + height <= options.viewport.height, 'every level is in view');
    assert.deepEqual(errors, []);
  });
}
