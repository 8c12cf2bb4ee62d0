// An engine that only repeats what it is given: the components are tested on every state that a real engine may be in, and
// on some that it should never reach.
import { gzipSync } from 'node:zlib';

// The page searches a link for passwords before it shows it, so this one is valid. It is stored uncompressed, to be long.
const LINK = `1.${gzipSync(`{}\n{"lab":{"config":{}}}${'\n'.repeat(400)}`, { level: 0 }).toString('base64url')}`;

/// The page's worker says `messages` once a lab is opened, and echoes typed lines. Gives the list of what it is sent. When the page is loaded
/// again the lab is a kept one.
export async function fakeEngine(page, messages) {
  await page.exposeFunction('noteSent', (text) => sent.push(JSON.parse(text)));
  const sent = [];
  const script = (visit) => `
    const post = (message) => postMessage(JSON.stringify({ Message: message }));
    const messages = ${JSON.stringify(messages)};
    const contents = { files: [], lines: [], setup: [], settings: [], has_disks: false, is_comparison: false };
    const begin = (lesson) => messages.forEach((message) => {
      const opened = message.session?.opened;
      post(opened ? { session: { opened: { ...opened, lesson, restored: ${visit > 0} } } } : message);
    });
    onmessage = ({ data }) => {
      if (data.says) return say(data.says);
      if (typeof data !== 'string') return; // the engine's module
      const { session, input, clock, lesson, history, inspect } = JSON.parse(data);
      if (session?.await_applied) post({ session: { applied: session.await_applied } });
      if (session?.open) begin(session.open.lesson);
      if (lesson === 'restart_step') {
        post({ lesson: { step_restarted: { terminals: 2 } } });
        messages.filter((message) => !message.session?.opened).forEach(post);
      }
      if (clock === 'pause') post({ cluster: { clock: { playing: false, speed: 1000 } } });
      if (clock === 'play') post({ cluster: { clock: { playing: true, speed: 1000 } } });
      const answers = ${JSON.stringify(lookedBack())};
      if (inspect === 'report') post({ inspect: { report: { markdown: '', causes: '' } } });
      if (input?.apply) post({ session: 'inputs_saved' });
      if (inspect?.xray) post({ inspect: { xray: { line: inspect.xray.line, view: answers.view } } });
      if (inspect?.xray_exchange) post({ inspect: { xray_exchange: { ...answers.exchange, ...inspect.xray_exchange } } });
      if (inspect?.script) post({ inspect: { script: { terminal: inspect.script.terminal, text: answers.script } } });
      if (input?.complete) {
        const { terminal, before } = input.complete;
        const from = before.lastIndexOf(' ') + 1;
        const known = ['kafka-topics.sh ', 'payments-with-a-long-name '];
        post({ terminal: { completions: { terminal, before, from, words: known.filter((word) => word.startsWith(before.slice(from))) } } });
      }
      // The past is the picture of now, with the time of then.
      const view = messages.findLast((message) => message.cluster?.view)?.cluster.view;
      const turn = (at_us) => {
        post({ cluster: { clock: { playing: false, speed: 1000 } } });
        post({ terminal: { running: [null, null] } });
        post({ cluster: { view: { ...view, now_us: at_us, wall_ms: view.wall_ms - Math.round((view.now_us - at_us) / 1000) } } });
      };
      const look = (at_us, undone) => {
        post({ history: { rewound: { terminals: 2, at_us, visit: { now_us: view.now_us, undone } } } });
        post({ terminal: { output: [0, 1].map((terminal) => ({ terminal, stream: 'stdout', text: 'as it was\\n$ ' })) } });
        turn(at_us);
      };
      const visit = () => look(history.rewind.at_us, false);
      if (history?.rewind) waiting ? waiting.push(visit) : visit();
      if (history === 'undo') {
        const { entries } = messages.find((message) => message.history?.timeline).history.timeline;
        look(entries.findLast((entry) => entry.what.input).at_us, true);
      }
      if (history === 'return_to_present') { post({ history: 'at_present' }); turn(view.now_us); }
      if (inspect === 'list_run_contents') post({ inspect: { run_contents: contents } });
      if (history?.share) post({ history: { link: { link: { Ok: '${LINK}' }, contents } } });
      const typed = input?.apply?.type;
      if (typed) post({ terminal: { output: [
        { terminal: typed.terminal, stream: 'typed', text: typed.text + '\\n' },
        { terminal: typed.terminal, stream: 'stdout', text: 'done: ' + typed.text + '\\n$ ' },
      ] } });
    };
    // Told to be slow, it shows a moment of the past when it is told that it is there.
    let waiting = null;
    const say = (data) => {
      if (data === 'slow') waiting = [];
      else if (data === 'there') waiting.splice(0).forEach((visit) => visit());
      else post(data);
    };
    postMessage('"Ready"');
    post({ session: 'ready' });
  `;
  await page.addInitScript(() => {
    // The test shares the page's channel to the worker, so that their messages stay in order.
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (data) {
      window.engineSays = (says) => postMessage.call(this, { says });
      if (typeof data === 'string' && !JSON.parse(data).session?.await_applied) window.noteSent(data);
      postMessage.call(this, data);
    };
  });
  // The engine's module is read by nobody here: an empty one is there at once.
  const body = Buffer.from('0061736d01000000', 'hex');
  await page.route('**/engine_{bg,basics,rest}-*.wasm*', (route) => route.fulfill({ contentType: 'application/wasm', body }));
  let visits = 0;
  await page.route('**/worker-*.js', (route) => {
    visits += 1;
    return route.fulfill({ contentType: 'text/javascript', body: script(visits - 1) });
  });
  return sent;
}

