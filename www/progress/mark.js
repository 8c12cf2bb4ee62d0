// The round mark of a result. Each status has its own shape, so that colour is never the only difference.
import { h } from '../shared/dom.js';
import { message } from '../shared/message.js';

/** @param {import('./status.js').Status} status */
export function mark(status) {
  const icon = status === 'new' || status === 'begun' ? '' : message(`icon-${status}`);
  return h('i', { class: 'progress-mark', 'data-status': status }, icon);
}
