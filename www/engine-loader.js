// Downloads the engine's module and its chunks in the window, which passes them to every worker that it starts.
//
// The window holds them for the life of the page, so it never has to download them again after a deployment has removed them.
import { CHUNK_URLS } from './chunk.js';
import { DownloadIndicator } from './download-indicator.js';
import { countBytes, trackEngineDownload } from './engine-progress.js';
import { compile, fetchHalf, twice } from './program.js';
import { isServedOffline } from './storage.js';

/** The pause between attempts to download a chunk. */
const RETRY_MS = 5_000;
/** A shorter wait for a chunk is not shown. */
const UNNOTICED_MS = 300;
/** The uncompressed sizes of the chunks, which the build fills in. */
const BASICS_BYTES = 0;
const REST_BYTES = 0;
/** The address of the lesson that needs no chunk. */
const FIRST_LESSON = /^#\/*lesson\/first-records\b/;

const indicator = new DownloadIndicator('chunk', {
  loading: 'Downloading the engine…',
  failed: 'Ottla could not download the rest of the Kafka engine, and keeps trying. The lab continues when it arrives. Check your connection.',
});

/** @type {Promise<import('./program.js').Half> | undefined} */
let engine;
/** @type {Promise<WebAssembly.Module[]>[]} For each chunk whose download has been asked for, the chunks up to it. */
const downloads = [];
/** The number of chunks that have arrived, the bytes of each so far, and whether the last attempt failed. */
const progress = { arrived: 0, bytes: CHUNK_URLS.map(() => 0), hasFailed: false };
/** The number of chunks that the lab is waiting for. */
let awaited = 0;
let isFirstWorker = true;

/**
 * The module for a new worker.
 *
 * Only the first worker of a page that came from the network starts before all chunks are there. Cached chunks cost no noticeable wait, and
 * a later worker opens a saved lab, which needs them. A worker that misses a chunk is replaced only when all have arrived, so every
 * lab but the first lesson's starts with the first chunk.
 */
export async function engineForWorker() {
  const half = await loadEngine();
  const needsAll = !isFirstWorker || isServedOffline();
  isFirstWorker = false;
  if (needsAll) await waitForChunks();
  else if (!FIRST_LESSON.test(location.hash)) await waitForFirst(1);
  return half;
}

/** Like `loadChunks`, and shows the download, because the lab cannot continue without it. */
export const waitForChunks = () => waitForFirst(CHUNK_URLS.length);

/** All chunks. They follow the engine's module one at a time, and each is retried until it arrives. */
export const loadChunks = () => loadFirst(CHUNK_URLS.length);

/** @param {number} count */
function waitForFirst(count) {
  setTimeout(() => {
    awaited = Math.max(awaited, count);
    report();
  }, UNNOTICED_MS);
  return loadFirst(count);
}

/**
 * @param {number} count
 * @returns {Promise<WebAssembly.Module[]>} So many chunks, from the first.
 */
export function loadFirst(count) {
  if (count === 0) return loadEngine().then(() => [], () => []);
  downloads[count - 1] ??= loadFirst(count - 1).then(async (earlier) => [...earlier, await downloadChunk(count - 1)]);
  return downloads[count - 1];
}

function report() {
  const total = (/** @type {number[]} */ bytes) => bytes.slice(0, awaited).reduce((sum, size) => sum + size, 0);
  if (progress.arrived >= awaited) indicator.hide();
  else if (progress.hasFailed) indicator.show('failed');
  else indicator.show('loading', total(progress.bytes) / total([BASICS_BYTES, REST_BYTES]));
}

/** The engine's module. After a failed download, the next call tries again. */
export function loadEngine() {
  engine ??= fetchHalf('engine', trackEngineDownload).catch((error) => {
    engine = undefined;
    throw error;
  });
  return engine;
}

/** @param {number} index */
async function downloadChunk(index) {
  const track = (/** @type {Response} */ response) => countBytes(response, (bytes) => {
    progress.bytes[index] = bytes;
    progress.hasFailed = false;
    report();
  });
  for (;;) {
    try {
      const module = await twice((query) => compile(new URL(CHUNK_URLS[index] + query), track));
      progress.arrived += 1;
      progress.hasFailed = false;
      report();
      return module;
    } catch (error) {
      console.warn(error);
      progress.hasFailed = true;
      report();
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}
