// Ten runs that were sent (`tests/links.rs`) open in a fresh browser as their senders saw them.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gunzipSync, gzipSync } from 'node:zlib';
import { faultSummary, mainMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { SERVER, sees, type } from './terminal.mjs';

useSite();

const runs = JSON.parse(await readFile(new URL('../links/ten.json', import.meta.url), 'utf8'));

test('ten runs open at their moments', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: `#/run/${runs[0].link}` });
  const stage = page.locator('.stage');
  for (const { name, link, says, sees } of runs) {
    await t.test(name, async () => {
      await page.evaluate((hash) => { location.hash = hash; }, `#/run/${link}`);
      await page.getByRole('heading', { name: says, exact: true }).waitFor();
      // The lab before it is gone once its own brokers and topics are seen.
      const down = async () => (await faultSummary(page).innerText()).match(/\d+ (down|no power)/g)?.length ?? 0;
      for (const topic of sees.topics) await stage.getByRole('heading', { name: topic }).first().waitFor();
      for (const record of sees.records) await stage.getByText(record, { exact: true }).first().waitFor();
      await settles(page, down, sees.down.length);
    });
  }
  assert.deepEqual(errors, []);
});

test('a new link is reported only if its replay differs', async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic orders`);
  await sees(page, 1, 'Created topic orders.');
  await mainMenu(page, 'Share');
  const [, packed] = /#\/run\/1\.(\S+)/.exec(await page.locator('.share-link', { hasText: '#/run/' }).textContent());
  const recorded = gunzipSync(Buffer.from(packed, 'base64url')).toString();
  // A running cluster would compete with the replays for the processor.
  await page.close();
  for (const [text, notices] of [[recorded, 0], [recorded.replaceAll(/"seed":\d+/g, '"seed":987'), 1]]) {
    const { page: recipient } = await open(t, { path: `#/run/1.${gzipSync(text).toString('base64url')}` });
    await recipient.getByRole('log').getByText('--create').waitFor();
    await applied(recipient);
    assert.equal(await recipient.locator('.notice', { hasText: 'This replay differs' }).count(), notices);
    await shot(recipient, `link-notices-${notices}`);
  }
});
