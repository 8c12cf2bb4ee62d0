// Acting on the diagram, the puzzles that are solved there, and the end of Basics.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton } from './controls.mjs';
import { learn } from './learner.mjs';
import { showMoment } from './moments.mjs';
import { choose } from './selection.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { type } from './terminal.mjs';

useSite();

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const isSolved = (page) => page.locator('.dock', { hasText: 'Puzzle solved' }).waitFor();
const enter = (page, name) => dockButton(page, name).and(page.locator(':not([aria-disabled=true])')).press('Enter');
const hasGoal = (page) => page.locator('.dock', { hasText: 'Goal:' }).waitFor();

async function skipMoments(page) {
  await showMoment(page, 1);
  await page.getByRole('button', { name: 'Skip the moments' }).click();
}

test('a crash by keyboard takes effect at the moment shown, and a miss is tried again', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/at-least-once/puzzle', ...LAPTOP });
  await enter(page, 'Start Billing');
  await skipMoments(page);
  await page.locator('.advice', { hasText: 'Every order was charged once' }).waitFor();
  await enter(page, 'Try again');
  await enter(page, 'Start Billing');
  await showMoment(page, 1);
  for (let next = 2; !(await page.locator('.moment-caption[aria-live]').innerText()).includes('charges'); next += 1) await showMoment(page, next);

  const billing = page.locator('.stage').getByRole('button', { name: /^Billing/ }).first();
  await billing.press('Enter');
  await page.locator('.popover :focus').waitFor();
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press('Escape');
  await billing.and(page.locator(':focus')).press('Enter');
  await page.locator('.popover :focus').press('ArrowDown');
  await page.locator('.popover button:focus', { hasText: 'Crash' }).press('Enter');
  await page.locator('.terminal.is-current', { hasText: /kill -9 \d+/ }).waitFor();
  await skipMoments(page);
  await enter(page, 'Restart Billing');
  await skipMoments(page);
  await isSolved(page);
  await saved(page, 'at-least-once');
  await page.reload();
  await isSolved(page);
  assert.deepEqual(errors, []);
});

test('a miss that leaves a way keeps the goal in view, and the main button continues', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/min-isr/puzzle', ...PHONE });
  await hasGoal(page);
  await choose(page, /^Checkout/, 'Send a record', 'tap');
  await showMoment(page, 1);
  assert.ok(await page.locator('.is-goal.dock-task').isVisible());
  await settles(page, () => page.locator('.dock-body').evaluate((body) => body.scrollHeight <= body.clientHeight + 1), true);
  await skipMoments(page);
  await page.locator('.advice', { hasText: 'at least two brokers had each payment' }).waitFor();
  await page.locator('.terminal', { hasText: />order 1\d\d/ }).waitFor({ state: 'attached' });
  await page.getByRole('button', { name: /hint/i }).tap();
  await page.locator('.goal-hints li').waitFor();
  assert.equal(await page.locator('#dock-button').getAttribute('data-purpose'), 'select');
  const [goal, body] = await Promise.all(['.is-goal.dock-task', '.dock-body'].map((part) => page.locator(part).boundingBox()));
  assert.ok(goal.y >= body.y - 1 && goal.y + goal.height <= body.y + body.height + 1);
  await shot(page, 'puzzle-miss-phone');
  assert.deepEqual(errors, []);
});

test('a reload returns to the moment that a puzzle holds', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/at-least-once/puzzle', ...LAPTOP });
  await enter(page, 'Start Billing');
  await showMoment(page, 3);
  await saved(page, 'at-least-once');
  await page.reload();
  await dockButton(page, 'Next moment').waitFor();
  await showMoment(page, 3);
  assert.equal(await page.locator('.advice').count(), 0);
  assert.deepEqual(errors, []);
});

test('a link opens a later step\'s puzzle, which is solved by touch', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/acks/puzzle', ...PHONE });
  await hasGoal(page);
  await choose(page, 'Link between brokers 2 and 1', 'Cut link to broker 1', 'tap');
  await choose(page, /^1 Leader/, 'Cut link to broker 3', 'tap');
  await choose(page, /^Tipping app/, 'Send a record', 'tap');
  await skipMoments(page);
  await choose(page, /^1 Leader/, 'Crash', 'tap');
  await skipMoments(page);
  await isSolved(page);
  await shot(page, 'puzzle-phone');
  await page.getByRole('button', { name: 'Take this lesson from step 1' }).tap();
  await dockButton(page, /^Run in terminal 1/).waitFor();
  assert.deepEqual([...await violations(page), ...errors], []);
});

test('a lesson that was entered at its puzzle is not completed, even after a reload', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/min-isr/puzzle', ...LAPTOP });
  await hasGoal(page);
  await learn(page);
  await saved(page, 'min-isr');
  await page.reload();
  await page.getByText('skipped the steps before it').waitFor();
  await shot(page, 'puzzle-skipped');
  assert.equal(await page.evaluate(() => JSON.parse(localStorage['ottla-progress']).lessons['min-isr'].done), false);
  await enter(page, 'Take this lesson from step 1');
  await page.getByText('Step 1 of').waitFor();
  await learn(page);
  await page.getByRole('heading', { name: 'Lesson complete' }).waitFor();
  assert.deepEqual(errors, []);
});

