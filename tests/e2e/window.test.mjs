// The page stays in its window whatever is scrolled, clicked or focused, and says where time waits for a person.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dockButton, openTimeline, stepMenu, terminalMenu, viewMenu } from './controls.mjs';
import { applied } from './engine.mjs';
import { busy, fakeEngine, toPrediction } from './fake.mjs';
import { retry } from './retry.mjs';
import { ONLY_WHOLE, WIDE, open, settles, shot, useSite } from './site.mjs';
import { savedToDisks, storedValue } from './stored.mjs';
import { idle, topic, type } from './terminal.mjs';

useSite();

const PHONE = { width: 390, height: 844 };
const PANE_MENUS = { lesson: stepMenu, cluster: viewMenu, terminals: terminalMenu };

/// A page at work, with long logs in its terminals, some of them errors (they hold words for screen readers only).
async function start(t, options) {
  let sent;
  const lines = Array.from({ length: 400 }, (_, line) => ({ terminal: line % 2, stream: line % 5 ? 'stdout' : 'stderr', text: `line ${line}\n` }));
  const prepare = async (page) => { sent = await fakeEngine(page, [...busy(), { terminal: { output: lines } }]); };
  const found = await open(t, { prepare, ...options });
  await found.page.getByText('line 399').first().waitFor({ state: 'attached' });
  return { ...found, sent };
}

/// How far anything but a pane's own content has moved, and how much larger than its window the document is.
const moved = (page) => page.evaluate(() => {
  const root = document.scrollingElement;
  // On a phone the lesson's pane scrolls by itself: whoever moves it can move it back.
  const isFrame = (element) => !/auto|scroll/.test(getComputedStyle(element).overflowY);
  const frames = [root, document.body, ...[...document.querySelectorAll('#app, main, main > .pane')].filter(isFrame)];
  const off = frames.filter((frame) => frame.scrollTop || frame.scrollLeft).map((frame) => frame.id || frame.tagName);
  return [...off, root.scrollHeight - innerHeight, root.scrollWidth - innerWidth].join(' ');
});
const STILL = '0 0';

/// The middles of everything that scrolls and is seen.
const scrollers = (page) => page.evaluate(() => [...document.querySelectorAll('main *')]
  .filter((element) => /auto|scroll/.test(getComputedStyle(element).overflowY) && element.scrollHeight > element.clientHeight)
  .map((element) => element.getBoundingClientRect())
  .map((box) => ({ x: box.x + box.width / 2, y: (Math.max(box.y, 0) + Math.min(box.bottom, innerHeight)) / 2, height: box.height }))
  .filter((place) => place.height > 40 && place.y > 0 && place.y < innerHeight));

/// Elements that are positioned, and held by something outside of what they scroll with.
const escaped = (page) => page.evaluate(() => [...document.querySelectorAll('#app *')].filter((element) => {
  if (getComputedStyle(element).position !== 'absolute' || !element.offsetParent) return false;
  let scroller = element.parentElement;
  while (scroller && !/auto|scroll/.test(getComputedStyle(scroller).overflowY)) scroller = scroller.parentElement;
  return scroller && !scroller.contains(element.offsetParent);
}).map((element) => element.className));

async function everythingElse(page) {
  await page.evaluate(() => document.querySelectorAll('#app *').forEach((element) => element.scrollIntoView()));
  assert.equal(await moved(page), STILL, 'after scrollIntoView');
  for (let tab = 0; tab < 80; tab += 1) {
    await page.keyboard.press('Tab');
    if (tab % 3 === 0) await page.keyboard.press('Escape');
  }
  assert.equal(await moved(page), STILL, 'after going through it with Tab');
}