/// What the engine answers about commands that were typed.
function lookedBack() {
  const exchange = (number, api, version, more = {}) => ({
    number, at_us: 80_600_000 + number * 2_000, node: 1, api, version, request_bytes: 40 + number,
    answer: [80_601_200 + number * 2_000, 512], errors: [], ...more,
  });
  const field = (name, value, start, end, fields = []) => ({ name, value, start, end, fields });
  return {
    view: {
      line: 1, terminal: 0, text: 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders', at_us: 80_000_000,
      ended_us: 81_250_000, left_out: 12, forgotten: false,
      exchanges: [
        exchange(0, 'ApiVersions', 4), exchange(1, 'Metadata', 13),
        exchange(14, 'CreateTopics', 7, { errors: ['TOPIC_ALREADY_EXISTS'] }), exchange(15, 'Produce', 13, { answer: null }),
      ],
      changes: [
        { what: 'topic', name: 'orders', before: null, after: '3' },
        { what: 'config', name: 'orders: retention.ms', before: '604800000', after: '60000' },
      ],
      later: [{ what: 'isr', name: 'payments-with-a-long-name-0', before: '1, 2, 3', after: '1, 2' }],
      other_tool: ['kcat', 'kcat -L -b localhost:9092'],
    },
    exchange: {
      line: 1, number: 0,
      request: { size: 12, hex: '0013000700000005ffff0002', problem: null, fields: [
        field('RequestApiKey', '19', 0, 2), field('RequestApiVersion', '7', 2, 4), field('CorrelationId', '5', 4, 8),
        field('ClientId', 'null', 8, 10), field('Topics', '', 11, 12, [field('0', '', 12, 12, [field('Name', '"orders"', 12, 12)])]),
      ] },
      answer: { size: 6, hex: '00000005', problem: 'the frame ends too early', fields: [
        field('CorrelationId', '5', 0, 4), field('ErrorCode', 'TOPIC_ALREADY_EXISTS', 4, 6),
      ] },
    },
    script: '#!/usr/bin/env bash\nBOOTSTRAP="${BOOTSTRAP:-localhost:9092}"\n',
  };
}

const cells = (from, to, keys, epochs = () => 0) => Array.from({ length: to - from }, (_, index) => {
  const offset = from + index;
  const key = keys ? ['alice', 'bob', 'carol', 'dave'][offset % 4] : null;
  const written = { timestamp_ms: 1772355600000 + offset, writer: 301, confirmed: offset < 1234 };
  return { offset, leader_epoch: epochs(offset), key, value: `line ${offset}`, ...written };
});

