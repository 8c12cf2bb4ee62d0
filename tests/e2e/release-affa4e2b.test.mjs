// The drafts, links and addresses in `tests/stored/affa4e2b` open whole. `tests/stored/release_affa4e2b.rs` checks the labs' contents.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { progressOf } from './challenge.mjs';
import { measures } from './experiment.mjs';
import { open, settles, useSite } from './site.mjs';
import { restore, saved } from './stored.mjs';
import { topic } from './terminal.mjs';

useSite();

const sample = async (name) => (await readFile(new URL(`../stored/affa4e2b/${name}`, import.meta.url), 'utf8')).trim();
const stored = JSON.parse(await sample('page.json')).local_storage;
const { lessons } = JSON.parse(stored['ottla-progress']);
const OWN = Object.keys(lessons).find((id) => id.startsWith('own-'));
const TITLE = 'Zoë’s help desk';

test('the drafts, the class and the own lesson open with their progress', async (t) => {
  const { page, errors, url } = await open(t, { path: 'icon.svg', ready: false });
  await restore(page, 'affa4e2b/page.json');
  await page.goto(`${url}write.html`);
  await page.locator('#preview').getByRole('heading', { name: TITLE }).waitFor();
  assert.deepEqual(await page.locator('#drafts option').allInnerTexts(), [TITLE, 'Unfinished']);
  await page.locator('#drafts').selectOption({ label: 'Unfinished' });
  await page.locator('#editor').getByText(':::step Größe').waitFor();

  await page.goto(url + await sample('class-link.txt'));
  await page.getByRole('heading', { name: 'Día uno' }).waitFor();
  assert.deepEqual(await page.locator('.class-lessons li > span').allInnerTexts(), ['Started, 0 of 1 prediction correct', 'Started (started earlier)', 'Not started']);

  await page.goto(url + await sample('own-link.txt'));
  await topic(page, 'tickets').getByRole('button', { name: 'printer on fire' }).first().waitFor();
  await page.getByRole('button', { name: /^Step 3 of/ }).waitFor();
  await saved(page, OWN);
  for (const [id, progress] of Object.entries(lessons)) assert.deepEqual(await progressOf(page, id), progress);
  assert.deepEqual(errors, []);
});

test('the addresses open the experiment and Your system with their values', async (t) => {
  const { page, errors, url } = await open(t, { path: await sample('experiment-link.txt'), ready: false });
  assert.deepEqual(await measures(page), { once: '7', lost: '1', repeated: '0' });
  const address = url + await sample('system-link.txt');
  await page.goto(address);
  await page.locator('[data-key="producer.acks"]').getByText('was 0').waitFor();
  const values = ['[name="producer.acks"]:checked', '[name="consumer.client"]:checked', '[name="producer.rate"]'];
  await settles(page, () => Promise.all(values.map((selector) => page.locator(selector).inputValue())), ['1', 'spring', '3']);
  assert.deepEqual([page.url(), errors], [address, []]);
});
