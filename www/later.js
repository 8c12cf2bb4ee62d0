// The second part of a program's module: all that a visitor's first step does without. It follows when the first part runs; what wants it earlier
// waits for it, since a call into the program can't be answered later.

import { compile } from './program.js';

const MODULES = { window: './window_later.wasm', engine: './engine_later.wasm' };

/**
 * Lets a program ask for its second part.
 * @param {keyof typeof MODULES} name
 * @param {import('./program.js').Program} program
 * @returns {() => Promise<void>} Fetches it without being asked.
 */
export function prepare(name, { BUILD, exported }) {
  const url = new URL(MODULES[name], import.meta.url);
  let isThere = false;
  /** @param {WebAssembly.Module} module */
  const begin = (module) => {
    const [section] = WebAssembly.Module.customSections(module, 'build');
    if (new TextDecoder().decode(section) !== BUILD) throw new Error(`${url.pathname} is not of build ${BUILD}`);
    if (!isThere) new WebAssembly.Instance(module, { first: exported() });
    isThere = true;
  };
  Object.assign(globalThis, {
    ottlaLater: () => {
      if (isThere) return;
      try {
        begin(fetchNow(url.href));
      } catch (error) {
        console.warn(error);
        begin(fetchNow(`${url.href}?${Date.now()}`)); // past the caches
      }
    },
  });
  return async () => {
    if (!isThere) begin(await compile(url));
  };
}

/**
 * A module, while the program waits.
 * @param {string} url
 */
function fetchNow(url) {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  // A window may not wait for bytes, but for text: one letter for each of them.
  const isWindow = 'document' in globalThis;
  if (isWindow) request.overrideMimeType('text/plain; charset=x-user-defined');
  else request.responseType = 'arraybuffer';
  request.send();
  if (request.status !== 200) throw new Error(`${url}: ${request.status}`);
  const bytes = isWindow ? Uint8Array.from(request.responseText, (letter) => letter.charCodeAt(0)) : request.response;
  return new WebAssembly.Module(bytes);
}
