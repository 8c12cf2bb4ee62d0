// Starts the page "Check a Compose file", and keeps its result in step with the editor.
import { loadChunks } from '../engine-loader.js';
import { showFailure } from '../failure.js';
import { keep } from '../offline.js';
import { find, h } from '../shared/dom.js';
import { sentence } from '../shared/manual-links.js';
import { advice, imageWarning, notes, skipped } from './advice.js';
import { attemptTable } from './attempts.js';
import { Checker } from './checker.js';
import { diagram } from './diagram.js';
import { EXAMPLE } from './example.js';
import { FilePane, notify } from './file-pane.js';
import { marksOf } from './marks.js';
import { t } from './messages.js';
import { sign } from './parts.js';
import { loadDraft, offerToLab, saveDraft, withdrawFromLab } from './saved.js';

/** @import { ComposeReport } from '../types/compose.js' */
/** @import { Checked, Files, Outcome } from './checker.js' */

/** @type {Record<ComposeReport['verdict'], import('./parts.js').Status>} */
const SIGNS = { works: 'passed', fails: 'failed', invalid: 'failed', depends_on_machine: 'unsure', out_of_scope: 'unsure' };

const [page, headline, findings, runButton] = ['.compose', '#headline', '#findings', '#run'].map((selector) => find(selector));
const draft = loadDraft();
let lastFix = draft.fix;
/** @type {{ files: Files, outcome: Outcome } | undefined} The result that is shown, which may be of an earlier text. */
let shown;

const pane = new FilePane(draft.files, { onEdit: update, onRun: run });
const checker = new Checker({ onOutcome: show, onDownloaded: update });

/** @param {Files} files */
const fixOf = ({ compose }) => (lastFix?.after === compose ? lastFix : undefined);

/** @param {Files | undefined} files */
const isCurrent = (files) => files?.compose === pane.files.compose && files.env === pane.files.env;

/**
 * Runs another text. The button that asked for it disappears, so the focus goes to the result.
 * @param {string} compose
 */
function runInstead(compose) {
  pane.replace({ compose });
  headline.focus({ preventScroll: true });
}

/** @type {import('./advice.js').Actions} */
const actions = {
  apply({ text, changes, services }) {
    lastFix = { before: pane.files.compose, after: text, lines: changes.flatMap(({ new_line }) => new_line ?? []), services };
    runInstead(text);
  },
  undo: ({ before }) => runInstead(before),
  openLab(files, version) {
    if (offerToLab(files, version)) location.assign('./#/sandbox');
    else notify(t('open-lab-failed'));
  },
  goToLine: (line) => pane.focus(line),
  notify,
};

function run() {
  if (pane.files.compose.trim()) checker.check(pane.files);
  update();
}

/**
 * @param {Files} files
 * @param {Outcome} outcome
 */
function show(files, outcome) {
  shown = { files, outcome };
  const hadFocus = findings.contains(document.activeElement);
  findings.replaceChildren(h('div', {}, 'report' in outcome ? reportParts(outcome, files) : failureCard(outcome)));
  update();
  if (hadFocus) headline.focus({ preventScroll: true });
  find('.compose-result').scrollTo(0, 0);
}

/**
 * @param {Checked} checked
 * @param {Files} files
 */
const reportParts = ({ report, labFiles }, files) => [
  imageWarning(report, actions),
  notes(report, actions),
  report.containers.length > 0 && diagram(report),
  advice(report, labFiles, fixOf(files), actions),
  report.attempts.length > 0 && attemptTable(report.attempts),
  skipped(report.skipped),
];

/** @param {Exclude<Outcome, { report: unknown }>} outcome */
const failureCard = ({ failure, reason }) => h('div', { class: 'site-card compose-advice' },
  h('p', {}, t(failure === 'crash' ? 'crashed-about' : 'download-failed-about')), h('pre', {}, reason),
  h('div', { class: 'compose-actions' }, h('button', { type: 'button', class: 'site-button is-primary', onclick: run }, t('retry'))));

/** @returns {{ state: string, text: string, status?: import('./parts.js').Status }} */
function describe() {
  if (!pane.files.compose.trim()) return { state: 'empty', text: '' };
  if (isCurrent(checker.pending)) {
    return checker.isDownloaded ? { state: 'running', text: t('running'), status: 'open' } : { state: 'downloading', text: t('downloading'), status: 'open' };
  }
  if (!shown) return { state: 'typing', text: '' };
  if (!isCurrent(shown.files)) return { state: 'stale', text: t('stale'), status: 'open' };
  const { outcome } = shown;
  if ('report' in outcome) {
    const { verdict, headline: text, warning } = outcome.report;
    return { state: verdict, text, status: (warning || outcome.report.has_untested_address) && verdict === 'works' ? 'unsure' : SIGNS[verdict] };
  }
  return { state: 'error', text: t(outcome.failure === 'crash' ? 'crashed' : 'download-failed'), status: 'unsure' };
}

function update() {
  saveDraft({ files: pane.files, fix: fixOf(pane.files) });
  const { state, text, status } = describe();
  if (state === 'empty') {
    shown = undefined;
    findings.replaceChildren();
  }
  // A screen reader announces every replacement.
  if (page.dataset.state !== state || headline.textContent !== text.replaceAll('`', '')) {
    headline.replaceChildren(...status ? [sign(status), h('span', {}, sentence(text))] : []);
  }
  page.dataset.state = state;
  const result = shown && isCurrent(shown.files) ? shown : undefined;
  findings.classList.toggle('is-stale', status === 'open');
  for (const button of findings.querySelectorAll('button')) button.disabled = status === 'open';
  pane.mark(result && 'report' in result.outcome ? marksOf(result.outcome.report, result.files.compose, fixOf(result.files)) : []);
  runButton.hidden = state === 'empty';
  runButton.classList.toggle('is-primary', state === 'stale' || state === 'typing');
  find('span', runButton).textContent = t(shown ? 'run-again' : 'run');
}

runButton.onclick = run;
find('#example').onclick = () => runInstead(EXAMPLE);
addEventListener('pageshow', withdrawFromLab);
withdrawFromLab();
pane.ready.then(() => {
  // On a phone, the keyboard would cover the page.
  if (!pane.files.compose && matchMedia('(hover: hover)').matches) pane.focus();
  run();
}, () => showFailure('page', 'the editor’s styles could not be loaded'));
// After the large files have arrived, so that the service worker does not download them a second time.
loadChunks().then(keep).catch(console.warn);
