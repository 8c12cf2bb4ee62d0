// The Code view with the real engine: a learner finds a bug with Test under faults and fixes it, and writes a file in the sandbox.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { editorOf, line, paste, press, resultsOf, sourceOf, testUnderFaults } from './code.mjs';
import { dockButton, predict, stepMenu, viewMenu } from './controls.mjs';
import { retry } from './retry.mjs';
import { ONLY_PYTHON, open, shot, useSite, violations } from './site.mjs';
import { type } from './terminal.mjs';

useSite();

const next = (page) => dockButton(page, /^(Next: |Finish)/).click();
const marked = (page, kind) => editorOf(page).locator(`.cm-line.is-${kind}`);

async function isInView(page, codeLine) {
  const [box, frame] = await Promise.all([codeLine, editorOf(page).locator('.cm-scroller')].map((part) => part.boundingBox()));
  return box.y >= frame.y && box.y + box.height <= frame.y + frame.height;
}

test('a learner opens a run that lost a record, moves the commit, and passes the test', ONLY_PYTHON, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/python-commit' });
  const [editor, results] = [editorOf(page), resultsOf(page)];
  await retry(async () => assert.ok(await isInView(page, line(page, 'consumer.commit')), 'the line that the step quotes is in view'));
  await press(editor, 'Run');
  await next(page);
  await marked(page, 'blocked').getByText('poll').waitFor();

  assert.match(await testUnderFaults(page), /^\d+ of 200 runs lost records$/);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'code-results');
  // The results cover the terminal.
  const printed = () => page.locator('#terminal-0 [role=log]').textContent();
  const ownOutput = await printed();
  assert.match(ownOutput, /consumer\.py/);
  await predict(page, 'Not at all');
  await dockButton(page, 'Save prediction').click();
  await next(page);
  await press(results, 'Open this run');
  await page.getByText(/^Test run \d+$/).waitFor();
  await retry(async () => assert.match(await marked(page, 'error').innerText(), /charge\(/));
  await retry(async () => assert.ok(await isInView(page, marked(page, 'error')), 'the line is in view'));
  await shot(page, 'code-test-run');
  await press(page, 'Back to test results');
  await results.waitFor();
  await retry(async () => assert.equal(await printed(), ownOutput));
  await next(page);

  // The fix is typed: the old commit is deleted, and the editor indents the new one.
  await line(page, 'consumer.commit').click();
  await page.keyboard.press('ControlOrMeta+Shift+k');
  await line(page, 'charge(order').click();
  await page.keyboard.press('End');
  await page.keyboard.type('\nconsumer.commit(message=msg, asynchronous=False)');
  await results.getByText('The code has changed since this test').waitFor();
  await editor.getByText('Running an earlier version', { exact: true }).waitFor();
  await retry(async () => assert.equal(await marked(page, 'blocked').count(), 0));
  await page.keyboard.type('  # mine');
  await page.reload();
  await sourceOf(page).press('ControlOrMeta+End');
  await line(page, '# mine').waitFor();
  await stepMenu(page, 'Restart step');

  assert.match(await testUnderFaults(page), /^All 200 runs passed/);
  await line(page, '# mine').waitFor();
  await next(page);
  await page.locator('.step-end .complete').waitFor();
  assert.deepEqual(errors, []);
});

test('on a phone, an edit task closes the test results, and the solution is scrolled into view', ONLY_PYTHON, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/python-producer', viewport: { width: 390, height: 844 } });
  await press(editorOf(page), 'Test under faults');
  await resultsOf(page).waitFor();
  await dockButton(page, /^Edit producer\.py/).click();
  await resultsOf(page).waitFor({ state: 'hidden' });
  await sourceOf(page).press('ControlOrMeta+Home');
  await press(page, 'Show the solution');
  await retry(async () => assert.ok(await isInView(page, line(page, 'line.strip()'))));
  assert.deepEqual(errors, []);
});

test('a file of the sandbox is shared with the terminal, and shows its blocked line and its error', ONLY_PYTHON, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  const editor = editorOf(page);
  await viewMenu(page, 'Code');
  await editor.getByRole('button', { name: 'New file' }).last().click();
  await editor.getByLabel('File name').fill('my app');
  await page.keyboard.press('Enter');
  await paste(page, 'import time\nfrom ledger import charge\ntime.sleep(600)\n');
  await sourceOf(page).press('ControlOrMeta+Enter');
  await marked(page, 'blocked').waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await retry(async () => assert.equal(await editor.locator(':focus').innerText(), 'Run'));
  await press(editor, 'Stop');
  await editor.getByText('Stopped by Ctrl-C').waitFor();
  await stepMenu(page, 'Undo last command');
  await page.getByRole('status').getByText(/^Blocked on line 3\. Blocked in time\.sleep\(\)/).waitFor({ state: 'attached' });
  assert.deepEqual(await violations(page), []);
  await page.locator('.past-back').click();
  await marked(page, 'blocked').waitFor({ state: 'detached' });

  await type(page, 2, "sed -i 's|600|1 / 0|' 'my app.py'");
  await line(page, '1 / 0').waitFor();
  await press(editor, 'Run');
  await editor.locator('.annotation', { hasText: 'ZeroDivisionError' }).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), press(editor, 'Download')]);
  const archive = await readFile(await download.path(), 'utf8');
  assert.ok(download.suggestedFilename() === 'my app.zip' && archive.includes('1 / 0') && archive.includes('def charge('));

  await paste(page, `# too long\n${'x = 1\n'.repeat(20_000)}`);
  await editor.getByText('exceeds the limit of 100 KB').waitFor();
  await page.reload();
  await viewMenu(page, 'Code');
  await line(page, '# too long').waitFor();
  assert.deepEqual(errors, []);
});
