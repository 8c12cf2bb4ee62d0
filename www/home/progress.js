// Shows the learner's saved progress on the front page. The course is read from the page itself.
import { element, find, findAll, message, store, stored } from '../dom.js';

/**
 * The parts of `Progress` (`src/ui/src/state/progress.rs`) that the front page reads.
 * @typedef {{ done?: boolean, reached?: number, step?: number }} LessonProgress
 * @typedef {{ lessons?: Record<string, LessonProgress>, last?: string, path?: string }} Progress
 *
 * @typedef {{ id: string, title: string, minutes: number, isDone: boolean, isBegun: boolean, link: HTMLElement }} Lesson
 * @typedef {{ title: string, lessons: Lesson[], optional: Lesson[], isChosen: boolean, card: HTMLElement }} Path
 */

/**
 * @param {HTMLElement} list An element that contains lesson links.
 * @param {Progress} progress
 * @returns {Lesson[]}
 */
function lessonsIn(list, progress) {
  return findAll('.home-lessons a', list).map((link) => {
    const id = link.dataset.lesson ?? '';
    const { done, reached, step } = progress.lessons?.[id] ?? {};
    const title = find('span', link).textContent ?? '';
    return { id, title, minutes: Number(link.dataset.minutes), isDone: done === true, isBegun: Boolean(reached || step), link };
  });
}

/** @param {Lesson[]} lessons */
const tally = (lessons) => ({ done: lessons.filter(({ isDone }) => isDone).length, count: lessons.length });

/** @param {Lesson[]} lessons */
const firstOpen = (lessons) => lessons.find(({ isDone }) => !isDone);

/**
 * @param {Lesson[]} lessons
 * @param {Lesson | undefined} lesson
 */
const includes = (lessons, lesson) => lessons.some(({ id }) => id === lesson?.id);

/**
 * The path on which the learner takes a lesson, by the rule of `position` in `src/ui/src/model/path.rs`.
 * @param {Path[]} paths
 * @param {Lesson | undefined} lesson
 * @returns {Path | undefined}
 */
const pathOf = (paths, lesson) => paths
  .filter(({ lessons, optional }) => includes([...lessons, ...optional], lesson))
  .sort((a, b) => Number(b.isChosen) - Number(a.isChosen)
    || Number(includes(b.lessons, lesson)) - Number(includes(a.lessons, lesson))
    || tally(b.lessons).done - tally(a.lessons).done)[0];

/**
 * The lesson to continue with: the last one if it is unfinished, otherwise the next unfinished one on its path, on another path
 * or in the course.
 * @param {Lesson[]} course
 * @param {Path[]} paths
 * @param {Lesson} last
 */
function lessonToContinue(course, paths, last) {
  const own = pathOf(paths, last)?.lessons ?? [];
  const later = own.slice(own.findIndex(({ id }) => id === last.id) + 1);
  return firstOpen([last, ...later, ...own, ...paths.flatMap(({ lessons }) => lessons), ...course]);
}

/**
 * @param {Lesson[]} lessons
 * @param {Lesson | undefined} current
 */
const progressBar = (lessons, current) => element('div', { class: 'home-progress', 'aria-hidden': 'true' }, ...lessons.map(
  ({ id, isDone }) => element('i', { class: isDone ? 'is-done' : id === current?.id ? 'is-current' : '' }),
));

/**
 * @param {Lesson} lesson
 * @param {Lesson | undefined} current
 */
function markLink({ id, isDone, isBegun, link }, current) {
  const isCurrent = id === current?.id;
  link.classList.toggle('is-done', isDone);
  link.classList.toggle('is-begun', !isDone && (isBegun || isCurrent));
  link.classList.toggle('is-current', isCurrent);
  link.querySelector('.sr')?.remove();
  const state = isDone ? 'home-completed' : isBegun ? 'home-in-progress' : isCurrent && 'home-up-next';
  if (state) link.append(element('span', { class: 'sr' }, message(state)));
}

/**
 * @param {Path} path
 * @param {Lesson | undefined} current
 * @param {boolean} isCurrent
 */
function showPath({ title, lessons, card }, current, isCurrent) {
  const button = find('.site-button', card);
  const counts = tally(lessons);
  const next = (isCurrent ? current : firstOpen(lessons)) ?? lessons[0];
  card.classList.toggle('is-current', isCurrent);
  button.classList.toggle('is-primary', isCurrent);
  find('.home-progress', card).replaceWith(progressBar(lessons, current));
  if (counts.done === 0 && !isCurrent) return;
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
  const minutes = path.lessons.reduce((sum, lesson) => sum + (lesson.isDone ? 0 : lesson.minutes), 0);
  const done = element('span', {}, message('home-path-done', { path: path.title, ...tally(path.lessons) }));
  resume.append(element('p', {}, done, element('span', {}, message('home-minutes-left', { minutes }))), progressBar(path.lessons, current));
}

/** @param {HTMLElement} home */
export function showProgress(home) {
  /** @type {Progress} */
  const progress = stored('ottla-progress') ?? {};
  const course = lessonsIn(find('#course', home), progress);
  // After a visit to the sandbox, no lesson is the last one.
  const last = course.find(({ id }) => id === progress.last) ?? course.filter(({ isDone, isBegun }) => isDone || isBegun).pop();
  if (!last) return;
  const paths = findAll('.home-path', home).map((card) => ({
    title: find('h3', card).textContent ?? '',
    lessons: lessonsIn(find('.home-required', card), progress),
    optional: findAll('.home-optional', card).flatMap((list) => lessonsIn(list, progress)),
    isChosen: card.dataset.path === progress.path,
    card,
  }));
  const current = lessonToContinue(course, paths, last);
  const currentPath = pathOf(paths, current);
  if (current) showContinue(home, current, currentPath);
  for (const path of paths) showPath(path, current, path === currentPath);
  for (const lesson of [...course, ...paths.flatMap(({ lessons, optional }) => [...lessons, ...optional])]) markLink(lesson, current);
  find('#course > header p', home).replaceChildren(message('home-course-done', tally(course)));
  for (const chapter of findAll('.home-chapter', home)) {
    const lessons = lessonsIn(chapter, progress);
    if (tally(lessons).done > 0) find('summary small', chapter).replaceChildren(message('home-chapter-done', tally(lessons)));
    if (lessons.some(({ id }) => id === current?.id)) chapter.setAttribute('open', '');
  }
}

/**
 * Saves the path from whose card the learner opens a lesson, because some lessons are on several paths.
 * @param {HTMLElement} home
 */
export function rememberChosenPath(home) {
  for (const card of findAll('.home-path', home)) {
    const choose = () => store('ottla-progress', { ...stored('ottla-progress'), path: card.dataset.path });
    for (const link of findAll('a', card)) {
      link.addEventListener('click', choose);
      link.addEventListener('auxclick', choose);
    }
  }
}
