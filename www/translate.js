// Formats the messages of the console and the Code view. `src/support/catalog` compiles each view's Fluent catalogue into its `messages.js`.

/**
 * @typedef {{ name: string, language: string, variants: [key: string, Pattern][], fallback: Pattern }} Selector
 * @typedef {(string | { name: string } | Selector)[]} Pattern
 * @typedef {Record<string, string | number>} Values
 */

/**
 * The arguments after a message's id: a value for each of its variables, if it has any.
 * @template {string} Name
 * @typedef {[Name] extends [never] ? [values?: Values] : [values: Record<Name, string | number> & Values]} Arguments
 */

/**
 * Returns a message with its variables filled in. Numbers get thousands separators, so pass ids and offsets as strings.
 * An unknown id makes `Id` the union of all ids. That case needs no values, so that tsc reports the id itself.
 * @template {Record<string, string>} Variables
 * @typedef {<Id extends keyof Variables>(id: Id, ...values: Arguments<keyof Variables extends Id ? never : Variables[Id]>) => string} Translate
 */

/** @type {Record<string, Intl.PluralRules>} */
const pluralRules = {};

/**
 * The first variant whose key is the value or its plural category.
 * @param {Selector} selector
 * @param {string | number} value
 */
function select({ language, variants, fallback }, value) {
  pluralRules[language] ??= new Intl.PluralRules(language);
  const category = pluralRules[language].select(Number(value));
  return variants.find(([key]) => key === String(value) || key === category)?.[1] ?? fallback;
}

/**
 * Creates the `t` function of a catalogue.
 * @param {string} language
 * @param {Record<string, Pattern>} messages
 * @returns {(id: string, values?: Values) => string}
 */
export function translator(language, messages) {
  const numbers = new Intl.NumberFormat(language, { maximumFractionDigits: 1 });
  /** @type {(pattern: Pattern, values: Values) => string} */
  const format = (pattern, values) => pattern.map((part) => {
    if (typeof part === 'string') return part;
    const value = values[part.name];
    if ('variants' in part) return format(select(part, value), values);
    return typeof value === 'number' ? numbers.format(value) : value;
  }).join('');
  return (id, values = {}) => format(messages[id], values);
}
