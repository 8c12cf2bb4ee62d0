// @ts-check
// The application for `ottla test`. It copies `orders` to `invoices`, at least once.
import { connect } from './kafkajs.mjs';

const servers = process.env.BOOTSTRAP_SERVERS ?? '';
const producer = await connect(servers, 'producer');
const consumer = await connect(servers, 'consumer', { groupId: 'copier', maxWaitTimeInMs: 500 });
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  /** @param {{ batch: { messages: { key: Buffer, value: Buffer }[] } }} received */
  eachBatch: ({ batch }) => producer.send({ topic: 'invoices', messages: batch.messages.map(({ key, value }) => ({ key, value })) }),
});
