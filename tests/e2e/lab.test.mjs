// The main job, as a person does it: create, produce, consume, kill the leader, see it move, reload, read everything again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultsMenu, hasNode, newClusterForm } from './controls.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite } from './site.mjs';
import { savedToDisks, storedValue } from './stored.mjs';
import { hasBrokers, reopen, sees, topic, type } from './terminal.mjs';

useSite();

const SERVERS = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

test('a topic, three records, a dead leader, a reload: nothing is lost', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);

  await type(page, 1, `kafka-topics.sh ${SERVERS} --create --topic orders --replica-assignment 2:3:1`);
  await sees(page, 1, 'Created topic orders.');
  await type(page, 1, `kafka-console-producer.sh ${SERVERS} --topic orders`);
  for (const line of ['first', 'second', 'third']) await type(page, 1, line);
  await type(page, 2, `kafka-console-consumer.sh ${SERVERS} --topic orders --from-beginning`);
  for (const line of ['first', 'second', 'third']) await sees(page, 2, line);
  await shot(page, 'lab-running');

  const led = (broker) => topic(page, 'orders').locator('.lane-name .is-leader', { hasText: String(broker) }).waitFor();
  await led(2);
  await faultsMenu(page, 'Kill broker 2');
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
  const form = await newClusterForm(page);
  await form.getByLabel('Brokers', { exact: true }).fill('5');
  await form.getByLabel('Controllers', { exact: true }).fill('1');
  await form.getByRole('button', { name: 'Create', exact: true }).click();
  await hasNode(page, 'broker 5');
  const hasAllNodes = async () => {
    const names = (await faultsMenu(page)).locator('.fault-row > b');
    await settles(page, () => names.allTextContents(), ['Broker 1', 'Broker 2', 'Broker 3', 'Broker 4', 'Broker 5', 'Controller 11']);
    await page.keyboard.press('Escape');
  };
  await hasAllNodes();
  await type(page, 1, `kafka-topics.sh ${SERVERS} --create --topic wide --replication-factor 5`);
  await sees(page, 1, 'Created topic wide.');
  await savedToDisks(page);
  await reopen(page, url);
  await topic(page, 'wide').waitFor();
  await hasAllNodes();
  assert.deepEqual(errors, []);
});
