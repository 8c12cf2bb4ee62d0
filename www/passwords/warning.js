// Asks before a link, a report or a download that contains a password leaves the page. Loaded on first use; see `www/boot.js`.
import { h } from '../shared/dom.js';
import { t } from './messages.js';
import { scanDownload, scanShare } from './scan.js';

/** @import { Finding } from './scan.js' */

const MAX_LISTED = 8;

/** @param {Finding} finding */
function describe(finding) {
  switch (finding.place) {
    case 'typed': return t('passwords-typed', { terminal: finding.terminal, line: finding.line });
    case 'file': return t('passwords-file', { path: finding.path, line: finding.line });
    case 'key-store': return t('passwords-key-store', { path: finding.path });
    default: return t(`passwords-${finding.place}`);
  }
}

/**
 * One list item for each place. A file that was saved several times is in a run as often.
 * @param {Finding[]} findings
 */
function list(findings) {
  const distinct = [...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values()];
  const item = (/** @type {Finding} */ finding) => h('li', { style: 'overflow-wrap: anywhere' },
    describe(finding), 'name' in finding && [': ', h('code', {}, finding.name)]);
  const more = distinct.length - MAX_LISTED;
  return h('ul', { style: 'margin-block-end: var(--space-3)' },
    distinct.slice(0, MAX_LISTED).map(item), more > 0 && h('li', {}, t('passwords-more', { count: more })));
}

/**
 * Shows the warning if there are findings, and resolves to whether to go on.
 * @param {Finding[]} findings
 * @param {{ title: string, about: string, accept: string }} words
 * @returns {Promise<boolean>}
 */
function ask(findings, { title, about, accept }) {
  if (findings.length === 0) return Promise.resolve(true);
  const dialog = h('dialog', { class: 'dialog', role: 'alertdialog', 'aria-labelledby': 'passwords-title', 'aria-describedby': 'passwords-about' });
  dialog.append(h('div', { class: 'dialog-body' },
    h('header', { class: 'dialog-head' }, h('h2', { id: 'passwords-title' }, title)),
    h('p', { id: 'passwords-about' }, about),
    list(findings),
    h('p', { class: 'muted' }, t('passwords-advice')),
    h('div', { style: 'display: flex; flex-wrap: wrap; gap: var(--space-2); margin-block-start: var(--space-3)' },
      h('button', { type: 'button', class: 'button is-main', autofocus: true, onclick: () => dialog.close() }, t('passwords-cancel')),
      h('button', { type: 'button', class: 'button is-danger', onclick: () => dialog.close('accept') }, accept))));
  // The page's shortcuts must not act behind the dialog.
  dialog.addEventListener('keydown', (event) => event.stopPropagation());
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'accept');
    });
  });
}

/** @type {WeakMap<object, { accepted: Set<string>, answer: Promise<boolean> }>} What each Share dialog has been told so far. */
const shares = new WeakMap();

/**
 * Resolves to whether a run's link and report may be copied. A dialog calls this after each edit, so the user is asked only about
 * new findings, and after a refusal only with `asksAgain`.
 * @param {object} dialog
 * @param {string} link The part after `#/run/`, or empty if the run has no link.
 * @param {string} message
 * @param {string} report
 * @param {boolean} asksAgain
 */
export function confirmShare(dialog, link, message, report, asksAgain) {
  const { accepted, answer: previous } = shares.get(dialog) ?? { accepted: new Set(), answer: Promise.resolve(true) };
  const answer = previous.catch(() => true).then(async (wasAllowed) => {
    const findings = await scanShare(link, message, report);
    // A second password with the same name and place is new too.
    const sorted = findings.map((finding) => JSON.stringify(finding)).sort();
    const keys = sorted.map((key, index) => `${index - sorted.indexOf(key)} ${key}`);
    if (keys.every((key) => accepted.has(key))) return true;
    const words = { title: t('passwords-link-title'), about: t('passwords-link-about'), accept: t('passwords-link-accept') };
    if (!(wasAllowed || asksAgain) || !await ask(findings, words)) return false;
    for (const key of keys) accepted.add(key);
    return true;
  });
  shares.set(dialog, { accepted, answer });
  return answer;
}

/**
 * Resolves to whether a lesson may be put into a link.
 * @param {string} name
 * @param {string} text
 */
export const confirmLesson = async (name, text) => ask(await scanDownload(name, new Blob([text])), {
  title: t('passwords-lesson-title'), about: t('passwords-lesson-about'), accept: t('passwords-link-accept'),
});

/**
 * Resolves to whether the file may be downloaded.
 * @param {string} name
 * @param {Blob} blob
 */
export const confirmDownload = async (name, blob) => ask(await scanDownload(name, blob), {
  title: t('passwords-download-title'), about: t('passwords-download-about', { name }), accept: t('passwords-download-accept'),
});
