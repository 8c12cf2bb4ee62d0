//! `split FILE.wasm CHUNK.wasm RULES` moves the functions that RULES marks as lazy out of FILE.wasm and into CHUNK.wasm.
//!
//! `cargo xtask build` runs it on the engine, with `src/site/worker/lazy.rules`. The module must have demangled function names.
mod cut;
mod rules;

use std::fs;

use anyhow::{Context, Result, bail};
use walrus::{Module, ModuleConfig};

use rules::Rules;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [file, chunk_file, rules_file] = args.as_slice() else { bail!("split FILE.wasm CHUNK.wasm RULES") };
    let text = fs::read_to_string(rules_file).with_context(|| rules_file.clone())?;
    let rules = Rules::parse(&text).with_context(|| rules_file.clone())?;
    let module = read(file)?;
    rules
        .check(module.funcs.iter().filter_map(|function| function.name.as_deref()))
        .with_context(|| rules_file.clone())?;
    let (first, chunk) = cut::cut([module, read(file)?], &rules)?;
    fs::write(chunk_file, chunk)?;
    Ok(fs::write(file, first)?)
}

fn read(file: &str) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    config.parse_file(file).with_context(|| file.to_string())
}
