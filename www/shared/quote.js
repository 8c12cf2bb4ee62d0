// Quotes text for bash, so that names and values stay text in a command, and a command stays on one line.

/** Binary data is text in which each byte from 0x80 on is a lone surrogate, which no decoded UTF-8 contains. */
export const RAW_BYTE = /[\udc80-\udcff]/u;
export const RAW_BYTE_BASE = 0xdc00;

const SPECIAL = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/u;
/** @type {Record<string, string>} */
const ESCAPES = { '\n': '\\n', '\t': '\\t', '\r': '\\r', '\\': '\\\\', "'": "\\'" };

/** @param {string} character */
function escape(character) {
  if (character in ESCAPES) return ESCAPES[character];
  if (!SPECIAL.test(character)) return character;
  const code = character.charCodeAt(0);
  return code < 0x80 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`;
}

/**
 * One shell word. No word can contain NUL or a raw byte; see `printf`.
 * @param {string | number} value
 */
export function quote(value) {
  const text = String(value);
  if (/^[\w.,:=@%+/-]+$/.test(text)) return text;
  return SPECIAL.test(text) ? `$'${Array.from(text, escape).join('')}'` : `'${text.replaceAll("'", "'\\''")}'`;
}

/**
 * A long option of Kafka's tools. They would take a separate value that starts with a hyphen for another option.
 * @param {string} name
 * @param {string | number} value
 */
export const option = (name, value) => `--${name}${/^-\D|^-$/.test(String(value)) ? '=' : ' '}${quote(value)}`;

/**
 * A command that prints a text. With `counter`, each `{n}` prints the shell variable `n`.
 * @param {string} text
 * @param {boolean} counter
 * @returns {string[]}
 */
export function printf(text, counter) {
  const isLine = text.endsWith('\n');
  let content = isLine ? text.slice(0, -1) : text;
  const isBinary = content.includes('\0') || RAW_BYTE.test(content);
  /** @param {string} byte */
  const octal = (byte) => `\\0${(byte.charCodeAt(0) % 0x100).toString(8).padStart(3, '0')}`;
  if (isBinary) content = content.replaceAll('\\', '\\\\').replace(/[\0\udc80-\udcff]/gu, octal);
  const pieces = counter ? content.split('{n}') : [content];
  const word = pieces.map((piece) => piece && quote(piece)).join('"$n"') || "''";
  return [`printf '%${isBinary ? 'b' : 's'}${isLine ? '\\n' : ''}'`, word];
}
