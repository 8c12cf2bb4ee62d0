// The buttons of the Code view.
import { h, svg } from '../shared/dom.js';

/** Paths on a 16-unit grid. */
const ICONS = {
  run: 'M4.5 3v10l8.5-5z',
  stop: 'M4 4h8v8H4z',
  fault: 'M9 1.5 3.5 9h4L7 14.5 12.5 7h-4z',
  rewind: 'M2.5 2.5V6H6M2.9 6A5.5 5.5 0 1 1 2.5 8.5',
  add: 'M8 3v10M3 8h10',
  close: 'm4.5 4.5 7 7m0-7-7 7',
  download: 'M8 2.5v8M4.5 7 8 10.5 11.5 7M3 13.5h10',
  file: 'M3.5 2h5.5l3.5 3.5V14h-9zM9 2v3.5h3.5',
};

/**
 * A button. A disabled one can keep the focus, so that pressing Run or Stop does not lose the keyboard's place.
 * @param {string} text
 * @param {() => unknown} action
 * @param {{ class?: string, icon?: keyof typeof ICONS, label?: string, isDisabled?: boolean, isPressed?: boolean }} [options]
 */
export function button(text, action, { icon, label, isDisabled, isPressed, ...options } = {}) {
  const attributes = {
    type: 'button',
    class: `button ${options.class ?? ''}`,
    title: label,
    'aria-label': label,
    'aria-disabled': isDisabled && 'true',
    'aria-pressed': isPressed === undefined ? undefined : String(isPressed),
    onclick: () => isDisabled || action(),
  };
  return h('button', attributes, icon && svg('svg', { class: `icon is-${icon}`, viewBox: '0 0 16 16', 'aria-hidden': 'true' }, svg('path', { d: ICONS[icon] })), text);
}
