//! `seal INPUT.wasm OUTPUT.wasm` finishes the Python interpreter's module: it removes all imports, and bounds the work of a call.
//!
//! The result can reach nothing outside its own memory, and cannot hang the worker.
mod fuel;
mod imports;

use anyhow::{Context, Result, bail, ensure};
use walrus::{ModuleConfig, passes::gc};

/// The memory and the exports of `src/runtime/monty/src/main.rs`. The other exports serve only wasm-bindgen.
const EXPORTS: [&str; 6] = ["memory", "initialize", "reserve", "buffer", "respond", "fill_random"];

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [input, output] = args.as_slice() else { bail!("seal INPUT.wasm OUTPUT.wasm") };
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    let mut module = config.parse_file(input).with_context(|| input.clone())?;

    let unused = module.exports.iter().filter(|export| !EXPORTS.contains(&export.name.as_str()));
    for id in unused.map(walrus::Export::id).collect::<Vec<_>>() {
        module.exports.delete(id);
    }
    ensure!(module.exports.iter().count() == EXPORTS.len(), "{input} must export {EXPORTS:?}");
    module.customs = walrus::ModuleCustomSections::default();
    gc::run(&mut module);
    let fill_random = module.exports.get_func("fill_random")?;
    imports::replace_all(&mut module, fill_random)?;
    fuel::meter(&mut module);
    module.emit_wasm_file(output)
}
