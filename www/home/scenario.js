// The run behind the front page's diagram: with acks=1, a leader failure loses an acknowledged record.

/**
 * The parts of `LabView` (`src/simulation/view/src/cluster.rs`) that the front page reads.
 * @typedef {{ offset: number, value: string | null, confirmed: boolean }} Cell
 * @typedef {{ topic: string, high_watermark: number, log_end_offset: number, cells: Cell[] }} Replica
 * @typedef {{ id: number, state: string, replicas: Replica[] }} Broker
 * @typedef {{ leader: number | null, isr: number[] }} Partition
 * @typedef {{ kind: string, topic: string, first_offset: number, records: number }} LedgerEntry
 * @typedef {object} View
 * @property {number} now_us
 * @property {Broker[]} brokers
 * @property {{ name: string, partitions: Partition[] }[]} topics
 * @property {{ kind: string }[]} clients
 * @property {{ acknowledged: number, lost: number, entries: LedgerEntry[] }} ledger
 */

/**
 * @typedef {object} Step
 * @property {object[]} inputs Each is a `LabInput` (`src/simulation/view/src/input.rs`).
 * @property {(view: View) => boolean} until When the step is complete.
 * @property {number} [hold_ms] Virtual time for the visitor to look at the result.
 * @property {number} [speed] Virtual time per real time, 1 by default.
 * @property {string} [caption] The id of the message to show from this step on.
 * @property {string} [event] The timeline marker that appears when the step is complete.
 */

export const TOPIC = 'orders';

/** @param {View} view */
export const partitionOf = (view) => view.topics.find(({ name }) => name === TOPIC)?.partitions[0];

/** @param {Broker | undefined} broker */
export const replicaOn = (broker) => broker?.replicas.find(({ topic }) => topic === TOPIC);

/** @param {View} view */
export const leaderReplica = (view) => replicaOn(view.brokers.find(({ id }) => id === partitionOf(view)?.leader));

const SERVER = '--bootstrap-server localhost:9092';
const type = (/** @type {string} */ text, terminal = 0) => ({ type: { terminal, text } });
const cut = (/** @type {number} */ a, /** @type {number} */ b) => [[a, b], [b, a]].map(([from, to]) => ({ link: { from, to, action: 'cut' } }));
const committed = (/** @type {number} */ offset) => (/** @type {View} */ view) => leaderReplica(view)?.high_watermark === offset;
const acknowledged = (/** @type {number} */ count) => (/** @type {View} */ view) => view.ledger.acknowledged === count;

/** @type {Step[]} */
export const STEPS = [
  {
    inputs: [type(`kafka-topics.sh ${SERVER} --create --topic ${TOPIC} --replica-assignment 1:2:3 --config min.insync.replicas=2`, 1)],
    until: committed(0),
    speed: 4,
    caption: 'demo-replicating',
  },
  {
    inputs: [type(`kafka-console-producer.sh ${SERVER} --topic ${TOPIC} --request-required-acks 1 --timeout 5`)],
    until: (view) => view.clients.some(({ kind }) => kind === 'producer'),
    hold_ms: 600,
    event: 'producer',
  },
  { inputs: [type('order 1')], until: committed(1), hold_ms: 1000 },
  { inputs: [type('order 2')], until: committed(2), hold_ms: 1000 },
  { inputs: [type('order 3')], until: committed(3), hold_ms: 1500 },
  { inputs: [...cut(1, 2), ...cut(1, 3), type('order 4')], until: acknowledged(4), hold_ms: 4000, caption: 'demo-isolated' },
  {
    inputs: [{ node: { node: 1, action: 'kill' } }],
    until: (view) => view.brokers[0]?.state === 'down',
    caption: 'demo-crashed',
    event: 'fault',
  },
  { inputs: [], until: (view) => partitionOf(view)?.leader === 2, speed: 2, event: 'election' },
  { inputs: [], until: (view) => view.ledger.lost > 0, hold_ms: 1500, caption: 'demo-result', event: 'loss' },
  { inputs: [type('order 5')], until: committed(4), hold_ms: 1000 },
  // The run ends with a record that is acknowledged but above the high watermark.
  { inputs: [...cut(2, 3), type('order 6')], until: acknowledged(6) },
];
