// Own lessons: written in the page, opened from a link, a file or an embedding page, and put together as a class.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { dockButton, mainMenu, stepMenu } from './controls.mjs';
import { learn } from './learner.mjs';
import { retry } from './retry.mjs';
import { ONLY_RELEASE, ONLY_WHOLE, WHOLE, looks, open, shot, site, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, idle, sees, type } from './terminal.mjs';

useSite();

const source = (path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
const TEMPLATE = await source('www/own/template.md');
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const LOOKS = { laptop: LAPTOP, dark: { ...LAPTOP, colorScheme: 'dark' }, phone: { viewport: { width: 390, height: 844 }, hasTouch: true } };
const NOTE = 'Not part of the Ottla course';

const pack = (text) => `1.${gzipSync(text).toString('base64url')}`;
const editorOf = (page) => page.locator('#editor .cm-content');
const headline = (page, text) => page.locator('#headline').getByText(text).waitFor({ timeout: 180_000 });
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const progress = (page) => page.evaluate(() => JSON.parse(localStorage.getItem('ottla-progress') ?? '{}').lessons ?? {});
const openFile = (page, text) => page.locator('#picker').setInputFiles({ name: 'lesson.md', mimeType: 'text/markdown', buffer: Buffer.from(text) });

async function openEditor(t, options) {
  const opened = await open(t, { path: 'write.html', ready: false, ...LAPTOP, ...options });
  await headline(opened.page, 'The file is valid');
  return opened;
}

async function drop(page, name, bytes) {
  const dataTransfer = await page.evaluateHandle(([fileName, content]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(content)], fileName));
    return transfer;
  }, [name, [...bytes]]);
  await page.dispatchEvent('body', 'drop', { dataTransfer });
}

for (const [name, options] of looks(LOOKS, 'laptop')) {
  test(`a lesson is written, checked and shared, and another browser finishes it, ${name}`, ONLY_RELEASE, async (t) => {
    const { page, errors } = await openEditor(t, options);
    await openFile(page, TEMPLATE.replace('records tickets >= 1', 'records tickets >= 2'));
    await press(page, 'Check');
    await headline(page, 'Check found 1 problem');
    await shot(page, `own-finding-${name}`);
    assert.deepEqual(await violations(page), []);
    await press(page, 'Line 23');
    for (const key of ['ArrowDown', 'Control+End']) await page.keyboard.press(key);
    await page.keyboard.type(':::wat');
    await page.locator('#problems').getByText(':::wat is not closed').waitFor();

    await openFile(page, TEMPLATE.replace('Where does a record go?', 'Help <b>desk'));
    await page.locator('#preview').getByRole('heading', { name: 'Help <b>desk' }).waitFor();
    await page.reload();
    await headline(page, 'The file is valid');
    assert.deepEqual(await page.locator('#drafts option').allInnerTexts(), ['Help <b>desk', 'Where does a record go?']);
    await press(page, 'Check');
    await headline(page, 'Check passed');
    await press(page, 'Share…');
    const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
    await shot(page, `own-share-${name}`);

    const student = await open(t, { path: link.slice(site.url.length), ...options });
    await student.page.getByText(NOTE).waitFor();
    await student.page.locator('.term', { hasText: 'ticket' }).waitFor();
    await shot(student.page, `own-lesson-${name}`);
    assert.deepEqual(await violations(student.page), []);
    await learn(student.page, { by: name === 'phone' ? 'touch' : 'mouse' });
    await shot(student.page, `own-finished-${name}`);
    await student.page.reload();
    await student.page.getByRole('heading', { name: 'Lesson complete' }).waitFor();
    assert.match(Object.keys(await progress(student.page)).join(), /^own-[0-9a-f]{24}$/);
    assert.deepEqual([...errors, ...student.errors], []);
  });
}

test('drafts ask for persistent storage, and one that could not be saved is replaced only after a confirmation', async (t) => {
  const { page, errors } = await openEditor(t);
  await page.evaluate(() => {
    globalThis.requests = 0;
    navigator.storage.persist = async () => (globalThis.requests += 1) === 0;
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
  });
  for (const title of ['Other', 'Mine']) {
    await openFile(page, TEMPLATE.replace('Where does a record go?', title));
    await page.locator('#preview').getByRole('heading', { name: title, exact: true }).waitFor();
  }
  await page.locator('#saved').getByText('after seven days without a visit').waitFor();
  assert.equal(await page.evaluate(() => globalThis.requests), 1);
  const [list, address] = [page.locator('#drafts'), page.url()];
  const mine = await list.inputValue();
  await page.evaluate(() => { Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); }; });
  await editorOf(page).press('Control+End');
  await page.keyboard.type('Only here');
  await page.locator('#saved').getByText('Not saved').waitFor();

  let [questions, isConfirmed] = [0, false];
  page.on('dialog', (dialog) => {
    questions += 1;
    return isConfirmed ? dialog.accept() : dialog.dismiss();
  });
  await list.selectOption({ label: 'Other' });
  await retry(async () => assert.deepEqual([questions, await list.inputValue(), page.url()], [1, mine, address]));
  // Another address of the same draft, as Back can give.
  await page.evaluate((id) => new Promise((done) => {
    addEventListener('hashchange', () => done(), { once: true });
    location.hash = `#draft/${id}/`;
  }), mine);
  assert.match(await editorOf(page).innerText(), /Only here/);
  assert.equal(questions, 1);

  isConfirmed = true;
  await list.selectOption({ label: 'Other' });
  await page.locator('#preview').getByRole('heading', { name: 'Other', exact: true }).waitFor();
  assert.deepEqual([questions, await page.locator('#saved').textContent(), errors], [2, '', []]);
});

