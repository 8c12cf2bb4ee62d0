// What a reload keeps: a long replay can be watched or skipped, a recovery offers the programs, and scenes and checks stay.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { check, hasVariant, resultsOf } from './challenge.mjs';
import { mainMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { press, shows } from './scene.mjs';
import { ONLY_WHOLE, open, shot, useSite, violations } from './site.mjs';
import { saved, savedToDisks, storedValue } from './stored.mjs';
import { SERVER, idle, sees, type } from './terminal.mjs';

useSite();

const LAPTOP = { width: 1366, height: 650 };
const FIVE_DAYS_US = 5 * 24 * 3600 * 1e6;
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Leaves the page, changes a lab's resume point, and returns. */
async function reloadWith(page, url, lab, change) {
  const address = page.url();
  await savedToDisks(page);
  await page.goto(`${url}icon.svg`);
  await storedValue(page, `resume:${lab}`, change(await storedValue(page, `resume:${lab}`)));
  await page.goto(address);
}

test('a long replay shows its progress, and after Skip the programs start again', async (t) => {
  const { page, errors, url } = await open(t, { path: '#/sandbox', viewport: LAPTOP });
  const consume = `kafka-console-consumer.sh ${SERVER} --topic crates --partition 0 --offset earliest`;
  await type(page, 2, `echo $((6 * 7))-lamps | kafka-console-producer.sh ${SERVER} --topic crates; echo kept > notes.txt`);
  await advance(page, 3_000);
  await type(page, 1, consume);
  await sees(page, 1, '42-lamps');
  await reloadWith(page, url, 'sandbox', (point) => point.replace(/"now_us":(\d+)/, (_, us) => `"now_us":${Number(us) + FIVE_DAYS_US}`));
  await page.getByRole('progressbar', { name: 'Restoring your lab' }).waitFor();
  await shot(page, 'reload-replaying');
  await button(page, 'Skip').click();
  await page.locator('.notice', { hasText: consume }).waitFor();
  assert.deepEqual([await page.locator('.replay-bar').count(), await violations(page)], [0, []]);
  await shot(page, 'reload-skipped');
  await button(page, 'Start them again').click();
  await type(page, 2, `echo $(cat notes.txt)-desks | kafka-console-producer.sh ${SERVER} --topic crates`);
  await sees(page, 1, 'kept-desks');
  assert.deepEqual([await page.locator('.notice').count(), errors], [0, []]);
});

test('a killed worker and its Restart button survive a reload and appear in a link', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: LAPTOP });
  await type(page, 1, 'connect-distributed.sh config/connect-distributed.properties');
  await advance(page, 8_000);
  await press(page, 'Kill Worker 8083');
  await idle(page, 1);
  await saved(page);
  await page.reload();
  await button(page, 'Restart Worker 8083').waitFor();
  await shot(page, 'reload-killed-worker');
  await mainMenu(page, 'Share');
  const link = await page.locator('.share-link', { hasText: '#/run/' }).textContent();
  const other = await open(t, { path: link.slice(link.indexOf('#')), viewport: LAPTOP });
  await press(other.page, 'Restart Worker 8083');
  await advance(other.page, 8_000);
  await shows(other.page, '.instances', /Kill/);
  assert.deepEqual([errors, other.errors], [[], []]);
});

test('check results survive a reload, and the restart of an interrupted incident keeps the files', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '#/lesson/challenge-consumers', viewport: LAPTOP });
  await hasVariant(page, 1);
  await type(page, 1, 'echo $((6 * 7))-lag > notes.txt');
  const headline = await check(page);
  await saved(page);
  await page.reload();
  await resultsOf(page).getByText(headline).waitFor();
  await shot(page, 'reload-check-results');
  await reloadWith(page, url, 'challenge-consumers', (point) => point.replace(/"history_hash":\d+/, '"history_hash":1'));
  await page.locator('.brief > footer').getByText('/previous').waitFor();
  await shot(page, 'reload-interrupted');
  await page.locator('.brief > footer').getByRole('button', { name: 'Restart challenge' }).click();
  await button(page, 'Check my solution').waitFor();
  await type(page, 1, 'cat previous/notes.txt');
  await sees(page, 1, '42-lag');
  assert.deepEqual(errors, []);
});
