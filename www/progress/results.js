// The totals and the table of chapters on the progress page.
import { element, find, message } from '../dom.js';
import { lessonUrl, newVariant } from './course.js';
import { firstOpen, isChallenge, isLesson, progressBar, tally } from './status.js';

/**
 * @typedef {import('./status.js').Status} Status
 * @typedef {import('./course.js').Lesson & { status: Status, saved: import('./format.js').LessonProgress }} Entry
 */

/** @type {Status[]} */
const COUNTED = ['solved', 'solved_with_hints', 'completed', 'solution_shown'];

/**
 * Where to continue a lesson or challenge. A variant whose solution was shown can no longer be solved.
 * @param {Entry} entry
 */
export function continueUrl(entry) {
  const { variant, help } = entry.saved;
  return lessonUrl(entry, help?.[variant ?? 1]?.solution ? newVariant(entry.saved) : variant);
}

/**
 * @param {Status} status
 * @param {Node} label
 */
function outcome(status, label) {
  const mark = element('i', {}, COUNTED.includes(status) ? message(`icon-${status}`) : '');
  return element('span', { class: 'progress-outcome', 'data-status': status }, mark, label);
}

/** @param {Entry} challenge */
function action(challenge) {
  const { kind, status, saved, title } = challenge;
  /** @type {(label: string, href: string) => HTMLElement} */
  const link = (label, href) => element('a', { class: 'site-link', href }, message(label, { title }));
  if (status === 'new') return link(`progress-start-${kind}`, lessonUrl(challenge));
  if (status === 'begun') return link('progress-resume', continueUrl(challenge));
  return kind === 'challenge' && status !== 'solved' ? link('progress-new-variant', lessonUrl(challenge, newVariant(saved))) : '';
}

/** @param {Entry | undefined} challenge */
function challengeCells(challenge) {
  if (!challenge) return [element('td', { colspan: '3' }, element('small', {}, message('progress-no-challenge')))];
  const title = element('a', { href: lessonUrl(challenge, challenge.saved.variant) }, challenge.title);
  return [title, outcome(challenge.status, message(`result-${challenge.status}`)), action(challenge)].map((cell) => element('td', {}, cell));
}

/**
 * A chapter's row, and another for each further challenge in it.
 * @param {Entry[]} entries
 * @param {Entry | undefined} next
 */
function chapterRows(entries, next) {
  const lessons = entries.filter(isLesson);
  const [challenge, ...further] = entries.filter(isChallenge);
  const rowspan = String(further.length + 1);
  const target = firstOpen(entries) ?? entries[0];
  const name = element('th', { scope: 'row', rowspan }, element('a', { href: continueUrl(target) }, target.chapter));
  const count = element('td', { rowspan });
  if (lessons.length > 0) count.append(progressBar(lessons, next), element('small', {}, message('progress-fraction', tally(lessons))));
  return [[name, count, ...challengeCells(challenge)], ...further.map(challengeCells)]
    .map((cells) => element('tr', { class: target.chapter === next?.chapter ? 'is-current' : '' }, ...cells));
}

/**
 * @param {Entry[]} entries The lessons and challenges of a path.
 * @param {Entry | undefined} next
 */
export function showResults(entries, next) {
  const challenges = entries.filter(isChallenge);
  const counts = COUNTED.flatMap((status) => {
    const count = challenges.filter((challenge) => challenge.status === status).length;
    return status === 'completed' && count === 0 ? [] : element('li', {}, outcome(status, message(`progress-count-${status}`, { count })));
  });
  find('#lesson-total').replaceChildren(element('p', {}, message('progress-lessons', tally(entries.filter(isLesson)))), progressBar(entries, next));
  find('#challenge-total').replaceChildren(element('p', {}, message('progress-challenges', tally(challenges))), element('ul', {}, ...counts));
  const chapters = [...new Set(entries.map(({ chapter }) => chapter))];
  find('tbody').replaceChildren(...chapters.flatMap((name) => chapterRows(entries.filter(({ chapter }) => chapter === name), next)));
}
