// Starts the page "Your system", and keeps the address, the form, the runs and the table in step.
import { loadChunks, loadEngine, waitForChunks } from '../engine-loader.js';
import { keep } from '../offline.js';
import { find, findAll, h, patch } from '../shared/dom.js';
import { sentence } from '../shared/manual-links.js';
import { allowTranslation } from '../shared/translation.js';
import { queryOf, readAddress, withChanges, writeAddress } from './address.js';
import { Engines } from './engines.js';
import { Form, assumedNote, assumptions, summary } from './form.js';
import { t } from './messages.js';
import { PasteView } from './paste.js';
import { Comparison, Results, TIMINGS, Trial } from './results.js';
import { table } from './table.js';
import { headline, markdown } from './words.js';

/** @import { Format, Pasted, Plan } from '../types/system.js' */
/** @import { Values } from './address.js' */

const COPIED_MS = 2000;
/** These describe the load, which is the same before and after a change. */
const LOAD = ['producer.rate', 'consumer.work-ms'];

const page = find('.system');
const engines = new Engines(update);
/** @type {Plan | undefined} */
let plan;
/** @type {Plan | undefined} The system before the changes. */
let baseline;
/** @type {number | null | undefined} The open row. Until it is set, the page chooses one. */
let openRow;
/** @type {Format | undefined} */
let pastedFormat;
/** @type {Set<string>} The keys whose values the last paste did not give. */
let assumed = new Set();
/** Changes apply one after the other, because each needs the engine's answer to the one before. */
let pending = Promise.resolve();

/**
 * @template T
 * @param {() => Promise<T>} action
 */
function inTurn(action) {
  const result = pending.then(action);
  pending = result.then(() => {}, () => {});
  return result;
}

/**
 * @param {Values} values
 * @param {Values} [before]
 */
async function describe(values, before) {
  /** @type {[Plan, Plan | undefined]} */
  const [next, earlier] = await Promise.all([engines.call('planSystem', values), before && engines.call('planSystem', before)]);
  // A topic's override stays in the address even if it equals the default, and is then no change.
  const inEffect = (/** @type {Plan} */ each) => queryOf({ ...each.shown, ...each.values });
  const isComparable = earlier?.problems.length === 0 && inEffect(earlier) !== inEffect(next);
  [plan, baseline, openRow] = [next, isComparable ? earlier : undefined, undefined];
  writeAddress(plan.values, baseline?.values);
  form.show(plan, baseline, assumed);
  find('#form-summary').textContent = summary(plan);
  update();
}

/**
 * @param {Values} changes
 * @param {boolean} [isCorrection] Whether the system was like this before too.
 */
const change = (changes, isCorrection = false) => inTurn(() => {
  for (const key of Object.keys(changes)) assumed.delete(key);
  return describe(withChanges(plan?.values ?? {}, changes), withChanges((baseline ?? plan)?.values ?? {}, isCorrection ? changes : {}));
});

/** @param {Values} changes */
function takeFix(changes) {
  change(changes);
  find('#headline').focus();
}

const form = new Form(find('#form'), {
  change: (changes) => change(changes, Object.keys(changes).every((key) => LOAD.includes(key) || assumed.has(key))),
  setAll: (part, text) => inTurn(async () => {
    /** @type {Pasted} */
    const pasted = await engines.call('pasteSettings', plan?.values ?? {}, text, part);
    await describe(pasted.values, (baseline ?? plan)?.values);
    return pasted;
  }),
});

const pasteView = new PasteView({
  read: (text) => inTurn(() => engines.call('pasteSettings', plan?.values ?? {}, text, null)),
  use(pasted) {
    if (pasted.clients.length > 0) pastedFormat = pasted.format;
    assumed = assumptions(pasted);
    showPaste(false);
    inTurn(() => describe(pasted.values));
  },
});

/** @param {boolean} isShown */
function showPaste(isShown, text = '') {
  page.dataset.view = isShown ? 'paste' : 'results';
  pasteView.set(text);
  find(isShown ? '#pasted' : '#headline').focus();
}

/**
 * The row to show first: one that a change has made worse, or else the first with the worst kind of harm.
 * @param {Results} results
 * @param {Comparison} [comparison]
 */
function notableRow(results, comparison) {
  if (!results.isComplete(results.rows, 1) || (comparison && !comparison.isComplete)) return undefined;
  if (results.range(0, 'delay')[1] === Infinity) return 0;
  const worse = comparison?.changes.find(({ isBetter, measure }) => !isBetter && measure !== 'delay')?.row;
  return [...results.rowsWith('lost'), worse, ...results.rowsWith('gone'), ...results.rowsWith('twice')].find((row) => row !== undefined);
}

/** @param {Plan} shown */
function currentView(shown) {
  const resultsOf = (/** @type {Values} */ values) => new Results(engines.outcomes, values, shown.rows.length);
  const results = resultsOf(shown.values);
  const comparison = baseline && new Comparison(resultsOf(baseline.values), results);
  if (openRow === undefined) openRow = notableRow(results, comparison);
  const row = openRow ?? undefined;
  const [reason] = row === undefined ? [] : results.example(row)?.reasons ?? [];
  const hasRemedy = reason && row !== undefined && Object.keys(reason.remedy).length > 0;
  const trial = hasRemedy ? new Trial(results, resultsOf(withChanges(shown.values, reason.remedy)), row, reason) : undefined;
  return { plan: shown, results, comparison, openRow: row, trial, toggle, takeFix };
}

