// Two tabs on a page that came over plain http, where browsers have no locks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { advance } from './engine.mjs';
import { open, useSite } from './site.mjs';
import { savedToDisks } from './stored.mjs';
import { SERVER, idle, output, reopen, sees, topic, type } from './terminal.mjs';

useSite({ host: 'ottla.test' });

test('two tabs without locks: one keeps the lab, and taking over ends the other\'s writing at once', async (t) => {
  const { page: first, url } = await open(t, { path: '#/sandbox' });
  assert.equal(await first.evaluate(() => navigator.locks), undefined);
  await type(first, 1, `kafka-topics.sh ${SERVER} --create --topic one --replication-factor 3`);
  await sees(first, 1, 'Created topic one.');
  await savedToDisks(first);

  const second = await first.context().newPage();
  await second.goto(`${url}#/sandbox`);
  await second.getByText('Your saved lab is open in another tab').waitFor();
  await second.getByRole('button', { name: 'Use this tab' }).click();
  await first.getByText('Another tab has taken over your saved lab').waitFor();
  await topic(second, 'one').waitFor();

  // The first goes on in memory, and nothing of it reaches the storage.
  await type(first, 1, `kafka-topics.sh ${SERVER} --create --topic stray`);
  await sees(first, 1, 'Created topic stray.');
  await advance(first, 2_500);
  await type(second, 1, `kafka-topics.sh ${SERVER} --create --topic two --replication-factor 3`);
  await sees(second, 1, 'Created topic two.');
  await savedToDisks(second);
  await first.close();
  await reopen(second, url);
  await type(second, 1, `kafka-topics.sh ${SERVER} --list`);
  await sees(second, 1, 'two');
  await idle(second, 1);
  assert.doesNotMatch(await output(second, 1).innerText(), /stray/);
});
