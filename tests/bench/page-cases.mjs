// @ts-check
// The cases that only the page has: long runs, reloads and rewinds, and its forms of the export and the Compose check.
import assert from 'node:assert/strict';
import { stat } from 'node:fs/promises';
import { mainMenu, openTimeline, selectTerminal } from '../e2e/controls.mjs';
import { applied } from '../e2e/engine.mjs';
import { saved } from '../e2e/stored.mjs';
import { enter } from '../e2e/terminal.mjs';
import { composeFile } from './command-cases.mjs';
import { CONSUMER, COUNT, SERVER, TOPICS, create, produce } from './kafka-commands.mjs';
import { RENDERER, openPage, openSandbox, request, runLine } from './page.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('./trial.mjs').Trial} Trial */

const MINUTE_MS = 60_000;
const WEEK_MINUTES = 7 * 24 * 60;
const RECORDS_PER_SECOND = 10;
const REWINDS = 5;

/** @param {Page} page */
const nowMs = async (page) => Number(await page.locator('.screen').getAttribute('data-now-ms'));

/** @param {Page} page */
async function pause(page) {
  await request(page, { clock: 'pause' });
  await applied(page);
}

/**
 * Runs in the page. Plays at the highest speed, and pauses at the first frame that shows `untilMs`.
 * @param {number} untilMs
 * @returns {Promise<void>}
 */
function playUntil(untilMs) {
  /** @param {unknown} clock */
  const send = (clock) => dispatchEvent(new CustomEvent('engine-request', { detail: { clock } }));
  const screen = /** @type {HTMLElement} */ (document.querySelector('.screen'));
  send({ speed: 10_000_000 });
  // A lab pauses after three minutes without a request.
  const keepPlaying = setInterval(() => send('play'), 60_000);
  send('play');
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (Number(screen.dataset.nowMs) < untilMs) return;
      send('pause');
      clearInterval(keepPlaying);
      observer.disconnect();
      resolve();
    });
    observer.observe(screen, { attributeFilter: ['data-now-ms'] });
  });
}

/**
 * Times the reload of a paused lab, which must resume its run. It then plays in real time.
 * @param {Trial} trial
 * @param {Page} page
 */
async function timeReload(trial, page) {
  const before = await nowMs(page);
  await saved(page);
  await trial.time(RENDERER, async () => {
    await page.reload();
    const isOpen = () => Number(document.querySelector('.screen')?.getAttribute('data-now-ms')) > 0;
    await page.waitForFunction(isOpen, undefined, { polling: 25 });
  }, 'reload');
  await applied(page);
  assert.equal(await page.locator('.notice', { hasText: 'saved disks' }).count(), 0, 'The reload did not resume the run.');
  assert.ok(await nowMs(page) >= before, 'The reload opened an earlier moment.');
  await request(page, { clock: 'play' });
}

/**
 * Times `trial.n` virtual minutes, and the reload after them.
 * @param {Trial} trial
 * @param {Page} page
 */
async function timeStretch(trial, page) {
  await pause(page);
  await openTimeline(page);
  const start = await nowMs(page);
  await trial.time(RENDERER, async () => {
    await page.evaluate(playUntil, start + trial.n * MINUTE_MS);
    await applied(page);
  });
  const end = await nowMs(page);
  await timeReload(trial, page);
  // The engine runs on for minutes until the pause reaches it, so both times are scaled to the intended stretch.
  for (const [stage, sample] of trial.samples) {
    const share = trial.n * MINUTE_MS / (stage === 'reload' ? end : end - start);
    trial.samples.set(stage, { ...sample, cpu: sample.cpu * share, elapsed: sample.elapsed * share });
  }
}

/**
 * @param {Trial} trial
 * @param {Page} page
 */
async function timeRewinds(trial, page) {
  await pause(page);
  const end = await nowMs(page);
  const moments = Array.from({ length: REWINDS }, () => Math.round(end * trial.random.between(10, 95) / 100));
  await trial.time(RENDERER, async () => {
    for (const ms of moments) {
      await request(page, { history: { rewind: { at_us: ms * 1000 } } });
      await page.waitForFunction((ms) => document.querySelector(`.screen[data-now-ms="${ms}"]`), ms, { polling: 10 });
    }
  }, `${REWINDS} rewinds`);
}

/** @type {Omit<import('./compare.mjs').Case, 'via'>[]} */
const CASES = [
  {
    name: 'idle-minutes',
    size: 60,
    isExact: true,
    note: ({ cpu }, minutes) => `${(cpu * WEEK_MINUTES / minutes).toFixed(0)} CPU s per virtual week`,
    async run(trial) {
      const page = await openSandbox(trial);
      await runLine(page, `${create()} && ${produce(100, trial.random.between(80, 120))}`);
      await timeStretch(trial, page);
      assert.ok((await runLine(page, `${TOPICS} --list`)).includes('t'), 'The topic is gone.');
    },
  },
  {
    name: 'busy-minutes',
    size: 6,
    isExact: true,
    async run(trial) {
      const page = await openSandbox(trial);
      await runLine(page, create());
      await request(page, { clock: { speed: 1000 } });
      await enter(page, 1, produce(1e9, trial.random.between(80, 120), RECORDS_PER_SECOND));
      await enter(page, 2, `${CONSUMER} --group g`);
      await timeStretch(trial, page);
      await selectTerminal(page, 3);
      const committed = `kafka-consumer-groups.sh ${SERVER} --describe --group g | awk '$2 == "t" { n += $4 } END { print n }'`;
      await runLine(page, `[ $(${committed}) -ge ${(trial.n * 60 - 10) * RECORDS_PER_SECOND} ]`, 3);
      await timeRewinds(trial, page);
    },
  },
  {
    name: 'stored-megabytes',
    size: 88,
    isExact: true,
    async run(trial) {
      const page = await openSandbox(trial);
      const records = trial.n * 10;
      await runLine(page, create());
      await trial.time(RENDERER, () => runLine(page, produce(records, 100_000)));
      await pause(page);
      await timeReload(trial, page);
      assert.ok((await runLine(page, COUNT)).includes(String(records)), 'Records are missing.');
    },
  },
  {
    name: 'export',
    size: 10_000,
    async run(trial) {
      const page = await openSandbox(trial);
      const bytes = trial.random.between(80, 120);
      await runLine(page, `${create()} && ${produce(trial.n, bytes)}`);
      await pause(page);
      await mainMenu(page, 'Settings');
      const button = page.getByRole('button', { name: 'Export to real Kafka' });
      const [download] = await trial.time(RENDERER, () => Promise.all([page.waitForEvent('download'), button.click()]));
      assert.ok((await stat(await download.path())).size > trial.n * bytes, 'Records are missing.');
    },
  },
  {
    name: 'compose-check',
    size: 400,
    async run(trial) {
      // As in `page.mjs`, this import reads the built site.
      const { paste } = await import('../e2e/compose.mjs');
      const page = await openPage(trial, 'compose.html');
      await page.getByRole('textbox').waitFor();
      await page.waitForLoadState('networkidle');
      const file = composeFile(trial);
      await trial.time(RENDERER, async () => {
        await page.evaluate(paste, file);
        await page.locator('.compose:is([data-state=works], [data-state=fails])').waitFor();
      });
    },
  },
];

export const PAGE_CASES = CASES.map((benchmark) => ({ ...benchmark, via: 'page' }));
