// The progress and the result of Test under faults.
import { h, patch } from '../shared/dom.js';
import { withManualLinks } from '../shared/manual-links.js';
import { button } from './controls.js';
import { t } from './messages.js';
import { formatTime } from './status.js';

/**
 * @typedef {import('../types/view.js').FailingRun} FailingRun
 * @typedef {import('./types.js').Outcome} Outcome
 * @typedef {import('../types/worker.js').State} State
 * @typedef {{ cancel: () => void, close: () => void, openRun: () => void, goTo: (file: string, line: number) => void }} Actions
 */

/** With more runs than this, the cells are smaller. */
const MAX_LARGE_CELLS = 250;

/** @param {Outcome[]} outcomes */
const countFailed = (outcomes) => outcomes.filter((outcome) => outcome !== null).length;

/** The panel that replaces the diagram. */
export class ReportPanel {
  node = h('section', { class: 'report', 'aria-label': t('code-results'), tabindex: 0, hidden: true });
  #actions;
  /** What is displayed, as JSON. */
  #shown = '';

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
  }

  /** @param {State} state */
  render({ progress, report, is_report_current: isCurrent }) {
    const json = JSON.stringify([progress, report, isCurrent]);
    if (json === this.#shown) return;
    this.#shown = json;
    const end = progress ? button(t('code-cancel'), this.#actions.cancel) : button(t('code-close'), this.#actions.close, { class: 'is-quiet' });
    const title = h('div', { class: 'report-title' }, h('p', {}, t('code-test')), end);
    if (progress) {
      const { runs, outcomes, is_shrinking: isShrinking } = progress;
      const headline = isShrinking ? t('code-shrinking') : t('code-progress', { done: outcomes.length, runs });
      const bar = h('progress', { max: runs, value: outcomes.length, 'aria-label': t('code-test') });
      patch(this.node, h('div', {}, title, h('h3', {}, headline), bar), grid(runs, outcomes, []));
    } else if (report) {
      const { runs, outcomes, headline, description, remarks, failure } = report;
      const heading = h('h3', { class: failure || countFailed(outcomes) > 0 ? 'is-bad' : 'is-good' }, headline);
      patch(this.node,
        h('div', {}, title, heading, h('p', { class: 'muted' }, description), !isCurrent && h('p', { class: 'outdated' }, t('code-outdated'))),
        grid(runs, outcomes, remarks, failure?.seed),
        failure && this.#failure(failure, isCurrent));
    }
  }

  /**
   * @param {FailingRun} failure
   * @param {boolean} isCurrent
   */
  #failure({ summary, explanation, output, at_us: atUs, place, notes }, isCurrent) {
    const [time, places] = [formatTime(atUs), isCurrent ? [...notes, ...place ? [place] : []] : []];
    return h('div', { class: 'failure' },
      h('div', { class: 'failure-title' }, h('h4', {}, t('code-smallest')), h('small', {}, summary)),
      h('ol', {}, explanation.map((sentence) => h('li', {}, this.#sentence(sentence, places)))),
      output && h('pre', {}, withManualLinks(output)),
      h('div', { class: 'failure-open' },
        button(t('code-open-run'), this.#actions.openRun, { class: 'is-main', icon: 'rewind' }),
        h('small', {}, place ? t('code-rewinds-to-line', { time, line: String(place.line) }) : t('code-rewinds-to', { time }))));
  }

  /**
   * A sentence in which calls are set as code, and each mention of a known line is a button.
   * @param {string} sentence
   * @param {{ file: string, line: number }[]} places
   */
  #sentence(sentence, places) {
    return sentence.split(/(\bline \d+|`[^`]+`|[\w.]+\(\))/).map((part, index) => {
      if (index % 2 === 0) return part;
      if (!part.startsWith('line ')) return h('code', {}, part.replaceAll('`', ''));
      const candidates = places.filter(({ line }) => part === `line ${line}`);
      const place = candidates.find(({ file }) => sentence.includes(file)) ?? candidates[0];
      return place ? h('button', { type: 'button', class: 'link', onclick: () => this.#actions.goTo(place.file, place.line) }, part) : part;
    });
  }
}

/**
 * One cell per seed, and the totals.
 * @param {number} runs
 * @param {Outcome[]} outcomes
 * @param {string[]} remarks
 * @param {number} [selected] The seed of the smallest failing run.
 */
function grid(runs, outcomes, remarks, selected) {
  const failed = countFailed(outcomes);
  const passed = outcomes.length - failed;
  const cells = Array.from({ length: runs }, (_, index) => {
    if (index >= outcomes.length) return h('i');
    const outcome = outcomes[index] === null ? 'passed' : 'failed';
    return h('i', { class: `is-${outcome}${index + 1 === selected ? ' is-selected' : ''}`, title: t(`code-run-${outcome}`, { seed: index + 1 }) });
  });
  return h('div', {},
    h('div', { class: runs > MAX_LARGE_CELLS ? 'runs is-dense' : 'runs', 'aria-hidden': 'true' }, cells),
    h('ul', { class: 'totals' },
      h('li', {}, h('i', { class: 'is-passed' }), t('code-passed', { count: passed })),
      h('li', {}, h('i', { class: 'is-failed', 'aria-hidden': 'true' }), t('code-failed', { count: failed })),
      remarks.map((remark) => h('li', {}, remark))));
}
