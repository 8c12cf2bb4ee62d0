// Time in a learner's hands: the line at the bottom, the past, second runs and links, by mouse and by keyboard.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultSummary, mainMenu, openTimeline } from './controls.mjs';
import { applied } from './engine.mjs';
import { busy, busyView, fakeEngine, line, opened, otherRuns } from './fake.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, WIDE, looks, open, settles, shot, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, idle, inScrollback, inputOf, sees, topic, type } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };
const LOOKS = { wide: { viewport: WIDE }, dark: { viewport: WIDE, colorScheme: 'dark' }, phone: { viewport: PHONE, hasTouch: true } };

/// A page whose learner came at 40 s of a run that stands at 83 s.
async function start(t, options = {}) {
  let sent;
  const came = { cluster: { view: { ...busyView(), now_us: 40e6 } } };
  const messages = [opened, came, ...busy().slice(1), line(), otherRuns()];
  const found = await open(t, { prepare: async (page) => { sent = await fakeEngine(page, messages); }, ...options });
  const { page } = found;
  await (await openTimeline(page)).locator('.dot').first().waitFor();
  return { ...found, sent, slider: page.getByRole('slider', { name: 'Timeline position' }), past: page.getByRole('region', { name: 'History', exact: true }) };
}

/// The moments to which the engine was asked to go, in seconds.
const visits = (sent) => sent.filter((message) => message.history?.rewind).map((message) => message.history.rewind.at_us / 1e6);

/** The last message to the engine, apart from the checks that a "Why?" button sends whenever it is drawn. */
const lastRequest = (sent) => sent.findLast((message) => !message.inspect?.check_causes);

/// Nothing makes the document larger than the window.
const isInside = async (page) => assert.deepEqual(await page.evaluate(() => {
  const { scrollWidth, scrollHeight } = document.documentElement;
  return [scrollWidth <= innerWidth, scrollHeight <= innerHeight];
}), [true, true]);

for (const [name, options] of looks(LOOKS, 'dark')) {
  test(`the past is seen in every pane, ${name}`, async (t) => {
    const { page, errors, past } = await start(t, options);
    await shot(page, `time-now-${name}`);
    assert.deepEqual(await violations(page), []);
    for (let times = 0; times < 3; times += 1) {
      await page.getByRole('button', { name: 'Previous event' }).click();
      await applied(page);
      await past.waitFor();
    }
    await past.getByText('22.4 s ago').waitFor();
    await shot(page, `time-past-${name}`);
    assert.deepEqual(await violations(page), []);
    await isInside(page);

    await page.getByRole('button', { name: '2 runs' }).click();
    await page.getByRole('button', { name: /^Open run: .*acks=all/ }).waitFor();
    await shot(page, `time-runs-${name}`);
    assert.deepEqual(await violations(page), []);
    await isInside(page);
    await page.getByRole('button', { name: /^Collapse/ }).click();
    await past.getByRole('button', { name: 'Back to now' }).click();
    await past.waitFor({ state: 'detached' });
    assert.deepEqual(errors, []);
  });

  test(`a run is a link, ${name}`, async (t) => {
    const { page, errors, sent } = await start(t, options);
    await mainMenu(page, 'Share');
    const dialog = page.getByRole('dialog');
    const says = dialog.getByLabel('Message for the recipient');
    await settles(page, () => says.inputValue(), '3 acknowledged records were lost.');
    await says.fill('Look at this.');
    await dialog.getByLabel('Include the lesson').uncheck();
    await dialog.getByText('#/run/').waitFor();
    await retry(() => assert.deepEqual(lastRequest(sent), { history: { share: { says: 'Look at this.', with_lesson: false, at_us: null } } }));
    await shot(page, `time-share-${name}`);
    assert.deepEqual(await violations(page), []);
    await page.keyboard.press('Escape');

    await page.getByRole('button', { name: 'Previous event' }).click();
    await page.evaluate(() => window.engineSays({ history: { linked: { says: 'Somebody lost <b>a tip</b>.', lesson: 'acks' } } }));
    await page.getByRole('heading', { name: 'Somebody lost <b>a tip</b>.' }).waitFor();
    await shot(page, `time-arrival-${name}`);
    assert.deepEqual(await violations(page), []);
    await isInside(page);
    await page.getByRole('button', { name: 'Replay from the start' }).click();
    await page.getByText('You are working in a shared run').waitFor();
    await retry(() => assert.deepEqual(lastRequest(sent), { clock: 'play' }));
    assert.deepEqual(errors, []);
  });
}

