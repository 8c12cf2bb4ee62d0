// The element `<ottla-code>`, which `src/site/ui/src/view/lazy_view.rs` renders.
import { CodeView } from './view.js';

/** Defines the element. There is one view, so it keeps its open file and undo history while another view is shown. */
export function defineCode() {
  const view = new CodeView();
  customElements.define('ottla-code', class extends HTMLElement {
    connectedCallback() {
      this.append(view.node);
      view.start();
    }

    disconnectedCallback() {
      if (!view.node.isConnected) view.stop();
    }
  });
  return view;
}
