// The status of lessons and challenges, as the front page, the progress page and the list of challenges count and draw it.
import { h } from '../shared/dom.js';

/**
 * @typedef {import('./format.js').Result | 'fixed_with_harm' | 'completed' | 'begun' | 'new'} Status
 * @typedef {{ id: string, kind: string, status: Status }} Item `kind` is `lesson`, `challenge` or `project`.
 */

/**
 * The best outcome so far. A project that was completed before results were recorded stays completed, even if its solution is shown later.
 * @param {import('./format.js').LessonProgress} [saved]
 * @returns {Status}
 */
export function statusOf({ result, done, reached, step, variant, answers, help, harm, statements } = {}) {
  if (result === 'solved' || result === 'solved_with_hints') return result;
  if (done) return 'completed';
  if (harm?.length) return 'fixed_with_harm';
  return result ?? (reached || step || variant || Object.keys({ ...answers, ...help, ...statements }).length > 0 ? 'begun' : 'new');
}

/** @param {Item} item */
export const isDone = ({ status }) => ['solved', 'solved_with_hints', 'completed'].includes(status);

/** @param {Item} item */
export const isLesson = ({ kind }) => kind === 'lesson';

/** @param {Item} item */
export const isChallenge = (item) => !isLesson(item);

/** @param {Item[]} items */
export const tally = (items) => ({ done: items.filter(isDone).length, count: items.length });

/**
 * The first unfinished item, starting at the last one that was open and wrapping around.
 * @template {Item} T
 * @param {T[]} items
 * @param {string | null} [last]
 */
export function firstOpen(items, last) {
  const start = Math.max(0, items.findIndex(({ id }) => id === last));
  const open = [...items.slice(start), ...items].filter((item) => !isDone(item));
  // A project has no other variant to solve once its solution was shown.
  return open.find(({ kind, status }) => kind !== 'project' || status !== 'solution_shown') ?? open[0];
}

/**
 * A bar with one segment per lesson. Challenges have none.
 * @param {Item[]} items
 * @param {Item | undefined} current
 */
export const progressBar = (items, current) => h('div', { class: 'home-progress', 'aria-hidden': 'true' }, ...items.filter(isLesson).map(
  (item) => h('i', { class: isDone(item) ? 'is-done' : item.id === current?.id ? 'is-current' : '' }),
));
