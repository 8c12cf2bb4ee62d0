// The page "Write a lesson": a draft in the editor, its preview, and the results of its check.
import { Editor } from '../code/editor.js';
import { confirmLesson } from '../passwords/warning.js';
import { find, findAll, h } from '../shared/dom.js';
import { allowTranslation } from '../shared/translation.js';
import { protectStorage, storageSuffix } from '../storage.js';
import { save } from '../zip.js';
import { Author, download, isCancelled, messageOf } from './author.js';
import { completion } from './completion.js';
import { button, closeButton, row, showDialog } from './dialog.js';
import { deleteDraft, drafts, newDraftId, saveDraft, titleOf } from './drafts.js';
import { pack, readLesson, siteUrl, unpack } from './link.js';
import { t } from './messages.js';
import { preview } from './preview.js';
import { copyable, linkNotes } from './share.js';
import { chooseStart, startFromRun, template } from './starts.js';

/** The pause in typing after which the text is parsed. */
const TYPING_MS = 400;
/** A longer text is no lesson, and would fill the storage. */
const MAX_DRAFT_CHARS = 400_000;
const STYLES = [new URL('../code/code.css', import.meta.url), new URL('./editor.css', import.meta.url)];

const [parser, checker] = [new Author(), new Author()];
const root = find('#editor').attachShadow({ mode: 'open' });
const editor = new Editor(root, { onEdit: edited, onRun: check }, completion);
const [list, picker] = /** @type {[HTMLSelectElement, HTMLInputElement]} */ ([find('#drafts'), find('#picker')]);
/** The open draft. It is not stored until its text is the author's. */
let draft = { id: '', text: '', isUnsaved: false };
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;
/** The text that has passed Check. */
let passed = '';
/** @type {boolean | undefined} Whether the browser will delete the drafts soon. It is asked when there is one to lose. */
let expires;

/**
 * @param {'idle' | 'busy' | 'checking' | 'failed' | 'passed'} state
 * @param {string} headline
 * @param {string[]} [problems] One that starts with its line leads there.
 */
function report(state, headline, problems = []) {
  const located = problems.map((text) => ({ text: text.replace(/\n +/g, '\n'), line: Number(/^line (\d+): /.exec(text)?.[1] ?? 0) }));
  const item = (/** @type {typeof located[number]} */ { text, line }) => h('li', {},
    line > 0 && h('button', { type: 'button', class: 'site-link', onclick: () => editor.focus(line) }, t('line', { line: String(line) })),
    text.replace(/^line \d+: /, ' '));
  find('.write').dataset.state = state;
  find('#headline').textContent = headline;
  find('#problems').replaceChildren(...located.map(item));
  find('#check').textContent = t(state === 'checking' ? 'cancel-check' : 'check');
  editor.mark(located.map(({ line }) => ({ line, kind: 'error', text: '' })));
}

/** @param {number} [changedAt] The preview scrolls to the step at this position of the text. */
async function parse(changedAt) {
  const { text } = draft;
  clearTimeout(timer);
  find('#play').setAttribute('href', siteUrl(`#/own/${await pack(text)}`));
  try {
    find('#preview').replaceChildren(preview(await parser.call('parseLesson', text, false)));
    if (find('.write').dataset.state !== 'checking') report(text === passed ? 'passed' : 'idle', t(text === passed ? 'passed' : 'parsed'));
    const steps = text.slice(0, changedAt ?? 0).match(/^:::step/gm)?.length ?? 0;
    find('#preview').scrollTop = findAll('.preview-step')[steps - 1]?.offsetTop ?? 0;
  } catch (error) {
    if (isCancelled(error)) return;
    report('failed', t('not-parsed'), [messageOf(error)]);
  }
}

async function check() {
  if (find('.write').dataset.state === 'checking') return checker.cancel();
  const { text } = draft;
  report('checking', t('checking'));
  try {
    const findings = await checker.call('checkLesson', text);
    if (findings.length === 0) passed = text;
    report(findings.length > 0 ? 'failed' : 'passed', findings.length > 0 ? t('findings', { count: findings.length }) : t('passed'), findings);
  } catch (error) {
    report(isCancelled(error) ? 'idle' : 'failed', t('check-ended'), isCancelled(error) ? [] : [messageOf(error)]);
  }
}

function store() {
  draft.isUnsaved = draft.text.length > MAX_DRAFT_CHARS || !saveDraft(draft.id, draft.text);
  showSaveState();
  selectOpenDraft();
  if (draft.isUnsaved || expires !== undefined) return;
  expires = false;
  protectStorage().then((isRefused) => {
    expires = isRefused;
    if (expires) showSaveState();
  });
}

function showSaveState() {
  const saved = expires ? t('saved-for-days') : t('saved');
  find('#saved').textContent = draft.isUnsaved ? t('unsaved') : saved;
  find('#saved').classList.toggle('own-problem', draft.isUnsaved || Boolean(expires));
}

/** Makes the address and the list name the draft that is in the editor. */
function selectOpenDraft() {
  if (location.hash !== `#draft/${draft.id}`) history.replaceState(null, '', `#draft/${draft.id}`);
  listDrafts();
}

/** @param {string} text */
function edited(text) {
  let changedAt = 0;
  while (changedAt < text.length && text[changedAt] === draft.text[changedAt]) changedAt += 1;
  draft.text = text;
  checker.cancel();
  store();
  clearTimeout(timer);
  timer = setTimeout(parse, TYPING_MS, changedAt);
}

