//! Embeds the course: each lesson's file with its code, for the check, and the part that a lab needs as JSON, so that the
//! site needs no TOML or markdown parser.

use ottla_prose::{Block, Chapter, CommandHint, blocks, course, halves, read_lesson};
use std::{env, fmt::Write as _, fs, path::PathBuf};

fn main() {
    ottla_catalog::generate("lesson");
    let folder = |name: &str| PathBuf::from(env::var_os(name).expect("cargo says where"));
    let lessons = folder("CARGO_MANIFEST_DIR").join("../../lessons");
    println!("cargo::rerun-if-changed=build.rs");
    if lessons.join("code").is_dir() {
        println!("cargo::rerun-if-changed={}", lessons.join("code").display());
    }
    let (mut texts, mut played) = (String::from("&[\n"), String::from("&[\n"));
    for id in course().iter().flat_map(Chapter::ids) {
        let file = lessons.join(format!("{id}.md"));
        println!("cargo::rerun-if-changed={}", file.display());
        let text = read_lesson(&file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        let (head, steps) = parts(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        writeln!(texts, "({id:?}, {text:?}),").expect("a text takes any text");
        writeln!(played, "({id:?}, {head:?}, {steps:?}),").expect("a text takes any text");
    }
    for (name, table) in [("texts.rs", texts), ("played.rs", played)] {
        fs::write(folder("OUT_DIR").join(name), table + "]").expect("cargo's folder can be written to");
    }
}

/// Extracts the front matter and the blocks that involve the lab: commands and predictions.
fn parts(text: &str) -> Result<(String, String), String> {
    let text = ottla_text::plain(text);
    let (head, body) = halves(&text).ok_or("a lesson must start with a TOML header between two +++ lines")?;
    let mut head: toml::Table = toml::from_str(head).map_err(|error| error.to_string())?;
    // Only the check needs these, and it reads the original file.
    for checked in ["wrong", "solution"] {
        head.insert(checked.to_owned(), toml::Value::Array(Vec::new()));
    }
    head.remove("wrong_code");
    let is_played = |block: &Block| {
        matches!(
            block,
            Block::Run { .. }
                | Block::Predict { .. }
                | Block::Type { .. }
                | Block::Find { .. }
                | Block::Edit { .. }
                | Block::Test { .. }
                | Block::Step(_)
                | Block::Check(_)
                | Block::Remember(_)
        )
    };
    let steps: Vec<Block> = blocks(body)?.into_iter().filter(is_played).map(without_prose).collect();
    let json = |error: serde_json::Error| error.to_string();
    Ok((serde_json::to_string(&head).map_err(json)?, serde_json::to_string(&steps).map_err(json)?))
}

/// Drops the text that only the window shows, which would add to the engine's download size.
fn without_prose(mut block: Block) -> Block {
    match &mut block {
        Block::Predict { question, answers, because, .. } => (*question, *answers, *because) = Default::default(),
        Block::Find { given: CommandHint::Words(text) | CommandHint::Blank { instruction: text, .. }, .. } => {
            text.clear()
        }
        Block::Edit { instruction, .. } | Block::Test { instruction, .. } => instruction.clear(),
        Block::Step(head) => (head.later, head.scene) = (None, None),
        _ => {}
    }
    block
}
