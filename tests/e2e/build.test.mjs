// Building a system in the sandbox, counting its records, and changing and sharing the run, all without typing a command.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { advance, applied } from './engine.mjs';
import { ONLY_RELEASE, ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { idle, inScrollback, topic } from './terminal.mjs';

useSite();

const SANDBOX = { path: '#/sandbox', viewport: { width: 1366, height: 650 }, permissions: ['clipboard-read', 'clipboard-write'] };

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const count = (page, kind) => page.locator(`.pane-cluster > .counts [data-count=${kind}]`);
const number = async (page, kind) => Number((await count(page, kind).locator('b').innerText()).replace(',', ''));

async function choose(page, opener, item) {
  await opener.click();
  await page.locator('.menu-panel').getByRole('button', { name: item }).first().click();
  await applied(page);
}

/** Fills in the open form and submits it. Returns the command that it showed. */
async function submit(page, values = {}) {
  const form = page.locator('.build-form');
  for (const [label, value] of Object.entries(values)) {
    const field = form.getByLabel(new RegExp(`^${label}`));
    await (await field.evaluate((it) => it.tagName) === 'SELECT' ? field.selectOption(value) : field.fill(value));
  }
  const command = await form.locator('.form-command').innerText();
  await form.locator('[type=submit]').click();
  await form.waitFor({ state: 'detached' });
  await applied(page);
  return command;
}

async function add(page, what, values) {
  await choose(page, button(page, 'Add'), what);
  const command = await submit(page, values);
  await advance(page, 3_000);
  await idle(page, 1);
  return command;
}

async function pausedWithTopic(t, options) {
  const opened = await open(t, { ...SANDBOX, ...options });
  await button(opened.page, 'Add').waitFor();
  await button(opened.page.locator('.toolbar'), 'Pause').click();
  await add(opened.page, 'Topic');
  await topic(opened.page, 'orders').waitFor();
  return opened;
}

test('a system is built, broken, counted, explained, compared and shared', ONLY_RELEASE, async (t) => {
  const { page, errors } = await pausedWithTopic(t);
  await add(page, 'Consumer', { 'Milliseconds per record': '40', Commit: 'auto' });
  assert.match(await add(page, 'Consumer'), /--group billing --work-ms 40 --commit auto --property client.id=billing-2 &$/);
  await choose(page, button(page, 'Add'), 'Producer');
  await page.getByLabel('Other Kafka settings').fill('linger.ms 5');
  await page.getByRole('alert').getByText('"linger.ms 5" is not a setting').waitFor();
  await shot(page, 'build-form');
  assert.deepEqual(await violations(page), []);
  const producer = { 'Records per second': '20', 'Stop after': '600', 'Wait for': '1', 'Other Kafka settings': 'linger.ms = 5' };
  await inScrollback(page, 1, await submit(page, producer));
  await advance(page, 6_000);
  await page.locator('.squad .rate').getByText('per second').waitFor();

  await choose(page, page.locator('.program', { hasText: 'billing-1' }), 'Crash');
  await advance(page, 8_000);
  await choose(page, button(page, 'Faults'), 'Make followers lag');
  await submit(page, { 'Delay between brokers': '2s' });
  await advance(page, 3_000);
  await choose(page, page.locator('.broker-list').getByRole('button', { name: 'Broker 1' }), 'Crash');
  await advance(page, 4_000);
  await shot(page, 'build-busy');
  await advance(page, 90_000);
  await settles(page, () => number(page, 'Waiting'), 0);
  const [sent, processed, lost, twice] = await Promise.all(['Sent', 'Processed', 'Lost', 'Twice'].map((kind) => number(page, kind)));
  assert.ok(sent === 600 && lost > 0 && twice > 0 && processed + lost === sent, `${[sent, processed, lost, twice]}`);

  for (const [kind, diagnosis] of [['Twice', 'CrashBeforeCommit'], ['Lost', 'AcksOne']]) {
    await count(page, kind).click();
    await page.locator(`.finding[data-diagnosis=${diagnosis}]`).waitFor();
    await page.locator('.counted').getByText(/^order=\d+ customer=/).first().waitFor();
  }
  await shot(page, 'build-why');
  assert.deepEqual(await violations(page), []);

  await button(page, 'Share this run').click();
  await page.getByLabel('Message for the recipient').fill('Our outage\nLook at <b>broker 1</b>.\nThen at billing.');
  const moments = page.getByLabel('The link opens at');
  await moments.selectOption(await moments.locator('option', { hasText: 'fault lag' }).first().getAttribute('value'));
  await applied(page);
  await page.locator('.share-link').getByText('#/run/').waitFor();
  const link = await page.locator('.share-link').innerText();
  await button(page, 'Copy report').click();
  await button(page, 'Copied').waitFor();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  for (const part of ['Our outage', '`acks=1`', `| 600 | 0 | 0 | ${processed} | 0 | ${lost} | ${twice} |`, link]) assert.ok(report.includes(part), `${part}: ${report}`);
  await page.keyboard.press('Escape');

  await button(page, 'What if…').click();
  for (const [program, values] of [['order-producer', { 'Wait for': 'all' }], ['order-processor', { 'A repeated order': '--idempotent' }]]) {
    await button(page.locator('.choose li', { hasText: program }).first(), 'Settings…').click();
    await submit(page, values);
  }
  await shot(page, 'build-what-if');
  await button(page, 'Run with 3 changed commands').click();
  await page.getByRole('heading', { name: 'idempotent, acks=all' }).waitFor();
  await page.locator('.verdict').getByText(`${twice} processed twice in this run, 0 in the what-if run`).waitFor();
  await shot(page, 'build-compared');

  await page.goto(link);
  await page.getByRole('heading', { name: 'Our outage' }).waitFor();
  assert.equal(await page.locator('.arrival-note').innerText(), 'Look at <b>broker 1</b>.\nThen at billing.');
  await page.locator('.arrival .counts').getByText(`${lost} lost`).waitFor();
  assert.equal(await number(page, 'Lost'), 0);
  await page.locator('.broker-list').waitFor();
  await shot(page, 'build-link');
  assert.deepEqual(errors, []);
});

test('deleting a topic asks first, and leaves one with a similar name', async (t) => {
  const { page, errors } = await open(t, SANDBOX);
  for (const name of ['pay.v1', 'pay-v1']) await add(page, 'Topic', { Name: name });
  await choose(page, button(page, 'Actions for pay.v1'), 'Delete');
  await page.getByRole('dialog', { name: 'Delete the topic pay.v1?' }).waitFor();
  await shot(page, 'build-delete');
  await submit(page);
  await advance(page, 4_000);
  await topic(page, 'pay.v1').waitFor({ state: 'detached' });
  assert.deepEqual([await topic(page, 'pay-v1').count(), errors], [1, []]);
});

for (const [name, options] of Object.entries({ dark: { colorScheme: 'dark' }, phone: { viewport: { width: 390, height: 844 }, hasTouch: true } })) {
  test(`twelve clients and nine brokers can be changed and removed: ${name}`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await pausedWithTopic(t, options);
    const menu = (of) => button(page, `Actions for ${of}`);
    await add(page, 'Producer', { 'Records per second': '20' });
    await add(page, 'Consumer');
    await add(page, 'Consumer');
    await shot(page, `build-small-${name}`);
    for (const what of ['Group', 'Producer', ...Array(7).fill('Consumer')]) await add(page, what);
    for (let id = 4; id <= 9; id += 1) {
      await choose(page, button(page, 'Add'), 'Broker');
      await advance(page, 1_000);
    }
    await settles(page, () => page.locator('.stage .program').count(), 12);
    await settles(page, () => page.locator('.broker-list button').count(), 9);
    await shot(page, `build-large-${name}`);

    for (const [item, values, answer] of [['Add partitions', { Partitions: '6' }, '--partitions 6'], ['Settings', { 'Minimum in-sync': '2' }, 'Completed updating']]) {
      await choose(page, menu('orders'), item);
      await submit(page, values);
      await advance(page, 4_000);
      await inScrollback(page, 1, answer);
    }
    await topic(page, 'orders').getByText('6 partitions').waitFor();
    await choose(page, page.locator('.program', { hasText: 'shop-1' }), 'Settings');
    assert.match(await submit(page, { 'Wait for': '0' }), /^kill \d+; order-producer .*--first 2000001 .*acks=0/);
    await choose(page, menu('shipping'), 'Shut down all');
    await advance(page, 4_000);
    await choose(page, menu('shipping'), 'Reset offsets');
    await submit(page);
    await advance(page, 4_000);
    await inScrollback(page, 1, 'NEW-OFFSET');
    await choose(page, menu('shipping'), 'Delete');
    await advance(page, 4_000);
    await menu('shipping').waitFor({ state: 'detached' });
    await choose(page, menu('orders'), 'Delete');
    await submit(page);
    await advance(page, 4_000);
    assert.deepEqual(errors, []);
  });
}

test('a topic, a producer and a consumer are added by keyboard alone', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, SANDBOX);
  const press = async (target) => {
    await target.waitFor();
    for (let tabs = 0; !await target.evaluate((element) => element === document.activeElement); tabs += 1) {
      assert.ok(tabs < 100, `Tab does not reach ${target}`);
      const isInTerminal = await page.evaluate(() => document.activeElement.matches('.terminal-input'));
      await page.keyboard.press(isInTerminal ? 'Shift+Tab' : 'Tab');
    }
    await page.keyboard.press('Enter');
  };
  for (const what of ['Topic', 'Consumer', 'Producer']) {
    await press(button(page, 'Add'));
    await press(page.locator('.menu-panel').getByRole('button', { name: what }).first());
    await press(page.locator('.build-form [type=submit]'));
    await page.locator('.build-form').waitFor({ state: 'detached' });
    await advance(page, 5_000);
  }
  await settles(page, async () => await number(page, 'Processed') > 0, true);
  assert.deepEqual(errors, []);
});