test('wheel, clicks and focus leave a wide page where it is', ONLY_WHOLE, async (t) => {
  const { page, errors } = await start(t, { viewport: WIDE });
  await terminalMenu(page, 'Show two terminals');
  await viewMenu(page, 'Show everything');
  await stepMenu(page, 'Show all steps');
  await page.getByRole('button', { name: 'Show current step' }).waitFor();
  assert.equal(await moved(page), STILL, 'with all steps');
  const places = await scrollers(page);
  assert.ok(places.length >= 4, `${places.length} things scroll`);
  for (const { x, y } of places) {
    await page.mouse.move(x, y);
    for (const way of [4_000, 4_000, -9_000, -4_000]) await page.mouse.wheel(0, way);
    assert.equal(await moved(page), STILL, `after scrolling at ${x}, ${y}`);
  }
  await page.getByRole('button', { name: 'Show current step' }).click();
  await applied(page);
  assert.equal(await moved(page), STILL, 'after a click below the steps');
  await page.locator('.skip').focus();
  await page.keyboard.press('Enter');
  await applied(page);
  assert.equal(await moved(page), STILL, 'after the skip link');
  assert.deepEqual(await escaped(page), []);
  await everythingElse(page);
  assert.deepEqual(errors, []);
});

test('fingers leave a phone\'s page where it is', ONLY_WHOLE, async (t) => {
  const { page } = await start(t, { viewport: PHONE, hasTouch: true, isMobile: true });
  const touch = await page.context().newCDPSession(page);
  for (const pane of ['all', ...Object.keys(PANE_MENUS)]) {
    await PANE_MENUS[pane]?.(page, `Maximize the ${pane}`);
    await applied(page);
    for (const { x, y } of await scrollers(page)) {
      for (const yDistance of [-3_000, -3_000, 7_000, 3_000]) {
        await touch.send('Input.synthesizeScrollGesture', { x, y, yDistance, speed: 40_000, gestureSourceType: 'touch' });
      }
      assert.equal(await moved(page), STILL, `${pane}, after pulling at ${x}, ${y}`);
    }
    assert.deepEqual(await escaped(page), []);
    await page.evaluate(() => document.querySelectorAll('#app *').forEach((element) => element.scrollIntoView()));
    assert.equal(await moved(page), STILL, `${pane}, after scrollIntoView`);
    await shot(page, `window-phone-${pane}`);
    if (pane !== 'all') await page.getByRole('button', { name: 'Show all panes' }).tap();
  }
});

test('a low page scrolls as a whole, and paper gets the whole lesson', ONLY_WHOLE, async (t) => {
  const { page } = await start(t, { viewport: { width: 720, height: 400 } });
  await (await openTimeline(page)).scrollIntoViewIfNeeded();
  const bottom = await page.locator('.timeline').evaluate((element) => element.getBoundingClientRect().bottom);
  assert.ok(bottom <= 401, `the timeline can be reached: ${bottom}`);
  await page.emulateMedia({ media: 'print' });
  // All steps are printed, with what is to be remembered.
  for (const words of ['Step 5: Produce one more record', 'Consuming does not remove records, so many consumers']) await page.getByText(words).waitFor();
  const cut = await page.locator('.lesson-scroll').evaluate((element) => element.scrollHeight - element.clientHeight);
  assert.equal(cut, 0);
});

test('a pause for an answer is announced, and Play ends it', ONLY_WHOLE, async (t) => {
  for (const [colorScheme, viewport] of [['light', WIDE], ['dark', WIDE], ['light', PHONE]]) {
    const { page, sent } = await start(t, { colorScheme, viewport });
    await toPrediction(page);
    await page.evaluate((message) => window.engineSays(message), { cluster: { clock: { playing: true, speed: 1000, waits: { answer: 0 } } } });
    const status = page.locator('.toolbar').getByRole('status').filter({ hasText: 'Paused for the lesson' });
    await status.waitFor();
    await dockButton(page, 'Choose a prediction first').waitFor();
    await shot(page, `window-waits-${colorScheme}-${viewport.width}`);
    await page.locator('.toolbar').getByRole('button', { name: 'Play', exact: true }).click();
    await status.waitFor({ state: 'detached' });
    await retry(() => assert.ok(sent.some((message) => message.clock === 'play'), JSON.stringify(sent)));
  }
});

