// Formats numbers, sizes, times and untrusted text.
import { t } from './messages.js';

const NUMBERS = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const SMALL_NUMBERS = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 });
const UTF8 = new TextEncoder();
/** Control characters, and the characters that reorder the text around them. */
const INVISIBLE = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;

/** @param {number} value */
export const number = (value) => (Math.abs(value) < 1 ? SMALL_NUMBERS : NUMBERS).format(value);

/** @param {number} size */
export function bytes(size) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, size)) / 10));
  return `${number(size / 1024 ** power)}\u00a0${['B', 'KiB', 'MiB', 'GiB'][power]}`;
}

/**
 * A timestamp in UTC, in the format of `--to-datetime`.
 * @param {number} ms
 */
export function dateTime(ms) {
  const date = new Date(ms);
  return ms < 0 || Number.isNaN(date.getTime()) ? String(ms) : date.toISOString().slice(0, -1);
}

/**
 * The time of day if the timestamp is from today, and otherwise the date.
 * @param {number} ms
 * @param {number} nowMs
 */
export function shortTime(ms, nowMs) {
  const [date, time] = dateTime(ms).split('T');
  return dateTime(nowMs).startsWith(`${date}T`) ? time : date;
}

/**
 * Reads `2026-01-01T09:00:00` or a time of today, both in UTC, or milliseconds since 1970.
 * @param {string} text
 * @param {number} nowMs
 * @returns {number | undefined}
 */
export function parseTime(text, nowMs) {
  if (/^\d{10,15}$/.test(text.trim())) return Number(text);
  const match = /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)Z?$/.exec(text.trim());
  const ms = match ? Date.parse(`${match[1] ?? dateTime(nowMs).slice(0, 10)}T${match[2]}Z`) : NaN;
  return ms >= 0 ? ms : undefined;
}

/**
 * Replaces invisible characters with visible ones, such as ␊ for a line feed.
 * @param {string} text
 * @param {string} [except] Characters to leave as they are.
 */
export const visible = (text, except = '') => text.replace(INVISIBLE, (character) => {
  const code = character.charCodeAt(0);
  if (except.includes(character)) return character;
  if (code < 0x20) return String.fromCharCode(0x2400 + code);
  return code === 0x7f ? '␡' : `\\u${code.toString(16).padStart(4, '0')}`;
});

/**
 * @param {string} text
 * @param {number} length
 */
export const truncate = (text, length) => (text.length > length ? `${text.slice(0, length)}…` : text);

/**
 * A configuration value in readable units, such as "7 days".
 * @param {string} name
 * @param {string} value
 * @returns {string | undefined}
 */
export function readable(name, value) {
  if (value === '9223372036854775807' || (value === '-1' && /retention\.(ms|bytes)$/.test(name))) return t('unit-unlimited');
  const amount = Number(value);
  if (/(\.bytes|byte_rate)$/.test(name) && amount >= 1024) return bytes(amount);
  const units = /** @type {const} */ ([[86_400_000, 'unit-days'], [3_600_000, 'unit-hours'], [60_000, 'unit-minutes'], [1000, 'unit-seconds']]);
  const unit = name.endsWith('.ms') && amount > 0 && units.find(([ms]) => amount % ms === 0);
  return unit ? t(unit[1], { count: amount / unit[0] }) : undefined;
}

/**
 * The colour class of a key. The hash is that of `src/site/ui/src/model/key_color.rs`, so the diagram uses the same colour.
 * @param {string} key
 */
export function keyColor(key) {
  let hash = 0xcbf29ce484222325n;
  for (const byte of UTF8.encode(key.slice(0, 40))) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return `key-${(hash >> 32n) % 7n}`;
}
