// @ts-check
// Formats the results.
import { MAX_RATIO, ratio, worstRatio } from './compare.mjs';

/** @typedef {import('./compare.mjs').Row} Row */

/** Below this CPU time, a ratio is mostly noise. */
const NOISE_SECONDS = 0.01;
const TITLE_WIDTH = 34;
const CELL_WIDTH = 8;

/** @type {(title: string, cells: string[], remark?: string) => string} */
const line = (title, cells, remark = '') => (
  `${title.padEnd(TITLE_WIDTH)}${cells.map((cell) => cell.padStart(CELL_WIDTH)).join('')}  ${remark}`.trimEnd()
);

const HEADER = [
  line('', ['Usual', 'CPU s', '', '', 'Peak MB', '', '', 'Elapsed']),
  line('Case', ['size', 'usual', 'large', 'ratio', 'usual', 'large', 'ratio', 'large']),
];

/** @param {Row} row */
const isStopped = ({ usual, large }) => Boolean(usual?.isStopped || large?.isStopped);

/** @param {Row} row */
function remarkOn(row) {
  if (row.failure) return `FAILED ${row.failure.replace(/\s+/g, ' ').slice(0, 400)}`;
  if (isStopped(row)) return 'STOPPED';
  const isNoisy = (row.usual?.cpu ?? 0) < NOISE_SECONDS;
  return [worstRatio(row) > MAX_RATIO && `ABOVE ${MAX_RATIO}`, isNoisy && 'too short', row.note].filter(Boolean).join('; ');
}

/** @param {Row} row */
export function formatRow(row) {
  const { usual, large } = row;
  /** @type {(sample: Row['usual'], value: number | undefined, digits: number) => string} */
  const cell = (sample, value, digits) => (sample ? `${sample.isStopped ? '>' : ''}${value?.toFixed(digits)}` : '-');
  const cpu = [cell(usual, usual?.cpu, 3), cell(large, large?.cpu, 2), cell(large, ratio(row, 'cpu'), 1)];
  const memory = [cell(usual, usual?.megabytes, 0), cell(large, large?.megabytes, 0), cell(large, ratio(row, 'megabytes'), 1)];
  return line(row.title, [String(row.n), ...cpu, ...memory, cell(large, large?.elapsed, 1)], remarkOn(row));
}

/**
 * Failures come first, then the stopped runs, and then the highest ratios.
 * @param {Row[]} rows
 */
export function formatTable(rows) {
  /** @param {Row} row */
  const rank = (row) => (row.failure ? 2 : Number(isStopped(row)));
  const sorted = rows.toSorted((a, b) => rank(b) - rank(a) || worstRatio(b) - worstRatio(a));
  const [finished, stopped, failed] = [0, 1, 2].map((wanted) => rows.filter((row) => rank(row) === wanted));
  const above = finished.filter((row) => worstRatio(row) > MAX_RATIO);
  const summary = `${rows.length} rows: ${failed.length} failed, ${stopped.length} stopped, ${above.length} above ${MAX_RATIO}.`;
  return [...HEADER, ...sorted.map(formatRow), '', summary].join('\n');
}
