// The main job, as a person does it: create, produce, consume, kill the leader, see it move, reload, read everything again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { savedToDisks, storedValue } from './stored.mjs';
import { hasBrokers, node, reopen, sees, topic, type } from './terminal.mjs';

useSite();

const SERVERS = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

test('a topic, three records, a dead leader, a reload: nothing is lost', async (t) => {
  const { page, errors, url } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);

  await type(page, 1, `kafka-topics.sh ${SERVERS} --create --topic orders --replica-assignment 2:3:1`);
  await sees(page, 1, 'Created topic orders.');
  await type(page, 1, `kafka-console-producer.sh ${SERVERS} --topic orders`);
  for (const line of ['first', 'second', 'third']) await type(page, 1, line);
  await type(page, 2, `kafka-console-consumer.sh ${SERVERS} --topic orders --from-beginning`);
  for (const line of ['first', 'second', 'third']) await sees(page, 2, line);
  await shot(page, 'lab-running');

  // Kill the leader where it stands.
  const led = (broker) => topic(page, 'orders').locator('.lane-name .is-leader', { hasText: String(broker) }).waitFor();
  await led(2);
  await node(page, 'broker 2').click();
  await page.getByRole('button', { name: 'Kill (kill -9)' }).click();
  // The picture shows the next replica as the leader.
  await led(3);
  await shot(page, 'lab-leader-moved');
  await type(page, 1, 'fourth');
  await sees(page, 2, 'fourth');
  await page.getByRole('textbox', { name: 'Terminal 2 input' }).press('Control+c');
  await sees(page, 2, 'Processed a total of 4 messages');
  await type(page, 2, `kafka-topics.sh ${SERVERS} --describe --topic orders`);
  await sees(page, 2, 'Leader: 3');

  // Without its journal the lab recovers as after a power cut. Records reach the disks after a moment, as on any machine.
  await savedToDisks(page);
  assert.deepEqual(errors, []);
  await page.goto(`${url}icon.svg`);
  await storedValue(page, 'run:sandbox', '');
  await reopen(page, url);
  await type(page, 1, `kafka-console-consumer.sh ${SERVERS} --topic orders --from-beginning --max-messages 4`);
  await sees(page, 1, 'Processed a total of 4 messages');
  for (const line of ['first', 'second', 'third', 'fourth']) await sees(page, 1, line);
  await shot(page, 'lab-after-reload');
  assert.deepEqual(errors, []);
});

test('the sandbox is made with other numbers of brokers and controllers, and stays so', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await lesson.getByLabel('Brokers', { exact: true }).fill('5');
  await lesson.getByLabel('Controllers', { exact: true }).fill('1');
  await lesson.getByRole('button', { name: 'Create', exact: true }).click();
  await node(page, 'broker 5').waitFor();
  const nodes = () => page.getByRole('region', { name: 'Cluster', exact: true }).getByRole('button', { name: /^Faults for/ }).allTextContents();
  await settles(page, async () => (await nodes()).join(' '), '1 2 3 4 5 11');
  await type(page, 1, `kafka-topics.sh ${SERVERS} --create --topic wide --replication-factor 5`);
  await sees(page, 1, 'Created topic wide.');
  await savedToDisks(page);
  await reopen(page, url);
  await topic(page, 'wide').waitFor();
  await settles(page, async () => (await nodes()).join(' '), '1 2 3 4 5 11');
  assert.deepEqual(errors, []);
});
