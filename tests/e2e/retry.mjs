// Polling and timeouts. This is the only file of the tests that may use a timer.
import { setTimeout as sleep } from 'node:timers/promises';

/** Only a failing test waits this long, so it allows for a busy machine. */
export const TIMEOUT_MS = 60_000;
const POLL_MS = 50;

/** The pause between two checks of a polling loop. */
export const pollInterval = () => sleep(POLL_MS);

/**
 * Calls `check` until it does not throw, and returns its result. After the timeout, its last error is thrown.
 * @template T
 * @param {() => T | Promise<T>} check
 * @returns {Promise<T>}
 */
export async function retry(check, { timeout = TIMEOUT_MS } = {}) {
  for (const deadline = Date.now() + timeout; ; await pollInterval()) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() >= deadline) throw error;
    }
  }
}

/**
 * Rejects if `promise` does not settle in time.
 * @template T
 * @param {string} what What the promise waits for.
 * @param {Promise<T>} promise
 * @returns {Promise<T>}
 */
export function withTimeout(what, promise) {
  const error = new Error(`timed out waiting for ${what}`);
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(error), TIMEOUT_MS);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
