// Search: the ranking on the built index, and the dialog on every kind of screen.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Search } from '../../www/search/rank.js';
import { retry } from './retry.mjs';
import { DIST, built, open, useSite } from './site.mjs';
import { sees, type } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

const index = JSON.parse(await readFile(`${DIST}/${await built('search/index.json')}`, 'utf8'));
const search = new Search(index);
const first = (query) => search.find(query).groups[0]?.hits[0]?.route;

const FIRST_LESSON = {
  isr: ['ISR', 'isr', 'in-sync replicas', 'in sync replica', 'What is the ISR?'],
  rebalance: ['rebalancing', 'rebalance', 'rebalanc', 'cooperative rebalancing'],
  transactions: ['exactly-once', 'exactly once', 'transactions', 'exactly-once semantics', 'EOS'],
  batching: ['linger.ms', 'linger.ms=5', 'linger', 'batch.size'],
  'min-isr': ['NOT_ENOUGH_REPLICAS', 'not enough replicas', 'NotEnoughReplicasException', 'min.insync.replicas'],
  acks: ['acks', 'acks=all'],
  compaction: ['tombstone', 'log compaction', 'cleanup.policy'],
  'high-watermark': ['high watermark'],
  controllers: ['KRaft', 'quorum'],
  lag: ['lag', 'consumer lag'],
  groups: ['consumer group'],
  offsets: ['offset'],
  retention: ['retention.ms'],
  heartbeats: ['session.timeout.ms'],
  'slow-poll': ['max.poll.interval.ms'],
  'reset-policy': ['auto.offset.reset'],
  idempotence: ['enable.idempotence', 'idempotent producer'],
  isolation: ['read_committed', 'LSO'],
  'static-members': ['group.instance.id'],
  'dead-letters': ['poison pill', 'dead letter queue'],
  'new-protocol': ['KIP-848'],
  'broker-dies': ['leader election'],
  'back-pressure': ['backpressure', 'buffer.memory'],
  kcat: ['kcat'],
  'offsets-topic': [
    'offsets.topic.replication.factor', 'KafkaJSProtocolError: The group coordinator is not available',
    'TimeoutException: Call(callName=describeConsumerGroups(api=FIND_COORDINATOR), deadlineMs=1, tries=320) timed out',
    'TimeoutException: Timed out waiting for a node assignment. Call: describeConsumerGroups(api=FIND_COORDINATOR)',
    "Number of alive brokers '1' does not meet the required replication factor '3' for the offsets topic",
  ],
  'record-too-large': ['max.request.size', 'message too large', 'max.message.bytes', 'Broker: Message size too large'],
  'cluster-id': ['inconsistent cluster id', 'Invalid cluster.id in: /var/lib/kafka/data/meta.properties'],
  'count-and-purge': ['purge a topic', 'how many messages are in a topic', 'count messages'],
  'unknown-topic': ['Error while fetching metadata with correlation id 39 : {test=LEADER_NOT_AVAILABLE}'],
};

test('terms, settings and errors lead to the right lesson first', () => {
  const wrong = Object.entries(FIRST_LESSON)
    .flatMap(([id, queries]) => queries.filter((query) => first(query) !== `#/lesson/${id}`).map((query) => `${query}: ${first(query)}`));
  assert.deepEqual(wrong, []);
});

test('every title, error and tool finds its own page first', () => {
  for (const { id, title } of index.lessons) assert.equal(first(title), `#/lesson/${id}`, title);
  for (const { name, also, sample, lessons, link } of index.errors) {
    const route = lessons.length > 0 ? `#/lesson/${lessons[0]}` : `#/run/${link}`;
    for (const query of [name, ...also, `[2026-01-01 00:00:00,000] WARN ${sample}`]) assert.equal(first(query), route, query);
  }
  for (const { name } of index.tools.filter((tool) => tool.name !== 'kcat')) assert.equal(first(`bin/${name}.sh --help`), `#/tool/${name}`);
});

test('every metric shows its meaning first, by name and by MBean', () => {
  assert.ok(index.metrics.length >= 30);
  for (const { name, also, says } of index.metrics) {
    for (const query of [name, ...also]) assert.ok(search.find(query).groups[0].hits.some(({ text }) => text === says), query);
  }
});

test('every glossary term shows its definition', () => {
  for (const term of index.terms) assert.equal(search.find(term.name).answer?.name, term.name);
});

test('a query that matches nothing has no results', () => {
  for (const query of ['', '  ', '((', 'xyzzy plugh']) assert.deepEqual(search.find(query).groups, [], query);
});

for (const path of ['', '#/sandbox', 'glossary.html', 'lesson/acks.html']) {
  test(`/ and Enter open a lesson from /${path}`, async (t) => {
    const requests = [];
    const prepare = async (page) => page.on('request', (request) => requests.push(request.url()));
    const { page, url } = await open(t, { path, ready: path.startsWith('#'), prepare, reducedMotion: 'reduce' });
    await page.evaluate(() => document.activeElement.blur());
    assert.ok(!requests.some((request) => request.includes('/search/index')), 'the index is loaded on first use');
    await page.keyboard.type('/linger.ms');
    await page.getByRole('option', { selected: true, name: /^Batching/ }).waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(`${url}#/lesson/batching`);
    await page.getByRole('heading', { name: /^Batching/ }).first().waitFor();
  });
}

test('a pasted error leads to its entry in the error index, and from there to a run that prints it', async (t) => {
  const { page, url } = await open(t, { path: '', ready: false, reducedMotion: 'reduce' });
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('combobox').fill("ERROR org.apache.kafka.common.errors.TopicExistsException: Topic 'a' already exists.");
  await page.getByRole('dialog').getByText('--if-not-exists').waitFor();
  await page.getByRole('group', { name: 'Error index' }).getByRole('option').click();
  await page.waitForURL(`${url}errors.html#topic-already-exists`);
  await page.locator(':target').getByRole('link', { name: /^Open a run/ }).click();
  await sees(page, 1, "TopicExistsException: Topic 'orders' already exists.");
});

test('in the lab, / is text in a terminal and the Search button opens search', async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  await type(page, 1, 'echo');
  await page.keyboard.type('/tmp');
  await retry(async () => assert.equal(await page.getByLabel('Terminal 1 input').inputValue(), '/tmp'));
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.keyboard.type('<img src=x> xyzzy');
  await page.getByText('No results for “<img src=x> xyzzy”').waitFor();
  await page.getByRole('combobox', { name: 'Search' }).fill('kafka-topics');
  await page.getByRole('option', { selected: true, name: /^kafka-topics/ }).waitFor();
  await page.keyboard.press('ArrowDown');
  await page.getByRole('option', { selected: false, name: /^kafka-topics/ }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('dialog', { name: 'Search' }).waitFor({ state: 'hidden' });
});

test('after a visit to the front page, search and the glossary work offline', async (t) => {
  const { page } = await open(t, { path: '', ready: false, serviceWorkers: 'allow', reducedMotion: 'reduce' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  await page.reload();
  await page.keyboard.type('/tombstone');
  await page.getByRole('group', { name: 'Glossary' }).getByRole('option').first().click();
  await retry(async () => assert.equal(await page.locator(':target dt').innerText(), 'tombstone'));
});
