//! Pathname expansion. By default, hidden files and other hosts' node directories match only if the pattern starts with their
//! first character.

use super::options::Options;
use crate::lang::{has_glob, matches_glob};
use ottla_collections::OrderedSet;
use ottla_command::files::{Files, resolve};

type Pattern = [(char, bool)];

/// Returns the paths that match `pattern`, which is expanded one path component at a time.
pub(super) fn file_names(files: Files<'_>, cwd: &str, pattern: &Pattern, options: &Options) -> Vec<String> {
    let absolute = pattern.first() == Some(&('/', false));
    let base = if absolute { "" } else { cwd };
    let components: Vec<&Pattern> = pattern.split(|(c, _)| *c == '/').filter(|c| !c.is_empty()).collect();
    let mut found = vec![String::new()];
    for (at, component) in components.iter().enumerate() {
        let last = at + 1 == components.len();
        let expand = |prefix: &String| match component {
            [('*', false), ('*', false)] if options.has("globstar") => match_globstar(files, base, prefix, last),
            _ => match_component(files, base, prefix, component, options),
        };
        found = found.iter().flat_map(expand).collect();
    }
    found.retain(|path| {
        let name = resolve(base, path);
        files.exists(&name) || files.is_directory(&name)
    });
    if pattern.last().is_some_and(|(c, _)| *c == '/') {
        found.retain(|path| files.is_directory(&resolve(base, path)));
        found.iter_mut().for_each(|path| path.push('/'));
    }
    if absolute {
        found.iter_mut().for_each(|path| path.insert(0, '/'));
    }
    found
}

fn join_path(prefix: &str, name: &str) -> String {
    if prefix.is_empty() { name.to_owned() } else { format!("{prefix}/{name}") }
}

/// Returns the paths under `prefix` that match one pattern component. A literal component is not checked for existence.
fn match_component(files: Files<'_>, base: &str, prefix: &str, component: &Pattern, options: &Options) -> Vec<String> {
    let text: String = component.iter().map(|(c, _)| *c).collect();
    if !has_glob(component) {
        return vec![join_path(prefix, &text)];
    }
    let directory = resolve(base, prefix);
    let hidden = |name: &str| match directory.is_empty() && files.is_foreign(name) {
        true => !text.starts_with('n'),
        false => name.starts_with('.') && !text.starts_with('.') && !options.has("dotglob"),
    };
    let ignore_case = options.has("nocaseglob");
    let lower = |(c, quoted): &(char, bool)| (c.to_lowercase().next().unwrap_or(*c), *quoted);
    let component: Vec<(char, bool)> =
        if ignore_case { component.iter().map(lower).collect() } else { component.to_vec() };
    let matching = |name: &String| match ignore_case {
        true => matches_glob(&component, &name.to_lowercase()),
        false => matches_glob(&component, name),
    };
    let entries = files.entries(&directory).into_iter().map(|(name, _)| name);
    entries.filter(|name| matching(name) && !hidden(name)).map(|name| join_path(prefix, &name)).collect()
}

/// Expands `**` to the directories under `prefix`, skipping hidden paths. As the last component, it also matches files.
fn match_globstar(files: Files<'_>, base: &str, prefix: &str, last: bool) -> Vec<String> {
    let mut found = OrderedSet::new();
    for path in files.all_below(&resolve(base, prefix)) {
        if path.split('/').any(|name| name.starts_with('.')) {
            continue;
        }
        let directories = path.match_indices('/').map(|(at, _)| path[..at].to_owned());
        found.extend(directories);
        found.extend(last.then(|| path.clone()));
    }
    let current = (!last).then(|| prefix.to_owned());
    current.into_iter().chain(found.into_iter().map(|path| join_path(prefix, &path))).collect()
}
