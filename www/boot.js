// Starts the program in the window. If it cannot start, the page says so and what to do; the lesson's text stays readable.
import { showHome } from './home/main.js';
import { prepare } from './later.js';
import { fetchHalf, rest, start } from './program.js';
import { textOf } from './texts.js';

const root = document.documentElement;

/** The window comes first, so that a slow line is all its own; while it is read and typed in, the engine follows. */
async function boot() {
  textOf().catch(() => {}); // whoever shows it hears of it
  const page = fetchHalf('window');
  const engine = page.then(() => fetchHalf('engine'));
  engine.catch(() => {}); // whoever starts a worker hears of it
  await showHome(async () => [await engine]);
  // For the window's program: the texts of lessons, and, each time it starts a worker, its script and the module that is the first message.
  Object.assign(globalThis, {
    ottlaWorker: () => new URL('./worker.js', import.meta.url).href,
    ottlaText: textOf,
    ottlaEngine: () => engine.catch(() => fetchHalf('engine')),
  });
  /** @type {(() => Promise<void>) | undefined} */
  let follow;
  await start(await page, (script) => { follow = prepare('window', script); });
  await engine.catch(() => {});
  await rest();
  follow?.().catch(console.warn); // whatever needs it asks again
}

/** Once the engine runs all files are there, and none is fetched twice to be kept for offline use. */
function keepLater() {
  const watcher = new MutationObserver(() => {
    if (root.dataset.engine !== 'running') return;
    watcher.disconnect();
    rest().then(() => import('./offline.js')).then(({ keep }) => keep()).catch(console.warn);
  });
  watcher.observe(root, { attributeFilter: ['data-engine'] });
}

/** @param {unknown} error */
function tell(error) {
  console.error(error);
  const again = document.createElement('button');
  again.className = 'button';
  again.textContent = 'Load the page again';
  again.addEventListener('click', () => location.reload());
  const words = 'The cluster could not start: its files did not all arrive, or not of one version. ';
  document.getElementById('boot-notice')?.replaceChildren(words, again);
}

// Where this can't work `able.js` has said why.
if (root.dataset.engine !== 'none') {
  // In a frame the page is a guest: it leaves nothing for offline use there.
  if (parent === window) keepLater();
  else import('./framed.js').catch(console.warn);
  boot().catch(tell);
}
