// Formats an author's text: `code`, **bold**, and the names of actors as chips. Everything is inserted as text.
import { h, svg } from '../shared/dom.js';

/** @import { Head } from './session.js' */

/** The order of `src/site/ui/src/model/chips.rs`, so that an actor has the colour that it had in the lesson. */
const HUES = [0, 1, 2, 4, 6, 5, 3];

/** @param {Head} head */
const actorNames = ({ actor = [], experiment }) => [...new Set([...actor.map(({ name }) => name), ...experiment.actors ?? []])];

/**
 * The class that sets `--hue` to an actor's colour.
 * @param {Head} head
 * @param {string} name
 */
export const hue = (head, name) => `hue-${HUES[Math.max(0, actorNames(head).indexOf(name)) % HUES.length]}`;

/**
 * The class that sets `--hue` to a key's colour. As in `marks.rs`, keys take the hues from the last one.
 * @param {number} rank
 */
export const keyHue = (rank) => `hue-${HUES.length - 1 - (rank % HUES.length)}`;

/** @param {string} name */
export const letter = (name) => / (\w)$/.exec(name)?.[1] ?? name[0];

/**
 * @param {Head} head
 * @param {string} name
 */
function chip(head, name) {
  const isConsumer = head.actor?.find((actor) => actor.name === name)?.role === 'consumer' || name.startsWith('Consumer');
  return h('span', { translate: 'no', class: `actor ${hue(head, name)}${isConsumer ? ' is-consumer' : ''}` },
    h('i', { 'aria-hidden': 'true', 'data-letter': letter(name) }), h('span', {}, name));
}

/**
 * @param {Head} head
 * @param {string} text
 * @returns {(Node | string)[]}
 */
export function rich(head, text) {
  const names = head.experiment.actors ?? [];
  const patterns = ['`[^`]+`', '\\*\\*.+?\\*\\*', ...names.map((name) => `\\b${name.replace(/[^\w ]/g, '\\$&')}\\b`)];
  return text.split(new RegExp(`(${patterns.join('|')})`)).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('`')) return h('code', {}, part.slice(1, -1));
    return part.startsWith('**') ? h('b', {}, rich(head, part.slice(2, -2))) : chip(head, part);
  });
}

/** The sign that a sentence shares with its subject. */
export const eye = () => h('span', { class: 'eye', 'aria-hidden': 'true' }, svg('svg', { viewBox: '0 0 16 16' },
  svg('path', { d: 'M1.5 8C3 5 5.3 3.5 8 3.5S13 5 14.5 8C13 11 10.7 12.5 8 12.5S3 11 1.5 8Z' }), svg('circle', { cx: 8, cy: 8, r: 2 })));
