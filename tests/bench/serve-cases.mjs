// @ts-check
// Kafka's features, through real clients of `ottla serve`.
import assert from 'node:assert/strict';
import { glob, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { retry } from '../e2e/retry.mjs';
import { temporaryFolder } from './child.mjs';
import { timeCommand } from './command-cases.mjs';
import { inputOf } from './script.mjs';
import { Server } from './serve.mjs';

/** @typedef {import('./trial.mjs').Trial} Trial */

const FAST_FAILOVER = ['--config=broker.session.timeout.ms=2000', '--config=broker.heartbeat.interval.ms=200'];
const CONSUMERS_PER_POLL = 20;
const TOPIC_RESOURCE = 2;

/** @param {number} length */
const range = (length) => Array.from({ length }, (_, index) => index);

/** @param {Trial} trial */
function names({ n, random }) {
  const word = random.word();
  return range(n).map((index) => `${word}${index}`);
}

/**
 * Lines of `KEY:VALUE`, for `kcat -K:`.
 * @param {Trial} trial
 * @param {number} [count]
 */
function keyedLines(trial, count = trial.n) {
  const { word, keys, bytes } = inputOf(trial);
  return range(count).map(() => `${word}${trial.random.between(1, keys)}:${trial.random.word().padEnd(bytes, word)}\n`).join('');
}

/**
 * @param {(trial: Trial) => string[]} optionsOf Of the server.
 * @param {string[]} [login] Options of kcat.
 * @returns {(trial: Trial) => Promise<void>}
 */
const roundTrip = (optionsOf, login = []) => async (trial) => {
  const server = await Server.start(trial, ...optionsOf(trial));
  const lines = keyedLines(trial);
  const count = await server.time(() => server.kcat(['-P', '-K:', ...login], lines).then(() => server.countRecords(...login)));
  assert.equal(count, trial.n);
};

/** @param {Trial} trial */
async function storedRecords(trial) {
  const folder = await temporaryFolder(trial);
  const data = join(folder, 'data');
  const server = await Server.start(trial, '--topic=t:3:3', `--data=${data}`);
  const lines = keyedLines(trial);
  await server.time(() => server.kcat(['-P', '-K:'], lines), 'produce');
  assert.equal(await server.time(() => server.countRecords(), 'consume'), trial.n);
  await server.child.stop();

  const restarted = new Server(trial, [`--data=${data}`]);
  await restarted.time(() => restarted.waitUntilReady(), 'restart');
  assert.equal(await restarted.countRecords(), trial.n);
  await restarted.child.stop();
  await timeCommand(trial, ['export', data, '--out', join(folder, 'export')], 'export');
  const files = await Array.fromAsync(glob(join(folder, 'export/**')), (path) => stat(path));
  assert.ok(files.reduce((bytes, { size }) => bytes + size, 0) > 0.9 * lines.length, 'The export lacks records.');
}

/** @param {Trial} trial */
async function recordSize(trial) {
  const server = await Server.start(trial, '--topic=t:3:3');
  const lines = range(300).map(() => `${''.padEnd(trial.n, trial.random.word())}\n`).join('');
  assert.equal(await server.time(() => server.kcat(['-P'], lines).then(() => server.countRecords())), 300);
}

/** @param {Trial} trial */
async function topics(trial) {
  const server = await Server.start(trial);
  const admin = await server.client('admin');
  const all = names(trial);
  // After each request, kafkajs asks for the metadata of all topics, so a request for each would be quadratic on any server.
  const request = { topics: all.map((topic) => ({ topic, numPartitions: 3, replicationFactor: 3 })), waitForLeaders: false, timeout: 60_000 };
  await server.time(() => admin.createTopics(request), 'create');
  await retry(async () => assert.equal((await admin.listTopics()).length, trial.n));
  await server.time(() => admin.deleteTopics({ topics: all, timeout: 60_000 }), 'delete');
  await retry(async () => assert.deepEqual(await admin.listTopics(), []));
}

/**
 * Starts a consumer of `t`, and resolves once it has joined.
 * @param {Server} server
 * @param {string} groupId
 */
async function joinGroup(server, groupId) {
  const consumer = await server.client('consumer', { groupId, maxWaitTimeInMs: 500, heartbeatInterval: 500 });
  await consumer.subscribe({ topic: 't' });
  await consumer.run({ eachMessage: async () => {} });
  return consumer;
}

/**
 * Short-lived consumers, each in a group of its own. The live page follows every one, and is polled as if it were open.
 * @param {Trial} trial
 */
async function groups(trial) {
  const site = await temporaryFolder(trial);
  await writeFile(join(site, 'live.html'), '');
  const server = await Server.start(trial, '--topic=t:1:3', '--console', '--console-port=0', `--site=${site}`);
  const poll = { method: 'POST', body: '{}', headers: { 'content-type': 'application/json' } };
  await (await joinGroup(server, 'first')).disconnect();
  await server.time(async () => {
    for (const waiting = names(trial); waiting.length > 0;) {
      await Promise.all(waiting.splice(0, CONSUMERS_PER_POLL).map(async (groupId) => {
        const consumer = await joinGroup(server, groupId);
        await consumer.commitOffsets([{ topic: 't', partition: 0, offset: '0' }]);
        await consumer.disconnect();
      }));
      assert.ok((await (await fetch(new URL('/api/live', server.ready.console), poll)).json()).diagram);
    }
  });
  assert.equal((await (await server.client('admin')).listGroups()).groups.length, trial.n + 1);
}

/** @param {Trial} trial */
async function members(trial) {
  const server = await Server.start(trial, `--topic=t:${trial.n}:3`);
  const groupId = trial.random.word();
  await (await joinGroup(server, 'first')).disconnect();
  await server.time(() => Promise.all(range(trial.n).map(() => joinGroup(server, groupId))));
  assert.equal((await (await server.client('admin')).describeGroups([groupId])).groups[0].members.length, trial.n);
}

/** @param {Trial} trial */
async function transactions(trial) {
  const server = await Server.start(trial, '--topic=t:3:3');
  const producer = await server.client('producer', { transactionalId: trial.random.word(), retry: { initialRetryTime: 5, retries: 20 } });
  await server.time(async () => {
    for (const [index, key] of names(trial).entries()) {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 't', messages: [{ key, value: key }] });
      await (index % 2 === 0 ? transaction.commit() : transaction.abort());
    }
  });
  await retry(async () => assert.equal(await server.countRecords(), Math.ceil(trial.n / 2)));
}