const replica = (broker, topic, partition, leader, more = {}) => ({
  topic, partition, is_leader: broker === leader, in_sync: true, leader_epoch: 0, log_start_offset: 0, high_watermark: 5,
  log_end_offset: 5, cells: cells(0, 5, true), ...more,
});

const topic = (name, partitions, internal = false) => ({
  name, internal,
  partitions: Array.from({ length: partitions }, (_, partition) => ({
    partition, leader: 1 + (partition % 3), leader_epoch: 0, replicas: [1, 2, 3], isr: [1, 2, 3], elr: [],
  })),
});

/// A cluster at work: one broker paused, one behind, a consumer and a producer.
export function busyView() {
  const states = { 1: 'running', 2: 'running', 3: 'paused' };
  const well = { disk_extra_ms: 0, disk_full: false, disk_failing: false, clock_skew_ms: 0 };
  const broker = (id) => ({
    id, port: 9091 + id, pid: 100 + id, state: states[id], unfenced: id !== 3,
    faults: id === 2 ? { ...well, disk_extra_ms: 200, clock_skew_ms: -5000 } : well,
    replicas: [
      replica(id, '__consumer_offsets', 0, 2, { cells: cells(0, 5, false) }),
      replica(id, 'orders', 0, 1, {
        in_sync: id !== 3, log_start_offset: 40, high_watermark: 1234, log_end_offset: id === 1 ? 1236 : 1234, leader_epoch: 2,
        cells: cells(1225, id === 1 ? 1236 : 1234, true, (offset) => (offset < 1229 ? 1 : 2)),
        eligible: id === 3, diverges_at: id === 3 ? 1231 : null, older_segments: 3,
        segments: [{ base_offset: 900, size_bytes: 1000 }, { base_offset: 1100, size_bytes: 3000 }, { base_offset: 1230, size_bytes: 90 }],
      }),
      replica(id, 'orders', 1, 2, { in_sync: id !== 3 }),
      replica(id, 'payments-with-a-long-name', 0, 2, { cells: cells(0, 3, false), high_watermark: 3, log_end_offset: 3 }),
      replica(id, 'empty', 0, 1, { cells: [], high_watermark: 0, log_end_offset: 0 }),
    ],
  });
  const controller = (id, role) => ({
    id, port: 9181 + id, pid: 200 + id, state: role ? 'running' : 'down', role, epoch: 3, log_end_offset: 1042, high_watermark: 1042,
    followers: role === 'Leader'
      ? [{ id: 11, votes: true, log_end_offset: 1042 }, { id: 13, votes: true, log_end_offset: 700 }, { id: 1, votes: false, log_end_offset: -1 }]
      : [],
  });
  return {
    now_us: 83_456_000, wall_ms: 1772355612345,
    brokers: [1, 2, 3].map(broker),
    controllers: [controller(11, 'Follower'), controller(12, 'Leader'), controller(13, '')],
    topics: [topic('__consumer_offsets', 1, true), topic('empty', 1), topic('orders', 2), topic('payments-with-a-long-name', 1)],
    clients: [
      { pid: 301, command: 'kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders', kind: 'producer', terminal: 0,
        group: null, connected_to: [1, 2], positions: [], records: 1241, writes: ['orders'],
        producer: { acks: -1, linger_ms: 1000, is_idempotent: true, producer: [7, 0], transaction: null, buffer_bytes: 33_554_432,
          free_bytes: 33_554_000, blocked: 0,
          partitions: [{ partition: 'orders-0', filled_percent: [1], waiting: 0, in_flight: 2, attempts: 1 }] } },
      { pid: 302, command: 'kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --group billing',
        kind: 'consumer', terminal: 1, group: 'billing', connected_to: [1, 2], records: 900, reads: ['orders'],
        member: { generation: 4, instance: null, heartbeat_us: 82_000_000, session_timeout_ms: 45_000, polled_us: 83_400_000, max_poll_interval_ms: 300_000 },
        positions: [{ topic: 'orders', partition: 0, position: 1200 }, { topic: 'orders', partition: 1, position: 5 }] },
    ],
    exited: [{ pid: 300, command: 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders', terminal: 0,
      next_pid: 301, is_killed: false, writes: [], reads: [], worker: null, is_registry: false, instance: null }],
    groups: [{ id: 'billing', kind: 'classic', state: 'Stable', generation: 4, assignment_epoch: null, coordinator: 2,
      members: [{ client: 'console-consumer-2b1f', epoch: null, assigned: ['orders-0', 'orders-1'], awaited: [] }], committed: [['orders', 0, 1100], ['orders', 1, 5]] }],
    flights: [
      { from: -1, to: 1, api: 'Produce', is_response: false, sent_us: 83_455_800, arrives_us: 83_456_300 },
      { from: 2, to: 1, api: 'Fetch', is_response: false, sent_us: 83_455_900, arrives_us: 83_456_050 },
      { from: 12, to: 2, api: 'BrokerHeartbeat', is_response: true, sent_us: 83_455_700, arrives_us: 83_456_400 },
    ],
    links: [
      { from: 1, to: 3, cut: true, extra_ms: 0, lossy_percent: 0 }, { from: 3, to: 1, cut: true, extra_ms: 0, lossy_percent: 0 },
      { from: 2, to: 1, cut: false, extra_ms: 0, lossy_percent: 20 },
    ],
    ledger: {
      acknowledged: 1241, lost: 3, read: 900, out_of_order: 0, duplicated: 0,
      partitions: [
        { topic: 'orders', partition: 0, by_leader: 30, by_all: 1206, unconfirmed: 0, durable: 1233, readable: 1231, lost: 3,
          out_of_order: 0, duplicated: 0, has_leader: true },
        { topic: 'payments-with-a-long-name', partition: 0, by_leader: 5, by_all: 0, unconfirmed: 12, durable: 0, readable: 0, lost: 0,
          out_of_order: 0, duplicated: 0, has_leader: false },
      ],
      entries: [{
        kind: 'lost', topic: 'orders', partition: 0, first_offset: 1200, records: 3, found_again: false,
        reason: 'unclean election: broker 1 became leader (epoch 2) with a log that ended at 1200, and it was not in sync',
        events: [
          { at_us: 60_000_000, node: -1, text: 'process 301 asked broker 2 to write 3 records', line: null },
          { at_us: 60_010_000, node: 2, text: 'acknowledged at offset 1200 (acks=1)', line: null },
          { at_us: 61_000_000, node: null, text: 'node 2 killed', line: 7 },
          { at_us: 70_000_000, node: 1, text: 'orders-0: leader, epoch 2; its log ends at 1200', line: 9 },
        ],
      }],
    },
  };
}

