// The model of `random-tabs.test.mjs`: which tab saves which lab, and which work must be in the storage.
import assert from 'node:assert/strict';

/**
 * @typedef {import('./saved-labs.mjs').StoredLab} StoredLab
 * @typedef {object} Tab
 * @property {string} name
 * @property {import('playwright-core').Page | null} page `null` while it is closed.
 * @property {string | null} lab The lab that it shows. `null` if it is closed or shows a shared or replayed run.
 * @property {string[]} typed The marks that it has added to that lab or to its copy.
 * @property {number} [reopened] The stored lab that it had before its last reload, if it opened that again.
 * @property {boolean} hasRestarted Whether it has had a reset or a new cluster since it opened that lab.
 */

const hasAll = (lab, marks) => marks.every((mark) => lab.marks.includes(mark));
const describe = ({ number, lab, isArchived, marks }) => `${isArchived ? 'archived ' : ''}${lab} ${number} [${marks}]`;

export class Model {
  /** @type {Tab[]} */
  tabs = ['A', 'B', 'C'].map((name) => ({ name, page: null, lab: null, typed: [], hasRestarted: false }));
  /** @type {StoredLab[]} The storage after the last step, without what the user has removed since. */
  labs = [];
  /** @type {Map<string, Tab>} The tab that has each lab's lock. After a release, any waiting tab may get it. */
  holders = new Map();
  /** The marks that were typed in a shared or replayed run. */
  temporary = [];
  isFull = false;

  tabsOn(lab) {
    return this.tabs.filter((tab) => tab.lab === lab);
  }

  isHolder(tab) {
    return this.holders.get(tab.lab) === tab;
  }

  /** The lab that a lesson opens. */
  current(lab, labs = this.labs) {
    return labs.find((stored) => stored.lab === lab && !stored.isArchived && stored.number !== null);
  }

  /** The stored lab that a tab writes to. A copy is known only by what was typed in it, or from a reload. */
  labOf(tab, labs = this.labs) {
    if (this.isHolder(tab)) return this.current(tab.lab, labs);
    const isOwn = (stored) => (tab.typed.length > 0 ? stored.marks.includes(tab.typed[0]) : stored.number === tab.reopened);
    return labs.find((stored) => stored.lab === tab.lab && stored.isArchived && isOwn(stored));
  }

  /** The marks that a tab must show. In a full storage, a lab that it has restarted cannot replace the stored one. */
  marksOf(tab) {
    return this.isFull && tab.hasRestarted ? tab.typed : this.labOf(tab)?.marks ?? [];
  }

  /** The tab shows another lab, or none. What it could not save is given up. */
  move(tab, lab) {
    if (this.isHolder(tab)) this.holders.delete(tab.lab);
    Object.assign(tab, { lab, typed: [], hasRestarted: false, reopened: undefined });
  }

  /** The tab takes its lab's lock. The previous holder keeps only what it could not save yet. */
  take(tab) {
    const previous = this.holders.get(tab.lab);
    if (previous && previous !== tab) previous.typed = previous.typed.filter((mark) => !this.labs.some((lab) => lab.marks.includes(mark)));
    if (previous) previous.reopened = undefined;
    this.holders.set(tab.lab, tab);
  }

  /** The user deletes a lab. */
  delete(stored) {
    // In a full storage, a tab that gets the lock still writes to its copy.
    const isCopyOf = (tab) => this.isFull && stored.isArchived && stored.marks.includes(tab.typed[0]);
    for (const tab of this.tabs) if (this.labOf(tab) === stored || isCopyOf(tab)) tab.typed = [];
    this.labs = this.labs.filter((other) => other !== stored);
  }

  /** The user resets a tab's lab, which keeps its code. */
  reset(tab) {
    const stored = this.labOf(tab);
    if (stored) stored.marks = stored.marks.filter((mark) => mark.startsWith('code-') && (!this.isFull || !stored.isArchived));
    this.restart(tab);
  }

  /** The tab starts its lab again, without the notes. */
  restart(tab) {
    Object.assign(tab, { typed: [], hasRestarted: true, reopened: undefined });
  }

  /**
   * Rule 1: work is removed only by the user's own Delete or Reset. Every lab that had work has a successor of its own
   * with all of it, and a shared or replayed run has written nothing.
   * @param {StoredLab[]} labs
   */
  checkWork(labs) {
    const isKept = (before) => labs.some((lab) => lab.number === before.number && lab.lab === before.lab && hasAll(lab, before.marks));
    const added = labs.filter((lab) => !this.labs.some((before) => before.number === lab.number && before.marks.length > 0 && isKept(before)));
    for (const before of this.labs.filter((lab) => lab.marks.length > 0 && !isKept(lab))) {
      const at = added.findIndex((lab) => lab.lab === before.lab && hasAll(lab, before.marks));
      assert.ok(at >= 0, `Work was lost: ${describe(before)}. The storage has: ${labs.map(describe).join(', ')}`);
      added.splice(at, 1);
    }
    const leaked = labs.filter((lab) => lab.marks.some((mark) => this.temporary.includes(mark)));
    assert.deepEqual(leaked.map(describe), [], 'A shared or replayed run was saved');
  }

  /**
   * Rule 3: a message about saving is true. Returns the holder of each lock.
   * @param {Map<Tab, string>} claims What each tab with a lab says.
   * @param {StoredLab[]} labs
   */
  checkClaims(claims, labs) {
    const holders = new Map();
    for (const [tab, claim] of claims) {
      const rivals = this.tabsOn(tab.lab);
      const holder = this.holders.get(tab.lab) ?? rivals.find((rival) => claims.get(rival) === 'saved')
        ?? rivals.find((rival) => claims.get(rival) !== 'other_tab') ?? rivals[0];
      holders.set(tab.lab, holder);
      if (this.isFull && claim === 'full') continue;
      assert.equal(claim, tab === holder ? 'saved' : 'other_tab', `Tab ${tab.name} says "${claim}" about ${tab.lab}, which is open in ${rivals.map(({ name }) => name)}`);
      if (tab.typed.length === 0 || (this.isFull && tab !== holder)) continue;
      const isStored = labs.some((lab) => lab.lab === tab.lab && lab.isArchived === (tab !== holder) && hasAll(lab, tab.typed));
      assert.ok(isStored, `Tab ${tab.name} says "${claim}", and has typed [${tab.typed}]. The storage has: ${labs.map(describe).join(', ')}`);
    }
    return holders;
  }
}