/** @param {Trial} trial */
async function compaction(trial) {
  const topic = '--topic=t:1:3:segment.ms=1';
  const server = await Server.start(trial, topic, '--config=log.cleaner.backoff.ms=500');
  const lines = keyedLines(trial);
  const keys = new Set(lines.match(/^\w+/gm)).size;
  await server.kcat(['-P', '-K:'], `MARK:old\n${lines}MARK:new\n`);
  // The cleaner skips the active segment, so a later record must roll it.
  await server.kcat(['-P', '-K:'], 'LAST:1\n');
  const admin = await server.client('admin');
  // Compaction starts only now, so that the cleaner makes one pass at either size.
  const resources = [{ type: TOPIC_RESOURCE, name: 't', configEntries: [{ name: 'cleanup.policy', value: 'compact' }] }];
  await server.time(async () => {
    await admin.alterConfigs({ resources });
    // Polling for the old mark reads one batch. Counting would read the whole log each time.
    await retry(async () => assert.notDeepEqual(await server.kcat(['-C', '-c1', '-X', 'fetch.message.max.bytes=1000']), ['old']));
  });
  assert.equal(await server.countRecords(), keys + 2);
}

/** @type {(node: string, ...options: string[]) => (trial: Trial) => Promise<void>} */
const failover = (node, ...options) => async (trial) => {
  const server = await Server.start(trial, `--topic=t:${trial.n}:3`, ...options);
  await server.kcat(['-P', '-K:'], keyedLines(trial));
  await server.time(async () => {
    await server.control(`kill ${node}`, 'leader t 0');
    // A broker exits again while ZooKeeper still has its old session.
    await retry(() => server.control('heal', 'wait healthy 2'));
  });
  assert.equal(await server.countRecords(), trial.n);
};

