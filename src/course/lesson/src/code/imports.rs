//! Finds the learner's other files that the programs under test need. Data files are excluded, because programs write to them.

use std::collections::BTreeMap;

const MAX_FILES: usize = 50;
const SETTINGS_EXTENSIONS: [&str; 4] = [".ini", ".cfg", ".conf", ".properties"];

/// Adds the modules that `files` import and the settings files that they name, if `read` finds them.
pub fn add_imported_files(files: &mut BTreeMap<String, String>, read: impl Fn(&str) -> Option<String>) {
    let mut pending: Vec<String> = files.iter().flat_map(|(path, text)| references(path, text)).collect();
    while let Some(path) = pending.pop().filter(|_| files.len() < MAX_FILES) {
        if !files.contains_key(&path)
            && let Some(text) = read(&path)
        {
            pending.extend(references(&path, &text));
            files.insert(path, text);
        }
    }
}

/// The paths that a file may refer to. Most of them do not exist.
fn references(path: &str, text: &str) -> Vec<String> {
    let is_settings = |name: &&str| {
        SETTINGS_EXTENSIONS.iter().any(|suffix| name.ends_with(suffix))
            && !name.starts_with('/')
            && !name.contains("..")
    };
    let mut all: Vec<String> = text.split(['"', '\'']).filter(is_settings).map(str::to_owned).collect();
    for module in imported_modules(text) {
        let name = module.trim_start_matches('.');
        let mut parts: Vec<&str> = path.split('/').collect();
        parts.truncate(if name == module { 0 } else { parts.len().saturating_sub(module.len() - name.len()) });
        for part in name.split('.').filter(|part| !part.is_empty()) {
            parts.push(part);
            all.extend([".py", "/__init__.py"].map(|suffix| parts.join("/") + suffix));
        }
    }
    all
}

/// The dotted names in import statements. `from a import b` gives `a.b`, because `b` can be a module.
fn imported_modules(text: &str) -> Vec<String> {
    let (mut all, mut lines) = (Vec::new(), text.split(['\n', ';']));
    while let Some(line) = lines.next() {
        if !matches!(line.split_whitespace().next(), Some("import" | "from")) {
            continue;
        }
        let mut statement = line.to_owned();
        while (statement.contains('(') && !statement.contains(')') || statement.trim_end().ends_with('\\'))
            && let Some(next) = lines.next()
        {
            statement.push_str(next);
        }
        let words =
            statement.split(|c: char| !c.is_alphanumeric() && !"._*".contains(c)).filter(|word| !word.is_empty());
        match words.collect::<Vec<_>>().as_slice() {
            ["from", package, "import", names @ ..] => {
                let dot = if package.ends_with('.') { "" } else { "." };
                all.extend(names.iter().map(|name| format!("{package}{dot}{name}")));
            }
            ["import", names @ ..] => all.extend(names.iter().map(|name| (*name).to_owned())),
            _ => {}
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn modules_and_settings_are_added_and_data_is_not() {
        let app = "import json, settings as s\r\nfrom shop import (\n    billing,\n)\nopen('failed.jsonl')\n";
        let disk = BTreeMap::from([
            ("client.ini", ""),
            ("failed.jsonl", ""),
            ("settings.py", "import app\nparser.read(\"client.ini\")"),
            ("shop/__init__.py", ""),
            ("shop/billing.py", "from .retry import *"),
            ("shop/retry.py", "from . import billing"),
            ("unused.py", ""),
        ]);
        let mut files = BTreeMap::from([("app.py".to_owned(), app.to_owned())]);
        add_imported_files(&mut files, |path| disk.get(path).map(|text| (*text).to_owned()));
        let expected = ["app.py", "client.ini", "settings.py", "shop/__init__.py", "shop/billing.py", "shop/retry.py"];
        assert_eq!(files.into_keys().collect::<Vec<_>>(), expected);
    }
}
