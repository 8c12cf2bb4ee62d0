// Operates the menus of the diagram's brokers, clients and links.

/**
 * Selects something in the diagram, and chooses an item of its menu.
 * @param {import('playwright-core').Page} page
 * @param {string | RegExp} target The accessible name of its button.
 * @param {string} item
 * @param {'click' | 'tap'} [press]
 */
export async function choose(page, target, item, press = 'click') {
  await page.locator('.stage, .broker-list').getByRole('button', { name: target }).first()[press]();
  await page.locator('.popover').getByRole('button', { name: item })[press]();
}
