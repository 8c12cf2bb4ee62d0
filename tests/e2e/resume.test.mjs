// A reload resumes the run. If it cannot, the cluster recovers from its disks and the step can be restarted.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openTimeline, selectTerminal } from './controls.mjs';
import { advance } from './engine.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { hasChanged, newVersionButton } from './revisions.mjs';
import { share, visit } from './saved-labs.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { restore, saved, storedValue } from './stored.mjs';
import { SERVER, hasBrokers, inScrollback, output, sees, topic, type } from './terminal.mjs';

useSite();

const record = (page, name, value) => topic(page, name).getByRole('button', { name: value }).first();
const place = (page, name) => page.locator(`.stage [data-place~="${name}"]`);
const stepsDone = (page) => page.locator('main.screen').getAttribute('data-step').then(Number);
const notice = (page) => page.locator('.notice', { hasText: 'saved disks' });
const offset = (page, lane, number) => place(page, `record:${lane}@${number}`).first();

/// The lesson on acks at its puzzle: the producers run, and each has produced a record.
async function atPuzzle(t) {
  const opened = await open(t, { path: '#/lesson/acks' });
  const { page } = opened;
  await hasBrokers(page);
  await learn(page, { until: 'Lose an acknowledged record' });
  await offset(page, 'payments-0', 0).waitFor();
  assert.equal(await stepsDone(page), 3);
  return opened;
}

async function loseRecord(page) {
  await type(page, 3, 'fault link 1 2 cut; fault link 1 3 cut');
  await page.locator('.link-button.bad').nth(3).waitFor();
  await type(page, 1, 'doomed');
  await record(page, 'tips', 'doomed').waitFor();
  await type(page, 3, 'fault kill 1');
  await place(page, 'mark:lost').first().waitFor();
}

test('programs, faults, terminals, counts and the step survive each way of leaving', async (t) => {
  const { page, errors, url } = await atPuzzle(t);
  await loseRecord(page);
  const ways = {
    reload: () => page.reload(),
    async 'back and forward'() {
      await page.goBack();
      await page.goForward();
    },
    async 'another lesson'() {
      await page.goto(`${url}#/sandbox`);
      await topic(page, 'tips').waitFor({ state: 'detached' });
      await page.goBack();
    },
  };
  for (const [name, leaveAndReturn] of Object.entries(ways)) {
    await saved(page, 'acks');
    await leaveAndReturn();
    await inScrollback(page, 3, 'fault kill 1');
    await page.locator('.toolbar-faults', { hasText: /Broker 1 down.*1 lost/s }).waitFor();
    await settles(page, () => stepsDone(page), 3);
    assert.equal(await notice(page).count() + await page.locator('[role=log] .is-past').count(), 0, name);
    // The producer still runs.
    await type(page, 1, name);
    await record(page, 'tips', name).waitFor();
    await retry(async () => assert.ok(await output(page, 1).getByRole('button').count() > 0, 'the X-ray button is there'));
  }
  await shot(page, 'resume-resumed');
  await (await openTimeline(page)).getByRole('slider').press('Home');
  await record(page, 'tips', 'reload').waitFor({ state: 'detached' });
  assert.deepEqual(errors, []);
});

test('after a run that replays differently the step restarts with its programs', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await atPuzzle(t);
  await loseRecord(page);
  await saved(page, 'acks');
  await page.goto(`${url}icon.svg`);
  await storedValue(page, 'resume:acks', (await storedValue(page, 'resume:acks')).replace(/"history_hash":\d+/, '"history_hash":1'));
  await page.goto(`${url}#/lesson/acks`);
  await notice(page).waitFor();
  await selectTerminal(page, 3);
  await output(page, 3).locator('.is-past').getByText('fault kill 1').waitFor();
  await offset(page, 'payments-0', 0).waitFor();
  await shot(page, 'resume-recovered');
  await notice(page).getByRole('button', { name: 'Restart this step' }).click();
  await notice(page).waitFor({ state: 'detached' });
  await settles(page, () => stepsDone(page), 3);
  await loseRecord(page);
  assert.deepEqual(errors, []);
});

