// Arrows and moving records meet their targets on a large screen, with the standard CSS `zoom` and with the older one.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chromium, firefox, webkit } from './browsers/drivers.mjs';
import { finishLesson, waitFor } from './browsers/tab.mjs';
import { retry } from './retry.mjs';
import { serve } from './server.mjs';
import { DIST, ONLY_RELEASE, looks } from './site.mjs';

const BROWSERS = { 'older zoom': (size) => chromium(size, ['--disable-blink-features=StandardizedBrowserZoom']), chromium, firefox, webkit };

/** Runs in the page. Notes for each moving record whether it lands on a log or a client. Hit testing is right with either `zoom`. */
function watchLandings() {
  globalThis.landings = [];
  new MutationObserver((changes) => {
    for (const record of changes.flatMap(({ addedNodes }) => [...addedNodes]).filter((node) => node.matches?.('.air > .is-travelling'))) {
      const [corner, { style }] = [record.parentElement.getBoundingClientRect(), record];
      const { e: x, f: y } = new DOMMatrix(style.getPropertyValue('--to'));
      const below = document.elementFromPoint(corner.x + x + parseFloat(style.inlineSize) / 2, corner.y + y + parseFloat(style.blockSize) / 2);
      globalThis.landings.push(Boolean(below?.closest('.log > li, .program')));
    }
  }).observe(document.body, { childList: true, subtree: true });
}

/** Runs in the page. What is at the start and at the tip of each arrow. */
function arrowEnds() {
  const corner = document.querySelector('.ways').getBoundingClientRect();
  const at = (x, y) => document.elementFromPoint(corner.x + x, corner.y + y)?.closest('.topic, .program')?.classList[0];
  return [...document.querySelectorAll('.ways path')].map((path) => {
    const [x, y, , toX, toY] = path.getAttribute('d').match(/-?\d+/g).map(Number);
    return `${at(x, y - 6)} to ${at(toX, toY + 9)}`;
  });
}

for (const [name, start] of looks(BROWSERS, 'older zoom')) {
  test(name, ONLY_RELEASE, async (t) => {
    const [site, tab] = [await serve(DIST), await start({ width: 1920, height: 950 })];
    t.after(() => tab.close().finally(() => site.close()));
    await tab.goto(`${site.url}#/lesson/first-records`);
    await waitFor(tab, 'html[data-engine=running] .step');
    await tab.evaluate(watchLandings);
    await finishLesson(tab, { untilStep: 3 });
    await retry(async () => assert.deepEqual(await tab.evaluate(arrowEnds), ['program to topic', 'topic to program']));
    await tab.shot(`zoom-${name}`);
    assert.deepEqual([...new Set(await tab.evaluate(() => globalThis.landings))], [true]);
  });
}
