// Search: the ranking on the built index, and the dialog on every kind of screen.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { Search } from '../../www/search/search.js';
import { retry } from './retry.mjs';
import { DIST, ONLY_WHOLE, built, open, useSite } from './site.mjs';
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
  for (const { name, also, clients, sample, lessons, link, exercise } of index.errors) {
    const route = lessons.length > 0 ? `#/lesson/${lessons[0]}` : link ? `#/run/${link}` : `java/${exercise}.html`;
    for (const query of [name, ...also, ...Object.values(clients).flat(), `[2026-01-01 00:00:00,000] WARN ${sample}`]) assert.equal(first(query), route, query);
  }
  for (const { name } of index.tools.filter((tool) => tool.name !== 'kcat')) assert.equal(first(`bin/${name}.sh --help`), `#/tool/${name}`);
});

const firstThree = (query) => search.find(query).groups.flatMap(({ hits }) => hits).slice(0, 3).map(({ route }) => route);

const IN_FIRST_THREE = {
  'lesson/log-between': ['what is kafka', 'Kafka', 'what is kafak?'],
  'lesson/kafka-or-queue': ['kafka vs rabbitmq'],
  'lesson/order': ['message ordering', 'events arrive in the wrong order'],
  'lesson/acks': ['lose data acks', 'lost messages'],
  'lesson/at-least-once': ['duplicate messages'],
  'lesson/first-records': ['read messages from beginning'],
  'lesson/partition-count': ['how many partitions should I use'],
  'lesson/broker-dies': ['a server died'],
  'lesson/rebalance': ['rebalnce'],
  'lesson/partitions': ['partiton'],
  'lesson/lag': ['comsumer lag', 'consumerlag', 'consumer lag in Spring Boot', 'consumer lag in Quarkus', 'why is lag always 1'],
  'lesson/reset-policy': ['messages lost after adding partitions'],
  'lesson/compaction': ['tombst', 'compation'],
  'lesson/offsets-topic': ['KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR'],
  'lesson/docker-listeners': ['connection refused', 'conection refused', "can't connect from my container", 'kafka connect to localhost'],
  'tool/kafka-topics': ['how do I delete a topic', 'remove topci'],
};

test("a beginner's words and typos have the right page in the first three results", () => {
  for (const [page, queries] of Object.entries(IN_FIRST_THREE)) {
    for (const query of queries) assert.ok(firstThree(query).includes(`#/${page}`), `${query}: ${firstThree(query)}`);
  }
});

test('an error is explained with the advice for each client', () => {
  const explained = (query) => JSON.stringify(search.find(query));
  assert.match(explained('UNSTABLE_OFFSET_COMMIT'), /An open transaction has sent offsets for this group/);
  assert.match(explained('Inconsistent group protocol'), /in Java, first list both.*librdkafka refuses.*stop all its members/);
});

test('a lesson answers a question from its summary, and does not repeat it', () => {
  assert.match(search.find('kafka vs rabbitmq').groups[0].hits[0].text, /^A queue deletes a message once it is processed/);
  for (const { id, summary, description } of index.lessons.filter((lesson) => lesson.summary.length > 0 && !lesson.concealed)) {
    for (const question of index.questions.lesson[id]) {
      const hit = search.find(question).groups.flatMap(({ hits }) => hits).find(({ lesson }) => lesson?.id === id);
      // Below an error or a subject that is not covered, a lesson has its description.
      assert.ok([...summary, description].includes(hit.text), `${question}: ${hit.text}`);
    }
  }
});

test('every question has its page in the first three results', () => {
  const wrong = Object.entries(index.questions).flatMap(([kind, pages]) => Object.entries(pages)
    .flatMap(([id, questions]) => questions.filter((question) => !firstThree(question).includes(`#/${kind}/${id}`))));
  assert.deepEqual(wrong, []);
});

const LOG_LINES = {
  'Node may not be available': [
    '%3|1700000000.123|FAIL|rdkafka#producer-1| [thrd:localhost:9092/bootstrap]: Connect to ipv4#127.0.0.1:9092 failed: Connection refused',
    'kafka.errors.NoBrokersAvailable: NoBrokersAvailable',
    'KafkaJSNumberOfRetriesExceeded: Connection error: connect ECONNREFUSED ::1:9092',
    '{"level":"ERROR","logger":"kafkajs","message":"[Connection] Connection error: connect ECONNREFUSED 127.0.0.1:9092"}',
  ],
  UnknownHostException: [
    "kafka:9092/1: Failed to resolve 'kafka:9092': Name or service not known",
    'KafkaJSConnectionError: Connection error: getaddrinfo ENOTFOUND kafka',
  ],
  'not present in metadata after': ['kafka.errors.KafkaTimeoutError: KafkaTimeoutError: Failed to update metadata after 60.0 secs.'],
  'consumer poll timeout has expired': ['%4|1.2|MAXPOLL|rdkafka#consumer-1| Application maximum poll interval (300000ms) exceeded by 12ms'],
  REBALANCE_IN_PROGRESS: ['KafkaJSProtocolError: The group is rebalancing, so a rejoin is needed'],
  'Local: Queue full': ['BufferError: Local: Queue full'],
};

