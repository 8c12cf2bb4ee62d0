// A run in a learner's hands, with the real engine: a record is lost, its writer goes back and does it differently, sees both, and sends the link.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultSummary, mainMenu, openTimeline, viewMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { ONLY_WHOLE, WIDE, open, settles, shot, site, useSite, violations } from './site.mjs';
import { savedToDisks } from './stored.mjs';
import { hasBrokers, idle, sees, topic, type } from './terminal.mjs';

useSite();

const SERVERS = '--bootstrap-server localhost:9092,localhost:9093';
const write = (acks) => `kafka-console-producer.sh ${SERVERS} --topic tips --request-required-acks ${acks}`;
const past = (page) => page.getByRole('region', { name: 'History', exact: true });
const record = (page, value) => topic(page, 'tips').getByRole('button', { name: value }).first();
const lost = (page, words) => faultSummary(page).getByText(words).waitFor();

/// A tip that stands on broker 1 alone when that dies.
async function loseOne(page) {
  await type(page, 1, 'one euro');
  await record(page, 'one euro').waitFor();
  await type(page, 2, 'fault link 1 2 cut; fault link 1 3 cut');
  await idle(page, 2);
  await type(page, 1, 'two euros');
  await record(page, 'two euros').waitFor();
  await type(page, 2, 'fault kill 1');
}

test('a record is lost, and kept in a second run, which is compared and shared', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/acks' });
  await hasBrokers(page);
  await type(page, 1, write(1));
  await loseOne(page);
  await lost(page, '1 lost');
  await openTimeline(page);
  const slider = page.getByRole('slider', { name: 'Timeline position' });

  // By keyboard back to before the writer began, where it begins again with another promise.
  await slider.focus();
  await slider.press('Home');
  await past(page).waitFor();
  await settles(page, () => record(page, 'one euro').count(), 0);
  await shot(page, 'run-past');
  await type(page, 1, write('all'));
  await past(page).waitFor({ state: 'detached' });
  await loseOne(page);
  await sees(page, 1, /WARN/);
  await (await viewMenu(page)).getByText(/ 0 lost$/).waitFor();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: '2 runs' }).click();
  await shot(page, 'run-runs');
  await page.getByRole('button', { name: 'Compare' }).click();
  await page.getByRole('button', { name: 'Close comparison' }).waitFor();
  await page.getByText(/This run lost 0 acknowledged records; the what-if run lost 1\./).waitFor();
  await shot(page, 'run-compared');
  assert.deepEqual(await violations(page), []);
  await page.getByRole('button', { name: 'First difference' }).click();
  await page.getByRole('button', { name: 'Outcome', exact: true }).waitFor();
  await shot(page, 'run-difference');
  await page.getByRole('button', { name: 'Close comparison' }).click();
  await hasBrokers(page);

  await mainMenu(page, 'Share');
  const link = page.getByRole('dialog').getByText('#/run/');
  await link.waitFor();
  const address = (await link.innerText()).match(/#\/run\/\S+/)[0];
  assert.deepEqual(errors, []);

  // Somebody else opens it: the same moment, and their own lab is left alone.
  const other = await open(t, { path: address, viewport: WIDE });
  await other.page.getByText('Shared run ·').waitFor();
  // A shared run draws all topics side by side, so a lane may have room only for its newest record.
  await record(other.page, 'two euros').waitFor();
  await topic(other.page, 'payments').waitFor();
  await shot(other.page, 'run-link');
  assert.deepEqual(other.errors, []);
  assert.ok(address.length < 4000 && site.url, address);
});

test('a run that was left is there again after a reload, and opens', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic first --partitions 1 --replication-factor 3');
  await topic(page, 'first').waitFor();
  await idle(page, 1);
  await page.getByLabel('Terminal 1 input').press('Control+z');
  await topic(page, 'first').waitFor({ state: 'detached' });
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic second --partitions 1 --replication-factor 3');
  await topic(page, 'second').waitFor();
  await savedToDisks(page);
  await page.reload();
  await topic(page, 'second').waitFor();
  await openTimeline(page);
  await page.getByRole('button', { name: '2 runs' }).click();
  await shot(page, 'run-reloaded');
  await page.getByRole('button', { name: /^Open run: .*topic/ }).click();
  await topic(page, 'first').waitFor();
  await topic(page, 'second').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Compare' }).click();
  await page.getByRole('button', { name: 'Close comparison' }).waitFor();
  await shot(page, 'run-reloaded-compared');
  assert.deepEqual(errors, []);
});

test('who leads next is said at a pause, and seen', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic tips --replica-assignment 1:2:3');
  await topic(page, 'tips').waitFor();
  await idle(page, 1);
  // Pausing first keeps the election in the future, however slow the test is.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await type(page, 1, 'fault kill 1');
  await advance(page, 500);
  await sees(page, 1, /broker 1: killed/);
  await page.getByRole('button', { name: 'What will happen?' }).click();
  const question = page.getByRole('region', { name: 'What will happen?' });
  await question.getByText('Which broker will replace broker 1 as the leader of tips-0?').waitFor();
  await openTimeline(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('5000');
  await question.getByRole('button', { name: 'broker 2' }).click();
  await question.getByText('Correct.').waitFor();
  await shot(page, 'run-guessed');
  assert.deepEqual(errors, []);
});

test('one thing is changed, and the run is played once more', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/acks' });
  await hasBrokers(page);
  await type(page, 1, write(1));
  await loseOne(page);
  await lost(page, '1 lost');
  await page.locator('.stage').focus();
  await page.keyboard.press('Escape');
  await page.keyboard.press('d');
  await page.getByRole('heading', { name: 'What do you want to change?' }).waitFor();
  await shot(page, 'run-choice');
  assert.deepEqual(await violations(page), []);
  await page.getByRole('button', { name: 'acks=all' }).click();
  await page.getByText(/This run lost 1 acknowledged record; the what-if run lost 0/).waitFor();
  await shot(page, 'run-changed');
  await page.keyboard.press('Escape');
  await hasBrokers(page);
  assert.deepEqual(errors, []);
});
