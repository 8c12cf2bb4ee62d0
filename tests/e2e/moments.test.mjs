// A step's events play as moments, which the learner can step through, replay and skip.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, predict } from './controls.mjs';
import { applied } from './engine.mjs';
import { learn } from './learner.mjs';
import { produceDuringPause, showMoment, visitMoments } from './moments.mjs';
import { choose } from './selection.mjs';
import { ONLY_WHOLE, open, settles, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { sees, type } from './terminal.mjs';

useSite();

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const messages = (page) => page.locator('.stage .message').allTextContents();
const caption = (page) => page.locator('.moment-caption[aria-live]').innerText();

test('with reduced motion the moments are stills, and the result waits for the last one', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/isr', reducedMotion: 'reduce', ...LAPTOP });
  await produceDuringPause(page);
  assert.equal(await page.locator('.message').first().evaluate((message) => message.getAnimations().length), 0);
  // Each broker's heartbeat may come while the producer lingers, or after its request.
  const first = await messages(page);
  await page.getByRole('button', { name: 'Next moment' }).press('Enter');
  await settles(page, async () => new Set([...first, ...await messages(page)]), new Set(['Heartbeat', 'Producecoffee']));
  assert.match(await page.locator('.timer.is-stalled').innerText(), /s left\s+broker 3/);
  await page.keyboard.press('ArrowRight');
  await page.locator('.timer.is-expired').waitFor();
  assert.match(await caption(page), /fences broker 3/);
  assert.doesNotMatch(await page.locator('.step').innerText(), /no longer in the ISR|As you predicted/);
  assert.deepEqual(await violations(page), []);

  const waiting = page.locator('.sentence', { hasText: 'is waiting, because broker 3 is in the ISR' });
  await waiting.waitFor();
  await page.keyboard.press('ArrowRight');
  await waiting.waitFor({ state: 'detached' });

  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await page.locator('.timer.is-expired').waitFor({ state: 'detached' });
  assert.equal(await page.locator('.past, .timeline').count(), 0);
  await dockButton(page, 'Skip to the result').click();
  await page.locator('.guess', { hasText: 'As you predicted' }).waitFor();

  await saved(page, 'isr');
  await page.reload();
  await showMoment(page, 5);
  await settles(page, () => messages(page), ['Ack · offset 1']);
  await page.keyboard.press('Escape');
  await dockButton(page, /^Next/).waitFor();
  assert.deepEqual(errors, []);
});

test('moments play by themselves with the terminal, and typing does not wait for them', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/at-most-once', ...LAPTOP });
  await learn(page, { until: 'Charge the missing orders' });
  await page.locator('#dock-blank').fill('2');
  await dockButton(page, /^Run/).click();
  await page.locator('[data-server="coordinator"]').waitFor();
  await dockButton(page, /order-processor/).click();
  await page.locator('.moments[data-moment="2"]').waitFor();
  await showMoment(page, 2);
  await applied(page);
  assert.doesNotMatch(await page.locator('.terminal.is-current').innerText(), /booked/);
  await type(page, 3, 'sleep 0.1; echo $((6 * 7))-typed');
  await sees(page, 3, /42-typed/);
  await dockButton(page, /^Next/).waitFor();

  await page.getByRole('button', { name: 'Replay the moments' }).click();
  await page.locator('.message', { hasText: 'Charge' }).waitFor();
  await dockButton(page, /^Next/).waitFor();
  assert.deepEqual(errors, []);
});

test('each partition is tied to its member, except while it is revoked', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/rebalance', reducedMotion: 'reduce', ...LAPTOP });
  const ties = () => page.locator('.tie').evaluateAll((all) => all.map((tie) => tie.classList[1]).sort());
  await settles(page, ties, ['hue-0', 'hue-0', 'hue-1']);
  await choose(page, /^Consumer C/, 'Start in the group eager');
  await showMoment(page, 1);
  const count = await page.locator('.moment-number').count();
  await showMoment(page, count - 2);
  await settles(page, ties, []);
  await page.locator('.is-held .message').first().waitFor();
  assert.equal(await page.locator('.lane', { hasText: 'no consumer' }).count(), 3);
  assert.deepEqual(await violations(page), []);
  await showMoment(page, count);
  await settles(page, ties, ['hue-0', 'hue-1', 'hue-2']);
  assert.deepEqual(errors, []);
});