test('the editor completes blocks, measures and predicates', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openEditor(t);
  const complete = async (typed, option) => {
    await page.keyboard.type(typed);
    await page.getByRole('option', { name: option }).first().click();
  };
  await editorOf(page).press('Control+End');
  await complete('Done.\n:::wh', /^:::when/);
  await page.keyboard.type('high_w');
  await page.getByRole('option', { name: /^high_watermark/ }).waitFor();
  await shot(page, 'own-completion');
  await complete('', /^high_watermark/);
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await complete(', { caught', /^caught_up/);
  assert.match(await editorOf(page).innerText(), /holds = \["high_watermark orders[^"]+ \d+", \{ caught_up = \{ group = "billing" \}\]/);
  assert.deepEqual(errors, []);
});

test('a run of the sandbox becomes a lesson that passes Check', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/sandbox', ...LAPTOP });
  await hasBrokers(page);
  for (const line of [`kafka-topics.sh ${SERVER} --create --topic tips`, 'kafka-topic.sh', `echo a | kafka-console-producer.sh ${SERVER} --topic tips`]) {
    await type(page, 1, line);
    await idle(page, 1);
  }
  await type(page, 1, `kafka-get-offsets.sh ${SERVER} --topic tips`);
  await sees(page, 1, 'tips:0:1');
  await (await mainMenu(page)).getByRole('button', { name: 'Turn this run into a lesson' }).click();
  await page.getByRole('radio', { name: /^echo a/, checked: true }).waitFor();
  await shot(page, 'own-from-run');
  await press(page, 'Write the lesson');
  await page.locator('#left-out').getByText('kafka-topic.sh: it failed').waitFor({ timeout: 180_000 });
  await press(page, 'Check');
  await headline(page, 'Check passed');
  assert.equal(await page.locator('.preview-step').count(), 2);
  await shot(page, 'own-from-run-draft');
  assert.deepEqual(errors, []);
});

test('a dropped copy of a lesson of the course has its own lab, and that lesson downloads no parser', ONLY_WHOLE, async (t) => {
  const requests = [];
  const { page, errors } = await open(t, { prepare: (fresh) => fresh.on('request', (request) => requests.push(request.url())) });
  await learn(page, { until: (await source('lessons/first-records.md')).match(/^:::step (.*)/gm)[1].slice(8) });
  assert.deepEqual(requests.filter((url) => /author|own\/(open|link|worker)/.test(url)), []);
  const before = (await progress(page))['first-records'];
  await drop(page, 'First.MD', Buffer.from(`\ufeff${(await source('lessons/first-records.md')).replaceAll('\n', '\r\n')}`, 'utf16le'));
  await page.getByText(NOTE).waitFor();
  await page.getByRole('button', { name: /^Step 1 of/ }).waitFor();
  await hasBrokers(page);
  await page.goBack();
  await page.getByRole('button', { name: /^Step 2 of/ }).waitFor();
  assert.equal((await progress(page))['first-records'].step, before.step);
  assert.deepEqual(errors, []);
});

test('a link that cannot be opened says why, and the other labs still open', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '', ready: false });
  for (const [link, reason] of [
    [pack(TEMPLATE).slice(0, 300), 'This link is incomplete'],
    [pack(' '.repeat(3_000_000)), 'more than a lesson or a class may have'],
    [pack(TEMPLATE + 'word '.repeat(50_000)), 'at most 200 KB'],
    [pack(`${TEMPLATE}![a](https://example.org/a.png)`), `line ${TEMPLATE.split('\n').length}: a lesson cannot show images`],
    [pack(TEMPLATE.replace('setup = [', 'setup = ["sleep 61", ')), 'does not finish within 60 s'],
  ]) {
    await page.goto(`${site.url}#/own/${link}`);
    await page.getByRole('alert').getByText(reason).waitFor();
  }
  await shot(page, 'own-refused');
  await page.goto(`${site.url}#/own/${pack(TEMPLATE.replace('setup = [', 'setup = ["while :; do :; done", '))}`);
  await page.getByRole('dialog', { name: 'Preparing the lesson' }).getByRole('button', { name: 'Cancel' }).click();
  await page.getByRole('heading', { name: 'The lesson was not opened' }).waitFor();
  await page.goto(`${site.url}#/lesson/own-0123`);
  await page.getByText('This browser does not have that lesson').waitFor();
  await hasBrokers(page);
  assert.deepEqual(errors, []);
});

