// The page opens, under any path, and is a page: landmarks, no errors, no outside request.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { retry } from './retry.mjs';
import { NARROW, ONLY_WHOLE, WIDE, open, shot, useSite, violations } from './site.mjs';
import { enter, sees } from './terminal.mjs';

useSite({ prefix: '/some/path/' });

const LANDMARKS = ['Lesson', 'Cluster', 'Terminals'];

test('the page opens without errors and its landmarks exist', async (t) => {
  const { page, errors } = await open(t);
  for (const name of LANDMARKS) {
    await retry(async () => assert.equal(await page.getByRole('region', { name, exact: true }).count(), 1, name));
  }
  await retry(async () => assert.equal(await page.getByRole('main').count(), 1));
  await retry(() => assert.equal(page.workers().length, 1));
  await shot(page, 'page-wide');
  assert.deepEqual(errors, []);
});

test('a lesson is text before any program has run', async (t) => {
  const prepare = (page) => page.route('**/window_bg-*.wasm*', () => {});
  const { page } = await open(t, { path: '#/lesson/acks', ready: false, prepare });
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByText(/^kafka-console-producer/).waitFor();
  assert.ok((await lesson.getByRole('heading').innerText()).length > 5);
  assert.ok((await lesson.innerText()).length > 200);
});

test('a program that cannot be loaded is told, and the text stays', async (t) => {
  const prepare = (page) => page.route('**/window_bg-*.wasm*', (route) => route.abort());
  const { page } = await open(t, { ready: false, prepare });
  await page.locator('[data-failure=page]').waitFor();
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByText(/^kafka-topics/).waitFor();
  assert.ok((await lesson.innerText()).length > 200);
});

test('an engine that cannot be loaded is noticed, and the lesson can be read', async (t) => {
  for (const file of ['worker-*.js', 'engine_bg-*.wasm*']) {
    const prepare = (page) => page.route(`**/${file}`, (route) => route.abort());
    const { page } = await open(t, { ready: false, prepare });
    await page.locator('html[data-engine="stopped"]').waitFor({ state: 'attached' });
    await page.getByRole('region', { name: 'Lesson' }).getByRole('button', { name: 'Run' }).first().waitFor();
  }
});

test('the window does not wait for the engine: what is typed meanwhile is carried out', async (t) => {
  let arrive = () => {};
  const gate = new Promise((resolve) => { arrive = resolve; });
  let asked = 0;
  const prepare = (page) => page.route('**/engine_bg-*.wasm*', async (route) => { asked += 1; await gate; await route.continue(); });
  const { page } = await open(t, { ready: false, prepare });
  await enter(page, 1, 'echo it is here');
  await page.getByRole('region', { name: 'Lesson' }).getByText('Records belong to topics').waitFor();
  arrive();
  await sees(page, 1, 'it is here');
  assert.equal(asked, 1, 'the engine comes once');
});

test('endless recursion in jq and awk ends with an error, and the engine keeps running', async (t) => {
  const { page, errors } = await open(t);
  const filters = ['f', '[f]', '"\\(f)"', 'reduce (1, 2) as $x (0; f)', '.[0] |= f'];
  const commands = [...filters.map((body) => `jq -n '[] | def f: ${body}; f'`), "awk 'function f(n) { return f(n + 1) + 1 } BEGIN { f(1) }'"];
  await enter(page, 1, `echo refused: $({ ${commands.join('; ')}; } 2>&1 | grep -c 'recursion limit')`);
  await sees(page, 1, `refused: ${commands.length}`);
  assert.deepEqual(errors, []);
});

for (const [name, viewport] of Object.entries({ wide: WIDE, narrow: NARROW })) {
  for (const colorScheme of ['light', 'dark']) {
    test(`no accessibility violation, ${name}, ${colorScheme}`, (name === 'wide') === (colorScheme === 'light') ? {} : ONLY_WHOLE, async (t) => {
      const { page } = await open(t, { viewport, colorScheme });
      await shot(page, `page-${name}-${colorScheme}`);
      assert.deepEqual(await violations(page), []);
      const { scroll, width } = await page.evaluate(() => ({
        scroll: document.documentElement.scrollWidth, width: document.documentElement.clientWidth,
      }));
      assert.ok(scroll <= width, `scrolls sideways: ${scroll} > ${width}`);
    });
  }
}
