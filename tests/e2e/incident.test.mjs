// An incident in the lab page: its dashboard, the statement of its cause, harm and the debrief.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { audit, check, hasVariant, progressOf, resultsOf, revealSolution, run, stateCause } from './challenge.mjs';
import { press } from './code.mjs';
import { mainMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { ONLY_RELEASE, ONLY_WHOLE, open, settles, useSite } from './site.mjs';
import { saved } from './stored.mjs';

/** In its first variant, a firewall rule on broker 2 drops the traffic from broker 3. */
const ID = 'challenge-operations';
const FIX = `ssh broker-2 'iptables -D INPUT -s broker-3 -j DROP -m comment --comment "CHG-2041 block retired host"'`;

useSite();

const verdict = (page) => page.locator('#verdict h2').textContent();

/** Runs in the page. Collects whatever could give a cause away, even if it is rendered only for a moment. */
function watchForSpoilers() {
  globalThis.spoilers = new Set();
  new MutationObserver(() => {
    for (const element of document.querySelectorAll('#app :is(.stage, .picture, .events, .run-guess, .timeline, .toolbar-faults :not(:empty))')) {
      globalThis.spoilers.add(element.outerHTML.slice(0, 200));
    }
  }).observe(document, { childList: true, subtree: true });
}

test('a repair needs its cause, and harm is shown below the action before it', ONLY_RELEASE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${ID}/1`, prepare: (page) => page.addInitScript(watchForSpoilers) });
  await page.locator('.panel.is-firing', { hasText: 'Under-replicated partitions' }).waitFor();
  await press(page, 'Pause');
  await audit(page, 'incident', ['laptop', 'phone']);
  assert.deepEqual(await page.locator('.work-views button').allTextContents(), ['Dashboard', 'Console']);
  await run(page, ['ssh broker-2 iptables -L', 'ls apps', FIX, 'systemctl stop checkout']);
  await advance(page, 70_000);
  await run(page, ['systemctl start checkout']);
  await stateCause(page, 'Broker 1', 'Network slow or cut');
  assert.equal(await check(page), '3 of 5 met');
  await page.getByText('Not the cause. 2 attempts left').waitFor();
  await resultsOf(page).getByText(/checkout.*outage of/).waitFor();
  await saved(page, ID);
  assert.deepEqual(await page.evaluate(() => [...globalThis.spoilers]), []);
  await page.reload();
  await page.getByText('Not the cause. 2 attempts left').waitFor();

  await stateCause(page, 'Broker 3', 'Network slow or cut', () => audit(page, 'picker', ['laptop']));
  await press(page, 'Check my solution');
  assert.equal(await verdict(page), 'Fixed, with harm');
  await page.locator('.evidence mark', { hasText: 'DROP' }).waitFor();
  assert.match(await page.locator('.actions li:has(.action-harm)').innerText(), /systemctl stop checkout\s+Harm to checkout/);
  await audit(page, 'debrief');
  const { harm, result, done } = await progressOf(page, ID);
  assert.deepEqual([harm, result, done], [[1], undefined, false]);
  await saved(page, ID);
  await page.reload();
  assert.equal(await verdict(page), 'Fixed, with harm');
  await press(page, 'Back to the lab');
  await press(page, 'Diagram');
  await page.locator('.stage').waitFor();
  await press(page, 'Open the debrief');
  await press(page, 'Try a new variant');
  await hasVariant(page, 2);
  await page.getByText('3 attempts left').waitFor();
  assert.deepEqual(errors, []);
});

test('a careful repair solves it, also after a look at a failed run', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${ID}/1` });
  await check(page);
  await press(page, 'Open this run');
  await press(page, 'Back to my lab');
  await run(page, [FIX]);
  await stateCause(page, 'Broker 2', 'Network slow or cut');
  await press(page, 'Check my solution');
  assert.equal(await verdict(page), 'Solved');
  await settles(page, async () => (await progressOf(page, ID)).result, 'solved');
  await mainMenu(page, 'Restart challenge');
  await press(page.getByRole('dialog'), 'Restart challenge');
  await page.locator('.panel.is-firing').waitFor();
  assert.deepEqual(errors, []);
});

test('after the solution, a repair opens the debrief without a statement', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/lesson/${ID}/2` });
  await run(page, await revealSolution(page));
  await press(page, 'Check my solution');
  assert.equal(await verdict(page), 'Solution shown');
  assert.deepEqual(errors, []);
});
