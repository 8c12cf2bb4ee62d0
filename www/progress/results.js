// The totals and the table of chapters on the progress page.
import { find, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { continueUrl, lessonUrl, newVariant } from './course.js';
import { mark } from './mark.js';
import { firstOpen, isChallenge, isLesson, progressBar, tally } from './status.js';

/**
 * @typedef {import('./status.js').Status} Status
 * @typedef {import('./course.js').Entry} Entry
 * @typedef {'path' | 'course'} Scope
 */

/** @type {Status[]} */
const COUNTED = ['solved', 'solved_with_hints', 'completed', 'fixed_with_harm', 'solution_shown'];
/** These are left out of the totals while no challenge has them. */
const RARE = ['completed', 'fixed_with_harm'];

/**
 * @param {Status} status
 * @param {Node} label
 */
const outcome = (status, label) => h('span', { class: 'progress-outcome' }, mark(status), label);

/** @param {Entry} challenge */
function action(challenge) {
  const { kind, status, saved, title } = challenge;
  /** @type {(label: string, href: string) => HTMLElement} */
  const link = (label, href) => h('a', { class: 'site-link', href }, message(label, { title }));
  if (status === 'new') return link(`progress-start-${kind}`, lessonUrl(challenge));
  if (status === 'begun') return link('progress-resume', continueUrl(challenge));
  return kind === 'challenge' && status !== 'solved' ? link('progress-new-variant', lessonUrl(challenge, newVariant(saved))) : '';
}

/** @param {Entry} challenge */
function challengeCells(challenge) {
  const title = h('a', { href: lessonUrl(challenge, challenge.saved.variant) }, challenge.title);
  return [title, outcome(challenge.status, message(`result-${challenge.status}`)), action(challenge)].map((cell) => h('td', {}, cell));
}

/**
 * A chapter's row, and another for each further challenge in it.
 * @param {Entry[]} entries
 * @param {Entry | undefined} next
 * @param {Scope} scope
 */
function chapterRows(entries, next, scope) {
  const lessons = entries.filter(isLesson);
  const [challenge, ...further] = entries.filter(isChallenge);
  const rowspan = String(further.length + 1);
  const target = firstOpen(entries) ?? entries[0];
  const name = h('th', { scope: 'row', rowspan }, h('a', { href: continueUrl(target) }, target.chapter));
  const count = h('td', { rowspan });
  if (lessons.length > 0) count.append(progressBar(lessons, next), h('small', {}, message('progress-fraction', tally(lessons))));
  const first = challenge ? challengeCells(challenge) : [h('td', { colspan: '3' }, h('small', {}, message(`progress-${scope}-no-challenge`)))];
  return [[name, count, ...first], ...further.map(challengeCells)]
    .map((cells) => h('tr', { class: target.chapter === next?.chapter ? 'is-current' : '' }, ...cells));
}

/**
 * @param {Entry[]} entries The lessons and challenges of a path, or of the whole course.
 * @param {Entry | undefined} next
 * @param {Scope} scope
 */
export function showResults(entries, next, scope) {
  const challenges = entries.filter(isChallenge);
  const counts = COUNTED.flatMap((status) => {
    const count = challenges.filter((challenge) => challenge.status === status).length;
    return RARE.includes(status) && count === 0 ? [] : h('li', {}, outcome(status, message(`progress-count-${status}`, { count })));
  });
  find('#lesson-total').replaceChildren(h('p', {}, message('progress-lessons', tally(entries.filter(isLesson)))), progressBar(entries, next));
  find('#challenge-total p').replaceChildren(message('progress-challenges', tally(challenges)));
  find('#challenge-total ul').replaceChildren(...counts);
  const chapters = [...new Set(entries.map(({ chapter }) => chapter))];
  find('tbody').replaceChildren(...chapters.flatMap((name) => chapterRows(entries.filter(({ chapter }) => chapter === name), next, scope)));
}
