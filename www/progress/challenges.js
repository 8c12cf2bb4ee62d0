// Adds the saved results to the list of challenges, and points its links at the variants to continue.
import { find, findAll, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { continueUrl, entriesOf } from './course.js';
import { mark } from './mark.js';
import { openStorage } from './page.js';
import { tally } from './status.js';
import { readProgress, watchProgress } from './store.js';

/** @typedef {import('./course.js').Entry} Entry */

/**
 * @param {HTMLElement} row
 * @param {Entry} entry
 */
function showRow(row, entry) {
  row.setAttribute('href', continueUrl(entry));
  row.dataset.status = entry.status;
  find('.progress-mark', row).replaceWith(mark(entry.status));
  const result = find('.catalogue-result', row);
  result.classList.toggle('sr', entry.status === 'new');
  result.replaceChildren(message(`result-${entry.status}`));
}

/**
 * The bar has a segment per challenge: first the solved ones, then those in progress.
 * @param {Entry[]} entries
 */
function showScore(entries) {
  const { done, count } = tally(entries);
  const begun = entries.filter(({ status }) => status === 'begun').length;
  const segments = entries.map((_, index) => h('i', { class: index < done ? 'is-done' : index < done + begun ? 'is-begun' : '' }));
  find('#score').replaceChildren(
    h('p', {}, message('challenges-score', { done, count })),
    h('div', { class: 'home-progress', 'aria-hidden': 'true' }, ...segments),
  );
}

function show() {
  const entries = entriesOf(findAll('.catalogue-row').map(({ dataset }) => dataset.lesson ?? ''), readProgress());
  for (const entry of entries) showRow(find(`.catalogue-row[data-lesson="${entry.id}"]`), entry);
  showScore(entries);
}

openStorage().then(() => {
  show();
  watchProgress(show);
});
