// Challenges in the lab page: files, checks, results and variants, and wrong predictions in lessons.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHALLENGES, audit, check, hasVariant, progressOf, resultsOf, revealSolution, run } from './challenge.mjs';
import { paste, press, sourceOf } from './code.mjs';
import { dockButton, mainMenu, predict, stepMenu } from './controls.mjs';
import { advance, applied } from './engine.mjs';
import { learn } from './learner.mjs';
import { REVISIONS } from './revisions.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { saved } from './stored.mjs';
import { SERVER, enter, hasBrokers, inScrollback, type } from './terminal.mjs';

const BUILD = 'challenge-producers';
/** The fixes for variants 1 and 2 of `BUILD`. */
const FIX_TOPIC = `kafka-configs.sh ${SERVER} --alter --topic payments --add-config min.insync.replicas=2`;
const FIX_PRODUCER = 'echo acks=all >> producer.properties';

useSite();

const verdict = (page) => page.locator('#verdict h3').textContent();
const hasHash = (page, hash) => settles(page, () => page.evaluate(() => location.hash), hash);

async function resultOf(page, id) {
  const { result, done } = await progressOf(page, id);
  return [result, done];
}

test('a failed check opens its run, and a typed fix solves the challenge once a mistake is undone', async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${BUILD}` });
  await hasHash(page, `#/lesson/${BUILD}/1`);
  assert.doesNotMatch(await page.locator('.brief').innerText(), /%\{|Show solution/);
  await audit(page, 'brief', ['phone']);
  assert.equal(await check(page), '3 of 4 met');
  await resultsOf(page).getByText(/Only broker \d was running/).waitFor();
  assert.match(await resultsOf(page).getByRole('link', { name: 'Open the lesson' }).getAttribute('href'), /^#\/lesson\/[a-z-]+$/);
  await audit(page, 'results');

  await press(page, 'Open this run');
  await page.locator('#check-run:focus').waitFor();
  await inScrollback(page, 3, 'check-5');
  assert.equal(await page.locator('.terminal').count(), 1);
  await audit(page, 'run', ['phone']);
  await press(page, 'Replay');
  await page.locator('.work.is-past').waitFor();
  await press(page, 'Back to my lab');
  await page.locator('#check-results:focus').waitFor();
  await settles(page, () => page.locator('.terminal').count(), 2);

  await run(page, [FIX_TOPIC, `kafka-topics.sh ${SERVER} --delete --topic payments`]);
  await resultsOf(page).getByText('met at the last check').waitFor();
  await mainMenu(page, 'Timeline');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await page.locator('.work.is-past').waitFor();
  assert.equal(await check(page), '4 of 4 met');
  assert.deepEqual(await resultOf(page, BUILD), ['solved', true]);
  await audit(page, 'solved', ['wide']);
  await saved(page, BUILD);
  await page.reload();
  assert.equal(await verdict(page), 'Solved');
  await page.getByRole('button', { name: /lessons completed/ }).click();
  await page.getByRole('dialog').getByRole('link', { name: /^Challenge: Durable payments.*Solved$/ }).waitFor();
  assert.deepEqual(errors, []);
});

test('help is recorded per variant, and survives a restart and a reload', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${BUILD}/1` });
  const commands = await revealSolution(page);
  await audit(page, 'solution', ['laptop']);
  await mainMenu(page, 'Restart challenge');
  await saved(page, BUILD);
  await page.reload();
  await press(page, 'Solution');
  await page.locator('#solution').waitFor();
  await run(page, commands);
  await check(page);
  assert.deepEqual([await verdict(page), await resultOf(page, BUILD)], ['Solution shown', ['solution_shown', false]]);

  await press(page, 'New variant');
  await enter(page, 1, FIX_PRODUCER);
  await hasHash(page, `#/lesson/${BUILD}/2`);
  await press(page, 'Hint 1 of 3');
  await advance(page, 1_000);
  await check(page);
  assert.deepEqual([await verdict(page), await resultOf(page, BUILD)], ['Solved with hints', ['solved_with_hints', true]]);
  assert.deepEqual(errors, []);
});

test('the address chooses the variant, and a check can be cancelled', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: `#/lesson/${BUILD}/3`, ready: false });
  await enter(page, 1, `kafka-topics.sh ${SERVER} --list`);
  await hasVariant(page, 3);
  await inScrollback(page, 1, 'payouts');
  await page.goto(`${url}#/lesson/${BUILD}/1000`);
  await page.getByText('Use a number from 1 to 999').waitFor();
  await hasHash(page, `#/lesson/${BUILD}/3`);

  // A click from the test could arrive after a fast check has ended.
  const pressed = await page.evaluate(() => new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      const cancel = document.querySelector('#check-solution[aria-busy] + button');
      if (!cancel) return;
      observer.disconnect();
      resolve(cancel.textContent);
      cancel.click();
    }).observe(document.body, { childList: true, subtree: true });
    document.getElementById('check-solution').click();
  }));
  assert.equal(pressed, 'Cancel');
  await page.locator('#check-solution:focus', { hasText: 'Check my solution' }).waitFor();
  assert.equal(await page.getByRole('img', { name: 'Not checked yet' }).count(), 4);
  assert.deepEqual(errors, []);
});

