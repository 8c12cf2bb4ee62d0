// The worker's side of the check.

/**
 * Answers each file with its report.
 * @param {{ checkCompose: (file: string, env?: string) => string }} engine The export of `src/site/worker/src/compose.rs`.
 */
export function serve(engine) {
  addEventListener('message', ({ data }) => {
    if (!data?.check) return;
    try {
      postMessage({ report: engine.checkCompose(data.check.compose, data.check.env || undefined) });
    } catch (error) {
      postMessage({ failure: String(error) });
    }
  });
  postMessage({ isReady: true });
}