test('removed records leave gaps in their segment, and keys keep their colours after a reload', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/compaction', ...LAPTOP });
  await learn(page, { until: 'Count the records of each key' });
  const segments = () => page.locator('.bracketed').evaluateAll((all) => all.map((segment) => (
    [...segment.querySelectorAll('.record')].map((record) => record.classList[1]).join(' '))));
  const expected = ['is-removed is-removed key-6 is-removed key-5 is-removed key-3', 'key-3'];
  await settles(page, segments, expected);
  assert.deepEqual(await violations(page), []);
  await saved(page, 'compaction');
  await page.reload();
  await settles(page, segments, expected);
  assert.deepEqual(errors, []);
});

test('a batch is drawn in its producer, and then in the log', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/batching', reducedMotion: 'reduce', ...LAPTOP });
  await learn(page, { until: 'Increase linger.ms' });
  await predict(page, 'About 5');
  await page.locator('#dock-button').click();
  await dockButton(page, /^Stop the running program/).click();
  await showMoment(page, 2);
  const count = await page.locator('.batching .batch-tiles i').count();
  assert.ok(count === 20 || count === 21, String(count));
  await showMoment(page, 3);
  assert.equal(await page.locator('.bracketed.is-new i').count(), count);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('the partitions of a topic share an offset axis in the sandbox', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox', ...LAPTOP });
  const kcat = 'kcat -b localhost:9092 -P -t t -p';
  await type(page, 1, `kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 2; seq 4 | ${kcat} 0; seq 100000 100002 | ${kcat} 1`);
  const tiles = page.locator('.log [data-offset="2"]');
  await settles(page, () => tiles.count(), 2);
  const [first, second] = await tiles.evaluateAll((all) => all.map((tile) => Math.round(tile.getBoundingClientRect().left)));
  assert.equal(first, second);
});

test('a command has an outline, and a refusal shows its rule where it was decided', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/security-tls', reducedMotion: 'reduce', ...LAPTOP });
  await learn(page, { until: 'Connect to a second listener' });
  await page.getByText('Show the command\'s outline').click();
  assert.match(await page.locator('.dock-outline code').innerText(), /kafka-topics.sh --bootstrap-server localhost:9094 --command-config CONFIG/);
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:9094 --command-config client.properties --list');
  await page.locator('.deciding-rule.is-above p', { hasText: 'kafka.example' }).waitFor();
  const [frame, check] = await Promise.all(['.deciding-rule i', '[data-place~="check:tls"]'].map((part) => page.locator(part).last().boundingBox()));
  assert.ok(Math.abs(frame.x - check.x) < 6 && Math.abs(frame.y - check.y) < 6);
  assert.deepEqual([...await violations(page), ...errors], []);
});

test('a line of input that is typed in a consumer\'s terminal goes to the producer', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/first-records', ...LAPTOP });
  await learn(page, { until: 'Produce one more record' });
  await type(page, 3, 'anyone home');
  await page.locator('.sentence', { hasText: 'Both consumers received the new record' }).waitFor();
});

test('a rule does not cover the response that it explains', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/immutable', reducedMotion: 'reduce', ...LAPTOP });
  let count = 0;
  const check = async () => {
    const rule = page.locator('.deciding-rule p', { hasText: 'auto.offset.reset' });
    if (await rule.count() === 0) return;
    count += 1;
    await settles(page, async () => {
      const [text, label] = await Promise.all([rule, page.locator('.stage .message')].map((part) => part.boundingBox()));
      return text.y >= label.y + label.height;
    }, true);
  };
  await learn(page, { before: ({ offer }) => offer === 'next' && visitMoments(page, check) });
  assert.ok(count > 0);
});
