// What the page keeps: labs of earlier releases, damaged ones, labs as files, and a storage that fails.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe, test } from 'node:test';
import { mainMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { retry } from './retry.mjs';
import { DIST, ONLY_WHOLE, built, open, settles, shot, useSite } from './site.mjs';
import { restore, saved, savedToDisks } from './stored.mjs';
import { SERVER, hasBrokers, inputOf, reopen, sees, topic, type } from './terminal.mjs';

useSite();

/// Changes what stands in a store of the database.
const edit = (page, store, change) => page.evaluate(async ([name, body]) => {
  const done = (request) => new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  const database = await done(indexedDB.open('ottla'));
  const rows = database.transaction(name, 'readwrite').objectStore(name);
  const [keys, values] = [await done(rows.getAllKeys()), await done(rows.getAll())];
  for (const [at, key] of keys.entries()) await done(rows.put(new Function('value', `return ${body}`)(values[at]), key));
  database.close();
}, [store, change]);

/// The settings' list of kept labs.
async function keptLabs(page) {
  await mainMenu(page, 'Settings');
  const list = page.getByRole('group', { name: 'Saved labs' });
  await list.getByRole('listitem').first().waitFor();
  return list;
}

test('a lab of format 1 opens whole, twice', async (t) => {
  const { page, errors, url } = await open(t, { path: 'icon.svg', ready: false });
  await restore(page, 'page-1.json');
  for (const visit of [1, 2]) {
    await reopen(page, url);
    await type(page, 1, `kafka-console-consumer.sh ${SERVER} --topic orders --from-beginning --max-messages 600 | tail -n 1`);
    await sees(page, 1, 'Processed a total of 600 messages');
    await saved(page, 'sandbox');
    assert.deepEqual(errors, [], `visit ${visit}`);
  }
  // Lines typed and goals reached are there, too.
  const input = await inputOf(page, 2);
  await input.press('ArrowUp');
  await input.press('ArrowUp');
  await retry(async () => assert.match(await input.inputValue(), /--group billing/));
});

test('a lab that can\'t be opened is set aside; as a file it opens again', async (t) => {
  const { page, url } = await open(t, { path: '#/sandbox' });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic precious --replication-factor 3`);
  await sees(page, 1, 'Created topic precious.');
  await savedToDisks(page);
  let list = await keptLabs(page);
  const [file] = await Promise.all([page.waitForEvent('download'), list.getByRole('button', { name: 'Download' }).click()]);
  const labFile = await file.path();

  // As if a later release had added a setting to the lab.
  await page.goto(`${url}icon.svg`);
  await edit(page, 'labs', 'value.replace(\'"brokers":3\', \'"brokers":3,"later":true\')');
  await reopen(page, url);
  await page.getByText(/could not be opened.*still listed under Saved labs/).waitFor();
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic other`);
  await sees(page, 1, 'Created topic other.');
  await savedToDisks(page);
  await reopen(page, url);
  list = await keptLabs(page);
  await retry(async () => assert.equal(await list.getByRole('listitem').count(), 2));
  await list.getByText(/Archived: .*later/).waitFor();
  await shot(page, 'kept-labs');

  await page.locator('input[type=file][accept=".lab"]').setInputFiles(labFile);
  await topic(page, 'precious').waitFor();
  await page.locator('input[type=file][accept=".lab"]').waitFor({ state: 'detached' });
  await saved(page, 'sandbox');
  list = await keptLabs(page);
  await settles(page, () => list.getByRole('listitem').count(), 3);
  await list.getByRole('button', { name: 'Delete' }).first().click();
  await list.getByRole('button', { name: 'Delete permanently?' }).click();
  await page.waitForFunction(() => document.querySelectorAll('.kept-labs li').length === 2);
});

/// Cuts the worker's connections to the database while `globalThis.cut` is true, as browsers do with tabs in the background; 'full' leaves no room.
const CUT = `
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (...args) {
    if (globalThis.cut === true) globalThis.refusals += 1;
    if (globalThis.cut === true) throw new DOMException('The database connection is closing.', 'InvalidStateError');
    return transaction.apply(this, args);
  };
  const { put } = IDBObjectStore.prototype;
  IDBObjectStore.prototype.put = function (...args) {
    if (globalThis.cut === 'full') throw new DOMException('There is no room.', 'QuotaExceededError');
    return put.apply(this, args);
  };
`;

