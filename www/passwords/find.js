// Finds secrets in text. A result names the setting and the line, and never holds the secret.
import { ASSIGNMENTS, CANDIDATE, CREDENTIALS, NO_SECRET, SEARCH, SECRET_NAME } from './patterns.js';

/** @typedef {{ line: number, name: string }} Secret Lines are counted from 1. */

/**
 * The name of the first secret in a line. A later match could be a part of that secret's value.
 * @param {string} line
 * @returns {string | undefined}
 */
export function secretName(line) {
  if (!CANDIDATE.test(line)) return undefined;
  const text = line.replace(SEARCH, ' ');
  const matches = (/** @type {RegExp[]} */ patterns) => patterns.flatMap((pattern) => [...text.matchAll(pattern)])
    .map(({ index, groups }) => ({ index, name: groups?.name ?? '', value: groups?.value }));
  return [...matches(ASSIGNMENTS).filter(({ name }) => SECRET_NAME.test(name)), ...matches(CREDENTIALS)]
    .filter(({ value }) => value === undefined || !NO_SECRET.test(value))
    .sort((a, b) => a.index - b.index)[0]?.name;
}

/**
 * @param {string} text
 * @returns {Secret[]}
 */
export function findSecrets(text) {
  if (!CANDIDATE.test(text)) return [];
  return text.split(/\r\n?|\n/).flatMap((line, index) => {
    const name = secretName(line);
    return name ? [{ line: index + 1, name }] : [];
  });
}

/**
 * The ASCII text in a file of any encoding. Without its zero bytes and its byte order mark, UTF-16 reads like UTF-8.
 * @param {Uint8Array} bytes
 */
export const asciiText = (bytes) => new TextDecoder().decode(bytes).replaceAll('\0', '').replace(/^\ufffd+/, '');
