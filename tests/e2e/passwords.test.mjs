// The warning before a link or a download that contains a password.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { scanDownload, scanLink, scanShare } from '../../www/passwords/scan.js';
import { zip } from '../../www/zip.js';
import '../passwords/passwords.test.mjs';
import { mainMenu, terminalMenu } from './controls.mjs';
import { NARROW, open, shot, useSite, violations } from './site.mjs';
import { hasBrokers, idle, type } from './terminal.mjs';

useSite();

const SECRET = 'sasl.password=hunter2';

const journal = (lab, ...inputs) => [{ engine: '0.1.0', lab }, ...inputs.map((input) => ({ at: 0, input }))]
  .map((line) => `${JSON.stringify(line)}\n`).join('');

test('every part of a run is searched, in a file and in a link', async () => {
  const base64 = (text, encoding) => Buffer.from(text, encoding).toString('base64');
  const run = journal(
    { config: { settings: { 'ssl.key.password': 'hunter2' } }, disks: { laptop: { 'old.conf': base64(SECRET) } } },
    'open_terminal',
    { type: { terminal: 1, text: 'ls' } },
    { type: { terminal: 1, text: `kcat -X ${SECRET}` } },
    { type: { terminal: 1, text: 'read -s PASS' } },
    { type: { terminal: 0, text: 'ls' } },
    { type: { terminal: 1, text: 'hunter2' } },
    { upload: { path: 'a.py', content: { text: 'import os\r\nsecret = "hunter2"' } } },
    { upload: { path: 'utf16.conf', content: { base64: base64('\ufeffssl.key.password hunter2', 'utf16le') } } },
    { upload: { path: 'client.p12', content: { base64: 'AAEC' } } },
    { edited: { pid: 7, text: SECRET } },
    { run: { script: 'cat > a', stdin: SECRET } },
  );
  const expected = [
    { place: 'settings', name: 'ssl.key.password' },
    { place: 'file', path: 'old.conf', line: 1, name: 'sasl.password' },
    { place: 'typed', terminal: 2, line: 2, name: 'sasl.password' },
    { place: 'typed', terminal: 2, line: 4, name: 'read' },
    { place: 'file', path: 'a.py', line: 2, name: 'secret' },
    { place: 'file', path: 'utf16.conf', line: 1, name: 'ssl.key.password' },
    { place: 'key-store', path: 'client.p12' },
    { place: 'editor', name: 'sasl.password' },
    { place: 'script', name: 'sasl.password' },
  ];
  assert.deepEqual(await scanDownload('run.json', new Blob([run])), expected);
  const comparison = `${JSON.stringify({ compared: run })}\n${journal({ config: {} })}`;
  assert.deepEqual(await scanLink(`1.${gzipSync(comparison).toString('base64url')}`), expected);
});

test('the message and the report are searched even if the run has no link', async () => {
  const found = await scanShare('', SECRET, '- lost: `order=1 password=`, `order=2 token=hunter2`');
  assert.deepEqual(found, [{ place: 'message', name: 'sasl.password' }, { place: 'report', name: 'token' }]);
});

test('archives, saved labs and damaged files are searched', async () => {
  const found = (path) => [{ place: 'file', path, line: 2, name: 'sasl.password' }];
  assert.deepEqual(await scanDownload('a.zip', new Blob(zip([['a.py', 'pass'], ['b.conf', `\n${SECRET}`]]))), found('b.conf'));
  assert.deepEqual(await scanDownload('a.json', new Blob([`{"engine":\n${SECRET}`])), found('a.json'));
  const acrossSlices = new Blob(['ottla-lab/2\n', new Uint8Array((8 << 20) - 20).fill(1), SECRET]);
  assert.deepEqual((await scanDownload('a.lab', acrossSlices))[0], { place: 'stored', name: 'sasl.password' });
});

test('Share and the downloads ask first, and do not repeat the password', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  const warning = page.getByRole('alertdialog');
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  const link = page.locator('.share-link', { hasText: '#/run/' });
  const downloads = [];
  page.on('download', (file) => downloads.push(file.suggestedFilename()));
  await hasBrokers(page);
  await type(page, 1, 'echo password | grep password=');
  await idle(page, 1);
  await mainMenu(page, 'Share');
  await link.waitFor();
  await page.getByLabel('Message for the recipient').fill(`Use ${SECRET}`);
  await warning.getByText('The run\'s message: sasl.password').waitFor();
  await press('Cancel');
  await page.getByText('The message contains a password').waitFor();
  assert.equal(await link.or(page.getByRole('button', { name: /^Copy/ })).and(page.locator('.share *')).count(), 0);
  await shot(page, 'passwords-message');
  await page.getByLabel('Message for the recipient').fill('Use your own');
  await link.waitFor();
  await page.keyboard.press('Escape');

  await type(page, 1, `echo ${SECRET} > '<b>kcat.conf'`);
  await idle(page, 1);
  await mainMenu(page, 'Share');
  await warning.getByText('Terminal 1, typed line 2: sasl.password').waitFor();
  assert.doesNotMatch(await warning.innerText(), /hunter2/);
  assert.equal(await link.count(), 0);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'passwords-share');
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await mainMenu(page, 'Share');
  await press('Share anyway');
  await link.waitFor();
  await page.getByLabel('Message for the recipient').fill('Asks only once');
  await link.waitFor();
  await page.keyboard.press('Escape');

  await mainMenu(page, 'Settings');
  await press('Download run');
  await press('Cancel');
  await press('Download run');
  await Promise.all([page.waitForEvent('download'), press('Download anyway')]);
  assert.equal(downloads.length, 1);
  await page.keyboard.press('Escape');

  await terminalMenu(page, 'Upload and download files');
  await press('Download <b>kcat.conf');
  await warning.getByText('<b>kcat.conf, line 1: sasl.password').waitFor();
  await page.setViewportSize(NARROW);
  await shot(page, 'passwords-narrow');
  assert.deepEqual(errors, []);
});
