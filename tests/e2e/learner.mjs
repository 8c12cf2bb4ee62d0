// A learner in a lesson, who does what the page offers next and knows nothing else. Whatever is done here a person can do.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { advance } from './engine.mjs';
import { pollInterval } from './retry.mjs';
import { DIST, built } from './site.mjs';

/// How long anything new may take, in milliseconds of real time.
const PATIENCE = 90_000;
/// How long one looks at what does not change before one lets time run faster.
const DAWDLE = 2_000;
/// The same on the cluster's own clock: on a busy machine it is the page that is late, not the cluster.
const UNEVENTFUL = 1_000;
/// How much time passes in the cluster before the next command at least, since nobody reads faster; it may pass slowly, or not at all.
const PACE = 1_000;
/// The virtual time that a program gets to exit by itself when a command is waiting for its terminal.
const EXIT_GRACE = 2_000;
/// How long a place that the text speaks of may take to come into the window.
const GLANCE = 5_000;
/// How long one reads a step that is done, for what its text may still say.
const READING = 5_000;
/// The speeds for those who wait, one after the other, in thousandths of real time.
const SPEEDS = ['1000', '10000', '100000'];

/// What can be pressed in the open step, first things first; of the commands the first one.
const OFFERS = {
  missed: '.step.is-open .step-missed button',
  answer: '.step.is-open .answer',
  show: '.step.is-open .command .button.is-quiet',
  run: '.step.is-open .command .command-run',
  next: '.step.is-open .step-next',
};
/// Ends the program for whose end a command waits.
const END = '.terminal-offer .button.is-main';

/// What somebody sees who looks at the page. Runs there.
function seen({ offers, end }) {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const isInSight = (element) => {
    const whole = element.getBoundingClientRect();
    const frames = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let around = element.parentElement; around; around = around.parentElement) {
      if (getComputedStyle(around).overflow !== 'visible') frames.push(around.getBoundingClientRect());
    }
    const length = (from, to) => Math.max(0, Math.min(...frames.map((frame) => frame[to]), whole[to]) - Math.max(...frames.map((frame) => frame[from]), whole[from]));
    // Of what is taller than a phone's picture the beginning fills it: a panel's head says the sum of what it lists.
    const room = Math.min(...frames.map((frame) => frame.height));
    const height = innerWidth < 1100 ? Math.min(whole.height, room) : whole.height;
    return length('left', 'right') * length('top', 'bottom') >= 0.9 * whole.width * height;
  };
  const meant = shown('.stage [data-meant]');
  // A phone has no room for a loss and for the sum of all losses above it: one of them tells it.
  const isTwice = (element) => innerWidth < 1100 && meant.some((other) => other.dataset.meant === element.dataset.meant && isInSight(other));
  // One reads from above: what is to be found comes before a command only if it stands there, or has the command's button itself.
  const [toFind, toRun] = [offers.show, offers.run].map((selector) => shown(selector)[0]?.closest('.command'));
  const runsFirst = toFind && toRun && toFind.compareDocumentPosition(toRun) === Node.DOCUMENT_POSITION_PRECEDING;
  const isTesting = document.querySelector('ottla-code [data-testing]') !== null;
  // Between the lines of one task its Run button is shown again.
  const isTyping = document.querySelector('.terminal:is([data-state=queued], [data-state=sent]):not(:has(.terminal-offer))') !== null;
  const isRunning = isTesting || isTyping || shown('.task-running').length > 0;
  const offer = Object.keys(offers).find((name) => shown(offers[name]).length > 0 && !(name === 'show' && runsFirst) && !isRunning);
  const command = offer === 'run' ? shown(offers.run)[0].ariaLabel : '';
  // What is to be found stands there in words, or with a gap.
  const told = offer === 'show' ? [...shown(offers.show)[0].closest('.command').querySelectorAll('b, code')] : [];
  const counts = ['.step.is-done', '.deed-done', '.choice.is-right'].map((selector) => shown(selector).length);
  const clock = Number(document.querySelector('.timeline-now').dateTime.slice(2, -1)) * 1000;
  return {
    offer,
    command,
    asked: command || told.map((part) => part.innerText.trim()).join(' … '),
    clock,
    /// How much was done.
    done: counts.join(' '),
    /// Differs as soon as something was done.
    at: [...counts, offer, command, shown('.step.is-open .is-danger').length].join(' '),
    step: counts[0],
    isWon: shown('.step-end .onward').length > 0,
    isTesting,
    isBusy: shown(end).length > 0,
    said: shown('.step .hint').map((hint) => hint.dataset.look),
    away: meant.filter((element) => !isInSight(element) && !isTwice(element)).map((element) => element.dataset.place),
    title: shown('.step.is-open h3').map((title) => title.innerText).join(),
    text: shown('.step.is-open').map((step) => step.innerText).join(),
  };
}

