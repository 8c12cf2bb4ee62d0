// The progress and review pages, and challenges on the front page.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { parseExported, parseProgress } from '../../www/progress/format.js';
import { mergeProgress, withResume } from '../../www/progress/merge.js';
import { whereToContinue } from '../../www/progress/next.js';
import { fromLab, toLab } from '../../www/progress/revisions.js';
import { CHALLENGES } from './challenge.mjs';
import { mainMenu } from './controls.mjs';
import { retry } from './retry.mjs';
import { REVISIONS } from './revisions.mjs';
import { DIST, ONLY_WHOLE, WIDE, built, looks, open, shot, useSite, violations } from './site.mjs';

useSite({ prefix: '/some/path/' });

const CHALLENGE = 'challenge-producers';
const [BATCHING] = REVISIONS.batching.questions;
const MISSED = { missed: { [BATCHING]: { wrong: 1, cleared: 0 } } };
const SHOWN = { result: 'solution_shown', variant: 2, help: { 2: { hints: 3, solution: true }, 3: { hints: 1, solution: false } } };
const HARMED = { variant: 1, harm: [1], statements: { 1: ['broker 2: disk'], 2: ['broker 1: network'] } };
const LEARNER = {
  last: 'retries',
  path: 'developer',
  lessons: { 'python-producer': { done: true }, retries: { done: true }, batching: MISSED, [CHALLENGE]: SHOWN, 'python-payments': { done: true } },
};

const save = (page, progress) => page.evaluate((text) => localStorage.setItem('ottla-progress', text), JSON.stringify(progress));
const saved = async (page) => JSON.parse(await page.evaluate(() => localStorage.getItem('ottla-progress')));
const shows = (page, selector, pattern) => retry(async () => assert.match(await page.locator(selector).innerText(), pattern));
const press = (page, name) => page.getByRole('button', { name }).click();
const href = (page, name) => page.getByRole('link', { name }).getAttribute('href');

function openWith(t, path, progress, options) {
  const prepare = (page) => page.addInitScript((text) => { localStorage['ottla-progress'] ??= text; }, JSON.stringify(progress));
  return open(t, { path, ready: false, reducedMotion: 'reduce', prepare, ...options });
}

async function importFile(page, name, content, outcome) {
  await page.locator('.progress-layout').waitFor();
  await page.getByLabel('Import progress').setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(content) });
  await shows(page, '#import-status', new RegExp(`${name} ${outcome}`));
}

async function exported(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Export progress')]);
  return JSON.parse(await readFile(await download.path(), 'utf8'));
}

async function firstPrediction(id) {
  const [prose] = JSON.parse(await readFile(`${DIST}/${await built(`lessons/${id}.json`)}`, 'utf8'));
  const { correct, because } = JSON.parse(prose).blocks.find((block) => block.Predict).Predict;
  return { correct, wrong: correct === 0 ? 1 : 0, because: because.replaceAll('`', '') };
}

async function answer(page, index) {
  await page.locator(`.review-card input[value="${index}"]:enabled`).check();
  await press(page, 'Check answer');
}

test('values that the lab cannot parse are not progress', () => {
  const lessons = [
    null, [], { done: 1 }, { reached: -1 }, { hints: 0.5 }, { step: 2 ** 32 }, { answers: { '01': 1 } }, { result: 'won' }, { deeds: {} },
    { help: { 1: { solution: 'yes' } } }, { missed: null }, { note: '\ud800' }, { note: JSON.parse('['.repeat(200) + ']'.repeat(200)) },
    { harm: 1 }, { harm: ['1'] }, { harm: null }, { statements: [] }, { statements: { 1: 'a' } }, { statements: { 1: [1] } }, { statements: { a: [] } },
  ];
  assert.deepEqual(lessons.filter((a) => parseProgress(JSON.stringify({ lessons: { a } }))), []);
  assert.deepEqual(parseProgress(JSON.stringify(LEARNER)), LEARNER);
});

test('a merge keeps the best of both sides, unknown fields, and the step of the local lab', () => {
  const merge = (a, b) => JSON.parse(JSON.stringify(mergeProgress({ lessons: { a } }, { lessons: { a: b } }).lessons.a));
  const local = { ...SHOWN, reached: 2, step: 1, answers: { 0: 1 }, missed: { 0: { wrong: 2, cleared: 0 } }, ours: 1 };
  const imported = {
    result: 'solved', done: true, variant: 9, help: { 2: { hints: 1, solution: false } }, hints: 3, step: 4, deeds: [1],
    answers: { 0: 2, 1: 0 }, missed: { 0: { wrong: 1, cleared: 1 } }, theirs: 2,
  };
  assert.deepEqual(merge(local, imported), {
    ...local, result: 'solved', done: true, hints: 3, answers: { 0: 1, 1: 0 }, missed: { 0: { wrong: 2, cleared: 1 } }, theirs: 2,
  });
  assert.equal(merge(imported, local).result, 'solved');
  assert.equal(merge({ done: true }, SHOWN).result, undefined);
  assert.deepEqual([merge(local, { restarts: 1 }).answers, merge({ restarts: 1 }, local).answers], [{}, {}]);
});

