// The progress, labs and link in `tests/stored/b91c27ce` open whole. A busy machine may recover a lab from its disks instead of
// replaying it, so these tests check what holds either way. `tests/stored/release_b91c27ce.rs` checks the replays.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { hasVariant, progressOf, run } from './challenge.mjs';
import { faultSummary, mainMenu } from './controls.mjs';
import { firstStep } from './first.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { REVISIONS, editLesson, hasChanged, newVersionButton } from './revisions.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { restore, saved, storedValue } from './stored.mjs';
import { SERVER, hasBrokers, inScrollback, sees, topic } from './terminal.mjs';

useSite();

const sample = (name) => readFile(new URL(`../stored/b91c27ce/${name}`, import.meta.url), 'utf8');
const shows = (page, selector, pattern) => retry(async () => assert.match(await page.locator(selector).innerText(), pattern));
const SAMPLE = JSON.parse(JSON.parse(await sample('page.json')).local_storage['ottla-progress']).lessons;
/** The step, tasks and answers that the lab gets for a lesson. */
const inLab = (page, id) => page.evaluate((id) => {
  const { step, deeds, answers } = JSON.parse(globalThis.ottlaProgress.load()).lessons[id];
  return { step, deeds, answers };
}, id);
const hasRecord = (page, lane, offset) => page.locator(`.stage [data-place~="record:${lane}@${offset}"]`).first().waitFor();

async function restored(t) {
  // Wide enough for every record of two topics side by side.
  const opened = await open(t, { path: 'icon.svg', ready: false, viewport: { width: 2000, height: 700 } });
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
  // A question that was edited since is another question.
  const due = Object.entries({ 'first-records': 'You start a consumer now', offsets: 'How many of the nine orders' })
    .filter(([id]) => REVISIONS[id].questions.includes(0));
  for (const [index, [, question]] of due.entries()) {
    await shows(page, '#review', new RegExp(`^Question ${index + 1} of ${due.length}[^]*${question}`));
    await page.getByRole('button', { name: 'Skip' }).click();
  }
  await shows(page, '#review', due.length > 0 ? /0 of \d correctly/ : /Nothing to review/);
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

test('half-finished lessons have their records and terminals, and their step and answers unless those have changed', async (t) => {
  const { page, errors, url } = await restored(t);
  for (const [id, lane, offset] of [['first-records', 'greetings-0', 2], ['log-between', 'orders-0', 9], ['acks', 'payments-0', 0]]) {
    await page.goto(`${url}#/lesson/${id}`);
    await hasRecord(page, lane, offset);
    if (id === 'first-records') await inScrollback(page, 1, 'how are you');
    await saved(page, id);
    assert.equal(await newVersionButton(page).count(), Number(hasChanged(id)), id);
    const { step, deeds } = hasChanged(id) ? { step: 0, deeds: [] } : SAMPLE[id];
    const answered = REVISIONS[id].questions.map((key, number) => [number, SAMPLE[id].answers[key]]).filter(([, answer]) => answer !== undefined);
    assert.deepEqual(await inLab(page, id), { step, deeds, answers: Object.fromEntries(answered) }, id);
  }
  assert.deepEqual(errors, []);
});

test('a lesson whose steps were merged keeps its old lab and progress, applies none of it, and starts its new version on request', async (t) => {
  const { page, errors, url } = await restored(t);
  const id = 'first-records';
  // The sample is in the fourth step. The lesson's prediction has since joined the step that tests it.
  assert.deepEqual([SAMPLE[id].step, hasChanged(id)], [3, true]);
  await page.goto(`${url}#/lesson/${id}`);
  await newVersionButton(page).waitFor();
  await page.locator('.all-steps').getByRole('heading', { name: 'Start a consumer' }).waitFor();
  assert.equal(await page.locator('.all-steps :is(.choice.is-right, .choice.is-wrong)').count(), 0, 'the old answer is not applied');
  await hasRecord(page, 'greetings-0', 2);
  await saved(page, id);
  assert.deepEqual(await inLab(page, id), { step: 0, deeds: [], answers: {} });
  assert.deepEqual(await progressOf(page, id), SAMPLE[id]);
  await shot(page, 'outdated-lab');

  await newVersionButton(page).click();
  await newVersionButton(page).waitFor({ state: 'detached' });
  await firstStep(page);
  await saved(page, id);
  await page.reload();
  await hasBrokers(page);
  await saved(page, id);
  assert.deepEqual([await newVersionButton(page).count(), await topic(page, 'greetings').getByText('goodbye').count()], [0, 0]);
  assert.deepEqual((await progressOf(page, id)).missed, SAMPLE[id].missed);

  await mainMenu(page, 'Settings');
  const archived = page.getByRole('listitem').filter({ hasText: 'Archived: a new version of the lesson was started' });
  await archived.getByRole('button', { name: 'Open' }).click();
  await newVersionButton(page).waitFor();
  await hasRecord(page, 'greetings-0', 2);

  await page.goto(`${url}review.html`);
  await shows(page, '#review', REVISIONS.offsets.questions.includes(0) ? /^Question 1 of 1[^]*nine orders/ : /Nothing to review/);
  assert.deepEqual(errors, []);
});

test('a lesson whose steps were split and merged shows its old run, and its new version starts without the old faults', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await restored(t);
  const id = 'acks';
  // The sample has cut the leader's links and has answered a prediction that was a step of its own.
  assert.deepEqual([SAMPLE[id].step, SAMPLE[id].answers, hasChanged(id)], [3, { 0: 1 }, true]);
  await page.goto(`${url}#/lesson/${id}`);
  await newVersionButton(page).waitFor();
  await topic(page, 'tips').getByRole('button', { name: 'one euro' }).first().waitFor();
  await inScrollback(page, 3, 'fault link 1 2 cut');
  await saved(page, id);
  assert.deepEqual(await progressOf(page, id), SAMPLE[id]);

  await newVersionButton(page).click();
  await newVersionButton(page).waitFor({ state: 'detached' });
  await page.locator('main.screen[data-step="0"] .dock[data-done="0"]').waitFor();
  // The first step ends when all three replicas have a record.
  await learn(page, { until: 'Produce with acks=all' });
  assert.equal(await faultSummary(page).innerText(), '');
  assert.deepEqual(errors, []);
});

test('an edited challenge starts its new version in the same variant, with its help and result', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await restored(t);
  const id = 'challenge-troubleshooting';
  await editLesson(page, id);
  await page.goto(`${url}#/lesson/${id}`);
  await hasVariant(page, 1);
  await newVersionButton(page).click();
  await newVersionButton(page).waitFor({ state: 'detached' });
  await hasVariant(page, 1);
  await saved(page, id);
  assert.deepEqual(await progressOf(page, id), SAMPLE[id]);
  assert.deepEqual(errors, []);
});

test('the link shows its lesson and the record that only the leader has', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: (await sample('link.txt')).trim() });
  await page.locator('.arrival').waitFor();
  await topic(page, 'tips').getByRole('button', { name: 'two euros' }).first().waitFor();
  assert.deepEqual(errors, []);
});

test('after a recovery from the disks, Connect and the registry restart with their state', ONLY_WHOLE, async (t) => {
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
