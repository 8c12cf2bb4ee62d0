// @ts-check
// The program behind `cargo xtask bench`, which builds the site and the binary first. It needs Linux, for `/proc`.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { APPLICATION_SCRIPTS } from './application-scripts.mjs';
import { COMMAND_CASES } from './command-cases.mjs';
import { compare } from './compare.mjs';
import { KAFKA_SCRIPTS } from './kafka-scripts.mjs';
import { closeBrowser, openPageShell } from './page.mjs';
import { PAGE_CASES } from './page-cases.mjs';
import { formatRow, formatTable } from './report.mjs';
import { scriptCases } from './script.mjs';
import { SERVE_CASES } from './serve-cases.mjs';
import { openSh } from './sh.mjs';
import { SHELL_SCRIPTS } from './shell-scripts.mjs';

const SCRIPTS = [...SHELL_SCRIPTS, ...KAFKA_SCRIPTS, ...APPLICATION_SCRIPTS];
const CASES = [
  ...scriptCases(SCRIPTS, 'sh', openSh),
  ...SERVE_CASES,
  ...COMMAND_CASES,
  ...scriptCases(SCRIPTS, 'page', openPageShell),
  ...PAGE_CASES,
];

const { values: options, positionals: filters } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(1, 1e9)) },
    scale: { type: 'string', default: '1' },
    list: { type: 'boolean' },
  },
});

/** @param {string} message */
function refuse(message) {
  console.error(message);
  process.exit(2);
}

/** @param {import('./compare.mjs').Case} benchmark */
const titleOf = ({ via, name }) => `${via}/${name}`;

/**
 * A filter is an interface, or a part of a title such as `sh/jq-update`.
 * @param {import('./compare.mjs').Case} benchmark
 * @param {string} filter
 */
function matches(benchmark, filter) {
  return CASES.some(({ via }) => via === filter) ? benchmark.via === filter : titleOf(benchmark).includes(filter);
}

const [seed, scale] = [Number(options.seed), Number(options.scale)];
if (!Number.isSafeInteger(seed) || seed < 0) refuse('--seed must be a whole number.');
if (!Number.isFinite(scale) || scale <= 0) refuse('--scale must be a number above 0.');
const unknown = filters.find((filter) => !CASES.some((benchmark) => matches(benchmark, filter)));
if (unknown) refuse(`No case matches "${unknown}". --list prints the cases.`);
const selected = CASES.filter((benchmark) => filters.length === 0 || filters.some((filter) => matches(benchmark, filter)));

if (options.list) {
  console.log(selected.map(titleOf).join('\n'));
} else {
  const started = performance.now();
  console.error(`Running ${selected.length} cases with --seed ${seed}`);
  const rows = [];
  for (const benchmark of selected) {
    const measured = await compare(benchmark, titleOf(benchmark), { seed, scale });
    for (const row of measured) console.error(formatRow(row));
    rows.push(...measured);
  }
  await closeBrowser();
  const minutes = (performance.now() - started) / 60_000;
  console.log(`\n${formatTable(rows)}\n--seed ${seed} --scale ${scale} took ${minutes.toFixed(1)} minutes.`);
  process.exitCode = rows.some(({ failure }) => failure) ? 1 : 0;
}
