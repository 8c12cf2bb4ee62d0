// @ts-check
import { hash } from 'node:crypto';

const MODULUS = 2 ** 31 - 1;

/** Park and Miller's generator. Each name has a stream of its own, so a filter does not change a case's input. */
export class Random {
  #state;

  /**
   * @param {number} seed
   * @param {string} name
   */
  constructor(seed, name) {
    this.#state = hash('sha256', `${seed} ${name}`, 'buffer').readUInt32BE() % (MODULUS - 1) + 1;
  }

  /**
   * A whole number, with both bounds included.
   * @param {number} low
   * @param {number} high
   */
  between(low, high) {
    this.#state = this.#state * 48_271 % MODULUS;
    return low + this.#state % (high - low + 1);
  }

  /** Four to eight letters. */
  word() {
    return String.fromCharCode(...Array.from({ length: this.between(4, 8) }, () => this.between(97, 122)));
  }
}
