// The lesson screen: navigation, commands, tables, glossary terms, the summary and the diagram's labels.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, stepMenu, viewMenu } from './controls.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, output, sees, topic, type } from './terminal.mjs';

useSite();

const LAPTOP = { width: 1280, height: 720 };
const PHONE = { width: 390, height: 844 };

/// Whether the text of an element, up to the end of `until` if given, is in the window and not scrolled out of any ancestor.
const isInView = (locator, until) => locator.evaluate((element, until) => {
  const range = document.createRange();
  range.selectNodeContents(element);
  const last = until && [...element.childNodes].find((child) => child.textContent.includes(until));
  if (until) range.setEnd(last, last.textContent.indexOf(until) + until.length);
  const box = range.getBoundingClientRect();
  const frames = [new DOMRect(0, 0, innerWidth, innerHeight)];
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow !== 'visible') frames.push(parent.getBoundingClientRect());
  }
  const contains = (frame) => box.left >= frame.left - 1 && box.right <= frame.right + 1 && box.top >= frame.top - 1 && box.bottom <= frame.bottom + 1;
  return box.width > 0 && frames.every(contains);
}, until);

/// The number of lines on which each match of `patterns` in an element's text is drawn, whatever the markup is.
const lineCounts = (locator, ...patterns) => locator.evaluate((element, sources) => {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const tops = [];
  while (walker.nextNode()) {
    for (let at = 0; at < walker.currentNode.length; at += 1) {
      const range = document.createRange();
      range.setStart(walker.currentNode, at);
      range.setEnd(walker.currentNode, at + 1);
      tops.push(Math.round(range.getBoundingClientRect().top));
    }
  }
  const matches = sources.flatMap((source) => [...element.textContent.matchAll(new RegExp(source, 'g'))]);
  return matches.map((match) => new Set(tops.slice(match.index, match.index + match[0].length)).size);
}, patterns.map((pattern) => pattern.source));

const openReference = (page) => page.getByText('Settings, commands and documentation').click();
const legend = async (page) => (await page.locator('.legend li').filter({ visible: true }).allInnerTexts()).join(', ');

const breadcrumb = (page) => page.getByRole('navigation', { name: 'Breadcrumb' });
const isOpen = (page, title) => breadcrumb(page).getByRole('button', { name: title }).waitFor();

/// Follows the link to the previous or the next lesson, which is in the list of lessons.
async function goToNeighbour(page, direction, title) {
  await breadcrumb(page).getByRole('button').click();
  await page.getByRole('dialog').getByRole('link', { name: `${direction} lesson: ${title}` }).click();
  await isOpen(page, title);
}

test('the header names the chapter and leads to the neighbouring lessons on the path', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/acks' });
  await retry(async () => assert.match(await breadcrumb(page).innerText(), /^Producers\s+Acks: 0, 1 and all/));
  await goToNeighbour(page, 'Next', 'min.insync.replicas');
  await goToNeighbour(page, 'Previous', 'Acks');
  assert.deepEqual(errors, []);
});

test('a lesson that is on two paths follows the one that was chosen', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '', ready: false });
  const card = page.locator('[data-path=operator]');
  await card.locator('.home-required summary').click();
  await card.locator('[href="#/lesson/heartbeats"]').click();
  await goToNeighbour(page, 'Previous', 'Consumer lag');
  await page.reload();
  await breadcrumb(page).getByRole('button').click();
  // On the Developer path, the previous lesson is `python-commit`.
  assert.equal(await page.getByRole('link', { name: /^Previous lesson/ }).getAttribute('href'), '#/lesson/start-by-hand');
  assert.deepEqual(errors, []);
});

test('on a phone, each task of the first lesson is in view', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { viewport: PHONE });
  await hasBrokers(page);
  assert.equal(await isInView(page.locator('.step h2')), true);
  let tasks = 0;
  const instead = async () => {
    await settles(page, () => isInView(page.locator('#dock-button')), true);
    await shot(page, `screen-phone-task-${tasks += 1}`);
    return false;
  };
  await learn(page, { instead });
  assert.ok(tasks >= 4);
});

test('the terminal gets the room while a step is about its output', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/record-too-large', viewport: LAPTOP });
  const height = async () => (await page.locator('.pane-terminals').boundingBox()).height;
  await hasBrokers(page);
  const tall = await height();
  await type(page, 2, `for n in $(seq 14); do echo "line $n ${'x'.repeat(72)}"; done`);
  await sees(page, 2, /^line 14/);
  const first = output(page, 2).getByText(/^line 1 /);
  await settles(page, async () => [await isInView(first), await lineCounts(first, /.+/)], [true, [1]]);
  await shot(page, 'screen-output');
  assert.equal(await height(), tall, 'output does not move the panes');
  await learn(page, { until: 'Predict' });
  await retry(async () => assert.ok(await height() < tall / 2));
});

