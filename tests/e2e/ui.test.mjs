// The components on states that a fake engine gives them: what is seen, what the engine is told, by mouse and by keyboard.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, faultSummary, faultsMenu, mainMenu, newClusterForm, nodeFaults, nodeInFaultsMenu, openTimeline, predict, stepMenu, terminalMenu, viewMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { busy, busyView, crowdedView, fakeEngine, opened, toPrediction } from './fake.mjs';
import { retry } from './retry.mjs';
import { NARROW, ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { hasBrokers, inputOf, topic } from './terminal.mjs';

useSite();

/** The sandbox draws every topic, and a step only its own. */
const SANDBOX = '#/sandbox';

/// A page at work; with `everything` it shows all that is known of each part, not the stage.
async function start(t, { messages = busy(), everything = false, ...options } = {}) {
  let sent;
  const prepare = async (page) => { sent = await fakeEngine(page, messages); };
  const found = await open(t, { prepare, ...options });
  const { page } = found;
  await hasBrokers(page);
  await applied(page);
  if (everything) await showEverything(page);
  return { ...found, sent, region: (name) => page.getByRole('region', { name, exact: true }) };
}

async function showEverything(page) {
  await viewMenu(page, 'Show everything');
  await page.getByRole('article', { name: 'broker 1', exact: true }).waitFor();
}

/// Waits until the engine was told `message`.
async function told(page, sent, message) {
  const wanted = JSON.stringify(message);
  await retry(() => assert.ok(sent.some((other) => JSON.stringify(other) === wanted), `${wanted} is not among ${JSON.stringify(sent)}`));
}

const type = (terminal, text) => ({ input: { apply: { type: { terminal, text } } } });

for (const colorScheme of ['light', 'dark']) {
  test(`a busy cluster, ${colorScheme}`, async (t) => {
    const { page, errors } = await start(t, { colorScheme, path: SANDBOX });
    await shot(page, `ui-wide-${colorScheme}`);
    assert.deepEqual(await violations(page), []);
    await showEverything(page);
    await shot(page, `ui-everything-${colorScheme}`);
    assert.deepEqual(await violations(page), []);
    assert.deepEqual(errors, []);
  });
}

test('the lesson opens first', async (t) => {
  const { page, sent } = await start(t);
  await told(page, sent, { session: { open: { lesson: 'first-records' } } });
});

test('a line goes to the engine and comes back as text', async (t) => {
  const { page, sent } = await start(t);
  const input = await inputOf(page, 2);
  await input.fill('ls -l');
  await input.press('Enter');
  await told(page, sent, type(1, 'ls -l'));
  await page.getByRole('log', { name: 'Terminal 2 output' }).getByText('done: ls -l').waitFor();
  await settles(page, () => input.inputValue(), '');
  await input.press('ArrowUp');
  await settles(page, () => input.inputValue(), 'ls -l');
  await input.press('Control+c');
  await told(page, sent, { input: { apply: { interrupt: { terminal: 1 } } } });
  await input.press('Control+d');
  await told(page, sent, { input: { apply: { end_of_input: { terminal: 1 } } } });
  await input.press('Control+l');
  await settles(page, () => page.getByText('done: ls -l').count(), 0);
});

test('Tab completes; Escape, then Tab leaves', async (t) => {
  const { page } = await start(t);
  const input = page.getByLabel('Terminal 1 input');
  const becomes = async (value) => {
    const element = await input.elementHandle();
    await page.waitForFunction(([element, value]) => element.value === value, [element, value]);
  };
  await input.pressSequentially('kafka-to');
  await input.press('Tab');
  await becomes('kafka-topics.sh ');
  await input.pressSequentially('--topic pay');
  await input.press('Tab');
  await becomes('kafka-topics.sh --topic payments-with-a-long-name ');
  await input.press('Escape');
  await input.press('Tab');
  await settles(page, () => input.evaluate((element) => document.activeElement === element), false);
});

test('a click runs a command of the lesson', async (t) => {
  const { page, sent, region } = await start(t);
  await region('Lesson').getByRole('button', { name: 'Continue anyway' }).click();
  const button = dockButton(page, /^Run in terminal 1: kafka-console-producer/);
  const name = await button.getAttribute('aria-label');
  await button.click();
  const [, terminal, command] = name.match(/^Run in terminal (\d+): (.*)$/s);
  await told(page, sent, type(Number(terminal) - 1, command.split('\n')[0]));
});

test('pasted lines are sent one by one', async (t) => {
  const { page, sent } = await start(t);
  await page.getByLabel('Terminal 1 input').focus();
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', 'cat <<E\nhello\nE\n');
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  for (const line of ['cat <<E', 'hello', 'E']) await told(page, sent, type(0, line));
});

test('of ten thousand lines the last ones stay', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  const rows = await page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    for (let part = 0; part < 20; part += 1) {
      const text = Array.from({ length: 500 }, (_, line) => `line ${part * 500 + line}\n`).join('');
      window.engineSays({ terminal: { output: [{ terminal: 0, stream: 'stdout', text }] } });
      await frame();
    }
    const log = document.querySelector('[aria-label="Terminal 1 output"]');
    while (!log.textContent.includes('line 9999')) await frame();
    return log.querySelectorAll('.terminal-row').length;
  });
  assert.ok(rows <= 5_000 && rows > 4_000, `${rows} rows`);
  await page.getByText('line 9999', { exact: true }).waitFor();
});

