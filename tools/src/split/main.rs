//! `split FILE.wasm REST.wasm LATER.txt` divides a program's module: functions that a visitor's first step does without become a module of
//! their own, which follows while people read. `split --mark FILE.wasm` lets a module note what is called, for that list.
//!
//! Serves `cargo xtask build` and `cargo xtask first-calls`. A function that the list does not know stays in the first module.
mod cut;
mod mark;
mod name;

use std::{collections::HashSet, fs};

use anyhow::{Context, Result, bail};
use walrus::{Module, ModuleConfig};

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["--mark", file] => {
            let mut module = read(file)?;
            mark::mark(&mut module);
            Ok(fs::write(file, module.emit_wasm())?)
        }
        [file, rest, list] => {
            let list = fs::read_to_string(list).with_context(|| list.to_string())?;
            let words = list.lines().filter(|line| !line.starts_with('#')).flat_map(str::split_whitespace);
            let (first, later) = cut::cut([read(file)?, read(file)?], &words.collect::<HashSet<_>>())?;
            fs::write(rest, later)?;
            Ok(fs::write(file, first)?)
        }
        _ => bail!("split FILE.wasm REST.wasm LATER.txt, or split --mark FILE.wasm"),
    }
}

fn read(file: &str) -> Result<Module> {
    let mut config = ModuleConfig::new();
    config.generate_name_section(false).generate_producers_section(false);
    config.parse_file(file).with_context(|| file.to_string())
}
