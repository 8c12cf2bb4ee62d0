// What the tests and the benchmark of experiments share.
import { readFile } from 'node:fs/promises';
import { DIST, open } from './site.mjs';

const { files } = JSON.parse(await readFile(`${DIST}/files.json`, 'utf8'));

/** The lessons that have an experiment. */
export const EXPERIMENTS = Object.keys(files).flatMap((path) => /^experiment\/(.+)\.html$/.exec(path)?.[1] ?? []);

/** Waits for the result of the current values. */
export const hasResult = (page) => page.locator('ottla-experiment:not([data-pending]) .run-figure').waitFor();

/** The measures of the current values, by name. */
export async function measures(page) {
  await hasResult(page);
  const pairs = await page.locator('[data-measure]').evaluateAll((cards) => cards.map((card) => [card.dataset.measure, card.firstChild.textContent]));
  return Object.fromEntries(pairs);
}

/** Chooses a value of a handle that has buttons. */
export const choose = (page, handle, value) => page.locator(`[data-handle="${handle}"]`).getByRole('radio', { name: value, exact: true }).check();

/** Opens an experiment's own page, and waits for its first result. */
export async function openExperiment(t, address, options = {}) {
  const [id, values] = address.split('#');
  const opened = await open(t, { path: `experiment/${id}.html${values ? `#${values}` : ''}`, ready: false, viewport: { width: 1366, height: 650 }, ...options });
  await hasResult(opened.page);
  return opened;
}
