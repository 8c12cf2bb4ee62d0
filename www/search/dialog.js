// Shows search results in the dialog of `messages/en/pages/search.html`, and handles its keys.
import { find, findAll, h } from '../shared/dom.js';
import { message } from '../shared/message.js';
import { phrase } from './language.js';
import { Search } from './search.js';

/** @typedef {(word: string) => boolean} Matcher */

/** The address of the main page, which is empty on that page itself. */
const APP = document.documentElement.dataset.app ?? '';
/** How many characters of a long passage are shown before its first match. */
const CONTEXT_LENGTH = 60;
/** @type {Matcher} */
const NO_MATCH = () => false;

/** @type {Promise<Search> | undefined} */
let loading;

/** Loads the index once. After a failure, the next call tries again. */
function loadSearch() {
  loading ??= fetch(new URL('./index.json', import.meta.url))
    .then(async (response) => new Search(await response.json()))
    .catch((error) => {
      loading = undefined;
      throw error;
    });
  return loading;
}

/**
 * A text with the query's words marked. `isExcerpt` drops the beginning of a text whose first match is far in.
 * @param {string} text
 * @param {Matcher} isMatch
 */
function highlighted(text, isMatch, isExcerpt = false) {
  const parts = text.replaceAll('`', '').split(/([\p{L}\p{N}]+)/u);
  const first = Math.max(0, parts.findIndex(isMatch));
  let start = 0;
  while (isExcerpt && parts.slice(start, first).join('').length > CONTEXT_LENGTH * (start > 0 ? 1 : 2)) start += 1;
  // A separator between two matches is marked too, so that `linger.ms` is one mark.
  const isMarked = (/** @type {number} */ at) => isMatch(parts[at] ?? '')
    || (parts[at]?.length === 1 && isMatch(parts[at - 1] ?? '') && isMatch(parts[at + 1] ?? ''));
  const nodes = parts.map((part, at) => (isMarked(at) ? h('mark', {}, part) : part));
  return start > 0 ? ['… ', ...nodes.slice(start)] : nodes;
}

/**
 * A text in which each span between backticks is a `code` element.
 * @param {string} text
 */
const withCode = (text) => text.split('`').map((part, index) => (index % 2 === 1 ? h('code', {}, part) : part));

/**
 * The definition of a term or the explanation of an error.
 * @param {NonNullable<import('./search.js').Results['answer']>} answer
 * @param {string} query
 */
function answerNodes(answer, query) {
  const title = h('p', {}, h('lessons' in answer ? 'code' : 'strong', {}, ('sample' in answer && answer.title) || answer.name));
  if ('code' in answer && answer.code !== undefined) {
    title.append(h('small', {}, message(answer.retriable ? 'search-error-retriable' : 'search-error-code', { code: answer.code })));
  }
  if ('sample' in answer) {
    const pasted = Object.values(answer.clients).flat().filter((form) => phrase(query).includes(phrase(form)));
    title.append(...[...pasted, ...answer.also].map((form) => h('small', {}, form)));
  }
  const fix = 'fix' in answer ? [h('p', {}, h('strong', {}, message('search-error-fix')), ' ', ...withCode(answer.fix))] : [];
  return [title, h('p', {}, ...withCode(answer.says)), ...fix];
}

/**
 * What the results do not answer: a subject that the course lacks, a corrected typo, or words that were not found.
 * @param {import('./search.js').Results} results
 */
function noticeNodes({ uncovered, corrected, unknown = [] }) {
  const nodes = [];
  if (corrected) nodes.push(message('search-corrected', { query: corrected }));
  if (unknown.length > 0) nodes.push(message('search-unknown', { words: unknown.join(', ') }));
  const lines = nodes.map((node) => h('p', {}, node));
  if (!uncovered) return lines;
  const title = h('strong', {}, message('search-uncovered', { subject: uncovered.name }));
  return [...lines, h('p', {}, title), h('p', {}, ...withCode(uncovered.says))];
}

/**
 * @param {import('./pages.js').Hit} hit
 * @param {string} id
 * @param {Matcher} isMatch
 */
function optionNode({ route, title, label, text, sample, lesson, foundIn }, id, isMatch) {
  // Beside a line of terminal output, only that line is about the query.
  const marked = sample ? NO_MATCH : isMatch;
  const heading = h('strong', {}, ...label ? [message(label)] : highlighted(title, marked));
  const option = h('a', { id, href: APP + route, role: 'option', tabindex: '-1' }, heading);
  const details = lesson?.kind === 'challenge' ? 'search-challenge-details' : 'search-lesson-details';
  if (lesson) option.append(h('small', {}, message(details, { chapter: lesson.chapter, minutes: lesson.minutes })));
  if (foundIn) option.append(h('small', {}, message('search-in-lesson', { title: foundIn.title })));
  if (text) option.append(h('span', {}, ...highlighted(text, marked, true)));
  if (sample) option.append(h('samp', { translate: 'no' }, ...highlighted(sample, isMatch)));
  return option;
}

/**
 * @param {import('./search.js').Group} group
 * @param {Matcher} isMatch
 */
const groupNode = ({ kind, hits }, isMatch) => h(
  'div',
  { role: 'group', 'aria-labelledby': `search-${kind}` },
  h('p', { id: `search-${kind}`, role: 'presentation' }, message(`search-group-${kind}`)),
  ...hits.map((hit, index) => optionNode(hit, `search-${kind}-${index}`, kind === 'related' ? NO_MATCH : isMatch)),
);

/**
 * Makes the dialog search as the visitor types.
 * @param {HTMLDialogElement} dialog
 */
export function connect(dialog) {
  const input = /** @type {HTMLInputElement} */ (find('input', dialog));
  const [answer, status, list] = [find('.search-answer', dialog), find('.search-status', dialog), find('[role=listbox]', dialog)];
  const options = () => findAll('[role=option]', list);
  let selected = 0;

  /** @param {number} index */
  function select(index) {
    const all = options();
    selected = (index + all.length) % Math.max(1, all.length);
    all.forEach((option, at) => option.setAttribute('aria-selected', String(at === selected)));
    input.setAttribute('aria-activedescendant', all[selected]?.id ?? '');
    if (selected === 0) find('.search-body', dialog).scrollTop = 0;
    else all[selected]?.scrollIntoView({ block: 'nearest' });
  }

  /** @param {Search} search */
  function show(search) {
    const query = input.value.trim();
    const results = search.find(query);
    const isMatch = search.matcher(query);
    find('.search-notice', dialog).replaceChildren(...noticeNodes(results));
    answer.replaceChildren(...results.answer ? answerNodes(results.answer, query) : []);
    list.replaceChildren(...results.groups.map((group) => groupNode(group, isMatch)));
    const count = options().length;
    list.hidden = count === 0;
    input.setAttribute('aria-expanded', String(count > 0));
    const isAnswered = count > 0 || results.uncovered !== undefined;
    status.classList.toggle('sr', isAnswered);
    status.replaceChildren(message(isAnswered ? 'search-count' : query ? 'search-none' : 'search-hint', { count, query }));
    select(0);
  }

  const refresh = () => loadSearch().then(show, () => status.replaceChildren(message('search-failed')));
  let shown = refresh();
  status.replaceChildren(message('search-loading'));
  input.addEventListener('input', () => { shown = refresh(); });
  input.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    if (event.key === 'ArrowDown') select(selected + 1);
    else if (event.key === 'ArrowUp') select(selected - 1);
    else if (event.key === 'Enter') shown.then(() => dialog.open && options()[selected]?.click());
    else return;
    event.preventDefault();
  });
}
