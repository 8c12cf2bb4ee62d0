// Experiments: on their own page, at the end of their lesson, and embedded.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXPERIMENTS, choose, hasResult, measures, openExperiment } from './experiment.mjs';
import { learn } from './learner.mjs';
import { inspectScreen } from './sight.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';

useSite();

const sentence = (page) => page.locator('.sentence').innerText();
const isGoalMet = async (page) => await page.locator('.experiment-goal.is-met').count() === 1;

test('each change runs the scenario again, and the address keeps the values', async (t) => {
  const { page, errors } = await openExperiment(t, 'acks');
  assert.deepEqual(await measures(page), { succeeded: '10', lost: '3', failed: '0' });
  assert.match(await sentence(page), /^3 records are lost/);
  assert.equal(await page.locator('.run-cell.is-harm').count(), 3);
  assert.deepEqual(await violations(page), []);

  const [pill, target] = await Promise.all(['.run-marker b', '.run-ticks li:nth-child(6)'].map((selector) => page.locator(selector).boundingBox()));
  await page.mouse.move(pill.x + pill.width / 2, pill.y + pill.height / 2);
  await page.mouse.down();
  await page.mouse.move(target.x, pill.y + pill.height / 2, { steps: 4 });
  await page.mouse.up();
  assert.equal((await measures(page)).lost, '1');
  assert.match(await sentence(page), /^1 record is lost/);

  // One lucky run does not meet a goal that holds wherever the crash is.
  await page.getByRole('slider', { name: 'Broker 1 crashes' }).press('ArrowLeft');
  assert.deepEqual([(await measures(page)).lost, await isGoalMet(page)], ['0', false]);
  await choose(page, 'acks', 'all');
  await settles(page, () => isGoalMet(page), true);
  await choose(page, 'min_isr', '3');
  assert.deepEqual([await measures(page), await isGoalMet(page)], [{ succeeded: '4', lost: '0', failed: '6' }, false]);
  assert.deepEqual(await page.locator('.run-scenario mark').allInnerTexts(), ['min.insync.replicas=3', 'acks=all', '0.2;']);

  await settles(page, () => new URL(page.url()).hash, '#acks=all&min_isr=3&crash=4');
  await page.reload();
  assert.equal((await measures(page)).failed, '6');
  await page.getByRole('link', { name: 'Open this run' }).click();
  await page.getByText('acks=all, min_isr=3, crash=4').waitFor();
  await page.locator('.terminal-screen').getByText(/NOT_ENOUGH_REPLICAS|NotEnoughReplicas/).first().waitFor({ state: 'attached' });
  await page.goBack();
  assert.equal((await measures(page)).failed, '6');
  assert.deepEqual(errors, []);
});

test('a plot has a run for each value, and a stale run is cancelled', ONLY_WHOLE, async (t) => {
  // Records which runs finish.
  const prepare = (page) => page.addInitScript(() => {
    globalThis.finished = [];
    globalThis.Worker = class extends Worker {
      constructor(...options) {
        super(...options);
        this.addEventListener('message', ({ data }) => data.outcome && globalThis.finished.push(String(data.choice)));
      }
    };
  });
  const { page, errors } = await openExperiment(t, 'batching#linger=100', { prepare });
  assert.deepEqual(await measures(page), { requests: '40', latency_ms: '56 ms' });
  await settles(page, async () => (await page.locator('.run-line').first().getAttribute('d')).replace(/[^ML]/g, ''), `M${'L'.repeat(20)}`);

  await page.goto(page.url().replace(/batching.*/, 'isr.html'));
  await hasResult(page);
  await page.getByRole('slider').evaluate((slider) => {
    for (const value of [0, 1, 2, 3]) Object.assign(slider, { value }).dispatchEvent(new Event('input'));
  });
  assert.equal((await measures(page)).wait_s, '8 s');
  assert.deepEqual(await page.evaluate(() => globalThis.finished), ['1,7', '1,3']);
  assert.deepEqual(errors, []);
});

test('an address with other values names them as text, and uses the rest', async (t) => {
  const { page, errors } = await openExperiment(t, 'acks#ACKS=All&crash=99&<b>=1');
  assert.equal((await measures(page)).lost, '0');
  assert.match(await page.locator('.advice').innerText(), /crash=99, <b>=1/);
  await page.evaluate(() => { location.hash = 'acks=0&crash=9'; });
  await settles(page, async () => (await measures(page)).lost, '5');
  assert.equal(await page.locator('.advice').count(), 0);
  assert.deepEqual(errors, []);
});

