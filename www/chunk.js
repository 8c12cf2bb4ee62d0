// The engine's chunks: the functions that `tools/src/split` moves out of the engine's module.
//
// The window downloads them in this order and posts them to the worker; see www/engine-loader.js.

/** The first has what the path Basics and the sandbox need, and the text of the manual pages. The second has everything else. */
export const CHUNK_URLS = [
  new URL('./engine_basics.wasm', import.meta.url).href,
  new URL('./engine_rest.wasm', import.meta.url).href,
];

/**
 * Adds the next chunk's functions to the running engine.
 * @param {import('./program.js').Program} engine
 * @param {WebAssembly.Module} chunk
 * @param {WebAssembly.Exports[]} linked The exports of the earlier chunks.
 * @returns {WebAssembly.Exports}
 */
export function linkChunk({ BUILD, exported }, chunk, linked) {
  const [section] = WebAssembly.Module.customSections(chunk, 'build');
  if (new TextDecoder().decode(section) !== BUILD) throw new Error(`${CHUNK_URLS[linked.length]} does not belong to build ${BUILD}`);
  // A chunk imports from the earlier modules by their numbers.
  const imports = Object.fromEntries([exported(), ...linked].entries());
  return new WebAssembly.Instance(chunk, imports).exports;
}

/**
 * A message of a manual page. Each catalogue is a custom section of the chunk, with a zero byte between its messages.
 * @param {WebAssembly.Module} chunk
 * @param {string} key `CATALOGUE:INDEX`; see `src/support/catalog/src/manual.rs`.
 */
export function manualText(chunk, key) {
  const [catalogue, index] = key.split(':');
  const [section] = WebAssembly.Module.customSections(chunk, `manual/${catalogue}`);
  return new TextDecoder().decode(section).split('\0')[Number(index)];
}
