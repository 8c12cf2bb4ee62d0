// The outline of the course, which `src/pages/src/outline.rs` writes into the page.
import { find } from '../dom.js';

/**
 * @typedef {{ id: string, title: string, minutes: number, chapter: string, kind: 'lesson' | 'challenge' | 'project',
 *   correct: number[] }} Lesson `correct` has the index of each prediction's correct answer.
 * @typedef {{ id: string, title: string, description: string, ids: string[] }} Path
 */

/** @type {{ lessons: Lesson[], paths: Path[], maxVariant: number }} */
export const COURSE = JSON.parse(find('[data-outline]').dataset.outline ?? '');

/**
 * @param {Lesson} lesson
 * @param {number | null} [variant]
 */
export const lessonUrl = ({ id, kind }, variant) => `./#/lesson/${id}${kind === 'challenge' && variant ? `/${variant}` : ''}`;

/**
 * The first variant after the last open one in which no hint or solution was shown.
 * @param {import('./format.js').LessonProgress} saved
 */
export function newVariant({ variant, help = {} }) {
  const following = Array.from({ length: COURSE.maxVariant }, (_, index) => ((variant ?? 1) + index) % COURSE.maxVariant + 1);
  return following.find((number) => !help[number]?.hints && !help[number]?.solution) ?? following[0];
}
