// The whole story with the real engine, by mouse and by keyboard: a record is lost with acks=1, one asks why, goes back, does it with acks=all in a
// second run, sees the record kept, and sends that to somebody.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applied } from './engine.mjs';
import { ONLY_WHOLE, open, settles, shot, useSite, violations } from './site.mjs';
import { SERVER, hasBrokers, sees } from './terminal.mjs';

useSite();

/// Goes from field to field until it has the focus: backwards, since in a terminal Tab completes.
async function tabTo(page, target) {
  await target.waitFor();
  for (let presses = 0; presses < 200; presses += 1) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Shift+Tab');
  }
  assert.fail(`no key leads to ${target}`);
}

const HANDS = {
  mouse: { enter: (page, field) => field.click(), press: (page, button) => button.click() },
  keyboard: { enter: tabTo, press: (page, button) => tabTo(page, button).then(() => page.keyboard.press('Enter')) },
};

const writes = (acks) => `echo two euros | kafka-console-producer.sh ${SERVER} --topic tips --request-required-acks ${acks} --message-send-max-retries 100; echo told`;

// `e2e-release` covers the same features in `run.test.mjs` and `why.test.mjs`.
for (const [by, hand] of Object.entries(HANDS)) {
  test(`a record is lost, kept in a second run, and shared, by ${by}`, ONLY_WHOLE, async (t) => {
    const { page, errors } = await open(t, { path: '#/sandbox' });
    const press = (name, within = page) => hand.press(page, within.getByRole('button', { name }).first());
    const type = async (terminal, line) => {
      await hand.enter(page, page.getByRole('textbox', { name: `Terminal ${terminal} input` }));
      await page.keyboard.insertText(line);
      await page.keyboard.press('Enter');
      await applied(page);
    };
    const [summary, past] = [page.getByRole('group', { name: 'Counts' }), page.getByRole('region', { name: 'History', exact: true })];
    await hasBrokers(page);
    await type(1, `kafka-topics.sh ${SERVER} --create --topic tips --replica-assignment 1:2:3 --config min.insync.replicas=2`);
    await sees(page, 1, 'Created topic tips.');
    await type(1, 'fault link 1 2 cut; fault link 1 3 cut; echo cut off');
    await sees(page, 1, /^cut off$/);
    await type(1, writes(1));
    await sees(page, 1, /^told$/);
    await type(1, 'fault kill 1');
    await summary.getByText('1 lost').waitFor();

    await press('1 lost · Why?', summary);
    const first = page.getByRole('complementary', { name: 'tips: lost' }).getByRole('listitem').last();
    await first.getByText('Root cause').waitFor();
    await press(/./, first);
    await past.waitFor();

    await type(1, `(sleep 2; fault kill 1) & ${writes('all')}`);
    await page.getByText('Your action started a new run from this point.').waitFor();
    await sees(page, 1, /^told$/);
    await type(1, 'kafka-console-consumer.sh --bootstrap-server localhost:9093 --topic tips --partition 0 --offset 0');
    await sees(page, 1, /^two euros$/);
    await press('Timeline');
    await press('2 runs');
    await settles(page, async () => (await page.locator('.run-does small').allInnerTexts()).join(), '0 gone from the log,1 gone from the log');
    await shot(page, `story-kept-${by}`);
    assert.deepEqual(await violations(page), []);

    await press('Menu');
    // Tabbing backwards would leave the menu, which closes it.
    await page.getByRole('button', { name: /^Share$/ }).waitFor();
    if (by === 'keyboard') await page.keyboard.press('Tab');
    await press(/^Share$/);
    const link = await page.locator('.share-link').getByText('#/run/').innerText();
    const { page: other, errors: others } = await open(t, { path: link.slice(link.indexOf('#')) });
    await other.getByText('Shared run ·').waitFor();
    await sees(other, 1, /^two euros$/);
    await other.getByRole('group', { name: 'Counts' }).getByText('0 lost').waitFor();
    assert.deepEqual([...errors, ...others], []);
  });
}