test('rows out of sight rest, and are fresh once they are seen', ONLY_WHOLE, async (t) => {
  const view = crowdedView(60);
  const { page } = await start(t, { messages: [opened, { cluster: { view } }], everything: true });
  const rows = page.getByRole('article', { name: 'broker 1' }).locator('.log-row-offsets');
  await settles(page, () => rows.count(), 60);
  // Observers are told in the order in which they began: the page's own know by now what is in sight.
  await page.evaluate(() => new Promise((told) => new IntersectionObserver(told).observe(document.body)));
  const replicas = view.brokers[0].replicas.map((replica) => ({ ...replica, high_watermark: 7, log_end_offset: 7 }));
  await page.evaluate((message) => window.engineSays(message), { cluster: { view: { ...view, brokers: [{ ...view.brokers[0], replicas }] } } });
  await settles(page, () => rows.first().textContent(), 'HW 7 LEO 7');
  assert.equal(await rows.last().textContent(), 'HW 5 LEO 5');
  await rows.last().scrollIntoViewIfNeeded();
  await settles(page, () => rows.last().textContent(), 'HW 7 LEO 7');
});

test('faults are menus of buttons', ONLY_WHOLE, async (t) => {
  const { page, sent } = await start(t);
  const menu = await nodeFaults(page, 'broker 1');
  await settles(page, () => menu.getByRole('button', { name: 'Start', exact: true }).isDisabled(), true);
  await shot(page, 'ui-menu');
  assert.deepEqual(await violations(page), []);
  await menu.getByRole('button', { name: 'Heal: broker 1 to broker 3' }).click();
  await told(page, sent, { input: { apply: { link: { from: 1, to: 3, action: 'heal' } } } });
  await told(page, sent, { input: { apply: { link: { from: 3, to: 1, action: 'heal' } } } });
  await menu.getByRole('button', { name: /^Kill/ }).click();
  await told(page, sent, { input: { apply: { node: { node: 1, action: 'kill' } } } });
  await menu.waitFor({ state: 'detached' });
  await faultsMenu(page, 'Resume broker 3');
  await told(page, sent, { input: { apply: { node: { node: 3, action: 'resume' } } } });
  await faultsMenu(page, 'Heal all faults');
  await told(page, sent, { input: { apply: 'heal_all' } });
});

test('what is broken stands in words, and the button that broke it mends it', async (t) => {
  const { page, sent } = await start(t);
  for (const words of ['Broker 2 disk slow', 'Broker 3 paused', 'Link 1–3 cut']) await faultSummary(page).getByText(words).waitFor();
  await showEverything(page);
  for (const words of ['disk latency +200 ms', 'clock 5 s behind', 'link to broker 1: 20% packet loss']) {
    await settles(page, () => page.getByText(words, { exact: true }).count(), 1);
  }
  await page.getByRole('button', { name: 'Faults for broker 2' }).click();
  const menu = page.getByRole('group', { name: 'Faults for broker 2' });
  const press = async (name, message) => {
    await menu.getByRole('button', { name, exact: true }).click();
    await told(page, sent, { input: { apply: message } });
  };
  const node = (action) => ({ node: { node: 2, action } });
  await settles(page, () => menu.getByRole('button', { name: 'Slow (+200 ms)' }).getAttribute('aria-pressed'), 'true');
  await press('Slow (+200 ms)', node({ slow_disk: 0 }));
  await press('Full', node('full_disk'));
  await press('Failing', node('fail_disk'));
  await press('+1 h', node({ skew_clock: 3_600_000 }));
  await press('Lossy: broker 2 to broker 1', { link: { from: 2, to: 1, action: { lossy: 0 } } });
  await press('Lossy: broker 2 to broker 3', { link: { from: 3, to: 2, action: { lossy: 20 } } });
  await press('Cut: broker 2 to laptop', { link: { from: 2, to: 0, action: 'cut' } });
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press('Escape');
  await faultsMenu(page, 'Heal all faults');
  await told(page, sent, { input: { apply: 'heal_all' } });
});

