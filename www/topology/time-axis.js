// The event time axis, and the text of event times. The sample applications count event time from midnight UTC.

const DAY_MS = 86_400_000;
/** The most room that a shortened stretch of the axis takes, in CSS pixels. */
const BREAK_WIDTH = 44;

/** @param {number} ms */
export const midnight = (ms) => Math.floor(ms / DAY_MS) * DAY_MS;

/** @param {number} ms */
export const seconds = (ms) => String(ms / 1000);

/**
 * @typedef {object} Axis
 * @property {(ms: number) => number} x The position of one of the axis's times.
 * @property {number[]} breaks The positions at which the axis is shortened.
 */

/**
 * An axis that is linear, except that it shortens each stretch of more than `maxGap` between neighbouring times. One
 * far-off timestamp would otherwise squeeze all windows into a few pixels.
 * @param {number[]} times
 * @param {number} maxGap
 * @param {number} left
 * @param {number} right
 * @returns {Axis}
 */
export function timeAxis(times, maxGap, left, right) {
  const sorted = [...new Set(times)].sort((a, b) => a - b);
  const gaps = sorted.slice(1).map((ms, index) => ms - sorted[index]);
  const breakCount = gaps.filter((gap) => gap > maxGap).length;
  const breakWidth = Math.min(BREAK_WIDTH, (right - left) / 3 / Math.max(1, breakCount));
  const linearMs = gaps.reduce((sum, gap) => sum + (gap > maxGap ? 0 : gap), 0);
  const scale = (right - left - breakCount * breakWidth) / Math.max(1, linearMs);
  const positions = [left];
  gaps.forEach((gap, index) => positions.push(positions[index] + (gap > maxGap ? breakWidth : gap * scale)));
  return {
    x: (ms) => Math.round(positions[sorted.indexOf(ms)]),
    breaks: gaps.flatMap((gap, index) => (gap > maxGap ? [positions[index] + breakWidth / 2] : [])),
  };
}
