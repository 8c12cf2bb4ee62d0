// The console's Logs view, and what the console shows of a concealed incident.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { button, consoleOf, shows } from './console.mjs';
import { viewMenu } from './controls.mjs';
import { ONLY_WHOLE, open, useSite, violations } from './site.mjs';
import { type } from './terminal.mjs';

useSite();

test('the alert of a concealed incident leads to the log, which can be filtered and follows', ONLY_WHOLE, async (t) => {
  const { page, errors } = await open(t, { path: '#/lesson/on-call-4' });
  await viewMenu(page, 'Console');
  await shows(page, 'Broker 2 is not responding');
  const view = consoleOf(page).locator('.view');
  assert.doesNotMatch(await view.innerText(), /full|Heal|Start broker/i);

  await button(page, 'View log').click();
  await shows(page, 'No space left on device');
  assert.deepEqual(await violations(page), []);
  await view.getByRole('radio', { name: 'ERROR' }).check();
  await view.locator('.is-info').first().waitFor({ state: 'detached' });
  assert.match(await view.locator('.log-entry').first().innerText(), /ERROR.*No space left/s);

  await view.getByRole('radio', { name: 'INFO' }).check();
  await view.getByRole('combobox', { name: 'Node' }).selectOption('Broker 3');
  await view.getByRole('searchbox').fill('sigterm');
  await shows(page, 'No log entry matches');
  await type(page, 1, 'fault stop 3');
  await shows(page, 'Terminating process due to signal SIGTERM');
  assert.deepEqual(errors, []);
});