test('arrow keys go through the menu', ONLY_WHOLE, async (t) => {
  const { page, sent } = await start(t);
  await page.getByRole('button', { name: 'Faults', exact: true }).press('ArrowDown');
  await page.getByRole('group', { name: 'Faults', exact: true }).waitFor();
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  for (const name of ['Kill', 'Stop', 'Pause', 'More…']) {
    await page.keyboard.press('ArrowDown');
    await settles(page, focused, name);
  }
  await page.keyboard.press('Enter');
  await page.getByRole('group', { name: 'Faults for broker 1' }).waitFor();
  for (const [key, name] of [['ArrowDown', 'Kill (kill -9)'], ['ArrowRight', 'Stop'], ['Home', 'Kill (kill -9)'], ['ArrowUp', 'Heal']]) {
    await page.keyboard.press(key);
    await settles(page, () => focused(), name);
  }
  await page.keyboard.press('Home');
  await page.keyboard.press('Enter');
  await told(page, sent, { input: { apply: { node: { node: 1, action: 'kill' } } } });
});

test('the ledger counts, and what went wrong opens to its events', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  await page.getByRole('button', { name: /3 lost$/ }).click();
  const ledger = page.getByRole('region', { name: 'Delivery guarantees' });
  const row = ledger.getByRole('row', { name: /^orders-0/ });
  await retry(async () => assert.deepEqual(await row.getByRole('cell').allInnerTexts(), ['30', '1,206', '0', '1,233', '1,231', '3', '0', '0']));
  const killed = ledger.getByText('node 2 killed');
  await settles(page, () => killed.isVisible(), false);
  await ledger.getByText('unclean election', { exact: false }).click();
  await killed.waitFor();
  assert.deepEqual(await violations(page), []);
  await shot(page, 'ui-ledger');
});

test('the menu closes on Escape and gives the focus back', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  const button = await nodeInFaultsMenu(page, 'controller 12');
  const is = (open) => button.and(page.locator(`[aria-expanded="${open}"]`)).waitFor();
  await button.focus();
  await page.keyboard.press('Enter');
  await is(true);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Escape');
  await is(false);
  await page.waitForFunction((element) => document.activeElement === element, await button.elementHandle());
  await page.keyboard.press('Escape');
  await page.locator('[aria-label="Faults"][aria-expanded="false"]:focus').waitFor();
});

test('time is paused, stepped and sped up', async (t) => {
  const { page, sent } = await start(t, { everything: true });
  // Until Escape, letters are text for the terminal.
  await page.keyboard.press('Escape');
  await page.keyboard.press('p');
  await told(page, sent, { clock: 'pause' });
  await openTimeline(page);
  await page.getByRole('button', { name: 'Step', exact: true }).click();
  await told(page, sent, { clock: { step: { interesting: false } } });
  await page.keyboard.press('n');
  await told(page, sent, { clock: { step: { interesting: true } } });
  await page.getByLabel('Speed', { exact: true }).selectOption({ label: '1000×' });
  await told(page, sent, { clock: { speed: 1_000_000 } });
  await page.getByText('Fetch request', { exact: false }).first().waitFor();
  await shot(page, 'ui-paused');
});

test('the table says what the picture says', ONLY_WHOLE, async (t) => {
  const { page, region } = await start(t);
  await page.keyboard.press('Escape');
  await page.keyboard.press('t');
  const table = region('Cluster').getByRole('table', { name: /^Partitions/ });
  await retry(async () => assert.match(await table.getByRole('row', { name: /^orders-0/ }).innerText(), /1, 2, 3.*40.*1234.*1236/s));
  await settles(page, () => table.getByText('__consumer_offsets-0').count(), 0);
  await viewMenu(page, 'Internal topics');
  await table.getByText('__consumer_offsets-0').waitFor();
  assert.deepEqual(await violations(page), []);
  await shot(page, 'ui-table');
  await page.reload();
  await region('Cluster').getByRole('table').first().waitFor();
});

