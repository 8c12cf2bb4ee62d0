//! Programs with several files: the lines that the engine sees, refusals and caching.

use super::engine::{Engine, Run};

fn run(source: &str, path: &str, module: &str) -> Run {
    Engine { modules: [(path.to_owned(), module.to_owned())].into(), ..Engine::default() }.run(source)
}

#[test]
fn the_engine_gets_only_lines_of_the_main_file() {
    let module = "import time\n\n\n\n\ntime.sleep(1)\ndef work(then):\n    time.sleep(1)\n    then()\n    1 / 0";
    let run = run("import time, tools\ndef then():\n    time.sleep(1)\ntools.work(then)", "tools.py", module);
    assert_eq!(run.calls.iter().map(|(_, line)| *line).collect::<Vec<_>>(), [1, 4, 3]);
    assert_eq!((run.code, run.line), (1, Some(4)));
}

#[test]
fn a_refusal_names_the_imported_file() {
    for module in ["\n\nimport threading", "import os\n\nos.fork()", "\nclass A:\n    class B: pass"] {
        let run = run("try:\n    import tools\nexcept BaseException:\n    print('caught')", "tools.py", module);
        assert!(run.stderr.contains("\n[ottla] tools.py, line 3: "), "{run:?}");
        assert_eq!((run.stdout.as_str(), run.code, run.line), ("", 1, Some(2)));
    }
}

#[test]
fn a_changed_file_is_not_served_from_a_cache() {
    for value in [1, 1, 1, 2] {
        let run =
            run("import time, settings\ntime.sleep(1)\nprint(settings.N)", "settings.py", &format!("N = {value}"));
        assert_eq!(run.stdout, format!("{value}\n"));
    }
}

#[test]
fn only_a_file_on_the_search_path_hides_a_library() {
    let source = "from json import dumps";
    assert!(run(source, "json.py", "").stderr.starts_with("[ottla] json.py hides the module 'json'."));
    assert_eq!(run(source, "elsewhere/json.py", "").code, 0);
    assert_eq!(run("from ledger import charge", "ledger.py", "").code, 0);
}
