// `<ottla-experiment data-lesson data-part>` draws one part of a lesson's experiment: `text`, `goal` or `result`. The parts of a lesson share
// one session. In a lesson, the tab remembers the values; on the experiment's own page, which has `data-own-page`, the address does.
import { define } from '../scene/element.js';
import { h, patch } from '../shared/dom.js';
import { storageKey } from '../shared/stored.js';
import { headOf } from '../texts.js';
import { goal, text } from './controls.js';
import { t } from './messages.js';
import { result } from './result.js';
import { Session } from './session.js';

/** Browsers limit how often a page may replace its address. */
const ADDRESS_DELAY_MS = 300;

const isOwnPage = 'ownPage' in document.documentElement.dataset;
/** @type {Map<string, Promise<Session>>} */
const sessions = new Map();

/** @param {Session} session */
function followAddress(session) {
  const read = () => { session.query = location.hash.slice(1); };
  read();
  addEventListener('hashchange', read);
  let written = session.query;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  session.addEventListener('change', () => {
    if (session.query === written) return;
    written = session.query;
    clearTimeout(timer);
    timer = setTimeout(() => history.replaceState(null, '', `#${written}`), ADDRESS_DELAY_MS);
  });
}

/** @param {Session} session */
function followTab(session) {
  const key = storageKey(`ottla-experiment/${session.head.id}`);
  let query = '';
  try {
    query = sessionStorage.getItem(key) ?? '';
    sessionStorage.setItem(key, query);
    session.addEventListener('change', () => sessionStorage.setItem(key, session.query));
  } catch {
    // Browsers often block storage in an embedded lab. The values then last as long as the page.
  }
  session.query = query;
}

/** @param {string} lesson */
function sessionOf(lesson) {
  const session = sessions.get(lesson) ?? headOf(lesson).then((head) => {
    const created = new Session(head);
    (isOwnPage ? followAddress : followTab)(created);
    return created;
  });
  sessions.set(lesson, session);
  session.catch(() => sessions.delete(lesson));
  return session;
}

class ExperimentElement extends HTMLElement {
  /** @type {AbortController | undefined} */
  #connection;

  async connectedCallback() {
    const { signal } = this.#connection = new AbortController();
    const session = await sessionOf(this.dataset.lesson ?? '').catch(console.warn);
    if (!session) {
      if (this.dataset.part === 'text') patch(this, h('p', { role: 'alert' }, t('load-failed')));
      return;
    }
    // The worker holds a cluster, so it lives only as long as the result is shown.
    const stop = () => this.dataset.part === 'result' && session.results.stop();
    if (signal.aborted) {
      stop();
      return;
    }
    signal.addEventListener('abort', stop);
    session.addEventListener('change', () => this.#draw(session), { signal });
    session.run();
  }

  disconnectedCallback() {
    this.#connection?.abort();
  }

  /** @param {Session} session */
  #draw(session) {
    const { part } = this.dataset;
    patch(this, part === 'result' ? result(session, isOwnPage) : (part === 'goal' ? goal : text)(session));
    this.toggleAttribute('data-pending', session.isPending);
    // `patch` sets attributes, which an input ignores once it has been used.
    for (const input of this.querySelectorAll('input')) {
      if (input.type === 'radio') input.checked = input.dataset.checked === 'true';
      else if (input.value !== input.dataset.value) input.value = input.dataset.value ?? '';
    }
  }
}

export const ready = define('ottla-experiment', ExperimentElement, [new URL('./experiment.css', import.meta.url), new URL('./figure.css', import.meta.url)]);
