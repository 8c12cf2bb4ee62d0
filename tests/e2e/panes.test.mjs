// The terminal, the dock and the text make room for what the learner has to read, and a lesson starts with its own terminals.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton } from './controls.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { inspectScreen } from './sight.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { SERVER, idle, inputOf, output, type } from './terminal.mjs';

useSite();

const LAPTOP = { viewport: { width: 1366, height: 650 } };
/** What a phone's browser leaves of its screen. */
const SHORT_PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const terminalHeight = async (page) => (await page.locator('.pane-terminals').boundingBox()).height;
const visibleShare = (element) => new Promise((resolve) => {
  new IntersectionObserver(([{ intersectionRatio }]) => resolve(intersectionRatio)).observe(element);
});
const isInSight = (locator) => retry(async () => assert.ok(await locator.evaluate(visibleShare) > 0.95, `${locator} is out of sight`));

test('an error or a help text gets the height that it needs, and the next lesson gets new terminals', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, LAPTOP);
  const low = await terminalHeight(page);
  await type(page, 1, 'kafka-topics.sh --create --topic greetings');
  await page.locator('.advice').waitFor();
  await isInSight(output(page, 1).locator('.is-error').first());
  await shot(page, 'panes-error');
  assert.ok(await terminalHeight(page) < low + 40);

  await type(page, 1, 'kafka-configs.sh --help');
  await isInSight(output(page, 1).getByText('This tool helps to manipulate'));
  await shot(page, 'panes-help');
  assert.doesNotMatch(await page.locator('.dock').innerText(), /This tool helps/, 'help is not quoted as an error');
  assert.ok(await terminalHeight(page) > 2 * low);
  await learn(page, { until: 'Produce' });
  assert.equal(await terminalHeight(page), low);
  await isInSight(await inputOf(page, 1));

  for (const terminal of [1, 2]) await (await inputOf(page, terminal)).fill('unsent');
  await page.goto(`${url}#/lesson/log-between`);
  await page.locator('.step', { hasText: 'Billing' }).waitFor();
  await idle(page, 1);
  assert.deepEqual(await page.locator('.tab').evaluateAll((tabs) => tabs.map(({ dataset }) => dataset.tab)), ['0']);
  assert.equal(await page.locator('.terminal-input').evaluateAll((inputs) => inputs.map(({ value }) => value).join('')), '');
  assert.deepEqual(errors, []);
});

test('a challenge shows the error above a usage text, and typing returns to the prompt', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/challenge-basics', ...LAPTOP });
  await type(page, 1, `kafka-topics.sh ${SERVER} --alter --topic orders --config min.insync.replicas=2`);
  await idle(page, 1);
  await isInSight(output(page, 1).locator('.is-error').first());
  await shot(page, 'panes-usage');
  await page.keyboard.type('ls');
  await isInSight(await inputOf(page, 1));
});

test('a command does not break inside a setting, and its blank shows a long answer', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/connect-errors', ...LAPTOP });
  await learn(page, { until: 'dead-letter' });
  const brokenWords = (code) => [...code.childNodes].flatMap((node) => [...node.data?.matchAll(/errors[\w.]+/g) ?? []].map((match) => {
    const range = new Range();
    range.setStart(node, match.index);
    range.setEnd(node, match.index + match[0].length);
    return range.getClientRects().length > 1;
  }));
  assert.deepEqual(await page.locator('.command-gap code').first().evaluate(brokenWords), [false, false, false, false]);
  for (const answer of ['--from viewings --to popular --count-by-key', 'producer_byte_rate=20000']) {
    await page.locator('#dock-blank').fill(answer);
    assert.ok(await page.locator('#dock-blank').evaluate((input) => input.scrollWidth <= input.clientWidth), answer);
  }
  await shot(page, 'panes-blank');
});

test('a short phone offers a long command as the solution, and shows all of it and all answers of a question', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/streams-late-records', ...SHORT_PHONE });
  await learn(page, { by: 'touch', insists: false, until: 'Send a record out of order' });
  await page.locator('#answers input').first().tap();
  await page.locator('#dock-button[data-purpose="submit"]').tap();
  await type(page, 2, 'kafka-console-producer.sh --nope');
  await page.locator('.advice').waitFor();
  const restartPlace = () => page.locator('.dock').getByRole('button', { name: 'Restart step' }).boundingBox();
  const before = await restartPlace();
  await dockButton(page, 'Show the solution').tap();
  await isInSight(page.locator('.dock .command pre'));
  await shot(page, 'panes-solution');
  assert.deepEqual(await restartPlace(), before);
  await learn(page, { by: 'touch', insists: false, until: 'Send a late record' });
  await settles(page, async () => (await inspectScreen(page)).faults, []);
  await shot(page, 'panes-answers');
});
