// The console's ACLs and users, on a cluster that `ottla serve` secures with SASL and an authorizer.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { consumeOne, produce } from '../../www/console/commands.js';
import { button, consoleOf, field, runButton, shows } from './console.mjs';
import { logIn, openConsole, query, run, startServer, stopServer } from './served-console.mjs';
import { NARROW, ONLY_WHOLE, violations } from './site.mjs';

const ODD_NAME = "<b>it's $(a)";

const command = (page) => consoleOf(page).locator('.command-line').textContent();
const row = (page, text) => consoleOf(page).getByRole('row').filter({ hasText: text });

before(async () => {
  logIn('admin', 'admin-secret');
  await startServer('--base-port', '0', '--security-protocol', 'SASL_PLAINTEXT', '--user', 'admin:admin-secret', '--super-user', 'admin', '--console-user', 'admin');
});

after(stopServer);

test('ACLs are added, filtered and removed with commands that log in', async (t) => {
  const page = await openConsole(t, { hash: '#/security', bypassCSP: true });
  await shows(page, 'No ACLs');
  await button(page, 'Add ACL').click();
  await field(page, 'Principal').fill('billing');
  await consoleOf(page).getByRole('combobox', { name: 'Access' }).selectOption('consumer');
  await field(page, 'Resource name').fill('pay.*');
  await field(page, 'Group').fill(ODD_NAME);
  await shows(page, 'This * is an ordinary character');
  await field(page, 'Resource name').fill('pay.');
  await consoleOf(page).getByRole('combobox', { name: 'Pattern type' }).selectOption('prefixed');
  await shows(page, '--resource-pattern-type prefixed');
  assert.deepEqual(await violations(page), []);
  await runButton(page).click();
  await shows(page, '3 of 3');
  await row(page, ODD_NAME).waitFor();
  assert.deepEqual(await violations(page), []);

  await consoleOf(page).getByRole('combobox', { name: 'Resource type' }).selectOption('Topic');
  await field(page, 'Name').fill('pay.cards');
  await shows(page, '--topic pay.cards');
  await shows(page, '2 of 3');
  assert.equal((await run(await command(page))).match(/principal=User:billing/g).length, 2);
  await row(page, 'Describe').getByRole('button').click();
  await shows(page, 'User:billing will lose Describe');
  await runButton(page).click();
  await shows(page, '1 of 2');
});

test('users are listed without their secrets, on a phone', ONLY_WHOLE, async (t) => {
  const page = await openConsole(t, { hash: '#/users', viewport: NARROW, bypassCSP: true });
  await row(page, 'admin').getByText('super user').waitFor();
  await button(page, 'Set SCRAM password').tap();
  await field(page, 'User').fill('shop');
  await field(page, 'Password').fill('shop-secret');
  await runButton(page).tap();
  await row(page, 'shop').getByText('SCRAM-SHA-512').waitFor();
  assert.deepEqual(await violations(page), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true, 'the page scrolls sideways');
  assert.doesNotMatch(JSON.stringify(await query('users')), /secret|salt|key/);
  await row(page, 'shop').getByRole('button', { name: 'Remove…' }).tap();
  await runButton(page).tap();
  await row(page, 'shop').waitFor({ state: 'detached' });
});

test('the commands that produce and consume log in too', ONLY_WHOLE, async () => {
  const cluster = await query('cluster');
  const message = { key: null, headers: [], partition: '', count: 1 };
  await run(produce(cluster, 'orders', { ...message, value: 'by Java' }).join(' '));
  await run(produce(cluster, 'orders', { ...message, value: 'by\nkcat' }).join(' '));
  assert.match(await run(consumeOne(cluster, 'orders', { partition: 0, offset: 1, transaction: null, is_avro: false }).join(' ')), /by\\nkcat/);
});
