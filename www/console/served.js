// The console as the page of `ottla serve --console`: the HTTP backend, and the server's terminal below the console.
import { h } from '../shared/dom.js';
import { withManualLinks } from '../shared/manual-links.js';
import { createConsole } from './app.js';
import { visible } from './format.js';
import { t } from './messages.js';

/** @import { Exchange, Input, Output } from '../types/native.js' */

const POLL_MS = 200;
const MAX_OUTPUT_CHUNKS = 1000;
/** How often to look whether an interrupted program has ended. */
const INTERRUPT_POLLS = 50;

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

/**
 * @param {string} path
 * @param {string} body
 */
async function post(path, body) {
  const response = await fetch(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body }).catch(() => undefined);
  if (!response) throw new Error(t('server-unreachable'));
  if (!response.ok) throw new Error(t(response.status === 413 ? 'server-too-large' : 'server-error', { status: String(response.status) }));
  return response.text();
}

class Terminal {
  #output = h('pre', { tabindex: 0, role: 'log', 'aria-label': t('terminal-output') });
  #input = h('input', { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', 'aria-label': t('terminal-input'), placeholder: t('terminal-input') });
  #next = 0;
  #isBusy = false;
  /** @type {Promise<unknown>} Exchanges run one after another, so that no output is shown twice. */
  #queue = Promise.resolve();
  node = h('details', { class: 'terminal' }, h('summary', {}, t('terminal')), this.#output, h('form', { onsubmit: (event) => this.#submit(event) },
    this.#input, h('button', { type: 'button', onclick: () => this.#send('interrupt') }, 'Ctrl-C'),
    h('button', { type: 'button', onclick: () => this.#send('end_of_input') }, 'Ctrl-D')));

  async poll() {
    for (;;) {
      if (this.node.open && !document.hidden) await this.#send();
      await sleep(POLL_MS);
    }
  }

  /**
   * Stops the program that is running, if there is one, and types the command.
   * @param {string} command
   */
  async run(command) {
    this.node.open ||= matchMedia('(min-height: 600px) and (min-width: 700px)').matches;
    await this.#exchange();
    if (this.#isBusy) await this.#exchange('interrupt');
    for (let polls = 0; this.#isBusy; polls += 1) {
      if (polls === INTERRUPT_POLLS) throw new Error(t('terminal-busy'));
      await sleep(POLL_MS);
      await this.#exchange();
    }
    for (const line of command.split('\n')) await this.#exchange({ line });
  }

  /** @param {Event} event */
  #submit(event) {
    event.preventDefault();
    this.#send({ line: this.#input.value });
    this.#input.value = '';
  }

  /** @param {Input} [input] */
  #send(input) {
    return this.#exchange(input).catch(() => {}); // The console's own polling reports a lost connection.
  }

  /** @param {Input} [input] */
  #exchange(input) {
    const exchange = async () => {
      /** @type {Exchange} */
      const request = { since: this.#next, input: input ?? null };
      /** @type {Output} */
      const { chunks, next, running } = JSON.parse(await post('./api/terminal', JSON.stringify(request)));
      this.#next = next;
      this.#isBusy = running !== null;
      const output = this.#output;
      const isAtEnd = output.scrollHeight - output.scrollTop - output.clientHeight < 30;
      output.append(...chunks.map(({ text, stream }) => h('span', { class: `is-${stream}` }, withManualLinks(visible(text, '\n\t')))));
      while (output.childElementCount > MAX_OUTPUT_CHUNKS) output.firstElementChild?.remove();
      if (chunks.length > 0 && (isAtEnd || input)) output.scrollTop = output.scrollHeight;
    };
    const done = this.#queue.then(exchange, exchange);
    this.#queue = done;
    return done;
  }
}

function routeInAddress() {
  try {
    return location.hash.slice(2).split('/').map(decodeURIComponent);
  } catch {
    return [];
  }
}

function main() {
  document.title = t('page-title');
  const terminal = new Terminal();
  const app = createConsole({
    query: (request) => post('./api/query', request),
    run: (command) => terminal.run(command),
    canRewind: false,
    hasShortcuts: () => true,
    onNavigate: (route) => history.pushState(null, '', `#/${route.map(encodeURIComponent).join('/')}`),
  }, routeInAddress());
  document.querySelector('main')?.append(h('h1', {}, t('page-title')), h('a', { class: 'diagram', href: 'live' }, t('diagram')), app.node, terminal.node);
  addEventListener('popstate', () => app.open(routeInAddress()));
  app.ready.then(() => app.focus());
  app.start();
  terminal.poll();
}

main();
