// @ts-check
// Runs a case on its usual input, and on one that is ten times as large.
import { Random } from './random.mjs';
import { Trial } from './trial.mjs';

/**
 * @typedef {object} Case
 * @property {string} via The interface.
 * @property {string} name
 * @property {number} size The usual size. The seed changes it by up to a fifth.
 * @property {boolean} [isExact] Whether the size is the same for every seed, so that its figures can be quoted.
 * @property {(sample: Sample, n: number) => string} [note] A remark on the large run of each stage.
 * @property {(trial: Trial) => Promise<void>} run Prepares, times and checks the work. It throws if the result is wrong.
 */

/**
 * The result of one stage of a case.
 * @typedef {{ title: string, n: number, usual?: Sample, large?: Sample, note?: string, failure?: string }} Row
 */

/** @typedef {import('./trial.mjs').Sample} Sample */

const GROWTH = 10;
export const MAX_RATIO = 15;
/** The large run is stopped at this multiple of the usual run's CPU time, but not before `MIN_LIMIT_SECONDS`. */
const STOP_RATIO = 30;
const MIN_LIMIT_SECONDS = 5;
const USUAL_LIMIT_SECONDS = 30;
/** A run is repeated until each stage has used this much CPU time in total, or the repeats have taken `REPEAT_MS` with their preparation. */
const ENOUGH_SECONDS = 0.3;
const REPEAT_MS = 3000;

/** @type {(row: Row, measure: 'cpu' | 'megabytes') => number} */
export const ratio = ({ usual, large }, measure) => (usual && large ? large[measure] / usual[measure] : 0);

/** @param {Row} row */
export const worstRatio = (row) => Math.max(ratio(row, 'cpu'), ratio(row, 'megabytes'));

/**
 * Returns the last trial, with the mean CPU time of each stage. Some kernels count in steps of 4 ms, so a lowest time could be zero.
 * @param {Case} benchmark
 * @param {() => Trial} newTrial
 */
async function repeated(benchmark, newTrial) {
  const deadline = performance.now() + REPEAT_MS;
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (let runs = 1; ; runs += 1) {
    const trial = newTrial();
    await trial.run(benchmark.run);
    if (!trial.hasFinished) return trial;
    for (const [stage, sample] of trial.samples) {
      const total = (totals.get(stage) ?? 0) + sample.cpu;
      totals.set(stage, total);
      sample.cpu = total / runs;
    }
    if (Math.min(...totals.values()) >= ENOUGH_SECONDS || performance.now() > deadline) return trial;
  }
}

/**
 * @param {Case} benchmark
 * @param {string} title
 * @param {{ seed: number, scale: number }} options
 * @returns {Promise<Row[]>}
 */
async function compareOnce(benchmark, title, { seed, scale }) {
  const percent = benchmark.isExact ? 100 : new Random(seed, `size of ${benchmark.name}`).between(80, 120);
  const n = Math.max(1, Math.round(benchmark.size * scale * percent / 100));
  /** @type {(size: number, limitOf: (stage: string) => number) => Promise<Trial>} */
  const measure = (size, limitOf) => repeated(benchmark, () => new Trial(size, new Random(seed, benchmark.name), limitOf));

  const usual = await measure(n, () => USUAL_LIMIT_SECONDS * Math.max(1, scale));
  /** @param {string} stage */
  const limitOf = (stage) => Math.max(MIN_LIMIT_SECONDS, STOP_RATIO * (usual.samples.get(stage)?.cpu ?? 0));
  const large = usual.hasFinished ? await measure(GROWTH * n, limitOf) : undefined;

  const failure = usual.failure ?? large?.failure;
  const stages = new Set([...usual.samples.keys(), ...failure ? [failure.stage] : []]);
  return Array.from(stages, (stage) => {
    const grown = large?.samples.get(stage);
    return {
      title: stage ? `${title}: ${stage}` : title,
      n,
      usual: usual.samples.get(stage),
      large: grown,
      note: grown ? benchmark.note?.(grown, GROWTH * n) : 'not reached',
      failure: stage === failure?.stage ? failure.message : undefined,
    };
  });
}

/**
 * A machine's speed can halve for a second, so a case with a high ratio runs three times, and each stage's median counts.
 * @type {typeof compareOnce}
 */
export async function compare(...args) {
  /** @param {Row[]} rows */
  const hasFinished = (rows) => rows.every(({ large, failure }) => large && !large.isStopped && !failure);
  const runs = [await compareOnce(...args)];
  if (runs[0].every((row) => worstRatio(row) <= MAX_RATIO)) return runs[0];
  while (runs.length < 3 && runs.every(hasFinished)) runs.push(await compareOnce(...args));
  return runs.find((rows) => !hasFinished(rows))
    ?? runs[0].map((_, stage) => runs.map((rows) => rows[stage]).toSorted((a, b) => worstRatio(a) - worstRatio(b))[1]);
}
