//! Compiles the message catalogues in `messages/` into Rust, so that no catalogue is parsed in the browser and a missing
//! message or placeholder is a compile error.
//!
//! A crate calls [`generate`] from its `build.rs` and includes the result:
//!
//! ```text
//! mod messages {
//!     include!(concat!(env!("OUT_DIR"), "/messages.rs"));
//! }
//! ```
//!
//! After `use crate::messages::msg`, the Fluent message `play = Play` is `msg!(play)`, a `&'static str`, and
//! `why-idle = Why is { $consumer } idle?` is `msg!(why_idle, consumer = name)`, a `String`. A placeholder takes any
//! `Display` value, and `msg!(why_idle, consumer)` is short for `consumer = consumer`.
//!
//! [`javascript_module`] compiles the catalogues of the console and the Code view.
//!
//! The supported subset of Fluent is text, string literals, variables and selectors on a variable. `OTTLA_LANGUAGE` selects
//! a folder of `messages/`; a message that it lacks stays English. The site's build sets `OTTLA_MANUAL` to a folder that
//! receives the text of each `manual.ftl`, which is then not compiled in.

mod code;
mod javascript;
mod manual;

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};
use thiserror::Error;

const ENGLISH: &str = "en";

/// A catalogue that cannot be compiled.
#[derive(Debug, Error)]
pub enum CatalogError {
    /// A file or folder cannot be read or written.
    #[error("{0}: {1}")]
    Io(PathBuf, io::Error),
    /// A file is not valid Fluent.
    #[error("{file}:{line}: {reason}")]
    Syntax {
        /// The file name.
        file: String,
        /// The line, counted from 1.
        line: usize,
        /// The parser's message.
        reason: String,
    },
    /// A message is defined twice, uses unsupported syntax, or does not match its English original.
    #[error("message {0}: {1}")]
    Message(String, String),
    /// There are no plural rules for the language.
    #[error("unknown language {0}")]
    Language(String),
}

/// The name and text of one `.ftl` file.
type File = (String, String);

/// Compiles `messages/<language>/<name>/*.ftl` into `messages.rs` in cargo's `OUT_DIR`.
///
/// # Panics
/// If a catalogue cannot be compiled, which fails the build with the file and line.
pub fn generate(name: &str) {
    generate_for_module(name, "messages");
}

/// As [`generate`], for a crate that includes the result in a module with another name.
///
/// # Panics
/// As [`generate`].
pub fn generate_for_module(name: &str, module: &str) {
    if let Err(error) = write(name, module) {
        panic!("{error}");
    }
}

/// Compiles `<messages>/<language>/<name>/*.ftl` into the site's module `<name>/messages.js`, which exports `t(id, values)`.
///
/// # Errors
/// The catalogue cannot be read or compiled.
pub fn javascript_module(messages: &Path, name: &str) -> Result<String, CatalogError> {
    let language = language();
    let (english, translated) = read_catalogue(messages, name, &language)?;
    javascript::module(&english, &language, &translated)
}

fn write(name: &str, module: &str) -> Result<(), CatalogError> {
    let folder = |variable: &str| PathBuf::from(env::var_os(variable).expect("cargo sets it for build scripts"));
    let package = folder("CARGO_MANIFEST_DIR");
    let root = package.ancestors().find(|parent| parent.join("messages").join(ENGLISH).is_dir());
    let messages = root.unwrap_or(&package).join("messages");
    println!("cargo::rerun-if-env-changed=OTTLA_LANGUAGE");
    let language = language();
    let (mut english, mut translated) = read_catalogue(&messages, name, &language)?;
    println!("cargo::rerun-if-env-changed=OTTLA_MANUAL");
    if let Some(manual) = env::var_os("OTTLA_MANUAL").map(PathBuf::from) {
        let texts = manual::extract(name, &mut english, &mut translated)?.join("\0");
        let written = fs::create_dir_all(&manual).and_then(|()| fs::write(manual.join(name), texts));
        written.map_err(|error| CatalogError::Io(manual, error))?;
    }
    let out = folder("OUT_DIR").join("messages.rs");
    let code =
        code::module(&english, &language, &translated)?.replace("$crate::messages", &format!("$crate::{module}"));
    fs::write(&out, code).map_err(|error| CatalogError::Io(out, error))
}

fn language() -> String {
    env::var("OTTLA_LANGUAGE").unwrap_or_else(|_| ENGLISH.to_owned())
}

/// The English files of a catalogue, and its translated files if there are any.
fn read_catalogue(messages: &Path, name: &str, language: &str) -> Result<(Vec<File>, Vec<File>), CatalogError> {
    let translated = messages.join(language).join(name);
    let translated = if language != ENGLISH && translated.is_dir() { read(&translated)? } else { Vec::new() };
    Ok((read(&messages.join(ENGLISH).join(name))?, translated))
}

fn read(folder: &Path) -> Result<Vec<File>, CatalogError> {
    let is_build_script = env::var_os("OUT_DIR").is_some();
    if is_build_script {
        println!("cargo::rerun-if-changed={}", folder.display());
    }
    let failed = |path: &Path, error| CatalogError::Io(path.to_owned(), error);
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| failed(folder, error))? {
        let path = entry.map_err(|error| failed(folder, error))?.path();
        if path.extension().is_some_and(|extension| extension == "ftl") {
            let text = fs::read_to_string(&path).map_err(|error| failed(&path, error))?;
            files.push((path.display().to_string(), text.trim_start_matches('\u{feff}').replace("\r\n", "\n")));
        }
    }
    files.sort();
    Ok(files)
}
