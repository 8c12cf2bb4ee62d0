// The live page of `ottla serve`, with Kafka's own Java clients and tools.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { retry } from './retry.mjs';
import { OTTLA } from './served-console.mjs';
import { DIST, NARROW, ONLY_WHOLE, launch, shot, violations } from './site.mjs';

const TOOLS = fileURLToPath(new URL('../../target/clients/java/bin/', import.meta.url));
const LAPTOP = { width: 1366, height: 650 };
const OPTIONS = '--json --base-port 0 --controllers 1 --console --config broker.session.timeout.ms=3000 --config broker.heartbeat.interval.ms=500';

function start(t, program, args) {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'ignore'] });
  t.after(() => child.kill('SIGKILL'));
  return child;
}

async function serve(t, port, ...options) {
  const child = start(t, OTTLA, ['serve', ...OPTIONS.split(' '), '--site', DIST, '--console-port', port, ...options]);
  const [line] = await once(createInterface(child.stdout), 'line');
  return { child, ...JSON.parse(line) };
}

async function openPage(t, server) {
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage({ viewport: LAPTOP });
  page.setDefaultTimeout(90_000);
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.goto(server.console);
  await page.getByRole('link', { name: 'Diagram' }).click();
  await page.getByRole('heading', { name: 'Waiting for a client' }).waitFor();
  return { page, errors };
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const event = (page, hasText) => page.locator('.live-events li', { hasText }).first();

/** Each partition's committed offset, log end offset, lag and the end of its owner's member ID, from the diagram. */
const drawn = (page) => page.locator('.lane').evaluateAll((lanes) => lanes.map((lane) => {
  const [committed, , lag] = [...lane.querySelectorAll('dd')].map((cell) => cell.textContent);
  const owner = [...document.querySelectorAll('.is-reader')].find((card) => card.textContent.includes(lane.dataset.lane));
  return [lane.dataset.lane, committed, /\d+/.exec(lane.querySelector('.slot').title)[0], lag, /member …(\w{4})/.exec(owner?.textContent)?.[1]];
}));

/** The same from `kafka-consumer-groups.sh`. */
async function described(servers) {
  const { stdout } = await promisify(execFile)(`${TOOLS}kafka-consumer-groups.sh`, [...servers, '--describe', '--group', 'billing']);
  const rows = stdout.split('\n').filter((line) => line.startsWith('billing')).map((line) => line.split(/\s+/));
  return rows.map(([, topic, partition, committed, end, lag, member]) => [`${topic}-${partition}`, committed, end, lag, member.slice(-4)]).sort();
}

function startClients(t, servers) {
  const tool = (name, args) => start(t, TOOLS + name, [...servers, '--topic', 'orders', ...args.split(' ')]);
  const settings = '--command-property auto.commit.interval.ms=300 --command-property heartbeat.interval.ms=500';
  const consumers = [1, 2].map(() => tool('kafka-console-consumer.sh', `--group billing --from-beginning ${settings}`));
  const producer = tool('kafka-console-producer.sh', '--reader-property parse.key=true --command-property retries=1000 --command-property request.timeout.ms=30000');
  let sent = 0;
  const send = (count) => {
    for (const end = sent + count; sent < end; sent += 1) producer.stdin.write(`customer-${sent % 7}\t<b>order ${sent}</b>\n`);
    return `${sent} acknowledged · 0 lost by brokers`;
  };
  return { consumers, send };
}

test('the diagram agrees with kafka-consumer-groups.sh after a lost acknowledgement and a failover', async (t) => {
  const server = await serve(t, '0', '--topic', 'orders:3:3:min.insync.replicas=2');
  const { page, errors } = await openPage(t, server);
  const servers = ['--bootstrap-server', server.bootstrap_servers];
  const { consumers, send } = startClients(t, servers);
  await page.getByText(send(40)).waitFor();
  await page.locator('.is-reader', { hasText: /apache-kafka-java 4.*Assigned: orders-/ }).nth(1).waitFor();

  await press(page, 'Lose the next acknowledgement');
  await page.getByRole('button', { name: 'Waiting for a Produce request · Cancel' }).waitFor();
  await page.getByText(send(1)).waitFor();
  await page.getByText('Sent twice, stored once').waitFor();
  await event(page, /acknowledgement for orders-\d, offset \d+, was lost/).waitFor();
  await event(page, 'recognized the duplicate').waitFor();
  await press(page, 'Force a rebalance');
  await event(page, 'No partition moved').getByRole('button', { name: 'Why?' }).click();
  await page.locator('.causes', { hasText: 'You forced group billing to rebalance' }).waitFor();
  await page.keyboard.press('Escape');
  await page.locator('.details').waitFor({ state: 'detached' });

  await press(page, 'Kill broker 3');
  await page.getByText(send(20)).waitFor();
  const total = (rows, column) => rows.reduce((sum, row) => sum + Number(row[column]), 0);
  await retry(async () => assert.equal(total(await drawn(page), 1), 61));
  // Suspended consumers keep their partitions, and let the lag grow.
  for (const consumer of consumers) consumer.kill('SIGSTOP');
  await page.getByText(send(9)).waitFor();
  const rows = await described(servers);
  assert.deepEqual([total(rows, 2), total(rows, 3), new Set(rows.map((row) => row[4])).size], [70, 9, 2]);
  assert.deepEqual(await drawn(page), rows);

  const looks = { laptop: [LAPTOP, 'light'], wide: [{ width: 1920, height: 1080 }, 'dark'], phone: [NARROW, 'light'] };
  for (const [name, [size, colorScheme]] of Object.entries(looks)) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await page.setViewportSize(size);
    assert.deepEqual(await violations(page), [], name);
    await shot(page, `live-${name}`);
  }
  assert.deepEqual(errors, []);
});