test('without its journal a lesson has its records and offers to restart', async (t) => {
  const { page, url } = await atPuzzle(t);
  await page.goto(`${url}#/sandbox`);
  await topic(page, 'tips').waitFor({ state: 'detached' });
  await saved(page, 'sandbox');
  await storedValue(page, 'run:acks', 'damaged');
  await page.goBack();
  await offset(page, 'payments-0', 0).waitFor();
  await notice(page).getByRole('button', { name: 'Restart the lesson' }).click();
  await page.getByRole('dialog').locator('.is-main').click();
  await offset(page, 'payments-0', 0).waitFor({ state: 'detached' });
  await settles(page, () => stepsDone(page), 0);
});

test('the labs, progress and history of format 2 open, twice', async (t) => {
  const { page, errors, url } = await open(t, { path: 'icon.svg', ready: false });
  await restore(page, 'page-2.json');
  for (const visit of [1, 2]) {
    await page.goto(`${url}#/lesson/acks`);
    await record(page, 'payments', 'table five').waitFor();
    await inScrollback(page, 3, 'fault kill 1');
    await (hasChanged('acks') ? newVersionButton(page).waitFor() : settles(page, () => stepsDone(page), 4));
    await page.goto(`${url}#/sandbox`);
    await topic(page, 'orders').waitFor();
    await type(page, 1, `kafka-console-consumer.sh ${SERVER} --topic orders --from-beginning --max-messages 600 | wc -l | sed 's/^/visit ${visit}: /'`);
    await sees(page, 1, `visit ${visit}: 600`);
    await saved(page, 'sandbox');
    await page.goto('about:blank');
  }
  await page.goto(`${url}#/sandbox`);
  await hasBrokers(page);
  await selectTerminal(page, 2);
  const input = page.getByRole('textbox', { name: 'Terminal 2 input' });
  // The terminal's own line comes first, then the two visits, and then the last line of the sample's history.
  for (let line = 0; line < 4; line += 1) await input.press('ArrowUp');
  await retry(async () => assert.equal(await input.inputValue(), 'fault kill 1'));
  assert.deepEqual(errors, []);
});

test('a link shows no lesson before its run, and a moment within that run', ONLY_WHOLE, async (t) => {
  const link = (await readFile(new URL('../stored/link-2.txt', import.meta.url), 'utf8')).trim();
  let release;
  const held = new Promise((resolve) => { release = resolve; });
  const prepare = (page) => page.context().route('**/worker-*.js*', (route) => held.then(() => route.continue()));
  const { page, errors } = await open(t, { path: link, ready: false, prepare });
  await page.locator('.loading-run').waitFor();
  assert.equal(await page.locator('.step').count(), 0);
  await shot(page, 'resume-loading-run');
  release();
  await place(page, 'mark:lost').first().waitFor();
  const [at, length] = (await page.locator('.arrival .lesson-about').innerText()).match(/\d+\.\d/g).map(Number);
  assert.ok(at > 0 && at <= length, `${at} of ${length}`);
  await shot(page, 'resume-link');
  assert.deepEqual(errors, []);
});

// The events are simulated, because Playwright disables the cache. `browsers.test.mjs` uses the real one in WebKitGTK.
test('only a tab whose lab is saved stops in the back/forward cache, and it resumes without a prompt', ONLY_WHOLE, async (t) => {
  const fire = (tab, name) => tab.evaluate((name) => { dispatchEvent(new PageTransitionEvent(name, { persisted: true })); }, name);
  const { page, errors } = await open(t, { path: '#/sandbox' });
  page.on('dialog', (dialog) => { errors.push(dialog.type()); return dialog.accept(); });
  await type(page, 1, 'echo $((6 * 70707)); sleep 600');
  await sees(page, 1, '424242');
  await saved(page, 'sandbox');

  const second = await page.context().newPage();
  await visit(second, await share(page));
  await type(second, 2, 'n=7; echo $((n * 111))');
  await advance(second, 1_000);
  await sees(second, 2, '777');
  await fire(second, 'pagehide');
  await fire(second, 'pageshow');
  await type(second, 2, 'echo $((n * 10101))');
  await advance(second, 1_000);
  await sees(second, 2, '70707');
  await second.close();

  await fire(page, 'pagehide');
  await settles(page, () => page.workers().length, 0);
  await Promise.all([page.waitForEvent('load'), fire(page, 'pageshow')]);
  await sees(page, 1, '424242');
  assert.deepEqual(errors, []);
});
