// Plays seeded sequences of actions in three tabs, and checks the storage and the tabs' messages against `tabs-model.mjs` after each.
// `SEED=7` plays one sequence, and `STEPS=100` sets the number of its random steps.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { press } from './code.mjs';
import { mainMenu } from './controls.mjs';
import { advance } from './engine.mjs';
import { retry } from './retry.mjs';
import {
  claimOf, closeDialog, deleteRow, download, hashOf, labRows, newCluster, openProfile, opened, readCode, readNotes, replayRun,
  resetLab, share, visit, writeCode, writeNote,
} from './saved-labs.mjs';
import { ONLY_RELEASE, WHOLE, useSite } from './site.mjs';
import { saved } from './stored.mjs';
import { Model } from './tabs-model.mjs';
import { enter } from './terminal.mjs';

useSite();

const CODE_LESSON = 'python-commit';
const LABS = ['sandbox', 'sandbox', CODE_LESSON, CODE_LESSON, 'first-records'];
const samplePath = (name) => fileURLToPath(new URL(`../stored/710ea9e0/${name}`, import.meta.url));
const SAMPLE_LINK = (await readFile(samplePath('kcat-link.txt'), 'utf8')).trim();

/** A sequence starts with one of these, chosen by its seed. Each once lost work. A step is `TAB ACTION [LAB]`. */
const OPENINGS = [
  ['A open sandbox', 'A type', 'A link', 'A reset', 'A open sandbox', 'A type', 'A replay', 'A newCluster'],
  ['A open first-records', 'A type', 'A open sandbox', 'B open sandbox', 'B delete first-records', 'A type', 'B type', 'A close'],
  ['A open first-records', `B open ${CODE_LESSON}`, 'A close', 'B edit', `C open ${CODE_LESSON}`, 'C edit', 'C useThisTab', 'B edit'],
  ['A open first-records', 'A type', 'A open sandbox', 'A type', 'A fill', 'A type', 'A reload', 'A type', 'A makeRoom first-records'],
  ['A open sandbox', 'A type', 'A download', 'A newCluster', 'A type', 'B open sandbox', 'B import', 'A openArchived'],
  [`A open ${CODE_LESSON}`, 'A edit', 'A type', 'A download', 'A edit', 'A import', 'A close', 'B link', 'B reset'],
];

