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
fn is_system_program(catalogue: Catalogue, path: &str) -> bool {
    path.rsplit_once('/').is_some_and(|(directory, _)| DIRECTORIES.contains(&directory)) && catalogue.has(path)
}

/// Finds the file for an invocation, by its explicit path or by searching `PATH`.
fn find_script(files: Files<'_>, invocation: &Invocation) -> Option<String> {
    let is_file = |path: &String| files.exists(&resolve(&invocation.cwd, path));
    if invocation.name.contains('/') {
        return Some(invocation.name.clone()).filter(is_file);
    }
    let directories = invocation.env.variables.get("PATH")?.split(':');
    let paths = directories.filter(|directory| !DIRECTORIES.contains(directory));
    let paths =
        paths.map(|directory| format!("{}/{}", if directory.is_empty() { "." } else { directory }, invocation.name));
    paths.filter(is_file).find(|path| files.mode(&resolve(&invocation.cwd, path)) & 0o111 != 0)
}

/// Resolves an invocation to a script. Returns `None` if no file is found, the file cannot be read, or it is an unmodified
/// preinstalled script. The caller should then look in the catalogue.
pub fn script_of(files: Files<'_>, invocation: &Invocation) -> Option<Script> {
    let path = find_script(files, invocation)?;
    let name = resolve(&invocation.cwd, &path);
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
    let run_with = |interpreter: &str, option: Option<&str>| {
        let args = option.into_iter().map(str::to_owned).chain([path.clone()]).chain(invocation.args.iter().cloned());
        Script::Runs(Invocation { name: interpreter.to_owned(), args: args.collect(), ..invocation.clone() })
    };
    let Some(line) = first.strip_prefix("#!") else { return Some(run_with("bash", None)) };
    // The kernel splits only on spaces and tabs, so the CR of a Windows line ending becomes part of the name.
    let line = line.trim_matches([' ', '\t']);
    let (interpreter, option) = match line.split_once([' ', '\t']) {
        Some((interpreter, option)) => (interpreter, Some(option.trim_start_matches([' ', '\t']))),
        None => (line, None),
    };
    Some(match is_system_program(invocation.env.catalogue, interpreter) {
        true => run_with(interpreter, option),
        false => Script::Refused("cannot execute: required file not found", 127),
    })
}
