// The Python interpreter in a worker: downloads its wasm module on first use, and creates an instance for each program.
//
// `src/site/worker/src/host/python.rs` calls these functions. `src/runtime/monty/src/main.rs` has the module's exports.
import { twice } from '../program.js';

/** The module's build id and size, filled in by the build. They stay empty while `cargo xtask serve` builds it in the background. */
const MODULE = { build: '', bytes: 0 };
const MODULE_URL = new URL('./module.wasm', import.meta.url).href;
/** The pause between attempts to download the module. */
const RETRY_MS = 3_000;
/** The interval between progress reports. A download from the cache is usually complete before the first. */
const PROGRESS_MS = 250;
/** The calls and loop iterations that one request may use; see `tools/src/seal/fuel.rs`. Python code meets Monty's limit much earlier. */
const FUEL = 800_000_000;
/** Wasm memory never shrinks, so an instance with more than this is not reused. */
const MAX_REUSED_BYTES = 32 << 20;

/**
 * What the worker reports to the page; see `www/interpreter/indicator.js`.
 * @typedef {{ state: 'loading', fraction?: number } | { state: 'building' } | { state: 'failed', reason: string }
 *   | { state: 'ready', url: string }} Status
 */

/**
 * @typedef {object} Exports
 * @property {WebAssembly.Memory} memory
 * @property {WebAssembly.Global} fuel
 * @property {() => void} initialize
 * @property {(length: number) => void} reserve
 * @property {() => number} buffer
 * @property {() => number} respond
 */

/** @type {WebAssembly.Module | undefined} */
let module;
let isDownloading = false;

/** @param {Status} status */
const report = (status) => postMessage({ python: status });

export const isReady = () => module !== undefined;

/** Starts the download, and retries it until it succeeds. */
export async function preload() {
  if (isDownloading) return;
  isDownloading = true;
  while (!module) {
    try {
      await twice(download);
    } catch (error) {
      if (!module) report(MODULE.build ? { state: 'failed', reason: String(error) } : { state: 'building' });
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}

/** @param {string} query */
async function download(query) {
  let received = 0;
  const reportProgress = () => module || report({ state: 'loading', fraction: MODULE.bytes ? received / MODULE.bytes : undefined });
  const timer = setInterval(reportProgress, PROGRESS_MS);
  try {
    const response = await fetch(MODULE_URL + query);
    if (!response.ok) throw new Error(`${MODULE_URL}: ${response.status}`);
    const counter = new TransformStream({
      transform(chunk, stream) {
        received += chunk.length;
        stream.enqueue(chunk);
      },
    });
    const counted = new Response(response.body?.pipeThrough(counter), { headers: { 'content-type': 'application/wasm' } });
    adopt(await WebAssembly.compileStreaming(counted));
  } finally {
    clearInterval(timer);
  }
}

/** Downloads the module while the worker blocks. This is the last resort: a call inside the engine cannot wait for a promise. */
export function downloadSync() {
  if (module) return;
  report({ state: 'loading' });
  try {
    const request = new XMLHttpRequest();
    request.open('GET', MODULE_URL, false);
    request.responseType = 'arraybuffer';
    request.send();
    if (request.status !== 200) throw new Error(`${MODULE_URL}: ${request.status}`);
    adopt(new WebAssembly.Module(request.response));
  } catch (error) {
    report({ state: 'failed', reason: String(error) });
    throw error;
  }
}

/** @param {WebAssembly.Module} candidate */
function adopt(candidate) {
  const [section] = WebAssembly.Module.customSections(candidate, 'build');
  const isOtherBuild = MODULE.build && new TextDecoder().decode(section) !== MODULE.build;
  if (isOtherBuild) throw new Error(`${MODULE_URL} does not belong to build ${MODULE.build}`);
  module ??= candidate;
  report({ state: 'ready', url: MODULE_URL });
}

/** An interpreter with a memory of its own. The module has no imports, so a program can reach nothing but the engine. */
export function instantiate() {
  const { exports } = new WebAssembly.Instance(/** @type {WebAssembly.Module} */ (module));
  const { memory, fuel, initialize, reserve, buffer, respond } = /** @type {Exports} */ (/** @type {unknown} */ (exports));
  /** @param {number} length */
  const view = (length) => {
    const address = buffer();
    return new Uint8Array(memory.buffer, address, length);
  };
  initialize();
  return {
    /**
     * Returns a view that is valid until the next request. Throws if the instance traps; it must then be discarded.
     * @param {Uint8Array} request
     */
    respond(request) {
      fuel.value = FUEL;
      reserve(request.length);
      view(request.length).set(request);
      return view(respond());
    },
    isOutOfFuel: () => fuel.value < 0,
    hasGrown: () => memory.buffer.byteLength > MAX_REUSED_BYTES,
  };
}
