// Share and Settings list what a link or a downloaded run contains. `contents_tests.rs` in the worker checks every kind of input.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { mainMenu, terminalMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { closeDialog, share } from './saved-labs.mjs';
import { open, shot, useSite, violations } from './site.mjs';
import { inputOf, sees, type } from './terminal.mjs';

useSite();

const textOf = (link) => gunzipSync(Buffer.from(link.slice(link.indexOf('.') + 1), 'base64url')).toString();

async function echo(page, word) {
  await type(page, 1, `echo ${word}`);
  await sees(page, 1, word);
  await advance(page, 1_000);
}

test('after Undo, neither a link nor its message has the undone line', async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  await echo(page, 'first');
  await echo(page, 'private');
  await (await inputOf(page, 1)).press('Control+z');
  await page.getByText('Undone').waitFor();
  const text = textOf(await share(page));
  assert.deepEqual([text.includes('echo first'), text.includes('private')], [true, false]);
});

test('Share and Settings list a deleted file and the typed lines', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await terminalMenu(page, 'Upload and download files');
  await page.getByLabel('Upload files').setInputFiles({ name: 'plan.txt', mimeType: 'text/plain', buffer: Buffer.from('<b>launch</b> on Monday') });
  await page.getByRole('dialog').getByText('plan.txt').first().waitFor();
  await closeDialog(page);
  await type(page, 1, 'rm plan.txt && echo removed');
  await sees(page, 1, /^removed$/);
  for (const dialog of ['Share', 'Settings']) {
    await mainMenu(page, dialog);
    const contents = page.getByRole('group', { name: 'Contents of the run' });
    await contents.getByText('deleted, but still included').click();
    await contents.getByText('<b>launch</b> on Monday').waitFor();
    await contents.getByText('Typed lines (1)').click();
    await contents.getByText('rm plan.txt && echo removed').waitFor();
    await shot(page, `contents-${dialog.toLowerCase()}`);
    assert.deepEqual(await violations(page), []);
    await closeDialog(page);
  }
  assert.deepEqual(errors, []);
});
