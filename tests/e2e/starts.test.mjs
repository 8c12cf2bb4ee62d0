// The sandbox's starting points. `src/cluster/lab/tests/starts.rs` tests their commands and their things to try.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepMenu } from './controls.mjs';
import { acknowledged, advance } from './engine.mjs';
import { shows } from './scene.mjs';
import { ONLY_WHOLE, looks, open, shot, useSite, violations } from './site.mjs';
import { hasBrokers, idle, reopen, type } from './terminal.mjs';

useSite();

const SANDBOX = { path: '#/sandbox', viewport: { width: 1366, height: 650 } };
/** The last terminal of each starting point, and what its diagram shows. */
const PROMISES = {
  'Consumer group': [4, /billing/],
  Replication: [3, /leader.*follower.*follower/i],
  'Kafka Streams': [4, /kafka.*\d/],
  'Kafka Connect': [4, /2 tasks running/],
  'Schema Registry': [4, /orders-avro-value/],
  Security: [3, /User:bob/],
};

const cards = (page) => page.getByRole('radiogroup', { name: 'Starting point' });
const ideas = (page, title) => page.getByRole('heading', { name: `${title}: things to try` });

for (const [title, [last, promise]] of looks(PROMISES, 'Consumer group')) {
  test(`${title} runs, and is still the starting point after a reload`, async (t) => {
    const { page, errors, url } = await open(t, SANDBOX);
    await cards(page).getByRole('radio', { name: title }).check();
    await ideas(page, title).waitFor();
    await page.getByRole('button', { name: `Start: ${title}` }).click();
    await page.locator(`#terminal-${last - 1}[data-state=busy]`).waitFor({ state: 'attached' });
    await advance(page, 8_000);
    await shows(page, '> *', promise);
    await idle(page, 1);
    await shot(page, `start-${title.toLowerCase().replace(' ', '-')}`);

    // On a busy machine, the storage never catches up with a running producer.
    await page.locator('.toolbar').getByRole('button', { name: 'Pause', exact: true }).click();
    await acknowledged(page, 'saved');
    page.on('dialog', (dialog) => dialog.accept());
    await reopen(page, url);
    await ideas(page, title).waitFor();
    assert.equal(await cards(page).count(), 0);
    assert.deepEqual(errors, []);
  });
}

test('the cards are offered until a command is typed, and again after a reset', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, SANDBOX);
  await hasBrokers(page);
  await cards(page).getByRole('radio', { name: 'Consumer group' }).press('ArrowRight');
  await ideas(page, 'Replication').waitFor();
  assert.deepEqual(await violations(page), []);
  await acknowledged(page, 'saved');
  await reopen(page, url);
  await cards(page).waitFor();

  await type(page, 1, 'ls');
  await cards(page).waitFor({ state: 'detached' });
  await acknowledged(page, 'saved');
  await reopen(page, url);
  await idle(page, 1);
  assert.equal(await cards(page).count(), 0);

  await stepMenu(page, 'Reset sandbox');
  await page.getByRole('dialog').getByRole('button', { name: /^Reset/ }).click();
  await cards(page).waitFor();
  assert.deepEqual(errors, []);
});
