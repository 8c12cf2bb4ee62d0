// The outline of the course, which `src/site/pages/src/outline.rs` writes into the page.
import { find } from '../shared/dom.js';
import { statusOf } from './status.js';

/**
 * @typedef {{ id: string, title: string, minutes: number, chapter: string, kind: 'lesson' | 'challenge' | 'project',
 *   correct: number[] }} Lesson `correct` has the index of each prediction's correct answer.
 * @typedef {{ id: string, title: string, description: string, ids: string[] }} Path
 * @typedef {Lesson & { status: import('./status.js').Status, saved: import('./format.js').LessonProgress }} Entry
 */

/** @type {{ lessons: Lesson[], paths: Path[], maxVariant: number }} */
export const COURSE = JSON.parse(find('[data-outline]').dataset.outline ?? '');

/**
 * These lessons with their saved progress.
 * @param {string[]} ids
 * @param {import('./format.js').Progress} progress
 * @returns {Entry[]}
 */
export const entriesOf = (ids, progress) => ids.flatMap((id) => COURSE.lessons.filter((lesson) => lesson.id === id)).map((lesson) => {
  const saved = progress.lessons?.[lesson.id] ?? {};
  return { ...lesson, saved, status: statusOf(saved) };
});

/**
 * @param {Lesson} lesson
 * @param {number | null} [variant]
 */
export const lessonUrl = ({ id, kind }, variant) => `./#/lesson/${id}${kind === 'challenge' && variant ? `/${variant}` : ''}`;

/**
 * The first variant after the last open one in which no hint or solution was shown, no cause was stated and no harm was done.
 * @param {import('./format.js').LessonProgress} saved
 */
export function newVariant({ variant, help = {}, harm = [], statements = {} }) {
  const following = Array.from({ length: COURSE.maxVariant }, (_, index) => ((variant ?? 1) + index) % COURSE.maxVariant + 1);
  const isUsed = (/** @type {number} */ number) => help[number]?.hints || help[number]?.solution || harm.includes(number) || statements[number]?.length;
  return following.find((number) => !isUsed(number)) ?? following[0];
}

/**
 * Where to continue a lesson or challenge. A variant whose solution was shown, or that was fixed with harm, can no longer be solved.
 * @param {Entry} entry
 */
export function continueUrl(entry) {
  const { variant, help, harm } = entry.saved;
  const isSpent = help?.[variant ?? 1]?.solution || harm?.includes(variant ?? 1);
  return lessonUrl(entry, isSpent ? newVariant(entry.saved) : variant);
}
