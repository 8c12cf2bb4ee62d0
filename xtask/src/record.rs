//! The `cargo xtask record-engine` command, which remakes the recording that the release build splits the engine by.
use std::process::Command;

use crate::{
    process::{Result, executable, root, run, target_dir},
    setup,
    site::{self, RECORDING},
    suite::needs::{self, Need},
};

/// The files that `tests/e2e/record-engine.mjs` writes, in the order of the engine's modules.
const MARKS: [&str; 2] = ["first.marks", "basics.marks"];

/// Plays the lessons on an instrumented engine, and writes the recording. A failed run leaves the old one.
pub(crate) fn engine() -> Result<()> {
    needs::provide_all(&[Need::Chromium, Need::NodePackages])?;
    let folder = target_dir().join("recording");
    let module = site::build_for_recording(&folder)?;
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec", "record-engine.mjs"]).env("DIST", &folder);
    run("playing the lessons", node.current_dir(setup::end_to_end_dir()))?;
    let mut split = Command::new(executable("xtask", "split"));
    split.arg("record").arg(module).arg(root().join(RECORDING)).args(MARKS.map(|name| folder.join(name)));
    run("writing the recording", &mut split)?;
    println!("Commit {RECORDING}. The next release build uses it.");
    Ok(())
}
