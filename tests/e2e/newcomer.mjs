// What newcomers do besides following the dock: they mistype, ask for help, interrupt programs and click on things.
import { stepMenu, viewMenu } from './controls.mjs';
import { advance, applied } from './engine.mjs';
import { FIRST_ANSWER, FIRST_LINE } from './first.mjs';
import { learn } from './learner.mjs';
import { visitMoments } from './moments.mjs';
import { SERVER, enter, hasBrokers, idle, inputOf, sees, type } from './terminal.mjs';

/** @typedef {import('playwright-core').Page} Page */

const TOPICS = `kafka-topics.sh ${SERVER}`;
const PRODUCER = `kafka-console-producer.sh ${SERVER}`;
const CONSUMER = `kafka-console-consumer.sh ${SERVER}`;
/** The virtual time that a command gets before it is interrupted. */
const PATIENCE_MS = 4_000;

/** The commands that are tried before each step of the first lesson. The rest of an array is typed into the running program. */
const DETOURS = [
  [
    'ls', 'help', 'clear', 'hello', 'kafka-topic.sh --list', 'kafka-topics.sh', 'kafka-topics.sh --help', 'bin/kafka-topics.sh --list',
    `${TOPICS} --list`, `${TOPICS} --create`, `${TOPICS} --create --topic`, `${TOPICS} --craete --topic greetings`,
    'kafka-topics.sh --create --topic greetings', 'kafka-topics.sh --zookeeper localhost:2181 --list',
    'kafka-topics.sh --bootstrap-server localhost:9029 --list', 'kafka-topics.sh --bootstrap-server localhost --list',
    `${TOPICS} --create --topic greetings --partitions 1 --replication-factor 4`, `${TOPICS} --create --topic greetings --partitions one`,
    `${TOPICS} --describe --topic greetings`, `${TOPICS} --create --topic "greetings`, `${TOPICS} --create --topic greeting`,
  ],
  [
    FIRST_LINE, `${TOPICS} --list`, `${TOPICS} --describe --topic greetings`, 'kafka-console-producer.sh --help', PRODUCER,
    ['kafka-console-producer.sh --bootstrap-server localhost:9029 --topic greetings', 'hello'],
    [`${PRODUCER} --topic greetigns`, 'hello', ''],
  ],
  ['kafka-console-consumer.sh --help', CONSUMER, `${CONSUMER} --topic unknown`, 'kafka-console-consumer.sh --bootstrap-server localhost:9029 --topic greetings'],
  [`${CONSUMER} --topic greetings`, `${CONSUMER} --topic greetings --from-begining`, `${CONSUMER} --topic greetings from-beginning`],
];

/**
 * Types a command and its input, waits a little, and presses Ctrl-C.
 * @param {Page} page
 * @param {number} terminal
 * @param {string[]} lines
 */
async function attempt(page, terminal, lines) {
  for (const line of lines) {
    await type(page, terminal, line);
    await advance(page, PATIENCE_MS);
  }
  await (await inputOf(page, terminal)).press('Control+c');
  await advance(page, PATIENCE_MS);
  await idle(page, terminal);
}

/**
 * Completes a command, an option and a topic with Tab, and recalls an earlier line.
 * @param {Page} page
 * @param {number} terminal
 */
async function useKeys(page, terminal) {
  const input = await inputOf(page, terminal);
  for (const start of ['kafka-con', 'kafka-topics.sh --b', `${TOPICS} --topic g`]) {
    await input.fill(start);
    await input.press('Tab');
    await applied(page);
  }
  await input.press('ArrowUp');
  await input.fill('');
}

/**
 * Clicks on one part of each kind in the diagram, and opens the menus.
 * @param {Page} page
 */
export async function lookAround(page) {
  const places = await page.locator('.stage [data-place]').evaluateAll((parts) => parts.map((part) => part.dataset.place));
  for (const place of new Map(places.map((place) => [place.split(':')[0], place])).values()) {
    // A part may be covered, or gone by now.
    await page.evaluate((place) => {
      const part = document.querySelector(`.stage [data-place="${CSS.escape(place)}"]`);
      (part?.querySelector('button') ?? part)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    }, place);
    await advance(page, 100);
    await page.keyboard.press('Escape');
  }
  for (const menu of [stepMenu, viewMenu]) {
    await menu(page);
    await applied(page);
    await page.keyboard.press('Escape');
  }
}

/**
 * Wins the first lesson, with detours before each step. At the end, it stops the programs.
 * @param {Page} page
 */
export async function firstLessonWithMistakes(page) {
  const waiting = new Map(DETOURS.entries());
  const between = async ({ step, offer }) => {
    const detours = waiting.get(step);
    if (!detours || !offer) return;
    waiting.delete(step);
    const terminal = Math.max(step, 1);
    for (const lines of detours) await attempt(page, terminal, [lines].flat());
    await useKeys(page, terminal);
    await lookAround(page);
  };
  const before = ({ offer }) => offer === 'next' && visitMoments(page, async () => {});
  await hasBrokers(page);
  await learn(page, { insists: false, between, before });
  await lookAround(page);
  await (await inputOf(page, 1)).press('Control+d');
  for (const terminal of [2, 3]) await attempt(page, terminal, []);
}

/**
 * Types the first lesson's commands without reading it, from before the cluster has started.
 * @param {Page} page
 * @param {number} pauseMs The virtual time before the consumer starts.
 */
export async function rushToFirstRecord(page, pauseMs) {
  await enter(page, 1, FIRST_LINE);
  await sees(page, 1, FIRST_ANSWER);
  await enter(page, 1, `${PRODUCER} --topic greetings`);
  await enter(page, 1, 'hello');
  if (pauseMs > 0) await advance(page, pauseMs);
  await enter(page, 2, `${CONSUMER} --topic greetings --from-beginning`);
  await sees(page, 2, /^hello$/m);
}

/**
 * Creates a topic in the sandbox, and produces and consumes a record.
 * @param {Page} page
 */
export async function roundTrip(page) {
  await hasBrokers(page);
  await type(page, 1, `${TOPICS} --create --topic orders`);
  await sees(page, 1, 'Created topic orders.');
  await type(page, 2, `${CONSUMER} --topic orders --from-beginning`);
  await type(page, 1, `echo first | ${PRODUCER} --topic orders`);
  await sees(page, 2, /^first$/m);
  await lookAround(page);
}
