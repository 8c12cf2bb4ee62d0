// The page "Your system": paste settings, read the table, take a fix, and watch a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ONLY_RELEASE, ONLY_WHOLE, looks, open, settles, shot, useSite, violations } from './site.mjs';

useSite();

const LAPTOP = { width: 1366, height: 650 };
const LOOKS = { light: {}, dark: { colorScheme: 'dark' }, phone: { viewport: { width: 390, height: 844 }, hasTouch: true } };
/** A whole table is many runs, so these systems are small. */
const SMALL = 'consumer.instances=1&producer.rate=3&topic.partitions=2';
const TABLE_MS = 600_000;
const YAML = `spring:
  datasource:
    password: hunter2
  kafka:
    bootstrap-servers: kafka.internal:9093
    producer:
      acks: 1
      properties:
        delivery.timout.ms: 30000
    consumer:
      group-id: <img src=x>
      max-poll-records: \${BATCH:100}
`;

const openSystem = (t, query, options) => open(t, { path: `system.html#${query}`, ready: false, viewport: LAPTOP, ...options });
const row = (page, id) => page.locator(`tr[data-failure=${id}]`);
const cell = (page, id, measure) => row(page, id).locator(`[data-measure=${measure}]`);
const hash = (page) => new URL(page.url()).hash.slice(1);

