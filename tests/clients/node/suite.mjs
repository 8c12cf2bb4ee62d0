// kafkajs against the brokers at argv[2]: one line a capability, as tests/clients/README.md says.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";

const { Kafka, CompressionTypes, ConfigResourceTypes, logLevel } = kafkajs;
// Only for what never comes: a busy machine is slow.
const LIMIT_MS = 120_000;
const retry = { initialRetryTime: 100, retries: 12, maxRetryTime: 2000 };
const kafka = new Kafka({ clientId: "js", brokers: [process.argv[2]], logLevel: logLevel.NOTHING, retry });
const admin = kafka.admin();
await admin.connect();

async function create(topic, numPartitions = 1) {
  await soon(() => admin.createTopics({ topics: [{ topic, numPartitions, replicationFactor: 3 }], waitForLeaders: true }));
  return topic;
}

async function produce(topic, values, { partition = 0, compression, ...options } = {}) {
  const producer = kafka.producer(options);
  await producer.connect();
  await producer.send({ topic, acks: -1, compression, messages: values.map((value) => ({ value, partition })) });
  await producer.disconnect();
}

async function until(what, condition) {
  for (const end = Date.now() + LIMIT_MS; !condition(); await sleep(50)) {
    assert.ok(Date.now() < end, `not in time: ${what()}`);
  }
}

/// Repeats what fails: brokers hear of a change one after the other, and the client asks any of them.
async function soon(attempt) {
  for (const end = Date.now() + LIMIT_MS; ; await sleep(50)) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

/// A member of a group that keeps what it reads and what it has.
async function member(groupId, topic, options = {}) {
  const consumer = kafka.consumer({ groupId, sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 200, ...options });
  const it = { consumer, values: [], partitions: [] };
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => (it.partitions = payload.memberAssignment[topic] ?? []));
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ autoCommit: false, eachMessage: async ({ message }) => it.values.push(String(message.value)) });
  return it;
}

async function fromStart(topic, count, options) {
  const reader = await member(`reads-${topic}`, topic, options);
  await until(() => `${reader.values.length} of ${count}`, () => reader.values.length >= count);
  await reader.consumer.disconnect();
  return reader.values;
}

const numbers = (count) => Array.from({ length: count }, (_, n) => String(n));

const capabilities = {
  async metadata() {
    const { brokers } = await admin.describeCluster();
    assert.deepEqual(brokers.map((broker) => broker.nodeId).sort(), [1, 2, 3]);
  },
  // Without further packages kafkajs has gzip only.
  async codecs() {
    const topic = await create("js-codecs");
    await produce(topic, ["plain"]);
    await produce(topic, ["gzip ".repeat(50)], { compression: CompressionTypes.GZIP });
    assert.deepEqual(await fromStart(topic, 2), ["plain", "gzip ".repeat(50)]);
  },
  async idempotent() {
    const topic = await create("js-idempotent");
    await produce(topic, numbers(200), { idempotent: true, maxInFlightRequests: 1 });
    assert.deepEqual(await fromStart(topic, 200), numbers(200));
  },
  async transactional() {
    const topic = await create("js-transactional");
    const producer = kafka.producer({ transactionalId: "js-tx", idempotent: true, maxInFlightRequests: 1 });
    await producer.connect();
    for (const [value, commits] of [["a", true], ["b", false], ["c", true]]) {
      const transaction = await producer.transaction();
      await transaction.send({ topic, messages: [{ value, partition: 0 }] });
      await (commits ? transaction.commit() : transaction.abort());
    }
    await producer.disconnect();
    assert.deepEqual(await fromStart(topic, 2), ["a", "c"]);
  },
  async consume() {
    const topic = await create("js-consume");
    await produce(topic, numbers(100));
    const reader = await member("js-consume", topic);
    reader.consumer.seek({ topic, partition: 0, offset: "60" });
    await until(() => reader.values.at(-1), () => reader.values.at(-1) === "99");
    await reader.consumer.disconnect();
    assert.deepEqual(reader.values.slice(-40), numbers(100).slice(60));
    const [offsets] = await admin.fetchTopicOffsets(topic);
    assert.deepEqual([offsets.low, offsets.high], ["0", "100"]);
  },
  async group() {
    const topic = await create("js-group", 4);
    const members = [await member("js-group", topic), await member("js-group", topic)];
    const shares = () => members.map((one) => one.partitions.length);
    await until(shares, () => String(shares()) === "2,2");
    await members[1].consumer.disconnect();
    await until(shares, () => shares()[0] === 4);
    for (let partition = 0; partition < 4; partition++) await produce(topic, [`${partition}`], { partition });
    await until(() => members[0].values, () => members[0].values.length >= 4);
    await members[0].consumer.disconnect();
    assert.deepEqual(members[0].values.sort(), numbers(4));
  },
  async commit() {
    const topic = await create("js-commit");
    await produce(topic, numbers(10));
    const first = await member("js-commit", topic);
    await until(() => first.values, () => first.values.length === 10);
    await first.consumer.commitOffsets([{ topic, partition: 0, offset: "4" }]);
    await first.consumer.disconnect();
    const second = await member("js-commit", topic);
    await until(() => second.values, () => second.values.length >= 6);
    await second.consumer.disconnect();
    assert.deepEqual(second.values, numbers(10).slice(4));
  },
  async admin() {
    const topic = await create("js-admin", 2);
    const { topics } = await soon(() => admin.fetchTopicMetadata({ topics: [topic] }));
    assert.deepEqual(topics[0].partitions.map((partition) => partition.replicas.length), [3, 3]);
    const resource = { type: ConfigResourceTypes.TOPIC, name: topic };
    const described = await soon(() => admin.describeConfigs({ resources: [{ ...resource, configNames: ["retention.ms"] }] }));
    assert.equal(described.resources[0].configEntries[0].configValue, "604800000");
    await admin.deleteTopics({ topics: [topic] });
    await soon(async () => assert.ok(!(await admin.listTopics()).includes(topic)));
  },
  async "broker dies"() {
    const topic = await create("js-dies");
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
    await producer.connect();
    for (const value of numbers(100)) {
      if (value === "30") console.log("@ kill 2");
      if (value === "70") console.log("@ start 2");
      await producer.send({ topic, acks: -1, messages: [{ value, partition: 0 }] });
      await sleep(20);
    }
    await producer.disconnect();
    assert.deepEqual(await fromStart(topic, 100), numbers(100));
  },
};

for (const [name, check] of Object.entries(capabilities)) {
  try {
    await check();
    console.log(`ok ${name}`);
  } catch (error) {
    console.log(`FAIL ${name}: ${String(error.message).replaceAll("\n", " ")}`);
  }
}
process.exit(0);
