// Locators and actions for challenges.
import { readFile } from 'node:fs/promises';
import { press } from './code.mjs';
import { advance, applied } from './engine.mjs';
import { retry } from './retry.mjs';
import { type } from './terminal.mjs';

/** @typedef {import('playwright-core').Page} Page */

const read = (name) => readFile(new URL(`../../lessons/${name}`, import.meta.url), 'utf8');
const ids = new Set((await read('course.toml')).match(/(?<=")challenge-[\w-]+(?=")/g));

/** The challenges of the course, in order. */
export const CHALLENGES = await Promise.all([...ids].map(async (id) => (
  { id, isDiagnosis: /^kind = "diagnose"/m.test(await read(`${id}.md`)) }
)));

/** @param {Page} page */
export const resultsOf = (page) => page.getByRole('region', { name: 'Check results' });

/** Waits until this variant is open. @param {Page} page @param {number} number */
export const hasVariant = (page, number) => page.getByText(`Challenge · variant ${number} ·`).waitFor();

/** A lesson's stored progress. @param {Page} page @param {string} id */
export const progressOf = (page, id) => page.evaluate((id) => (
  JSON.parse(localStorage.getItem(`ottla-progress${globalThis.ottlaStorageSuffix}`)).lessons[id]
), id);

/** Runs a check and returns its headline. @param {Page} page */
export async function check(page) {
  await press(page, 'Check my solution');
  await applied(page);
  return page.locator('.check-results h3', { hasText: / met$/ }).textContent({ timeout: 300_000 });
}

/** Reveals the three hints and the solution, and returns the solution's commands. @param {Page} page */
export async function revealSolution(page) {
  for (const number of [1, 2, 3]) await press(page, `Show hint ${number} of 3`);
  await press(page, 'Show solution');
  await press(page.getByRole('dialog'), 'Show solution');
  await page.locator('#solution:focus').waitFor();
  return page.locator('.challenge-commands code').allTextContents();
}

/** Types each command, and skips the time until it has exited. @param {Page} page @param {string[]} commands */
export async function run(page, commands) {
  for (const command of commands) {
    await type(page, 1, command);
    await retry(async () => {
      await advance(page, 3_000);
      await page.locator('#terminal-0[data-state=idle]').waitFor({ state: 'attached', timeout: 300 });
    });
  }
}
