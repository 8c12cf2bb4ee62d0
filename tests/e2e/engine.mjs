// Waits for the engine's acknowledgements and advances its clock. `src/site/window/src/automation.rs` describes the protocol.
import assert from 'node:assert/strict';
import { withTimeout } from './retry.mjs';

/**
 * A page or a frame. A tab from `browsers/drivers.mjs` works too.
 * @typedef {import('playwright-core').Page | import('playwright-core').FrameLocator} Scope
 */

/**
 * Calls a function in the document of `scope`.
 * @param {Scope} scope
 * @param {Function} fn
 * @param {unknown} [arg]
 */
export async function evaluateIn(scope, fn, arg) {
  const target = 'evaluate' in scope ? scope : await (await scope.owner().elementHandle()).contentFrame();
  return target.evaluate(fn, arg);
}

/**
 * Runs in the page.
 * @param {'applied' | 'saved'} kind
 * @returns {Promise<boolean>}
 */
function requestAcknowledgement(kind) {
  const root = document.documentElement;
  const id = globalThis.lastAcknowledgementId = (globalThis.lastAcknowledgementId ?? 0) + 1;
  return new Promise((resolve) => {
    const check = (isNewEngine) => {
      const isAcknowledged = Number(root.dataset[kind]) >= id;
      if (isAcknowledged || root.dataset.engine === 'stopped') {
        observer.disconnect();
        resolve(isAcknowledged);
      } else if (isNewEngine && root.dataset.engine === 'running') {
        dispatchEvent(new CustomEvent('ottla-automation', { detail: `${kind} ${id}` }));
      }
    };
    const observer = new MutationObserver((changes) => check(changes.some(({ attributeName }) => attributeName === 'data-engine')));
    observer.observe(root, { attributeFilter: ['data-engine', `data-${kind}`] });
    check(true);
  });
}

/**
 * Waits for an acknowledgement, and first for the engine to start.
 * @param {Scope} scope
 * @param {'applied' | 'saved'} kind
 * @returns {Promise<boolean>} `false` if the engine has crashed instead.
 */
export const acknowledged = (scope, kind) => withTimeout(`data-${kind}`, evaluateIn(scope, requestAcknowledgement, kind));

/**
 * Waits until the engine has applied all input so far, and the page has rendered its response.
 * @param {Scope} scope
 */
export async function applied(scope) {
  assert.ok(await acknowledged(scope, 'applied'), 'the engine has crashed');
}

/**
 * Lets virtual time pass at once, even while it is paused. It stops early at a lesson's automatic pause.
 * @param {Scope} scope
 * @param {number} ms At most ten minutes.
 */
export async function advance(scope, ms) {
  assert.ok(ms >= 0 && ms <= 600_000, `cannot advance by ${ms} ms`);
  await applied(scope);
  await evaluateIn(scope, (detail) => dispatchEvent(new CustomEvent('ottla-automation', { detail })), `advance ${Math.ceil(ms)}`);
  await applied(scope);
}