for (const [name, options] of looks(LOOKS, 'phone')) {
  test(`pasted settings fill the form and the table, without their secrets, ${name}`, ONLY_RELEASE, async (t) => {
    const { page, errors } = await openSystem(t, SMALL, options);
    await page.getByRole('button', { name: 'Paste settings' }).click();
    await page.locator('#picker').setInputFiles({ name: 'application.yml', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${YAML.replaceAll('\n', '\r\n')}`, 'utf16le') });
    const report = page.locator('#report');
    await report.getByText('Producer: Spring, acks=1. With that, the Java client turns idempotence off.').waitFor();
    assert.match(await report.innerText(), /Line 9: .*Did you mean delivery.timeout.ms\?\s+Line 11: consumer.group must[^]*2 lines with addresses/);
    await shot(page, `system-paste-${name}`);
    assert.deepEqual(await violations(page), []);
    await page.getByRole('button', { name: 'Use these settings' }).click();
    await settles(page, () => hash(page),
      'consumer.client=spring&consumer.instances=1&consumer.max.poll.records=100&producer.acks=1&producer.client=spring&producer.rate=3&topic.partitions=2');
    await page.getByText(/Your text did not give these values.*min.insync.replicas 1/).waitFor();
    const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, document.querySelector('#pasted').value]));
    assert.doesNotMatch(stored, /hunter2|internal/);

    await page.getByRole('heading', { name: /\d of 15 failures lose records/ }).waitFor({ timeout: TABLE_MS });
    assert.equal(await cell(page, 'none', 'lost').innerText(), '0');
    assert.match(await cell(page, 'throws', 'lost').innerText(), /[1-9]/);
    await page.getByText(/\d+ lost\. A broker still took itself for the leader/).waitFor();
    await shot(page, `system-${name}`);
    assert.deepEqual(await violations(page), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
    assert.deepEqual(errors, []);
  });
}

test('a fix is offered with its cost, compared, copied and undone', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openSystem(t, `${SMALL}&producer.acks=1`, { permissions: ['clipboard-read', 'clipboard-write'] });
  const fix = page.getByRole('button', { name: 'Try acks=all and min.insync.replicas=2' });
  await fix.waitFor({ timeout: TABLE_MS });
  await page.getByText(/Two brokers are down for 3 minutes: refused 0 → [1-9]/).waitFor();
  await shot(page, 'system-fix');
  await fix.click();
  await page.getByRole('heading', { name: /no longer loses? records\. 1 still does\./ }).waitFor({ timeout: TABLE_MS });
  assert.match(await cell(page, 'cut-off', 'lost').innerText(), /^[1-9].*\s→\s0$/);
  assert.doesNotMatch(await cell(page, 'partitions', 'lost').innerText(), /→/);
  await shot(page, 'system-compare');
  const copied = async (name) => {
    await page.getByRole('button', { name }).click();
    await page.getByRole('button', { name: 'Copied' }).waitFor();
    await page.getByRole('button', { name }).waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  assert.match(await copied('Copy changed settings'), /acks=all\n[^]*--add-config min.insync.replicas=2/);
  assert.match(await copied('Copy table as Markdown'), /\| A leader is cut off for 30 s \| [1-9][^|]* → 0 \|/);
  await page.reload();
  await page.getByText('was 1').first().waitFor();
  await page.getByRole('button', { name: 'Undo changes' }).click();
  await settles(page, () => hash(page), 'consumer.instances=1&producer.acks=1&producer.rate=3&topic.partitions=2');
  assert.deepEqual(errors, []);
});

test('a run opens in the sandbox at its failure, with moments', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await openSystem(t, SMALL);
  await cell(page, 'crash', 'lost').waitFor({ timeout: TABLE_MS });
  await row(page, 'crash').getByRole('button').click();
  await page.goto(new URL(await page.getByRole('link', { name: 'Watch this run' }).getAttribute('href'), url).href);
  await page.getByText('A broker crashes, and is down for 15 s.').waitFor();
  await shot(page, 'system-watch');
  await page.getByRole('button', { name: /^Moment 1 of/ }).click();
  await page.locator('.moment-caption').getByText(/broker \d/i).waitFor();
  await shot(page, 'system-moment');
  assert.deepEqual(errors, []);
});

test('settings that cannot run, and rows that cannot, say why', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openSystem(t, `${SMALL}&producer.acks=0&topic.replicas=1&consumer.sesion.timeout.ms=1`);
  await page.getByText('Did you mean session.timeout.ms?').waitFor();
  await page.getByRole('button', { name: 'Use the default' }).click();
  await row(page, 'lag').getByText('Does not apply. With one replica').waitFor({ timeout: TABLE_MS });
  const producer = page.getByRole('region', { name: 'Producer' });
  await producer.getByRole('button', { name: 'All settings' }).click();
  await producer.getByRole('textbox').fill('enable.idempotence=true\nssl.key.password=hunter2');
  await producer.getByRole('button', { name: 'Apply' }).click();
  await page.getByRole('heading', { name: /Could not run\..*Must set acks to all/ }).waitFor({ timeout: TABLE_MS });
  assert.doesNotMatch(page.url(), /hunter2/);
  assert.equal(await page.locator('td[data-measure]').count(), 0);
  await page.getByRole('button', { name: 'Paste settings' }).click();
  await page.locator('#picker').setInputFiles({ name: 'big.log', mimeType: 'text/plain', buffer: Buffer.alloc(20_000_000, 'acks=1\n') });
  await page.getByText('The text is longer than 256 KB').waitFor();
  assert.deepEqual(errors, []);
});

test('correcting an assumed value starts no comparison, and a further change does', ONLY_WHOLE, async (t) => {
  const { page } = await openSystem(t, SMALL);
  await page.getByRole('button', { name: 'Paste settings' }).click();
  await page.locator('#pasted').fill('acks=1');
  await page.getByRole('button', { name: 'Use these settings' }).click();
  await page.getByText('assumed').first().waitFor();
  const enter = async (value) => {
    await page.getByRole('spinbutton', { name: 'Replication factor' }).fill(value);
    await page.keyboard.press('Tab');
  };
  await enter('2');
  await settles(page, () => hash(page).split('&').slice(-2), ['topic.partitions=2', 'topic.replicas=2']);
  await enter('1');
  await settles(page, () => hash(page).split('&').slice(-2), ['topic.replicas=1', 'was.topic.replicas=2']);
});

test('the front page offers it, and <ottla-lab> embeds it', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '', ready: false });
  assert.equal(await page.getByRole('link', { name: 'Test your settings' }).first().getAttribute('href'), './system.html');
  await page.route(`${url}host.html`, (route) => route.fulfill({
    contentType: 'text/html', body: '<script src="./lab.js"></script><ottla-lab system="topic.partitions=11"></ottla-lab>',
  }));
  await page.goto(`${url}host.html`);
  await settles(page, () => page.frameLocator('iframe').getByRole('spinbutton', { name: 'Partitions' }).inputValue(), '11');
  assert.deepEqual(errors, []);
});