test('harm and statements are united, and set no result', () => {
  const merge = (a, b) => parseProgress(JSON.stringify(mergeProgress({ lessons: { a } }, { lessons: { a: b } }))).lessons.a;
  const empty = merge({}, {});
  assert.deepEqual(merge({ harm: [2, 10], statements: { 2: ['b', 'a'] } }, { harm: [1, 2], statements: { 2: ['c', 'b'], 3: ['a'] } }), {
    ...empty, done: false, harm: [1, 2, 10], statements: { 2: ['b', 'a', 'c'], 3: ['a'] },
  });
  assert.deepEqual([merge(HARMED, {}), merge({}, HARMED)], [{ ...empty, ...HARMED }, { ...empty, ...HARMED }]);
  assert.deepEqual(merge({ harm: [] }, { statements: { 1: [] } }), empty);
});

test('two tabs lose nothing, and a restart clears only the answers', () => {
  const merge = (...sides) => JSON.parse(JSON.stringify(mergeProgress(...sides.map((lessons) => ({ lessons }))).lessons));
  const one = merge({ a: { done: true, reached: 2 }, b: { answers: { 0: 2 } } }, { a: { reached: 1 }, b: { answers: { 0: 1 } }, c: { hints: 3 } });
  assert.deepEqual([one.a.done, one.a.reached, one.b.answers, one.c.hints], [true, 2, { 0: 2 }, 3]);
  assert.deepEqual(merge(one, {}), one);
  const local = { result: 'solution_shown', variant: 2, help: { 2: { solution: true } }, answers: { 0: 1 }, ...MISSED };
  assert.deepEqual(merge({ a: local }, { a: { result: 'solved', variant: 3, help: { 2: { hints: 3 } }, restarts: 1 } }).a, {
    result: 'solved', done: true, variant: 2, help: { 2: { hints: 3, solution: true } }, restarts: 1, answers: {}, reached: 0, hints: 0, ...MISSED,
  });
});

test('tabs and files of different builds share only the answers to the same question', () => {
  const [NEW_STEPS, NEW_QUESTION] = [2 ** 31, 2 ** 31 + 1];
  // The new build has merged two steps, edited question 0 and moved question 1 to the front.
  const [before, after] = [{ a: { steps: 0, questions: [0, 1] } }, { a: { steps: NEW_STEPS, questions: [1, NEW_QUESTION] } }];
  const store = (a, old, build) => parseProgress(JSON.stringify(mergeProgress(fromLab({ lessons: { a } }, old, build), old)));
  const load = (progress, build) => JSON.parse(JSON.stringify(toLab(progress, build))).lessons.a;
  const entry = { done: true, reached: 1, hints: 0, step: 3, deeds: [0, 1], answers: { 0: 2, 1: 0 }, missed: { 0: { wrong: 1, cleared: 0 } } };
  const old = { lessons: { a: entry, removed: entry } };
  assert.deepEqual(load(old, before), entry);
  const fresh = load(old, after);
  assert.deepEqual(fresh, { ...entry, step: 0, deeds: [], answers: { 0: 0 }, missed: {} });
  assert.deepEqual(store(fresh, old, after), old);

  const worked = { ...fresh, step: 1, deeds: [0], answers: { 0: 0, 1: 1 } };
  const newer = store(worked, old, after);
  assert.deepEqual(newer.lessons.a, { ...entry, revision: NEW_STEPS, step: 1, deeds: [0], answers: { ...entry.answers, [NEW_QUESTION]: 1 } });
  assert.deepEqual(load(newer, before), { ...entry, revision: NEW_STEPS, step: 0, deeds: [] });
  assert.deepEqual(load(store(entry, newer, before), after), { ...worked, step: 0, deeds: [] });
  assert.deepEqual(load(mergeProgress(newer, old), after), load(newer, after));
  assert.deepEqual(load(mergeProgress(old, newer), before).step, 3);
});

