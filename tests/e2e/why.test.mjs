// Why? A record is lost and a program complains: the page says what led to it, and each cause leads to its moment and its place.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultSummary, selectTerminal } from './controls.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { ONLY_PYTHON, ONLY_WHOLE, looks, open, shot, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, idle, sees, type } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };
const LOOKS = { wide: {}, dark: { colorScheme: 'dark' }, phone: { hasTouch: true } };

/// A record is written that only its leader has, and the leader dies.
async function lose(page) {
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --replica-assignment 1:2:3`);
  await sees(page, 1, 'Created topic tips.');
  await type(page, 1, 'fault link 1 2 cut; fault link 1 3 cut; echo cut off');
  await sees(page, 1, /^cut off$/);
  await type(page, 1, `echo two euros | kafka-console-producer.sh ${SERVER} --topic tips --request-required-acks 1; echo told`);
  await sees(page, 1, /^told$/);
  await type(page, 1, 'fault kill 1');
}

for (const [name, options] of looks(LOOKS, 'phone')) {
  test(`a lost record is traced back to the cut, ${name}`, async (t) => {
    const { page, errors } = await open(t, { path: '#/sandbox', ...options });
    await lose(page);
    if (name === 'phone') await page.setViewportSize(PHONE);
    const lost = page.getByRole('group', { name: 'Counts' }).getByRole('button', { name: '1 lost · Why?' });
    await lost.waitFor();
    await shot(page, `why-offered-${name}`);
    await lost.click();
    const details = page.getByRole('complementary', { name: 'tips: lost' });
    const causes = details.getByRole('listitem');
    await causes.last().getByText('Root cause').waitFor();
    const said = await causes.locator('span').allInnerTexts();
    assert.match(said[0], /Broker [23] was elected leader for tips/i);
    assert.ok(said.some((words) => /Broker 1 was killed/i.test(words)), said.join('\n'));
    assert.match(said.at(-1), /The link from broker 1 to broker [23] was cut/i);
    await shot(page, `why-lost-${name}`);
    assert.deepEqual(await violations(page), []);

    // What would have helped is seen in a second run.
    await details.getByRole('button', { name: 'What-if run with acks=all' }).click();
    await page.getByText('This run lost 1 acknowledged record; the what-if run lost 0').waitFor();
    await shot(page, `why-helped-${name}`);
    await page.getByRole('button', { name: 'Close comparison' }).click();

    // A cause is a moment of the run, and a place in the picture.
    await causes.last().getByRole('button').click();
    await page.getByRole('region', { name: 'History', exact: true }).waitFor();
    await retry(async () => assert.equal(await causes.last().getByRole('button').getAttribute('aria-current'), 'step'));
    await page.locator('.cast [data-meant="broker:1"]').waitFor({ state: name === 'phone' ? 'attached' : 'visible' });
    await shot(page, `why-past-${name}`);
    assert.deepEqual(errors, []);
  });
}

test('a warning in a terminal has its cause, by keyboard too', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --replica-assignment 1:2:3`);
  await sees(page, 1, 'Created topic tips.');
  await type(page, 1, `kafka-console-producer.sh ${SERVER} --topic tips`);
  await type(page, 1, 'one euro');
  await page.locator('.stage').getByText('one euro').first().waitFor();
  await type(page, 2, 'fault kill 1');
  await idle(page, 2);
  await type(page, 1, 'two euros');
  const why = page.getByRole('log', { name: 'Terminal 1 output' }).getByRole('button', { name: 'Why?' });
  await why.last().focus();
  await page.keyboard.press('Enter');
  const details = page.getByRole('complementary', { name: 'Why did this happen?' });
  await details.getByText('Broker 1 was killed').waitFor();
  await shot(page, 'why-warning');
  await page.keyboard.press('Escape');
  await details.waitFor({ state: 'detached' });
  // The page's key presses the first such button in sight.
  await page.locator('.stage').focus();
  await page.keyboard.press('Escape');
  await page.keyboard.press('w');
  await page.getByRole('complementary', { name: /^Why / }).waitFor();
  assert.deepEqual(errors, []);
});

for (const [output, command, line] of [
  ['more warnings', 'kafka-topics.sh --bootstrap-server localhost:9092 --list', /could not be established/],
  ['other lines', 'timeout 2 kafka-topics.sh --bootstrap-server localhost:9092 --list; for n in $(seq 30); do echo tick; sleep 1; done', /^tick$/],
]) {
  test(`the Why button of a warning keeps the focus while ${output} arrive`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: '#/sandbox' });
    await hasBrokers(page);
    await type(page, 1, `fault kill 1; ${command}`);
    const log = page.getByRole('log', { name: 'Terminal 1 output' });
    const lines = log.locator('.terminal-row').filter({ hasText: line });
    await lines.first().waitFor();
    await log.getByRole('button', { name: 'Why?' }).first().focus();
    await lines.nth(await lines.count() + 2).waitFor();
    assert.equal(await log.locator('.ask-why:focus').count(), 1);
    await page.keyboard.press('Enter');
    await page.getByRole('complementary', { name: 'Why did this happen?' }).getByText('Broker 1 was killed').waitFor();
    assert.deepEqual(errors, []);
  });
}

test('a warning without a known cause does not offer Why', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --replica-assignment 2`);
  await sees(page, 1, 'Created topic tips.');
  await type(page, 1, 'kafka-topics.sh --bootstrap-server localhost:1234 --list');
  await sees(page, 1, 'could not be established');
  await type(page, 2, 'fault kill 1; kafka-topics.sh --bootstrap-server localhost:9092 --list');
  const why = (terminal) => page.getByRole('log', { name: `Terminal ${terminal} output` }).getByRole('button', { name: 'Why?' });
  // The later warning has its answer, so the earlier one has been checked too.
  await why(2).first().waitFor();
  await selectTerminal(page, 1);
  await page.getByRole('log', { name: 'Terminal 1 output' }).waitFor();
  assert.equal(await why(1).count(), 0);
  assert.deepEqual(errors, []);
});

for (const [lesson, question, cause, options] of [
  ['connect-errors', 'Why did the task fail?', /That record was produced to posts-0 at offset 1, with the value oops/, ONLY_WHOLE],
  ['streams-late-records', 'Why was a record dropped?', /That window is from 0 s to 10 s, with a grace period of 5 s/, ONLY_WHOLE],
  ['schemas-evolution', 'Why?', /they lack the field currency, which has no default/, ONLY_PYTHON],
]) {
  test(`${lesson} explains its problem`, options, async (t) => {
    const { page, errors } = await open(t, { path: `#/lesson/${lesson}`, viewport: { width: 1366, height: 650 } });
    const why = page.getByRole('button', { name: question, exact: true }).first();
    const found = new Error('the question is offered');
    const before = async ({ offer }) => {
      if (offer === 'next' && await why.waitFor({ timeout: 1500 }).then(() => true, () => false)) throw found;
    };
    await assert.rejects(learn(page, { before }), found);
    await why.click();
    await page.getByRole('complementary', { name: 'Why did this happen?' }).getByText(cause).waitFor();
    await shot(page, `why-${lesson}`);
    assert.deepEqual(errors, []);
  });
}
