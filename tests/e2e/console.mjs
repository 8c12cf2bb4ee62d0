// The console's tasks, by mouse, keyboard or touch. They are the same in the lab and with `ottla serve --console`.
import assert from 'node:assert/strict';
import { NARROW, WIDE } from './site.mjs';

export const MESSAGES = 100_000;
/** A pipeline that prints `MESSAGES` lines of `KEY:VALUE`, in real bash and in Ottla's. */
export const LINES = `seq ${MESSAGES} | sed 's/.*/key-&:{"n":&}/'`;
const MAX_TABS = 150;

export const consoleOf = (page) => page.locator('.console');
export const button = (page, name) => consoleOf(page).getByRole('button', { name, exact: typeof name === 'string' });
export const field = (page, label) => consoleOf(page).getByLabel(label, { exact: true });
export const runButton = (page) => consoleOf(page).locator('.run');
export const shows = (page, text) => consoleOf(page).getByText(text).first().waitFor();

/** Presses Tab until the element has the focus. */
async function tabTo(page, target) {
  await target.waitFor();
  for (let presses = 0; presses < MAX_TABS; presses += 1) {
    const direction = await target.evaluate((node) => {
      const { activeElement } = node.getRootNode();
      if (activeElement === node) return undefined;
      return activeElement && node.compareDocumentPosition(activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab';
    });
    if (!direction) return;
    await page.keyboard.press(direction);
  }
  assert.fail(`Tab does not reach ${target}`);
}

/** The ways to use the console. */
export const INPUTS = {
  mouse: {
    viewport: WIDE,
    press: (page, target) => target.click(),
    enter: (page, target, text) => target.fill(text),
    openRow: (page, row) => row.click(),
  },
  keyboard: {
    viewport: WIDE,
    press: async (page, target) => {
      await target.and(page.locator(':enabled')).waitFor();
      await tabTo(page, target);
      await page.keyboard.press('Enter');
    },
    enter: async (page, target, text) => {
      await tabTo(page, target);
      await page.keyboard.type(text);
    },
    openRow: async (page, row) => {
      await row.waitFor();
      await tabTo(page, consoleOf(page).getByRole('grid'));
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Enter');
    },
  },
  phone: {
    viewport: NARROW,
    press: (page, target) => target.tap(),
    enter: (page, target, text) => target.fill(text),
    openRow: (page, row) => row.tap(),
  },
};

export async function openTopic(page, name, input = INPUTS.mouse) {
  await input.press(page, button(page, 'Topics'));
  await input.enter(page, field(page, 'Search topics'), name);
  await shows(page, /^1 of \d+$/);
  await input.openRow(page, consoleOf(page).getByRole('row', { name }));
  await consoleOf(page).getByRole('heading', { name }).waitFor();
}

/** The command that moves a group to the end of the topic `large`, and creates the group if necessary. */
export const catchUp = (server, group) =>
  `kafka-consumer-groups.sh --bootstrap-server ${server} --group ${group} --topic large --reset-offsets --to-latest --execute`;

/** Creates a topic, produces to it, finds one message in the topic `large`, and resets the group `name`, which has no lag. */
export async function doFourTasks(page, name) {
  const input = INPUTS[name];
  const press = (target) => input.press(page, target);
  await press(button(page, 'Topics'));
  await press(button(page, 'Create topic').first());
  await input.enter(page, field(page, 'Name'), `by-${name}`);
  await shows(page, `--topic by-${name}`);
  await press(runButton(page));

  await press(button(page, 'Produce'));
  await input.enter(page, field(page, 'Key'), 'ada');
  await input.enter(page, field(page, 'Value'), `it's $5 by ${name}`);
  await press(runButton(page));
  await shows(page, /^Finished in Terminal/);
  await press(button(page, 'Messages'));
  await consoleOf(page).getByRole('gridcell', { name: `it's $5 by ${name}` }).waitFor();

  await openTopic(page, 'large', input);
  await input.enter(page, field(page, 'Key'), 'key-4242');
  await consoleOf(page).locator('.scan-status[aria-busy=false]').filter({ hasText: /^1 foundscanned 100,000 of 100,000/ }).waitFor();
  await input.openRow(page, consoleOf(page).getByRole('row', { name: 'key-4242' }));
  await consoleOf(page).getByRole('article').getByText('n: 4242').waitFor();

  await press(button(page, 'Consumer groups'));
  await press(button(page, name));
  await shows(page, /total lag 0$/);
  await press(button(page, 'Reset offsets').first());
  await shows(page, '100,000 records will be delivered again');
  await press(runButton(page));
  await shows(page, /total lag 100,000$/);
  await shows(page, /^Finished in Terminal/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true, 'the page scrolls sideways');
}
