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
/** A run is repeated while all its repeats, with their preparation, have taken less than this. */
const REPEAT_MS = 700;
const MAX_RUNS = 3;

/**
 * Returns the last trial, with the lowest sample of each stage.
 * @param {Case} benchmark
 * @param {() => Trial} newTrial
 */
async function lowest(benchmark, newTrial) {
  const deadline = performance.now() + REPEAT_MS;
  /** @type {Trial | undefined} */
  let previous;
  for (let run = 1; ; run += 1) {
    const trial = newTrial();
    await trial.run(benchmark.run);
    if (!trial.hasFinished) return trial;
    for (const [stage, sample] of previous?.samples ?? []) {
      if (sample.cpu < (trial.samples.get(stage)?.cpu ?? 0)) trial.samples.set(stage, sample);
    }
    if (run === MAX_RUNS || performance.now() > deadline) return trial;
    previous = trial;
  }
}

/**
 * @param {Case} benchmark
 * @param {string} title
 * @param {{ seed: number, scale: number }} options
 * @returns {Promise<Row[]>}
 */
export async function compare(benchmark, title, { seed, scale }) {
  const percent = benchmark.isExact ? 100 : new Random(seed, `size of ${benchmark.name}`).between(80, 120);
  const n = Math.max(1, Math.round(benchmark.size * scale * percent / 100));
  /** @type {(size: number, limitOf: (stage: string) => number) => Promise<Trial>} */
  const measure = (size, limitOf) => lowest(benchmark, () => new Trial(size, new Random(seed, benchmark.name), limitOf));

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