test('on a long way into the past one is told so', ONLY_WHOLE, async (t) => {
  const { page, past } = await start(t);
  const going = page.getByText('Replaying the run up to that point');
  await page.evaluate(() => window.engineSays('slow'));
  await page.getByRole('button', { name: 'Previous event' }).click();
  await going.waitFor();
  await shot(page, 'time-going');
  assert.deepEqual(await violations(page), []);
  await isInside(page);
  assert.equal(await past.count(), 0);
  await page.evaluate(() => window.engineSays('there'));
  await past.waitFor();
  await going.waitFor({ state: 'detached' });
});

/// A question of the engine, and later the picture that answers it.
const ask = { history: { question: { asks: 'leader', topic: 'orders', partition: 0, old: 1, answers: [2, 3, null], right: 0, then_us: 95e6 } } };
const later = () => {
  const view = { ...busyView(), now_us: 95e6 };
  view.topics.find(({ name }) => name === 'orders').partitions[0].leader = 2;
  return { cluster: { view } };
};

for (const [name, options] of Object.entries(LOOKS)) {
  test(`at a pause one says what will happen, and sees it, ${name}`, ONLY_WHOLE, async (t) => {
    const { page, errors, sent } = await start(t, options);
    const says = (message) => page.evaluate((message) => window.engineSays(message), message);
    const asks = page.getByRole('button', { name: 'What will happen?' });
    assert.equal(await asks.count(), 0, 'time runs');
    const pause = async () => {
      await says({ cluster: { clock: { playing: false, speed: 1000 } } });
      await asks.waitFor();
    };
    await pause();
    await asks.focus();
    await page.keyboard.press('Enter');
    const question = page.getByRole('region', { name: 'What will happen?' });
    await question.waitFor();
    await retry(() => assert.deepEqual(lastRequest(sent), { history: 'ask_prediction' }));
    await says({ history: { question: null } });
    await question.getByText('Kill or pause a broker').waitFor();
    await shot(page, `time-nothing-${name}`);
    await page.keyboard.press('Escape');
    await question.waitFor({ state: 'detached' });

    await asks.click();
    await says(ask);
    await question.getByText('Which broker will replace broker 1 as the leader of orders-0?').waitFor();
    await shot(page, `time-question-${name}`);
    assert.deepEqual(await violations(page), []);
    await isInside(page);
    const answer = question.getByRole('button', { name: 'broker 3' });
    assert.ok((await answer.boundingBox()).height >= (options.hasTouch ? 44 : 24));
    await page.keyboard.press('Tab');
    await answer.focus();
    await page.keyboard.press('Enter');
    await question.getByText('Your prediction: broker 3.').waitFor();
    await retry(() => assert.deepEqual(lastRequest(sent), { clock: 'play' }));
    await says(later());
    await question.getByText('Not quite.').waitFor();
    await shot(page, `time-answer-${name}`);
    assert.deepEqual(await violations(page), []);
    await isInside(page);
    assert.deepEqual(errors, []);
  });
}

test('the line is dragged, and a mark is gone to by a click', ONLY_WHOLE, async (t) => {
  const { page, sent, slider } = await start(t);
  const box = await slider.boundingBox();
  const y = box.y + box.height / 2;
  const mark = await page.locator('.dot', { has: page.locator('.is-down') }).boundingBox();
  await page.mouse.click(mark.x + 4, y);
  await retry(async () => assert.match(await slider.getAttribute('aria-valuetext'), /Broker 1 was killed$/));
  await settles(page, () => visits(sent).length, 1);
  assert.deepEqual(visits(sent), [60.1]);
  await page.mouse.move(mark.x + 9, y);
  await page.mouse.down();
  await page.mouse.move(box.x + 30, y, { steps: 12 });
  await page.mouse.up();
  await settles(page, () => visits(sent).at(-1) < 42, true);
  assert.ok(visits(sent).every((at, nth, all) => nth === 0 || at <= all[nth - 1]), `${visits(sent)}`);
});

