// A learner who uses their own commands gets one verdict, and reads only what is true of their run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { button } from './console.mjs';
import { learn } from './learner.mjs';
import { open, shot, useSite } from './site.mjs';
import { saved } from './stored.mjs';
import { SERVER, type } from './terminal.mjs';

useSite();

const step = (page) => page.locator('.step.is-open');

test('a refusal states the difference, and its advice works', async (t) => {
  const { page, errors } = await open(t);
  const topics = (options) => `kafka-topics.sh ${SERVER} --topic greetings ${options}`;
  await type(page, 1, topics('--create'));
  await page.locator('.task-error', { hasText: 'has 1 replica, and this lesson needs 3' }).waitFor();
  assert.equal(await step(page).locator('.goal.is-done, .step-leave').count(), 0);
  await shot(page, 'verdict-refusal');
  await type(page, 2, `${topics('--delete')}; sleep 1; ${topics('--create --replica-assignment 2:3:1')}`);
  await step(page).locator('.step-next').waitFor();
  assert.match(await step(page).locator('.deed-done').textContent(), /--replica-assignment 2:3:1/);
  assert.deepEqual(errors, []);
});

test('a result has the numbers of the run, also after a reload', async (t) => {
  const { page } = await open(t, { path: '#/lesson/offsets' });
  const instead = async (asked) => {
    if (!asked.includes('order-producer')) return false;
    await type(page, 1, 'for p in 0 1 2; do seq 5 | kcat -b localhost:9092 -P -t orders -p $p; done');
    return true;
  };
  await learn(page, { instead, until: 'Get the log end offsets' });
  await step(page).locator('.command-run').click();
  const result = step(page).getByText('has offset 4, but the partition ends at 5');
  await result.waitFor();
  await shot(page, 'verdict-result');
  await saved(page, 'offsets');
  await page.reload();
  await result.waitFor();
});

test('the console gives the information that a task asks for', async (t) => {
  const { page } = await open(t, { path: '#/lesson/on-call-2' });
  await page.getByRole('group', { name: 'Cluster view' }).getByRole('button', { name: 'Console' }).click();
  await button(page, 'Consumer groups').click();
  await step(page).locator('.deed-done').waitFor();
  assert.equal(await step(page).locator('.deed-done').count(), 1);
  await button(page, 'billing').click();
  await step(page).locator('.step-next').waitFor();
  await shot(page, 'verdict-console');
});