/// The lessons in the page's own list, in its order. Challenges have no steps to follow, and are left out.
export async function listed(page) {
  await page.getByRole('button', { name: /lessons completed/ }).click();
  const links = page.getByRole('dialog').getByRole('link');
  await links.first().waitFor();
  const addresses = await links.evaluateAll((links) => links.map((link) => link.hash));
  return addresses.filter((address) => /^#\/lesson\/(?!challenge-)/.test(address)).map((address) => address.replace('#/lesson/', ''));
}

/// The places that each step of a lesson speaks of.
export async function placesOf(lesson) {
  const [blocks] = JSON.parse(await readFile(`${DIST}/${await built(`lessons/${lesson}.json`)}`, 'utf8'));
  const steps = [];
  for (const block of JSON.parse(blocks)) {
    if (block.Step) steps.push([]);
    if (block.Look) steps.at(-1).push(block.Look.place);
  }
  return steps;
}

/// Looks at the page, and holds it to this: what the text speaks of is in the window without scrolling.
async function look(page) {
  const since = Date.now();
  for (;;) {
    const now = await page.evaluate(seen, { offers: OFFERS, end: END });
    if (now.away.length === 0) return now;
    assert.ok(Date.now() - since < GLANCE, `out of sight: ${now.away}\n${now.text}`);
    await pollInterval();
  }
}

/// The ways to press a button.
const PRESS = {
  mouse: async (page, button) => {
    // New text can appear under the pointer, and a glossary term's definition then covers the button until the pointer moves.
    await page.mouse.move(0, 0);
    await button.click({ timeout: GLANCE });
  },
  touch: (_, button) => button.tap({ timeout: GLANCE }),
  async keyboard(page, button) {
    const isFocused = () => button.evaluate((element) => element === document.activeElement, undefined, { timeout: GLANCE });
    for (let tabs = 0; tabs < 100; tabs += 1) {
      if (await isFocused()) return page.keyboard.press('Enter');
      // In a terminal Escape twice leads back to the lesson; what types itself there takes the focus once more.
      const inTerminal = await page.evaluate(() => document.activeElement.matches('.terminal-input'));
      for (const key of inTerminal ? ['Escape', 'Escape'] : ['Tab']) await page.keyboard.press(key);
    }
    return assert.fail('Tab never comes to the button');
  },
};

/// Wins the lesson that is open, by mouse, touch or keyboard. `places` has for each step the places of which its text speaks:
/// whoever reads goes on when all of that was said. Gives those of which nothing was said. `see` is called with the number of steps that
/// are done: when the lesson is open, before each next step, and at the end. With `until` only the steps before the one of that
/// name are done. `instead` is told what is asked for, and may do it in another way. `between` is called with each look at the page.
export async function learn(page, { by = 'mouse', places = [], until, instead = () => false, see = async () => {}, between = async () => {} } = {}) {
  // A button may go before it is reached: then one looks again.
  const press = async (selector) => {
    const button = page.locator(selector).filter({ visible: true }).first();
    return PRESS[by](page, button).then(() => true, (error) => { if (/Timeout/.test(error)) return false; throw error; });
  };
  const hurry = (speed) => page.getByLabel('Speed', { exact: true }).selectOption(SPEEDS[speed]);
  const said = new Set();
  const passed = [];
  let [at, since, clock, pressed, paced, speed] = ['', 0, 0, '', '', 0];
  let lastRun = '';
  await see(0);
  for (;;) {
    const now = await look(page);
    if (until && now.title.includes(until)) return passed;
    if (now.isWon) {
      assert.ok(!until, `the lesson has no step named ${until}`);
      await see(now.step);
      return passed;
    }
    await between(now);
    if (now.at !== at) [at, since, clock, pressed, paced] = [now.at, Date.now(), now.clock, '', ''];
    // Test under faults shows its progress, and a faster clock would only take processor time from it.
    if (now.isTesting) since = Date.now();
    for (const place of now.said) said.add(`${now.step} ${place}`);
    const unsaid = (places[now.step] ?? []).filter((place) => !said.has(`${now.step} ${place}`));
    const waited = Date.now() - since;
    assert.ok(waited < PATIENCE, `nothing new comes: ${at}\n${now.text}`);

    const isQuiet = now.clock - clock > UNEVENTFUL || waited > 10 * DAWDLE;
    const reads = now.offer === 'next' && unsaid.length > 0 && waited < READING;
    // The verdict follows a command by a moment, during which its button is offered again.
    const isRepeat = now.offer === 'run' && now.at === lastRun && waited < DAWDLE;
    if (now.offer && now.at !== pressed && !reads && !isRepeat) {
      if (speed > 0) await hurry(speed = 0);
      if (['show', 'run'].includes(now.offer) && paced !== now.at) {
        paced = now.at;
        await advance(page, PACE);
        continue;
      }
      if (now.offer === 'next') await see(now.step + 1);
      if (!(now.asked && await instead(now.asked)) && !await press(OFFERS[now.offer])) continue;
      pressed = now.at;
      if (now.offer === 'run') lastRun = now.at;
      if (now.offer === 'next') passed.push(...unsaid);
    } else if (now.isBusy) {
      await advance(page, EXIT_GRACE);
      if ((await look(page)).isBusy) await press(END);
    } else if (isQuiet && !reads && by !== 'keyboard' && speed + 1 < SPEEDS.length && waited > DAWDLE * (1 + 4 * speed)) {
      await hurry(speed += 1);
    }
    await pollInterval();
  }
}
