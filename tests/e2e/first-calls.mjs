// Writes the lists of functions that a visitor's first step does without, one for each program of the page: `cargo xtask first-calls` lets it play
// a site whose programs note what is called. Its arguments are names of programs, each before its list's file.
import { writeFile } from 'node:fs/promises';
import { built, DIST, launch, NARROW, WIDE } from './site.mjs';
import { serve } from './server.mjs';
import { FIRST_ANSWER, FIRST_LINE, firstStep } from './first.mjs';
import { SERVER, hasBrokers, sees, type } from './terminal.mjs';

/// So many topics are made in a visit: which functions run depends on where in a command's short life a picture is taken, or the lab is kept.
const TOPICS = 8;

async function typeFirstLine(page) {
  await type(page, 1, FIRST_LINE);
  await sees(page, 1, FIRST_ANSWER);
}

/// Makes topics as those do who know Kafka, each a little longer after the last.
async function makeTopics(page) {
  for (let nth = 0; nth < TOPICS; nth += 1) {
    await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic topic${nth}${['', ' --partitions 3'][nth % 2]}`);
    await sees(page, 1, `Created topic topic${nth}.`);
    await page.waitForTimeout(nth * 130);
  }
}

/// At a tenth of the speed a tool lives long enough to be in a picture; at the usual one that is chance.
async function slowly(page) {
  await hasBrokers(page);
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('100');
  await typeFirstLine(page);
}

/// Where people come, how long the engine takes to arrive (meanwhile a line waits), how long they read, and what they begin with.
const VISITS = [
  ['', 0, 0, typeFirstLine], ['', 4_000, 0, typeFirstLine], ['', 0, 2_000, typeFirstLine], ['', 0, 0, firstStep], ['', 4_000, 0, firstStep],
  ['', 0, 6_000, firstStep], ['', 0, 0, makeTopics], ['', 0, 0, slowly],
  ['#/sandbox', 0, 2_000, makeTopics], ['#/sandbox', 4_000, 0, typeFirstLine],
];
/// A kept lab is written, and time goes on.
const REST_MS = 6_000;

const site = await serve(DIST);
const browser = await launch();
const lists = new Map(Array.from({ length: (process.argv.length - 2) / 2 }, (_, nth) => process.argv.slice(2 + nth * 2, 4 + nth * 2)));
/// For each program: whether a function has been called, by the digits that `split` has for it.
const called = new Map(Array.from(lists.keys(), (name) => [name, new Map()]));

async function note(page) {
  for (const [name, functions] of called) {
    const script = new URL(await built(`${name}.js`), site.url).href;
    const marks = await Promise.all((name === 'window' ? [page] : page.workers()).map((place) => place.evaluate(async (script) => {
      const { exported } = await import(script);
      return Object.entries(exported()).filter(([name]) => name.startsWith('called ')).map(([name, { value }]) => [name.slice('called '.length), value]);
    }, script)));
    for (const [digits, mark] of marks.flat()) functions.set(digits, functions.get(digits) || mark === 1);
  }
}

try {
  for (const [path, late_ms, reading_ms, begin] of VISITS) {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await page.route(`**/${await built('engine_bg.wasm')}`, async (route) => {
      await page.waitForTimeout(late_ms);
      await route.continue();
    });
    await page.goto(site.url + path);
    await page.waitForTimeout(reading_ms);
    await begin(page);
    await page.setViewportSize(NARROW);
    await page.waitForTimeout(REST_MS);
    await page.setViewportSize(WIDE);
    await note(page);
    await page.reload();
    await page.locator('html[data-engine="running"]').waitFor({ state: 'attached' });
    await page.waitForTimeout(REST_MS);
    await note(page);
    await page.close();
  }
} finally {
  await browser.close();
  site.close();
}
for (const [name, functions] of called) {
  const later = [...functions.keys()].filter((digits) => !functions.get(digits)).sort();
  if (later.length === 0) throw new Error(`the ${name} of this site notes no calls`);
  const lines = [`# Functions of the ${name} that a visitor's first step does without, by the digits of \`tools/src/split/name.rs\`.`, '# `cargo xtask first-calls` writes this list.'];
  for (let at = 0; at < later.length; at += 16) lines.push(later.slice(at, at + 16).join(' '));
  await writeFile(lists.get(name), `${lines.join('\n')}\n`);
  console.log(`${name}: ${later.length} of ${functions.size} functions can come later`);
}