/// A cluster with so many partitions on each broker.
export function crowdedView(partitions) {
  const view = busyView();
  for (const broker of view.brokers) {
    broker.replicas = Array.from({ length: partitions }, (_, partition) => replica(broker.id, 'clicks', partition, 1 + (partition % 3)));
  }
  return { ...view, topics: [topic('clicks', partitions)] };
}

export const opened = { session: { opened: { lesson: 'first-records', restored: false, terminals: 2 } } };

/// What was done and what came of it, in a lab at work.
export const line = () => {
  const did = (seconds, terminal, text, reads = false) => ({ at_us: seconds * 1e6, what: { input: { input: { type: { terminal, text } }, reads } } });
  const happened = (seconds, node, what) => ({ at_us: seconds * 1e6, what: { event: { id: 0, at_us: seconds * 1e6, node, text: '', what, interesting: true } } });
  const fault = (node, what) => ({ fault: { node, pid: null, what } });
  const partition = { topic: 'tips', partition: 0, leader_before: 1, leader: 2, epoch: 1, isr_before: [1, 2, 3], isr: [2, 3] };
  return { history: { timeline: { replace: true, entries: [
    did(41, 0, 'kafka-console-producer.sh --bootstrap-server localhost:9092 --topic tips --producer-property acks=1'),
    did(44.2, 0, 'one euro', true),
    did(47, 1, 'fault link 1 2 cut; fault link 1 3 cut'),
    happened(47.1, null, fault(1, { link_cut: { to: 2 } })), happened(47.1, null, fault(2, { link_cut: { to: 1 } })),
    happened(47.3, null, fault(1, { link_cut: { to: 3 } })), happened(47.3, null, fault(3, { link_cut: { to: 1 } })),
    did(52, 0, 'two euros', true),
    did(60, 1, 'fault kill 1'),
    happened(60.1, null, fault(1, 'killed')),
    { at_us: 61e6, what: { diagnostic: { terminal: 0, text: '[2026-01-01 00:01:01,000] WARN [Producer clientId=p] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.' } } },
    happened(69, 12, { metadata_changed: { reason: 'session_expired', changes: [{ partition }] } }),
    { at_us: 69.1e6, what: { lost: { topic: 'tips', partition: 0, records: 1 } } },
    happened(78, null, fault(1, { link_healed: { to: 2 } })),
  ] } } };
};