test('an input and an output are drawn together, with the group of the lag and what a consumer skipped', ONLY_WHOLE, async (t) => {
  const server = await serve(t, '0', '--topic', 'audit:3', '--topic', 'invoices:3', '--topic', 'orders:3');
  const { page, errors } = await openPage(t, server);
  const tool = (name, args) => start(t, `${TOOLS}kafka-console-${name}.sh`, ['--bootstrap-server', server.bootstrap_servers, ...args.split(' ')]);
  const orders = tool('producer', '--topic orders --reader-property parse.key=true');
  orders.stdin.write('ada\tone\n');
  await page.getByText('1 acknowledged').first().waitFor();
  await once(tool('consumer', '--topic orders --group billing --from-beginning --max-messages 1 --command-property client.id=billing'), 'exit');
  await page.locator('[data-place="topic:orders"]').getByText('Group billing (no members)').waitFor();
  const partition = await page.locator('.lane:has(.record)').getAttribute('data-lane');
  const relay = `--topic orders --partition ${partition.at(-1)} --command-property client.id=relay`;
  await once(tool('consumer', `${relay} --offset earliest --max-messages 1`), 'exit');
  orders.stdin.write('ada\ttwo\nada\tthree\n');
  await page.getByText('3 acknowledged · 0 lost by brokers').waitFor();
  tool('consumer', `${relay} --offset latest`);
  await event(page, `Consumer relay, which has no group, skipped offsets 1 to 2 of ${partition}`).waitFor();

  tool('producer', '--topic invoices').stdin.write('due\n');
  const topics = () => page.locator('.topic').evaluateAll((all) => all.map((topic) => topic.dataset.place));
  await retry(async () => assert.deepEqual(await topics(), ['topic:orders', 'topic:invoices']));
  await page.getByText('The broker stores a batch of invoices').waitFor();
  for (const [name, size] of Object.entries({ phone: NARROW, laptop: LAPTOP })) {
    await page.setViewportSize(size);
    assert.deepEqual(await violations(page), [], name);
    await shot(page, `live-two-topics-${name}`);
  }
  await page.getByRole('group', { name: 'Topics' }).getByRole('button', { name: 'orders' }).click();
  await retry(async () => assert.deepEqual(await topics(), ['topic:invoices']));
  assert.deepEqual(errors, []);
});

test('the page takes typed faults, and reconnects after a restart', ONLY_WHOLE, async (t) => {
  const first = await serve(t, '0', '--topic', 'orders');
  const { page } = await openPage(t, first);
  first.child.stdin.write('kill 1\n');
  await page.getByText('More faults').click();
  for (const [line, reply] of [['request Produce error <b>', "'<b>' cannot be injected"], ['fault request Fetch delay 1s', 'by 1000 ms · 0 hits']]) {
    await page.getByLabel('Fault command').fill(line);
    await press(page, 'Run');
    await page.getByText(reply).waitFor();
  }
  await press(page, 'Cancel');
  await page.locator('.live-armed li').waitFor({ state: 'detached' });

  first.child.kill('SIGKILL');
  await page.getByText('Disconnected').waitFor();
  const second = await serve(t, new URL(first.console).port, '--topic', 'payments');
  await page.getByText(second.bootstrap_servers).waitFor();
  second.child.stdin.write('kill 2\n');
  await event(page, 'You killed broker 2.').waitFor();
  assert.equal(await event(page, 'You killed broker 1.').count(), 0);
});

test('an offline partition says so, and Why is offered only while it is offline', ONLY_WHOLE, async (t) => {
  const server = await serve(t, '0', '--topic', 'orders:3:1');
  const { page } = await openPage(t, server);
  server.child.stdin.write('kill leader orders 0\n');
  await page.locator('[data-lane="orders-0"]', { hasText: 'Offline.' }).waitFor();
  const why = event(page, 'No leader is available for orders-0').getByRole('button', { name: /have no leader/ });
  await why.waitFor();
  await shot(page, 'live-offline');
  await page.locator('.live-side').getByRole('button', { name: /Start broker/ }).click();
  await event(page, 'became the leader of orders-0').waitFor();
  await why.waitFor({ state: 'detached' });
});
