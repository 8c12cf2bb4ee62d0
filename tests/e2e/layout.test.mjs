// What is drawn follows the layout and the moment that is shown, also while time is paused.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mainMenu, terminalMenu } from './controls.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { SERVER, hasBrokers, inputOf, output, sees, topic, type } from './terminal.mjs';

useSite();

/// Whether in each diagram an arrow starts at the bottom centre of the producer.
const arrowsFit = (page) => page.locator('.stage').evaluateAll((stages) => stages.every((stage) => {
  const layer = stage.querySelector('.ways').getBoundingClientRect();
  const producer = stage.querySelector('.is-writer')?.getBoundingClientRect();
  const starts = [...stage.querySelectorAll('.ways path')].map((path) => path.getPointAtLength(0));
  return Boolean(producer) && starts.some(({ x, y }) => Math.hypot(layer.left + x - producer.left - producer.width / 2, layer.top + y - producer.bottom) < 3);
}));

test('arrows follow a side panel and a hidden pane, and X-ray buttons survive a rewind', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --partitions 1 --replication-factor 3`);
  await sees(page, 1, 'Created topic tips.');
  await type(page, 1, `kafka-console-producer.sh ${SERVER} --topic tips`);
  await type(page, 1, 'one euro');
  const record = topic(page, 'tips').getByRole('button', { name: 'one euro' }).first();
  await record.waitFor();
  const xrays = () => output(page, 1).getByRole('button').count();
  await retry(async () => assert.ok(await xrays() >= 2));
  const before = await xrays();
  await type(page, 1, 'two euros');
  await topic(page, 'tips').getByRole('button', { name: 'two euros' }).first().waitFor();

  // Undo shows the moment before the last line, and time is paused there.
  await (await inputOf(page, 2)).press('Control+z');
  await page.locator('.screen.is-past').waitFor();
  await inputOf(page, 1);
  await settles(page, xrays, before);
  await settles(page, () => arrowsFit(page), true);
  const width = () => page.locator('.stage').evaluate((stage) => stage.clientWidth);
  const wide = await width();
  await record.click();
  await settles(page, async () => await width() < wide, true);
  await settles(page, () => arrowsFit(page), true);
  await shot(page, 'layout-panel');
  await page.keyboard.press('Escape');

  await terminalMenu(page, 'Maximize the terminals');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.stage').waitFor({ state: 'hidden' });
  await page.getByRole('button', { name: 'Show all panes' }).click();
  await page.locator('.stage').waitFor();
  await settles(page, () => arrowsFit(page), true);
  assert.deepEqual(errors, []);
});

test('the buttons that open a file look like the other buttons', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  await mainMenu(page, 'Settings');
  const pickers = page.getByRole('dialog').locator('label.button:has(input[type=file])');
  await settles(page, () => pickers.count(), 3);
  const shapes = (buttons) => buttons.evaluateAll((all) => [...new Set(all.map((button) => getComputedStyle(button).borderRadius))]);
  assert.deepEqual(await shapes(pickers), await shapes(page.getByRole('dialog').locator('button.button').last()));
  await shot(page, 'layout-settings');
});
