// The engine's lazy chunk: the functions that `src/site/worker/lazy.rules` moves out of the engine's module, and the text of the manual pages.
//
// The window downloads the chunk and posts it to the worker; see www/engine-loader.js.

export const CHUNK_URL = new URL('./engine_lazy.wasm', import.meta.url).href;

/**
 * Adds the chunk's functions to the running engine, and returns the chunk.
 * @param {import('./program.js').Program} engine
 * @param {WebAssembly.Module} chunk
 */
export function linkChunk({ BUILD, exported }, chunk) {
  const [section] = WebAssembly.Module.customSections(chunk, 'build');
  if (new TextDecoder().decode(section) !== BUILD) throw new Error(`${CHUNK_URL} does not belong to build ${BUILD}`);
  new WebAssembly.Instance(chunk, { first: exported() });
  return chunk;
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
