// The page works while a browser translates it: prose is translated and stays current, and names and output are left alone.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { check, revealSolution, run } from './challenge.mjs';
import { button, consoleOf, openTopic, shows } from './console.mjs';
import { viewMenu } from './controls.mjs';
import { choose, measures, openExperiment } from './experiment.mjs';
import { learn } from './learner.mjs';
import { ONLY_PYTHON, ONLY_WHOLE, built, open, settles, useSite } from './site.mjs';
import { SERVER, sees, type } from './terminal.mjs';
import { translating, translations } from './translator.mjs';

useSite();

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const course = await readFile(new URL('../../lessons/course.toml', import.meta.url), 'utf8');
const BASICS = /id = "basics"[^]*?lessons = \[([^\]]*)\]/.exec(course)[1].match(/[\w-]+/g);

/** Requires that `prose` was translated, that nothing like `verbatim` was, and that no text was ever stale. */
async function assertTranslated({ page, errors }, prose, verbatim = /--bootstrap-server/) {
  const { translated, stale } = await translations(page);
  assert.deepEqual([...errors, ...stale, ...translated.filter((text) => verbatim.test(text))], []);
  assert.ok(translated.some((text) => prose.test(text)), `${prose} was not translated`);
}

async function win(t, id, style) {
  const opened = await open(t, { path: `#/lesson/${id}`, prepare: translating(style), ...LAPTOP });
  if (id.startsWith('challenge-')) {
    assert.doesNotMatch(await check(opened.page), /^(\d+) of \1 met/);
    await run(opened.page, await revealSolution(opened.page));
    assert.match(await check(opened.page), /^(\d+) of \1 met/);
  } else {
    await learn(opened.page);
  }
  await assertTranslated(opened, /^Step 2 of|\d met$/, /--bootstrap-server|confluent_kafka|^(greetings|orders|Billing)$/);
}

test('lessons are won', { concurrency: 2 }, (t) => Promise.all([
  ...BASICS.map((id) => t.test(id, ONLY_WHOLE, (t) => win(t, id, 'chrome'))),
  t.test('python-commit', ONLY_PYTHON, (t) => win(t, 'python-commit', 'chrome')),
  ...['acks', 'connect-errors', 'streams-windows'].map((id) => t.test(`${id}, as in Firefox`, ONLY_WHOLE, (t) => win(t, id, 'firefox'))),
]));

test('the diagram and the console translate no name or record, and a poll keeps the translation', async (t) => {
  const opened = await open(t, { path: '#/sandbox', prepare: translating('chrome') });
  const { page } = opened;
  const produce = 'echo walrus:otter | kcat -P -b localhost:9092 -t zebras -K :';
  await run(page, [`kafka-topics.sh ${SERVER} --create --topic zebras; ${produce}`]);
  await type(page, 2, `kafka-console-consumer.sh ${SERVER} --topic zebras --group herons --from-beginning`);
  await sees(page, 2, 'otter');
  await page.locator('.stage .record').first().click();
  await translations(page);
  await viewMenu(page, 'Console');
  for (const [name, text] of [['Overview', 'herons'], ['Topics', 'herons'], ['Consumer groups', 'zebras'], ['herons', 'zebras-0'], ['Members', 'zebras: 0']]) {
    await button(page, name).click();
    await shows(page, text);
    await translations(page);
  }
  await openTopic(page, 'zebras');
  await consoleOf(page).getByRole('row', { name: 'walrus' }).click();
  const label = await button(page, 'Topics').locator('font').first().elementHandle();
  await run(page, [produce]);
  await shows(page, 'messages: 2');
  assert.ok(await label.evaluate((font) => font.isConnected));
  await assertTranslated(opened, /messages: 2/, /zebras|herons|walrus|otter/);
});

test('an experiment shows the numbers of its latest run', ONLY_WHOLE, async (t) => {
  const opened = await openExperiment(t, 'acks#acks=0&crash=9', { prepare: translating('chrome') });
  await opened.page.locator('[data-measure=lost] font', { hasText: '5' }).first().waitFor();
  await choose(opened.page, 'acks', 'all');
  await settles(opened.page, async () => (await measures(opened.page)).lost, '0');
  await assertTranslated(opened, /lost/i, /^all$/);
});

/** Runs in the page. Makes the same seeded edits to a translated sentence and to an untouched twin, and returns their differences. */
async function editTwins(module) {
  (await import(module)).allowTranslation(document);
  let seed = 1;
  const random = (count) => (seed = (seed * 48271) % 2147483647) % count;
  const twins = [0, 1].map(() => ({ parent: document.createElement('p'), nodes: [] }));
  const [{ parent: shown }, { parent: twin }] = twins;
  document.body.replaceChildren(shown);
  const showOriginal = () => shown.querySelectorAll(':scope > font').forEach((font) => font.replaceWith(font.textContent));
  const differences = [];
  for (let round = 0; round < 2000; round += 1) {
    const { length } = twins[0].nodes;
    const [edit, at, isText] = [length < 2 ? 0 : random(4), random(length + 1), random(3) > 0];
    for (const { parent, nodes } of twins) {
      const old = nodes[at % length];
      const node = isText ? document.createTextNode(`text ${round} `) : Object.assign(document.createElement('code'), { id: round });
      if (edit === 0 && length < 8) nodes.splice(at, 0, parent.insertBefore(node, nodes[at] ?? null));
      else if (edit <= 1) parent.removeChild(nodes.splice(at % length, 1)[0]);
      else if (edit === 2 && old instanceof Text) old.nodeValue = `edit ${round} `;
      else parent.replaceChild(node, nodes.splice(at % length, 1, node)[0]);
    }
    await Promise.resolve();
    if (shown.innerHTML !== twin.innerHTML) differences.push([round, shown.innerHTML, twin.innerHTML]);
    for (const interfere of [() => shown.normalize(), globalThis.translator.run, () => shown.normalize(), showOriginal]) {
      if (random(2) === 0) interfere();
      await Promise.resolve();
    }
  }
  return differences.slice(0, 3);
}

for (const style of ['chrome', 'firefox']) {
  test(`any edit brings back the page's own text in its own order: ${style}`, async (t) => {
    const opened = await open(t, { path: 'install.html', ready: false, prepare: translating(style, 0) });
    assert.deepEqual(await opened.page.evaluate(editTwins, opened.url + await built('shared/translation.js')), []);
    await assertTranslated(opened, /text \d+ edit/);
  });
}

test('the imitation notices stale text', async (t) => {
  const { page } = await open(t, { path: 'install.html', ready: false, prepare: translating('chrome', 0) });
  await page.evaluate(() => {
    const text = document.body.appendChild(document.createElement('p')).appendChild(new Text('1 record'));
    globalThis.translator.run();
    text.nodeValue = '2 records';
  });
  assert.deepEqual((await translations(page)).stale, ['"1 record" instead of "2 records"']);
});
