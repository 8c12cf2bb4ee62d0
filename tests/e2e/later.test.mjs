// The module of each program travels in two parts (`tools/src/split`): what wants the second before it has come waits for it, and then goes on.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstStep } from './first.mjs';
import { WHOLE, built, open, useSite } from './site.mjs';
import { SERVER, sees, type } from './terminal.mjs';

/// More than it takes to type the first lines.
const LATE_MS = 5_000;

useSite();

test('commands are answered while a part of the engine is late', async (t) => {
  const asked = [];
  const prepare = async (page) => page.route(`**/${await built('engine_later.wasm')}`, async (route) => {
    asked.push(route.request().url());
    await new Promise((done) => { setTimeout(done, LATE_MS); });
    await route.continue();
  });
  const { page, errors } = await open(t, { path: '#/sandbox', prepare });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic first`);
  await sees(page, 1, 'Created topic first.');
  await type(page, 1, `seq 6 | awk '{ product = product ? product * $1 : 1 } END { print product }' | jq '. / 16'`);
  await sees(page, 1, '45');
  assert.ok(asked.length > 0);
  assert.deepEqual(errors, []);
});

// Any change can make it call what the lists put off; on a slow line the first answer then takes three times as long.
test('the first step needs no second part, or else `cargo xtask first-calls` is due', { skip: !WHOLE }, async (t) => {
  const { page } = await open(t, { prepare: (page) => page.route('**/*_later-*.wasm', () => {}) });
  await firstStep(page);
});

test('a dialog opens while a part of the window is late', async (t) => {
  let isLate = true;
  const prepare = async (page) => page.route(`**/${await built('window_later.wasm')}`, async (route) => {
    // Only who waits for it gets it.
    if (isLate) await new Promise((done) => { setTimeout(done, LATE_MS); });
    isLate = false;
    await route.continue();
  });
  const { page, errors } = await open(t, { prepare });
  await page.getByRole('button', { name: 'Settings' }).click();
  await page.getByRole('dialog').waitFor();
  assert.equal(isLate, false);
  assert.deepEqual(errors, []);
});
