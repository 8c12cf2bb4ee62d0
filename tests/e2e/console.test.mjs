// The console in the lab. `console-serve.test.mjs` has the tests that do not depend on the backend.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { INPUTS, LINES, button, catchUp, consoleOf, doFourTasks, field, openTopic, runButton, shows } from './console.mjs';
import { stepMenu, viewMenu } from './controls.mjs';
import { ONLY_WHOLE, looks, open, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, sees, type } from './terminal.mjs';

useSite();

// `console-serve.test.mjs` uses the mouse.
const inputs = looks(INPUTS, 'keyboard');

test(`create, produce, search and reset: ${inputs.map(([name]) => name).join(', ')}`, ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/console', hasTouch: true });
  await shows(page, 'The cluster is healthy');
  const groups = inputs.map(([group]) => catchUp('localhost:9092', group));
  await type(page, 1, [`kafka-topics.sh ${SERVER} --create --topic large --partitions 3 --replication-factor 1`,
    `${LINES} | kcat -P -b localhost:9092 -t large -K :`, ...groups, 'echo ready-$?'].join('; '));
  await sees(page, 1, 'ready-0', { timeout: 300_000 });
  for (const [name, { viewport }] of inputs) {
    await page.setViewportSize(viewport);
    await doFourTasks(page, name);
  }
  assert.deepEqual(errors, []);
});

test('it is loaded on first use, follows a rewind, and marks faults in the metrics', ONLY_WHOLE, async (t) => {
  const requested = [];
  const { page, errors } = await open(t, { path: '#/sandbox', prepare: async (page) => page.on('request', (request) => requested.push(request.url())) });
  await hasBrokers(page);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic orders --replication-factor 3`);
  await sees(page, 1, 'Created topic orders.');
  assert.deepEqual(requested.filter((url) => url.includes('/console/')), []);

  await viewMenu(page, 'Console');
  await openTopic(page, 'orders');
  await button(page, 'Delete…').click();
  await shows(page, 'orders and its 0 messages will be deleted');
  await runButton(page).click();
  await shows(page, 'No topics');
  await stepMenu(page, 'Undo last command');
  await consoleOf(page).getByRole('row', { name: 'orders' }).waitFor();

  await button(page, 'Metrics').click();
  await field(page, 'Search metrics').fill('underreplicated');
  await button(page, 'Set baseline').click();
  await shows(page, 'Changed (0)');
  await type(page, 1, 'fault stop 3');
  await shows(page, 'Changed (1)');
  await consoleOf(page).locator('.metric .is-fault').first().waitFor({ state: 'attached' });
  assert.match(await consoleOf(page).locator('.metric .value-axis').first().innerText(), /^[125]0*\s+0$/);
  assert.match(await consoleOf(page).locator('.metric .time-axis').first().innerText(), /^(\d+ s\s*){3}$/);
  assert.deepEqual(errors, []);
  // Last, because axe-core copies the styles of a shadow root into inline ones, which the page's policy refuses.
  assert.deepEqual(await violations(page), []);
});

test('a click counts for a lesson\'s goal', async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/consoles' });
  await button(page, 'Topics').click();
  await button(page, 'Create topic').click();
  await field(page, 'Name').fill('refunds');
  await runButton(page).click();
  await page.getByRole('button', { name: /^Next: Produce a message/ }).click();
  await button(page, 'Produce').click();
  await field(page, 'Key').fill('ada');
  await field(page, 'Value').fill('{"amount": 20}');
  await runButton(page).click();
  await page.getByRole('button', { name: /^Next: Make a prediction/ }).waitFor();
  assert.deepEqual(errors, []);
});

test('offline, its warnings do not understate what will be lost', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox', serviceWorkers: 'allow' });
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
  await page.context().setOffline(true);
  await type(page, 1, [`kafka-topics.sh ${SERVER} --create --topic large --replica-assignment 2 --config retention.ms=-1`,
    'seq 5 | kcat -P -b localhost:9092 -t large', catchUp('localhost:9092', 'billing'), 'sleep 2', 'fault kill 2', 'echo ready-$?'].join('; '));
  await sees(page, 1, 'ready-0');
  await viewMenu(page, 'Console');
  await button(page, 'Consumer groups').click();
  await button(page, 'billing').click();
  await shows(page, /total lag unknown$/);
  await openTopic(page, 'large');
  await button(page, 'Delete…').click();
  await shows(page, /1 offline partition/);
});

test('a broker setting that needs a restart shows its value', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/console' });
  await consoleOf(page).locator('.panels tbody :is(a, button)').first().click();
  assert.equal(await consoleOf(page).locator('[data-name="node.id"] .config-value').innerText(), '1');
});

test('with Connect and a registry, the sections and the search box fit one row of a laptop\'s console', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/console', viewport: { width: 1366, height: 650 } });
  await shows(page, 'The cluster is healthy');
  await type(page, 1, 'schema-registry-start -daemon config/schema-registry.properties; connect-distributed.sh -daemon config/connect-distributed.properties');
  for (const name of ['Connectors', 'Schemas']) await button(page, name).waitFor();
  for (const width of [918, 760, 620]) {
    const found = await page.locator('ottla-console').evaluate((host, size) => {
      for (const [name, value] of Object.entries({ flex: 'none', width: `${size}px`, '--nav-inset': 'initial' })) host.style.setProperty(name, value);
      const nav = host.querySelector('.console-host').shadowRoot.querySelector('nav');
      const [sections, search] = nav.children;
      return {
        rows: new Set([...sections.children].map((section) => section.offsetTop)).size,
        isCut: [nav, sections].some((node) => node.scrollWidth > node.clientWidth) || search.offsetWidth < 100,
      };
    }, width);
    assert.deepEqual(found, { rows: width < 740 ? 2 : 1, isCut: false }, `${width} px`);
  }
  assert.deepEqual(errors, []);
});
