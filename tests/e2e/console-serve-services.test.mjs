// The console's connectors, subjects and Avro messages, with `ottla serve --console --schema-registry`.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { bootstrap } from '../../www/console/commands.js';
import { quote } from '../../www/shared/quote.js';
import { button, consoleOf, field, runButton, shows } from './console.mjs';
import { openConsole, query, run, startServer, stopServer } from './served-console.mjs';
import { NARROW, ONLY_WHOLE, violations } from './site.mjs';

const ODD_NAME = "<b>it's $(a) b?#%";
const ID = '{"name":"id","type":"long"}';
const NOTE = '{"name":"note","type":["null","string"],"default":null}';
const LARGE = '{"name":"large","type":"long","default":9007199254740993}';

const order = (...fields) => `{"type":"record","name":"shop.Order","fields":[${fields}]}`;
const command = (page) => consoleOf(page).locator('.command-line').textContent();

let server, registry;

before(async () => {
  await startServer('--base-port', '0', '--schema-registry');
  const cluster = await query('cluster');
  [server, registry] = [bootstrap(cluster), `http://localhost:${cluster.registry_port}`];
  const produce = (line, schema) => `echo ${quote(line)} | kafka-avro-console-producer --bootstrap-server ${server} --topic orders `
    + `--reader-property schema.registry.url=${registry} --reader-property value.schema=${quote(schema)}`;
  await run([
    produce('{"id":7}', order(ID)), produce('{"id":8,"note":{"string":"<b>hi</b>"},"large":1}', order(ID, NOTE, LARGE)),
    `echo plain | kcat -P -b ${server} -t orders`,
  ].join('; '));
});

after(stopServer);

test('Avro messages are decoded, filtered, and lead to their schema', async (t) => {
  const page = await openConsole(t, { hash: '#/topic/orders', bypassCSP: true });
  await shows(page, '{"id":7}');
  await field(page, 'jq').fill('.id > 7');
  await shows(page, '1 found');
  assert.match(await run(await command(page)), /^\{"id":8,/m);
  await consoleOf(page).getByRole('row', { name: '<b>hi</b>' }).click();
  await consoleOf(page).getByRole('article').getByText('id: 8').waitFor();
  assert.deepEqual(await violations(page), []);

  await button(page, 'orders-value, version 2').click();
  await shows(page, '"default": 9007199254740993');
  await shows(page, 'compatibility BACKWARD (global)');
  await button(page, 'Version 1').click();
  await shows(page, 'Schema of version 1 (ID 1)');
  assert.match(await run(await command(page)), /"version": 1,/);
  assert.deepEqual(await violations(page), []);

  await run(`curl -X PUT --json '{"compatibility":"FULL"}' ${registry}/config/orders-value`);
  await button(page, 'Schemas').click();
  await consoleOf(page).getByRole('row', { name: 'orders-value shop.Order 2 2 FULL' }).waitFor();
});

test('an alert leads to the trace of a failed task, whose connector can be paused and deleted', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t, { viewport: NARROW, bypassCSP: true });
  await button(page, 'Schemas').waitFor();
  assert.equal(await button(page, 'Connectors').count(), 0);
  const connector = JSON.stringify({ name: ODD_NAME, config: { 'connector.class': 'SearchIndexSink', topics: 'orders' } });
  await run(`sed s/localhost:9092/${server}/ config/connect-standalone.properties > worker.properties; echo ${quote(connector)} > sink.json; `
    + 'connect-standalone.sh -daemon worker.properties sink.json');
  await button(page, 'View connector').tap();
  await shows(page, 'Tolerance exceeded in error handler');
  assert.match(await run(await command(page)), /"state": "FAILED"/);
  assert.deepEqual(await violations(page), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true, 'the page scrolls sideways');

  await button(page, 'Pause').tap();
  await runButton(page).tap();
  await shows(page, 'PAUSED');
  await button(page, 'Connectors').tap();
  await shows(page, '1 of 1 failed');
  await button(page, ODD_NAME).tap();
  await button(page, 'Delete…').tap();
  await runButton(page).tap();
  await shows(page, `Connector ${ODD_NAME} does not exist`);
});
