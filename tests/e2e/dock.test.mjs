// The lesson screen: its dock, predictions, actors, quoted output and editor. Screenshots go to target/screenshots/step-*.png.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, faultsMenu, openTimeline, predict, terminalTab } from './controls.mjs';
import { advance } from './engine.mjs';
import { learn } from './learner.mjs';
import { skipMoments } from './moments.mjs';
import { inspectScreen } from './sight.mjs';
import { ONLY_PYTHON, ONLY_WHOLE, looks, open, settles, shot, useSite, violations } from './site.mjs';
import { SERVER, enter, idle, sees, type } from './terminal.mjs';

useSite();

const SIZES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  wide: { viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};
const actor = (page, name) => page.locator(`.stage [data-place~="actor:${name}"]`);
const stepText = (page) => page.locator('.step').innerText();

/** Runs the edited file, and skips its moments. Those of an earlier run are listed until they begin. */
async function saveAndRun(page) {
  await dockButton(page, 'Save and run').click();
  await page.locator('.moments[data-moment]').waitFor();
  await skipMoments(page);
}

/** Opens a lesson. `check` requires that nothing is hidden or clipped and that axe finds nothing. */
async function lesson(t, id, size) {
  const { page, errors } = await open(t, { path: id ? `#/lesson/${id}` : '#/sandbox', reducedMotion: 'reduce', ...SIZES[size] });
  const check = async (state) => {
    await page.locator('#dock-button:not([aria-disabled])').waitFor();
    await shot(page, `step-${state}-${size}`);
    await settles(page, async () => (await inspectScreen(page)).faults, []);
    assert.deepEqual([...await violations(page), ...errors], [], state);
  };
  return { page, check };
}

