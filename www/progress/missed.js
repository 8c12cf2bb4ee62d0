// Tracks which predictions are due for review. The counters only grow, so that merging two tabs or files keeps the later answer.
import { REVISIONS } from '../texts.js';
import { COURSE } from './course.js';
import { MAX_COUNT } from './format.js';

/**
 * @typedef {import('./format.js').Progress} Progress
 * @typedef {{ lesson: import('./course.js').Lesson, number: number, key: number }} Question `number` counts the lesson's predictions from 0,
 *   and `key` names the question in saved progress.
 */

/** @type {Question[]} */
const QUESTIONS = COURSE.lessons.flatMap((lesson) => REVISIONS[lesson.id].questions.map((key, number) => ({ lesson, number, key })));

/**
 * Older progress has no counters. There, a wrong answer counts as one miss.
 * @param {Progress} progress
 * @param {Question} question
 */
function counters(progress, { lesson, number, key }) {
  const { answers = {}, missed = {} } = progress.lessons?.[lesson.id] ?? {};
  if (missed[key]) return { wrong: 0, cleared: 0, ...missed[key] };
  return { wrong: Number(key in answers && answers[key] !== lesson.correct[number]), cleared: 0 };
}

/**
 * The questions to review, in course order. A question is the same object in every call.
 * @param {Progress} progress
 */
export const dueQuestions = (progress) => QUESTIONS.filter((question) => {
  const { wrong, cleared } = counters(progress, question);
  return wrong > cleared;
});

/**
 * @param {Progress} progress
 * @param {Question} question
 * @param {boolean} isRight
 * @returns {Progress}
 */
export function withAnswer(progress, question, isRight) {
  const before = counters(progress, question);
  const latest = Math.max(before.wrong, before.cleared);
  const after = isRight ? { ...before, cleared: latest } : { ...before, wrong: Math.min(latest + 1, MAX_COUNT) };
  const saved = progress.lessons?.[question.lesson.id];
  const missed = { ...saved?.missed, [question.key]: after };
  return { ...progress, lessons: { ...progress.lessons, [question.lesson.id]: { ...saved, missed } } };
}