/** Opens the sandbox with a worker that runs `script` first. */
function openWithScript(t, script) {
  const prepare = (page) => page.context().route('**/worker-*.js*', async (route) => {
    const worker = await readFile(`${DIST}/${await built('worker.js')}`, 'utf8');
    await route.fulfill({ contentType: 'text/javascript', body: script + worker });
  });
  return open(t, { path: '#/sandbox', prepare });
}

/// The sandbox with a storage that can be made to fail.
async function openFailing(t) {
  const { page, url } = await openWithScript(t, CUT);
  const cut = (now) => page.workers()[0].evaluate((cut) => { Object.assign(globalThis, { cut, refusals: 0 }); }, now);
  await hasBrokers(page);
  return { page, url, cut };
}

// Both mostly wait.
describe('a storage that fails', { concurrency: true }, () => {
  test('a full storage is told once, and catches up when there is room', async (t) => {
    const { page, url, cut } = await openFailing(t);
    await cut('full');
    await page.getByText('Browser storage is full').waitFor();
    await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic meanwhile --replication-factor 3`);
    await sees(page, 1, 'Created topic meanwhile.');
    await cut(false);
    await page.getByText('Browser storage is full').waitFor({ state: 'detached' });
    await saved(page, 'sandbox');
    await reopen(page, url);
    await topic(page, 'meanwhile').waitFor();
  });

  test('a connection that is cut for a while costs nothing, one that stays cut is told', ONLY_WHOLE, async (t) => {
    const { page, url, cut } = await openFailing(t);
    await cut(true);
    await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic meanwhile --replication-factor 3`);
    await retry(async () => assert.ok(await page.workers()[0].evaluate(() => globalThis.refusals) >= 5));
    await applied(page);
    assert.equal(await page.getByText('Browser storage is unavailable').count(), 0);
    await cut(false);
    await sees(page, 1, 'Created topic meanwhile.');
    await savedToDisks(page);
    await reopen(page, url);
    await topic(page, 'meanwhile').waitFor();

    await cut(true);
    await page.getByText('Browser storage is unavailable').waitFor();
    await cut(false);
    await page.getByText('Browser storage is unavailable').waitFor({ state: 'detached' });
  });
});

/** Records the most transactions that the worker has had at once. */
const COUNT_TRANSACTIONS = `
  const { transaction } = IDBDatabase.prototype;
  const unfinished = new Set();
  IDBDatabase.prototype.transaction = function (...args) {
    const started = transaction.apply(this, args);
    globalThis.mostAtOnce = Math.max(globalThis.mostAtOnce ?? 0, unfinished.add(started).size);
    for (const type of ['complete', 'abort']) started.addEventListener(type, () => unfinished.delete(started));
    return started;
  };
`;

// WebKit can block the database if a worker ends during two transactions, and a reload may end it at any moment.
test('the worker runs one transaction at a time', async (t) => {
  const { page, url } = await openWithScript(t, COUNT_TRANSACTIONS);
  const mostAtOnce = () => page.workers()[0].evaluate(() => globalThis.mostAtOnce);
  await hasBrokers(page);
  await saved(page, 'sandbox');
  assert.equal(await mostAtOnce(), 1, 'in a new lab');

  await reopen(page, url);
  const list = await keptLabs(page);
  await Promise.all([page.waitForEvent('download'), list.getByRole('button', { name: 'Download' }).click()]);
  assert.equal(await mostAtOnce(), 1, 'in a saved lab that is read while it runs');
});

test('a lab is offered as a folder for a real cluster', async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic taken --partitions 1 --replication-factor 3`);
  await sees(page, 1, 'Created topic taken.');
  await type(page, 1, `echo 'along, $(too)' | kafka-console-producer.sh ${SERVER} --topic taken && echo written`);
  await sees(page, 1, /^written$/m);
  await mainMenu(page, 'Settings');
  const button = page.getByRole('button', { name: 'Export to real Kafka' });
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()]);
  assert.equal(file.suggestedFilename(), 'ottla-lab.zip');
  // Nothing in it is compressed.
  const archive = (await readFile(await file.path())).toString('latin1');
  for (const part of ['ottla-lab/docker-compose.yml', 'KAFKA_NODE_ID: "3"', '\ntopic taken ', 'along, $(too)\n']) assert.ok(archive.includes(part), part);
  assert.deepEqual(errors, []);
});
