// What the benchmarks of Kafka Streams and Kafka Connect share: they time an input, and then ten times as much.
import assert from 'node:assert/strict';
import { openTimeline } from './controls.mjs';

const MAX_SECONDS = 5;
/** The limit for ten times the input, as a multiple of the first time. */
const MAX_GROWTH = 12;
export const TIMEOUT_MS = 600_000;

/**
 * Selects ten times real time. At the highest speed, the engine simulates idle minutes before the page is drawn again.
 * @param {import('playwright-core').Page} page
 */
export async function runFast(page) {
  await openTimeline(page);
  await page.getByLabel('Speed', { exact: true }).selectOption('10000');
}

/**
 * Prints both times. Only a release build has to meet the targets.
 * @param {number} lines The smaller input.
 * @param {(lines: number) => Promise<number>} secondsFor
 */
export async function measureGrowth(lines, secondsFor) {
  const times = [];
  for (const count of [lines, 10 * lines]) {
    times.push(await secondsFor(count));
    console.log(`${count} lines: ${times.at(-1).toFixed(1)} s`);
  }
  const [small, large] = times;
  console.log(`ten times the input takes ${(large / small).toFixed(1)} times as long`);
  if (process.env.RELEASE !== 'yes') return;
  assert.ok(small <= MAX_SECONDS, 'time');
  assert.ok(large <= MAX_GROWTH * small, 'growth');
}