/// The engine's verdict that these tasks are done, in the second step.
const verdict = (page, done, more = {}) => page.evaluate((progress) => window.engineSays({ lesson: { progress } }), { step: 1, done, ...more });

/** Sends a `StepVerdict` that offers to restart the second step. */
const offerRestart = (page, more) => page.evaluate(
  (message) => window.engineSays(message),
  { lesson: { step_verdict: { step: 1, recovery: 'restart_step', ...more } } },
);

test('a wrong attempt leaves the task open, says why and offers the way back', async (t) => {
  const { page, sent, region } = await start(t);
  const lesson = region('Lesson');
  await lesson.getByRole('button', { name: 'Continue anyway' }).click();
  await verdict(page, [0], { task: { number: 1, mistake: { wrong_argument: '--topic <b>x</b>' } }, go_back_to: 0 });
  await lesson.getByText('The value in --topic <b>x</b> differs').waitFor();
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).waitFor();
  await shot(page, 'ui-mistake');
  assert.deepEqual(await violations(page), []);
  await lesson.getByRole('button', { name: 'Go back to step 1: Create a topic' }).click();
  await told(page, sent, { lesson: { go_back_to: { step: 0 } } });
  await verdict(page, [0, 1], { task: { number: 2, terminal: 1 } });
  await lesson.getByRole('button', { name: 'Send in terminal 2: hello' }).click();
  await told(page, sent, type(1, 'hello'));
});

test('goals, hints and what was said stand in the step that is open', async (t) => {
  const { page, sent, region } = await start(t, { messages: busy() });
  const lesson = region('Lesson');
  await lesson.getByRole('button', { name: 'Continue anyway' }).click();
  await dockButton(page, /^Run in terminal 1: kafka-console-producer/).waitFor();
  assert.equal(await lesson.getByText('A producer writes what you type').count(), 0, 'hints follow an attempt');
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).click();
  const done = [1];
  await verdict(page, done);
  for (const line of ['hello', 'how are you', 'goodbye']) {
    await lesson.getByRole('button', { name: `Send in terminal 1: ${line}` }).click();
    await told(page, sent, type(0, line));
    done.push(done.length + 1);
    await verdict(page, done);
  }
  await offerRestart(page, { phase: 'stuck', cause: 'there are 2 records in greetings' });
  await verdict(page, done, { is_stuck: true });
  await lesson.getByText('there are 2 records in greetings').waitFor();
  await lesson.getByText('A producer writes what you type').waitFor();
  await lesson.getByRole('button', { name: 'Show another hint' }).click();
  await told(page, sent, { lesson: { hint: { goal: 'written' } } });
  assert.equal(await lesson.getByText('nothing was read').count(), 0, 'that is another step');
  await page.evaluate(() => window.engineSays({ lesson: { feedback: 'You wrote to greeting, not to greetings.' } }));
  await lesson.getByText('You wrote to greeting, not').waitFor();
  assert.deepEqual(await violations(page), []);
});

test('a prediction is committed to before the answer is seen', async (t) => {
  const { page, sent, region } = await start(t);
  const lesson = region('Lesson');
  const [guess, outcome] = [lesson.locator('.guess').getByText('An error'), lesson.getByText('What happened')];
  await toPrediction(page);
  await dockButton(page, 'Choose a prediction first').waitFor();
  await predict(page, 'Nothing yet');
  await predict(page, 'An error');
  await applied(page);
  assert.ok(!sent.some((message) => message.lesson?.predict), 'a guess can be changed until it is tested');
  await dockButton(page, /^Run in terminal 2: kafka-console-consumer/).click();
  await settles(page, () => sent.filter((message) => message.lesson?.predict).map((message) => message.lesson.predict.question), [0]);
  await guess.waitFor();
  assert.equal(await lesson.getByRole('radio').count(), 0, 'one answer, once');
  assert.equal(await outcome.or(lesson.locator('.because')).count(), 0, 'the result comes first');
  await page.reload();
  await guess.waitFor();
  // The stored guess can appear before the engine has reopened the lesson, which would discard the verdict.
  await hasBrokers(page);
  await applied(page);
  await verdict(page, [0, 1, 2, 3, 4, 5], { step: 2, results: [[2, []]] });
  await outcome.waitFor();
  await lesson.getByText('By default, a new consumer starts at the end').waitFor();
});

