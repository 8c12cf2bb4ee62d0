// What a learner does in a tab from `drivers.mjs`. Elements are selected by role and class, never by their wording.
import { applied } from '../engine.mjs';
import { sees } from '../output.mjs';
import { pollInterval } from '../retry.mjs';

const TIMEOUT_MS = 90_000;

/** Retries `attempt` until it returns something truthy, and returns that. An exception counts as "not yet": the page may be loading. */
export async function eventually(what, attempt) {
  let cause;
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await pollInterval()) {
    try {
      const result = await attempt();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`timed out waiting until ${what}`, { cause });
}

/** The text of all elements that match a selector. */
export const textOf = (tab, selector) => tab.evaluate(
  (selector) => Array.from(document.querySelectorAll(selector), (element) => element.innerText).join('\n'),
  selector,
);

export const exists = (tab, selector) => tab.evaluate((selector) => document.querySelector(selector) !== null, selector);

export const waitFor = (tab, selector) => eventually(`${selector} appears`, () => exists(tab, selector));

/** Waits until the terminals' text matches a pattern. Unlike `sees`, it includes typed lines and earlier output. */
export async function waitForOutput(tab, pattern) {
  let text = '';
  try {
    await eventually(`a terminal shows ${pattern}`, async () => pattern.test(text = await textOf(tab, '[role=log]')));
  } catch (error) {
    throw new Error(`${error.message}. The terminals show:\n${text.slice(-2000)}`, { cause: error });
  }
}

/** Loads an address as a new document, even if only its hash differs from the current one. */
export async function visit(tab, url) {
  await tab.goto('about:blank');
  await tab.goto(url);
}

/** Runs a command in the selected terminal, and waits for the expected output. */
export async function run(tab, command, expected) {
  await waitFor(tab, 'html[data-engine=running] .terminal.is-current .terminal-input');
  // A lesson may select another terminal when its lab opens.
  await applied(tab);
  const index = await tab.evaluate(() => Number(document.querySelector('.terminal.is-current').id.replace('terminal-', '')));
  await tab.enter(`#terminal-input-${index}`, command);
  await sees(tab, index + 1, expected, { timeout: TIMEOUT_MS });
}

/** Waits until this site's service worker has cached the whole site and controls the page. */
export const waitUntilCached = (tab) => eventually('the service worker controls the page', () => tab.evaluate(() => {
  const worker = navigator.serviceWorker.controller;
  return worker?.state === 'activated' && worker.scriptURL === new URL('sw.js', location.href).href;
}));

/** Clicks an element, and returns whether it received the click: text that appears above it can move it from under the pointer. */
async function clickHits(tab, selector) {
  await tab.evaluate((selector) => {
    globalThis.isHit = false;
    document.querySelector(selector).addEventListener('click', () => { globalThis.isHit = true; });
  }, selector);
  await tab.click(selector);
  return tab.evaluate(() => globalThis.isHit);
}

/** Plays the open lesson to its end, or until a step opens. Each button is pressed once, and the next only after the lesson has advanced. */
export async function finishLesson(tab, { untilStep } = {}) {
  const look = () => tab.evaluate((untilStep) => {
    const [screen, dock, button] = ['main.screen', '.dock', '#dock-button'].map((selector) => document.querySelector(selector));
    const { purpose } = button.dataset;
    const isReady = purpose !== 'skip' && button.getAttribute('aria-disabled') !== 'true';
    return {
      action: isReady && (purpose === 'choose' ? '#answers input' : '#dock-button'),
      position: `step ${screen.dataset.step}, task ${dock.dataset.done}, ${purpose}`,
      isFinished: document.querySelector('.step-end .complete') !== null || Number(screen.dataset.step) === untilStep,
    };
  }, untilStep);
  for (let last = { position: 'the start' }; !last.isFinished;) {
    last = await eventually(`the lesson advances from ${last.position}`, async () => {
      const now = await look();
      if (now.isFinished) return now;
      if (!now.action || now.position === last.position) return false;
      return await clickHits(tab, now.action) && now;
    });
  }
}
