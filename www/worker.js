// The engine's dedicated worker. The window posts the engine's module as the first message, and the lazy chunk as soon as it has it.
import { downloadChunkSync, linkChunk, manualText } from './chunk.js';
import * as python from './interpreter/python.js';
import { start } from './program.js';
import { pollLab } from './texts.js';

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

/** @type {WebAssembly.Module | undefined} */
let chunk;
/** @type {WebAssembly.Module | undefined} */
let linked;

/**
 * Called by the engine before it uses a lazy function or a manual page. Returns the chunk.
 * @param {import('./program.js').Program} script
 */
function link(script) {
  try {
    linked ??= linkChunk(script, chunk ?? downloadChunkSync());
    return linked;
  } catch (cause) {
    // The exception abandons the engine in the middle of a call, so the worker must end even if a promise swallows it.
    const reason = `a part of the engine could not be downloaded (${cause})`;
    postMessage(JSON.stringify({ Panicked: reason }));
    fail(new Error(reason));
    // The abandoned engine panics in its next task. That message would mislead, especially if the page was only closed mid-download.
    console.error = () => {};
    throw cause;
  }
}

addEventListener('message', async ({ data }) => {
  if (data?.chunk) chunk = data.chunk;
  if (!data?.engine) return;
  Object.assign(globalThis, { ottlaStorageSuffix: data.suffix, ottlaPython: python, ottlaPollLesson: pollLab });
  try {
    await start(data.engine, (script) => Object.assign(globalThis, {
      ottlaLinkChunk: () => link(script),
      ottlaManualText: (/** @type {string} */ key) => manualText(link(script), key),
    }));
  } catch (error) {
    if (error instanceof Error && error.name === 'OtherBuild') postMessage('"OtherBuild"');
    else fail(error);
  }
});
