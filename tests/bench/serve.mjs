// @ts-check
// The interface `ottla serve`, with kcat and kafkajs as its clients. Only the server is measured.
import assert from 'node:assert/strict';
import { Child, OTTLA } from './child.mjs';
import { connect } from './kafkajs.mjs';

/** A server on free ports. */
export class Server {
  /**
   * The fields of its ready line.
   * @type {Record<string, string>}
   */
  ready = {};
  #trial;

  /**
   * @param {import('./trial.mjs').Trial} trial
   * @param {string[]} options
   */
  constructor(trial, options) {
    this.#trial = trial;
    const fixed = ['--json', '--exit-with-parent', '--base-port=0', '--config=group.initial.rebalance.delay.ms=0'];
    this.child = new Child(trial, [OTTLA, 'serve', ...fixed, ...options]);
  }

  /** @type {(trial: import('./trial.mjs').Trial, ...options: string[]) => Promise<Server>} */
  static start = async (trial, ...options) => {
    const server = new Server(trial, options);
    await server.waitUntilReady();
    return server;
  };

  async waitUntilReady() {
    this.ready = JSON.parse(await this.child.readLine());
  }

  /**
   * @template T
   * @param {() => Promise<T>} work
   * @param {string} [stage]
   */
  time(work, stage) {
    return this.#trial.time(this.child, work, stage);
  }

  /** @param {string[]} lines */
  async control(...lines) {
    for (const line of lines) {
      this.child.write(line);
      const reply = JSON.parse(await this.child.readLine());
      assert.ok(reply.ok, `${line}: ${reply.error}`);
    }
  }

  /**
   * Runs kcat on the topic `t`, and returns its output.
   * @param {string[]} options
   * @param {string} [input]
   */
  kcat(options, input) {
    return new Child(this.#trial, ['kcat', '-b', this.ready.bootstrap_servers, '-t', 't', ...options]).finish(input);
  }

  /** @param {string[]} options */
  async countRecords(...options) {
    return (await this.kcat(['-C', '-e', '-q', '-f', '%o\\n', '-X', 'fetch.wait.max.ms=10', ...options])).length;
  }

  /**
   * Returns a kafkajs client that is disconnected when the trial ends.
   * @param {'admin' | 'producer' | 'consumer'} kind
   * @param {object} [options]
   */
  async client(kind, options) {
    const client = await connect(this.ready.bootstrap_servers, kind, options);
    this.#trial.resources.defer(() => client.disconnect());
    return client;
  }
}
