// A lesson is a row of steps: each can begin again, and after a reload the open one is there as it was.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, openTimeline, stepMenu } from './controls.mjs';
import { learn } from './learner.mjs';
import { ONLY_WHOLE, WIDE, looks, open, settles, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { hasBrokers, idle, inScrollback, output, topic, type } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };

const CUT = 'Produce an unreplicated record';

/// The lesson on a broker's return, up to the task after the leader is cut off.
async function toCut(t, options) {
  const { page, errors } = await open(t, { path: '#/lesson/broker-returns', ...options });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const press = (name) => dockButton(page, name).click();
  const record = (name, value) => topic(page, name).getByRole('button', { name: value }).first();
  await learn(page, { until: CUT });
  await lesson.getByRole('button', { name: 'Show the solution' }).click();
  await press(/^Run in terminal 3: fault link/);
  return { page, errors, lesson, press, record };
}

test('a restarted step says what it removed, and gives the lab back with its programs and records', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/retries' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const visitor = (name) => topic(page, 'visitors').getByRole('button', { name });
  await hasBrokers(page);
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).click();
  await lesson.getByRole('button', { name: 'Send in terminal 1: anna' }).click();
  await visitor('anna').waitFor();
  await lesson.getByRole('button', { name: 'Next: Drop the broker\'s responses' }).click();
  // The visitors come before the answers are cut off.
  const cut = lesson.getByRole('button', { name: /^Run in terminal 2: fault link/ });
  await cut.waitFor();
  for (const name of ['ben', 'carla']) await type(page, 1, name);
  await visitor('carla').waitFor();
  await stepMenu(page, 'Restart step');
  await lesson.locator('.advice', { hasText: 'removed 2 records of visitors' }).waitFor();
  await shot(page, 'steps-restarted');
  assert.deepEqual(await violations(page), []);
  await settles(page, () => visitor('carla').count(), 0);
  await visitor('anna').waitFor();
  await cut.waitFor();
  // The door's program has never ended. What may be tried again at any time goes the same way.
  await type(page, 1, 'dora');
  await visitor('dora').waitFor();
  await stepMenu(page, 'Restart step');
  await settles(page, () => visitor('dora').count(), 0);
  await type(page, 1, 'emil');
  await visitor('emil').waitFor();
  // A record on its way is not in its place yet.
  await settles(page, () => topic(page, 'visitors').getByRole('button', { name: /anna|ben|carla|dora|emil/ }).count(), 2);
  assert.deepEqual(errors, []);
});

test('Show the solution fills in the answer and stops', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/broker-dies' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await hasBrokers(page);
  await lesson.getByRole('button', { name: 'Show the solution' }).click();
  await lesson.locator('.command', { hasText: '--topic payments' }).waitFor();
  await idle(page, 1);
  assert.equal(await output(page, 1).getByText('kafka-console-producer').count(), 0);
  await shot(page, 'steps-shown');
  assert.deepEqual(await violations(page), []);
  await page.locator('#dock-button:focus:not([aria-disabled])').waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.dock[data-done="1"]').waitFor();
  await openTimeline(page);
  assert.equal(await page.locator('.notice, .timeline-run-count').count(), 0);
  assert.deepEqual(errors, []);
});

test('a finished step can be read again, and done again', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/log-between' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const isOpen = (step) => page.locator(`.screen[data-step="${step}"] .step`).waitFor();
  const solve = async () => {
    await dockButton(page, /^Run in terminal 1: curl/).click();
    await dockButton(page, /^Next:/).click();
    await isOpen(1);
  };
  await hasBrokers(page);
  await solve();
  await stepMenu(page, 'Completed: Call billing directly');
  await lesson.getByText('This company has no Kafka yet').waitFor();
  await shot(page, 'steps-expanded');
  assert.deepEqual(await violations(page), []);
  await dockButton(page, 'Show current step').click();
  await isOpen(1);
  await stepMenu(page, 'Show all steps');
  await lesson.getByRole('button', { name: 'Go back to this step' }).click();
  await (await openTimeline(page)).getByRole('button', { name: '2 runs' }).waitFor();
  await solve();

  await page.setViewportSize(PHONE);
  await stepMenu(page, 'Show all steps');
  await lesson.getByRole('button', { name: 'Go back to this step' }).click();
  await isOpen(0);
  assert.deepEqual(errors, []);
});

test('the open step and what was done in it are there again after a reload', ONLY_WHOLE, async (t) => {
  const { page, errors, lesson, record } = await toCut(t);
  await lesson.getByRole('button', { name: 'Send in terminal 1: coffee' }).waitFor();
  await inScrollback(page, 3, 'fault link');
  await idle(page, 3);
  await saved(page, 'broker-returns');
  await page.reload();
  await lesson.getByRole('heading', { name: CUT }).waitFor();
  await inScrollback(page, 3, 'fault link 1 2 cut; fault link 1 3 cut');
  await lesson.getByRole('button', { name: 'Send in terminal 1: coffee' }).waitFor();
  assert.equal(await lesson.getByRole('button', { name: /^Run in terminal 3/ }).count(), 0, 'that is done');
  await lesson.getByRole('button', { name: /^Step 2 of/ }).waitFor();
  await record('payments', 'rent').waitFor();
  assert.deepEqual(await page.locator('.notice', { hasText: 'saved disks' }).allInnerTexts(), [], 'the run resumed');
  await type(page, 1, 'still running');
  await record('payments', 'still running').waitFor();
  assert.deepEqual(errors, []);
});

for (const [name, options] of looks({
  light: { viewport: WIDE }, dark: { viewport: WIDE, colorScheme: 'dark' }, phone: { viewport: PHONE },
}, 'dark')) {
  test(`no accessibility violation in the middle of a lesson, ${name}`, ONLY_WHOLE, async (t) => {
    const { page, lesson, press, record } = await toCut(t, options);
    await press('Send in terminal 1: coffee');
    await record('payments', 'coffee').waitFor();
    await lesson.getByText('but only broker 1 has it').waitFor();
    await shot(page, `steps-middle-${name}`);
    assert.deepEqual(await violations(page), []);
    await press('Next: Kill the leader');
    await lesson.locator('#answers').waitFor();
    await shot(page, `steps-question-${name}`);
    assert.deepEqual(await violations(page), []);
  });
}
