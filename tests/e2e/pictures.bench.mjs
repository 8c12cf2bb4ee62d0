// Pictures of lessons for a person to look at, taken while a learner plays them: each step at its end, and the first and the busiest one also in
// dark and as narrow as a phone; with ON=phone each step as a phone has it. `COURSE=acks,isr node --test pictures.bench.mjs`, or COURSE=all; AT_ONCE lessons are played side by side.
// They stand in target/screenshots/pictures/. Colours that are hard to read in dark are named.
import { mkdir, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { test } from 'node:test';
import { applied } from './engine.mjs';
import { learn, listed, placesOf } from './learner.mjs';
import { AXE, open, useSite, WIDE } from './site.mjs';

useSite();

const { COURSE = 'first-records', AT_ONCE = 2, ON = 'desk' } = process.env;
const FOLDER = fileURLToPath(new URL('../../target/screenshots/pictures/', import.meta.url));
const PHONE = { width: 390, height: 844 };
const OPTIONS = ON === 'phone' ? { viewport: PHONE, hasTouch: true, isMobile: true } : {};

/** Waits for the layout and the transitions that follow a change of colours or size. */
async function repainted(page) {
  await page.evaluate(async () => {
    // Resize observers run after the first frame's callbacks.
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    await Promise.allSettled(document.getAnimations().filter((animation) => animation instanceof CSSTransition).map(({ finished }) => finished));
  });
  await applied(page);
}

/// How many things the stage shows.
const things = (page) => page.evaluate(() => document.querySelectorAll('.stage [data-place]').length);

/// What is hard to read.
const faint = async (page) => {
  await page.evaluate(AXE);
  const { violations } = await page.evaluate(() => globalThis.axe.run({ runOnly: ['color-contrast'] }));
  return violations.flatMap((rule) => rule.nodes.map((node) => `${node.target.join(' ')}: ${node.failureSummary.split('\n')[1]}`));
};

async function play(t, lesson) {
  const { page } = await open(t, { path: `#/lesson/${lesson}`, ...OPTIONS });
  const shot = async (name) => writeFile(`${FOLDER}${lesson}-${ON === 'phone' ? 'phone-' : ''}${name}.png`, await page.screenshot());
  const more = async (name) => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await repainted(page);
    await shot(`${name}-dark`);
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize(PHONE);
    await repainted(page);
    await shot(`${name}-phone`);
    await page.setViewportSize(WIDE);
  };
  let most = -1;
  const see = async (step) => {
    if (step === 0) await page.locator('.stage, .cluster').first().waitFor();
    await shot(step);
    if (ON === 'phone') return;
    const count = await things(page);
    if (step === 0) await more('first');
    else if (count > most) {
      await more('busiest');
      most = count;
    }
  };
  try {
    await learn(page, { by: ON === 'phone' ? 'touch' : 'mouse', places: await placesOf(lesson), see });
  } catch (error) {
    t.diagnostic(`${lesson}: ${error.message}`);
    await shot('stuck');
  }
  await page.emulateMedia({ colorScheme: 'dark' });
  await repainted(page);
  for (const low of await faint(page)) t.diagnostic(`${lesson}, dark: ${low}`);
}

test('pictures', { concurrency: Number(AT_ONCE) }, async (t) => {
  await mkdir(FOLDER, { recursive: true });
  const { page } = await open(t);
  const lessons = await listed(page);
  await page.context().close();
  await Promise.all((COURSE === 'all' ? lessons : COURSE.split(',')).map((lesson) => t.test(lesson, (t) => play(t, lesson))));
});
