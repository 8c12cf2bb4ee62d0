// Challenges in the lab page: checks, results, variants and concealment, and wrong predictions in lessons.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHALLENGES, check, hasVariant, progressOf, resultsOf, revealSolution, run } from './challenge.mjs';
import { press } from './code.mjs';
import { dockButton, predict, stepMenu } from './controls.mjs';
import { advance, applied } from './engine.mjs';
import { learn } from './learner.mjs';
import { REVISIONS } from './revisions.mjs';
import { NARROW, ONLY_WHOLE, WIDE, open, settles, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { SERVER, enter, hasBrokers, inScrollback, node } from './terminal.mjs';

const BUILD = 'challenge-producers';
const DIAGNOSIS = CHALLENGES.find(({ isDiagnosis }) => isDiagnosis)?.id;
/** The fixes for variants 1 and 2 of `BUILD`. */
const FIX_TOPIC = `kafka-configs.sh ${SERVER} --alter --topic payments --add-config min.insync.replicas=2`;
const FIX_PRODUCER = 'echo acks=all >> producer.properties';
const SIZES = { phone: [NARROW, 'light'], laptop: [{ width: 1280, height: 720 }, 'dark'], wide: [WIDE, 'light'] };

useSite();

const button = (page, name) => page.getByRole('button', { name, exact: true });
const verdict = (page) => page.locator('#verdict h3').textContent();
const hasHash = (page, hash) => settles(page, () => page.evaluate(() => location.hash), hash);

async function resultOf(page, id) {
  const { result, done } = await progressOf(page, id);
  return [result, done];
}

/** Runs axe-core at these sizes, and ends at the wide one. */
async function audit(page, name, sizes = Object.keys(SIZES)) {
  for (const size of sizes) {
    await page.emulateMedia({ colorScheme: SIZES[size][1], reducedMotion: 'reduce' });
    await page.setViewportSize(SIZES[size][0]);
    await shot(page, `challenge-${name}-${size}`);
    assert.deepEqual(await violations(page), [], size);
  }
  await page.setViewportSize(WIDE);
}

test('a failed check opens its run, and a typed fix solves the challenge once a mistake is undone', async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${BUILD}` });
  await hasHash(page, `#/lesson/${BUILD}/1`);
  assert.doesNotMatch(await page.locator('.challenge').innerText(), /%\{|Show solution/);
  await audit(page, 'brief', ['phone']);
  assert.equal(await check(page), '3 of 4 requirements met');
  await press(page, 'Run 3 failed');
  await resultsOf(page).getByText('Only broker 3 was running').waitFor();
  await audit(page, 'results');

  await press(page, 'Open this run');
  await page.locator('#check-run:focus', { hasText: 'Failed run 3: No acknowledged payment is lost' }).waitFor();
  await inScrollback(page, 3, 'check-5');
  assert.equal(await page.locator('.terminal').count(), 1);
  await audit(page, 'run', ['phone']);
  await press(page, 'Replay');
  await page.locator('.panes.is-past').waitFor();
  await press(page, 'Back to my lab');
  await page.locator('#check-results:focus').waitFor();
  await settles(page, () => page.locator('.terminal').count(), 2);

  await run(page, [FIX_TOPIC, `kafka-topics.sh ${SERVER} --delete --topic payments`]);
  await resultsOf(page).getByText('You have used the lab since this check').waitFor();
  await page.getByRole('button', { name: /^Undo/ }).click();
  await page.locator('.panes.is-past').waitFor();
  assert.equal(await check(page), '4 of 4 requirements met');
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
  await press(page, 'Restart challenge');
  await saved(page, BUILD);
  await page.reload();
  await page.locator('#solution').waitFor();
  await run(page, commands);
  await check(page);
  assert.deepEqual([await verdict(page), await resultOf(page, BUILD)], ['Solution shown', ['solution_shown', false]]);

  await press(page, 'New variant');
  await enter(page, 1, FIX_PRODUCER);
  await hasHash(page, `#/lesson/${BUILD}/2`);
  await press(page, 'Show hint 1 of 3');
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
      const cancel = document.querySelector('.check-results:has(progress) header button');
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
  await press(page, 'Share');
  await page.goto(await page.locator('.share-link', { hasText: '#/run/' }).textContent());
  await page.locator('.arrival').waitFor();
  await run(page, [FIX_PRODUCER]);
  await hasVariant(page, 2);
  assert.equal(await check(page), '4 of 4 requirements met');
  assert.deepEqual(await resultOf(page, BUILD), [undefined, false]);
  await press(page, 'New variant');
  await hasVariant(page, 3);
  await hasHash(page, `#/lesson/${BUILD}/3`);
  assert.deepEqual(errors, []);
});

/** Runs in the page. Collects whatever could give a cause away, even if it is rendered only for a moment. */
function watchForSpoilers() {
  const SPOILERS = '.cast, .picture, .events, .run-guess, .run-does small, .timeline .sign:not(.is-typed, .is-error)';
  globalThis.spoilers = new Set();
  new MutationObserver(() => {
    for (const element of document.querySelectorAll(`#app :is(${SPOILERS})`)) {
      globalThis.spoilers.add(element.outerHTML.slice(0, 200));
    }
  }).observe(document, { childList: true, subtree: true });
}

test('an incident is concealed until it is solved', async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${DIAGNOSIS}`, prepare: (page) => page.addInitScript(watchForSpoilers) });
  await page.getByRole('heading', { name: 'Incident in progress' }).waitFor();
  await press(page, 'Pause');
  await audit(page, 'incident', ['wide']);
  assert.deepEqual(await page.locator('.view-switch button').allTextContents(), ['Diagram', 'Console', 'Code']);
  await check(page);
  await button(page, 'Open this run').first().click();
  await press(page, 'Back to my lab');
  await page.locator('.timeline-events').click();
  await page.locator('.timeline [aria-expanded]').click();
  await page.getByText('events are hidden until the incident is solved').waitFor();
  await run(page, await revealSolution(page));
  assert.deepEqual(await page.evaluate(() => [...globalThis.spoilers]), []);
  assert.equal(await page.locator('.ask-why:visible, .run-does button').count(), 0);
  assert.match(await check(page), /^(\d+) of \1 /);
  await node(page, 'broker 1').waitFor();
  assert.deepEqual(errors, []);
});

/** Presses each button of the challenge and of the diagram's header once, and confirms any dialog. */
async function pressEverything(page) {
  const pressed = new Set(['Check my solution']);
  const buttons = page.locator('.challenge button:enabled, .cast > .button, .incident button').filter({ visible: true });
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
  test(`buttons alone do not solve ${id}`, [BUILD, DIAGNOSIS].includes(id) ? {} : ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: `#/lesson/${id}` });
    await hasVariant(page, 1);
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
