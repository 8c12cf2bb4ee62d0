// @ts-check
// The shell and its text tools. Every seed gives the tools at least 100,000 lines in the large run.
import { jsonLines } from './script.mjs';

const LINES = 12_500;
const SUM = "awk '{ n += $1 } END { print n }'";

/** @type {import('./script.mjs').Script[]} */
export const SHELL_SCRIPTS = [
  {
    name: 'text-tools',
    size: LINES,
    steps: (input) => [
      `${jsonLines(input)} > f`,
      { name: 'sort', time: 'sort -t: -k3 f | wc -l' },
      { name: 'uniq', time: `cut -d, -f2 f | sort | uniq -c | ${SUM}` },
      { name: 'sed', time: `sed -E 's/${input.word}([0-9]+)/\\1-new/' f > g`, check: 'grep -c -- -new g' },
      { name: 'grep', time: `grep -cE '"[a-z]+[0-9]+","v":[0-9]+' f` },
      "sed '0~100d' f > g",
      { name: 'diff', time: "{ diff f g; true; } | grep -c '^<'", prints: Math.floor(input.n / 100) },
      { name: 'xargs', time: 'tr -d \'"\' < f | xargs -n 50 echo | wc -w' },
      { name: 'awk', time: "awk -F, '{ count[$2]++ } END { for (k in count) n += count[k]; print n }' f" },
    ],
  },
  {
    name: 'awk-pipe',
    size: 20_000,
    steps: ({ n, word, keys }) => [{ time: `seq ${n} | awk '{ print "${word}" $1 % ${keys} ":" $1 }' | wc -l` }],
  },
  {
    name: 'awk-concatenate',
    size: LINES,
    steps: (input) => [
      `${jsonLines(input)} > f`,
      { time: "awk '{ s = s $0 } END { print length(s) }' f > g", check: 'echo $(($(wc -c < f) - $(cat g)))' },
    ],
  },
  {
    name: 'grep-patterns',
    size: LINES,
    steps: (input) => [
      `${jsonLines(input)} > f && sed -n '0~10p' f | cut -d, -f1,2 > p`,
      { time: 'grep -cFf p f', prints: Math.floor(input.n / 10) },
    ],
  },
  {
    name: 'jq-update',
    size: 2000,
    steps: ({ n, seed }) => [{ time: `seq ${seed} ${seed + n - 1} | jq -s 'map({v: .}) | .[].v |= . + 1 | length'` }],
  },
  {
    name: 'jq-queries',
    size: LINES,
    steps: (input) => [
      `${jsonLines(input)} > f`,
      { name: 'select', time: "jq -c 'select(.v >= 0)' f | wc -l" },
      { name: 'group_by', time: "jq -s 'group_by(.k) | map({k: .[0].k, n: length}) | map(.n) | add' f" },
      { name: 'INDEX', time: "jq -s 'INDEX(.id) | length' f" },
      { name: 'reduce', time: "jq -n 'reduce inputs as $row ({}; .[$row.k] += 1) | add' f" },
    ],
  },
  {
    name: 'shell-variables',
    size: 2000,
    steps: ({ n, word }) => [
      { name: 'string', time: `s=; for i in $(seq ${n}); do s+="${word}$i "; done; echo $s | wc -w` },
      { name: 'map', time: `declare -A m; for ((i = 0; i < ${n}; i++)); do m[${word}$i]=$i; done; echo \${#m[@]}` },
      { name: 'array', time: `a=(); for i in $(seq ${n}); do a+=(${word}$i); done; echo \${#a[@]}` },
    ],
  },
  {
    name: 'append-to-file',
    size: 5000,
    steps: (input) => [
      `${jsonLines(input)} > f`,
      { time: 'while read -r line; do echo "$line" >> g; done < f', check: 'cmp f g && wc -l < g' },
    ],
  },
  {
    name: 'files',
    size: 1500,
    steps: ({ n, word }) => [
      { time: `mkdir d; for i in $(seq ${n}); do echo $i > d/${word}$i; done; cp -r d e && rm -r d && cat e/* | wc -l` },
    ],
  },
  { name: 'terminal-output', size: 20_000, steps: ({ n, word }) => [{ time: `seq -f '${word} %.0f' ${n}`, prints: `${word} ${n}` }] },
];
