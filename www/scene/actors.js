// The actors of a lesson, in the scenes that are written in JavaScript.
import { h } from '../shared/dom.js';

/** @import { Actor, Snapshot } from './types.js' */

/**
 * The actor that a process plays.
 * @param {Snapshot} snapshot
 * @param {number} pid
 */
export const actorOf = ({ actors }, pid) => actors.find(({ pids }) => pids.includes(pid));

/**
 * The same chip as in the lesson's text and on the terminal's tab.
 * @param {Actor} actor
 */
export const actorChip = ({ name, letter, hue, is_consumer: isConsumer }) => h('span', { translate: 'no', class: `actor ${hue} ${isConsumer ? 'is-consumer' : ''}` },
  h('i', { 'aria-hidden': 'true', 'data-letter': letter }), h('span', {}, name));
