// Scrolls to what has changed. Between changes, the user's scroll position stays.

/** @type {WeakMap<Element, string>} */
const revealed = new WeakMap();

/**
 * Whether a container has to show something other than at the last call.
 * @param {Element} container
 * @param {string} subject
 */
function hasChanged(container, subject) {
  const previous = revealed.get(container);
  revealed.set(container, subject);
  return previous !== subject;
}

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
  const newest = root.querySelector('[data-newest]');
  if (!hasChanged(root, `${stage.clientHeight} ${newest?.getAttribute('data-newest')}`) || !newest) return;
  const { top, bottom } = stage.getBoundingClientRect();
  const highlight = root.querySelector('.tiers [data-meant]')?.getBoundingClientRect().top ?? Infinity;
  stage.scrollTop += Math.max(0, Math.min(Math.ceil(newest.getBoundingClientRect().bottom - bottom), highlight - top - root.offsetTop));
}
