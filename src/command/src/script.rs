//! Files that are programs: their mode, and what their first line asks for. Serves whoever starts programs; invariant: a file runs only if
//! its mode says so.

use crate::{
    catalogue::{Catalogue, DIRECTORIES},
    files::{Files, resolve},
    program::Invocation,
};

/// What a file is that was called as a program.
#[derive(Clone, Debug)]
pub enum Script {
    /// It runs as this call.
    Runs(Invocation),
    /// It does not; the reason, and the exit code.
    Refused(&'static str, u8),
}

/// Whether a path names a program of the system rather than a file.
fn is_system(catalogue: Catalogue, path: &str) -> bool {
    path.rsplit_once('/').is_some_and(|(directory, _)| DIRECTORIES.contains(&directory)) && catalogue.has(path)
}

/// The file that a call means: by its path, or in one of the directories of `PATH`. `None` if it means no file.
fn path_of(files: Files<'_>, call: &Invocation) -> Option<String> {
    let is_file = |path: &String| files.exists(&resolve(&call.cwd, path));
    if call.name.contains('/') {
        return Some(call.name.clone()).filter(is_file);
    }
    let directories = call.env.variables.get("PATH")?.split(':');
    let paths = directories.filter(|directory| !DIRECTORIES.contains(directory));
    let paths = paths.map(|directory| format!("{}/{}", if directory.is_empty() { "." } else { directory }, call.name));
    paths.filter(is_file).find(|path| files.mode(&resolve(&call.cwd, path)) & 0o111 != 0)
}

/// The script that a call starts; `None` if it means a program of the catalogue, or nothing.
pub fn script_of(files: Files<'_>, call: &Invocation) -> Option<Script> {
    let path = path_of(files, call)?;
    let name = resolve(&call.cwd, &path);
    if files.mode(&name) & 0o111 == 0 {
        return Some(Script::Refused("Permission denied", 126));
    }
    // An unchanged script of Kafka's installation only starts the program of its name.
    if files.is_preinstalled(&name) {
        return None;
    }
    let data = files.read_all(&name)?;
    let first = data.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let first = String::from_utf8_lossy(first).into_owned();
    let started = |interpreter: &str, option: Option<&str>| {
        let args = option.into_iter().map(str::to_owned).chain([path.clone()]).chain(call.args.iter().cloned());
        Script::Runs(Invocation { name: interpreter.to_owned(), args: args.collect(), ..call.clone() })
    };
    let Some(line) = first.strip_prefix("#!") else { return Some(started("bash", None)) };
    // A kernel knows blanks and tabs alone: the sign of a Windows line end belongs to the name.
    let line = line.trim_matches([' ', '\t']);
    let (interpreter, option) = match line.split_once([' ', '\t']) {
        Some((interpreter, option)) => (interpreter, Some(option.trim_start_matches([' ', '\t']))),
        None => (line, None),
    };
    Some(match is_system(call.env.catalogue, interpreter) {
        true => started(interpreter, option),
        false => Script::Refused("cannot execute: required file not found", 127),
    })
}
