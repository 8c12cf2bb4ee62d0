// Kills the page's process at a random moment under load, again and again: what was acknowledged and had reached the disks is there
// afterwards, and the lab starts. `KILLS=300 node kill.bench.mjs`; DIST names the built site.
import assert from 'node:assert/strict';
import { chromium } from 'playwright-core';
import { fileURLToPath } from 'node:url';
import { viewMenu } from './controls.mjs';
import { serve } from './server.mjs';
import { storedValue } from './stored.mjs';
import { hasBrokers, output, type } from './terminal.mjs';

const KILLS = Number(process.env.KILLS ?? 300);
/// A machine brings its page cache to the disk after a second; the storage gets it a moment later.
const FLUSHED_MS = 1_300;
const SERVERS = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';

let state = Number(process.env.SEED ?? 1);
const random = (below) => { state = (state * 48271) % 2147483647; return state % below; };

const site = await serve(process.env.DIST ?? fileURLToPath(new URL('../../dist', import.meta.url)));
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking'],
});
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });

async function visit() {
  const page = await context.newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(`${site.url}#/sandbox`);
  await hasBrokers(page);
  return page;
}

/// Virtual milliseconds and acknowledged records, as the page shows them while the view menu is open.
const shown = (page) => page.evaluate(() => {
  const acknowledged = /([\d,]+) acknowledged/.exec(document.querySelector('[aria-label="Record totals"]').textContent);
  return {
    ms: Number(document.querySelector('.screen').dataset.nowMs),
    records: Number(acknowledged?.[1].replaceAll(',', '') ?? 0),
  };
});

/// The virtual time of the state that the browser keeps.
const keptMs = (page) => page.evaluate(async () => {
  const done = (request) => new Promise((resolve) => { request.onsuccess = () => resolve(request.result); });
  const database = await done(indexedDB.open('ottla'));
  const [record] = await done(database.transaction('labs').objectStore('labs').getAll());
  database.close();
  return JSON.parse(record).moments.at(-1).now_us / 1000;
});

/// Records in the topic. The terminal shows what earlier engines were asked, so each question has a number.
let asked = 0;
async function held(page) {
  asked += 1;
  const answer = new RegExp(`answer ${asked}: (\\d+)`);
  await type(page, 2, `kafka-get-offsets.sh ${SERVERS} --topic load | awk -F: '{ n += $3 } END { print "answer ${asked}:", n }'`);
  await output(page, 2).getByText(answer).last().waitFor();
  return Number(answer.exec(await output(page, 2).innerText())[1]);
}

let page = await visit();
await type(page, 1, `kafka-topics.sh ${SERVERS} --create --topic load --partitions 3 --replication-factor 3`);
await output(page, 1).getByText('Created topic load.').waitFor();
let before = 0;
let checked = 0;
for (let kill = 1; kill <= KILLS; kill += 1) {
  await type(page, 1, `kafka-producer-perf-test.sh ${SERVERS} --topic load --num-records 1000000 --record-size 200 --throughput 2000`);
  await viewMenu(page);
  const samples = [];
  const end = Date.now() + 1500 + random(2500);
  while (Date.now() < end) {
    samples.push(await shown(page));
    await page.waitForTimeout(20 + random(60));
  }
  const session = await context.newCDPSession(page);
  session.send('Page.crash').catch(() => {});
  await page.waitForEvent('crash');
  await page.close();

  const quiet = await context.newPage();
  await quiet.goto(`${site.url}icon.svg`);
  const kept = await keptMs(quiet);
  // Without its journal the run cannot resume, so the cluster recovers from the disks.
  await storedValue(quiet, 'run:sandbox', 'damaged');
  await quiet.close();
  page = await visit();
  const promised = samples.findLast((sample) => sample.ms <= kept - FLUSHED_MS)?.records ?? 0;
  const records = await held(page);
  assert.ok(records >= before + promised, `kill ${kill}: ${records} records, ${before} + ${promised} were acknowledged and flushed`);
  if (promised > 0) checked += 1;
  before = records;
  if (kill % 10 === 0) console.log(`${kill} kills, ${checked} of them with records at stake, ${records} records, none missing`);
}
console.log(`${KILLS} passed, 0 failed`);
await browser.close();
site.close();
