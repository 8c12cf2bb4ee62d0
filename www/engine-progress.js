// `<ottla-engine-progress>`: a progress bar for the engine's download, which takes many seconds on a slow connection.

/** The uncompressed size of the engine's module, which the build fills in. `Content-Length` has only the compressed size. */
const ENGINE_BYTES = 0;

let receivedBytes = 0;

class EngineProgress extends HTMLElement {
  #bar = document.createElement('progress');

  connectedCallback() {
    this.#bar.max = ENGINE_BYTES;
    this.#bar.setAttribute('aria-label', this.dataset.label ?? '');
    this.replaceChildren(this.#bar);
    this.update();
  }

  update() {
    this.#bar.value = receivedBytes;
    this.hidden = receivedBytes >= ENGINE_BYTES;
  }
}

customElements.define('ottla-engine-progress', EngineProgress);

/**
 * Counts the bytes of the engine's module as they arrive.
 * @param {Response} response
 */
export function trackEngineDownload(response) {
  receivedBytes = 0;
  countBytes(response, (bytes) => {
    receivedBytes = bytes;
    for (const element of document.querySelectorAll('ottla-engine-progress')) {
      if (element instanceof EngineProgress) element.update();
    }
  });
}

/**
 * Reports how many bytes of a response have arrived, without consuming it.
 * @param {Response} response
 * @param {(bytes: number) => void} onProgress
 */
export function countBytes(response, onProgress) {
  let total = 0;
  const counter = new WritableStream({
    write(/** @type {Uint8Array} */ bytes) {
      total += bytes.length;
      onProgress(total);
    },
  });
  // The original response fails too, and that failure is reported.
  response.clone().body?.pipeTo(counter).catch(() => {});
}