test('only progress is imported', () => {
  const text = JSON.stringify(LEARNER, null, 2);
  for (const file of [text, `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`]) assert.deepEqual(parseExported(file), LEARNER);
  assert.deepEqual(['', '{}', '[]', 'null', '{"name":"x"}', '{"lessons":[]}', '{"lessons":{"a":1}}', 'PK\x03'].filter(parseExported), []);
});

test('the lab remembers a lesson that was opened by its address, imports a file and keeps unknown fields', async (t) => {
  const { page, errors } = await openWith(t, '#/lesson/lag', { last: 'retries', lessons: { lag: { note: 1 } } }, { ready: true });
  await retry(async () => assert.equal((await saved(page)).last, 'lag'));
  await mainMenu(page, 'Settings');
  const choose = (text) => page.locator('input[accept="application/json,.json"]').last()
    .setInputFiles({ name: 'file', mimeType: 'application/json', buffer: Buffer.from(text) });
  await choose(JSON.stringify(LEARNER));
  await retry(async () => assert.equal((await saved(page)).lessons.retries?.done, true));
  const { last, lessons } = await exported(page);
  assert.deepEqual([last, lessons.lag.note, lessons.batching.missed], ['lag', 1, MISSED.missed]);
  await choose('{}');
  await page.locator('.notice', { hasText: 'progress' }).waitFor({ state: 'attached' });
  assert.deepEqual(errors, []);
});

test('lessons and challenges are counted separately, and follow another tab', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await openWith(t, '', LEARNER);
  await shows(page, '.home-resume', /^Developer: 2 of \d+ lessons done, 1 of \d+ challenges solved/);
  await shows(page, `#course [data-lesson=${CHALLENGE}]:not(.is-done)`, /Challenge\s+Solution shown/);
  await page.evaluate(() => { location.hash = '#/progress/operator'; });
  await shows(page, '#path-title', /Operator/);
  await page.getByRole('link', { name: 'Developer', exact: true }).click();
  await shows(page, '#lesson-total', /^2 of /);
  await shows(page, '#challenge-total', /^1 of [^]*1 completed\s+1 solution shown/);
  assert.equal(await href(page, /^Continue$/), './#/lesson/idempotence');
  assert.equal(await href(page, /^New variant/), `./#/lesson/${CHALLENGE}/4`);
  const other = await page.context().newPage();
  await other.goto(`${url}review.html`);
  await shows(other, '#review h2', /^Batching/);
  await save(page, {});
  await shows(other, '#review h2', /Nothing to review/);
  await save(other, { lessons: { [CHALLENGE]: { ...SHOWN, done: true, result: 'solved_with_hints', variant: 999 } } });
  await shows(page, '#challenge-total', /^1 of [^]*1 with hints\s+0 solutions shown/);
  assert.equal(await href(page, /^New variant/), `./#/lesson/${CHALLENGE}/1`);
  assert.deepEqual(errors, []);
});

test('both pages continue the same lesson on the same path, whatever else was played', async (t) => {
  const done = (...ids) => Object.fromEntries(ids.map((id) => [id, { done: true }]));
  const lessons = done('first-records', 'log-between', 'compaction', 'transactions', 'challenge-basics', 'challenge-late-shipments');
  const { page, url } = await openWith(t, 'progress.html', { lessons });
  for (const [progress, path, next] of [
    [{ last: 'transactions', path: 'operator', lessons }, 'Operator', 'isolation'],
    [{ last: 'lag', lessons: { ...lessons, lag: { step: 1 } } }, 'Basics', 'lag'],
    [{ last: 'transactions', lessons }, 'Basics', 'partitions'],
    [{ last: null, lessons: { 'first-records': { done: true }, 'log-between': { done: true }, lag: { step: 1 } } }, 'Basics', 'partitions'],
    [{ last: 'challenge-late-shipments', lessons }, 'Basics', 'partitions'],
  ]) {
    await save(page, progress);
    await page.goto(url);
    assert.equal(await href(page, /^Continue: /), `#/lesson/${next}`);
    await shows(page, '.home-resume', new RegExp(`^${path}`));
    await page.goto(`${url}progress.html`);
    await shows(page, '#path-title', new RegExp(path));
    assert.equal(await page.locator('#next a').getAttribute('href'), `./#/lesson/${next}`);
  }
  await shows(page, '.progress-results', /1 of 1 challenge solved[^]*Outside this path: 2 lessons completed · 1 challenge solved/);
});

