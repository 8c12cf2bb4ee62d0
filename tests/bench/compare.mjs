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
 * A stage of a case, or its failure.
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
 * Returns the lowest sample of each stage.
 * @param {Case} benchmark
 * @param {() => Trial} newTrial
 */
async function lowest(benchmark, newTrial) {
  /** @type {Map<string, Sample>} */
  const best = new Map();
  const deadline = performance.now() + REPEAT_MS;
  for (let run = 0; run < MAX_RUNS && performance.now() < deadline; run += 1) {
    const trial = newTrial();
    await trial.run(benchmark.run);
    for (const [stage, sample] of trial.samples) {
      if (sample.cpu < (best.get(stage)?.cpu ?? Infinity)) best.set(stage, sample);
    }
  }
  return best;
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
  /** @type {(size: number, limitOf: (stage: string) => number) => Promise<Map<string, Sample>>} */
  const measure = (size, limitOf) => lowest(benchmark, () => new Trial(size, new Random(seed, benchmark.name), limitOf));

  let usual;
  let large;
  try {
    const samples = usual = await measure(n, () => USUAL_LIMIT_SECONDS * Math.max(1, scale));
    if (!usual.values().some(({ isStopped }) => isStopped)) {
      large = await measure(GROWTH * n, (stage) => Math.max(MIN_LIMIT_SECONDS, STOP_RATIO * (samples.get(stage)?.cpu ?? 0)));
    }
  } catch (error) {
    const failure = `with ${usual ? GROWTH * n : n}: ${error instanceof Error ? error.message : error}`;
    return [{ title, n, usual: usual?.get(''), failure }];
  }
  return [...usual].map(([stage, sample]) => {
    const grown = large?.get(stage);
    const note = grown && !grown.isStopped ? benchmark.note?.(grown, GROWTH * n) : undefined;
    return { title: stage ? `${title}: ${stage}` : title, n, usual: sample, large: grown, note };
  });
}