for (const [size] of looks(SIZES, 'laptop')) {
  test(`the first lesson opens with Run and few other controls, and ends with its completion (${size})`, async (t) => {
    const { page, check } = await lesson(t, 'first-records', size);
    await page.locator('.stage .goal-badge').waitFor();
    await check('first');
    // Glossary terms and the diagram's own elements are content, and the skip link is off screen.
    const controls = page.locator(':is(button, a[href], select):not(.step p *, .stage *)').filter({ visible: true, hasNotText: 'Skip to the' });
    assert.ok(await controls.count() <= 15, String(await controls.evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.innerText))));
    await page.locator('.stage .broker-row').first().waitFor();
    assert.ok(await controls.count() + await page.locator('.stage button:enabled:visible').count() <= 18, 'with those in the diagram');
    assert.doesNotMatch(await page.locator('main').innerText(), /Not met|ISR|acks|leader/i);
    await faultsMenu(page);
    await check('menus');
    await page.keyboard.press('Escape');
    await dockButton(page, /^Run in terminal 1/).click();
    await page.locator('.stage .goal-badge').waitFor({ state: 'detached' });
    await check('first-ran');
    await learn(page);
    await check('done');
  });

  test(`the dock undoes a wrong command before it runs the right one (${size})`, async (t) => {
    const { page, check } = await lesson(t, 'streams-of-life', size);
    await type(page, 1, "stream-processor --id spam --from messages --to inbox --filter 'score>50'");
    await page.locator('.stage [data-place~="topic:inbox"] .record').first().waitFor();
    await dockButton(page, 'Undo and run again').waitFor();
    await check('undo');
    await dockButton(page, 'Undo and run again').click();
    await page.locator('.sentence', { hasText: 'Only the messages with low scores' }).waitFor();
    assert.match(await page.locator('.advice').innerText(), /^Ottla rewound the cluster, which removed \d+ records of inbox/);
  });

  test(`an actor keeps its chip with another tool, and advice follows only an attempt (${size})`, ONLY_WHOLE, async (t) => {
    const { page, check } = await lesson(t, 'log-between', size);
    const kcat = 'for n in 1 2 3 4 5; do echo "order=$n customer=kim amount=10"; done | kcat -b localhost:9092 -P -t orders';
    const instead = async (asked) => asked.endsWith('order-producer --first 100 --count 5 --rate 2') && type(page, 1, kcat).then(() => true);
    await learn(page, { instead, until: 'Add an analytics service' });
    assert.match(await actor(page, 'web-shop').textContent(), /Web shop\s*exited\s*Produced 5 records/);
    assert.match(await terminalTab(page, 1).ariaSnapshot(), /Web shop/);
    await predict(page, 'Neither shop has to change');
    await dockButton(page, 'Save prediction').click();
    await page.locator('#dock-blank').waitFor();
    assert.equal(await page.locator('.advice').count(), 0);
    await check('actors-task');
    await dockButton(page, 'Run').click();
    await skipMoments(page);
    await page.locator('.advice', { hasText: 'missed the earlier orders' }).waitFor();
    await check('actors-retry');
    await page.locator('#dock-blank').fill('--from-beginning');
    await dockButton(page, 'Stop and run again').click();
    await page.locator('.moments[data-moment="1"]').waitFor();
    await skipMoments(page);
    await page.locator('.guess', { hasText: 'As you predicted' }).waitFor();
    assert.match(await actor(page, 'analytics').textContent(), /received 10 records/);
    await check('actors');
  });

  test(`a prediction is recorded, then tested, and only then explained (${size})`, ONLY_WHOLE, async (t) => {
    const { page, check } = await lesson(t, 'isr', size);
    await learn(page, { until: 'Produce during the pause' });
    await dockButton(page, 'Choose a prediction first').waitFor();
    await check('predict-open');
    await predict(page, 'Within milliseconds');
    await predict(page, 'Only when broker 3 resumes');
    await check('predict');
    await dockButton(page, /coffee/).click();
    await dockButton(page, 'Skip to the result').waitFor();
    await shot(page, `step-predict-running-${size}`);
    assert.match(await stepText(page), /You predicted\s+Only when broker 3 resumes/);
    assert.doesNotMatch(await stepText(page), /What happened|waits only for the current ISR/);
    await dockButton(page, 'Skip to the result').click();
    await page.locator('.guess', { hasText: 'What happened' }).waitFor();
    assert.match(await stepText(page), /waits only for the current ISR/);
    await check('reveal');
    await openTimeline(page);
    await check('reveal-timeline');
    const now = async () => Number(await page.locator('main').getAttribute('data-now-ms'));
    const end = await now();
    await page.getByRole('button', { name: 'Replay the moments' }).click();
    await settles(page, async () => await now() < end - 3000, true);
    await page.goto(new URL('review.html', page.url()).href);
    await page.getByText('When is the next payment acknowledged?').waitFor();
  });

  test(`a step opens its file beside the terminal, and marks the line that it quotes (${size})`, ONLY_PYTHON, async (t) => {
    const { page, check } = await lesson(t, 'schemas-evolution', size);
    const see = async (done) => {
      if (done !== 2) return;
      assert.equal(await page.locator('.is-quoted mark').innerText(), 'READER_FIELD_MISSING_DEFAULT_VALUE');
      await check('quote');
    };
    await learn(page, { see, until: 'Give the field a default' });
    await dockButton(page, 'Save and run').waitFor();
    await check('edit');
    await page.locator('.cm-line', { hasText: '"currency"' }).click();
    for (const key of ['End', 'ArrowLeft']) await page.keyboard.press(key);
    await page.keyboard.insertText(', "default": "EUR"');
    await saveAndRun(page);
    await page.locator('.sentence', { hasText: 'accepted version 2' }).waitFor();
    await check('edit-ran');
  });

  test(`a corrected file is run instead of undone (${size})`, ONLY_PYTHON, async (t) => {
    const { page } = await lesson(t, 'schemas-evolution', size);
    await learn(page, { until: 'Give the field a default' });
    const line = page.locator('.cm-line', { hasText: '"currency"' });
    await line.click();
    for (const key of ['End', 'ArrowLeft']) await page.keyboard.press(key);
    await page.keyboard.insertText(', "default": "USD"');
    await saveAndRun(page);
    await dockButton(page, 'Undo').waitFor();
    await line.click();
    for (const key of ['End', 'ArrowLeft', 'ArrowLeft', 'Backspace', 'Backspace', 'Backspace']) await page.keyboard.press(key);
    await page.keyboard.insertText('EUR');
    await saveAndRun(page);
    await page.locator('.sentence', { hasText: 'accepted version 3' }).waitFor();
  });

  test(`the sandbox starts from the dock (${size})`, ONLY_WHOLE, async (t) => {
    const { page, check } = await lesson(t, '', size);
    await check('sandbox');
    await dockButton(page, 'Start: Consumer group').click();
    await page.locator('.stage [data-place*="consumer:"]').nth(1).waitFor();
    await shot(page, `step-sandbox-started-${size}`);
  });
}

test('with a keyboard, the first lesson needs Enter for each task, and few other keys', ONLY_WHOLE, async (t) => {
  const { page } = await lesson(t, 'first-records', 'laptop');
  const isFocused = (selector) => page.evaluate((selector) => document.activeElement.matches(selector), selector);
  await page.locator('#dock-button').waitFor();
  let tabs = 0;
  const tabTo = async (selector) => {
    for (; !await isFocused(selector); tabs += 1) await page.keyboard.press('Tab');
  };
  await tabTo('#dock-button');
  assert.ok(tabs <= 16, `${tabs} presses of Tab lead to Run`);
  tabs = 0;
  // With reduced motion, a moment stays until it is skipped.
  const ready = page.locator('#dock-button:not([aria-disabled]):is(:not([data-purpose="skip"]), body:has([data-moment]) *)');
  const state = () => page.evaluate(() => [document.querySelector('.dock').dataset.done, document.querySelector('#dock-button').outerHTML].join());
  while (await ready.getAttribute('data-purpose') !== 'leave') {
    assert.ok(await isFocused('#dock-button'), 'the button keeps the focus');
    const [before, isQuestion] = [await state(), await ready.getAttribute('data-purpose') === 'choose'];
    await page.keyboard.press('Enter');
    if (isQuestion) {
      await page.keyboard.press('Space');
      await tabTo('#dock-button');
    }
    await settles(page, async () => await state() !== before, true);
  }
  assert.ok(tabs <= 3, `${tabs} more presses of Tab`);
  await page.getByText('Lesson complete').waitFor();
});

