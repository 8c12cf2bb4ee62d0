// In every step, the action and the marked subject are visible and no text is clipped. It plays a sample of the course by default,
// all of it with WHOLE=yes, or the lessons that STORYBOARD names. `cargo xtask storyboard` runs this file.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listed } from './learner.mjs';
import { inspectScreen } from './sight.mjs';
import { WHOLE, open, useSite } from './site.mjs';
import { PAGES, recordPages } from './storyboard-pages.mjs';
import { record, writePage } from './storyboard.mjs';

useSite();

const SAMPLE = ['acks'];
const { STORYBOARD = '', STORYBOARD_SIZE = 'laptop' } = process.env;
const SIZES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  wide: { viewport: { width: 1920, height: 1080 }, colorScheme: 'dark' },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};

test('each step shows its action and its subject', { concurrency: 2 }, async (t) => {
  const { page } = await open(t);
  const course = [...await listed(page), PAGES];
  await page.close();
  const usual = WHOLE ? course : SAMPLE;
  const lessons = STORYBOARD ? STORYBOARD.split(',') : usual;
  assert.deepEqual(lessons.filter((lesson) => !course.includes(lesson)), [], 'these are not lessons with steps');
  await Promise.all(lessons.map((lesson) => t.test(lesson, async (t) => {
    const start = lesson === PAGES ? { path: 'icon.svg', ready: false } : { path: `#/lesson/${lesson}` };
    const { page, errors, url } = await open(t, { ...start, reducedMotion: 'reduce', ...SIZES[STORYBOARD_SIZE] });
    const frames = lesson === PAGES ? await recordPages(t, page, url) : await record(page, lesson, STORYBOARD_SIZE === 'phone' ? 'touch' : 'mouse');
    await writePage();
    // What lasts over several frames is listed for the first of them.
    const listing = (key) => frames.flatMap((frame, index) => frame[key]
      .filter((text) => !frames[index - 1]?.[key].includes(text))
      .map((text) => `${frame.file} (${frame.caption}): ${text}`));
    listing('notes').forEach((note) => t.diagnostic(note));
    assert.deepEqual([...listing('faults'), ...errors], []);
  })));
});

test('a hidden action, a hidden subject and clipped text are found', { skip: Boolean(STORYBOARD) }, async (t) => {
  const { page } = await open(t, SIZES.laptop);
  await page.locator('.stage [data-place]').first().waitFor();
  await page.evaluate(() => {
    document.querySelector('#dock-button').style.cssText = 'position: fixed; top: 640px';
    document.querySelector('.step h2').style.cssText = 'width: 40px; overflow: hidden; white-space: nowrap';
    const broker = document.querySelector('.stage [data-place~="broker:1"]');
    broker.dataset.meant = 'broker:1';
    broker.style.cssText = 'position: fixed; left: -50px; width: 100px';
  });
  const { faults } = await inspectScreen(page);
  for (const fault of ['The action "Run" is hidden.', 'The marked subject broker:1 is hidden.', 'The text "Create a topic" is clipped.']) {
    assert.ok(faults.includes(fault), `${fault} is not among ${faults}`);
  }
});
