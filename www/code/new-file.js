// The form that asks for the name of a new file.
import { h } from '../shared/dom.js';
import { t } from './messages.js';

/** @import { Problem } from './types.js' */
import { button } from './controls.js';

/** A new file starts as a program that runs. */
export const TEMPLATE = `from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": "localhost:9092"})
producer.produce("greetings", key="ada", value="hello")
producer.flush()
`;

/** The form. It is hidden until `open`. */
export class NewFileForm {
  #input = h('input', { type: 'text', required: true, autocapitalize: 'off', autocomplete: 'off', spellcheck: 'false' });
  #error = h('p', { role: 'alert' });
  node = h('form', { class: 'new-file', hidden: true });

  /**
   * @param {(path: string) => Promise<Problem | null>} create Returns why the file was not created, if it was not.
   * @param {() => void} onCancel
   */
  constructor(create, onCancel) {
    const cancel = () => {
      this.node.hidden = true;
      onCancel();
    };
    this.node.append(h('label', {}, t('code-file-name'), this.#input), h('button', { class: 'button is-main' }, t('code-create')), button(t('code-cancel'), cancel), this.#error);
    this.node.addEventListener('keydown', (event) => {
      event.stopPropagation();
      if (event.key === 'Escape') cancel();
    });
    this.node.addEventListener('submit', async (event) => {
      event.preventDefault();
      const name = this.#input.value.trim();
      const error = /^[^\p{Control}]+$/u.test(name) ? await create(name.endsWith('.py') ? name : `${name}.py`) : 'invalid_name';
      this.#error.textContent = error && describeProblem(error);
      this.node.hidden = !error;
    });
  }

  /** @param {string} suggestion */
  open(suggestion) {
    [this.node.hidden, this.#input.value, this.#error.textContent] = [false, suggestion, ''];
    this.#input.focus();
    this.#input.select();
  }
}

/**
 * The message for a reason from the worker, such as `too_large`.
 * @param {Problem} problem
 * @param {number} [maxBytes]
 */
export const describeProblem = (problem, maxBytes = 0) => t(`code-problem-${problem}`, { limit: Math.floor(maxBytes / 1000) });