test('an embedded challenge reports its result', ONLY_WHOLE, async (t) => {
  const body = `<script src="lab.js"></script><ottla-lab lesson="${BUILD}" variant="2" height="800"></ottla-lab>`;
  const prepare = (page) => page.route('**/class.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  const { page } = await open(t, { path: 'class.html', ready: false, prepare });
  const events = await page.evaluateHandle(() => {
    const events = [];
    for (const name of ['ottla-challenge', 'ottla-won']) addEventListener(name, ({ detail }) => events.push([name, detail]));
    return events;
  });
  const frame = page.frameLocator('ottla-lab iframe');
  await hasVariant(frame, 2);
  await run(frame, [FIX_PRODUCER]);
  await check(frame);
  await settles(page, () => events.jsonValue(), [
    ['ottla-challenge', { lesson: BUILD, variant: 2, result: 'solved', met: 4, of: 4 }],
    ['ottla-won', { lesson: BUILD, of: 4 }],
  ]);
});

test('a shared challenge keeps its variant and has its own progress', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${BUILD}/2` });
  await hasVariant(page, 2);
  await mainMenu(page, 'Share');
  await page.goto(await page.locator('.share-link', { hasText: '#/run/' }).textContent());
  await page.locator('.arrival').waitFor();
  await run(page, [FIX_PRODUCER]);
  await hasVariant(page, 2);
  assert.equal(await check(page), '4 of 4 met');
  assert.deepEqual(await resultOf(page, BUILD), [undefined, false]);
  await press(page, 'New variant');
  await hasVariant(page, 3);
  await hasHash(page, `#/lesson/${BUILD}/3`);
  assert.deepEqual(errors, []);
});

test('a file is saved without a command, survives a reload, and nano opens a tab', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${BUILD}/2` });
  await paste(page, 'acks=all');
  await page.getByText('Saved automatically').waitFor();
  await saved(page, BUILD);
  await page.reload();
  await sourceOf(page).getByText('acks=all').waitFor();
  await type(page, 1, 'nano notes.txt');
  await page.locator('.work-tab[aria-pressed=true]', { hasText: 'notes.txt' }).waitFor();
  await press(page, 'Close notes.txt');
  await sourceOf(page).getByText('acks=all').waitFor();
  assert.equal(await check(page), '4 of 4 met');
  assert.deepEqual(errors, []);
});

test('a Python program is checked as it is in the editor, and a new variant starts with the broken one', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/challenge-delivery/1' });
  await paste(page, 'print(');
  await check(page);
  await resultsOf(page).getByText('SyntaxError').waitFor();
  await mainMenu(page, 'New variant');
  await hasVariant(page, 2);
  await sourceOf(page).getByText('import').first().waitFor();
  assert.deepEqual(errors, []);
});

/** Presses each button of the brief once, and confirms any dialog. */
async function pressEverything(page) {
  const pressed = new Set(['Check my solution', 'Close', 'Hints', 'Solution']);
  const buttons = page.locator('.brief button:enabled:not(.brief-statement *)').filter({ visible: true });
  for (;;) {
    const names = await buttons.evaluateAll((all) => all.map((element) => element.ariaLabel ?? element.textContent));
    const next = names.findIndex((name) => !pressed.has(name));
    if (next < 0) return;
    pressed.add(names[next]);
    await buttons.nth(next).click();
    await applied(page);
    for (const confirm of await page.locator('dialog[open] .is-main').all()) await confirm.click();
    await applied(page);
  }
}

for (const { id } of CHALLENGES) {
  test(`${id} shows its requirements on a laptop, and buttons alone do not solve it`, id === BUILD ? {} : ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: `#/lesson/${id}`, viewport: { width: 1366, height: 650 } });
    await hasVariant(page, 1);
    await page.locator('.brief-details').waitFor();
    assert.equal(await page.locator('.brief-body').evaluate((brief) => brief.scrollHeight - brief.clientHeight), 0);
    await pressEverything(page);
    assert.doesNotMatch(await check(page), /^(\d+) of \1 /);
    assert.deepEqual(await resultOf(page, id), ['solution_shown', false]);
    assert.deepEqual(errors, []);
  });
}

test('buttons alone do not solve the project', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/python-payments' });
  await learn(page);
  await page.locator('.complete.is-unsolved', { hasText: 'Solution shown' }).waitFor();
  assert.deepEqual(await resultOf(page, 'python-payments'), ['solution_shown', false]);
});

test('a wrong prediction is recorded for the review, and Restart lesson asks it again', ONLY_WHOLE, async (t) => {
  const id = 'security-acls';
  const [key] = REVISIONS[id].questions;
  const { page, errors } = await open(t, { path: `#/lesson/${id}` });
  const testPrediction = async (answer, verdict) => {
    await predict(page, answer);
    await dockButton(page, /^Run in terminal 1/).click();
    await page.locator('.guess').getByText(verdict).waitFor();
  };
  await hasBrokers(page);
  await testPrediction('That the login failed', 'What happened');
  assert.deepEqual(await page.locator('.guess dd').allInnerTexts(), ['That the login failed', 'That the topic does not exist']);
  assert.equal(await page.locator('.guess .icon').count(), 0);
  assert.deepEqual((await progressOf(page, id)).missed, { [key]: { wrong: 1, cleared: 0 } });
  await shot(page, 'prediction-missed');
  await stepMenu(page, 'Restart lesson');
  await press(page.getByRole('dialog'), 'Restart lesson');
  await testPrediction('That the topic does not exist', 'As you predicted');
  await settles(page, async () => (await progressOf(page, id)).missed, { [key]: { wrong: 1, cleared: 1 } });
  assert.deepEqual(errors, []);
});