test('a failed download can be retried', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.route('**/engine_bg*', (route) => route.abort());
  const { page } = await open(t, { path: 'experiment/offsets.html', ready: false, prepare });
  await page.getByRole('alert').getByText('could not be run').waitFor();
  await page.unroute('**/engine_bg*');
  await page.getByRole('button', { name: 'Try again' }).click();
  assert.equal((await measures(page)).consumed, '2');
});

test('a lesson ends with its experiment, whose goal does not block Finish', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/offsets', viewport: { width: 1366, height: 650 } });
  await learn(page, { until: 'Try other values' });
  assert.equal(await page.locator('.stepper-button').innerText(), 'Step 5 of 5');
  await choose(page, 'partition', '2');
  assert.equal((await measures(page)).consumed, '2');
  assert.deepEqual(await violations(page), []);
  await shot(page, 'experiment-in-lesson');

  await page.reload();
  assert.equal((await measures(page)).consumed, '2');
  await page.getByRole('link', { name: 'Open this run' }).click();
  await page.getByText('partition=2, offset=1').waitFor();
  await page.goBack();
  assert.deepEqual([(await measures(page)).consumed, await isGoalMet(page)], ['2', false]);

  await page.locator('#dock-button:not([aria-disabled])').getByText('Finish').click();
  await page.getByRole('heading', { name: 'Lesson complete' }).waitFor();
  await settles(page, () => page.workers().length, 1);
  await page.reload();
  await page.getByRole('button', { name: 'Try other values' }).click();
  assert.equal((await measures(page)).consumed, '2');
  assert.deepEqual(errors, []);
});

test('the front page links its five ideas to experiments, and <ottla-lab> embeds one', ONLY_WHOLE, async (t) => {
  const { page, errors, url } = await open(t, { path: '', ready: false, reducedMotion: 'reduce' });
  const links = await page.getByRole('link', { name: /^Try the experiment/ }).evaluateAll((all) => all.map((link) => link.href));
  const ids = links.map((link) => /experiment\/(.+)\.html$/.exec(link)[1]);
  assert.deepEqual(ids.filter((id) => EXPERIMENTS.includes(id)), ['offsets', 'acks', 'isr', 'rebalance', 'at-least-once']);

  const body = `<script src="${url}lab.js"></script><ottla-lab experiment="acks" values="acks=0&crash=9" theme="dark"></ottla-lab>`;
  await page.route(`${url}blog`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(`${url}blog`);
  const frame = page.frameLocator('iframe');
  assert.equal((await measures(frame)).lost, '5');
  assert.equal(await frame.locator('html[data-theme="dark"] a:not([target="_blank"])').count(), 0);
  assert.deepEqual(errors, []);
});

const SIZES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true },
  wide: { viewport: { width: 1920, height: 1000 }, colorScheme: 'dark' },
};

test('the headings of a figure with 33 columns do not overlap', ONLY_WHOLE, async (t) => {
  const prepare = (page) => page.route('**/lessons/offsets*.json', async (route) => {
    const lesson = await (await route.fetch()).text();
    await route.fulfill({ contentType: 'application/json', body: lesson.replaceAll('--count 9 --rate 3', '--count 96 --rate 0') });
  });
  const { page } = await openExperiment(t, 'offsets', { prepare });
  for (const [name, { viewport }] of Object.entries(SIZES)) {
    await page.setViewportSize(viewport);
    await shot(page, `experiment-dense-${name}`);
    const edges = await page.locator('.run-ticks li:visible').evaluateAll((all) => all.flatMap((tick) => {
      const text = new Range();
      text.selectNodeContents(tick);
      return [text.getBoundingClientRect().left, text.getBoundingClientRect().right];
    }));
    assert.deepEqual(edges, edges.toSorted((a, b) => a - b), name);
    assert.equal(edges.length, 2 * 7);
  }
});

for (const id of EXPERIMENTS) {
  test(`${id} fits each screen at the ends of its sliders`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await openExperiment(t, id);
    for (const [name, { viewport, colorScheme = 'light' }] of Object.entries(SIZES)) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await shot(page, `experiment-${id}-${name}`);
    }
    for (const key of ['Home', 'End']) {
      // A handle with few values has buttons instead.
      if (await page.getByRole('slider').count() > 0) await page.getByRole('slider').press(key);
      else await page.locator('[data-handle]').first().getByRole('radio').nth(key === 'Home' ? 0 : -1).check();
      await hasResult(page);
      for (const { viewport } of Object.values(SIZES)) {
        await page.setViewportSize(viewport);
        assert.deepEqual((await inspectScreen(page)).faults, [], `${key} at ${viewport.width}`);
      }
    }
    assert.deepEqual(errors, []);
  });
}
