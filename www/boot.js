// Starts the front page, and the window's program once the address asks for the lab. `www/failure.js` reports a failed start.
import { engineForWorker, loadChunks, loadEngine } from './engine-loader.js';
import { EngineWorker } from './engine-worker.js';
import { reloadWithUpdate, showFailure } from './failure.js';
import { showHome } from './home/main.js';
import { showPythonStatus } from './interpreter/indicator.js';
import { labOwn } from './own/lessons.js';
import { fetchHalf, rest, start } from './program.js';
import { allowTranslation } from './shared/translation.js';
import { labBeforeReload, protectStorage, rememberLab, storageSuffix } from './storage.js';
import { textOf } from './texts.js';

const isEmbedded = parent !== window;

/** Downloads and defines each element that `src/site/ui/src/view/mount.rs` can mount. */
const ELEMENTS = {
  'ottla-console': loadConsole,
  'ottla-code': loadCode,
  'ottla-experiment': () => import('./experiment/element.js').then(({ ready }) => ready),
  'ottla-streams': () => import('./topology/element.js').then(({ ready }) => ready),
  'ottla-services': () => import('./services/element.js').then(({ ready }) => ready),
};

/** Downloads the window, then the engine, then the engine's chunks, so that each has a slow connection to itself. */
async function boot() {
  textOf().catch(() => {}); // The lesson pane reports a failure.
  const page = fetchHalf('window');
  const progress = import('./progress/lab.js');
  progress.catch(() => {}); // Reported when the lab starts.
  const engine = page.then(loadEngine);
  const chunks = engine.then(loadChunks);
  chunks.catch(() => {}); // Whatever needs the failed download reports it.
  if (!isEmbedded) page.then(loadChunks).then(enableOffline).catch(console.warn);
  const suffix = await storageSuffix();
  // What the window's program imports; see `src/site/window/src/page.rs`.
  Object.assign(globalThis, {
    ottlaStorageSuffix: suffix,
    ottlaProtectStorage: protectStorage,
    ottlaLabBeforeReload: () => labBeforeReload(suffix),
    ottlaRememberLab: (/** @type {number | undefined} */ number) => rememberLab(suffix, number),
    ottlaStartWorker: () => new EngineWorker(),
    ottlaText: textOf,
    ottlaOwn: labOwn,
    ottlaEngine: async () => ({ engine: await engineForWorker(), suffix }),
    ottlaEngineChunk: async () => ({ chunks: await loadChunks() }),
    ottlaEngineFailed: (/** @type {string} */ reason) => showFailure('engine', reason),
    ottlaPythonStatus: showPythonStatus,
    ottlaReload: reloadWithUpdate,
    ottlaDefine: (/** @type {keyof typeof ELEMENTS} */ tag) => ELEMENTS[tag](),
    ottlaConfirmShare: async (/** @type {[object, string, string, string, boolean]} */ ...texts) => (await import('./passwords/warning.js')).confirmShare(...texts),
    ottlaConfirmDownload: async (/** @type {[string, Blob]} */ ...file) => (await import('./passwords/warning.js')).confirmDownload(...file),
    // The Code view's mount point reports a failed download.
    ottlaCodeTask: (/** @type {[string, string, string]} */ ...task) => loadCode().then((view) => view.perform(...task), () => {}),
  });
  await showHome(async () => [{ chunks: await chunks }, { engine: await engine, suffix }]);
  const [, link] = /^#\/*own\/(.+)/.exec(location.hash) ?? [];
  if (link && !await (await import('./own/open.js')).arrive(link)) return;
  Object.assign(globalThis, { ottlaProgress: (await progress).labProgress });
  allowTranslation(document);
  await start(await page);
  dispatchEvent(new Event('ottla-started'));
}

/** @type {Promise<void> | undefined} */
let consoleDefined;

/** Downloads the console when it is first opened. */
function loadConsole() {
  consoleDefined ??= import('./console/embedded.js').then(({ defineConsole }) => defineConsole());
  return consoleDefined;
}

/** @type {Promise<{ perform: (...task: [string, string, string]) => unknown }> | undefined} */
let codeDefined;

/** Downloads the Code view when it is first opened. */
function loadCode() {
  codeDefined ??= import('./code/element.js').then(({ defineCode }) => defineCode());
  return codeDefined;
}

/** Registers the service worker. Called after the large files have arrived, so that it does not download them a second time. */
async function enableOffline() {
  await rest();
  const { keep } = await import('./offline.js');
  await keep();
}

// In a browser that cannot run the lab, `www/able.js` has explained why.
if (document.documentElement.dataset.engine !== 'none') {
  if (isEmbedded) import('./framed.js').catch(console.warn);
  boot().catch((error) => showFailure('page', error));
} else {
  showHome();
}
