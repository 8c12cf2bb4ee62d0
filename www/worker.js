// The engine's dedicated worker. The window posts the engine's module and the chunks as soon as it has them.
import { CHUNK_URLS, linkChunk, manualText } from './chunk.js';
import * as python from './interpreter/python.js';
import { start } from './program.js';
import { pollLab, receiveLab } from './texts.js';

/**
 * Ends the worker with an error that the window hears of: it hears of none in promises.
 * @param {unknown} error
 */
const fail = (error) => setTimeout(() => { throw error; });

const SCRIPT = './engine.js';
// It comes while the module is on its way; if it can't, `start` deals with that.
import(SCRIPT).catch(() => {});

addEventListener('unhandledrejection', (event) => {
  if (event.reason instanceof WebAssembly.RuntimeError) fail(event.reason);
});

/** @type {WebAssembly.Module[]} The chunks that have arrived. */
let chunks = [];
/** @type {WebAssembly.Exports[]} The exports of those that the engine has needed. */
const linked = [];
const hasChunks = () => chunks.length === CHUNK_URLS.length;
/** @type {(() => string) | undefined} Returns the record from which another worker continues the run. */
let recordOfRun;

/** Ends the worker for lack of a chunk. `www/engine-worker.js` starts another when all have arrived. */
function handOver() {
  postMessage({ handover: recordOfRun?.() });
  close();
  // The exception abandons the engine in the middle of a call. Neither it nor what follows from it is a fault to report.
  for (const type of ['error', 'unhandledrejection']) addEventListener(type, (event) => event.preventDefault());
  console.error = () => {};
  return new Error('the engine needs a chunk');
}

/**
 * Links the next chunk. The engine calls it until it has the function that it needs.
 * @param {import('./program.js').Program} script
 */
function link(script) {
  const chunk = chunks[linked.length];
  if (!chunk) throw handOver();
  try {
    linked.push(linkChunk(script, chunk, linked));
  } catch (cause) {
    // The exception abandons the engine in the middle of a call, so the worker must end even if a promise swallows it.
    const reason = `a part of the engine could not be loaded (${cause})`;
    postMessage(JSON.stringify({ Panicked: reason }));
    fail(new Error(reason));
    // The abandoned engine panics in its next task. That message would mislead.
    console.error = () => {};
    throw cause;
  }
}

addEventListener('message', async ({ data }) => {
  if (data?.chunks?.length > chunks.length) {
    chunks = data.chunks;
    if (hasChunks()) postMessage({ hasChunks: true });
  }
  if (data?.lesson) receiveLab(data.lesson);
  if (!data?.engine) return;
  Object.assign(globalThis, { ottlaStorageSuffix: data.suffix, ottlaPython: python, ottlaPollLesson: pollLab });
  Object.assign(globalThis, {
    ottlaHasChunk: hasChunks,
    ottlaShowChunkWait: () => postMessage({ waitsForChunks: true }),
    ottlaExchangeHandover(/** @type {() => string} */ record) {
      recordOfRun = record;
      return data.handover;
    },
  });
  try {
    /** @type {any} */
    let exported;
    await start(data.engine, (script) => {
      exported = script;
      Object.assign(globalThis, {
        ottlaLinkChunk: () => link(script),
        ottlaManualText(/** @type {string} */ key) {
          if (linked.length === 0) link(script);
          return manualText(chunks[0], key);
        },
      });
    });
    if (data.runner === 'experiment') (await import('./experiment/runner.js')).serve(exported, data.argument);
    if (data.runner === 'compose') (await import('./compose-check/runner.js')).serve(exported);
    if (data.runner === 'system') (await import('./your-system/runner.js')).serve(exported);
  } catch (error) {
    if (error instanceof Error && error.name === 'OtherBuild') postMessage('"OtherBuild"');
    else fail(error);
  }
});
