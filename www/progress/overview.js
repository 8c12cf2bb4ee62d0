// The progress page. The address's fragment selects a learning path, or the whole course.
import { find, findAll, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { COURSE, continueUrl, entriesOf } from './course.js';
import { dueQuestions } from './missed.js';
import { whereToContinue } from './next.js';
import { openStorage, showStorageProblem } from './page.js';
import { showResults } from './results.js';
import { firstOpen, isChallenge, isDone, isLesson } from './status.js';
import { readProgress, updateProgress, watchProgress } from './store.js';
import { connectTransfer } from './transfer.js';

/** @typedef {import('./format.js').Progress} Progress */

/** Missed predictions of further lessons are counted in one row. */
const MAX_MISSED_LESSONS = 5;

/** Shown like a path. It also has the lessons and challenges that no path requires. */
const WHOLE_COURSE = {
  id: 'all',
  title: message('progress-course-title').textContent ?? '',
  description: message('progress-course-description').textContent ?? '',
  ids: COURSE.lessons.map(({ id }) => id),
};

/**
 * The path that the address selects, or else the learner's own, with its entries and the one to continue with.
 * @param {Progress} progress
 */
function shownPath(progress) {
  const [course, ...paths] = [WHOLE_COURSE, ...COURSE.paths].map((path) => ({ ...path, lessons: entriesOf(path.ids, progress) }));
  const own = whereToContinue(course.lessons, paths, progress);
  const path = [course, ...paths].find(({ id }) => location.hash === `#${id}`) ?? own.path ?? course;
  const next = path === own.path || path === course ? own.next : firstOpen(path.lessons, progress.last);
  return { path, next };
}

/**
 * @param {import('./course.js').Entry | undefined} next
 * @param {boolean} isPathBegun
 */
function showNext(next, isPathBegun) {
  find('#next').hidden = !next;
  if (!next) return;
  find('#next h3').replaceChildren(message(`progress-next-${next.kind}`));
  find('#next p').textContent = next.title;
  find('#next small').replaceChildren(message('progress-next-about', { chapter: next.chapter, minutes: next.minutes }));
  find('#next a').setAttribute('href', continueUrl(next));
  find('#next a span').replaceChildren(message(isPathBegun ? 'progress-continue' : 'progress-start'));
}

/** @param {import('./missed.js').Question[]} due */
function showMissed(due) {
  find('#missed').hidden = due.length === 0;
  find('#none-missed').hidden = due.length > 0;
  /** @type {(title: Node | string, count: number) => HTMLElement} */
  const row = (title, count) => h('li', {}, title, h('small', {}, message('progress-questions', { count })));
  const listed = [...new Set(due.map(({ lesson }) => lesson))].slice(0, MAX_MISSED_LESSONS);
  const rows = listed.map((lesson) => row(lesson.title, due.filter((question) => question.lesson === lesson).length));
  const others = due.filter(({ lesson }) => !listed.includes(lesson)).length;
  find('#missed ul').replaceChildren(...rows, others > 0 ? row(message('progress-more-lessons'), others) : '');
  find('#missed a').replaceChildren(message('progress-review', { count: due.length }));
}

/** @param {import('./course.js').Entry[]} done What the learner has finished outside the shown path. */
function showOthers(done) {
  const counts = Object.entries({ lessons: done.filter(isLesson).length, challenges: done.filter(isChallenge).length });
  const parts = counts.filter(([, count]) => count > 0).flatMap(([kind, count]) => [' · ', message(`progress-other-${kind}`, { count })]);
  find('#others').hidden = done.length === 0;
  find('#others a').replaceChildren(...parts.slice(1));
}

function show() {
  const progress = readProgress();
  const { path, next } = shownPath(progress);
  const entries = path.lessons;
  const scope = path.id === WHOLE_COURSE.id ? 'course' : 'path';
  const size = { lessons: entries.filter(isLesson).length, count: entries.filter(isChallenge).length };
  for (const link of findAll('.progress-head a')) link.setAttribute('aria-current', String(link.getAttribute('href') === `#${path.id}`));
  find('#path-size').replaceChildren(message(`progress-${scope}-size`, size));
  find('#path-title').textContent = path.title;
  find('#path-description').textContent = path.description;
  find('#path-completed').hidden = Boolean(next) || scope !== 'path';
  find('#course-completed').hidden = Boolean(next) || scope !== 'course';
  showNext(next, entries.some(({ status }) => status !== 'new'));
  showMissed(dueQuestions(progress));
  showResults(entries, next, scope);
  showOthers(entriesOf(WHOLE_COURSE.ids.filter((id) => !path.ids.includes(id)), progress).filter(isDone));
  showStorageProblem();
  find('.progress-layout').dataset.scope = scope;
  find('.progress-layout').hidden = false;
}

/**
 * Saves the path from which the learner opens a lesson, because some lessons are on several paths.
 * @param {Event} event
 */
function rememberPath({ target }) {
  if (!(target instanceof Element && target.closest('#next a, tbody a'))) return;
  const { path } = shownPath(readProgress());
  if (path.id !== WHOLE_COURSE.id) updateProgress((progress) => ({ ...progress, path: path.id }));
}

openStorage().then(() => {
  show();
  watchProgress(show);
  connectTransfer(show);
  addEventListener('hashchange', show);
  addEventListener('click', rememberPath);
  addEventListener('auxclick', rememberPath);
});
