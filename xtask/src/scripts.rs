//! Checks the project's scripts. `tests/lint/requirements.txt` pins the linters for Python and shell.
use std::process::Command;

use crate::{
    clients::{self, if_pins_changed, python_packages},
    process::{Result, root, run, target_dir},
    setup,
};

const CONFIG: &str = "tests/lint/pyproject.toml";
/// The folders that ruff checks.
const PYTHON: [&str; 7] = [
    "tests",
    "packages/python",
    "examples/pytest",
    "examples/debezium",
    "lessons/code",
    "src/runtime/monty/python",
    "www/python",
];

/// Installs the pinned linters, and the pytest example's libraries for their types, unless they are up to date.
pub(crate) fn install_linters() -> Result<()> {
    let folder = target_dir().join("lint");
    for (source, stamp) in [("tests/lint", "installed.txt"), ("examples/pytest", "installed-example.txt")] {
        let pins = root().join(source).join("requirements.txt");
        if_pins_changed(&pins, &folder.join(stamp), || python_packages(&folder, &pins))?;
    }
    Ok(())
}

/// Runs ruff on the folders in [`PYTHON`], mypy on the test tools, `www/python`, the wheel and the Python examples, and
/// ShellCheck on the shell scripts in the folders listed below. mypy reads the types of confluent-kafka from the installed
/// clients.
pub(crate) fn lint() -> Result<()> {
    let folder = target_dir().join("lint");
    let check = |tool: &str, args: &[&str]| {
        run(tool, Command::new(folder.join("bin").join(tool)).args(args).current_dir(root()))
    };
    check("ruff", &[&["check", "--config", CONFIG][..], &PYTHON].concat())?;
    check("ruff", &[&["format", "--check", "--config", CONFIG][..], &PYTHON].concat())?;
    let python = format!("--python-executable={}", clients::installed_path("python/bin/python").display());
    check(
        "mypy",
        &["--config-file", CONFIG, &python, "tests/rig", "tests/recordings/python", "tests/platforms", "www/python"],
    )?;
    check(
        "mypy",
        &["--config-file", CONFIG, "packages/python", "tests/packages", "examples/pytest", "examples/debezium"],
    )?;
    // Both have a module named `run`, so mypy cannot check them together.
    for suite in ["tests/exercises", "tests/applications/run.py"] {
        check("mypy", &["--config-file", CONFIG, &python, suite])?;
    }
    // This folder and the rig each have a module named `record`.
    let system = ["tests/recordings/system", "tests/rig/cluster.py", "tests/rig/distribution.py"];
    check("mypy", &[&["--config-file", CONFIG, &python][..], &system].concat())?;
    // The scripts in `tests/recordings/options` and `tests/recordings/settings` are left out, because they are test input for Ottla's own shell.
    let mut find = Command::new("find");
    find.args([
        ".ci/run",
        "examples/run.sh",
        "exercises",
        "src",
        "tests/applications",
        "tests/clients",
        "tests/recordings/streams",
    ]);
    find.args(["-name", "node_modules", "-prune", "-o"]);
    find.args(["(", "-name", "*.sh", "-o", "-path", ".ci/run", ")", "-exec"]).arg(folder.join("bin/shellcheck"));
    // `load.sh` splits lists of broker ids into arrays on purpose, in a way that the bash 3 of macOS supports.
    run("shellcheck", find.args(["--severity=warning", "--exclude=SC2206,SC2207", "{}", "+"]).current_dir(root()))
}

/// Tests the npm package's command. It needs no built site.
pub(crate) fn npm_command() -> Result<()> {
    run("npm command", Command::new("node").args(["--test", "tests/install/command.test.mjs"]).current_dir(root()))
}

/// Checks that the library bundles match their lock file, and the JavaScript outside the tests against its JSDoc types.
pub(crate) fn types() -> Result<()> {
    let bundles = root().join("tools/bundles");
    setup::node_packages_in(&bundles)?;
    run("library bundles", Command::new("npm").args(["run", "--silent", "check"]).current_dir(bundles))?;
    let tsc = setup::end_to_end_dir().join("node_modules/.bin/tsc");
    for project in ["page", "service-worker", "bench"] {
        let project = root().join(format!("tests/types/{project}.json"));
        run("JavaScript types", Command::new(&tsc).arg("--project").arg(project))?;
    }
    Ok(())
}

/// Runs ESLint. `tests/e2e/eslint.config.mjs` lists the files that are exempt.
pub(crate) fn javascript_lints() -> Result<()> {
    run("ESLint", Command::new("npm").args(["run", "--silent", "lint"]).current_dir(setup::end_to_end_dir()))
}
