// A lesson is a row of steps: one that was missed begins again, and after a reload the open one is there as it was.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ONLY_WHOLE, WIDE, looks, open, settles, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { hasBrokers, idle, inScrollback, output, topic, type } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };

/// The lesson on acks up to its second step, in which the leader is cut off.
async function toSecondStep(t, options) {
  const { page, errors } = await open(t, { path: '#/lesson/acks', ...options });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const press = (name) => lesson.getByRole('button', { name }).click();
  await hasBrokers(page);
  await press(/^Run in terminal 1: kafka-console-producer/);
  await press('Type in terminal 1: one euro');
  await press(/^Run in terminal 2: kafka-console-producer/);
  await press('Type in terminal 2: table four');
  const record = (name, value) => topic(page, name).getByRole('button', { name: value }).first();
  await record('tips', 'one euro').waitFor();
  await record('payments', 'table four').waitFor();
  await press('Next: Cut the leader\'s replication links');
  await lesson.getByRole('heading', { name: 'Current: Cut the leader\'s replication links' }).waitFor();
  return { page, errors, lesson, press, record };
}

test('a step that was missed says why, and gives the lab back with its programs and records', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/retries' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const visitor = (name) => topic(page, 'visitors').getByRole('button', { name });
  await hasBrokers(page);
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).click();
  await lesson.getByRole('button', { name: 'Type in terminal 1: anna' }).click();
  await visitor('anna').waitFor();
  await lesson.getByRole('button', { name: 'Next: Drop the broker\'s responses' }).click();
  // The visitors come before the answers are cut off.
  const cut = lesson.getByRole('button', { name: /^Run in terminal 2: fault link/ });
  await cut.waitFor();
  for (const name of ['ben', 'carla']) await type(page, 1, name);
  const missed = lesson.locator('.step-missed', { has: page.getByRole('alert') });
  await missed.getByText('The producer received its acknowledgements').waitFor();
  await shot(page, 'steps-missed');
  assert.deepEqual(await violations(page), []);

  await missed.getByRole('button', { name: 'Restart step' }).click();
  await missed.waitFor({ state: 'detached' });
  await settles(page, () => visitor('carla').count(), 0);
  await visitor('anna').waitFor();
  await cut.waitFor();
  // The door's program has never ended. What may be tried again at any time goes the same way.
  await type(page, 1, 'dora');
  await visitor('dora').waitFor();
  await lesson.getByRole('button', { name: 'Restart step' }).last().click();
  await settles(page, () => visitor('dora').count(), 0);
  await type(page, 1, 'emil');
  await visitor('emil').waitFor();
  // A record on its way is not in its place yet.
  await settles(page, () => topic(page, 'visitors').getByRole('button', { name: /anna|ben|carla|dora|emil/ }).count(), 2);
  assert.deepEqual(errors, []);
});

test('Show command fills in the answer and stops', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/broker-dies' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await hasBrokers(page);
  await lesson.getByRole('button', { name: 'Show command' }).first().click();
  await lesson.locator('.command', { hasText: '--topic payments' }).waitFor();
  await idle(page, 1);
  assert.equal(await output(page, 1).getByText('kafka-console-producer').count(), 0);
  await shot(page, 'steps-shown');
  assert.deepEqual(await violations(page), []);
  // Run has the focus.
  await page.keyboard.press('Enter');
  await lesson.getByText('Done', { exact: true }).waitFor();
  assert.equal(await page.locator('.notice, .timeline-run-count').count(), 0);
  assert.deepEqual(errors, []);
});

test('a finished step can be read again, and done again', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/rebalance' });
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const solve = async () => {
    await lesson.getByRole('button', { name: 'Show command' }).click();
    await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-consumer-groups/ }).click();
    await lesson.getByRole('button', { name: /^Next:/ }).click();
  };
  await hasBrokers(page);
  await solve();
  await lesson.getByRole('button', { name: 'Completed: Describe the group' }).click();
  await lesson.getByText('Three consumers read').waitFor();
  await lesson.getByRole('heading', { name: /^Current: Predict/ }).waitFor();
  await shot(page, 'steps-expanded');
  assert.deepEqual(await violations(page), []);
  await lesson.getByRole('button', { name: 'Go back to this step' }).click();
  await page.getByRole('button', { name: /^Timeline.*2 runs/ }).waitFor();
  await solve();

  // A phone lists finished steps only on request.
  await page.setViewportSize(PHONE);
  await lesson.getByRole('button', { name: 'Show all steps' }).click();
  await lesson.getByRole('button', { name: 'Go back to this step' }).click();
  await settles(page, () => lesson.locator('.step.is-open h3').allTextContents(), ['Current: Describe the group']);
  assert.deepEqual(errors, []);
});

test('the open step and what was done in it are there again after a reload', ONLY_WHOLE, async (t) => {
  const { page, errors, lesson, press, record } = await toSecondStep(t);
  await press(/^Run in terminal 3: fault link/);
  await lesson.getByRole('button', { name: 'Type in terminal 1: two euros' }).waitFor();
  await inScrollback(page, 3, 'fault link');
  await idle(page, 3);
  await saved(page, 'acks');
  await page.reload();
  await lesson.getByRole('heading', { name: 'Current: Cut the leader\'s replication links' }).waitFor();
  await lesson.getByText('fault link 1 2 cut; fault link 1 3 cut').waitFor();
  await lesson.getByRole('button', { name: 'Type in terminal 1: two euros' }).waitFor();
  assert.equal(await lesson.getByRole('button', { name: /^Run in terminal 3/ }).count(), 0, 'that is done');
  await lesson.getByRole('heading', { name: 'Completed: Start two producers' }).waitFor();
  await record('tips', 'one euro').waitFor();
  assert.deepEqual(await page.locator('.notice', { hasText: 'saved disks' }).allInnerTexts(), [], 'the run resumed');
  await type(page, 1, 'still running');
  await record('tips', 'still running').waitFor();
  assert.deepEqual(errors, []);
});

for (const [name, options] of looks({
  light: { viewport: WIDE }, dark: { viewport: WIDE, colorScheme: 'dark' }, phone: { viewport: PHONE },
}, 'dark')) {
  test(`no accessibility violation in the middle of a lesson, ${name}`, async (t) => {
    const { page, lesson, press, record } = await toSecondStep(t, options);
    await press(/^Run in terminal 3: fault link/);
    await press('Type in terminal 1: two euros');
    await press('Type in terminal 2: table five');
    await record('tips', 'two euros').waitFor();
    await lesson.getByText('Its producer is still waiting').waitFor();
    await shot(page, `steps-middle-${name}`);
    assert.deepEqual(await violations(page), []);
    await press('Next: Predict the outcome');
    await lesson.getByRole('region', { name: 'Predict' }).waitFor();
    await shot(page, `steps-question-${name}`);
    assert.deepEqual(await violations(page), []);
  });
}