test('markup in any text of a lesson stays text', async (t) => {
  const markup = '<img src=//example.org/a id=injected>';
  const texts = ['Where does', 'A record in', 'Produce a record', 'Produce a ticket', 'The topic', 'Broker 1 is', 'It is lost', 'The followers',
    'is the leader now', 'Fill in', 'Consume the ticket after', 'A replicated'];
  const text = texts.reduce((all, start) => all.replace(start, `${markup} ${start}`), TEMPLATE);
  const { page, errors } = await open(t, { path: `#/own/${pack(text)}` });
  await learn(page, { between: async () => assert.equal(await page.locator('#injected').count(), 0) });
  await page.getByText(`${markup} A replicated`).waitFor();
  await page.goto(`${site.url}write.html#lesson/${pack(text)}`);
  await page.locator('#preview').getByText(`${markup} A replicated`).waitFor();
  assert.equal(await page.locator('#injected').count(), 0);
  assert.deepEqual(errors, []);
});

test('a mutated lesson is refused with its line, or opens without an error or an outside request', ONLY_WHOLE, async (t) => {
  const INSERTS = ['<img src=//example.org/a>', '![a](//example.org/a)', '{{', '%{', '[[', '`', '"', '*', '\n:::\n', '0', '99', '4294967295', ''];
  const ids = ['first-records', 'acks', 'challenge-basics', 'streams-windows', 'security-acls', 'challenge-operations', 'python-commit'];
  for (let seed = 1; seed <= (WHOLE ? 42 : 3); seed += 1) {
    let state = seed * 7919;
    const below = (bound) => (state = state * 48271 % 2147483647) % bound;
    const words = (await (await fetch(`${site.url}lessons/${ids[seed % ids.length]}.md`)).text()).split(/(?<=\s)/);
    for (let count = 0; count < 2; count += 1) words.splice(below(words.length), below(2), `${INSERTS[below(INSERTS.length)]} `);
    const { page, errors } = await open(t, { path: `#/own/${pack(words.join(''))}`, ready: false });
    const refusal = page.getByRole('alert').getByText(/^line \d+: /);
    await refusal.or(page.locator('html[data-engine="running"] .own-note')).waitFor();
    if (await page.locator('.stepper-button').count() > 0) await stepMenu(page, 'Show all steps');
    assert.deepEqual([errors, await page.locator('img').count()], [[], 0], `seed ${seed}`);
    await page.context().close();
  }
});

