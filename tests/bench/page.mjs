// @ts-check
// The site in Chromium. `DIST` names the built site.
import assert from 'node:assert/strict';
import { newClusterForm } from '../e2e/controls.mjs';
import { serve } from '../e2e/server.mjs';
import { DIST, WIDE, launch } from '../e2e/site.mjs';
import { enter, hasBrokers } from '../e2e/terminal.mjs';
import { processTree, readProc } from './meter.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('./trial.mjs').Trial} Trial */

/** In thousandths of real time. A faster lab would simulate idle minutes between a command's end and the next frame. */
const SCRIPT_SPEED = 100_000;

/**
 * The page's thread and its workers. The other threads mostly compile the engine, which is part of starting.
 * @type {import('./meter.mjs').Subject}
 */
export const RENDERER = {
  pids: () => processTree(process.pid).filter((pid) => readProc(`${pid}/cmdline`).includes('--type=renderer')),
  threads: /^DedicatedWorker/,
  intervalMs: 200,
};

const start = async () => ({ site: await serve(DIST), browser: await launch() });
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
      if (/\bworker[^/]*$/.test(String(args[0]))) engine = this;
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
 * Opens a page with a storage and a process of its own. The trial limits its waits.
 * @param {Trial} trial
 * @param {string} path
 */
export async function openPage(trial, path) {
  const { site, browser } = await (started ??= start());
  const context = await browser.newContext({ viewport: WIDE, serviceWorkers: 'block' });
  trial.resources.defer(() => context.close());
  context.setDefaultTimeout(0);
  const page = await context.newPage();
  await page.addInitScript(relayRequests);
  await page.goto(site.url + path);
  return page;
}

/**
 * @param {Trial} trial
 * @param {string} [version] Of Kafka.
 */
export async function openSandbox(trial, version) {
  const page = await openPage(trial, '#/sandbox');
  await hasBrokers(page);
  if (version) {
    const form = await newClusterForm(page);
    await form.getByLabel('Kafka version').selectOption(version);
    await form.getByRole('button', { name: 'Create', exact: true }).click();
    await page.locator('.stepper-button').getByText(version).waitFor();
  }
  await request(page, { clock: { speed: SCRIPT_SPEED } });
  return page;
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
  await enter(page, terminal, `${line}; echo "${mark}$?"`);
  const found = await page.waitForFunction(outputUpTo, { terminal, mark }, { polling: 25 });
  const lines = await found.jsonValue() ?? [];
  assert.ok(lines.includes(`${mark}0`), lines.slice(-6).join('\n'));
  return lines;
}
