// What the Code view asks of the lab. `src/site/worker/src/engine/code/query.rs` answers the queries.
import { queryWorker } from '../query.js';
import { quote } from '../shared/quote.js';

/** A worker that crashed never responds. */
const TIMEOUT_MS = 5_000;

/**
 * @param {import('../types/worker.js').Query} request
 * @returns {Promise<any>} The response; `{ error: 'timeout' }` if there was none.
 */
export async function query(request) {
  const response = await queryWorker('code', JSON.stringify(request), TIMEOUT_MS);
  return response === undefined ? { error: 'timeout' } : JSON.parse(response);
}

/** @param {string} path */
export const isRunnable = (path) => /\.(py|sh)$/.test(path);

/**
 * Types the command that runs a file into an idle terminal.
 * @param {string} path
 * @param {boolean} isAtHome
 */
export function run(path, isAtHome) {
  const directory = isAtHome && !path.startsWith('-') ? '' : '~/';
  const detail = `${path.endsWith('.sh') ? 'bash' : 'python3'} ${directory}${quote(path)}`;
  dispatchEvent(new CustomEvent('ottla-console-run', { detail }));
}

/**
 * Sends Ctrl-C to a program's terminal, or kills the program if `isForced` is set or it runs in the background.
 * @param {import('../types/worker.js').Program} program
 * @param {boolean} isForced
 */
export function stop({ terminal, pid }, isForced) {
  const input = isForced || terminal === null ? { kill_client: { pid } } : { interrupt: { terminal } };
  dispatchEvent(new CustomEvent('ottla-lab-input', { detail: JSON.stringify(input) }));
}

/** Asks the page to close the Code view. */
export function closeView() {
  dispatchEvent(new CustomEvent('ottla-code-close', { detail: '' }));
}
