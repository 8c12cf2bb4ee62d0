// `nano` with the real engine: it opens a tab of the Code view, and commands see the tab's text.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editorOf, line, paste, press, sourceOf } from './code.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { idle, inScrollback, output, type } from './terminal.mjs';

useSite();

/** Runs a line that starts `nano`, and waits until its file has the focus. */
async function nano(page, command, path) {
  await type(page, 1, command);
  await editorOf(page).getByRole('textbox', { name: `Source code of ${path}` }).and(page.locator(':focus')).waitFor();
}

test('the next command and a reload both keep the text of a tab', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  const editor = editorOf(page);
  await nano(page, 'nano order.avsc', 'order.avsc');
  await page.keyboard.type('{"name": "first", "size": 1}');
  await editor.getByText('Not saved').waitFor();
  assert.equal(await editor.getByRole('button', { name: 'Run', exact: true }).count(), 0);
  assert.equal(await page.getByRole('dialog').count(), 0);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'nano');
  // The worst case: the editor does not poll after the command has saved its text, and the next edit never reaches the worker.
  await page.evaluate(() => { Object.defineProperty(document, 'hidden', { value: true }); });
  await type(page, 1, 'jq -r .name order.avsc | tr a-z A-Z');
  await inScrollback(page, 1, 'FIRST');
  await saved(page);
  await page.evaluate(() => { Worker.prototype.postMessage = () => {}; });

  await paste(page, '{"name": "second"}');
  await page.reload();
  await line(page, 'second').waitFor();
  await type(page, 1, 'jq -r .name order.avsc | tr a-z A-Z');
  await inScrollback(page, 1, 'SECOND');
  await press(editor, 'Close order.avsc');
  await editor.waitFor({ state: 'detached' });
  assert.deepEqual(errors, []);
});

test('a command after nano waits for Ctrl-S, and closing the unchanged file cancels it', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await nano(page, 'echo old > a.txt; vi a.txt && tr a-z A-Z < a.txt', 'a.txt');
  await editorOf(page).getByText('The commands after nano run when you save').waitFor();
  await paste(page, 'new\n');
  await sourceOf(page).press('ControlOrMeta+s');
  await inScrollback(page, 1, 'NEW');

  await nano(page, 'nano a.txt && echo $((6 * 7000))', 'a.txt');
  await press(editorOf(page), 'Close the editor');
  await editorOf(page).waitFor({ state: 'detached' });
  await idle(page, 1);
  await retry(async () => assert.ok(await page.getByRole('textbox', { name: 'Terminal 1 input' }).evaluate((input) => input.matches(':focus'))));
  assert.doesNotMatch(await output(page, 1).innerText(), /OLD|42000/);
  assert.deepEqual(errors, []);
});

test('text that is too large stays until it is discarded', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  const editor = editorOf(page);
  await nano(page, 'seq 150000 > big.txt; nano big.txt', 'big.txt');
  await page.keyboard.insertText('x'.repeat(120_000));
  await editor.getByText('exceeds the limit').waitFor();
  await press(editor, 'Close big.txt');
  await press(editor, 'Discard changes');
  await editor.waitFor({ state: 'detached' });
  await type(page, 1, 'wc -c big.txt');
  await inScrollback(page, 1, '938895 big.txt');
});
