// The page keeps to its own policy (the `meta` in index.html): whatever is opened, nothing inline and nothing from outside is wanted.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultsMenu, mainMenu, openTimeline, stepMenu, terminalMenu, viewMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { busy, fakeEngine } from './fake.mjs';
import { ONLY_WHOLE, open, useSite } from './site.mjs';
import { SERVER, hasBrokers, sees, type } from './terminal.mjs';

useSite();

/// Notes what the browser refuses, with the place.
const noted = (page) => page.addInitScript(() => {
  window.refused = [];
  addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI, sourceFile, sample }) => {
    window.refused.push(`${effectiveDirective}: ${blockedURI} ${sourceFile} ${sample}`);
  });
});

test('a walk through the page breaks no rule of its policy', async (t) => {
  const prepare = async (page) => { await noted(page); await fakeEngine(page, busy()); };
  const { page, errors } = await open(t, { prepare });
  await hasBrokers(page);
  const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content');
  assert.ok(!/unsafe-inline|'unsafe-eval'|http|\*/.test(policy), policy);

  await page.getByRole('button', { name: /^X-ray: kafka-topics/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: /CreateTopics v7/ }).click();
  await page.getByText('"orders"').waitFor();
  await page.keyboard.press('Escape');

  // Each button once, and back out of what it opened.
  const pressed = new Set();
  const pressEach = async (buttons, reveal = async () => {}) => {
    for (let at = 0; await reveal(), at < await buttons.count(); at += 1) {
      const name = await buttons.nth(at).evaluate((button) => button.ariaLabel ?? button.innerText);
      if (pressed.has(name) || /^Run in|^Download|^Save/.test(name)) continue;
      pressed.add(name);
      await buttons.nth(at).click({ timeout: 2_000 }).catch(() => {});
      await applied(page);
      await page.keyboard.press('Escape');
    }
  };
  for (const menu of [mainMenu, faultsMenu, terminalMenu, stepMenu, viewMenu]) {
    await pressEach(page.locator('.is-list button:enabled:visible'), () => menu(page));
    await page.keyboard.press('Escape');
  }
  await viewMenu(page, 'Diagram');
  await openTimeline(page);
  await pressEach(page.locator('button:enabled:visible'));
  assert.ok(pressed.size > 40, [...pressed].join(', '));
  assert.deepEqual(await page.evaluate(() => window.refused), []);
  assert.deepEqual(errors, []);
});

test('a cluster at work breaks none either', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', prepare: noted });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic orders --partitions 3 --replication-factor 3`);
  await sees(page, 1, 'Created topic orders.');
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic orders --group billing --from-beginning`);
  await type(page, 1, `seq 100 | kafka-console-producer.sh ${SERVER} --topic orders`);
  await sees(page, 2, '100');
  assert.deepEqual(await page.evaluate(() => window.refused), []);
  assert.deepEqual(errors, []);
});
