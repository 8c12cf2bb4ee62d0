//! `bindgen FILE.wasm OUT_DIR`: `wasm-bindgen --target web`, for a release. Serves `cargo xtask build`.
//! With `--names` functions keep theirs, by which `split` knows them.
fn main() -> anyhow::Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let (wasm, out, has_names) = match args.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        [wasm, out] => (wasm.to_string(), out.to_string(), false),
        [wasm, out, "--names"] => (wasm.to_string(), out.to_string(), true),
        _ => anyhow::bail!("bindgen FILE.wasm OUT_DIR [--names]"),
    };
    wasm_bindgen_cli_support::Bindgen::new()
        .web(true)?
        .typescript(false)
        .omit_default_module_path(false) // the command-line tool's default, not the library's
        .demangle(has_names)
        .remove_name_section(!has_names) // nearly all that wasm-opt would save after fat LTO
        .remove_producers_section(true)
        .input_path(wasm)
        .generate(out)
}