test('the front page opens each of the five puzzles', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '', ready: false, ...LAPTOP });
  const goals = new Set();
  for (let idea = 0; idea < 5; idea += 1) {
    await page.goto(url);
    await page.getByRole('link', { name: /^Solve the puzzle/ }).nth(idea).click();
    goals.add(await page.locator('.dock-task', { hasText: 'Goal:' }).innerText());
  }
  assert.equal(goals.size, 5);
  assert.deepEqual(errors, []);
});

test('a crashed consumer of the setup is explained, and restarts under its own name', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/rebalance/puzzle', ...LAPTOP });
  await choose(page, /^Consumer B/, 'Crash');
  await skipMoments(page);
  await page.locator('.advice', { hasText: 'stays a member for 45 seconds' }).waitFor();
  await dockButton(page, 'Skip 10 seconds').waitFor();
  await choose(page, /^Consumer B/, 'Restart');
  await page.locator('.moment-caption[aria-live]', { hasText: 'Consumer B asks to join' }).waitFor();
});

test('a window drops a record that is typed in the puzzle\'s terminal', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/streams-windows/puzzle', ...LAPTOP });
  await enter(page, 'Start Rider app');
  await enter(page, 'Type in the terminal');
  await page.locator('.terminal.is-current .terminal-input:focus').waitFor();
  for (const line of ['downtown:10', 'downtown:9']) await type(page, 2, line);
  await skipMoments(page);
  await isSolved(page);
  assert.deepEqual(errors, []);
});

test('a site fails and returns with the commands for its nodes', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/data-centers', ...LAPTOP });
  await choose(page, /^East/, 'Fail the site');
  await page.locator('.terminal.is-current', { hasText: 'fault power-cut 11; fault power-cut 13' }).waitFor();
  await page.locator('.sites', { hasText: '1 of 3 running. Without a majority' }).waitFor();
  await choose(page, /^East failed/, 'Restore the site');
  await page.locator('.sites', { hasText: '3 of 3 running. The quorum is available' }).waitFor();
  assert.deepEqual([...await violations(page), ...errors], []);
});

test('the sandbox follows a record, and shows a crashed broker', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', ...LAPTOP });
  await page.locator('#dock-button').click();
  await page.locator('.stage .is-writer').click();
  await page.getByRole('button', { name: 'Follow its next record' }).click();
  await showMoment(page, 1);
  await page.locator('.stage .message', { hasText: 'Produce' }).waitFor();
  await page.getByRole('button', { name: 'Stop following' }).click();
  await choose(page, /^Broker 2/, 'Crash');
  await choose(page, 'Broker 2 down', 'Restart');
  await page.getByRole('button', { name: 'Broker 2 running' }).waitFor();
  assert.deepEqual([...await violations(page), ...errors], []);
});

test('a crashed leader has no high watermark, as its disk has only an older one', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/high-watermark', ...LAPTOP });
  await learn(page, { until: 'Find the high watermark' });
  await page.locator('.stage .boundary').waitFor({ state: 'attached' });
  await choose(page, /Broker 1/, 'Crash');
  await page.locator('.stage:not(:has(.boundary)) .copy-name', { hasText: /Broker 1.*Leader.*down/ }).waitFor();
});

test('Basics stays complete with the progress of earlier lessons, and ends with a download and a sheet', async (t) => {
  const ids = 'first-records log-between partitions offsets order keys groups committed rebalance replicas high-watermark isr acks min-isr at-most-once at-least-once challenge-basics';
  const lessons = Object.fromEntries(ids.split(' ').map((id) => [id, { done: true, reached: 2, step: 3, revision: 1 }]));
  const prepare = (page) => page.addInitScript((text) => { localStorage['ottla-progress'] ??= text; }, JSON.stringify({ lessons }));
  const { page, errors, url } = await open(t, { path: '#/lesson/min-isr/puzzle', prepare, ...LAPTOP });
  await hasGoal(page);
  await saved(page, 'min-isr');
  await page.goto(url);
  await settles(page, () => page.locator('#course').getByRole('link', { name: /(Completed|Solved)$/ }).count(), 17);
  await page.getByRole('link', { name: 'on your own machine' }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: /^Download/ }).click()]);
  assert.equal(await download.failure(), null);
  assert.deepEqual(await violations(page), []);
  await page.emulateMedia({ media: 'print' });
  assert.deepEqual(await page.getByRole('heading').allInnerTexts(), ['Kafka command sheet', 'To lose no record']);
  assert.deepEqual(errors, []);
});

test('the ledger of a rebalance loop fits a laptop', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/slow-poll', ...LAPTOP });
  const overflows = () => page.locator('.stage').evaluate((stage) => stage.scrollHeight > stage.clientHeight + 1);
  await learn(page, { until: 'Add a second consumer', see: (done) => done === 2 && settles(page, overflows, false) });
});

test('a consumer that asks to join is not idle yet', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/groups', ...LAPTOP });
  await learn(page, { until: 'Add a fourth consumer' });
  const hasMoments = new Error('the moments have begun');
  await assert.rejects(learn(page, { between: ({ offer }) => offer === 'skip' && Promise.reject(hasMoments) }), hasMoments);
  await showMoment(page, 1);
  assert.match(await page.locator('.stage [data-place~="actor:packer-d"]').innerText(), /joining/);
});
