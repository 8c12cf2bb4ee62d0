// How soon the page is there: from the link to the lesson's text, to a terminal that takes a line, to the answer to the lesson's first command; and
// what travels for it. On this machine, then as on slow 4G: 1.6 Mbit/s and 150 ms for each answer, by Chromium's own brake, which holds
// for the worker's requests, too. Prints figures and asserts none. `cargo xtask bench-page` runs it.
import { after, before, test } from 'node:test';
import { FIRST_ANSWER, FIRST_LINE } from './first.mjs';
import { BROWSER, DIST, launch } from './site.mjs';
import { serve } from './server.mjs';
import { enter } from './terminal.mjs';

const RUNS = Number(process.env.RUNS ?? 3);
const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 200_000 };
const INPUT = '[aria-label="Terminal 1 input"]';

let browser;
before(async () => { browser = await launch({ executablePath: BROWSER }); });
after(() => browser?.close());

/// Who follows a link has a window already. Chromium goes on making one for a second, with a page of its own for the address bar.
async function windowIsOpen(page) {
  const system = await browser.newBrowserCDPSession();
  const spent_s = async () => (await system.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  for (let before_s = -1, now_s = await spent_s(); now_s - before_s > 0.03; [before_s, now_s] = [now_s, await spent_s()]) {
    await page.waitForTimeout(300);
  }
  await system.detach();
}

const firstPaint_s = (page) => page.evaluate(() => new Promise((done) => {
  const seen = (list) => list.getEntriesByName('first-contentful-paint').forEach(({ startTime }) => done(startTime / 1000));
  new PerformanceObserver(seen).observe({ type: 'paint', buffered: true });
}));

/// One visit by a browser that has never been here: seconds since the link was followed, and the bytes of each file.
async function visit(network) {
  const site = await serve(DIST);
  const context = await browser.newContext();
  const page = await context.newPage();
  page.setDefaultTimeout(network ? 600_000 : 60_000);
  if (network) await (await context.newCDPSession(page)).send('Network.emulateNetworkConditions', network);
  await windowIsOpen(page);
  const now = () => page.evaluate(() => performance.now() / 1000);
  await page.goto(`${site.url}#/lesson/first-records`, { waitUntil: 'commit' });
  // Looked for in each frame: a locator that has waited a while looks only twice a second.
  await page.waitForFunction((input) => document.querySelector(input), INPUT);
  await page.locator(INPUT).fill(FIRST_LINE);
  const terminal = await now();
  await page.locator(INPUT).press('Enter');
  await page.waitForFunction((answer) => document.querySelector('[role=log]').textContent.includes(answer), FIRST_ANSWER);
  const answer = await now();
  const sent = new Map([...site.sent].filter(([file]) => !/^engine_(basics|rest)-/.test(file))); // the first lesson does not wait for the chunks
  const tool = (name) => `kafka-console-${name}.sh --bootstrap-server localhost:9092 --topic greetings`;
  for (const [number, line] of [[1, tool('producer')], [1, 'hello'], [2, `${tool('consumer')} --from-beginning`]]) await enter(page, number, line);
  await page.waitForFunction(() => document.querySelector('[aria-label="Terminal 2 output"]').textContent.includes('hello'));
  const record = await now();
  const text = await firstPaint_s(page);
  await context.close();
  site.close();
  return { seconds: [text, terminal, answer, record], sent };
}

const kilobytes = (bytes) => `${(bytes / 1000).toFixed(1).padStart(8)} KB`;

for (const [name, network, runs] of [['this machine', null, RUNS], ['slow 4G', SLOW_4G, 1]]) {
  test(name, async () => {
    const visits = [];
    for (let run = 0; run < runs; run += 1) visits.push(await visit(network));
    const median = (at) => visits.map(({ seconds }) => seconds[at]).sort((a, b) => a - b)[runs >> 1].toFixed(2);
    console.log(`${name}: text ${median(0)} s, terminal ${median(1)} s, first answer ${median(2)} s, first consumed record ${median(3)} s`);
    if (network) return;
    const files = [...visits[0].sent].sort(([, one], [, other]) => other - one);
    for (const [file, bytes] of files) console.log(`${kilobytes(bytes)}  ${file.replace(/-[0-9a-f]{16}\./, '.')}`);
    console.log(`${kilobytes(files.reduce((sum, [, bytes]) => sum + bytes, 0))}  in all, as it travelled`);
  });
}

test('front page on slow 4G', async () => {
  const site = await serve(DIST);
  const context = await browser.newContext();
  const page = await context.newPage();
  await (await context.newCDPSession(page)).send('Network.emulateNetworkConditions', SLOW_4G);
  await windowIsOpen(page);
  await page.goto(site.url, { waitUntil: 'commit' });
  const text_s = await firstPaint_s(page);
  await page.waitForFunction(() => document.querySelector('.demo[data-state=running]'), null, { timeout: 600_000 });
  const diagram_s = await page.evaluate(() => performance.now() / 1000);
  console.log(`front page on slow 4G: text ${text_s.toFixed(2)} s, live diagram ${diagram_s.toFixed(2)} s`);
  await context.close();
  site.close();
});
