// Finds secrets in text. A result names the setting and the line, and never holds the secret.
import {
  ASSIGNMENTS, CANDIDATE, CREDENTIALS, JAAS, JAAS_USER, LITERAL, NO_SECRET, NO_SECRET_UNLESS_LITERAL, PROMPT, REFERENCE, SAMPLES, SEARCH, SECRET_NAMES,
} from './patterns.js';

/** @typedef {{ line: number, name: string }} Secret Lines are counted from 1. */

/** Marks the start of a value for the patterns. */
const MARK = '‸';
/** How much of a line the patterns see on each side of a value's start. */
const CONTEXT = 2048;
/** Keeps a file that is one long line quick. */
const MAX_IN_LINE = 20;
/** A value up to its closing quote, or to the next word or list item. */
const VALUE = /^(?:\\".*?\\"|"(?:[^"\\]|\\.)*"|'[^']*'|[^\s,]*)/;

/** @type {(patterns: RegExp[], text: string) => boolean} */
const matchesAny = (patterns, text) => patterns.some((pattern) => pattern.test(text));

/**
 * Whether the value that starts at an offset of a line is a secret.
 * @param {string} line
 * @param {number} start
 */
function isSecret(line, start) {
  const marked = line.slice(Math.max(0, start - CONTEXT), start) + MARK + line.slice(start, start + CONTEXT);
  const text = SAMPLES.reduce((rest, sample) => rest.replace(sample, '$1'), marked);
  // Without the start of the line, its quotes are unknown.
  if (start > CONTEXT || matchesAny(LITERAL, text)) return !matchesAny(NO_SECRET, text);
  return !matchesAny([...NO_SECRET, ...NO_SECRET_UNLESS_LITERAL], text.replace(REFERENCE, '$1'));
}

/**
 * The names of the secrets in a line. A match inside a secret's value is left out, because its name is a part of that secret.
 * @param {string} line
 * @returns {string[]}
 */
export function secretNames(line) {
  if (!CANDIDATE.test(line)) return [];
  const text = line.replace(SEARCH, ' ').replaceAll(MARK, '_');
  const matches = (/** @type {RegExp[]} */ patterns) => patterns.flatMap((pattern) => [...text.matchAll(pattern)])
    .map((match) => ({ name: match.groups?.name ?? '', at: match.index + match[0].indexOf(match.groups?.name ?? ''), start: match.index + match[0].length }));
  const assigned = matches(ASSIGNMENTS).filter(({ name }) => matchesAny(SECRET_NAMES, name));
  const all = [...assigned, ...matches(CREDENTIALS), ...matches(JAAS.test(text) ? [JAAS_USER] : [])].sort((a, b) => a.start - b.start);
  const names = [];
  let end = 0;
  for (const { name, at, start } of all) {
    if (at < end || names.length === MAX_IN_LINE || !isSecret(text, start)) continue;
    names.push(name);
    end = start + (VALUE.exec(text.slice(start, start + CONTEXT))?.[0].length ?? 0);
  }
  return names;
}

/**
 * The name of the command that asked for a password, if `answer` is one.
 * @param {string} command
 * @param {string} answer The line that was typed after it.
 */
export function promptName(command, answer) {
  const name = PROMPT.exec(command)?.groups?.name;
  // The answer is literal, as if it were quoted.
  return name && isSecret(`'${answer}`, 1) ? name : undefined;
}

/**
 * @param {string} text
 * @returns {Secret[]}
 */
export function findSecrets(text) {
  if (!CANDIDATE.test(text)) return [];
  return text.split(/\r\n?|\n/).flatMap((line, index) => secretNames(line).map((name) => ({ line: index + 1, name })));
}

/**
 * The ASCII text in a file of any encoding. Without its zero bytes and its byte order mark, UTF-16 reads like UTF-8.
 * @param {Uint8Array} bytes
 */
export const asciiText = (bytes) => new TextDecoder().decode(bytes).replaceAll('\0', '').replace(/^\ufffd+/, '');
