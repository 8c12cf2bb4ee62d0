// A learner who follows the page, makes one mistake and reloads once, wins each lesson: a sample of the course by default, all
// of it with WHOLE=yes, or the lessons that COURSE names.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton } from './controls.mjs';
import { learn, listed, placesOf } from './learner.mjs';
import { retry } from './retry.mjs';
import { WHOLE, open, shot, useSite, violations } from './site.mjs';
import { saved } from './stored.mjs';
import { type } from './terminal.mjs';

useSite();

/// The lessons that are played with the mouse by default. `ottla lesson check` plays every lesson natively.
const SAMPLE = ['broker-dies'];
const { COURSE = '' } = process.env;
/// So many of the first lessons are also played on a phone, and without a mouse.
const FIRST = WHOLE ? 2 : 0;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/// Runs the first command with an unknown option, or with its blank empty. It must be refused, and its task must stay open.
async function makeMistake(page, now) {
  const dock = page.locator('.dock');
  if (await dock.locator('#dock-blank').count() > 0) {
    await dock.locator('#dock-button').click();
  } else {
    if (now.offer === 'show') await dock.getByRole('button', { name: 'Show the solution' }).click();
    const name = await dockButton(page, /^Run in terminal/).getAttribute('aria-label');
    const [, terminal, command] = /^Run in terminal (\d+): (.*)/.exec(name);
    const isTool = /^(kafka|order|stream|tweet|zookeeper|kcat)/.test(command);
    await type(page, Number(terminal), isTool ? command.replace(/\s|$/, ' --no-such-option ') : 'no-such-command');
  }
  await dock.locator('.advice').waitFor();
  assert.equal(Number(await dock.getAttribute('data-done')), now.tasks);
  await page.locator('.terminal.is-current .terminal-input').press('Control+c');
}

/// The mistake before the first command, and the reload once two tasks are done.
function mishaps(page, lesson) {
  const state = { hasErred: false, hasReloaded: false };
  const between = async (now) => {
    const isCommand = async () => now.command.startsWith('Run in terminal')
      || (now.offer === 'show' && await dockButton(page, /^Edit /).count() === 0);
    // A puzzle refuses no command.
    if (!state.hasErred && !now.text.includes('Goal:') && await isCommand()) {
      state.hasErred = true;
      await makeMistake(page, now);
    }
    if (!state.hasReloaded && now.tasks >= 2 && now.offer) {
      state.hasReloaded = true;
      await saved(page, lesson);
      await page.reload();
      const dock = page.locator('html[data-engine="running"] .dock');
      await retry(async () => assert.ok(Number(await dock.getAttribute('data-done')) >= now.tasks, 'the tasks are still done'));
      // These lessons start without a cluster, so their diagram is empty.
      if (!lesson.endsWith('-by-hand')) await page.locator('.stage [data-place], .incident, ottla-console').first().waitFor({ state: 'attached' });
    }
    // On a busy machine the replay can exceed its time limit. The page then recovers from the disks and offers a restart.
    const restart = page.locator('.notice', { hasText: 'saved disks' }).getByRole('button', { name: 'Restart this step' });
    if (state.hasReloaded && await restart.count() > 0) {
      await restart.click();
      await restart.waitFor({ state: 'detached' });
    }
  };
  return { state, between };
}

async function win(t, lesson, by, options) {
  const { page, errors } = await open(t, { path: `#/lesson/${lesson}`, ...options });
  try {
    const { state, between } = mishaps(page, lesson);
    const before = ({ purpose, text }) => purpose === 'restart' && t.diagnostic(`${lesson}: a recovery was offered\n${text}`);
    const passed = await learn(page, { by, places: await placesOf(lesson), before, ...(by === 'mouse' && { between }) });
    assert.ok(by !== 'mouse' || (state.hasErred && state.hasReloaded), 'the learner erred and reloaded');
    if (passed.length > 0) t.diagnostic(`${lesson}, by ${by}: nothing was said of ${passed.join(', ')}`);
    assert.deepEqual(await violations(page), []);
    assert.deepEqual(errors, []);
  } finally {
    await shot(page, `course-${lesson}-${by}`);
  }
}

test('the course is won by who knows only the page', { concurrency: 2 }, async (t) => {
  const { page } = await open(t);
  const lessons = await listed(page);
  const isPlayed = (lesson) => (COURSE ? COURSE.split(',').includes(lesson) : WHOLE || SAMPLE.includes(lesson));
  const plays = lessons.filter(isPlayed).map((lesson) => [lesson, 'mouse']);
  assert.ok(plays.length > 0, `no lesson is called ${COURSE || SAMPLE}`);
  for (const lesson of COURSE ? [] : lessons.slice(0, FIRST)) plays.push([lesson, 'keyboard'], [lesson, 'touch', PHONE]);
  await Promise.all(plays.map(([lesson, by, options]) => t.test(`${lesson}, by ${by}`, (t) => win(t, lesson, by, options))));
});
