// What is typed reaches what the person looks at: before there is a cluster, after a press of Run, while something else runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, selectTerminal, stepMenu } from './controls.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { inScrollback, sees } from './terminal.mjs';

useSite();

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/// The first lesson, whose engine comes only when `start` is called, so that there is time to type.
async function early(t, options) {
  let start;
  const gate = new Promise((go) => { start = go; });
  const prepare = (page) => page.route('**/worker-*.js', async (route) => { await gate; await route.continue(); });
  const { page, errors } = await open(t, { ready: false, prepare, ...options });
  const terminal = (number) => page.getByRole('group', { name: `Terminal ${number}`, exact: true });
  await page.locator('#terminals-pane').waitFor({ state: 'attached' });
  return {
    page, errors, start, terminal,
    input: (number) => page.getByRole('textbox', { name: `Terminal ${number} input` }),
    run: (command) => page.getByRole('button', { name: new RegExp(`^Run in terminal \\d: ${command}`) }).first(),
    /// Waits until what has the focus is called so.
    focused: (name) => settles(page, () => page.evaluate(() => document.activeElement.getAttribute('aria-label')
      ?? document.activeElement.textContent), name),
  };
}

test('the dock keeps the focus after Run; letters go to the terminal, and Escape twice leads back', async (t) => {
  const { page, errors, start, terminal, focused } = await early(t);
  const press = async (name) => {
    await dockButton(page, name).and(page.locator(':focus:not([aria-disabled])')).waitFor();
    await page.keyboard.press('Enter');
  };
  await page.locator('#dock-button').focus();
  await press(/^Run in terminal 1: kafka-topics/);
  await terminal(1).getByText('queued', { exact: true }).waitFor();
  start();
  await press(/^Next: /);
  await press(/^Run in terminal 1: kafka-console-producer/);
  await page.keyboard.type('my own\n');
  await focused('Terminal 1 input');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await press('Send in terminal 1: how are you');
  await inScrollback(page, 1, 'how are you');
  assert.deepEqual(errors, []);
});

test('by keyboard: a line waits for the cluster, a command for the terminal, and no letter is lost', ONLY_WHOLE, async (t) => {
  const { page, errors, start, terminal, input, run, focused } = await early(t, { colorScheme: 'dark' });
  await stepMenu(page, 'Show all steps');
  // No terminal has the focus: letters are text all the same.
  await page.keyboard.type('echo rent');
  await settles(page, () => input(1).inputValue(), 'echo rent');
  await page.keyboard.press('Enter');
  await run('kafka-topics.sh').press('Enter');
  await focused('Terminal 1 input');
  await settles(page, () => terminal(1).getByText('queued', { exact: true }).count(), 2);
  await shot(page, 'typing-early-dark');
  assert.deepEqual(await violations(page), []);
  start();
  await sees(page, 1, 'Created topic greetings.');
  // The prompt may come before the line or after it: it was typed ahead.
  const text = await page.getByRole('log', { name: 'Terminal 1 output' }).innerText();
  assert.match(text, /echo rent\n(\$ )?rent\n\$ kafka-topics\.sh/);

  // What is typed right after Run is for the program, and Escape twice leads back to the button.
  await run('kafka-console-producer.sh').press('Enter');
  await page.keyboard.type('hello\n');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await focused(await run('kafka-console-producer.sh').getAttribute('aria-label'));
  await inScrollback(page, 1, 'hello');

  // The producer is not fed with the next command; it still gets what is typed.
  await run('kafka-topics.sh').press('Enter');
  const offer = terminal(1).getByRole('group', { name: 'This terminal is busy' });
  await offer.getByText('kafka-console-producer.sh').waitFor();
  await page.keyboard.type('more\n');
  await shot(page, 'typing-busy-dark');
  assert.deepEqual(await violations(page), []);
  await run('kafka-console-consumer.sh .*--from-beginning').press('Enter');
  await sees(page, 3, 'more');

  // While programs run, the browser asks before the page goes.
  const asked = page.waitForEvent('dialog');
  await page.close({ runBeforeUnload: true });
  assert.equal((await asked).type(), 'beforeunload');
  await (await asked).dismiss();

  await selectTerminal(page, 1);
  await input(1).press('Tab');
  await focused('Stop program (Ctrl-C)');
  await page.keyboard.press('Enter');
  await sees(page, 1, "Topic 'greetings' already exists.");
  // Ctrl-C with a Cyrillic layout.
  await selectTerminal(page, 3);
  await input(3).dispatchEvent('keydown', { key: '\u0441', code: 'KeyC', ctrlKey: true });
  await sees(page, 3, 'Processed a total of 2 messages');

  await input(3).fill('one two');
  await input(3).dispatchEvent('keydown', { key: 'w', code: 'KeyW', ctrlKey: true });
  await settles(page, () => input(3).inputValue(), 'one ');
  await run('kafka-topics.sh').focus();
  // After Escape letters are the page's.
  await page.keyboard.press('Escape');
  await page.getByText('Shortcuts:').waitFor();
  await shot(page, 'typing-keys-dark');
  await page.keyboard.press('3');
  await focused('Terminal 3 input');
  await settles(page, () => page.getByText('Shortcuts:').count(), 0);
  assert.deepEqual(errors, []);
});

test('by touch: what waits is seen, and a busy terminal has a neighbour', ONLY_WHOLE, async (t) => {
  const { page, errors, start, terminal, input, run } = await early(t, PHONE);
  await stepMenu(page, 'Show all steps');
  const inside = () => terminal(1).evaluate((element) => element.contains(document.activeElement));
  await run('kafka-topics.sh').tap();
  await terminal(1).getByText('queued', { exact: true }).waitFor();
  await settles(page, inside, true);
  await shot(page, 'typing-early-phone');
  start();
  await sees(page, 1, 'Created topic greetings.');
  await run('kafka-console-producer.sh').tap();
  // A tap maximizes the terminal, which then has room for its keys.
  await terminal(1).locator('.terminal-screen').tap({ position: { x: 4, y: 4 } });
  await input(1).fill('hello');
  // The button moves while the command is being typed, and a tap could miss it.
  await terminal(1).locator('.terminal-prompt', { hasText: '>' }).waitFor();
  await page.getByRole('button', { name: /^Enter/ }).tap();
  await inScrollback(page, 1, 'hello');
  await page.getByRole('button', { name: 'Show all panes' }).tap();
  await run('kafka-topics.sh').tap();
  const elsewhere = terminal(1).getByRole('button', { name: 'Run in terminal 2' });
  await elsewhere.waitFor();
  await shot(page, 'typing-busy-phone');
  assert.deepEqual(await violations(page), []);
  await elsewhere.tap();
  await sees(page, 2, "Topic 'greetings' already exists.");
  assert.deepEqual(errors, []);
});
