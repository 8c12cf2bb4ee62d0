// Checks what a learner can see without scrolling.

/**
 * Runs in the page.
 * @param {boolean} isThorough Whether to check the action and all text too, and not only the marked subject.
 * @returns {{ subjects: string[], faults: string[], notes: string[] }}
 */
function inspect(isThorough) {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const ancestors = (element) => (element ? [element, ...ancestors(element.parentElement)] : []);
  const isNarrow = innerWidth < 1100;
  const isInSight = (element) => {
    const whole = element.getBoundingClientRect();
    const clipping = ancestors(element.parentElement).filter((around) => getComputedStyle(around).overflow !== 'visible');
    const frames = [new DOMRect(0, 0, innerWidth, innerHeight), ...clipping.map((around) => around.getBoundingClientRect())];
    const length = (from, to) => Math.max(0, Math.min(whole[to], ...frames.map((frame) => frame[to])) - Math.max(whole[from], ...frames.map((frame) => frame[from])));
    // On a phone, a subject that is taller than the diagram may fill it with its beginning.
    const height = isNarrow ? Math.min(whole.height, ...frames.map((frame) => frame.height)) : whole.height;
    return length('left', 'right') * length('top', 'bottom') >= 0.9 * whole.width * height;
  };
  const marked = shown('.stage [data-meant]');
  // A phone has no room for a lost record and for the count of all losses, so one of them is enough.
  const isShownElsewhere = (element) => isNarrow && marked.some((other) => other.dataset.meant === element.dataset.meant && isInSight(other));
  const subjects = marked.filter((element) => !isInSight(element) && !isShownElsewhere(element)).map((element) => element.dataset.meant);
  const [faults, notes] = [[], []];
  if (!isThorough) return { subjects, faults, notes };

  const words = (node) => JSON.stringify(node.textContent.trim().replace(/\s+/g, ' ').slice(0, 50));
  for (const action of shown('#dock-button, #answers label, .dock-task, #dock-blank')) {
    if (!isInSight(action)) faults.push(`The action ${words(action)} is hidden.`);
  }
  faults.push(...subjects.map((place) => `The marked subject ${place} is hidden.`));
  for (const part of shown('.stage :is(.message, .timer), .moment-caption')) {
    if (!isInSight(part)) (isNarrow ? notes : faults).push(`The moment's ${words(part)} is hidden.`);
  }
  for (const sentence of shown('.sentence.is-marked')) {
    const place = sentence.dataset.look;
    const isDrawn = place?.startsWith('output:') ? shown('.terminal-row.is-quoted mark').some(isInSight) : marked.length > 0;
    // The console and the results of a test replace the diagram on purpose.
    const isReplaced = shown('.stage').length === 0 && (shown('.screen-code').length === 0 || document.querySelector('[data-report]'));
    if (!isDrawn && !isReplaced) faults.push(`The marked subject ${place} is not drawn.`);
    if (!isInSight(sentence) && !isNarrow) faults.push(`The sentence ${words(sentence)} is hidden.`);
  }

  // An ellipsis says that there is more, and a scroll bar leads to it. Anything else that cuts text hides it.
  const cuts = (text) => {
    const range = document.createRange();
    range.selectNodeContents(text);
    const area = range.getBoundingClientRect();
    for (const around of ancestors(text.parentElement)) {
      const [style, frame] = [getComputedStyle(around), around.getBoundingClientRect()];
      if (style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none' || /auto|scroll/.test(style.overflow)) return false;
      // Text in a box of one pixel is meant for screen readers.
      if (frame.width <= 1 && style.display !== 'contents') return false;
      const isBox = style.overflow !== 'visible' || around.matches('.record, .program, button');
      const isWider = area.left < frame.left - 2 || area.right > frame.right + 2;
      const isTaller = style.overflow !== 'visible' && (area.top < frame.top - 4 || area.bottom > frame.bottom + 4);
      if (isBox && area.width > 0 && (isWider || isTaller)) return true;
      if (style.position === 'absolute') return false;
    }
    return false;
  };
  const texts = document.createTreeWalker(document.querySelector('main') ?? document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const isRead = text.data.trim() && text.parentElement.checkVisibility({ visibilityProperty: true }) && !text.parentElement.closest('.sr, .terminal, [aria-hidden=true]');
    if (isRead && cuts(text)) faults.push(`The text ${words(text)} is clipped.`);
  }
  for (const [name, selector] of [['text', '.lesson-scroll'], ['dock', '.dock-body'], ['diagram', '.stage']]) {
    for (const pane of shown(selector)) {
      if (pane.scrollHeight > pane.clientHeight + 12) notes.push(`The ${name} scrolls by ${pane.scrollHeight - pane.clientHeight} pixels.`);
      if (pane.scrollWidth > pane.clientWidth + 2) (isNarrow ? notes : faults).push(`The ${name} is cut off at its side.`);
    }
  }
  return { subjects, faults: [...new Set(faults)], notes };
}

/**
 * The marked places that are outside the window, or outside a pane that scrolls.
 * @param {import('playwright-core').Page} page
 */
export const hiddenSubjects = async (page) => (await page.evaluate(inspect, false)).subjects;

/**
 * What is wrong with the screen, and which of its panes have to be scrolled.
 * @param {import('playwright-core').Page} page
 */
export const inspectScreen = (page) => page.evaluate(inspect, true);
