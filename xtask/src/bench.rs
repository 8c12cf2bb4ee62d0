//! The `cargo xtask bench`, `bench-page` and `bench-serve` commands.
use std::process::Command;

use clap::{Arg, ArgMatches, arg, builder::PossibleValue};

use crate::{
    clients,
    process::{Result, executable, root, run},
    setup,
    site::{self, Profile},
    suite::needs::{self, Need},
};

/// The syntax of `bench`.
pub(crate) fn command() -> clap::Command {
    clap::Command::new("bench").about("Time every feature on a usual input, and on one ten times as large").args([
        arg!([FILTERS]... "Run only these interfaces (page, sh, serve, test, fixture), or cases with this text"),
        arg!(--seed <N> "Generate the inputs from this seed instead of a random one"),
        arg!(--scale <FACTOR> "Multiply the size of every input"),
        arg!(--list "Print the cases instead of running them"),
    ])
}

/// Builds the release site and binary, and runs the cases in `tests/bench` that match a filter.
pub(crate) fn run_cases(args: &ArgMatches, filters: &[&str]) -> Result<()> {
    let mut node = Command::new("node");
    // kafkajs causes this warning.
    node.arg("--disable-warning=TimeoutNegativeWarning").arg(root().join("tests/bench/main.mjs")).args(filters);
    for option in ["seed", "scale"] {
        node.args(args.get_one::<String>(option).map(|value| format!("--{option}={value}")));
    }
    if args.get_flag("list") {
        return run("benchmark", node.arg("--list"));
    }
    setup::debian_packages(&clients::missing_packages())?;
    setup::node_packages_in(&clients::suite_path("node"))?;
    needs::provide_all(&[Need::Chromium, Need::NodePackages, Need::ReleaseBinary])?;
    run("benchmark", node.env("OTTLA", executable("release", "ottla")).env("DIST", site::build(Profile::Release)?))
}

/// The argument of `bench-page`, which names a file `tests/e2e/MODE.bench.mjs`.
pub(crate) fn page_mode() -> Arg {
    let modes = [
        ("arrival", "Load time and download size, locally and on slow 4G"),
        ("busy", "Responsiveness under load"),
        ("challenge", "Check my solution in each challenge"),
        ("code", "Test under faults, and the longest frame meanwhile"),
        ("compose", "The time from pasting a Compose file to its diagnosis"),
        ("console", "The console's search time, frame time and memory"),
        ("experiment", "How long each experiment takes to show a new result"),
        ("incident", "The hard incidents"),
        ("moments", "The time to show another moment, and the frames while moments play"),
        ("rehearsal", "How long the rehearsal of a lesson's step takes"),
        ("own", "The time to open an own lesson from its link, and to check it in the editor"),
        ("system", "The time until the table of Your system has its first row, and all rows"),
    ];
    let modes = modes.map(|(name, help)| PossibleValue::new(name).help(help));
    arg!([MODE] "What to measure").value_parser(modes).default_value("arrival")
}

/// Builds the site and runs the benchmark `tests/e2e/NAME.bench.mjs` on it.
pub(crate) fn page(profile: Profile, name: &str) -> Result<()> {
    needs::provide_all(&[Need::Chromium, Need::NodePackages])?;
    let dist = site::build(profile)?;
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec", &format!("{name}.bench.mjs")]);
    if profile == Profile::Release {
        node.env("RELEASE", "yes");
    }
    run("page benchmark", node.env("DIST", dist).current_dir(setup::end_to_end_dir()))
}

/// Builds the `ottla` binary as `cargo install` does, and compares it with Apache Kafka, or with another
/// configuration of itself if `flags` select one.
pub(crate) fn serve<'a>(flags: impl Iterator<Item = &'a str>) -> Result<()> {
    needs::provide_all(&[Need::ReleaseBinary])?;
    let mut python = Command::new("python3");
    python.arg(root().join("tests/rig/throughput.py")).arg(executable("release", "ottla"));
    run("benchmark", python.args(flags.map(|flag| format!("--{flag}"))))
}