/** @param {Trial} trial */
async function reassignment(trial) {
  const server = await Server.start(trial, `--topic=t:${trial.n}:1`);
  await server.kcat(['-P', '-K:'], keyedLines(trial, 20 * trial.n));
  const admin = await server.client('admin');
  const partitionAssignment = range(trial.n).map((partition) => ({ partition, replicas: [1, 2, 3] }));
  await server.time(async () => {
    await admin.alterPartitionReassignments({ topics: [{ topic: 't', partitionAssignment }], timeout: 60_000 });
    await retry(async () => assert.equal((await admin.listPartitionReassignments({})).topics.length, 0));
  });
  const [{ partitions }] = (await admin.fetchTopicMetadata({ topics: ['t'] })).topics;
  assert.equal(partitions.flatMap((/** @type {{ replicas: number[] }} */ { replicas }) => replicas).length, 3 * trial.n);
}

/** @param {Trial} trial */
async function acls(trial) {
  const server = await Server.start(trial, '--authorizer', '--config=allow.everyone.if.no.acl.found=true');
  const admin = await server.client('admin');
  // Kafka's codes for a literal topic name, and for allowing reads.
  const allowRead = { resourceType: 2, resourcePatternType: 3, host: '*', operation: 3, permissionType: 3 };
  await server.time(async () => {
    for (const name of names(trial)) await admin.createAcls({ acl: [{ ...allowRead, resourceName: name, principal: `User:${name}` }] });
  });
  await retry(async () => assert.equal((await admin.describeAcls(allowRead)).resources.length, trial.n));
}

/** @param {Trial} trial */
async function registrySubjects(trial) {
  const server = await Server.start(trial, '--schema-registry', '--schema-registry-port=0');
  const subjects = `${server.ready.schema_registry}/subjects`;
  await server.time(async () => {
    for (const name of names(trial)) {
      const body = JSON.stringify({ schema: JSON.stringify({ type: 'record', name, fields: [{ name: 'id', type: 'long' }] }) });
      await (await fetch(`${subjects}/${name}/versions`, { method: 'POST', body, headers: { 'content-type': 'application/json' } })).text();
    }
  });
  assert.equal((await (await fetch(subjects)).json()).length, trial.n);
}

/** @param {Trial} trial */
async function secured(trial) {
  const folder = await temporaryFolder(trial);
  const server = ['--topic=t:3:3', '--security-protocol=SASL_SSL', '--user=ada:example', '--super-user=ada', `--example-certificates=${folder}`];
  const login = ['sasl.mechanism=PLAIN', 'sasl.username=ada', 'sasl.password=example'];
  const client = ['security.protocol=SASL_SSL', `ssl.ca.location=${folder}/ca.crt`, ...login];
  await roundTrip(() => server, client.flatMap((property) => ['-X', property]))(trial);
}

export const SERVE_CASES = [
  { name: 'stored-records', size: 40_000, run: storedRecords },
  { name: 'secured-records', size: 30_000, run: secured },
  { name: 'record-size', size: 20_000, run: recordSize },
  { name: 'partitions', size: 100, run: roundTrip(({ n }) => [`--topic=t:${n}:3`]) },
  { name: 'topics', size: 60, run: topics },
  { name: 'groups', size: 30, run: groups },
  { name: 'members', size: 8, run: members },
  { name: 'transactions', size: 40, run: transactions },
  { name: 'compaction', size: 20_000, run: compaction },
  { name: 'failover-kraft', size: 80, run: failover('leader t 0', ...FAST_FAILOVER) },
  { name: 'failover-zookeeper', size: 80, run: failover('controller', '--version=3.9', '--config=zookeeper.session.timeout.ms=2000') },
  { name: 'reassignment', size: 60, run: reassignment },
  { name: 'acls', size: 60, run: acls },
  { name: 'registry-subjects', size: 60, run: registrySubjects },
].map((benchmark) => ({ ...benchmark, via: 'serve' }));
