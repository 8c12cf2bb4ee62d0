// Draws the diagram's arrows between boxes that CSS has placed.
import { svg } from '../shared/dom.js';

/** @typedef {{ from: Element, to: Element, isFailed: boolean }} Wire */

/** The distance from a target at which its arrow turns, and from a box's corner within which no arrow ends. */
const TURN_PX = 13;
const CORNER_PX = 10;

/** @type {(value: number, box: DOMRect) => number} */
const within = (value, { top, bottom }) => Math.max(top + CORNER_PX, Math.min(value, bottom - CORNER_PX));

/**
 * A path from one box's side to the facing side of another. It is straight if the boxes' heights overlap. A flat box is part of the path.
 * @param {DOMRect} from
 * @param {DOMRect} to
 */
function route(from, to) {
  const isFlat = from.height < CORNER_PX;
  const [startX, endX, direction] = from.left < to.left ? [isFlat ? from.left : from.right, to.left, 1] : [from.left, to.right, -1];
  const endY = within(from.top + from.height / 2, to);
  const startY = isFlat ? from.top + from.height / 2 : within(endY, from);
  const head = 5 * direction;
  return `M${startX} ${startY}H${endX - TURN_PX * direction}V${endY}H${endX - direction}m${-head} -4.5l${head} 4.5l${-head} 4.5`;
}

/** @type {ResizeObserver | undefined} The page has one diagram at a time. */
let observer;

/**
 * Adds the arrows to a figure, and draws them again whenever its size changes.
 * @param {HTMLElement} figure
 * @param {Wire[]} wires
 */
export function withWires(figure, wires) {
  const layer = svg('svg', { class: 'compose-wires', 'aria-hidden': 'true' });
  figure.append(layer);
  observer?.disconnect();
  observer = new ResizeObserver(() => {
    const { x, y, width, height } = layer.getBoundingClientRect();
    layer.setAttribute('viewBox', `${x} ${y} ${width} ${height}`);
    layer.replaceChildren(...wires.map(({ from, to, isFailed }) => (
      svg('path', { class: isFailed ? 'is-failed' : 'is-passed', d: route(from.getBoundingClientRect(), to.getBoundingClientRect()) }))));
  });
  observer.observe(figure);
  return figure;
}
