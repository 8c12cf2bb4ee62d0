// Which line the editor scrolls to. It has room for half a program, so the rest would go unnoticed.

/**
 * The line that a lesson's step is about: the first `TODO` if the step mentions one, or else the last quotation that only one line has.
 * @param {string} text
 * @param {string[]} quotations The code in the step's text. `poll()` stands for a call with any arguments.
 * @returns {number | undefined}
 */
export function quotedLine(text, quotations) {
  const lines = text.split('\n');
  const having = (/** @type {string} */ quotation) => lines.flatMap((line, index) => (line.includes(quotation.replace(/\(\)$/, '(')) ? [index + 1] : []));
  const [todo] = quotations.includes('TODO') ? having('TODO') : [];
  return todo ?? quotations.map(having).filter((found) => found.length === 1).at(-1)?.[0];
}

/**
 * The first line of `after` that differs from `before`, or 0 if none does.
 * @param {string} before
 * @param {string} after
 */
export function firstChangedLine(before, after) {
  const lines = before.split('\n');
  return after.split('\n').findIndex((line, index) => line !== lines[index]) + 1;
}
