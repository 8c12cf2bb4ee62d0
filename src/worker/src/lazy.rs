//! The import through which the published engine loads its lazy chunk.
//!
//! `tools/src/split` replaces every lazy function with a stub that calls this import first. `www/worker.js` defines it.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = ottlaLinkChunk)]
    fn link_chunk();
}

/// Keeps the import in the module. Nothing else calls it until the module is split.
#[wasm_bindgen(js_name = keepChunkImport)]
pub fn keep_chunk_import() {
    link_chunk();
}
