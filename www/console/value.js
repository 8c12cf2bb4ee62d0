// Shows a record's value as decoded Avro, as collapsible JSON, as text or in hex. A large value is shown piece by piece.
import { h } from '../shared/dom.js';
import { bytes, truncate, visible } from './format.js';
import { t } from './messages.js';
import { segments } from './widgets.js';

/** @import { Field } from '../types/lab.js' */

/** How much is shown at first. Each "Show more" adds four times as much as the previous one. */
const TEXT_STEP = 4096;
const HEX_STEP = 512;
const HEX_ROW_BYTES = 8;
const MAX_JSON_CHILDREN = 200;
/** A larger value opens as text, even if it is JSON. */
const MAX_AUTO_JSON_BYTES = 100_000;

/**
 * A field's bytes and text. The text is exact if the field is complete and valid UTF-8.
 * @param {Field} field
 */
export function decode({ base64, size }) {
  const binary = atob(base64);
  const data = new Uint8Array(binary.length);
  for (let index = 0; index < data.length; index += 1) data[index] = binary.charCodeAt(index);
  try {
    return { data, text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(data), isExact: data.length === size };
  } catch {
    return { data, text: new TextDecoder().decode(data), isExact: false };
  }
}

/** A number with its source text, because JavaScript would round a 64-bit id. */
class JsonNumber {
  /** @param {string} source */
  constructor(source) {
    this.source = source;
  }
}

/**
 * @param {string} text
 * @returns {unknown} `undefined` unless the text is a JSON object or array.
 */
function parseJson(text) {
  /** @type {(key: string, value: unknown, context?: { source: string }) => unknown} */
  const reviver = (_, value, context) => (typeof value === 'number' ? new JsonNumber(context?.source ?? String(value)) : value);
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text, reviver) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * A node of the JSON tree. Its children are created when it is first opened.
 * @param {string | undefined} name
 * @param {unknown} value
 * @param {number} depth
 * @returns {HTMLElement}
 */
function jsonNode(name, value, depth) {
  const label = name !== undefined && h('b', { translate: 'no' }, `${visible(truncate(name, 200))}: `);
  if (value === null || typeof value !== 'object' || value instanceof JsonNumber) {
    const text = value instanceof JsonNumber ? value.source : JSON.stringify(value);
    return h('div', { translate: 'no', class: 'json-leaf' }, label, h('span', { class: typeof value === 'string' ? 'is-string' : 'is-literal' }, visible(truncate(text, TEXT_STEP))));
  }
  const entries = Object.entries(value);
  const size = Array.isArray(value) ? `[${entries.length}]` : `{${entries.length}}`;
  const node = h('details', { open: depth < 2 }, h('summary', {}, label, h('small', {}, size)));
  const fill = () => {
    if (!node.open || node.childElementCount > 1) return;
    node.append(...entries.slice(0, MAX_JSON_CHILDREN).map(([key, child]) => jsonNode(key, child, depth + 1)));
    if (entries.length > MAX_JSON_CHILDREN) node.append(h('small', {}, t('and-more', { count: entries.length - MAX_JSON_CHILDREN })));
  };
  node.addEventListener('toggle', fill);
  fill();
  return node;
}

/**
 * @param {Uint8Array} data
 * @param {number} from
 * @param {number} to
 */
function hexDump(data, from, to) {
  const lines = [];
  for (let start = from; start < Math.min(to, data.length); start += HEX_ROW_BYTES) {
    const row = [...data.subarray(start, start + HEX_ROW_BYTES)];
    const hex = row.map((byte) => byte.toString(16).padStart(2, '0')).join(' ').padEnd(3 * HEX_ROW_BYTES);
    const text = row.map((byte) => (byte > 31 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    lines.push(`${start.toString(16).padStart(6, '0')}  ${hex} ${text}\n`);
  }
  return lines.join('');
}

/**
 * @param {number} length
 * @param {number} firstStep
 * @param {(from: number, to: number) => string} render
 */
function inSteps(length, firstStep, render) {
  let [shown, step] = [0, firstStep];
  const [text, more] = [h('pre'), h('button', { class: 'link' })];
  const showMore = () => {
    text.append(render(shown, shown + step));
    [shown, step] = [shown + step, step * 4];
    more.hidden = shown >= length;
    more.textContent = t('value-more', { percent: (100 * shown) / Math.max(1, length) });
  };
  more.onclick = showMore;
  showMore();
  return [text, more];
}

/** @param {Field | null} field */
export function valueViewer(field) {
  if (!field) return h('p', { class: 'muted' }, t('value-null'));
  const { data, text, isExact } = decode(field);
  const json = parseJson(text);
  const isBinary = !isExact && data.length === field.size;
  const avro = field.avro?.json ?? null;
  /** @type {('avro' | 'hex' | 'json' | 'text')[]} */
  const formats = json === undefined ? (isBinary ? ['hex', 'text'] : ['text', 'hex'])
    : (field.size > MAX_AUTO_JSON_BYTES ? ['text', 'json', 'hex'] : ['json', 'text', 'hex']);
  if (avro !== null) formats.unshift('avro');
  const format = segments(t('value-format'), formats.map((each) => [each, t(`format-${each}`)]));
  const body = h('div', { class: 'value-body' });
  const render = () => {
    const isAvro = format.value() === 'avro';
    const tree = isAvro ? parseJson(avro ?? '') : format.value() === 'json' ? json : undefined;
    const shown = isAvro ? avro ?? '' : text;
    if (tree !== undefined) body.replaceChildren(jsonNode(undefined, tree, 0));
    else if (format.value() === 'hex') body.replaceChildren(...inSteps(data.length, HEX_STEP, (from, to) => hexDump(data, from, to)));
    else body.replaceChildren(...inSteps(shown.length, TEXT_STEP, (from, to) => visible(shown.slice(from, to), '\n\t')));
  };
  format.node.addEventListener('input', render);
  render();
  const size = data.length < field.size ? t('value-truncated', { shown: bytes(data.length), size: bytes(field.size) }) : bytes(field.size);
  return h('section', { class: 'value' }, h('header', {}, h('h4', {}, t('value')), h('small', {}, size), format.node), body);
}
