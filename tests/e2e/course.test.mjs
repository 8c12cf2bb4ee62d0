// Somebody who knows only what the page shows wins the lessons of the course: a share of them, all with WHOLE=yes, or those that COURSE names.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { learn, listed, placesOf } from './learner.mjs';
import { WHOLE, open, shot, useSite, violations } from './site.mjs';

useSite();

/// One lesson out of so many is played by default: about a minute on two cores.
const SHARE = 16;
const { COURSE = '' } = process.env;
/// So many of the first lessons are also played on a phone, and without a mouse.
const FIRST = WHOLE ? 2 : 1;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

async function win(t, lesson, by, options) {
  const { page, errors } = await open(t, { path: `#/lesson/${lesson}`, ...options });
  try {
    const passed = await learn(page, { by, places: await placesOf(lesson) });
    if (passed.length > 0) t.diagnostic(`${lesson}, by ${by}: nothing was said of ${passed.join(', ')}`);
    assert.deepEqual(await violations(page), []);
    assert.deepEqual(errors, []);
  } finally {
    await shot(page, `course-${lesson}-${by}`);
  }
}

test('the course is won by who knows only the page', { concurrency: 2 }, async (t) => {
  const { page } = await open(t);
  const lessons = await listed(page);
  const isPlayed = (lesson, at) => (COURSE ? COURSE.split(',').includes(lesson) : WHOLE || at % SHARE === 0);
  const plays = lessons.filter(isPlayed).map((lesson) => [lesson, 'mouse']);
  assert.ok(plays.length > 0, `no lesson is called ${COURSE}`);
  for (const lesson of COURSE ? [] : lessons.slice(0, FIRST)) plays.push([lesson, 'keyboard'], [lesson, 'touch', PHONE]);
  await Promise.all(plays.map(([lesson, by, options]) => t.test(`${lesson}, by ${by}`, (t) => win(t, lesson, by, options))));
});
