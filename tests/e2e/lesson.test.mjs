// The first lesson as a person goes through it: step by step, by clicks, until every goal is reached.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstLesson } from './first.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, shot, useSite, violations } from './site.mjs';
import { hasBrokers, topic } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };

// CI plays this lesson in `browsers.test.mjs` and `course.test.mjs`.
test('the first lesson is reached by clicks alone', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t);
  const lesson = await firstLesson(page, (name) => shot(page, `lesson-${name}`));
  await lesson.getByText('Consuming does not remove records, so many consumers').waitFor();
  await shot(page, 'lesson-reached');
  assert.deepEqual(await violations(page), []);
  await page.getByRole('button', { name: /lessons completed/ }).click();
  await page.getByRole('link', { name: /Your first topic, producer and consumer \(completed\)/ }).waitFor();
  assert.deepEqual(errors, []);
});

test('a phone shows the step, what it speaks of, and the end of the terminal', async (t) => {
  const { page } = await open(t, { viewport: PHONE, hasTouch: true, isMobile: true });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await hasBrokers(page);
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-topics.sh/ }).tap();
  const answer = page.getByRole('log', { name: 'Terminal 1 output' }).getByText('Created topic greetings.');
  await answer.waitFor();
  const inside = async (part) => {
    const box = await part.boundingBox();
    return box.y >= 0 && box.y < PHONE.height;
  };
  for (const part of [answer, topic(page, 'greetings'), lesson.getByRole('button', { name: 'Next: Produce three records' })]) {
    await retry(async () => assert.ok(await inside(part), String(part)));
  }
  await shot(page, 'lesson-phone');
  assert.deepEqual(await violations(page), []);
});
