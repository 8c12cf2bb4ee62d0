// Normalises text for search, so that case, punctuation and English word endings do not matter.

/**
 * A text prepared for matching. Both forms have a space before and after each word.
 * @typedef {{ words: string, stems: string }} Field
 */

/** @param {string} text */
export const words = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/**
 * Removes a common ending: "rebalancing", "rebalanced" and "rebalances" all become "rebalanc".
 * @param {string} word
 */
export const stem = (word) => word
  .replace(/(..)ie[sd]$/, '$1y')
  .replace(/(..[^s])s$/, '$1')
  .replace(/(...)(?:ing|ed|e)$/, '$1')
  .replace(/(..)(.)\2$/, '$1$2');

/** @type {Map<string, Field>} Every keystroke compares the query with the same texts. */
const fields = new Map();

/**
 * @param {string} text
 * @returns {Field}
 */
export function field(text) {
  let prepared = fields.get(text);
  if (!prepared) {
    const all = words(text);
    prepared = { words: ` ${all.join(' ')} `, stems: ` ${all.map(stem).join(' ')} ` };
    fields.set(text, prepared);
  }
  return prepared;
}

/** How much a match counts if the query's last word is only the beginning of a word. */
const PREFIX_WEIGHT = 0.6;

/**
 * How well a phrase matches: 0 for not at all, 1 for one occurrence, and slowly more for more occurrences.
 * @param {Field} text
 * @param {Field} phrase
 */
export function match(text, phrase) {
  const whole = text.stems.split(phrase.stems).length - 1;
  if (whole > 0) return Math.log2(1 + whole);
  return text.words.includes(phrase.words.trimEnd()) ? PREFIX_WEIGHT : 0;
}
