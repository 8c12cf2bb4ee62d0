// Builds ZIP archives and saves files to the user's computer.

/** @typedef {[name: string, text: string]} Entry */

/**
 * Starts the browser's download of a file.
 * @param {string} name
 * @param {BlobPart[]} parts
 */
export function save(name, parts) {
  const link = document.createElement('a');
  link.download = name;
  link.href = URL.createObjectURL(new Blob(parts, { type: 'application/octet-stream' }));
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/**
 * The parts of an uncompressed ZIP archive.
 * @param {Entry[]} entries
 */
export function zip(entries) {
  const [VERSION, UTF8_NAMES, STORED, JANUARY_1_1980] = [20, 0x800, 0, 0x21];
  const shorts = (/** @type {number[]} */ ...values) => values.flatMap((value) => [value & 0xff, (value >>> 8) & 0xff]);
  const longs = (/** @type {number[]} */ ...values) => values.flatMap((value) => shorts(value, value >>> 16));
  const [files, directory] = /** @type {Uint8Array<ArrayBuffer>[][]} */ ([[], []]);
  const size = (/** @type {Uint8Array[]} */ parts) => parts.reduce((sum, part) => sum + part.length, 0);
  for (const entry of entries) {
    const [name, data] = entry.map((text) => new TextEncoder().encode(text));
    const header = [...shorts(VERSION, UTF8_NAMES, STORED, 0, JANUARY_1_1980), ...longs(crc32(data), data.length, data.length), ...shorts(name.length, 0)];
    directory.push(Uint8Array.from([...longs(0x02014b50), ...shorts(VERSION), ...header, ...shorts(0, 0, 0), ...longs(0, size(files)), ...name]));
    files.push(Uint8Array.from([...longs(0x04034b50), ...header, ...name]), data);
  }
  const end = [...longs(0x06054b50), ...shorts(0, 0, entries.length, entries.length), ...longs(size(directory), size(files)), ...shorts(0)];
  return [...files, ...directory, Uint8Array.from(end)];
}

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}
