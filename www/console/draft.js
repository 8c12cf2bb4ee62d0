// Copies a record into the Produce form without changing a byte.
import { RAW_BYTE, RAW_BYTE_BASE } from '../shared/quote.js';
import { decode } from './value.js';

/** @import { Field, Message } from '../types/lab.js' */
/** @import { Draft } from './types.js' */

/** @type {Record<string, string>} */
const ESCAPES = { '\\': '\\\\', '\n': '\\n', '\r': '\\r' };
const UNESCAPES = Object.fromEntries(Object.entries(ESCAPES).map(([character, escape]) => [escape, character]));

/**
 * The character that represents a byte in a draft.
 * @param {number} byte
 */
const fromByte = (byte) => String.fromCharCode(byte < 0x80 ? byte : RAW_BYTE_BASE + byte);

/**
 * A key or value as the text of a draft; `undefined` if only its start was loaded.
 * @param {Field | null} field
 */
function fieldText(field) {
  if (!field) return null;
  const { data, text, isExact } = decode(field);
  if (data.length < field.size) return undefined;
  return isExact ? text : Array.from(data, fromByte).join('');
}

/**
 * The message as input for the Produce tab, or the ID of the reason why it cannot be copied.
 * @param {Message} message
 * @param {number} partition
 * @returns {Draft | 'copy-truncated' | 'copy-binary-header'}
 */
export function toDraft(message, partition) {
  if (message.has_binary_header) return 'copy-binary-header';
  const [key, value] = [message.key, message.value].map(fieldText);
  if (key === undefined || value === undefined) return 'copy-truncated';
  return { key, value, headers: message.headers, partition: String(partition) };
}

/**
 * Puts text in a form control. Controls drop or convert line breaks and cannot hold bytes, so such text is edited with escapes.
 * @param {HTMLInputElement | HTMLTextAreaElement} control
 * @param {string} text
 */
export function bindText(control, text) {
  const isBinary = RAW_BYTE.test(text) || text.includes('\0');
  if (!isBinary) control.value = text;
  if (control.value === text) return { isEscaped: false, read: () => control.value };
  control.value = text.replace(/[\\\p{Cc}\udc80-\udcff]/gu, (character) => {
    const code = character.charCodeAt(0);
    // U+0080 to U+009F are characters of two bytes.
    if (code >= 0x80 && code < RAW_BYTE_BASE) return character;
    return ESCAPES[character] ?? `\\x${(code % 0x100).toString(16).padStart(2, '0')}`;
  });
  const read = () => control.value.replace(/\\(?:[\\nr]|x([\da-fA-F]{2}))/g, (escape, hex) => UNESCAPES[escape] ?? fromByte(Number.parseInt(hex, 16)));
  return { isEscaped: true, read };
}
