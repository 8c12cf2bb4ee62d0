// Starts the live page of `ottla serve`: the window's program without an engine. See `src/site/ui/src/view/live`.
import { fetchHalf, start } from './program.js';
import { allowTranslation } from './shared/translation.js';

/** A server that is suspended accepts a connection and never responds. */
const TIMEOUT_MS = 15_000;

/**
 * Sends a request, once the page is visible.
 * @param {string} path
 * @param {string} body
 * @returns {Promise<string>}
 */
async function post(path, body) {
  while (document.hidden) await new Promise((resolve) => { document.addEventListener('visibilitychange', resolve, { once: true }); });
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(path, { method: 'POST', headers, body, signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response.text();
}

allowTranslation(document);
Object.assign(globalThis, { ottlaPost: post });
fetchHalf('window').then(start).catch((error) => {
  console.error(error);
  for (const notice of document.querySelectorAll('.live-blank p')) notice.toggleAttribute('hidden');
});
