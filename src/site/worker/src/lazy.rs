//! The imports through which the published engine loads its chunks.
//!
//! `tools/src/split` replaces every lazy function with a stand-in that calls `link_chunk` until its chunk is linked.
//! `www/worker.js` defines the imports.
#![allow(unreachable_pub, reason = "wasm-bindgen exports only public functions")]

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = ottlaLinkChunk)]
    fn link_chunk();
    /// The text of a manual page's message, which is stored in the first chunk.
    #[wasm_bindgen(js_name = ottlaManualText)]
    pub fn manual_text(key: &str) -> String;
}

/// Keeps the import in the module. Nothing else calls it until the module is split.
#[wasm_bindgen(js_name = keepChunkImport)]
pub fn keep_chunk_import() {
    link_chunk();
}