test('opening a lesson changes where to continue only once the learner works in it', ONLY_WHOLE, () => {
  const course = ['keys', 'acks', 'lag'].map((id) => ({ id, kind: 'lesson', status: 'begun' }));
  let stored = { last: 'keys', lessons: { keys: { step: 2 } } };
  for (const [last, lesson, next] of [['acks', { step: 0, deeds: [] }, 'keys'], ['lag', {}, 'keys'], ['lag', { deeds: [0] }, 'lag'], ['lag', { deeds: [0] }, 'lag']]) {
    stored = withResume(mergeProgress({ last, lessons: { [last]: lesson } }, stored), stored);
    assert.equal(whereToContinue(course, [{ id: 'basics', lessons: course }], stored).next.id, next);
  }
});

test('the review names the record that a sentence points at', ONLY_WHOLE, async (t) => {
  const missed = { [REVISIONS.compaction.questions[0]]: { wrong: 1 } };
  const { page } = await openWith(t, 'review.html', { lessons: { compaction: { missed } } });
  await shows(page, '.review-context', /record at offset 5 of partition salaries-0\s+A record with a key/);
  await shows(page, '.review-card', /^Which of the offsets/);
});

test('the whole course has every challenge, and is not remembered as a path', async (t) => {
  const { page, errors } = await openWith(t, 'progress.html', LEARNER);
  await page.getByRole('link', { name: 'Whole course' }).click();
  await shows(page, '#path-title', /Whole course/);
  const links = await page.locator('tbody td:nth-last-child(3) a').evaluateAll((all) => all.map((link) => link.hash.split('/')[2]));
  assert.deepEqual(links.sort(), [...CHALLENGES.map(({ id }) => id), 'python-payments'].sort());
  await page.locator('#next a').click();
  await page.waitForURL(/#\/lesson\//);
  assert.equal((await saved(page)).path, 'developer');
  assert.deepEqual(errors, []);
});

test('a fix with harm is imported, exported and shown, but not counted as solved', async (t) => {
  const { page, errors, url } = await openWith(t, 'progress.html#all', {});
  await importFile(page, 'file', JSON.stringify({ lessons: { 'challenge-operations': HARMED } }), 'was added');
  await shows(page, '#challenge-total', /^0 of [^]*1 fixed, with harm/);
  await shows(page, 'tr:has([data-status=fixed_with_harm])', /Fixed, with harm/);
  assert.equal(await href(page, /^New variant/), './#/lesson/challenge-operations/3');
  const { harm, statements } = (await exported(page)).lessons['challenge-operations'];
  assert.deepEqual([harm, statements], [HARMED.harm, HARMED.statements]);
  await page.goto(url);
  await shows(page, '#course [data-lesson=challenge-operations]:not(.is-done)', /Challenge\s+Fixed, with harm/);
  assert.deepEqual(errors, []);
});

test('import accepts UTF-8 and UTF-16, refuses other files, and writes what the lab reads', async (t) => {
  const { page, errors } = await openWith(t, 'progress.html#basics', LEARNER);
  await importFile(page, 'large', ' '.repeat(2 ** 20 + 1), 'is larger than the limit of 1 MB');
  for (const [index, text] of ['', '{}', 'PK\x03', '{"lessons":{"acks":1}}'].entries()) await importFile(page, `<b>${index}`, text, 'is not an Ottla');
  assert.deepEqual(await saved(page), LEARNER);
  const file = (id) => `\ufeff{\r\n"lessons": {"${id}": {"done": true, "note": [1.5, "é"]}}}\r\n`;
  await importFile(page, 'utf-8', file('acks'), 'was added');
  await importFile(page, 'utf-16le', Buffer.from(file('isr'), 'utf16le'), 'was added');
  await importFile(page, 'utf-16be', Buffer.from(file('keys'), 'utf16le').swap16(), 'was added');
  await importFile(page, 'own', JSON.stringify(await exported(page)), 'was added');
  await shows(page, '#lesson-total', /^3 of /);
  assert.deepEqual((await saved(page)).lessons.keys.note, [1.5, 'é']);
  await page.locator('#next a').click();
  await mainMenu(page, 'Settings');
  const labFile = await exported(page);
  assert.deepEqual([labFile.path, labFile.lessons.keys.done, labFile.lessons[CHALLENGE].result], ['basics', true, 'solution_shown']);
  assert.deepEqual(parseProgress(JSON.stringify(labFile)), labFile);
  assert.deepEqual(errors, []);
});

test('unreadable progress is never overwritten, and blocked storage is reported', async (t) => {
  const unreadable = { lessons: { acks: { result: 'from a newer version' } } };
  const { page, errors } = await openWith(t, 'progress.html', unreadable);
  await shows(page, '#storage-notice', /damaged/);
  assert.deepEqual(await exported(page), unreadable);
  await importFile(page, 'file', JSON.stringify(LEARNER), 'is shown, but could not be saved');
  assert.deepEqual(await saved(page), unreadable);
  await page.addInitScript(() => Object.defineProperty(globalThis, 'localStorage', { get() { throw new Error('blocked'); } }));
  await page.reload();
  await shows(page, '#storage-notice', /blocked or full/);
  await importFile(page, 'file', JSON.stringify(LEARNER), 'is shown, but could not be saved');
  await shows(page, '#lesson-total', /^2 of /);
  assert.deepEqual(errors, []);
});

test('the lab keeps a copy of progress that it cannot read', async (t) => {
  const unreadable = { lessons: { acks: { result: 'from a newer version' } } };
  const { page } = await openWith(t, '#/lesson/first-records', unreadable, { ready: true });
  await retry(async () => assert.deepEqual(Object.keys((await saved(page)).lessons), ['first-records']));
  assert.equal(await page.evaluate(() => localStorage.getItem('ottla-progress-unreadable')), JSON.stringify(unreadable));
});

test('offline, a right answer removes a question from the review and a wrong one keeps it', ONLY_WHOLE, async (t) => {
  const [first, batching, lag] = await Promise.all(['first-records', 'batching', 'lag'].map(firstPrediction));
  const [key] = REVISIONS['first-records'].questions;
  const answers = { [REVISIONS.lag.questions[0]]: lag.correct, 99: 0 };
  const lessons = { 'first-records': { answers: { [key]: first.wrong } }, batching: MISSED, lag: { answers }, removed: MISSED };
  const { page } = await openWith(t, '', { lessons }, { serviceWorkers: 'allow' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  await page.evaluate(() => { location.hash = '#/review'; });
  await shows(page, '.review-context', /^Question 1 of 2[^]*kafka-console-producer\.sh/);
  assert.doesNotMatch(await page.locator('#review').textContent(), /--from-beginning/);
  assert.equal(await href(page, 'Open the lesson'), './#/lesson/first-records');
  await answer(page, first.correct);
  assert.equal(await page.locator(':focus p').innerText(), `Correct. ${first.because}`);
  await press(page, 'Next question');
  await answer(page, batching.wrong);
  await press(page, 'Finish review');
  await shows(page, '#review', /1 of 2 correctly\.\s+1 question remains/);
  const after = (await saved(page)).lessons;
  assert.deepEqual([after['first-records'].missed[key], after.batching.missed[BATCHING]], [{ wrong: 1, cleared: 1 }, { wrong: 2, cleared: 0 }]);
  await page.getByRole('link', { name: 'Show your progress' }).click();
  await shows(page, '#missed', /Batching[^]*Review 1 question$/);
});

test('a question that failed to load can be tried again, has shuffled answers, and can be skipped', ONLY_WHOLE, async (t) => {
  const { page } = await openWith(t, 'progress.html', LEARNER);
  await page.route('**/lessons/batching-*', (route) => route.abort(), { times: 1 });
  await page.getByRole('link', { name: 'Review 1 question' }).click();
  await shows(page, '#review h2', /could not be loaded/);
  await page.evaluate(() => { let value = 1; Math.random = () => (value /= 2); });
  await press(page, 'Try again');
  assert.equal(await page.getByRole('radio').last().getAttribute('value'), '0');
  await press(page, 'Skip');
  await shows(page, '#review', /1 question remains/);
  assert.deepEqual(await saved(page), LEARNER);
});

test('the loading screen of a variant has the objective and no placeholder', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.addInitScript(() => { WebAssembly.validate = () => false; });
  const { page } = await open(t, { path: `#/lesson/${CHALLENGE}/7`, ready: false, prepare });
  await shows(page, '.skeleton-lesson', /^[^%]*no acknowledged payment is lost[^%]*$/);
});

const LOOKS = {
  wide: { viewport: WIDE },
  dark: { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' },
  phone: { viewport: { width: 390, height: 844 } },
};

for (const [name, options] of looks(LOOKS, 'dark')) {
  test(`the progress and review pages have no accessibility violation: ${name}`, async (t) => {
    const { page, errors } = await openWith(t, 'progress.html', LEARNER, options);
    const check = async (what) => {
      await shot(page, `${what}-${name}`);
      assert.deepEqual([await violations(page), await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)], [[], false], what);
    };
    await shows(page, '#path-title', /Developer/);
    await check('progress');
    await page.getByRole('link', { name: 'Review 1 question' }).click();
    await answer(page, (await firstPrediction('batching')).wrong);
    await check('review');
    assert.deepEqual(errors, []);
  });
}
