// Downloads the engine's module and its lazy chunk in the window, which passes them to every worker that it starts.
//
// The window holds both for the life of the page, so it never has to download them again after a deployment has removed them.
import { CHUNK_URL } from './chunk.js';
import { trackEngineDownload } from './engine-progress.js';
import { hideFailure, showFailure } from './failure.js';
import { compile, fetchHalf, twice } from './program.js';
import { isServedOffline } from './storage.js';

/** The pause between attempts to download the chunk. */
const RETRY_MS = 5_000;

/** @type {Promise<import('./program.js').Half> | undefined} */
let engine;
/** @type {Promise<WebAssembly.Module> | undefined} */
let chunk;
/** @type {unknown} Why the chunk is still missing, if an attempt has failed. */
let chunkError;
let isFirstWorker = true;
let isWorkerWaiting = false;

/**
 * The module for a new worker.
 *
 * Only the first worker of a page that came from the network starts before the chunk is there. A cached chunk costs no noticeable wait, and
 * a later worker may be replacing one that failed for lack of the chunk.
 */
export async function engineForWorker() {
  const half = await loadEngine();
  const needsChunk = !isFirstWorker || isServedOffline();
  isFirstWorker = false;
  if (needsChunk) {
    isWorkerWaiting = true;
    if (chunkError) showFailure('chunk', chunkError);
    await loadChunk();
  }
  return half;
}

/** @returns {Promise<WebAssembly.Module>} The chunk. It follows the engine's module, and is retried until it arrives. */
export function loadChunk() {
  chunk ??= downloadChunk();
  return chunk;
}

/** The engine's module. After a failed download, the next call tries again. */
export function loadEngine() {
  engine ??= fetchHalf('engine', trackEngineDownload).catch((error) => {
    engine = undefined;
    throw error;
  });
  return engine;
}

async function downloadChunk() {
  await loadEngine().catch(() => {});
  for (;;) {
    try {
      const module = await twice((query) => compile(new URL(CHUNK_URL + query)));
      chunkError = undefined;
      hideFailure('chunk');
      return module;
    } catch (error) {
      if (isWorkerWaiting && !chunkError) showFailure('chunk', error);
      chunkError = error;
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}
