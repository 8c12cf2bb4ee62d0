// The worker's side of an experiment. It works in short slices, so that a request for other values cancels a stale run at once.

/**
 * The engine's exports; see `src/site/worker/src/experiment.rs`. Each throws its error as a string.
 * @typedef {object} Engine
 * @property {(json: string) => void} openExperiment
 * @property {(choice: Uint32Array) => void} startExperiment
 * @property {() => string | undefined} advanceExperiment
 */

const SLICE_MS = 10;

/**
 * Runs the choices that the window asks for, in their order. Each request replaces the previous one.
 * @param {Engine} engine
 * @param {string} experiment
 */
export function serve(engine, experiment) {
  /** @type {number[][]} */
  let queue = [];
  /** @type {number[] | undefined} */
  let running;
  let isScheduled = false;
  // Unlike a timer, a message has no minimum delay.
  const { port1, port2 } = new MessageChannel();
  const schedule = () => {
    if (!isScheduled && queue.length > 0) port2.postMessage(null);
    isScheduled ||= queue.length > 0;
  };
  const advance = () => {
    if (String(running) !== String(queue[0])) engine.startExperiment(Uint32Array.from(running = queue[0]));
    const outcome = engine.advanceExperiment();
    if (outcome === undefined) return;
    postMessage({ choice: queue.shift(), outcome });
    running = undefined;
  };
  port1.onmessage = () => {
    isScheduled = false;
    try {
      for (const end = performance.now() + SLICE_MS; queue.length > 0 && performance.now() < end;) advance();
      schedule();
    } catch (error) {
      postMessage({ failure: String(error) });
    }
  };
  addEventListener('message', ({ data }) => {
    if (!data?.choices) return;
    queue = data.choices;
    schedule();
  });
  engine.openExperiment(experiment);
  postMessage({ isReady: true });
}