test('a step that was missed says why, and begins again', async (t) => {
  const { page, sent, region } = await start(t);
  const lesson = region('Lesson');
  await lesson.getByRole('button', { name: 'Continue anyway' }).click();
  await told(page, sent, { lesson: { begin: { step: 1 } } });
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).click();
  await verdict(page, [1]);
  await lesson.getByRole('button', { name: 'Send in terminal 1: hello' }).waitFor();
  await offerRestart(page, { phase: 'task', cause: 'The producer gave up after two minutes.', is_rehearsed: true });
  const missed = lesson.locator('.advice', { hasText: 'This step cannot continue as it is' });
  await missed.getByText('The producer gave up after two minutes.').waitFor();
  await shot(page, 'ui-missed');
  assert.deepEqual(await violations(page), []);
  await dockButton(page, 'Restart step').click();
  await told(page, sent, { lesson: 'restart_step' });
  await missed.waitFor({ state: 'detached' });
  await verdict(page, []);
  // What was done in it is to be done again, and the step before it is done.
  await lesson.getByRole('button', { name: /^Run in terminal 1: kafka-console-producer/ }).waitFor();
  assert.equal(await lesson.getByRole('button', { name: 'Send in terminal 1: hello' }).count(), 0);
  await (await stepMenu(page)).getByRole('button', { name: 'Completed: Create a topic' }).waitFor();
});

test('the column of details opens and closes by keyboard, and covers nothing', ONLY_WHOLE, async (t) => {
  const { page } = await start(t, { path: SANDBOX });
  const record = topic(page, 'payments-with-a-long-name').getByRole('button', { name: 'line 2' });
  const details = page.getByRole('complementary', { name: 'record payments-with-a-long-name-0@2' });
  await record.focus();
  await page.keyboard.press('Enter');
  await details.getByText('payments-with-a-long-name, partition 0, offset 2').waitFor();
  await retry(async () => {
    const boxes = await Promise.all([page.locator('.stage').boundingBox(), details.boundingBox()]);
    assert.ok(boxes[0].x + boxes[0].width <= boxes[1].x + 1, JSON.stringify(boxes));
  });
  await shot(page, 'ui-details');
  assert.deepEqual(await violations(page), []);
  const close = details.getByRole('button', { name: 'Close details' });
  for (let tab = 0; tab < 60 && !await close.evaluate((element) => element === document.activeElement); tab += 1) await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await details.waitFor({ state: 'detached' });
});

test('the sandbox is made with other numbers', async (t) => {
  const { page, sent } = await start(t, { path: SANDBOX });
  const form = await newClusterForm(page);
  const field = (name) => form.getByLabel(name, { exact: true });
  const create = form.getByRole('button', { name: 'Create', exact: true });
  // More than there is room for is refused by the field.
  await field('Brokers').fill('10');
  await create.click();
  await settles(page, () => field('Brokers').evaluate((input) => input.validity.rangeOverflow), true);
  await applied(page);
  assert.ok(!sent.some((message) => message.session?.create_cluster), JSON.stringify(sent));
  for (const [name, value] of [['Brokers', '5'], ['Controllers', '1'], ['Seed', '42']]) await field(name).fill(value);
  await create.click();
  await told(page, sent, { session: { create_cluster: { brokers: 5, controllers: 1, seed: 42 } } });
});

