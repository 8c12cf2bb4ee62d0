// A learner who uses their own commands gets one verdict, and reads only what is true of their run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { button } from './console.mjs';
import { dockButton, stepMenu, viewMenu } from './controls.mjs';
import { firstStep } from './first.mjs';
import { ONLY_WHOLE, open, shot, useSite } from './site.mjs';
import { saved } from './stored.mjs';
import { SERVER, type } from './terminal.mjs';

useSite();

const step = (page) => page.locator('.step');
const next = (page) => dockButton(page, /^Next: /);

test('a refusal states the difference, and its advice works', async (t) => {
  const { page, errors } = await open(t);
  const topics = (options) => `kafka-topics.sh ${SERVER} --topic greetings ${options}`;
  await type(page, 1, topics('--create'));
  await page.locator('.advice', { hasText: 'has 1 replica instead of 3' }).waitFor();
  assert.equal(await page.locator('.dock-done').or(page.getByRole('button', { name: 'Continue anyway' })).count(), 0);
  await shot(page, 'verdict-refusal');
  await type(page, 2, `${topics('--delete')}; sleep 1; ${topics('--create --replica-assignment 2:3:1')}`);
  await next(page).waitFor();
  await stepMenu(page, 'Show all steps');
  await page.locator('.all-steps .typed', { hasText: '--replica-assignment 2:3:1' }).waitFor();
  assert.deepEqual(errors, []);
});

test('a result has the numbers of the run, also after a reload', ONLY_WHOLE, async (t) => {
  const { page } = await open(t);
  await firstStep(page);
  await type(page, 1, 'seq 5 | kcat -b localhost:9092 -P -t greetings');
  const result = step(page).getByText('the newest has offset 4');
  await result.waitFor();
  await shot(page, 'verdict-result');
  await saved(page, 'first-records');
  await page.reload();
  await result.waitFor();
});

test('the console gives the information that a task asks for', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/on-call-2' });
  await viewMenu(page, 'Console');
  await button(page, 'Consumer groups').click();
  await page.locator('.dock[data-done="1"][data-turn=task]').waitFor();
  await button(page, 'billing').click();
  await next(page).waitFor();
  await shot(page, 'verdict-console');
});