test('log lines of librdkafka, kafka-python and kafkajs are explained', () => {
  for (const [name, lines] of [...Object.entries(LOG_LINES), ...index.clientErrors.map((error) => [error.name, error.forms])]) {
    for (const line of lines) assert.equal(search.find(line).answer?.name, name, line);
  }
  assert.equal(search.find('zookeeper.connection.timeout.ms').answer, undefined);
});

test('only a subject that the course lacks is reported as not covered', () => {
  for (const { name, forms } of index.uncovered) {
    for (const form of forms) assert.equal(search.find(`how to use ${form}`).uncovered?.name, name, form);
  }
  const covered = index.lessons.flatMap(({ title, settings }) => [title, ...settings]);
  assert.deepEqual(covered.filter((query) => search.find(query).uncovered), []);
  assert.deepEqual(search.find('how do I enable Kubernetes').groups, []);
});

test('the dialog reports an uncovered subject, a corrected typo and an unknown word', async (t) => {
  const { page } = await open(t, { path: 'glossary.html', ready: false });
  await page.keyboard.type('/protobuf');
  await page.getByText('The course does not cover Protobuf or JSON Schema.').waitFor();
  assert.equal(await page.getByText('No results for').count(), 0);
  await page.getByRole('combobox').fill('comsumer lag');
  await page.getByText('Showing results for “consumer lag”.').waitFor();
  await page.getByRole('option', { selected: true }).locator('mark', { hasText: 'Consumer' }).first().waitFor();
  await page.getByRole('combobox').fill('xyzzy lag');
  await page.getByText('Nothing was found for “xyzzy”.').waitFor();
});

test('every metric shows its meaning first, by name and by MBean', () => {
  assert.ok(index.metrics.length >= 30);
  for (const { name, also, says } of index.metrics) {
    for (const query of [name, ...also]) assert.ok(search.find(query).groups[0].hits.some(({ text }) => text === says), query);
  }
});

test('the result for an incident shows its objective, not a passage with the cause', () => {
  const hit = search.find('Why is the disk filling up?').groups.flatMap(({ hits }) => hits).find(({ lesson }) => lesson?.id === 'on-call-4');
  assert.doesNotMatch(`${hit.title} ${hit.text}`, /disk/i);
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
    assert.ok(!requests.some((request) => /\/search\/(index|libraries)/.test(request)), 'the index and the libraries are loaded on first use');
    await page.keyboard.type('/linger.ms');
    await page.getByRole('option', { selected: true, name: /^Batching/ }).waitFor();
    await page.keyboard.press('Enter');
    await page.waitForURL(`${url}#/lesson/batching`);
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('button', { name: /^Batching/ }).waitFor();
  });
}

test('a pasted error leads to its entry in the error index, and from there to a run that prints it', ONLY_WHOLE, async (t) => {
  const { page, url } = await open(t, { path: '', ready: false, reducedMotion: 'reduce' });
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.getByRole('combobox').fill("ERROR org.apache.kafka.common.errors.TopicExistsException: Topic 'a' already exists.");
  await page.getByRole('dialog').getByText('--if-not-exists').waitFor();
  await page.getByRole('group', { name: 'Error index' }).getByRole('option').click();
  await page.waitForURL(`${url}errors.html#topic-already-exists`);
  await page.locator(':target').getByRole('link', { name: /^Open a run/ }).click();
  await sees(page, 1, "TopicExistsException: Topic 'orders' already exists.");
});

test('in the lab, / is text in a terminal and the Search button opens search', ONLY_WHOLE, async (t) => {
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

test('after a visit to the front page, search and the glossary work offline', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '', ready: false, serviceWorkers: 'allow', reducedMotion: 'reduce' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  await page.reload();
  await page.keyboard.type('/tombstone');
  await page.getByRole('group', { name: 'Glossary' }).getByRole('option').first().click();
  await retry(async () => assert.equal(await page.locator(':target dt').innerText(), 'tombstone'));
});
