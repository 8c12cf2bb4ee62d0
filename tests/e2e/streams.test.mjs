// The diagram's scenes for Kafka Streams, and the Java beside them.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { timeAxis } from '../../www/topology/time-axis.js';
import { advance } from './engine.mjs';
import { retry } from './retry.mjs';
import { built, open, site, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, topic, type } from './terminal.mjs';

useSite();

const place = (name) => `[data-place~="${name}"]`;
const press = (page, name) => page.locator('.stage').getByRole('button', { name, exact: true }).press('Enter');

/** Lets time pass until the text of all matching elements of the diagram, joined by `|`, matches. */
const shows = (page, selector, pattern) => retry(async () => {
  await advance(page, 1000);
  assert.match((await page.locator(`.stage ${selector}`).allInnerTexts()).join('|').replace(/\s+/g, ' '), pattern);
});

/** Opens the playground, produces `KEY:VALUE` records and starts a sample. */
async function start(t, sample, input, records) {
  site.sent.clear();
  const { page, errors } = await open(t, { path: '#/sandbox' });
  await hasBrokers(page);
  assert.deepEqual([...site.sent.keys()].filter((file) => file.startsWith('topology/')), []);
  await type(page, 1, `kafka-topics.sh ${SERVER} --create --topic ${input} --partitions 1; printf '${records.join('\\n')}\\n' | `
    + `kafka-console-producer.sh ${SERVER} --topic ${input} --reader-property parse.key=true --reader-property key.separator=:; `
    + `kafka-run-class.sh samples.${sample}`);
  return { page, errors };
}

test('the topology shows tasks and stores, and an instance can be paused and killed', async (t) => {
  const { page, errors } = await start(t, 'WordCount', 'lines', ['<b>x</b>:hot tea', 'y:tea']);
  await shows(page, place('store:counts'), /hot 1 tea 2/);
  await shows(page, place('record:lines-0@0'), /^<b>x<\/b> hot tea$/);
  await shows(page, '.streams-summary', /1 instance.*2 tasks running/);
  assert.deepEqual(await violations(page), []);
  await press(page, 'Topics');
  await topic(page, 'lines').waitFor();
  await press(page, 'Topology');
  await press(page, 'Pause instance A');
  await shows(page, place('task:1_0'), /Paused/);
  await press(page, 'Resume instance A');
  await shows(page, place('task:1_0'), /Running/);
  await press(page, 'Kill instance A');
  await topic(page, 'lines').waitFor();
  assert.deepEqual(errors, []);
});

test('the windows show the outcome of each record, beside the Java and its download', async (t) => {
  const { page, errors } = await start(t, 'SurgePricing window.grace.seconds=5', 'ride-requests', ['a:1', 'a:14', 'a:2', 'a:15', 'a:3']);
  await shows(page, '.arrival-row', /#3 2 s Out of order.*#4 15 s Counted Closes \[0,10\)\|#5 3 s Late: dropped/);
  await shows(page, place('mark:stream-time'), /^Stream time: 15 s$/);
  assert.ok(!site.sent.has(await built('topology/project.json')));
  await press(page, 'Java');
  await shows(page, ':is(.sets-size, .sets-grace) b', /^Window size: 10 s\|Grace period: 5 s$/);
  assert.deepEqual(await violations(page), []);
  await press(page, 'Whole file');
  await shows(page, '.java-source', /^package samples;/);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download Maven project')]);
  const archive = await readFile(await download.path());
  for (const path of ['pom.xml', 'src/main/java/samples/SurgePricing.java']) {
    assert.ok(archive.includes(`streams-samples/${path}${await readFile(new URL(`../../lessons/streams/${path}`, import.meta.url))}`), path);
  }
  assert.deepEqual(errors, []);
});

test('a far-off timestamp shortens the axis instead of the windows', () => {
  const times = [0, 10, 9000, 9010];
  const { x, breaks } = timeAxis(times, 10, 0, 444);
  assert.deepEqual([times.map(x), breaks], [[0, 200, 244, 444], [222]]);
});
