// Looks for secrets in what leaves the page: links, runs, archives, saved labs and single files.
import { asciiText, findSecrets, promptName } from './find.js';

/**
 * The inputs of a journal that carry text; see `src/simulation/view/src/input.rs`.
 * @typedef {string | { type: { terminal: number, text: string } } | { edited: { text?: string } } | { died: { words: string } }
 *   | { upload: { path: string, content: { text: string } | { base64: string } } } | { run: { script: string, stdin?: string } }} LabInput
 */

/**
 * Where a secret is. `name` is its setting; a binary key store has none.
 * @typedef {{ place: 'typed', terminal: number, line: number, name: string }
 *   | { place: 'file', path: string, line: number, name: string }
 *   | { place: 'editor' | 'script' | 'settings' | 'message' | 'report' | 'stored', name: string }
 *   | { place: 'key-store', path: string }} Finding
 */

/** A large file is read in slices of this size, which overlap by the length of a setting. */
const SLICE_BYTES = 8 << 20;
const OVERLAP_BYTES = 1024;
/** The size limit of a file that is parsed as a run or an archive. An export holds up to 64 MiB of records, with escapes. */
const MAX_PARSED_BYTES = 256 << 20;
const ZIP_ENTRY = 0x04034b50;

const fromBase64 = (/** @type {string} */ text) => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));

/** @type {(place: 'editor' | 'script' | 'settings' | 'message' | 'report' | 'stored', text: string) => Finding[]} */
const inText = (place, text) => findSecrets(text).map(({ name }) => ({ place, name }));

/** @type {(path: string, text: string) => Finding[]} */
function inFile(path, text) {
  if (/\.(jks|p12|pfx)$/i.test(path) && !/trust/i.test(path)) return [{ place: 'key-store', path }];
  return findSecrets(text).map((secret) => ({ place: 'file', path, ...secret }));
}

/**
 * @param {LabInput} input
 * @param {string[][]} typedLines The lines that each terminal has had.
 * @returns {Finding[]}
 */
function inInput(input, typedLines) {
  if (typeof input === 'string') return [];
  if ('type' in input) {
    const { terminal, text } = input.type;
    const lines = typedLines[terminal] ??= [];
    const prompt = promptName(lines.at(-1) ?? '', text);
    const line = lines.push(text);
    const names = prompt ? [prompt] : findSecrets(text).map(({ name }) => name);
    return names.map((name) => ({ place: 'typed', terminal: terminal + 1, line, name }));
  }
  if ('upload' in input) {
    const { path, content } = input.upload;
    return inFile(path, 'text' in content ? content.text : asciiText(fromBase64(content.base64)));
  }
  if ('edited' in input) return inText('editor', input.edited.text ?? '');
  if ('run' in input) return inText('script', `${input.run.script}\n${input.run.stdin ?? ''}`);
  return 'died' in input ? inText('message', input.died.words) : [];
}

/**
 * @param {string} journal
 * @returns {Finding[]}
 * @throws If the text is not a journal.
 */
function inJournal(journal) {
  const [header, ...entries] = journal.split('\n').filter((line) => line.trim()).map((line) => JSON.parse(line));
  /** @type {{ config: { settings?: Record<string, string> }, disks?: Record<string, Record<string, string>> }} */
  const { config, disks = {} } = header.lab;
  /** @type {string[][]} */
  const typedLines = [];
  return [
    ...Object.entries(config.settings ?? {}).flatMap(([key, value]) => inText('settings', `${key}=${value}`)),
    ...Object.values(disks).flatMap(Object.entries).flatMap(([path, data]) => inFile(path, asciiText(fromBase64(data)))),
    ...entries.flatMap(({ input }) => inInput(input, typedLines)),
  ];
}

/**
 * The secrets in a link; see `src/cluster/lab/src/lab/link.rs`.
 * @param {string} link
 */
export async function scanLink(link) {
  const packed = fromBase64(link.slice(link.indexOf('.') + 1).replaceAll('-', '+').replaceAll('_', '/'));
  const text = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
  const end = text.indexOf('\n');
  const { says = '', compared } = JSON.parse(text.slice(0, end));
  return [...inJournal(text.slice(end)), ...compared ? inJournal(compared) : [], ...inText('message', says)];
}

/**
 * The secrets in what the Share dialog offers.
 * @param {string} link Empty if the run has none. Otherwise it contains the message.
 * @param {string} message
 * @param {string} report Markdown, in which each record and setting is a code span.
 */
export const scanShare = async (link, message, report) =>
  [...link ? await scanLink(link) : inText('message', message), ...inText('report', report.replaceAll('`', '\n'))];

/**
 * The secrets in an archive that Ottla wrote, whose entries are not compressed.
 * @param {Uint8Array} bytes
 */
function inZip(bytes) {
  const view = new DataView(bytes.buffer);
  /** @type {Finding[][]} */
  const found = [];
  for (let at = 0; view.getUint32(at, true) === ZIP_ENTRY;) {
    const nameEnd = at + 30 + view.getUint16(at + 26, true);
    const start = nameEnd + view.getUint16(at + 28, true);
    const end = start + view.getUint32(at + 18, true);
    found.push(inFile(asciiText(bytes.subarray(at + 30, nameEnd)), asciiText(bytes.subarray(start, end))));
    at = end;
  }
  return found.flat();
}

/**
 * The secrets in a saved lab or a very large file. A control character ends a line, since files are stored between binary fields.
 * @param {Blob} blob
 */
async function inSlices(blob) {
  /** @type {Finding[][]} */
  const found = [];
  for (let start = 0; start < blob.size; start += SLICE_BYTES) {
    const bytes = new Uint8Array(await blob.slice(start, start + SLICE_BYTES + OVERLAP_BYTES).arrayBuffer());
    found.push(inText('stored', asciiText(bytes).replace(/[^\t -~]+/g, '\n')));
  }
  return found.flat();
}

/**
 * The secrets in a download.
 * @param {string} name
 * @param {Blob} blob
 * @returns {Promise<Finding[]>}
 */
export async function scanDownload(name, blob) {
  const start = await blob.slice(0, 16).text();
  if (start.startsWith('ottla-lab/') || blob.size > MAX_PARSED_BYTES) return inSlices(blob);
  const bytes = new Uint8Array(await blob.arrayBuffer());
  try {
    if (start.startsWith('PK\x03\x04')) return inZip(bytes);
    if (start.startsWith('{"engine":')) return inJournal(new TextDecoder().decode(bytes));
  } catch {
    // A user's file can start in the same way.
  }
  return inFile(name, asciiText(bytes));
}
