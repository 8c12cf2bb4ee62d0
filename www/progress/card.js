// The prediction card of the review page. It shares its styles with the card in a lesson.
import { find, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { inlineCode } from './context.js';

/** @param {HTMLElement[]} items */
const shuffled = (items) => items.map((item) => ({ item, key: Math.random() })).sort((a, b) => a.key - b.key).map(({ item }) => item);

/**
 * @param {string} text
 * @param {number} index
 */
function choice(text, index) {
  const input = h('input', { type: 'radio', name: 'answer', value: String(index), required: '' });
  return h('label', {}, input, h('span', {}, ...inlineCode(text)));
}

/**
 * @param {HTMLElement[]} choices
 * @param {number} chosen
 * @param {number} correct
 */
function markChoices(choices, chosen, correct) {
  for (const [index, label] of choices.entries()) {
    find('input', label).setAttribute('disabled', '');
    label.classList.add(index === correct ? 'is-right' : index === chosen ? 'is-wrong' : 'is-other');
    const mark = index === correct ? 'review-the-answer' : index === chosen && 'review-your-answer';
    if (mark) label.append(h('span', { class: 'choice-mark' }, message(mark)));
  }
}

/**
 * @param {string} label
 * @param {() => void} onClick
 */
export function button(label, onClick, style = 'is-primary') {
  const node = h('button', { class: `site-button ${style}`, type: 'button' }, message(label));
  node.addEventListener('click', onClick);
  return node;
}

/**
 * @param {import('./context.js').Prediction} prediction
 * @param {{ lessonUrl: string, isLast: boolean, onAnswer: (isRight: boolean) => void, onNext: () => void }} options
 */
export function predictionCard({ question, answers, correct, because }, { lessonUrl, isLast, onAnswer, onNext }) {
  const choices = answers.map(choice);
  const legend = h('legend', {}, ...inlineCode(question));
  const submit = h('button', { class: 'site-button is-primary' }, message('review-submit'));
  const link = h('a', { class: 'site-link', href: lessonUrl }, message('review-lesson'));
  const actions = h('div', { class: 'review-actions' }, submit, button('review-skip', onNext, 'is-quiet'), link);
  const card = h('form', { class: 'site-card review-card' }, h('fieldset', { class: 'answers' }, legend, ...shuffled(choices)), actions);
  card.addEventListener('submit', (event) => {
    event.preventDefault();
    const chosen = Number(find(':checked', card).getAttribute('value'));
    const isRight = chosen === correct;
    onAnswer(isRight);
    markChoices(choices, chosen, correct);
    const explanation = h(
      'div',
      { class: 'review-explanation', tabindex: '-1' },
      h('p', {}, h('strong', {}, message(isRight ? 'review-right' : 'review-wrong')), ' ', ...inlineCode(because)),
      h('small', {}, message(isRight ? 'review-removed' : 'review-remains')),
    );
    actions.before(explanation);
    actions.replaceChildren(button(isLast ? 'review-finish' : 'review-next', onNext), link);
    explanation.focus();
    actions.scrollIntoView({ block: 'nearest' });
  });
  return card;
}