test('a challenge, and an experiment without steps, open from a link', ONLY_WHOLE, async (t) => {
  const experiment = /^:::experiment\n[^]*?\n:::\n/m.exec(await source('lessons/acks.md'))[0];
  const header = '+++\ntitle = "Only this"\nminutes = 2\nlab = { brokers = 1, controllers = 1, seed = 1 }\n+++\n';
  const { page, errors } = await open(t, { path: `#/own/${pack(header + experiment)}`, ...LAPTOP });
  await page.locator('.run-figure').waitFor();
  await shot(page, 'own-experiment');
  await dockButton(page, /Finish/).click();
  await retry(async () => assert.deepEqual(Object.values(await progress(page)).map(({ done }) => done), [true]));

  const challenge = await (await fetch(`${site.url}lessons/challenge-basics.md`)).text();
  await page.goto(`${site.url}#/own/${pack(challenge)}`);
  await page.locator('#check-solution').waitFor();
  await page.getByText(NOTE).waitFor();
  assert.match(page.url(), /#\/lesson\/challenge-own-/);
  await shot(page, 'own-challenge');
  assert.deepEqual(errors, []);
});

test('a copy of a lesson with Python passes Check', ONLY_WHOLE, async (t) => {
  const { page, errors } = await openEditor(t);
  await press(page, 'New…');
  await page.getByRole('combobox', { name: 'A lesson of the course' }).selectOption('python-producer');
  await press(page, 'Copy this lesson');
  await page.locator('#preview').getByText('Test under faults').first().waitFor();
  await press(page, 'Check');
  await headline(page, 'Check passed');
  await press(page, 'Check');
  await press(page, 'Cancel');
  await headline(page, 'The check did not finish');
  assert.deepEqual(errors, []);
});

test('an embedding page fetches a lesson file, also where the frame has no storage', ONLY_WHOLE, async (t) => {
  const html = `<!doctype html><link rel="icon" href="data:,"><script src="${site.url}lab.js"></script><ottla-lab src="my.md"></ottla-lab><ottla-lab src="no.md"></ottla-lab>`;
  const blog = createServer(({ url }, response) => response.writeHead(url === '/no.md' ? 404 : 200, { 'content-type': 'text/html' }).end(url === '/' ? html : TEMPLATE));
  await new Promise((done) => { blog.listen(0, '127.0.0.1', done); });
  t.after(() => blog.close().closeAllConnections());
  const blockStorage = () => ['localStorage', 'sessionStorage'].forEach((name) => Object.defineProperty(window, name, { get() { throw new Error('blocked'); } }));
  const { page } = await open(t, { path: 'manual.html', ready: false, prepare: (fresh) => fresh.addInitScript(blockStorage) });
  await page.goto(`http://localhost:${blog.address().port}/`);
  await page.getByText('ottla-lab: no.md could not be loaded (status 404)').waitFor();
  const frame = page.frameLocator('ottla-lab iframe');
  await frame.getByText(NOTE).waitFor();
  await frame.locator('.stage').getByText('tickets').first().waitFor();
});

for (const [name, options] of looks(LOOKS, 'laptop')) {
  test(`a class leads through its lessons, and its summary has the results, ${name}`, ONLY_RELEASE, async (t) => {
    const { page, errors } = await openEditor(t, options);
    await openFile(page, TEMPLATE);
    await page.getByRole('link', { name: 'Make a class' }).click();
    await page.getByRole('textbox', { name: 'Title of the class' }).fill('Day <i>one');
    for (const [index, label] of ['Offsets', 'Where does a record go?'].entries()) {
      await page.getByRole('combobox').selectOption(index === 0 ? 'offsets' : { label });
      await press(page, 'Add');
      await page.locator('.class-lessons li').nth(index).waitFor();
    }
    await press(page, 'Move up: Where does a record go?');
    await page.locator('.class-lessons li').first().getByText('Where does').waitFor();
    if (WHOLE) await page.reload();
    const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
    await shot(page, `own-class-form-${name}`);
    assert.deepEqual(await violations(page), []);

    const student = await open(t, { path: link.slice(site.url.length), ready: false, ...options });
    await student.page.getByRole('textbox', { name: 'Your name' }).fill('Learner 7');
    await student.page.getByRole('link', { name: 'Next: Where does a record go?' }).click();
    await student.page.locator('html[data-engine="running"]').waitFor({ state: 'attached' });
    await learn(student.page, { by: name === 'phone' ? 'touch' : 'mouse' });
    await shot(student.page, `own-class-next-${name}`);
    await dockButton(student.page, 'Next lesson').click();
    await student.page.waitForURL(/#\/lesson\/offsets$/);
    await student.page.goto(`${site.url}class.html#current`);
    assert.match(await student.page.getByRole('textbox', { name: 'Your results' }).inputValue(),
      /^Ottla results: Day <i>one\nLearner 7, .*\n1 of 2 completed\n1\. Where does a record go\?: Completed, [01] of 1 prediction correct\n2\. .*: Not started\n.*not proof\.$/);
    await shot(student.page, `own-class-${name}`);
    assert.deepEqual(await violations(student.page), []);
    assert.deepEqual([...errors, ...student.errors], []);
  });
}

test('a class marks the results from before it was first opened', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: 'manual.html', ready: false });
  const save = (lessons) => page.evaluate((text) => localStorage.setItem('ottla-progress', text), JSON.stringify({ lessons }));
  const address = (title) => `${site.url}class.html#${pack(JSON.stringify({ title, lessons: ['offsets', 'keys', 'acks'] }))}`;
  const summary = () => page.getByRole('textbox', { name: 'Your results' }).inputValue();
  const results = () => page.locator('.class-lessons li > span').allInnerTexts();

  await save({ offsets: { done: true }, keys: { reached: 1 } });
  await page.goto(address('Monday'));
  await page.getByRole('paragraph').filter({ hasText: 'before this browser joined the class' }).waitFor();
  assert.deepEqual(await results(), ['Completed (completed earlier)', 'Started (started earlier)', 'Not started']);

  await save({ offsets: { done: true }, keys: { done: true }, acks: { done: true } });
  await page.reload();
  assert.match(await summary(), /\n1\. .*: Completed \(completed earlier\)\n2\. .*: Completed \(started earlier\)\n3\. .*: Completed\n“Earlier” means .*\n.*not proof\.$/);
  assert.deepEqual(await violations(page), []);

  await page.goto(address('Tuesday'));
  await page.getByRole('heading', { name: 'Tuesday' }).waitFor();
  assert.deepEqual(await results(), Array(3).fill('Completed (completed earlier)'));
  assert.deepEqual(errors, []);
});
