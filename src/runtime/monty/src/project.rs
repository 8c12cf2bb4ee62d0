//! Finds and rewrites the program's own modules.
//!
//! A program can change `sys.path`, so every file that an import could mean is rewritten here, and `_imports.py` chooses among
//! them. An error in a file is reported only when the program imports it.

use crate::{
    modules,
    rejection::Rejection,
    rewrite::{self, Item, Shared},
};
use ottla_interpreter::Project;
use std::collections::{BTreeMap, BTreeSet};

/// Modules that a file cannot hide: those that CPython has before it searches, and the lab's services, whose stand-ins for
/// CPython may be beside the program.
const ALWAYS_BUILT_IN: &[&str] = &["atexit", "itertools", "ledger", "os", "search", "sys", "time"];

/// The rewritten main file, and the other files by path.
pub(crate) struct Rewritten<'a> {
    pub(crate) main: Item,
    pub(crate) files: BTreeMap<&'a str, Result<Item, Rejection>>,
}

pub(crate) fn rewrite<'a>(source: &str, project: &'a Project) -> Result<Rewritten<'a>, Rejection> {
    let mut shared = Shared { own_modules: own_modules(project), ..Shared::default() };
    let first_pass = rewrite_reachable(source, project, &shared)?;
    let is_single_file = first_pass.files.is_empty() && first_pass.main.uses.own_modules.is_empty();
    if is_single_file && !first_pass.main.uses.modules.contains("configparser") {
        return Ok(first_pass);
    }
    // How a file is rewritten depends on what the others define, which is known only now.
    shared.add(&first_pass.main, false);
    first_pass.files.values().flatten().for_each(|item| shared.add(item, true));
    rewrite_reachable(source, project, &shared)
}

fn rewrite_reachable<'a>(source: &str, project: &'a Project, shared: &Shared) -> Result<Rewritten<'a>, Rejection> {
    let main = rewrite::file(source, None, shared)?;
    let mut names = main.uses.own_modules.clone();
    names.extend(project.package.iter().flat_map(|package| package.split('.')).map(str::to_owned));
    let mut files = BTreeMap::new();
    loop {
        let is_wanted = |path: &str| !files.contains_key(path) && names.contains(module_name(path));
        let Some((path, source)) = project.files.iter().find(|(path, _)| is_wanted(path)) else {
            return Ok(Rewritten { main, files });
        };
        let item = match source {
            Ok(source) => rewrite::file(source, Some(path), shared),
            Err(message) => Err(Rejection::Refused { line: 1, message: message.clone() }),
        };
        if let Ok(item) = &item {
            names.extend(item.uses.own_modules.iter().cloned());
            if item.uses.names.contains("__all__") {
                // `import *` imports the submodules that `__all__` lists.
                names.extend(item.uses.attributes.iter().cloned());
            }
        }
        files.insert(path.as_str(), item);
    }
}

/// The last part of the dotted name of a file's module.
fn module_name(path: &str) -> &str {
    let stem = path.strip_suffix("/__init__.py").or(path.strip_suffix(".py")).unwrap_or(path);
    stem.rsplit('/').next().unwrap_or_default()
}

/// The top-level names that refer to the program's files and directories.
fn own_modules(project: &Project) -> BTreeSet<String> {
    let hides_library = |name: &str| {
        let stems = project.search_path.iter().map(|directory| format!("{}/{name}", directory.trim_end_matches('/')));
        let mut paths = stems.flat_map(|stem| [format!("{stem}.py"), format!("{stem}/__init__.py")]);
        !ALWAYS_BUILT_IN.contains(&name) && paths.any(|path| project.files.contains_key(&path))
    };
    let names = project.files.keys().flat_map(|path| path.trim_end_matches(".py").split('/'));
    names.filter(|name| !modules::exists(name) || hides_library(name)).map(str::to_owned).collect()
}

/// Whether a file has the name of a built-in module.
pub(crate) fn is_named_like_library(path: &str) -> bool {
    modules::exists(module_name(path))
}

/// A file's name in tracebacks: relative to the working directory if it is below it.
pub(crate) fn display_path<'a>(project: &Project, path: &'a str) -> &'a str {
    let below = path.strip_prefix(project.directory.trim_end_matches('/'));
    below.and_then(|rest| rest.strip_prefix('/')).unwrap_or(path)
}
