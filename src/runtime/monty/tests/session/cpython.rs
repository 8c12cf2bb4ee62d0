//! The programs in tests/programs print what CPython printed. tests/record.py makes the recordings.

use super::engine::Engine;
use std::{collections::BTreeMap, fs, path::Path};

/// The files below a folder, if it exists, with `prefix` before their relative paths.
fn files_below(folder: &Path, prefix: &str) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = format!("{prefix}{}", entry.file_name().display());
        files.extend(files_below(&entry.path(), &format!("{name}/")));
        files.extend(fs::read_to_string(entry.path()).map(|text| (name, text)));
    }
    files
}

#[test]
fn programs_match_cpython_with_and_without_a_dump_at_every_call() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/programs");
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let programs: Vec<_> = files.filter(|path| path.extension().is_some_and(|extension| extension == "py")).collect();
    assert!(!programs.is_empty());
    for path in programs {
        let source = fs::read_to_string(&path).unwrap();
        let modules = files_below(&path.with_extension(""), "");
        let run = Engine { modules: modules.clone(), ..Engine::default() }.run(&source);
        assert_eq!(run.transcript(), fs::read_to_string(path.with_extension("txt")).unwrap(), "{path:?}");
        assert_eq!(Engine { modules, reload: true, ..Engine::default() }.run(&source), run, "{path:?}");
    }
}

#[test]
fn a_byte_order_mark_and_other_line_endings_are_accepted() {
    for source in ["\u{feff}x = '''a\r\nb'''\r\n\r\nprint(repr(x))\r\n1/0", "x = '''a\rb'''\r\rprint(repr(x))\r1/0\r"] {
        let run = Engine::default().run(source);
        assert_eq!((run.stdout.as_str(), run.line), ("'a\\nb'\n", Some(5)));
    }
    assert_eq!(Engine::default().run("").transcript(), "--- stderr\n--- exit 0\n");
}
