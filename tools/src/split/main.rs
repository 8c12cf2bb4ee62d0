//! Splits the engine's module by a recording of the functions that lessons run. The module must have demangled function names.
//!
//! - `split cut FILE.wasm RECORDING CHUNK.wasm...` moves functions out of FILE.wasm and into the chunks.
//! - `split mark FILE.wasm MARKED.wasm` writes a module that marks each function that runs.
//! - `split record FILE.wasm RECORDING MARKS...` writes the recording. It takes the marks for each module but the last chunk.
//!
//! `cargo xtask build` runs the first, and `cargo xtask record-engine` the others.
mod cut;
mod mark;
mod place;
mod recording;
#[cfg(test)]
mod tests;

use std::fs;

use anyhow::{Context, Result, bail};
use walrus::{Module, ModuleConfig};

use recording::Recording;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["cut", file, recording, chunks @ ..] => cut_file(file, recording, chunks),
        ["mark", file, marked] => {
            let mut module = read(file)?;
            mark::instrument(&mut module)?;
            Ok(fs::write(marked, module.emit_wasm())?)
        }
        ["record", file, recording, marks @ ..] => {
            let marks = marks.iter().map(|marks| fs::read(marks).with_context(|| marks.to_string()));
            let marks = marks.collect::<Result<Vec<_>>>()?;
            Ok(fs::write(recording, Recording::from_marks(&read(file)?, &marks)?.to_string())?)
        }
        _ => bail!("split cut FILE RECORDING CHUNK... | mark FILE MARKED | record FILE RECORDING MARKS..."),
    }
}

fn cut_file(file: &str, recording: &str, chunks: &[&str]) -> Result<()> {
    let text = fs::read_to_string(recording).with_context(|| recording.to_string())?;
    let recording = Recording::parse(&text).with_context(|| recording.to_string())?;
    let count = chunks.len().try_into()?;
    let parts = {
        let module = read(file)?;
        place::check_host(&module)?;
        place::parts(&module, &recording, count)
    };
    for (path, module) in [file].iter().chain(chunks).zip(cut::cut(|| read(file), &parts, count)?) {
        fs::write(path, module)?;
    }
    Ok(())
}

fn read(file: &str) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    config.parse_file(file).with_context(|| file.to_string())
}
