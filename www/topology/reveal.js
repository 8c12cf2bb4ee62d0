// What the Streams scenes scroll to.
import { hasChanged, reveal } from '../scene/reveal.js';

/**
 * Scrolls the Java to its first call that is in effect.
 * @param {Element} root
 */
export function revealCalls(root) {
  const source = root.querySelector('.java-source');
  if (!source || !hasChanged(source, `${source.clientWidth} ${source.textContent}`)) return;
  const first = source.querySelector('.is-first-call');
  source.scrollTop = first instanceof HTMLElement ? first.offsetTop : 0;
}

/**
 * Scrolls down to the time axis or the sink topic when it has a new record. A row that the lesson highlights stays in view.
 * @param {HTMLElement} root
 * @param {Element} stage
 */
export function revealNewest(root, stage) {
  const target = root.querySelector('[data-newest]');
  const meant = root.querySelector('.tiers [data-meant]');
  reveal(root, stage, { target, subject: target?.getAttribute('data-newest'), highlight: meant?.closest('.stream-task') ?? meant });
}