/** @param {number} row */
function toggle(row) {
  openRow = row === openRow ? null : row;
  update();
}

/** @param {Plan} shown */
const problemList = ({ problems }) => problems.map(({ key, text }) => h('p', { class: 'system-problem' }, h('span', {}, sentence(text)),
  key ? h('button', { type: 'button', class: 'site-button', onclick: () => change({ [key]: '' }) }, t('use-default')) : undefined));

function update() {
  if (engines.failure || !plan || plan.problems.length > 0) {
    engines.want([]);
    page.dataset.state = engines.failure ? 'failed' : plan ? 'invalid' : 'loading';
    patch(find('#headline'), t('state', { state: page.dataset.state }));
    patch(find('#table'), engines.failure ? h('p', { class: 'system-problem' }, t('failed-about', { reason: engines.failure })) : plan && problemList(plan));
    return;
  }
  const view = currentView(plan);
  const { results, comparison, trial } = view;
  // The last row takes longest, so it starts early. Otherwise the other workers would wait for it.
  const firstRuns = results.jobs([0, results.rows.length - 1, ...results.rows], 1);
  const jobs = [...firstRuns, ...comparison?.jobs ?? [], ...trial?.jobs ?? [], ...results.jobs(results.rows), ...comparison?.before.jobs(results.rows) ?? []];
  // The first row gets the processor to itself, because it shows whether the system runs at all.
  engines.want(results.isComplete([0], 1) ? jobs : jobs.slice(0, 1));
  const phrases = headline(results, comparison);
  const isDone = jobs.every(({ key }) => engines.outcomes.has(key));
  page.dataset.state = phrases.length === 0 ? 'running' : comparison && !comparison.isComplete ? 'comparing' : isDone ? 'done' : 'refining';
  patch(find('#headline'), phrases.length === 0 ? t('state', { state: 'running' })
    : phrases.flatMap(({ text, tone }) => [h('span', { class: tone && `is-${tone}` }, sentence(text)), ' ']));
  patch(find('#notes'), [...assumed.size > 0 ? [assumedNote(plan, assumed)] : [], ...plan.notes].map((note) => h('p', {}, sentence(note))));
  patch(find('#table'), table(view));
  patch(find('#progress'), t('progress', { state: page.dataset.state, count: TIMINGS }));
  for (const button of findAll('[data-compares]')) button.hidden = !baseline;
}

/**
 * Makes a button copy a text. Where the clipboard is blocked, the text is shown instead.
 * @param {string} selector
 * @param {(shown: Plan) => string | Promise<string>} textOf
 */
function copies(selector, textOf) {
  const button = find(selector);
  const label = button.textContent;
  button.onclick = async () => {
    if (!plan) return;
    const text = await textOf(plan);
    const isCopied = await navigator.clipboard?.writeText(text).then(() => true, () => false);
    const box = find('#copied');
    [box.textContent, box.hidden] = [text, isCopied && selector !== '#copy-changes'];
    box.scrollIntoView({ block: 'nearest' });
    if (!isCopied) return;
    button.textContent = t('copied');
    setTimeout(() => { button.textContent = label; }, COPIED_MS);
  };
}

function followAddress() {
  const { values, baseline: before } = readAddress();
  inTurn(() => describe(values, before));
}

copies('#copy-link', () => location.href);
copies('#copy-table', (shown) => {
  const { results, comparison } = currentView(shown);
  return markdown(shown, results, comparison);
});
copies('#copy-changes', ({ values }) => engines.call('exportChanges', baseline?.values ?? values, values, pastedFormat ?? 'spring_yaml'));
find('#keep').onclick = () => inTurn(() => describe(plan?.values ?? {}));
find('#undo').onclick = () => inTurn(() => describe(baseline?.values ?? {}));
find('#paste').onclick = () => showPaste(true);
find('#cancel').onclick = () => showPaste(false);
find('#form-summary').onclick = () => { find('#form-summary').ariaExpanded = String(page.classList.toggle('shows-form')); };
document.addEventListener('paste', (event) => {
  const text = event.clipboardData?.getData('text/plain');
  if (!text || (event.target instanceof Element && event.target.matches('textarea, input:not([type=radio])'))) return;
  event.preventDefault();
  showPaste(true, text);
});
addEventListener('hashchange', followAddress);
allowTranslation(document);
// An embedding page keeps its frame on the table.
if (parent !== window) for (const link of findAll('a')) link.setAttribute('target', '_blank');
followAddress();
update();
// A chunk's download never gives up, so the page shows its progress and its failures.
loadEngine().then(waitForChunks, () => {});
// After the large files have arrived, so that the service worker does not download them a second time.
loadChunks().then(keep).catch(console.warn);
