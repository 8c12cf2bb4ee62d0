// Downloads the engine's module and its lazy chunk in the window, which passes them to every worker that it starts.
//
// The window holds both for the life of the page, so it never has to download them again after a deployment has removed them.
import { CHUNK_URL } from './chunk.js';
import { DownloadIndicator } from './download-indicator.js';
import { countBytes, trackEngineDownload } from './engine-progress.js';
import { compile, fetchHalf, twice } from './program.js';
import { isServedOffline } from './storage.js';

/** The pause between attempts to download the chunk. */
const RETRY_MS = 5_000;
/** A shorter wait for the chunk is not shown. */
const UNNOTICED_MS = 300;
/** The uncompressed size of the chunk, which the build fills in. */
const CHUNK_BYTES = 0;

const indicator = new DownloadIndicator('chunk', {
  loading: 'Downloading the rest of the Kafka engine…',
  failed: 'Ottla could not download the rest of the Kafka engine, and keeps trying. The lab continues when it arrives. Check your connection.',
});

/** @type {Promise<import('./program.js').Half> | undefined} */
let engine;
/** @type {Promise<WebAssembly.Module> | undefined} */
let chunk;
/** @type {{ state: 'loading' | 'failed' | 'ready', fraction?: number }} */
let chunkStatus = { state: 'loading' };
let isFirstWorker = true;
let isWorkerWaiting = false;

/**
 * The module for a new worker.
 *
 * Only the first worker of a page that came from the network starts before the chunk is there. A cached chunk costs no noticeable wait, and
 * a later worker opens a saved lab, which needs the chunk.
 */
export async function engineForWorker() {
  const half = await loadEngine();
  const needsChunk = !isFirstWorker || isServedOffline();
  isFirstWorker = false;
  if (needsChunk) await waitForChunk();
  return half;
}

/** Like `loadChunk`, and shows the download, because the lab cannot continue without it. */
export function waitForChunk() {
  setTimeout(() => {
    isWorkerWaiting = true;
    report(chunkStatus);
  }, UNNOTICED_MS);
  return loadChunk();
}

/** @param {typeof chunkStatus} status */
function report(status) {
  // The last bytes may be counted after the module has been compiled.
  if (chunkStatus.state !== 'ready') chunkStatus = status;
  if (chunkStatus.state === 'ready') indicator.hide();
  else if (isWorkerWaiting) indicator.show(chunkStatus.state, chunkStatus.fraction);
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
  const track = (/** @type {Response} */ response) => {
    countBytes(response, (bytes) => report({ state: 'loading', fraction: bytes / CHUNK_BYTES }));
  };
  for (;;) {
    try {
      const module = await twice((query) => compile(new URL(CHUNK_URL + query), track));
      report({ state: 'ready' });
      return module;
    } catch (error) {
      console.warn(error);
      report({ state: 'failed' });
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}
