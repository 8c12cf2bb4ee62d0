// The worker's side of the check.

/**
 * Answers each file with its report, and with the files for the lab.
 * @param {Record<'checkCompose' | 'reduceCompose', (file: string, env?: string) => string>} engine The exports of `src/site/worker/src/compose.rs`.
 */
export function serve(engine) {
  addEventListener('message', ({ data }) => {
    if (!data?.check) return;
    try {
      const [compose, env] = [data.check.compose, data.check.env || undefined];
      postMessage({ report: engine.checkCompose(compose, env), labFiles: engine.reduceCompose(compose, env) });
    } catch (error) {
      postMessage({ failure: String(error) });
    }
  });
  postMessage({ isReady: true });
}
