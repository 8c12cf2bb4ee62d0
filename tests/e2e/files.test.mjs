// Uploads and downloads, and the New cluster form's settings and racks, with the real engine.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { hasNode, mainMenu, newClusterForm, terminalMenu } from './controls.mjs';
import { NARROW, ONLY_WHOLE, open, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { SERVER, hasBrokers, idle, reopen, sees, type } from './terminal.mjs';

/** @typedef {import('playwright-core').Page} Page */

useSite();

const MIB = 1 << 20;

/** @param {Page} page */
const dialog = (page) => page.getByRole('dialog', { name: 'Files' });

/** @param {Page} page */
async function openFiles(page) {
  await (await terminalMenu(page)).getByRole('button', { name: 'Upload and download files' }).press('Enter');
  await dialog(page).getByRole('heading', { name: /^Directory/ }).waitFor();
}

/**
 * Opens the file chooser with the keyboard and picks files.
 * @param {Page} page
 * @param {Record<string, string | Buffer>} files Contents by name.
 */
async function upload(page, files) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), dialog(page).getByLabel('Upload files').press('Space')]);
  await chooser.setFiles(Object.entries(files).map(([name, content]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })));
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function download(page, name) {
  const button = dialog(page).getByRole('button', { name: `Download ${name}`, exact: true });
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

/**
 * @param {Page} page
 * @param {string} text
 */
const reports = (page, text) => dialog(page).getByText(text).waitFor();

test('files keep their bytes, are replaced only on request, and survive a reload', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await openFiles(page);
  const files = {
    largest: randomBytes(MIB),
    'utf16.txt': Buffer.from('\ufeffZoë\r\n', 'utf16le'),
    '<img src=x> é.csv': Buffer.from('\ufeffa,b\r\n'),
    'records.txt': Buffer.from('first\n'),
  };
  await upload(page, { 'over.bin': Buffer.alloc(MIB + 1), ...files });
  await reports(page, 'over.bin was not uploaded. It has 1,048,577 bytes, and the limit is 1 MiB');
  await reports(page, 'Uploaded /records.txt');

  await upload(page, { 'utf16.txt': 'other', 'records.txt': 'second\n' });
  await reports(page, '/utf16.txt already exists');
  assert.deepEqual(await violations(page), []);
  await shot(page, 'files-wide');
  await dialog(page).locator('button:focus', { hasText: 'Skip' }).press('Enter');
  await reports(page, '/records.txt already exists');
  await dialog(page).getByRole('button', { name: 'Replace' }).click();
  await reports(page, 'Uploaded /records.txt (7 B)');
  files['records.txt'] = Buffer.from('second\n');
  await page.keyboard.press('Escape');
  await type(page, 1, 'name=kept; cat records.txt');
  await sees(page, 1, 'second');

  await saved(page, 'sandbox');
  await reopen(page, url);
  await type(page, 1, 'echo "$name-variable"');
  await sees(page, 1, 'kept-variable'); // the run resumed
  await openFiles(page);
  for (const [name, bytes] of Object.entries(files)) assert.ok((await download(page, name)).bytes.equals(bytes), name);
  assert.equal((await download(page, 'largest')).name, 'largest');
  await dialog(page).getByRole('button', { name: 'node-1/' }).click();
  assert.match(String((await download(page, 'meta.properties')).bytes), /node\.id=1/);
  await upload(page, { a: 'a' });
  await reports(page, 'read-only');
  await page.keyboard.press('Escape');
  await mainMenu(page, 'Share');
  await page.getByText('too long for a link').waitFor();
  assert.deepEqual(errors, []);
});

test('a dropped file goes to the working directory and can be undone; a folder is refused', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  await type(page, 1, 'mkdir data; cd data; echo "in-$((1+1))"');
  await sees(page, 1, 'in-2');
  const session = await page.context().newCDPSession(page);
  const files = ['embed.html', 'browsers'].map((name) => fileURLToPath(new URL(name, import.meta.url)));
  const drag = { x: 640, y: 300, data: { items: [], files, dragOperationsMask: 1 } };
  await session.send('Input.dispatchDragEvent', { type: 'dragEnter', ...drag });
  await session.send('Input.dispatchDragEvent', { type: 'dragOver', ...drag });
  await page.locator('html[data-drop-hint]').waitFor({ state: 'attached' });
  await shot(page, 'files-drag');
  await session.send('Input.dispatchDragEvent', { type: 'drop', ...drag });
  await reports(page, 'Uploaded /data/embed.html');
  await reports(page, 'browsers was not uploaded. It is a folder.');
  assert.equal(await page.locator('html[data-drop-hint]').count(), 0);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'files-dark');
  await page.keyboard.press('Escape');
  await idle(page, 1);
  await page.getByRole('textbox', { name: 'Terminal 1 input' }).press('Control+z');
  await page.getByRole('region', { name: 'History', exact: true }).waitFor();
  await openFiles(page);
  await reports(page, 'This directory is empty.');
  // An upload in the past starts a new run.
  await upload(page, { 'other.txt': 'x' });
  await reports(page, 'Uploaded /data/other.txt');
  await page.getByRole('region', { name: 'History', exact: true }).waitFor({ state: 'detached' });
  assert.deepEqual(errors, []);
});

test('a phone uploads a file', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: NARROW, hasTouch: true, isMobile: true });
  for (const name of ['Terminal actions', 'Upload and download files']) await page.getByRole('button', { name }).tap();
  await upload(page, { [`${'long-name-'.repeat(8)}.json`]: '{}' });
  await dialog(page).getByRole('button', { name: /^Download long-name/ }).waitFor();
  assert.equal(await dialog(page).evaluate((element) => element.scrollWidth > element.clientWidth), false);
  await shot(page, 'files-phone');
  assert.deepEqual(errors, []);
});

test('a new cluster gets settings and racks; a refusal keeps the form and the lab', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await type(page, 1, 'name=old');
  const form = await newClusterForm(page);
  const create = form.getByRole('button', { name: 'Create', exact: true });
  const settings = form.getByLabel('Broker settings');
  const fill = async (text) => {
    await form.getByLabel('Brokers', { exact: true }).fill('4');
    await form.getByLabel('Racks').fill('east, west');
    await settings.fill(text);
  };
  const wrong = 'num.partitions=five\nretention.ms=1000\n<b>x</b>=1';
  await fill(wrong);
  await create.click();
  for (const cause of ['Invalid value five', 'log.retention.ms', '"<b>x</b>" is not']) await form.getByRole('alert').getByText(cause).waitFor();
  assert.deepEqual([await settings.inputValue(), await form.getByLabel('Brokers', { exact: true }).inputValue()], [wrong, '4']);
  assert.deepEqual(await violations(page), []);
  await shot(page, 'new-cluster');
  await page.keyboard.press('Escape');
  await form.waitFor({ state: 'detached' });
  await type(page, 1, 'echo "$name-lab"');
  await sees(page, 1, 'old-lab');

  await newClusterForm(page);
  await fill('# pasted\nnum.partitions = 5 \n');
  await create.click();
  await hasNode(page, 'broker 4');
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic t; kafka-topics.sh ${SERVER} --describe --topic t`);
  await sees(page, 1, /PartitionCount: 5/);
  await type(page, 2, `kafka-broker-api-versions.sh ${SERVER} | grep rack`);
  await sees(page, 2, /id: 4 rack: west/);
  assert.deepEqual(errors, []);
});