test('lessons are links', ONLY_WHOLE, async (t) => {
  const { page, sent } = await start(t);
  await page.keyboard.press('Escape');
  await page.keyboard.press('l');
  const dialog = page.getByRole('dialog', { name: 'Lessons' });
  await dialog.waitFor();
  await shot(page, 'ui-lessons');
  assert.deepEqual(await violations(page), []);
  await dialog.getByRole('link', { name: /Sandbox/ }).click();
  await told(page, sent, { session: { open: { lesson: null } } });
  await retry(() => assert.match(page.url(), /#\/sandbox$/));
  await page.goBack();
  await told(page, sent, { session: { open: { lesson: 'first-records' } } });
});

test('keys mean the same on a busy page, which carries them out late', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  // Both come before the page gets to the first.
  const press = (...keys) => page.evaluate((keys) => {
    for (const key of keys) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  }, keys);
  await press('Escape', 'l');
  await page.getByRole('dialog', { name: 'Lessons' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  // Escape leads back to typing, and in again.
  await press('Escape', 'l');
  await settles(page, () => page.evaluate(() => document.activeElement.matches('.terminal-input')), true);
  await page.evaluate(() => document.activeElement.blur());
  await press('Escape', 'Escape', 'Escape', '?');
  await page.getByRole('dialog', { name: 'Help' }).waitFor();
});

for (const name of ['Settings', 'Help']) {
  test(`the window of ${name}`, ONLY_WHOLE, async (t) => {
    const { page } = await start(t);
    const button = page.getByRole('button', { name: 'Menu' });
    await mainMenu(page, name);
    await page.getByRole('dialog', { name }).waitFor();
    await shot(page, `ui-${name.toLowerCase()}`);
    assert.deepEqual(await violations(page), []);
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await settles(page, () => button.evaluate((element) => document.activeElement === element), true);
  });
}

test('the theme is switched and kept', ONLY_WHOLE, async (t) => {
  const { page } = await start(t, { colorScheme: 'light' });
  await mainMenu(page, 'Settings');
  await page.getByLabel('Dark').check();
  await page.reload();
  await page.locator('html[data-theme="dark"]').waitFor({ state: 'attached' });
});

test('panes are sized by keyboard, kept, and fill the screen', ONLY_WHOLE, async (t) => {
  const { page, region } = await start(t);
  const separator = page.getByRole('separator', { name: 'Lesson pane width' });
  await separator.focus();
  await page.keyboard.press('End');
  await settles(page, () => separator.getAttribute('aria-valuenow'), '60');
  await page.reload();
  await region('Cluster').waitFor();
  await settles(page, () => separator.getAttribute('aria-valuenow'), '60');
  await viewMenu(page, 'Maximize the cluster');
  await settles(page, () => region('Lesson').isVisible(), false);
  await page.keyboard.press('Escape');
  await settles(page, () => region('Lesson').isVisible(), true);
});

test('an arrow key moves a separator in its direction, from the size that the step chose', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  for (const [name, axis, back, forth] of [['Lesson pane width', 'x', 'ArrowLeft', 'ArrowRight'], ['Terminal pane height', 'y', 'ArrowUp', 'ArrowDown']]) {
    const separator = page.getByRole('separator', { name });
    const position = async () => (await separator.boundingBox())[axis];
    await separator.focus();
    const screen = await page.locator('main').boundingBox();
    const share = axis === 'x' ? await position() / screen.width : (screen.y + screen.height - await position()) / screen.height;
    assert.ok(Math.abs(await separator.getAttribute('aria-valuenow') - share * 100) <= 1, `"${name}" announces its size`);
    for (const key of [forth, back, back, back, back, back, forth]) {
      const before = await position();
      await separator.press(key);
      await retry(async () => {
        const moved = (await position() - before) * (key === forth ? 1 : -1);
        assert.ok(moved > 0 && moved < 50, `${key} moved "${name}" by ${moved} px`);
      });
    }
  }
});

test('panes are sized by pointer', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  const separator = page.getByRole('separator', { name: 'Terminal pane height' });
  const box = await separator.boundingBox();
  await page.mouse.move(box.x + 100, box.y);
  await page.mouse.down();
  await page.mouse.move(box.x + 100, box.y - 200, { steps: 4 });
  await page.mouse.up();
  await retry(async () => {
    const moved = box.y - (await separator.boundingBox()).y;
    assert.ok(Math.abs(moved - 200) < 10, `it moved by ${moved} px`);
  });
});

test('a second tab can take over', async (t) => {
  const { page, sent } = await start(t, { messages: [...busy(), { session: { saving: 'other_tab' } }, { session: { notice: 'diverged' } }] });
  await shot(page, 'ui-notices');
  assert.deepEqual(await violations(page), []);
  sent.length = 0;
  await page.getByRole('button', { name: 'Use this tab' }).click();
  await told(page, sent, { session: 'take_over' });
});

test('the run is offered as a file', async (t) => {
  const { page, sent } = await start(t, { messages: [...busy(), { session: { saving: 'full' } }] });
  await page.getByRole('button', { name: 'Show saved labs' }).click();
  await page.getByRole('button', { name: 'Download run' }).click();
  await told(page, sent, { inspect: 'download_journal' });
  const download = page.waitForEvent('download');
  await page.evaluate(() => window.engineSays({ inspect: { journal: '{}' } }));
  assert.equal((await download).suggestedFilename(), 'ottla-first-records.json');
});

/** Makes every worker that starts from now on crash at its first message. */
function breakEngine(page) {
  const dying = `postMessage('"Ready"'); onmessage = () => { throw new Error('index out of bounds'); };`;
  return page.route('**/worker-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: dying }));
}

test('an engine that dies is started again, and given up when it keeps dying', async (t) => {
  const { page } = await open(t, { ready: false, prepare: breakEngine });
  await page.getByText(/Error: .*index out of bounds/).first().waitFor();
  await page.getByRole('button', { name: 'Restart engine' }).waitFor();
  await page.locator('html[data-engine="stopped"]').waitFor({ state: 'attached' });
});

test('a stopped engine does not show the saved labs that an earlier one listed', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  await mainMenu(page, 'Settings');
  const lab = { key: '1', lab: 'sandbox', running: false, is_open_elsewhere: false, aside: null, saved_ms: 0, bytes: 0 };
  await page.evaluate((labs) => window.engineSays({ session: { labs } }), [lab]);
  await page.locator('.kept-labs li').waitFor();
  await page.keyboard.press('Escape');

  await breakEngine(page);
  await page.workers()[0].evaluate(() => { setTimeout(() => { throw new Error('index out of bounds'); }); });
  await page.getByRole('button', { name: 'Restart engine' }).waitFor();
  await page.getByRole('group', { name: 'Saved labs' }).waitFor();
  assert.equal(await page.locator('.kept-labs li').count(), 0);
});

for (const partitions of [100, 500]) {
  test(`${partitions} partitions on each broker`, ONLY_WHOLE, async (t) => {
    const { page, sent, region } = await start(t, { messages: [opened, { cluster: { view: crowdedView(partitions) } }], path: SANDBOX });
    const last = topic(page, 'clicks').getByRole('button', { name: String(partitions - 1), exact: true });
    await last.click();
    await told(page, sent, { inspect: { watch: [`clicks-${partitions - 1}`] } });
    await settles(page, () => last.getAttribute('aria-expanded'), 'true');
    await topic(page, 'clicks').getByRole('button', { name: 'line 4' }).waitFor();
    await shot(page, `ui-tiles-${partitions}`);
    await showEverything(page);
    await region('Cluster').getByText(partitions === 100 ? 'clicks-99' : '500 replicas', { exact: false }).first().waitFor();
    await shot(page, `ui-partitions-${partitions}`);
  });
}

test('states of nodes', ONLY_WHOLE, async (t) => {
  const view = busyView();
  ['stopping', 'down', 'no_power'].forEach((state, index) => { view.brokers[index].state = state; });
  const { page } = await start(t, { messages: [opened, { cluster: { view } }] });
  await faultSummary(page).getByText('Broker 1 stopping · Broker 2 down · Broker 3 no power').waitFor();
  await shot(page, 'ui-states');
  assert.deepEqual(await violations(page), []);
});

test('a narrow page shows all three panes, and each can be maximized', ONLY_WHOLE, async (t) => {
  const { page, region } = await start(t, { viewport: NARROW });
  const menus = { Lesson: stepMenu, Cluster: viewMenu, Terminals: terminalMenu };
  const check = async (name, wanted) => {
    for (const pane of Object.keys(menus)) await settles(page, () => region(pane).isVisible(), wanted.includes(pane));
    await shot(page, `ui-narrow-${name.toLowerCase()}`);
    assert.deepEqual(await violations(page), [], name);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.ok(wide <= 0, `${name} scrolls sideways`);
  };
  for (const [name, menu] of Object.entries(menus)) {
    await menu(page, `Maximize the ${name.toLowerCase()}`);
    await check(name, [name]);
    await page.getByRole('button', { name: 'Show all panes' }).click();
  }
  await check('all', Object.keys(menus));
  const small = await page.evaluate(() => [...document.querySelectorAll('button, select, summary, input:not([type=radio], .sr)')]
    .filter((element) => element.checkVisibility())
    .filter((element) => element.getBoundingClientRect().height < 24).map((element) => element.outerHTML.slice(0, 80)));
  assert.deepEqual(small, []);
});
