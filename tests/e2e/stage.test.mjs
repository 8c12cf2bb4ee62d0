// What the stage says of programs and records by itself: who is refused, who did a job, what was booked how often. And what it keeps to itself while somebody looks for a fault.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeFaults, openTimeline, viewMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, looks, open, shot, useSite } from './site.mjs';
import { hasBrokers } from './terminal.mjs';

useSite();

const lessonOf = (page) => page.getByRole('region', { name: 'Lesson', exact: true });
const place = (page, name) => page.locator(`.stage [data-place~="${name}"]`);

/// Runs the next command of the open step.
const run = (page) => page.locator('#dock-button[data-purpose=run]').click();

test('a writer that is refused says so itself, also when it has ended of it', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/fencing' });
  await hasBrokers(page);
  await learn(page, { until: 'Resume the zombie' });
  await run(page);
  const refused = place(page, 'mark:refused');
  await refused.waitFor();
  await retry(async () => assert.equal(await refused.innerText(), 'Rejected: INVALID_PRODUCER_EPOCH (fenced by a newer producer with transactional.id=shop)'));
  assert.equal(await refused.count(), 1, 'one of the two');
  await retry(async () => assert.match(await page.locator('.stage .program', { has: page.locator('[data-place~="mark:refused"]') }).innerText(), /Shop A/));
  await shot(page, 'stage-refused');
  assert.deepEqual(errors, []);
});

test('each job says who has it or did it', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/queues' });
  await hasBrokers(page);
  await learn(page, { until: 'Produce six jobs' });
  await lessonOf(page).getByRole('radio').first().check();
  await run(page);
  const jobs = page.locator('.stage .record em', { hasText: 'acknowledged' });
  // Whoever asks first gets the next one: how many each has done by then is chance.
  for (const letter of ['A', 'B']) await jobs.locator('.flag', { hasText: letter }).first().waitFor();
  const letters = new Set(await jobs.locator('.flag').allInnerTexts());
  assert.deepEqual([...letters].sort(), ['A', 'B']);
  await shot(page, 'stage-jobs');
  assert.deepEqual(errors, []);
});

const SIZES = { wide: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

test('the diagram of a challenge has the faults of its brokers', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/challenge-producers', viewport: SIZES.wide });
  await page.getByRole('button', { name: 'Diagram', exact: true }).click();
  await (await nodeFaults(page, 'broker 3')).getByRole('button', { name: /^Kill/ }).click();
  await place(page, 'mark:down').first().waitFor();
  assert.deepEqual(errors, []);
});

for (const [name, viewport] of looks(SIZES, 'phone')) {
  test(`all faults of a broker are within the window in a lesson, ${name}`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: '#/lesson/unclean', viewport });
    await hasBrokers(page);
    const menu = await nodeFaults(page, 'broker 3');
    await retry(async () => {
      const { x, y, width, height } = await menu.boundingBox();
      assert.ok(x >= 0 && y >= 0 && x + width <= viewport.width + 1 && y + height <= viewport.height + 1, `${[x, y, width, height]}`);
    });
    await shot(page, `stage-lesson-faults-${name}`);
    await menu.getByRole('button', { name: /^Kill/ }).click();
    await place(page, 'mark:down').first().waitFor();
    assert.deepEqual(errors, []);
  });

  test(`all bookings are on the stage, ${name}`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: '#/lesson/commits', viewport });
    await hasBrokers(page);
    await learn(page, { until: 'Restart after auto-commit' });
    await run(page);
    const twice = place(page, 'mark:twice');
    await twice.nth(7).waitFor();
    await retry(async () => {
      const cut = await page.locator('.is-outside .log').evaluate((log) => [...log.children].filter((entry) => {
        const [inner, outer] = [entry.getBoundingClientRect(), log.closest('.is-outside').getBoundingClientRect()];
        return inner.left < outer.left || inner.right > outer.right || inner.bottom > outer.bottom;
      }).length);
      assert.deepEqual([await page.locator('.is-outside .log > *').count(), cut], [10, 0]);
    });
    await shot(page, `stage-bookings-${name}`);
    assert.deepEqual(errors, []);
  });
}

test('an on-call lesson shows its plot, but neither the fault nor a button that heals it', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/on-call-1' });
  await place(page, 'metric:UnderReplicatedPartitions').waitFor();
  await applied(page);
  assert.equal(await place(page, 'mark:down').count(), 0);
  assert.equal(await page.getByRole('button', { name: /^(Heal all faults|Faults)/ }).count(), 0);
  await shot(page, 'stage-on-call');
  assert.doesNotMatch(await (await viewMenu(page)).innerText(), /Show everything|Table|Record totals/);
  await (await openTimeline(page)).getByRole('button', { name: 'Events', exact: true }).click();
  await page.getByText('events are hidden until the incident is solved').waitFor();
  assert.deepEqual(errors, []);
});