/** Returns a function that picks from a list (mulberry32). */
function picker(seed) {
  let state = seed;
  return (list) => {
    state = (state + 0x6d2b79f5) | 0;
    let bits = Math.imul(state ^ (state >>> 15), state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return list[((bits ^ (bits >>> 14)) >>> 0) % list.length];
  };
}

/** The lab in a tab's address, or `null` for a link. */
function labInAddress(page) {
  const [, kind, id] = new URL(page.url()).hash.split('/');
  return { sandbox: 'sandbox', lesson: id }[kind] ?? null;
}

const listed = (model) => model.labs.filter(({ number }) => number !== null);
const archived = (model) => listed(model).filter(({ isArchived }) => isArchived);
const isOpen = (tab) => tab.page !== null;
const ofKind = (kind, marks) => marks.filter((mark) => mark.startsWith(kind));

/** One sequence. Each action is a method that takes the tab, and optionally the lab to choose. */
class Sequence {
  model = new Model();
  steps = [];
  links = [SAMPLE_LINK];
  runs = [samplePath('kcat.journal')];
  files = [{ lab: 'sandbox', path: samplePath('sandbox.lab'), marks: [] }];

  constructor(profile, seed) {
    Object.assign(this, { profile, pick: picker(seed) });
  }

  /** Adds a detail to the last step in the report of a failure. */
  note(detail) {
    this.steps.push(`${this.steps.pop()} ${detail}`);
  }

  async step(tab, action, lab) {
    this.steps.push(`${tab.name} ${action}`);
    await this[action](tab, lab);
    await this.check();
  }

  /** Waits until the storage and the tabs agree with the model. */
  async check() {
    const { model } = this;
    const withLab = model.tabs.filter(({ lab }) => lab !== null);
    const compare = async () => {
      const claims = new Map(await Promise.all(withLab.map(async (tab) => [tab, await claimOf(tab.page)])));
      const labs = await this.profile.labs();
      model.checkWork(labs);
      return { labs, holders: model.checkClaims(claims, labs) };
    };
    const { holders } = await retry(compare);
    if (!model.isFull) await Promise.all([...holders.values()].map(({ page }) => saved(page)));
    Object.assign(model, await retry(compare));
    assert.deepEqual(this.profile.errors, []);
  }

  /** Waits until a condition holds for the stored labs. A loss of work is reported first. */
  stored(what, condition) {
    return retry(async () => {
      const labs = await this.profile.labs();
      this.model.checkWork(labs);
      assert.ok(condition(labs), `${what}: ${JSON.stringify(labs)}`);
    });
  }

  async goTo(tab, hash, lab) {
    if (tab.page) await visit(tab.page, hash);
    else tab.page = await this.profile.newTab(hash);
    this.model.move(tab, lab);
  }

  async open(tab, lab = this.pick(LABS.filter((other) => !tab.page || other !== labInAddress(tab.page)))) {
    this.note(lab);
    await this.goTo(tab, hashOf(lab), lab);
  }

  async link(tab) {
    await this.goTo(tab, this.pick(this.links), null);
  }

  async replay(tab) {
    await replayRun(tab.page, this.pick(this.runs));
    this.model.move(tab, null);
  }

  async reload(tab) {
    const reopened = Number(await tab.page.evaluate(() => sessionStorage.getItem('ottla-tab-lab'))) || undefined;
    await tab.page.reload();
    await opened(tab.page);
    this.model.move(tab, labInAddress(tab.page));
    tab.reopened = reopened;
  }

  async close(tab) {
    await tab.page.close();
    tab.page = null;
    this.model.move(tab, null);
  }

  /** Adds a mark. The tab must show exactly the marks of the lab in which that one is then stored. */
  async write(tab, kind, write) {
    const mark = `${kind}-${this.steps.length}`;
    this.note(mark);
    const before = [...this.model.marksOf(tab)];
    const shown = await write(tab.page, mark);
    tab.typed.push(mark);
    assert.deepEqual([...ofKind(kind, before), mark].filter((other) => !shown.includes(other)), [], 'The tab lacks saved work');
    if (this.model.isFull) return;
    await this.check();
    assert.deepEqual(ofKind(kind, this.model.labOf(tab).marks), shown, 'The saved lab is not the one that the tab shows');
  }

  async type(tab) {
    if (tab.lab) return this.write(tab, 'note', writeNote);
    const mark = `note-${this.steps.length}`;
    this.model.temporary.push(mark);
    // A replayed run is paused.
    await enter(tab.page, 1, `echo ' ${mark}.end' > ${mark}.note`);
    return advance(tab.page, 1_000);
  }

  edit(tab) {
    return this.write(tab, 'code', writeCode);
  }

  async share(tab) {
    const link = await share(tab.page);
    if (link) this.links.push(link);
    await mainMenu(tab.page, 'Settings');
    this.runs.push(await download(tab.page, tab.page, 'Download run'));
    await closeDialog(tab.page);
  }

  async reset(tab) {
    const stored = this.model.labOf(tab);
    await resetLab(tab.page);
    this.model.reset(tab);
    const hasNotes = (lab) => lab.number === stored?.number && ofKind('note', lab.marks).length > 0;
    await this.stored('Reset did not delete the lab', (labs) => !labs.some(hasNotes));
  }

  async newCluster(tab) {
    await newCluster(tab.page);
    this.model.restart(tab);
  }

  async useThisTab(tab) {
    await press(tab.page, 'Use this tab');
    this.model.take(tab);
  }

  /** Picks one of these labs, and returns it with its row in Settings. */
  async chooseRow(tab, labs, lab) {
    const stored = this.pick(labs.filter((other) => !lab || other.lab === lab));
    this.note(`${stored.lab} ${stored.number}`);
    const rows = await labRows(tab.page);
    await retry(async () => assert.equal(await rows.count(), listed(this.model).length));
    return { stored, row: rows.nth(listed(this.model).indexOf(stored)) };
  }

  async download(tab, lab) {
    const { stored, row } = await this.chooseRow(tab, listed(this.model), lab);
    this.files.push({ lab: stored.lab, path: await download(tab.page, row, 'Download'), marks: stored.marks });
    await closeDialog(tab.page);
  }

  /** Waits until the tab has replaced a lesson's lab, and so has its lock. */
  async replaced(tab, lab, isWanted) {
    await this.stored('The lab did not open', (labs) => labs.some((stored) => stored === this.model.current(lab, labs) && isWanted(stored)));
    await retry(() => assert.equal(labInAddress(tab.page), lab));
    await opened(tab.page);
    await closeDialog(tab.page);
    this.model.move(tab, lab);
    this.model.take(tab);
  }

  async import(tab) {
    const { lab, path, marks } = this.files.findLast((file) => file.marks.length > 0) ?? this.pick(this.files);
    this.note(`${lab} [${marks}]`);
    const isNew = ({ number }) => this.model.labs.every((before) => before.number !== number);
    await mainMenu(tab.page, 'Settings');
    await tab.page.locator('input[accept=".lab"]').setInputFiles(path);
    await this.replaced(tab, lab, (stored) => isNew(stored) && ofKind('note', marks).every((mark) => stored.marks.includes(mark)));
  }

  async openArchived(tab, lab) {
    const { stored, row } = await this.chooseRow(tab, this.unusedArchives(), lab);
    await press(row, 'Open');
    await this.replaced(tab, stored.lab, ({ number }) => number === stored.number);
  }

  /** The archived labs that are not the copy of an open tab. */
  unusedArchives() {
    return archived(this.model).filter((stored) => this.model.tabs.every((tab) => this.model.labOf(tab) !== stored));
  }

  /** The labs except the copies of other tabs, which save theirs again after a Delete. */
  deletable(tab) {
    const isOthersCopy = (stored) => stored.isArchived && this.model.tabs.some((other) => other !== tab && this.model.labOf(other) === stored);
    return listed(this.model).filter((stored) => !isOthersCopy(stored));
  }

  async delete(tab, lab, candidates = this.deletable(tab)) {
    const { model } = this;
    const { stored, row } = await this.chooseRow(tab, candidates, lab);
    const isInUse = model.tabs.some((other) => other !== tab && model.labOf(other) === stored);
    if (!isInUse || await row.getByRole('button', { name: 'Delete', exact: true, disabled: false }).count() > 0) await deleteRow(row);
    if (isInUse) {
      await row.getByText('open in another tab').waitFor();
    } else {
      model.delete(stored);
      // The new lab that replaces a running one may get the same number.
      const isGone = ({ number, marks }) => number !== stored.number || (marks.length === 0 && stored.lab === tab.lab);
      await this.stored('Delete did not remove the lab', (labs) => labs.every(isGone));
      await opened(tab.page);
    }
    await closeDialog(tab.page);
  }

  async fill() {
    await this.profile.fill();
    this.model.isFull = true;
  }

  /** Follows the advice of the notice. The quota returns after the Delete, because a small lab frees too little of it. */
  async makeRoom(tab, lab) {
    const others = this.model.tabs.filter((other) => other !== tab);
    const candidates = listed(this.model).filter((stored) => others.every((other) => this.model.labOf(other) !== stored));
    if (candidates.length > 0) await this.delete(tab, lab, candidates);
    await this.profile.restoreQuota();
    this.model.isFull = false;
  }

  /** The actions that a tab offers, each as often as its weight. */
  async choices(tab) {
    const { model } = this;
    if (!isOpen(tab)) return ['open', 'open', 'open', 'open', 'link'];
    const [hasLabs, hasRoom] = [listed(model).length > 0, !model.isFull];
    const isSandbox = await tab.page.locator('.stepper-button', { hasText: /^Kafka / }).count() > 0;
    const weights = {
      type: 6, open: tab.lab ? 3 : 8, reload: 2, close: 1, link: 1, replay: 1, reset: 2, share: 1,
      edit: tab.lab === CODE_LESSON && 6,
      newCluster: isSandbox && 3,
      useThisTab: tab.lab && await claimOf(tab.page) === 'other_tab' && 4,
      download: hasLabs && 1,
      delete: this.deletable(tab).length > 0 && 2,
      import: hasRoom && 2,
      openArchived: hasRoom && this.unusedArchives().length > 0 && 3,
      fill: hasRoom && 1,
      makeRoom: !hasRoom && 6,
    };
    return Object.entries(weights).flatMap(([action, weight]) => Array(Number(weight)).fill(action));
  }

  /** Closes every tab, and reads the work of each lesson's lab in a new one. */
  async finish() {
    const [tab] = this.model.tabs;
    if (this.model.isFull) await this.step(this.model.tabs.find(isOpen) ?? await this.step(tab, 'open') ?? tab, 'makeRoom');
    for (const other of this.model.tabs.filter(isOpen)) await this.step(other, 'close');
    for (const { lab, marks } of listed(this.model).filter((stored) => !stored.isArchived && stored.marks.length > 0)) {
      await this.step(tab, 'open', lab);
      const code = lab === CODE_LESSON ? await readCode(tab.page) : [];
      assert.deepEqual([...code, ...await readNotes(tab.page)], marks, `The reopened lab ${lab} lacks work`);
    }
  }
}

async function play(sequence, seed, length) {
  const { tabs } = sequence.model;
  for (const step of OPENINGS[seed % OPENINGS.length]) {
    const [name, action, lab] = step.split(' ');
    await sequence.step(tabs.find((tab) => tab.name === name), action, lab);
  }
  for (let count = 0; count < length; count += 1) {
    const tab = sequence.pick([...tabs, ...tabs.filter(isOpen)]);
    await sequence.step(tab, sequence.pick(await sequence.choices(tab)));
  }
  await sequence.finish();
}

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : Array.from({ length: WHOLE ? OPENINGS.length * 2 : 2 }, (_, seed) => seed);
const STEPS = Number(process.env.STEPS ?? (WHOLE ? 50 : 6));

for (const seed of SEEDS) {
  test(`no work is lost and every message about saving is true, with seed ${seed}`, ONLY_RELEASE, async (t) => {
    const sequence = new Sequence(await openProfile(t), seed);
    try {
      await play(sequence, seed, STEPS);
    } catch (cause) {
      throw new Error(`SEED=${seed} STEPS=${STEPS} failed in the last of these steps:\n${sequence.steps.join('\n')}\n${cause.message}`, { cause });
    }
  });
}
