//! The `cargo xtask bench-page` and `bench-serve` commands.
use std::process::Command;

use crate::{
    process::{Result, cargo, executable, root, run},
    setup,
    site::{self, Profile},
    suite::needs::{self, Need},
};

/// Builds the site and runs the benchmark `tests/e2e/NAME.bench.mjs` on it.
pub fn page(profile: Profile, name: &str) -> Result<()> {
    needs::provide_all(&[Need::Chromium, Need::NodePackages])?;
    let dist = site::build(profile)?;
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec", &format!("{name}.bench.mjs")]);
    if profile == Profile::Release {
        node.env("RELEASE", "yes");
    }
    run("page benchmark", node.env("DIST", dist).current_dir(setup::end_to_end_dir()))
}

/// Builds the `ottla` binary as `cargo install` does but without Python, and compares it with Apache Kafka, or with
/// another configuration of itself if `options` select one.
pub fn serve(options: &[String]) -> Result<()> {
    let mut build = cargo(&["build", "--locked", "--release", "--package", "ottla-native"]);
    run("release build", build.arg("--no-default-features"))?;
    let mut python = Command::new("python3");
    python.arg(root().join("tests/rig/throughput.py")).arg(executable("release", "ottla"));
    run("benchmark", python.args(options))
}
