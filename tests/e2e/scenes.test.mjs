// The diagram shows the subject of a lesson, and nothing that has stopped being true.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { advance } from './engine.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, open, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, idle, type } from './terminal.mjs';

useSite();

const place = (name) => `[data-place~="${name}"]`;

/** Waits until the text of all matching elements of the diagram, joined by `|`, matches. */
const shows = (page, selector, pattern) => retry(async () => {
  const texts = await page.locator(`.stage ${selector}`).allInnerTexts();
  assert.match(texts.join('|').replace(/\s+/g, ' '), pattern);
});

/** Opens a lesson, and plays it up to the step `until` if there is one. */
async function play(t, lesson, until) {
  const opened = await open(t, { path: `#/lesson/${lesson}` });
  await hasBrokers(opened.page);
  if (until) await learn(opened.page, { until });
  return opened;
}

async function run(page, line) {
  await type(page, 1, line);
  await advance(page, 8000);
  await idle(page, 1);
}

test('a large record is drawn on every replica, and its earlier rejection is gone', ONLY_WHOLE, async (t) => {
  const { page, errors } = await play(t, 'record-too-large', 'Find the limit on the broker');
  await shows(page, place('mark:refused'), /MESSAGE_TOO_LARGE/);
  await learn(page, { until: 'Predict what a consumer receives' });
  await shows(page, `.replica ${place('record:reports-0@0')} em`, /^2.0 MB\|2.0 MB\|2.0 MB$/);
  await shows(page, place('mark:refused'), /^$/);
  assert.deepEqual(errors, []);
});

test('racks are labelled, and so is the replica that each consumer fetches from', ONLY_WHOLE, async (t) => {
  const { page, errors } = await play(t, 'racks');
  await learn(page, { until: 'Create a topic' });
  await shows(page, '.rack-head', /^Rack zone-a\|Rack zone-b$/);
  assert.deepEqual(await violations(page), []);
  await learn(page, { until: 'Confirm it with a metric' });
  await shows(page, '.copy-name', /Leader zone-a serves B.*\|3 .*Follower zone-b serves S/);
  await shows(page, '.fetches', /broker 3 in zone-b/);
  assert.deepEqual(errors, []);
});

test('a stopped broker has offline replicas, and raises the plotted metric', async (t) => {
  const { page, errors } = await play(t, 'monitoring');
  await run(page, 'fault stop 3');
  await shows(page, place('replica:audit-0/3'), /^Down$/);
  await shows(page, place('metric:UnderReplicatedPartitions'), /^UnderReplicatedPartitions 3 0 1 2 3 .*now$/);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('the replica that filled a disk is drawn, and so is a full disk', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/on-call-4' });
  await shows(page, place('metric:OfflinePartitionsCount'), /1/);
  await learn(page, { until: 'Find what filled the disk' });
  await shows(page, place('replica:debug-logs-0/2'), /^Leader 3.5 MB$/);
  await run(page, 'fault disk 2 full');
  await shows(page, place('disk:2'), /MB, full/);
  assert.deepEqual([await violations(page), errors], [[], []]);
});

test('the producer of a rolling restart is drawn with its rejections', ONLY_WHOLE, async (t) => {
  const { page, errors } = await play(t, 'rolling-restart');
  await run(page, 'fault stop 2; fault stop 3');
  await shows(page, place('producer:order-producer'), /Produced \d+ records.*NOT_ENOUGH_REPLICAS/);
  assert.deepEqual(errors, []);
});

test('a producer with acks=0 counts the records that it sent', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await run(page, `kafka-topics.sh ${SERVER} --create --topic tips --partitions 1`);
  await type(page, 1, `kafka-console-producer.sh ${SERVER} --topic tips --request-required-acks 0`);
  await type(page, 1, 'one euro');
  await shows(page, place('producer:1'), / 1 sent$/);
  assert.deepEqual(errors, []);
});

test('a connection has an arrow, and is reachable only while the broker listens', ONLY_WHOLE, async (t) => {
  const { page, errors } = await play(t, 'docker-listeners');
  for (const [line, status, arrow] of [
    ['kcat -b localhost:9092 -L', /reachable/, 'is-reached'],
    ['docker stop kafka', /no longer listening/, 'is-failed'],
    ['docker restart kafka', /reachable/, 'is-reached'],
  ]) {
    await run(page, line);
    await shows(page, place('bootstrap:host'), status);
    await retry(async () => assert.equal(await page.locator('.ways path').first().getAttribute('class'), arrow));
  }
  assert.deepEqual(errors, []);
});

test('a cluster that is down does not claim to have no topics', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/cluster-id' });
  await shows(page, '.muted', /No broker is running/);
  assert.deepEqual(errors, []);
});