test('commands are set apart, and a file can be copied after the lesson', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/docker-listeners', permissions: ['clipboard-read', 'clipboard-write'] });
  await learn(page, { until: 'Add a second listener' });
  assert.equal(await page.locator('.dock .command .cmd-break').count(), 1);
  await shot(page, 'screen-commands');
  await learn(page);
  await openReference(page);
  const excerpt = page.locator('.step-end .excerpt').last();
  assert.deepEqual(await lineCounts(excerpt.locator('code'), /KAFKA_ADVERTISED_LISTENERS.*/), [1]);
  await excerpt.getByRole('button', { name: 'Copy the code' }).click();
  await retry(async () => assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^services:\n {2}kafka:\n {4}image/));
  await shot(page, 'screen-excerpt');
  assert.deepEqual(await violations(page), []);
});

for (const viewport of [LAPTOP, PHONE]) {
  test(`an option and its value stay on one line, at ${viewport.width} px`, ONLY_WHOLE, async (t) => {
    const { page } = await open(t, { path: '#/lesson/fencing', viewport });
    await hasBrokers(page);
    const check = async (text) => {
      // The first count is that of the whole command, which has to wrap for this test to mean anything.
      const lines = async () => (await lineCounts(text, /.+/, /--[a-z-]+ [^-\s]\S*/)).map((count) => (count > 1 ? 'wraps' : 'whole')).join();
      await settles(page, lines, `wraps${',whole'.repeat(6)}`);
      // The program, the options and the values each have a colour. A row that is being replaced has none.
      const colours = () => text.locator('span').evaluateAll((spans) => new Set(spans.map((span) => getComputedStyle(span).color)).size);
      await settles(page, colours, 3);
    };
    await check(page.locator('.dock .command pre code'));
    await dockButton(page, /^Run/).click();
    await check(output(page, 1).locator('.terminal-command'));
  });

  test(`the records that a question is about are visible, at ${viewport.width} px`, ONLY_WHOLE, async (t) => {
    const { page } = await open(t, { path: '#/lesson/keys', viewport });
    await hasBrokers(page);
    const isAsked = new Error('the first question is open');
    const between = async ({ turn }) => { if (turn === 'question') throw isAsked; };
    await assert.rejects(learn(page, { between }), isAsked);
    const records = page.locator('.stage .column .record');
    await settles(page, () => records.count(), 5);
    await settles(page, () => isInView(records.filter({ hasText: 'anna' })), true);
    await retry(async () => assert.equal(await page.locator('.stage .earlier').count(), 0));
    await shot(page, `screen-keys-${viewport.width}`);
  });
}

test('a group table has one line per row, and its header stays visible', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: LAPTOP });
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic orders --partitions 12; seq 5 | kafka-console-producer.sh ${SERVER} --topic orders; echo ready`);
  await sees(page, 1, /^ready$/);
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic orders --group billing --from-beginning`);
  await sees(page, 2, /^5$/);
  await type(page, 1, `kafka-consumer-groups.sh ${SERVER} --describe --group billing`);
  const rows = output(page, 1).locator('.terminal-row', { hasText: /^billing +orders/ });
  await rows.nth(11).waitFor();
  assert.deepEqual(await lineCounts(rows.last(), /\S.*\S/), [1]);
  await settles(page, () => isInView(rows.last(), 'billing'), true);
  assert.equal(await isInView(rows.first(), 'billing'), false, 'the table is taller than the terminal');
  await settles(page, () => isInView(output(page, 1).locator('.terminal-row', { hasText: /^GROUP/ }), 'LAG'), true);
  assert.equal(await isInView(rows.last(), 'console-consumer-'), true);
  await shot(page, 'screen-group-table');
  await page.keyboard.press('ArrowRight');
  await settles(page, () => page.locator('.is-current .terminal-screen').evaluate((screen) => screen.scrollLeft > 0), true);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('a glossary term shows its definition on hover, focus and tap', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/lesson/first-records', hasTouch: true });
  const term = page.locator('.term', { hasText: /^brokers?$/ }).first();
  const tooltip = page.getByRole('tooltip', { name: /^A Kafka server/ });
  await term.waitFor();
  assert.equal(await tooltip.count(), 0);
  for (const [show, hide] of [
    [() => term.hover(), () => page.mouse.move(0, 0)],
    [() => term.focus(), () => page.keyboard.press('Escape')],
    [() => term.tap(), () => page.locator('.lesson h2').tap()],
  ]) {
    await show();
    await tooltip.waitFor();
    assert.match(await tooltip.evaluate((element) => getComputedStyle(element, '::after').content), /A Kafka server/);
    await hide();
    await tooltip.waitFor({ state: 'hidden' });
  }
  await term.focus();
  await shot(page, 'screen-glossary');
  assert.deepEqual(await violations(page), []);
});

