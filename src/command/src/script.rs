//! Executes files as scripts: `PATH` lookup, the execute permission check and shebang lines.

use crate::{
    catalogue::{Catalogue, DIRECTORIES},
    files::{Files, resolve},
    program::Invocation,
};

/// The result of trying to execute a file.
#[derive(Clone, Debug)]
pub enum Script {
    /// The invocation of the script's interpreter.
    Runs(Invocation),
    /// The file cannot be executed. Contains the error message and exit code.
    Refused(&'static str, u8),
}

/// Whether a path names a catalogue program in a standard directory.
fn is_system(catalogue: Catalogue, path: &str) -> bool {
    path.rsplit_once('/').is_some_and(|(directory, _)| DIRECTORIES.contains(&directory)) && catalogue.has(path)
}

/// Finds the file for an invocation, by its explicit path or by searching `PATH`.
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

/// Resolves an invocation to a script. Returns `None` for a catalogue program or an unknown command.
pub fn script_of(files: Files<'_>, call: &Invocation) -> Option<Script> {
    let path = path_of(files, call)?;
    let name = resolve(&call.cwd, &path);
    if files.mode(&name) & 0o111 == 0 {
        return Some(Script::Refused("Permission denied", 126));
    }
    // An unmodified script in Kafka's installation runs the catalogue program with the same name.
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
    // The kernel splits only on spaces and tabs, so the CR of a Windows line ending becomes part of the name.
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
