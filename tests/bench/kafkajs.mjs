// @ts-check
import { createRequire } from 'node:module';

/** The client suites pin its version. It is loaded on demand, because only some cases need it. */
const load = () => createRequire(new URL('../clients/node/', import.meta.url))('kafkajs');

/**
 * @param {string} servers
 * @param {'admin' | 'producer' | 'consumer'} kind
 * @param {object} [options]
 */
export async function connect(servers, kind, options) {
  const { Kafka, logLevel } = load();
  const retry = { initialRetryTime: 20, maxRetryTime: 500, retries: 20 };
  const client = new Kafka({ brokers: servers.split(','), logLevel: logLevel.NOTHING, retry, connectionTimeout: 30_000 })[kind](options);
  await client.connect();
  return client;
}
