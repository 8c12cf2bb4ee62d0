// A browser that lacks a feature of the minimum versions gets an explanation instead of a broken lab.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { open, shot, useSite } from './site.mjs';

useSite();

/** Runs in the page. */
function remove(feature) {
  const { supports } = CSS;
  CSS.supports = (...condition) => !condition.join().includes(feature) && supports(...condition);
  delete Document.prototype[feature];
}

for (const feature of ['color-mix', ':has', 'adoptedStyleSheets']) {
  test(`without ${feature}, the page names the minimum browsers`, async (t) => {
    const { page, errors } = await open(t, { ready: false, prepare: (page) => page.addInitScript(remove, feature) });
    assert.equal(await page.locator('html').getAttribute('data-engine'), 'none');
    await page.locator('#boot-notice').getByText(/too old.*Edge from 111, Firefox from 121 and Safari from 16\.4/).waitFor();
    await shot(page, 'minimum-browsers');
    assert.deepEqual(errors, []);
  });
}
