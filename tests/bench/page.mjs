// @ts-check
// The site in Chromium. `DIST` names the built site.
import assert from 'node:assert/strict';
import { applied } from '../e2e/engine.mjs';
import { serve } from '../e2e/server.mjs';
import { hasBrokers } from '../e2e/terminal.mjs';
import { Meter, processTree, readProc } from './meter.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('./trial.mjs').Trial} Trial */

/** In thousandths of real time. A faster lab would simulate idle minutes between a command's end and the next frame. */
const SCRIPT_SPEED = 100_000;
/** An engine's memory never shrinks, so a page is reused only until its process has grown by this much. */
const MAX_LEFTOVER_MEGABYTES = 150;

/**
 * The page's thread and its workers. The other threads mostly compile the engine, which is part of starting.
 * @type {import('./meter.mjs').Subject}
 */
export const RENDERER = {
  pids: () => processTree(process.pid).filter((pid) => readProc(`${pid}/cmdline`).includes('--type=renderer')),
  threads: /^DedicatedWorker/,
  intervalMs: 200,
};

async function start() {
  // This module reads the built site, which the other interfaces do not need.
  const { DIST, HAS_PYTHON, WIDE, launch } = await import('../e2e/site.mjs');
  return { site: await serve(DIST), browser: await launch(), viewport: WIDE, hasPython: HAS_PYTHON };
}

/** @type {ReturnType<typeof start> | undefined} */
let started;

export async function closeBrowser() {
  const { site, browser } = await started ?? {};
  await browser?.close();
  site?.close();
}

/** Runs in the page. Passes each `engine-request` event to the newest engine, without the cost of finding and using a control. */
function relayRequests() {
  /** @type {Worker} */
  let engine;
  globalThis.Worker = class extends Worker {
    /** @param {ConstructorParameters<typeof Worker>} args */
    constructor(...args) {
      super(...args);
      if (args[1]?.name === 'engine') engine = this;
    }
  };
  addEventListener('engine-request', (event) => engine.postMessage(JSON.stringify(/** @type {CustomEvent} */ (event).detail)));
}

/**
 * @param {Page} page
 * @param {object} detail A `Request` of `src/simulation/view`.
 */
export const request = (page, detail) => page.evaluate((detail) => dispatchEvent(new CustomEvent('engine-request', { detail })), detail);

/**
 * The sandbox of the last script. Starting a page takes longer than most scripts, and its cold code would slow only the usual run.
 * @type {{ page: Page, megabytes: number } | undefined}
 */
let reusable;

const residentMegabytes = () => new Meter(RENDERER).read().megabytes;

/**
 * Opens the only page, with a storage and a process of its own. The trial limits its waits.
 * @param {Trial} trial
 * @param {string} path
 */
export async function openPage(trial, path) {
  await reusable?.page.context().close();
  reusable = undefined;
  const { site, browser, viewport } = await (started ??= start());
  const context = await browser.newContext({ viewport, serviceWorkers: 'block' });
  context.setDefaultTimeout(0);
  const page = await context.newPage();
  closeUnlessReusable(trial, page);
  await page.addInitScript(relayRequests);
  await page.goto(site.url + path);
  return page;
}

/** @type {(trial: Trial, page: Page) => void} */
const closeUnlessReusable = (trial, page) => trial.resources.defer(async () => {
  if (reusable?.page !== page) await page.context().close();
});

/** @param {Trial} trial */
export async function openSandbox(trial) {
  const page = await openPage(trial, '#/sandbox');
  await hasBrokers(page);
  await request(page, { clock: { speed: SCRIPT_SPEED } });
  return page;
}

/** @type {import('./script.mjs').OpenShell} */
export async function openPageShell(trial, { seed, version = '4.3', needsPython }) {
  // The page would wait for the download forever.
  assert.ok(!needsPython || (await (started ??= start())).hasPython, 'The site was built without Python.');
  const previous = reusable && residentMegabytes() < reusable.megabytes + MAX_LEFTOVER_MEGABYTES ? reusable : undefined;
  const sandbox = previous ?? { page: await openSandbox(trial), megabytes: residentMegabytes() };
  const { page } = sandbox;
  reusable = undefined;
  closeUnlessReusable(trial, page);
  trial.resources.defer(async () => {
    if (!trial.hasFinished) return;
    await request(page, { clock: 'pause' });
    reusable = sandbox;
  });
  await request(page, { session: { reset_to: { brokers: 3, controllers: version === '4.3' ? 3 : 1, version, seed } } });
  await page.waitForFunction(() => !document.querySelector('.terminal-command'), undefined, { polling: 25 });
  await applied(page);
  await request(page, { clock: { speed: SCRIPT_SPEED } });
  await request(page, { clock: 'play' });
  return { subject: RENDERER, run: (line) => runLine(page, line) };
}

/**
 * Runs in the page. Returns a terminal's lines since the last command, once they include the mark.
 * @param {{ terminal: number, mark: string }} wanted
 */
function outputUpTo({ terminal, mark }) {
  if (document.documentElement.dataset.engine === 'stopped') return ['The engine has crashed.'];
  const rows = [...document.querySelectorAll(`#terminal-${terminal - 1}[data-state=idle] [role=log] .terminal-row`)].slice(-30);
  const lines = rows.slice(rows.findLastIndex((row) => row.querySelector('.terminal-command')) + 1).map((row) => {
    const printed = [...row.childNodes].filter((node) => !(node instanceof Element && node.matches('.sr, [aria-live]')));
    return printed.map((node) => node.textContent).join('');
  });
  return lines.some((line) => line.startsWith(mark)) ? lines : undefined;
}

let commands = 0;

/**
 * Runs a line that must succeed, and returns its last lines of output.
 * @param {Page} page
 * @param {string} line
 */
export async function runLine(page, line, terminal = 1) {
  commands += 1;
  const mark = `status of ${commands}: `;
  await request(page, { input: { apply: { type: { terminal: terminal - 1, text: `${line}; echo "${mark}$?"` } } } });
  const found = await page.waitForFunction(outputUpTo, { terminal, mark }, { polling: 25 });
  const lines = await found.jsonValue() ?? [];
  assert.ok(lines.includes(`${mark}0`), lines.slice(-6).join('\n'));
  return lines;
}