function listDrafts() {
  const all = drafts();
  if (all.every(({ id }) => id !== draft.id)) all.unshift({ ...draft, saved_ms: 0 });
  list.replaceChildren(...all.map(({ id, text }) => h('option', { value: id, selected: id === draft.id }, titleOf(text))));
}

/**
 * @param {string} id
 * @param {string} text
 * @returns {boolean} False if the author keeps a text that could not be saved.
 */
function show(id, text) {
  if (id !== draft.id && draft.isUnsaved && !confirm(t('discard-unsaved'))) return false;
  if (draft.isUnsaved) find('#saved').textContent = '';
  draft = { id, text, isUnsaved: false };
  checker.cancel();
  editor.show({ name: `${id}.md`, text, isReadOnly: false });
  find('#left-out').hidden = true;
  find('#preview').replaceChildren();
  listDrafts();
  parse();
  return true;
}

/** @type {import('./starts.js').Begin} */
function begin(text, leftOut = []) {
  if (!show(newDraftId(), text)) return;
  store();
  find('#left-out').hidden = leftOut.length === 0;
  find('#left-out ul').replaceChildren(...leftOut.map((reason) => h('li', {}, reason)));
}

async function openAddress() {
  const [kind, argument = ''] = location.hash.slice(1).split('/');
  const all = drafts();
  const latest = all.find(({ id }) => id === argument) ?? all.at(0);
  history.replaceState(null, '', latest ? `#draft/${latest.id}` : '#');
  // The stored text of an unsaved draft is an older one. Before a new draft replaces it, `begin` asks.
  const staysOpen = draft.isUnsaved && (argument === draft.id || latest?.id === draft.id || ['lesson', 'run'].includes(kind));
  try {
    if (staysOpen || !show(latest?.id ?? newDraftId(), latest?.text ?? await template())) selectOpenDraft();
    if (kind === 'lesson') begin(await unpack(argument));
  } catch (error) {
    showDialog(t('cannot-open'), h('p', { role: 'alert' }, messageOf(error)), row(closeButton(t('close'))));
  }
  if (kind === 'run') startFromRun(begin);
}

async function share() {
  const { text } = draft;
  try {
    report('checking', t('preparing'));
    await checker.call('parseLesson', text, true);
    report(text === passed ? 'passed' : 'idle', t(text === passed ? 'passed' : 'parsed'));
  } catch (error) {
    return report(isCancelled(error) ? 'idle' : 'failed', t('not-shared'), isCancelled(error) ? [] : [messageOf(error)]);
  }
  if (!await confirmLesson(fileName(), text)) return;
  const link = await pack(text);
  const url = siteUrl(`#/own/${link}`);
  const { field, copy } = copyable(t('link'), url, t('copy-link'));
  const classUrl = siteUrl(`class.html#edit/${await pack(JSON.stringify({ title: '', lessons: [link] }))}`);
  showDialog(t('share-title'), h('p', {}, t('share-about')), text !== passed && h('p', { class: 'own-problem' }, t('share-unchecked')), field,
    linkNotes(url), row(copy, h('a', { class: 'button', href: classUrl }, t('share-class')), closeButton(t('close'))));
}

const fileName = () => `${titleOf(draft.text).toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join('-') ?? 'lesson'}.md`;

function askToDelete() {
  const remove = () => {
    dialog.close();
    if (drafts().some(({ id }) => id === draft.id)) deleteDraft(draft.id);
    draft.isUnsaved = false;
    find('#saved').textContent = '';
    openAddress();
  };
  const dialog = showDialog(t('delete-title', { title: titleOf(draft.text) }), h('p', {}, t('delete-about')),
    row(closeButton(t('cancel')), button(t('delete'), remove)));
}

/** @param {FileList | null | undefined} files */
async function openFiles(files) {
  for (const file of [...files ?? []]) begin(await readLesson(file));
}

function listen() {
  Object.entries({ check, share, delete: askToDelete, new: () => chooseStart(begin), download: () => save(fileName(), [draft.text]) })
    .forEach(([id, onclick]) => { find(`#${id}`).onclick = onclick; });
  list.onchange = () => { location.hash = `#draft/${list.value}`; };
  picker.onchange = () => openFiles(picker.files).then(() => { picker.value = ''; });
  addEventListener('hashchange', openAddress);
  addEventListener('beforeunload', (event) => draft.isUnsaved && event.preventDefault());
  // Another tab may have the same draft open. Its change becomes one that can be undone here.
  addEventListener('storage', () => {
    const stored = drafts().find(({ id }) => id === draft.id);
    if (stored && stored.text !== draft.text && !draft.isUnsaved) show(stored.id, stored.text);
    else listDrafts();
  });
  const drag = (/** @type {DragEvent} */ event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === 'drop') openFiles(event.dataTransfer.files);
  };
  for (const type of /** @type {const} */ (['dragover', 'drop'])) addEventListener(type, drag, { capture: true });
}

allowTranslation(document);
report('busy', t('loading', { percent: 0 }));
const showProgress = (/** @type {number} */ fraction) => {
  if (find('.write').dataset.state === 'busy') report('busy', t('loading', { percent: Math.floor(fraction * 100) }));
};
download(showProgress).catch(() => {}); // Parsing reports the failure.
Object.assign(globalThis, { ottlaStorageSuffix: await storageSuffix() });
await Promise.all(STYLES.map(({ href }) => new Promise((onload, onerror) => { root.append(h('link', { rel: 'stylesheet', href, onload, onerror })); })));
root.append(editor.node, h('p', { id: 'keys', hidden: true }, find('#editor-keys').textContent));
listen();
await openAddress();
