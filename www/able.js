// Says in plain words why the program can't run here, if it can't. A classic script in the oldest JavaScript there is: browsers run
// no modules in pages that were opened as files, and old ones none at all. What it looks for is what the README names the oldest
// browsers by: Chrome and Edge 111, Firefox 121, Safari 16.4.
(function () {
  /** @returns {boolean} Whether workers can be modules. */
  function hasModuleWorkers() {
    var asked = false;
    /** @type {any} */
    var options = { get type() { asked = true; throw new Error('enough'); } };
    try {
      new Worker('blob:none', options).terminate();
    } catch (error) {
      // Nothing is to be loaded: only whether the browser asks for the type counts.
    }
    return asked;
  }

  /**
   * @returns {boolean} Whether WebAssembly has references, the youngest thing that the program is compiled to; and whether the browser
   * knows that the page's policy allows it.
   */
  function hasReferences() {
    // A module with one function: (func ref.null extern drop).
    var module = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0, 10, 7, 1, 5, 0, 208, 111, 26, 11];
    try {
      var bytes = new Uint8Array(module);
      return WebAssembly.validate(bytes) && new WebAssembly.Module(bytes) instanceof WebAssembly.Module;
    } catch (error) {
      return false;
    }
  }

  /**
   * @returns {boolean} Whether the browser has the features that set the minimum versions: `color-mix()` (Chrome), `:has()` (Firefox),
   * and adopted style sheets (Safari), without which the content security policy blocks the code editor's styles.
   */
  function hasStyles() {
    return CSS.supports('color', 'color-mix(in srgb, red, blue)') && CSS.supports('selector(:has(a))') && 'adoptedStyleSheets' in document;
  }

  /** @returns {string} What is in the way, and what to do; empty if nothing is. */
  function obstacle() {
    if (location.protocol === 'file:') {
      return 'This page was opened as a file, and browsers run no programs from there. Serve its folder and open the address it '
        + 'gets: \u201cpython3 -m http.server\u201d in the folder does it, then http://localhost:8000.';
    }
    if (typeof HTMLDialogElement === 'function' && hasModuleWorkers() && hasReferences() && hasStyles()) return '';
    return 'This browser is too old for the cluster, or forbids WebAssembly. It runs in Chrome and Edge from 111, Firefox from 121 '
      + 'and Safari from 16.4. The lesson can be read here all the same.';
  }

  var words = obstacle();
  if (words === '') return;
  document.documentElement.setAttribute('data-engine', 'none');
  ['boot-notice', 'home-notice'].forEach(function (id) {
    var notice = document.getElementById(id);
    if (notice) notice.textContent = words;
  });
})();
