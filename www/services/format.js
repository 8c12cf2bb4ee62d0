// Small pieces that several scenes use.
import { h } from '../shared/dom.js';

/** @import { Snapshot } from '../scene/types.js' */
/** @import { Child, Context, Drawing } from './types.js' */

/** Below this width in CSS pixels, a step's figure has its layout for a phone. */
const NARROW_WIDTH = 640;

/**
 * The drawing of a lesson's step, which has no toolbar and no totals.
 * @param {Context} cx
 * @param {(isNarrow: boolean) => Child} draw
 * @returns {Drawing}
 */
export function stepFigure({ width }, draw) {
  const isNarrow = width < NARROW_WIDTH;
  return { processes: undefined, content: h('div', { class: `step-figure ${isNarrow ? 'is-narrow is-stacked' : ''}` }, draw(isNarrow)), summary: undefined };
}

/**
 * The first bytes in hexadecimal, with an ellipsis if the value is longer.
 * @param {number[]} bytes
 * @param {number} max
 * @param {number} length The size of the whole value.
 */
export function hex(bytes, max, length = bytes.length) {
  const shown = bytes.slice(0, max).map((byte) => byte.toString(16).padStart(2, '0'));
  return [...shown, ...(length > shown.length ? ['…'] : [])].join(' ');
}

/**
 * The bytes as text, unless they are not UTF-8 or have control characters. The last character may be incomplete.
 * @param {number[]} bytes
 */
export function printable(bytes) {
  const text = new TextDecoder().decode(Uint8Array.from(bytes), { stream: true });
  return /(?!\s)[\p{Cc}\ufffd]/u.test(text) ? undefined : text;
}

/**
 * A `data-place` value. A name with white space cannot be a place, and must not add another one.
 * @param {...(string | false | null | undefined)} names
 */
export const places = (...names) => names.filter((name) => name && !/\s/.test(name)).join(' ') || undefined;

/** @param {{ command: string }} process */
export const toolOf = ({ command }) => command.split(/\s/)[0].replace(/^.*\/|\.sh$/g, '');

/**
 * A Python program's file, or else the tool.
 * @param {{ command: string }} process
 */
export const programOf = (process) => process.command.match(/[^\s/]+\.py\b/)?.[0] ?? toolOf(process).replace(/^kafka-/, '');

/**
 * A user's text on one line. Its tooltip has the rest.
 * @param {string} text
 */
export const name = (text) => h('code', { class: 'one-line', title: text }, text);

/**
 * Lets a class name or a constant break between its words.
 * @param {string} text
 */
export const byWord = (text) => text.split(/(?=[A-Z][a-z]|[$_])/).map((word) => [word, h('wbr')]);

/**
 * A message with an element in place of its variable.
 * @param {(placeholder: string) => string} message
 * @param {Node} node
 * @returns {Child}
 */
export function around(message, node) {
  const [before, after] = message('\0').split('\0');
  return [before, node, after];
}

/**
 * @param {string} label
 * @param {() => void} onclick
 */
export const quietButton = (label, onclick) => h('button', { type: 'button', class: 'button is-quiet', onclick }, label);

/**
 * An icon that repeats the text beside it.
 * @param {'good' | 'bad' | 'neutral'} tone
 */
export const verdict = (tone) => h('span', { class: `outcome-icon is-${tone}`, 'aria-hidden': 'true' });

/**
 * The number of offsets in the logs of these topics.
 * @param {Snapshot} snapshot
 * @param {string[]} topics
 */
export const recordCount = ({ logs }, topics) =>
  logs.filter((log) => topics.includes(log.topic)).reduce((sum, log) => sum + log.end_offset - log.start_offset, 0);

/**
 * Sorts items by their scores, the highest first. Equal items keep their order.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => (number | boolean)[]} score Its criteria, the most important first.
 */
export function ranked(items, score) {
  const scored = items.map((item) => ({ item, criteria: score(item).map(Number) }));
  return scored.sort((a, b) => b.criteria.map((value, index) => value - a.criteria[index]).find(Boolean) ?? 0).map(({ item }) => item);
}
