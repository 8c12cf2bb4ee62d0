// Whatever a learner has done, the main button leads on, and the page says what a recovery did.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, stepMenu } from './controls.mjs';
import { learn } from './learner.mjs';
import { ONLY_WHOLE, open, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { idle, sees, type } from './terminal.mjs';

useSite();

const LESSON_CLUSTER = 'Continue with the lesson’s cluster';
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const SCREENS = [
  ['laptop', LAPTOP, {}],
  ['wide', { viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' }, ONLY_WHOLE],
  ['phone', { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }, ONLY_WHOLE],
];

const advice = (page, hasText) => page.locator('.advice', { hasText }).waitFor();

for (const [name, screen, options] of SCREENS) {
  test(`a step that an earlier one has spoiled continues with the lesson's cluster (${name})`, options, async (t) => {
    const { page, errors } = await open(t, { path: '#/lesson/reassign', ...screen });
    await dockButton(page, /^Run in terminal 1/).click();
    await page.locator('.dock-done').waitFor();
    await type(page, 1, 'echo spoiled > move.json');
    await idle(page, 1);
    await dockButton(page, /^Next/).click();
    await advice(page, 'must be a valid plan');
    await shot(page, `recovery-offer-${name}`);
    assert.deepEqual(await violations(page), []);

    await dockButton(page, LESSON_CLUSTER).click();
    await advice(page, 'The files that you changed are in previous/');
    await shot(page, `recovery-done-${name}`);
    await saved(page, 'reassign');
    await page.reload();
    await type(page, 1, 'tr a-z A-Z < previous/move.json');
    await sees(page, 1, 'SPOILED');
    await learn(page, { insists: false, before: ({ purpose }) => assert.notEqual(purpose, 'restart') });
    assert.deepEqual(errors, []);
  });
}

test('a mistake after an accepted task is undone without that task', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/broker-returns', ...LAPTOP });
  await learn(page, { until: 'Produce an unreplicated record' });
  await page.getByRole('button', { name: 'Show the solution' }).click();
  await dockButton(page, /^Run in terminal 3/).click();
  await dockButton(page, 'Send in terminal 1: coffee').waitFor();
  await type(page, 3, 'fault kill 1');
  await advice(page, 'Both followers must stay in the ISR');
  await shot(page, 'recovery-undo');
  await dockButton(page, 'Undo').click();
  await advice(page, 'removed a crash (SIGKILL) of node 1');
  await dockButton(page, 'Send in terminal 1: coffee').waitFor();
  await shot(page, 'recovery-undone');
  await stepMenu(page, LESSON_CLUSTER);
  await page.locator('.dock[data-done="2"]').waitFor();
  await learn(page, { before: ({ purpose }) => assert.notEqual(purpose, 'restart') });
  assert.deepEqual(errors, []);
});

test('a refused answer stays in its blank, and the button asks for another one', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/min-isr', ...LAPTOP });
  await learn(page, { until: 'Require two replicas' });
  await dockButton(page, /fault heal/).click();
  const blank = page.locator('#dock-blank');
  await blank.fill('3');
  await dockButton(page, /^Run/).click();
  await dockButton(page, 'Undo and run again').waitFor();
  assert.equal(await blank.inputValue(), '3');
  for (const answer of ['3', '']) {
    await blank.fill(answer);
    await dockButton(page, 'Undo and run again').click();
    await page.locator('#dock-blank:focus').waitFor();
  }
  await blank.fill('2');
  await dockButton(page, 'Undo and run again').click();
  await page.locator('.dock-done').waitFor();
  assert.deepEqual(errors, []);
});
