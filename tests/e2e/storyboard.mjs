// Plays a lesson, and writes a page with a screenshot of every step before and after its action.
import { mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { advance } from './engine.mjs';
import { hasResult } from './experiment.mjs';
import { learn, placesOf } from './learner.mjs';
import { visitMoments } from './moments.mjs';
import { retry } from './retry.mjs';
import { inspectScreen } from './sight.mjs';

/**
 * @typedef {object} Frame
 * @property {string} file The screenshot, relative to the page.
 * @property {string} caption
 * @property {string} text The step and the dock, as they read.
 * @property {string[]} faults
 * @property {string[]} notes
 */

/** The folder of the page. Each lesson has a folder in it, so that a run replaces only the lessons that it plays. */
export const FOLDER = process.env.STORYBOARD_DIR ?? fileURLToPath(new URL('../../target/storyboard', import.meta.url));

/** How long the page may take to scroll to a subject and to finish its animations, in milliseconds. */
const SETTLE_MS = 3000;

/**
 * Waits for moving records to arrive and for the screen to have no fault, and returns what is left.
 * @param {import('playwright-core').Page} page
 */
async function settle(page) {
  const check = async () => {
    const isMoving = await page.evaluate(() => document.getAnimations().some(({ playState, effect }) => (
      playState === 'running' && effect?.getComputedTiming().endTime !== Infinity)));
    const found = await inspectScreen(page);
    if (isMoving || found.faults.length > 0) throw found;
    return found;
  };
  return retry(check, { timeout: SETTLE_MS }).catch((found) => (found instanceof Error ? Promise.reject(found) : found));
}

/**
 * Plays the open lesson. A frame is taken when a step opens, before a task that follows a new sentence, at each moment, and for
 * each sentence at the step's end.
 * @param {import('playwright-core').Page} page
 * @param {string} lesson
 * @param {'mouse' | 'touch'} by
 * @returns {Promise<Frame[]>}
 */
export async function record(page, lesson, by) {
  await rm(`${FOLDER}/${lesson}`, { recursive: true, force: true });
  await mkdir(`${FOLDER}/${lesson}`, { recursive: true });
  const frames = [];
  const take = async (caption) => {
    await page.mouse.move(0, 0);
    // A question can be answered before the cluster has started and its scene is downloaded.
    for (const text of ['The cluster is starting', 'Loading the diagram']) {
      await page.locator('.pane-cluster').getByText(text).waitFor({ state: 'hidden' });
    }
    if (await page.locator('.is-experiment').count() > 0) await hasResult(page);
    const { faults, notes } = await settle(page);
    const file = `${lesson}/${String(frames.length + 1).padStart(2, '0')}.png`;
    await page.screenshot({ path: `${FOLDER}/${file}` });
    frames.push({ file, caption, text: await page.locator('.pane-lesson').innerText(), faults, notes });
  };
  let last = { step: -1, said: [] };
  const before = async (now) => {
    const name = `Step ${now.step + 1}: ${now.title}`;
    const fresh = now.said.filter((place) => now.step !== last.step || !last.said.includes(place));
    const isOpening = now.step !== last.step;
    if (now.offer === 'skip') return;
    last = now;
    if (now.offer !== 'next' && !isOpening && fresh.length === 0 && now.offer !== 'answer') return;
    if (now.offer === 'next') await visitMoments(page, (number) => take(`${name}, moment ${number}`));
    if (now.offer === 'next' && !isOpening) await advance(page, 1000);
    const moment = now.offer === 'next' ? 'after' : 'during';
    await take(`${name}, ${isOpening ? 'before' : moment}`);
    for (const place of fresh) {
      const other = page.locator(`.sentence:not(.is-marked)[data-look="${place}"] .eye`).filter({ visible: true }).first();
      if (fresh.length < 2 || place === fresh.at(-1) || await other.count() === 0) continue;
      await other.click();
      await take(`${name}, ${moment}, with another sentence marked`);
    }
  };
  try {
    await learn(page, { by, before, insists: false, places: await placesOf(lesson) });
    await take('The end');
  } catch (error) {
    await take('The lesson was not completed');
    frames.at(-1).faults.push(error.message);
  }
  await writeFile(`${FOLDER}/${lesson}/frames.json`, JSON.stringify(frames, null, 1));
  return frames;
}

const escaped = (/** @type {string} */ text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {Frame} frame */
const figure = ({ file, caption, faults, notes }) => `<figure>
<a href="${file}"><img src="${file}" alt="${escaped(caption)}" loading="lazy"></a>
<figcaption>${escaped(caption)}${faults.map((fault) => `<strong>${escaped(fault)}</strong>`).join('')}${notes.map((note) => `<small>${escaped(note)}</small>`).join('')}</figcaption>
</figure>`;

/** Writes the page, with every lesson that has been recorded into its folder. */
export async function writePage() {
  const folders = (await readdir(FOLDER, { withFileTypes: true })).filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  const sections = await Promise.all(folders.map(async (lesson) => {
    const frames = JSON.parse(await readFile(`${FOLDER}/${lesson}/frames.json`, 'utf8').catch(() => '[]'));
    return `<h2 id="${lesson}">${lesson}</h2>\n<section>${frames.map(figure).join('\n')}</section>`;
  }));
  await writeFile(`${FOLDER}/index.html`, `<!doctype html>
<html lang="en"><meta charset="utf-8"><title>Storyboards</title>
<style>
body { font: 15px system-ui; margin: 24px; }
section { display: grid; gap: 24px; grid-template-columns: repeat(auto-fill, minmax(min(100%, 620px), 1fr)); }
figure { margin: 0; }
img { max-width: 100%; border: 1px solid #999; }
strong, small { display: block; }
strong { color: #b00020; }
</style>
<h1>Storyboards</h1>
<nav>${folders.map((lesson) => `<a href="#${lesson}">${lesson}</a>`).join(' · ')}</nav>
${sections.join('\n')}
</html>
`);
}
