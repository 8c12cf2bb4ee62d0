// What the Code view says about a file's program: the highlighted lines and the status in the footer.
import { t } from './messages.js';

/**
 * @typedef {import('./types.js').Mark} Mark
 * @typedef {import('../types/worker.js').State} State
 * @typedef {{ marks: Mark[], text: string, kind?: Mark['kind'] }} Status
 */

/**
 * A virtual time as the timeline shows it, with milliseconds.
 * @param {number} microseconds
 */
export const formatTime = (microseconds) => new Date(microseconds / 1000).toISOString().slice(11, 23);

/**
 * The status of the programs that run a file. Lines are highlighted only if the editor has the text that runs.
 * @param {State} state
 * @param {string} path
 * @returns {Status}
 */
export function programStatus(state, path) {
  const programs = state.programs.filter((program) => program.path === path);
  const calls = programs.flatMap(({ is_current, blocked }) => (is_current && blocked) || []);
  if (calls.length > 0) {
    // While time runs, the line changes many times a second, and a text below it would make the code jump.
    const marks = calls.map((call) => ({ line: call.line, kind: /** @type {const} */ ('blocked'), text: state.is_paused ? describe(call, state) : '' }));
    const lines = [...new Set(calls.map(({ line }) => line))].sort((a, b) => a - b);
    return { marks, kind: 'blocked', text: t('code-blocked', { count: lines.length, lines: lines.join(', ') }) };
  }
  if (programs.length > 0) return { marks: [], text: t(programs.some(({ is_current }) => is_current) ? 'code-running' : 'code-running-earlier') };
  const exit = state.exits.find((exit) => exit.path === path);
  if (!exit) return { marks: [], text: '' };
  if (exit.error?.startsWith('KeyboardInterrupt')) return { marks: [], text: t('code-interrupted') };
  if (!exit.line) return { marks: [], text: t('code-exited', { code: exit.code }) };
  const text = t('code-error', { line: String(exit.line) });
  return { marks: [{ line: exit.line, kind: 'error', text: exit.error ?? text }], kind: 'error', text };
}

/**
 * @param {{ call: string, since_us: number }} blocked
 * @param {State} state
 */
function describe({ call, since_us }, state) {
  const ms = (state.now_us - since_us) / 1000;
  const duration = ms < 1000 ? t('code-milliseconds', { count: Math.round(ms) }) : t('code-seconds', { count: ms / 1000 });
  return t(ms < 1 ? 'code-blocked-in' : 'code-blocked-for', { call: `${call}()`, duration });
}

/**
 * The lines of a file that the failing run's explanation refers to. The line of the fault is last.
 * @param {import('../types/view.js').FailingRun} failure
 * @param {string} path
 * @returns {Mark[]}
 */
export function failureMarks({ notes, place }, path) {
  const isFault = (/** @type {{ line: number }} */ { line }) => place?.file === path && place.line === line;
  const own = notes.filter(({ file }) => file === path).sort((a, b) => Number(isFault(a)) - Number(isFault(b)));
  // Two runs of one line can have the same note.
  const distinct = own.filter((note, index) => own.findIndex(({ line, text }) => line === note.line && text === note.text) === index);
  return distinct.map((note) => ({ line: note.line, text: note.text, kind: isFault(note) ? 'error' : 'note' }));
}
