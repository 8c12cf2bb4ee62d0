// ESLint's recommended rules for the repository's JavaScript. Paths are relative to the repository root, where `npm run lint` runs.
import js from '@eslint/js';
import globals from 'globals';

/** Files that predate the linter, to which only the ban on sleeps applies. Do not add to this list. */
const UNLINTED = [
  'packages/npm/ottla.mjs', 'packages/npm/site.mjs', 'tests/clients/node/suite.mjs', 'tests/e2e/arrival.bench.mjs',
  'tests/e2e/busy.bench.mjs', 'tests/e2e/course.test.mjs', 'tests/e2e/embed.test.mjs', 'tests/e2e/fake.mjs',
  'tests/e2e/first.mjs', 'tests/e2e/kill.bench.mjs', 'tests/e2e/lab.test.mjs', 'tests/e2e/learner.mjs',
  'tests/e2e/lesson-menus.test.mjs', 'tests/e2e/lesson.test.mjs', 'tests/e2e/links.test.mjs',
  'tests/e2e/offline.test.mjs', 'tests/e2e/page.test.mjs', 'tests/e2e/policy.test.mjs',
  'tests/e2e/run.test.mjs', 'tests/e2e/server.mjs', 'tests/e2e/site.mjs',
  'tests/e2e/stage.test.mjs', 'tests/e2e/steps.test.mjs', 'tests/e2e/storage.test.mjs', 'tests/e2e/story.test.mjs',
  'tests/e2e/tabs.test.mjs', 'tests/e2e/terminal.mjs', 'tests/e2e/time.test.mjs', 'tests/e2e/tokens.test.mjs',
  'tests/e2e/typing.test.mjs', 'tests/e2e/ui.test.mjs', 'tests/e2e/watch.test.mjs', 'tests/e2e/why.test.mjs',
  'tests/e2e/window.test.mjs', 'tests/e2e/xray.test.mjs', 'tests/install/install.test.mjs', 'www/able.js',
  'www/boot.js', 'www/framed.js', 'www/lab.js', 'www/offline.js', 'www/program.js', 'www/sw.js', 'www/texts.js',
  'www/worker.js',
];

/** A test that sleeps fails on a busy machine, and wastes time on any other. */
const SLEEPS = [
  'MemberExpression[property.name=waitForTimeout]',
  'CallExpression[arguments.length>1]:matches([callee.name=setTimeout], [callee.property.name=setTimeout])',
  ':matches(ImportDeclaration, ImportExpression)[source.value=/^(node:)?timers/]',
].map((selector) => ({ selector, message: 'Do not sleep. Wait with applied(), idle(), saved() or retry(), or call advance().' }));

export default [
  { ignores: ['**/target/', 'dist/', 'www/code/codemirror.js', 'www/search/libraries.js'] },
  { ...js.configs.recommended, ignores: UNLINTED },
  // Benchmarks sample over a duration.
  { files: ['tests/e2e/**'], ignores: ['**/*.bench.mjs', 'tests/e2e/retry.mjs'], rules: { 'no-restricted-syntax': ['error', ...SLEEPS] } },
  { files: ['www/**', 'src/**'], languageOptions: { globals: globals.browser } },
  { files: ['packages/npm/**', 'tests/**', 'tools/**'], languageOptions: { globals: globals.nodeBuiltin } },
  // End-to-end tests and benchmarks contain functions that run in the page.
  { files: ['tests/bench/**', 'tests/e2e/**'], languageOptions: { globals: globals.browser } },
];