/// Another run of that lab, in which the tips were written otherwise.
export const otherRuns = () => {
  const [first, second, ...rest] = line().history.timeline.entries.filter((entry) => !entry.what.lost && !entry.what.diagnostic);
  const input = { type: { terminal: 0, text: first.what.input.input.type.text.replace('acks=1', 'acks=all') } };
  const moments = [{ at_us: first.at_us, what: { input: { input, reads: false } } }, second, ...rest];
  return { history: { branches: [{ id: 1, from_us: 40.5e6, to_us: 80e6, did: input, acknowledged: 3, lost: 0, moments }] } };
};

/// What a lab at work says first.
export const busy = () => [
  opened,
  { cluster: { clock: { playing: true, speed: 1000 } } },
  { cluster: { view: busyView() } },
  { terminal: { output: [
    { terminal: 0, stream: 'stdout', text: '$ ' },
    { terminal: 0, stream: 'typed', text: 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders\n', line: 1 },
    { terminal: 0, stream: 'stdout', text: 'Created topic orders.\n$ ' },
    { terminal: 0, stream: 'typed', text: 'kafka-topics.sh --create --topic orders --bootstrap-server localhost:9092\n' },
    { terminal: 0, stream: 'stderr', text: "Error while executing topic command : Topic 'orders' already exists.\n" },
    { terminal: 0, stream: 'stdout', text: '$ ' },
    { terminal: 1, stream: 'stdout', text: '$ ' },
  ] } },
  { terminal: { marks: [{ terminal: 0, line: 1 }] } },
  { terminal: { running: [null, null] } },
  { cluster: { events: [
    { id: 0, at_us: 80_000_000, node: 12, text: 'Broker 3 has been fenced: no heartbeat for 9 s', interesting: true,
      what: { session_expired: { broker: 3, allowed_ms: 9000 } } },
    { id: 1, at_us: 81_000_000, node: 1, text: 'Fetch from broker 2 at offset 1234', interesting: false, what: 'other' },
    { id: 2, at_us: 82_500_000, node: 12, text: 'ISR of orders-0 shrank from 1, 2, 3 to 1, 2', interesting: true,
      what: { metadata_changed: { reason: 'leader', changes: [{ partition: {
        topic: 'orders', partition: 0, leader_before: 1, leader: 1, epoch: 2, isr_before: [1, 2, 3], isr: [1, 2],
      } }] } } },
  ] } },
  { lesson: { goals: [
    { id: 'topic', text: 'Create the topic greetings', done: true, hints: [], more_hints: 3 },
    { id: 'written', text: 'Produce three records to greetings', done: false, more_hints: 2,
      hints: ['A producer writes what you type, a record a line.'] },
    { id: 'read', text: 'Consume all three records with one consumer', done: false, hints: [], more_hints: 3 },
  ] } },
];

/** Goes on to the third step of the first lesson, which has a prediction. `busy` must have opened the lab. */
export async function toPrediction(page) {
  const { goals } = busy().find((message) => message.lesson?.goals).lesson;
  await page.evaluate((message) => window.engineSays(message), { lesson: { goals: goals.map((goal) => ({ ...goal, done: goal.id !== 'read' })) } });
  for (const step of [0, 1]) await page.locator(`.screen[data-step="${step}"]`).getByRole('button', { name: 'Continue anyway' }).click();
  await page.locator('#answers').waitFor();
}