test('after Run, typed text goes to the terminal, and each terminal has its own history', ONLY_WHOLE, async (t) => {
  const { page } = await lesson(t, 'first-records', 'laptop');
  await dockButton(page, /^Run in terminal 1/).click();
  await sees(page, 1, 'Created topic greetings.');
  await idle(page, 1);
  await page.keyboard.type('echo one\n');
  await sees(page, 1, /^one$/);
  await type(page, 2, `kafka-topics.sh ${SERVER} --list`);
  await terminalTab(page, 1).click();
  const input = page.getByRole('textbox', { name: 'Terminal 1 input' });
  await input.press('ArrowUp');
  await settles(page, () => input.inputValue(), 'echo one');
});

test('a quoted column heading marks its cells too', ONLY_WHOLE, async (t) => {
  const { page } = await lesson(t, 'groups', 'laptop');
  let cells = [];
  const see = async (done) => {
    if (done === 2) cells = await page.locator('.is-related mark').allInnerTexts();
  };
  await learn(page, { see, until: 'Add two consumers' });
  assert.deepEqual(cells.map((cell) => /^console-consumer-[\w-]+$/.test(cell)), [true, true, true]);
});

test('the ISR names its brokers, and says when it is below the minimum', ONLY_WHOLE, async (t) => {
  const { page } = await lesson(t, 'min-isr', 'laptop');
  const label = () => page.locator('.isr-label').allInnerTexts();
  await learn(page, { until: 'Repeat the failure' });
  await settles(page, label, ['ISR: brokers 1, 2, 3 · meets min.insync.replicas=2']);
  await type(page, 2, 'fault stop 2; fault stop 3');
  await settles(page, label, ['ISR: broker 1 · below min.insync.replicas=2']);
});

test('a command card offers the spelling before Kafka 4.2, and Run uses the current one', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/batching', ...SIZES.laptop });
  await page.locator('.dock').getByText('Before Kafka 4.2').click();
  assert.match(await page.locator('.dock .command-older').innerText(), /--producer-props bootstrap\.servers=localhost:9092 linger\.ms=0/);
  await shot(page, 'step-older-spelling');
  assert.deepEqual(await violations(page), []);
  await page.locator('#dock-button').click();
  await page.locator('.terminal-command', { hasText: '--command-property linger.ms=0' }).waitFor();
  assert.deepEqual(errors, []);
});

test('a corrected command that is typed undoes the refused one, and an inspection does not', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { viewport: { width: 1366, height: 650 } });
  const topics = (options) => type(page, 1, `kafka-topics.sh --bootstrap-server localhost:9092 ${options}`);
  await topics('--create --topic greetings --partitions 2 --replication-factor 3');
  await page.locator('.advice', { hasText: 'has 2 partitions instead of 1' }).waitFor();
  await topics('--describe');
  await sees(page, 1, 'PartitionCount: 2');
  await idle(page, 1);
  await advance(page, 2_000);
  await dockButton(page, 'Undo and run again').waitFor();
  await enter(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3');
  await page.locator('.dock-done').waitFor();
  assert.match(await page.locator('.advice').innerText(), /^Ottla rewound the cluster, which removed the new topic greetings/);
  assert.deepEqual(errors, []);
});

test('a task\'s command that is typed into a busy terminal waits for a prompt', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { viewport: { width: 1366, height: 650 } });
  await type(page, 1, 'sleep 1000');
  await page.getByRole('button', { name: /^Stop/ }).first().waitFor();
  await enter(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3');
  await dockButton(page, 'Stop the running program, then run').click();
  await page.locator('.dock-done').waitFor();
  assert.deepEqual(errors, []);
});

test('a corrected command of several lines that is pasted undoes the refused one', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { viewport: { width: 1366, height: 650 } });
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 2');
  await dockButton(page, 'Undo and run again').waitFor();
  await page.locator('.terminal.is-current .terminal-input').evaluate((input, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, 'kafka-topics.sh --bootstrap-server localhost:9092 \\\n--create --topic greetings --partitions 1 --replication-factor 3');
  await page.locator('.dock-done').waitFor();
  assert.deepEqual(errors, []);
});
