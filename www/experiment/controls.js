// The parts of an experiment in the lesson's column: its text, handles and sentence, and its goal.
import { h } from '../shared/dom.js';
import { t } from './messages.js';
import { eye, rich } from './text.js';

/** @import { Session } from './session.js' */

/** A handle with more values is a slider. */
const MAX_SEGMENTS = 4;

/**
 * A slider over the values of a handle. `data-value` holds its position, which the element applies after each draw.
 * @param {Session} session
 * @param {number} index
 */
export function slider(session, index) {
  const { label, values } = session.experiment.handle[index];
  const chosen = session.choice[index];
  return h('input', {
    type: 'range', min: 0, max: values.length - 1, 'data-value': chosen, 'aria-label': label.replaceAll('`', ''), 'aria-valuetext': values[chosen],
    oninput: (event) => session.choose(index, Number(event.target.value)),
  });
}

/**
 * @param {Session} session
 * @param {number} index
 */
function handle(session, index) {
  const { name, label, note, values } = session.experiment.handle[index];
  const chosen = session.choice[index];
  const title = h('span', { id: `handle-${name}` }, h('b', {}, rich(session.head, label)), note && h('small', {}, rich(session.head, note)));
  if (values.length > MAX_SEGMENTS) {
    return h('div', { class: 'handle', 'data-handle': name }, title, h('b', { class: 'handle-reading', 'aria-hidden': 'true' }, values[chosen]), slider(session, index));
  }
  const segment = (/** @type {string} */ value, /** @type {number} */ at) => h('label', {},
    h('input', { type: 'radio', name, 'data-checked': String(at === chosen), oninput: () => session.choose(index, at) }), value);
  return h('div', { class: 'handle', 'data-handle': name }, title,
    h('div', { translate: 'no', class: 'handle-segments', role: 'radiogroup', 'aria-labelledby': title.id }, values.map(segment)));
}

/** @param {Session} session */
export function text(session) {
  const { head, experiment, shown, ignored } = session;
  const [, sentence] = shown?.sentences[0] ?? [];
  return [
    h('p', { class: 'prose' }, rich(head, experiment.text)),
    h('div', { class: 'handles' }, experiment.handle.map(({ in_figure }, index) => !in_figure && handle(session, index))),
    h('div', { role: 'status' },
      ignored.length > 0 && h('p', { class: 'advice' }, t('ignored', { values: ignored.join(', ').slice(0, 80) })),
      sentence && h('div', { class: 'sentence is-marked' }, eye(), h('div', { class: 'prose' }, rich(head, sentence)))),
  ];
}

/** @param {Session} session */
export function goal({ head, experiment, meetsGoal }) {
  return experiment.goal && h('p', { class: `experiment-goal${meetsGoal ? ' is-met' : ''}`, role: 'status' },
    h('i', { 'aria-hidden': 'true' }, meetsGoal && '✓'),
    h('span', {}, rich(head, t(meetsGoal ? 'goal-met' : 'goal', { goal: experiment.goal.text }))));
}
