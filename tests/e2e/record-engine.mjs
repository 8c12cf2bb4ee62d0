// Plays the first lesson and the rest of Basics on an engine that marks each function that runs, and writes the marks into the site's
// folder. `cargo xtask record-engine` builds that site, runs this file, and turns the marks into `src/site/worker/chunks.recording`.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { test } from 'node:test';
import { advance } from './engine.mjs';
import { firstLesson } from './first.mjs';
import { learn } from './learner.mjs';
import { visitMoments } from './moments.mjs';
import { firstLessonWithMistakes, lookAround, roundTrip, rushToFirstRecord } from './newcomer.mjs';
import { DIST, built, open, site, useSite } from './site.mjs';
import { saved } from './stored.mjs';

/** @typedef {(page: import('playwright-core').Page) => Promise<unknown>} Play */

/** The virtual time after each run, in which the cluster does its periodic work. */
const AFTERWARDS_MS = 60_000;
/** How far a lesson's clock is advanced whenever it offers nothing to do. */
const HURRY_MS = 500;
/** Some functions run only when requests meet, so a short run is repeated with each of these pauses. */
const PAUSES_MS = [0, 0, 0, 0, 100, 200, 350, 500, 800, 1_300];
/** Which functions the first lesson runs depends on when its inputs meet the engine's ticks, so it is played this often with animations. */
const ANIMATED_RUNS = 9;
/** The real time after which a run counts as stuck. */
const TIMEOUT_MS = 600_000;

useSite();

/** The lessons of the path Basics after the first. A challenge must wait for all chunks; see `src/site/worker/src/host/restart.rs`. */
async function restOfBasics() {
  const course = await readFile(new URL('../../lessons/course.toml', import.meta.url), 'utf8');
  const [, list] = /^id = "basics"$.*?^lessons = \[(.*?)\]/ms.exec(course);
  return list.match(/[\w-]+/g).slice(1).filter((id) => !id.startsWith('challenge-'));
}

/**
 * Opens an address, plays it, and returns a byte for each function, which is 1 if it ran.
 * @param {import('node:test').TestContext} t
 * @param {string} path
 * @param {Play} play
 * @returns {Promise<Buffer>}
 */
async function marksOf(t, path, play) {
  // Without the last chunk, the worker keeps its record for a handover and starts no rehearsals, as on a slow connection.
  const prepare = (page) => page.route('**/engine_rest-*', () => {});
  const { page, errors } = await open(t, { path, prepare, reducedMotion: 'reduce' });
  await play(page);
  await advance(page, AFTERWARDS_MS);
  await saved(page);
  assert.deepEqual(errors, []);
  const workers = page.workers();
  const names = await Promise.all(workers.map((worker) => worker.evaluate(() => self.name)));
  const read = async (script) => new Uint8Array((await import(script)).exported().marks.buffer).toBase64();
  return Buffer.from(await workers[names.indexOf('engine')].evaluate(read, site.url + await built('engine.js')), 'base64');
}

/**
 * Plays each run, and writes the marks of the functions that any of them called.
 * @param {import('node:test').TestContext} t
 * @param {string} file
 * @param {[path: string, play: Play][]} runs
 */
async function record(t, file, runs) {
  const all = [];
  await Promise.all(runs.map(([path, play]) => t.test(path, { timeout: TIMEOUT_MS }, async (t) => {
    all.push(await marksOf(t, path, play));
  })));
  await writeFile(`${DIST}/${file}`, all.reduce((union, marks) => union.map((mark, index) => mark | marks[index])));
}

/**
 * Plays a lesson up to its first step with Python, which waits for a larger download anyway.
 * @param {string} id
 * @returns {Play}
 */
const playLesson = (id) => async (page) => {
  const steps = (await readFile(new URL(`../../lessons/${id}.md`, import.meta.url), 'utf8')).split(/^:::step /m);
  const until = steps.find((step) => /^:::(edit|test)\b/m.test(step))?.split('\n')[0];
  const between = ({ offer }) => offer || advance(page, HURRY_MS);
  const before = ({ offer }) => offer === 'next' && visitMoments(page, async () => {});
  await learn(page, { insists: false, until, between, before });
  await lookAround(page);
};

/** @type {Play} */
async function animatedFirstLesson(page) {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await firstLesson(page);
}

/** @type {Play} */
async function goOnToSecondLesson(page) {
  await firstLesson(page);
  const [second] = await restOfBasics();
  await page.evaluate((id) => { location.hash = `#/lesson/${id}`; }, second);
  await page.locator('.step-end .complete').waitFor({ state: 'detached' });
  await saved(page, second);
}

test('the first lesson', { concurrency: 2 }, (t) => record(t, 'first.marks', [
  ['#/lesson/first-records', firstLesson],
  ['#/lesson/first-records', firstLessonWithMistakes],
  ...Array(ANIMATED_RUNS).fill(['#/lesson/first-records', animatedFirstLesson]),
  ...PAUSES_MS.map((pauseMs) => ['#/lesson/first-records', (page) => rushToFirstRecord(page, pauseMs)]),
]));

test('the rest of Basics, and the sandbox', { concurrency: 3 }, async (t) => record(t, 'basics.marks', [
  ['#/lesson/first-records', goOnToSecondLesson],
  ['#/sandbox', roundTrip],
  ...(await restOfBasics()).map((id) => [`#/lesson/${id}`, playLesson(id)]),
]));
