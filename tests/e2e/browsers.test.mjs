// The site opens in every browser: on a first visit, after a reload, from a shared link, offline and after a deployment.
// CI runs the first test in Firefox and the offline and deployment tests in Chromium.
// `cargo xtask test --all` runs all in those and in WebKitGTK.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { buildOf, hasWaitingUpdate, nextBuild, serveUncached } from './browsers/deployment.mjs';
import { chromium, firefox, webkit } from './browsers/drivers.mjs';
import { eventually, exists, finishLesson, run, textOf, visit, waitFor, waitForOutput, waitUntilCached } from './browsers/tab.mjs';
import { ONLY_RELEASE, ONLY_WHOLE, WHOLE } from './site.mjs';
import { saved, savedToDisks } from './stored.mjs';
import { SERVER } from './terminal.mjs';

const FIRST_LESSON = '#/lesson/first-records';

/** Opens an address and runs a command that needs the brokers, and the engine's lazy chunk for `jq`. */
async function answersAt(tab, url, topic) {
  await visit(tab, url);
  const command = `kafka-topics.sh ${SERVER} --create --topic ${topic} && echo 6 | jq '. * 70707'`;
  await run(tab, command, new RegExp(`Created topic ${topic}\\.\\s+424242`));
  if (url.includes('#/lesson/')) await waitFor(tab, '.step');
  assert.equal(await exists(tab, '[data-failure]'), false);
}

/** Starts a server and a browser, and visits the first lesson. */
async function firstVisit(t, start) {
  const site = await serveUncached(t);
  const tab = await start();
  t.after(tab.close);
  await tab.goto(site.url + FIRST_LESSON);
  await waitFor(tab, 'html[data-engine=running] .step');
  return { site, tab };
}

for (const [name, start] of Object.entries({ chromium, firefox, ...(WHOLE && { webkit }) })) {
  describe(name, () => {
    test(`${name}: the first lesson, a reload and a shared link`, ONLY_WHOLE, async (t) => {
      const { tab } = await firstVisit(t, start);
      await finishLesson(tab);
      await waitForOutput(tab, /goodbye/);
      await tab.click('.top > .menu > button');
      await waitFor(tab, '.is-list');
      await tab.click('.is-list .menu-item:first-child');
      const link = await eventually('the link is shown', async () => /http\S+#\/run\/\S+/.exec(await textOf(tab, '.share-link'))?.[0]);

      await waitUntilCached(tab);
      await saved(tab);
      await tab.reload();
      await waitFor(tab, '.step-end .complete');
      await eventually('the records are back', async () => (await textOf(tab, '.stage')).includes('goodbye'));

      const recipient = await start();
      t.after(recipient.close);
      await recipient.goto(link);
      await waitForOutput(recipient, /goodbye/);
      await eventually('the records are shown', async () => (await textOf(recipient, '.stage')).includes('goodbye'));
    });

    if (name !== 'chromium' && !WHOLE) return;

    test(`${name}: lessons that were never opened work after the server has stopped`, ONLY_RELEASE, async (t) => {
      const { site, tab } = await firstVisit(t, start);
      await waitUntilCached(tab);
      site.close();
      await assert.rejects(fetch(site.url));
      for (const [index, address] of ['#/lesson/rebalance', '#/lesson/zookeeper', 'index.html#/lesson/acks', '#/sandbox'].entries()) {
        await answersAt(tab, site.url + address, `offline-${index}`);
      }
    });

    test(`${name}: the lab works after leaving the page and going back`, ONLY_WHOLE, async (t) => {
      const { tab } = await firstVisit(t, start);
      await waitUntilCached(tab);
      await run(tab, "echo 6 > number; jq '. * 70707' number; jq '. * 111' number", /424242\s+666/);
      await savedToDisks(tab);
      await tab.goto('about:blank');
      await tab.evaluate(() => { setTimeout(() => history.back()); });
      // A page from the back/forward cache is shown for a moment before it reloads.
      await eventually('the page has loaded again', () => tab.evaluate(() => {
        return location.protocol === 'http:' && performance.getEntriesByType('navigation')[0].type !== 'navigate';
      }));
      await run(tab, "jq '. * 10101' number", /60606/);
    });

    test(`${name}: lessons work after a deployment has deleted the cached build's files`, ONLY_WHOLE, async (t) => {
      const { site, tab } = await firstVisit(t, start);
      await waitUntilCached(tab);
      const before = await buildOf(tab);
      site.dir = await nextBuild(t);
      assert.equal((await fetch(before)).status, 404);
      for (const [index, address] of ['#/lesson/rebalance', '#/lesson/transactions'].entries()) {
        await answersAt(tab, site.url + address, `deployed-${index}`);
      }

      // The browser activates the update by itself if it finds no tab open. Otherwise it waits for a Reload button.
      if (await buildOf(tab) === before) {
        await eventually('the update is waiting', () => hasWaitingUpdate(tab));
        await tab.evaluate(() => { globalThis.ottlaReload(); });
        await eventually('the next build is shown', async () => await buildOf(tab) !== before);
      }
      await answersAt(tab, `${site.url}#/lesson/groups`, 'updated');
    });
  });
}
