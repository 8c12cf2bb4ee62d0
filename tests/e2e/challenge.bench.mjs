// Measures Check my solution in the first variant of each challenge: untouched, and after typing the solution that the page shows.
// Run it with `cargo xtask bench-page --challenge`. Only a release build has to meet the target.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHALLENGES, check, hasVariant, revealSolution, run } from './challenge.mjs';
import { open, useSite } from './site.mjs';

const MAX_CHECK_SECONDS = 5;

useSite();

/** @param {import('playwright-core').Page} page */
async function timeCheck(page) {
  const start = performance.now();
  const headline = await check(page);
  return { headline, seconds: (performance.now() - start) / 1000 };
}

for (const { id } of CHALLENGES) {
  test(id, async (t) => {
    const { page } = await open(t, { path: `#/lesson/${id}/1` });
    await hasVariant(page, 1);
    const commands = await revealSolution(page);
    const failing = await timeCheck(page);
    await run(page, commands);
    const passing = await timeCheck(page);
    console.log(`${id}: ${[failing, passing].map(({ headline, seconds }) => `${headline} in ${seconds.toFixed(1)} s`).join('; ')}`);
    assert.match(passing.headline, /^(\d+) of \1 /);
    if (process.env.RELEASE === 'yes') assert.ok(Math.max(failing.seconds, passing.seconds) <= MAX_CHECK_SECONDS, 'check time');
  });
}
