// `<ottla-lab>` in a page of another site: `embed.html` is such a page.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { mainMenu } from './controls.mjs';
import { retry } from './retry.mjs';
import { serve } from './server.mjs';
import { DIST, ONLY_WHOLE, ONLY_WHOLE_RELEASE, WIDE, launch, settles, shot } from './site.mjs';
import { hasBrokers, sees, topic, type } from './terminal.mjs';

const CREATE = 'kafka-topics.sh --bootstrap-server localhost:9092 --create --topic greetings --partitions 1 --replication-factor 3';

let site;
let blog;
let browser;

before(async () => {
  site = await serve(DIST);
  const text = await readFile(new URL('embed.html', import.meta.url), 'utf8');
  const page = text.replace('SITE/', site.url);
  blog = createServer((_, response) => response.setHeader('content-type', 'text/html').end(page));
  await new Promise((done) => { blog.listen(0, '127.0.0.1', done); });
  browser = await launch();
});

after(async () => {
  await browser?.close();
  site?.close();
  blog?.close();
  blog?.closeAllConnections();
});

async function read(t, initScript) {
  const context = await browser.newContext({ viewport: WIDE, colorScheme: 'light' });
  t.after(() => context.close());
  if (initScript) await context.addInitScript(initScript);
  const page = await context.newPage();
  page.setDefaultTimeout(60_000);
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  // By another name than the framed page's: another site.
  await page.goto(`http://localhost:${blog.address().port}/`);
  const frame = page.frameLocator('ottla-lab iframe');
  await hasBrokers(frame);
  return { page, frame, errors };
}

test('a lesson in a blog tells its goals, and nothing that was typed', async (t) => {
  const { page, frame, errors } = await read(t);
  assert.equal(await frame.locator('html').getAttribute('data-theme'), 'dark');
  await retry(async () => assert.equal((await page.locator('ottla-lab').boundingBox()).height, 700));
  await page.evaluate(() => {
    globalThis.heard = [];
    addEventListener('message', ({ data }) => globalThis.heard.push(JSON.stringify(data)));
  });
  await type(frame, 1, `echo secret; ${CREATE}`);
  await page.getByText('1 of 3: Create the topic greetings').waitFor();
  await shot(page, 'embedded');
  const heard = await page.evaluate(() => globalThis.heard);
  assert.ok(heard.length > 0 && heard.every((message) => !message.includes('secret')));
  assert.deepEqual(errors, []);
});

test('a puzzle opens in a blog', ONLY_WHOLE, async (t) => {
  const { page, frame, errors } = await read(t);
  await page.locator('ottla-lab').evaluate((element) => element.setAttribute('puzzle', 'min-isr'));
  await frame.getByText('Goal: Get a record acknowledged').waitFor();
  assert.deepEqual(errors, []);
});

test('the theme attribute works when third-party storage is blocked', ONLY_WHOLE, async (t) => {
  const { frame, errors } = await read(t, () => {
    Object.defineProperty(globalThis, 'localStorage', { get() { throw new DOMException('Access is denied', 'SecurityError'); } });
  });
  assert.equal(await frame.locator('html').getAttribute('data-theme'), 'dark');
  assert.deepEqual(errors, []);
});

test('a run stands in a blog, at its moment', ONLY_WHOLE, async (t) => {
  const { page, frame, errors } = await read(t);
  await type(frame, 1, `echo look; ${CREATE}`);
  await topic(frame, 'greetings').waitFor();
  await mainMenu(frame, 'Share');
  const link = await frame.locator('.share-link', { hasText: '#/run/' }).innerText();
  const lab = page.locator('ottla-lab');
  for (const run of [link, link.slice(link.indexOf('#/run/') + 6)]) {
    await lab.evaluate((element, value) => element.setAttribute('run', value), run);
    await frame.getByText('Shared run ·').waitFor();
    await topic(frame, 'greetings').waitFor();
    await lab.evaluate((element) => element.removeAttribute('run'));
    await frame.getByText('Shared run ·').waitFor({ state: 'detached' });
  }
  assert.deepEqual(errors, []);
});

test('a lab that is removed while it waits for the lazy chunk logs no error', ONLY_WHOLE_RELEASE, async (t) => {
  const { page, frame, errors } = await read(t);
  await mainMenu(frame, 'Share');
  const link = await frame.locator('.share-link', { hasText: '#/run/' }).innerText();
  await page.context().route('**/engine_rest-*', () => {});
  const lab = page.locator('ottla-lab');
  await lab.evaluate((element, value) => element.setAttribute('run', value), link);
  await frame.locator('[data-chunk=loading]').waitFor();
  const closed = Promise.all(page.workers().map((worker) => worker.waitForEvent('close')));
  await lab.evaluate((element) => element.remove());
  await closed;
  assert.deepEqual(errors, []);
});

test('Python runs in an embedded lab', ONLY_WHOLE, async (t) => {
  const { frame, errors } = await read(t);
  await type(frame, 1, 'python3 -c "print(6 * 7)"');
  await sees(frame, 1, /^42$/m);
  assert.deepEqual(errors, []);
});

test('its steps are not those of the page around it', ONLY_WHOLE, async (t) => {
  const { page, frame, errors } = await read(t);
  const steps = await page.evaluate(() => history.length);
  await frame.getByRole('button', { name: /lessons completed/ }).click();
  await frame.locator('a.picker-link').nth(1).click();
  await settles(page, () => frame.locator('html').evaluate(() => location.hash !== '#/lesson/first-records'), true);
  assert.equal(await page.evaluate(() => history.length), steps);
  // Another lesson by the attribute: a frame in place of the other.
  await page.locator('ottla-lab').evaluate((lab) => lab.setAttribute('lesson', 'acks'));
  await topic(frame, 'tips').waitFor();
  assert.equal(await page.evaluate(() => history.length), steps);
  assert.deepEqual(errors, []);
});
