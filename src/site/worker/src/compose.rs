//! The export through which `www/compose-check/runner.js` checks a Compose file. Its worker opens no lab of its own.

use ottla_lab::ComposeInputs;
use ottla_view::envelope::encode;
use wasm_bindgen::prelude::wasm_bindgen;

/// Checks a file with its `.env`, and returns the report as JSON.
#[wasm_bindgen(js_name = checkCompose)]
pub fn check_compose(file: &str, env: Option<String>) -> String {
    let mut inputs = ComposeInputs::default();
    if let Some(env) = env {
        inputs.files.insert(".env".to_owned(), env.into_bytes());
    }
    encode(&ottla_lab::check_compose(file.as_bytes(), &inputs))
}
