//! Runs a wasm program of tests in a browser. Serves `cargo xtask test-wasm`, which has cargo start it in the tests' place.

fn main() -> anyhow::Result<()> {
    wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(std::env::args_os())
}