test('a terminal says that time is paused; a lesson starts again, and asks if something would be lost', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/acks' });
  const input = page.getByLabel('Terminal 1 input');
  const terminal = page.getByRole('group', { name: 'Terminal 1', exact: true });
  const output = page.getByRole('log', { name: 'Terminal 1 output' });
  const again = () => stepMenu(page, 'Restart lesson');
  await terminal.getByText('$', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await input.fill('kafka-topics.sh --bootstrap-server localhost:9092 --list');
  await input.press('Enter');
  await terminal.getByText('Paused. The cluster does not respond').waitFor();
  await shot(page, 'window-paused');
  await input.press('Alt+p');
  await output.getByText('payments', { exact: true }).waitFor();
  await terminal.getByText('Paused. The cluster does not respond').waitFor({ state: 'detached' });

  await again();
  const dialog = page.getByRole('dialog', { name: 'Restart lesson' });
  await shot(page, 'window-again');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await output.getByText('payments', { exact: true }).waitFor();
  await again();
  await dialog.getByRole('button', { name: 'Restart lesson' }).click();
  await output.getByText('payments', { exact: true }).waitFor({ state: 'detached' });
  await terminal.getByText('$', { exact: true }).waitFor();
  await again();
  await applied(page);
  assert.equal(await dialog.count(), 0, 'nothing was done here yet');
  assert.deepEqual(errors, []);
});

test('a lab that recovers from its disks has its leaders and text, and says what has ended', async (t) => {
  const { page, errors, url } = await open(t, { path: '#/lesson/more-partitions' });
  const lanes = topic(page, 'parcels').locator('.lane-name');
  const output = page.getByRole('log', { name: 'Terminal 1 output' });
  const leaders = async () => (await lanes.locator('.is-leader').allInnerTexts()).join(' ');
  const input = page.getByLabel('Terminal 1 input');
  await lanes.nth(1).waitFor();
  await retry(async () => assert.match(await leaders(), /^[123] [123]$/));
  const led = await leaders();
  await input.fill('kafka-topics.sh --bootstrap-server localhost:9092 --list');
  await input.press('Enter');
  await output.getByText('parcels', { exact: true }).waitFor();
  await savedToDisks(page);
  await page.goto(`${url}icon.svg`);
  await storedValue(page, 'run:more-partitions', '');
  await page.goto(`${url}#/lesson/more-partitions`);
  await output.getByText('Programs that were running here have exited').waitFor();
  await output.locator('.is-past').getByText('parcels', { exact: true }).waitFor();
  await settles(page, leaders, led);
  await shot(page, 'window-again-after-reload');
  assert.deepEqual(errors, []);
});

test('a terminal that is wider for less than a frame still shows its last line', ONLY_WHOLE, async (t) => {
  const { page } = await open(t, { path: '#/sandbox' });
  await type(page, 1, 'for n in $(seq 20); do echo $(seq 60); done');
  await idle(page, 1);
  const screen = page.locator('.terminal-screen').first();
  // The screen is wide while the terminal scrolls to new output, and narrow again before the next frame.
  await screen.evaluate((element) => {
    const { get, set } = Object.getOwnPropertyDescriptor(Element.prototype, 'scrollTop');
    Object.defineProperty(element, 'scrollTop', {
      get,
      set(top) {
        if (globalThis.event?.type !== 'scroll') element.style.width = '3000px';
        set.call(element, top);
        queueMicrotask(() => { element.style.width = ''; });
      },
    });
  });
  await type(page, 1, 'echo last');
  await idle(page, 1);
  await settles(page, () => screen.evaluate((element) => element.scrollHeight - element.scrollTop - element.clientHeight < 24), true);
});
