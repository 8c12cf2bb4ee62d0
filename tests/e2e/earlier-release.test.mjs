// The progress, labs and link in `tests/stored/b91c27ce` open whole. A busy machine may recover a lab from its disks instead of
// replaying it, so these tests check what holds either way. `tests/stored_2/b91c27ce.rs` checks the replays.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { hasVariant, progressOf, run } from './challenge.mjs';
import { retry } from './retry.mjs';
import { open, settles, useSite } from './site.mjs';
import { restore, saved, storedValue } from './stored.mjs';
import { SERVER, hasBrokers, inScrollback, sees, topic } from './terminal.mjs';

useSite();

const sample = (name) => readFile(new URL(`../stored/b91c27ce/${name}`, import.meta.url), 'utf8');
const shows = (page, selector, pattern) => retry(async () => assert.match(await page.locator(selector).innerText(), pattern));
const hasOpenStep = (page, name) => page.locator('.step.is-open h3', { hasText: name }).waitFor();
const hasRecord = (page, lane, offset) => page.locator(`.stage [data-place~="record:${lane}@${offset}"]`).first().waitFor();

async function restored(t) {
  const opened = await open(t, { path: 'icon.svg', ready: false });
  await restore(opened.page, 'b91c27ce/page.json');
  return opened;
}

test('the progress has its completed lesson, challenge results and questions to review', async (t) => {
  const { page, errors, url } = await restored(t);
  await page.goto(url);
  await page.locator('#course [data-lesson=offsets].is-done').waitFor({ state: 'attached' });
  const results = { producers: /Solved$/, topics: /Solved with hints$/, troubleshooting: /Solution shown$/ };
  for (const [id, result] of Object.entries(results)) {
    await retry(async () => assert.match(await page.locator(`#course [data-lesson=challenge-${id}]`).textContent(), result));
  }

  await page.goto(`${url}review.html`);
  await shows(page, '#review', /^Question 1 of 2[^]*You start a consumer now/);
  await page.getByRole('button', { name: 'Skip' }).click();
  await shows(page, '#review', /^Question 2 of 2[^]*How many of the nine orders/);
  assert.deepEqual(errors, []);
});

test('challenges open in their variant, with their help and result', async (t) => {
  const { page, errors, url } = await restored(t);
  for (const [id, variant, verdict, help] of [
    ['challenge-producers', 2, 'Solved', undefined],
    ['challenge-topics', 1, 'Solved with hints', { 1: { hints: 2, solution: false } }],
    ['challenge-troubleshooting', 1, 'Solution shown', { 1: { hints: 3, solution: true } }],
  ]) {
    await page.goto(`${url}#/lesson/${id}`);
    await hasVariant(page, variant);
    await settles(page, () => page.locator('#verdict h3').textContent(), verdict);
    await saved(page, id);
    assert.deepEqual((await progressOf(page, id)).help, help);
  }
  assert.deepEqual(errors, []);
});

/** Expands the finished step that has the lesson's first prediction, and returns the answer that is marked as the learner's. */
async function chosenAnswer(page) {
  await page.locator('.step.is-done .step-toggle', { hasText: 'Predict' }).click();
  const prediction = page.locator('.step.is-done .predict');
  return prediction.locator('.choice:has(.icon) > span').first().innerText();
}

test('half-finished lessons open at their step, with their answers, records and terminals', async (t) => {
  const { page, errors, url } = await restored(t);
  await page.goto(`${url}#/lesson/first-records`);
  await hasOpenStep(page, 'Start two consumers');
  await settles(page, () => page.locator('.step.is-open .deed-done').count(), 1);
  await hasRecord(page, 'greetings-0', 2);
  await inScrollback(page, 1, 'how are you');
  assert.equal(await chosenAnswer(page), 'The three records');

  await page.goto(`${url}#/lesson/log-between`);
  await hasOpenStep(page, 'Predict what a new consumer requires');
  await hasRecord(page, 'orders-0', 9);
  await settles(page, () => page.locator('.step.is-open .answer').count(), 3);

  await page.goto(`${url}#/lesson/acks`);
  await hasOpenStep(page, 'Kill the leader');
  await hasRecord(page, 'payments-0', 0);
  assert.equal(await chosenAnswer(page), 'The tip is lost and the payment survives');
  assert.deepEqual(errors, []);
});

test('the link shows its lesson and the record that only the leader has', async (t) => {
  const { page, errors } = await open(t, { path: (await sample('link.txt')).trim() });
  await page.locator('.arrival').waitFor();
  await topic(page, 'tips').getByRole('button', { name: 'two euros' }).first().waitFor();
  assert.deepEqual(errors, []);
});

test('after a recovery from the disks, Connect and the registry restart with their state', async (t) => {
  const { page, errors, url } = await restored(t);
  await storedValue(page, 'resume:sandbox', (await storedValue(page, 'resume:sandbox')).replace(/"history_hash":\d+/, '"history_hash":1'));
  await page.goto(`${url}#/sandbox`);
  await page.locator('.notice', { hasText: 'saved disks' }).waitFor();
  await hasBrokers(page);
  const prints = async (command, output) => {
    // A response of `curl` has no line end.
    await run(page, [`${command}; echo`]);
    await sees(page, 1, output);
  };
  await prints('schema-registry-start -daemon config/schema-registry.properties; until curl -sf localhost:8081/subjects; do sleep 1; done',
    '["lines-value","orders-value"]');
  await prints(`kafka-avro-console-consumer ${SERVER} --topic orders --from-beginning --max-messages 3`,
    '{"id":1,"item":"lamp"}\n{"id":2,"item":"café table"}\n{"id":3,"item":"chair","note":"gift"}');
  await prints('connect-distributed.sh -daemon worker.properties; until curl -sf localhost:8083/connectors/lines-in/config; do sleep 1; done',
    '"file":"lines.txt"');
  await prints(`echo four >> lines.txt; kafka-avro-console-consumer ${SERVER} --topic lines --from-beginning --max-messages 4`,
    '"one"\n"two"\n"three"\n"four"');
  assert.deepEqual(errors, []);
});
