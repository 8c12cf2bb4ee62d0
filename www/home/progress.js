// Shows the learner's saved progress on the front page. The course is read from the page itself.
import { whereToContinue } from '../progress/next.js';
import { firstOpen, isChallenge, isDone, isLesson, progressBar, statusOf, tally } from '../progress/status.js';
import { readProgress, updateProgress } from '../progress/store.js';
import { find, findAll, h } from '../shared/dom.js';
import { message } from '../shared/message.js';

/**
 * @typedef {import('../progress/format.js').Progress} Progress
 * @typedef {import('../progress/status.js').Item & { title: string, minutes: number, link: HTMLElement }} Lesson
 * @typedef {{ id: string, title: string, lessons: Lesson[], optional: Lesson[], card: HTMLElement }} Path
 */

/**
 * @param {HTMLElement} list An element that contains lesson links.
 * @param {Progress} progress
 * @returns {Lesson[]}
 */
function lessonsIn(list, progress) {
  return findAll('.home-lessons a[data-lesson]', list).map((link) => {
    const { lesson: id = '', kind = '', minutes } = link.dataset;
    const title = find('span', link).textContent ?? '';
    return { id, kind, title, minutes: Number(minutes), status: statusOf(progress.lessons?.[id]), link };
  });
}

/** @param {Lesson[]} lessons */
function totals(lessons) {
  const challenges = message('home-solved', tally(lessons.filter(isChallenge))).textContent ?? '';
  return { ...tally(lessons.filter(isLesson)), challenges };
}

/**
 * @param {Lesson} lesson
 * @param {Lesson | undefined} current
 */
function markLink(lesson, current) {
  const { id, status, link } = lesson;
  const isCurrent = id === current?.id;
  link.classList.toggle('is-done', isDone(lesson));
  link.classList.toggle('is-begun', !isDone(lesson) && (status !== 'new' || isCurrent));
  link.classList.toggle('is-harm', status === 'fixed_with_harm');
  link.classList.toggle('is-current', isCurrent);
  link.querySelector('.sr')?.remove();
  const state = status === 'new' ? isCurrent && 'home-up-next' : `result-${status}`;
  if (isChallenge(lesson)) find('.home-challenge b', link).replaceChildren(...state ? [message(state)] : []);
  else if (state) link.append(h('span', { class: 'sr' }, message(state)));
}

/**
 * @param {HTMLElement} chapter
 * @param {Lesson[]} lessons
 */
function showChapterTotals(chapter, lessons) {
  const groups = Object.entries({ 'home-chapter-done': lessons.filter(isLesson), 'home-solved': lessons.filter(isChallenge) });
  const parts = groups.flatMap(([id, group]) => (group.length > 0 ? [' · ', message(id, tally(group))] : []));
  find('summary small', chapter).replaceChildren(...parts.slice(1));
}

/**
 * @param {Path} path
 * @param {Lesson | undefined} current
 * @param {boolean} isCurrent
 */
function showPath({ title, lessons, card }, current, isCurrent) {
  const button = find('.site-button', card);
  const counts = totals(lessons);
  const next = firstOpen(lessons, isCurrent ? current?.id : undefined) ?? lessons[0];
  card.classList.toggle('is-current', isCurrent);
  button.classList.toggle('is-primary', isCurrent);
  find('.home-progress', card).replaceWith(progressBar(lessons, current));
  if (!lessons.some(isDone) && !isCurrent) return;
  button.setAttribute('href', `#/lesson/${next?.id}`);
  button.replaceChildren(message(firstOpen(lessons) ? 'home-continue-path' : 'home-review-path', { path: title, ...counts }));
}

/**
 * Replaces the hero's "Start" with "Continue".
 * @param {HTMLElement} home
 * @param {Lesson} current
 * @param {Path | undefined} path
 */
function showContinue(home, current, path) {
  find('#home-new', home).hidden = true;
  find('#home-returning', home).hidden = false;
  const button = find('#home-returning .is-primary', home);
  button.setAttribute('href', `#/lesson/${current.id}`);
  find('span', button).replaceChildren(message('home-continue', { title: current.title }));
  const resume = find('.home-resume', home);
  resume.replaceChildren();
  if (!path) return;
  const minutes = path.lessons.reduce((sum, lesson) => sum + (isDone(lesson) ? 0 : lesson.minutes), 0);
  const done = h('span', {}, message('home-path-done', { path: path.title, ...totals(path.lessons) }));
  resume.append(h('p', {}, done, h('span', {}, message('home-minutes-left', { minutes }))), progressBar(path.lessons, current));
}

/** @param {HTMLElement} home */
export function showProgress(home) {
  const progress = readProgress();
  const course = lessonsIn(find('#course', home), progress);
  const paths = findAll('.home-path', home).map((card) => ({
    id: card.dataset.path ?? '',
    title: find('h3', card).textContent ?? '',
    lessons: lessonsIn(find('.home-required', card), progress),
    optional: findAll('.home-optional', card).flatMap((list) => lessonsIn(list, progress)),
    card,
  }));
  const { path: currentPath, last, next: current } = whereToContinue(course, paths, progress);
  if (!last) return;
  if (current) showContinue(home, current, currentPath);
  for (const path of paths) showPath(path, current, path === currentPath);
  for (const lesson of [...course, ...paths.flatMap(({ lessons, optional }) => [...lessons, ...optional])]) markLink(lesson, current);
  find('#course > header p', home).replaceChildren(message('home-course-done', totals(course)));
  for (const chapter of findAll('.home-chapter', home)) {
    const lessons = lessonsIn(chapter, progress);
    if (lessons.some(isDone)) showChapterTotals(chapter, lessons);
    if (lessons.some(({ id }) => id === current?.id)) chapter.setAttribute('open', '');
  }
}

/**
 * Saves the path from whose card the learner opens a lesson, because some lessons are on several paths.
 * @param {HTMLElement} home
 */
export function rememberChosenPath(home) {
  for (const card of findAll('.home-path', home)) {
    const choose = () => updateProgress((progress) => ({ ...progress, path: card.dataset.path }));
    for (const link of findAll('a', card)) {
      link.addEventListener('click', choose);
      link.addEventListener('auxclick', choose);
    }
  }
}