test('the replicas of a partition are labelled', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/high-watermark', viewport: { width: 1920, height: 800 } });
  await learn(page, { until: 'Let broker 2 catch up' });
  const orders = topic(page, 'orders');
  await orders.getByText('ISR: brokers 1, 2, 3').waitFor();
  assert.match(await orders.innerText(), /1 · Leader.*2 · Follower.*3 · Follower.*High watermark: 1.*Log end offset: 2/s);
  await viewMenu(page, 'Legend');
  const entries = 'Acknowledged, Not yet committed, In-sync replicas (ISR), High watermark, Log end offset';
  await retry(async () => assert.equal(await legend(page), entries));
  assert.deepEqual(errors, []);
});

test('a lesson ends with a summary, references and the next lesson', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/record-too-large' });
  await learn(page);
  await page.getByRole('heading', { name: 'Lesson complete' }).waitFor();
  await openReference(page);
  await retry(async () => assert.equal(await page.locator('.step').count(), 0));
  await retry(async () => assert.ok(await page.locator('.summary li').count() >= 3));
  assert.match(await page.locator('.doc-links a').first().getAttribute('href'), /^https:\/\/kafka\.apache\.org\//);
  await retry(async () => assert.equal(await isInView(dockButton(page, 'Next lesson')), true));
  await shot(page, 'screen-summary');
  assert.deepEqual(await violations(page), []);
  await page.locator('.used').getByRole('button', { name: 'max.request.size' }).click();
  await retry(async () => assert.equal(await page.locator('.search-dialog input').inputValue(), 'max.request.size'));
  await page.keyboard.press('Escape');
  await page.locator('.used').getByRole('link', { name: 'kafka-console-producer.sh' }).click();
  await page.getByRole('dialog', { name: /^kafka-console-producer/ }).getByRole('heading', { name: 'Examples' }).waitFor();
  assert.deepEqual(errors, []);
});

test('a step draws the settings that it is about, and the error that they cause', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/record-too-large' });
  await dockButton(page, /^Run in terminal 1/).click();
  const card = page.locator('.stage .is-actor');
  await card.getByText('Last error: RecordTooLargeException').waitFor();
  assert.deepEqual(await card.locator('.drawn-setting').allInnerTexts(), ['max.request.size=1048576']);
  await type(page, 1, `kafka-configs.sh ${SERVER} --alter --topic reports --add-config retention.ms=90000000,max.message.bytes=5000`);
  await retry(async () => assert.deepEqual(await page.locator('.topic .drawn-setting').allInnerTexts(), ['max.message.bytes=5000']));
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('the sandbox draws a lost record, positions and committed offsets', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  const produce = (value) => `echo ${value} | kafka-console-producer.sh ${SERVER} --topic tips --request-required-acks 1`;
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic tips --replica-assignment 1:2:3; ${produce('one')}; echo ready`);
  await sees(page, 1, /^ready$/);
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic tips --group billing --from-beginning`);
  await page.locator('.place .is-bookmark').waitFor();
  await viewMenu(page, 'Legend');
  await retry(async () => assert.match(await legend(page), /^Leader, Follower, .*Log end offset, Position, Committed offset$/));
  await type(page, 1, `fault link 1 2 cut; fault link 1 3 cut; ${produce('two')}; fault kill 1`);
  await retry(async () => assert.match(await page.locator('.stage [data-copy="1"] .record.is-lost').innerText(), /^two\s+lost$/));
  await retry(async () => assert.match(await legend(page), /Lost/));
  await shot(page, 'screen-sandbox-lost');
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('with 9 brokers and 100 partitions, under-replicated partitions are marked and groups are named', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', viewport: LAPTOP });
  await hasBrokers(page);
  await stepMenu(page, 'New cluster');
  await page.locator('.make').getByLabel('Brokers').fill('9');
  await page.locator('.make [type=submit]').click();
  await page.getByRole('button', { name: '9 brokers' }).waitFor();
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic clicks --partitions 100 --replication-factor 3`);
  await sees(page, 1, 'Created topic clicks.');
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic clicks --group billing`);
  const group = topic(page, 'clicks').getByText('Group billing');
  await group.waitFor();
  assert.equal(await page.locator('.tile.is-short').count(), 0);
  await type(page, 1, 'fault kill 9');
  await topic(page, 'clicks').getByText(/^3[34] under-replicated$/).waitFor();
  await type(page, 1, `echo count $(kafka-topics.sh ${SERVER} --describe --topic clicks --under-replicated-partitions | wc -l)`);
  const count = await output(page, 1).getByText(/^count \d+$/).innerText();
  await retry(async () => assert.equal(`count ${await page.locator('.tile.is-short', { hasText: 'ISR 2/3' }).count()}`, count));
  await retry(async () => assert.equal(await isInView(group), true));
  await shot(page, 'screen-many-partitions');
  assert.deepEqual([await violations(page), errors], [[], []]);
});
