// Two tabs on a page that came over plain HTTP, where browsers have no Web Locks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { press } from './code.mjs';
import { claims, openProfile, readNotes, stores, writeNote } from './saved-labs.mjs';
import { ONLY_RELEASE, useSite } from './site.mjs';
import { saved } from './stored.mjs';

useSite({ host: 'ottla.test' });

// A tab keeps its lock only if it answers within 300 ms, which an unoptimized engine on a busy machine may not.
test('one tab saves the lab, and after a takeover the other saves a copy', ONLY_RELEASE, async (t) => {
  const profile = await openProfile(t);
  const first = await profile.newTab('#/sandbox');
  assert.equal(await first.evaluate(() => navigator.locks), undefined);
  await writeNote(first, 'note-1');
  await saved(first);

  const second = await profile.newTab('#/sandbox');
  await claims(second, 'other_tab');
  await press(second, 'Use this tab');
  await claims(first, 'other_tab');
  await claims(second, 'saved');
  await writeNote(first, 'note-2');
  await writeNote(second, 'note-3');
  await stores(profile, ['sandbox note-1,note-3', 'archived sandbox note-1,note-2']);
  await first.close();
  await second.reload();
  assert.deepEqual(await readNotes(second), ['note-1', 'note-3']);
});