test('all of it by keyboard', ONLY_WHOLE, async (t) => {
  const { page, sent, slider, past } = await start(t);
  const spoken = (wanted) => settles(page, async () => wanted.test(await slider.getAttribute('aria-valuetext')), true);
  await slider.focus();
  await spoken(/^Now\. The link from broker 1 to broker 2 was healed$/);
  await slider.press('ArrowLeft');
  await applied(page);
  await slider.press('ArrowLeft');
  await spoken(/^08:59:57\. 1 acknowledged record was lost from tips$/);
  await slider.press('ArrowRight');
  await spoken(/The link from broker 1 to broker 2 was healed$/);
  await slider.press('Home');
  await spoken(/Start of the run$/);
  await slider.press('End');
  await past.waitFor({ state: 'detached' });

  // At an idle prompt Ctrl-Z takes back what was done last: it stands there again.
  const input = await inputOf(page, 2);
  await input.press('Control+z');
  await past.getByText('Undone').waitFor();
  await settles(page, () => input.inputValue(), 'fault kill 1');
  await input.press('Escape');
  await input.press('Tab');
  // What is done there begins a second run.
  await input.fill('fault pause 1');
  await input.press('Enter');
  await page.getByText('Your action started a new run from this point.').waitFor();
  await past.waitFor({ state: 'detached' });
  await retry(() => assert.ok(sent.some((message) => message.input?.apply?.type?.text === 'fault pause 1')));
});

test('letters of the page open the timeline; Escape closes it', ONLY_WHOLE, async (t) => {
  const { page } = await start(t);
  const runs = page.getByRole('region', { name: 'History and runs' });
  await page.locator('.stage').focus();
  await page.keyboard.press('Escape');
  await page.keyboard.press('h');
  await runs.waitFor();
  await page.keyboard.press('Escape');
  await runs.waitFor({ state: 'detached' });
});

test('a broker is killed, which is taken back; both runs are kept, and one is sent to somebody', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  const past = page.getByRole('region', { name: 'History', exact: true });
  const record = (page) => topic(page, 'tips').getByRole('button', { name: 'one euro' });
  const isDown = (page, wanted) => settles(page, () => faultSummary(page).getByText('Broker 1 down').count(), wanted);
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --partitions 1 --replication-factor 3`);
  await sees(page, 1, 'Created topic tips');
  await type(page, 1, `kafka-console-producer.sh ${SERVER} --topic tips`);
  await page.locator('.stage .program').first().waitFor();
  await type(page, 1, 'one euro');
  await record(page).waitFor();
  await type(page, 2, 'fault kill 1');
  await isDown(page, 1);
  await idle(page, 2);

  // Before the record was typed there is none, and the program waits for it.
  await openTimeline(page);
  await page.getByRole('button', { name: 'Previous event' }).click();
  await past.waitFor();
  await applied(page);
  while (await record(page).count() > 0) {
    await page.getByRole('button', { name: 'Previous event' }).click();
    await applied(page);
  }
  await isDown(page, 0);
  await past.getByRole('button', { name: 'Back to now' }).click();
  await record(page).waitFor();
  await isDown(page, 1);

  const input = await inputOf(page, 2);
  await input.press('Control+z');
  await settles(page, () => input.inputValue(), 'fault kill 1');
  await isDown(page, 0);
  await input.fill('fault pause 3');
  await input.press('Enter');
  await sees(page, 2, 'broker 3: paused');
  await page.getByRole('button', { name: '2 runs' }).click();
  await page.getByRole('button', { name: 'Open run: fault kill 1' }).click();
  await isDown(page, 1);
  await page.getByRole('button', { name: 'Open run: fault pause 3' }).waitFor();

  await mainMenu(page, 'Share');
  const link = await page.locator('.share-link', { hasText: '#/run/' }).innerText();
  // A running cluster would compete with the replay for the processor.
  await page.close();
  const { page: other, errors: others } = await open(t, { path: link.slice(link.indexOf('#')) });
  await other.getByText('Shared run ·').waitFor();
  await isDown(other, 1);
  await inScrollback(other, 1, 'one euro');
  await other.getByRole('button', { name: 'Replay from the start' }).click();
  await record(other).waitFor({ state: 'detached' });
  await record(other).waitFor();
  await other.getByRole('button', { name: 'Back to my lab' }).click();
  await topic(other, 'tips').waitFor({ state: 'detached' });
  assert.deepEqual([...errors, ...others], []);
});
