//! What must hold before a change is merged: one list of steps, in the order in which they run.
//!
//! Serves `cargo xtask test` and the continuous integration. A step whose subject does not exist yet is passed over and
//! said to be; a step that fails ends the run.
use std::{path::Path, process::Command};

use crate::{
    clients, lint,
    process::{Result, WASM, cargo, parallel, root, run, target_dir, timed},
    setup,
    site::{self, Effort, Profile},
    tidy,
};

/// One thing that must hold.
struct Step {
    name: &'static str,
    /// A file without which there is nothing to check; empty: always.
    subject: &'static str,
    check: fn() -> Result<()>,
}

/// Before anything native runs.
const NATIVE_BUILD: &[Step] = &[
    Step { name: "formatting", subject: "", check: || run("cargo fmt", &mut cargo(&["fmt", "--all", "--check"])) },
    Step { name: "tidy", subject: "", check: || tidy::command(&root()) },
    Step {
        name: "native build",
        subject: "",
        check: || run("native build, linted", &mut native_tests(&["--no-run", "--all-targets"])),
    },
];

/// What cargo runs, one program after the other.
const NATIVE_TESTS: &[Step] = &[
    Step {
        name: "native tests",
        subject: "",
        check: || run("native tests", &mut native_tests(&["--lib", "--bins", "--tests"])),
    },
    Step { name: "packing", subject: "", check: packing_tests },
];

/// What the program itself checks, beside those: many of them keep one processor busy only.
const RUNS: &[Step] = &[
    Step {
        name: "transcripts",
        subject: "src/native/src/transcript/mod.rs",
        check: || ottla(&["transcript", "check", "tests/transcripts"]),
    },
    Step { name: "lessons", subject: "src/native/src/lesson.rs", check: || ottla(&["lesson", "check", "lessons"]) },
    Step {
        name: "simulation",
        subject: "src/native/src/simulate/mod.rs",
        check: || {
            ottla(&["simulate", "--runs", "20"])?;
            // A ZooKeeper server that stood still takes the controller's session, while a broker loses power and comes back.
            ottla(&["simulate", "--version", "3.9", "--runs", "1", "--seed", "2006984"])?;
            // A group's leader waits for metadata until the group has given it up.
            ottla(&["simulate", "--version", "3.9", "--runs", "1", "--seed", "12174"])?;
            ottla(&["simulate", "--version", "2.8", "--plain", "--runs", "10"])
        },
    },
];

/// The scripts' types, and the tests that run in wasm: they are read, not built.
const PAGE_LINTS: &[Step] = &[
    Step { name: "types", subject: "tests/types", check: types },
    Step { name: "lints of the wasm tests", subject: "tests/browser", check: wasm_lints },
];

/// What is slow and seldom breaks, but for its part of the end-to-end tests.
const SLOW: &[Step] = &[
    Step { name: "wasm tests", subject: "tests/browser", check: || browser_tests(&[]) },
    Step { name: "a lab on a real broker", subject: "", check: clients::exported },
    Step { name: "installs", subject: "tests/install", check: installs },
];

/// How many of the end-to-end tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Extent {
    /// Of what is slow and seldom breaks a share.
    Share,
    /// All of it.
    Whole,
}

/// All steps that run before a change is merged.
pub fn everything() -> Result<()> {
    timed("everything", || to_the(Extent::Share))
}

/// The same with what is slow and seldom breaks.
pub fn all_of_it() -> Result<()> {
    timed("everything, the slow too", || to_the(Extent::Whole).and_then(|()| all(SLOW)))
}

/// The site is built beside the native steps, in a second lane. The tests in wasm are linted there last: in the profile of the native tests,
/// which one cargo at a time can use. Real clients, for which one mostly waits, are installed meanwhile. They and the browser look at the clock, so
/// they have the machine to themselves.
fn to_the(extent: Extent) -> Result<()> {
    setup::wasm_target()?;
    let page = || {
        setup::browser()?;
        setup::node_packages()?;
        site::tools(Profile::Release)?;
        site::linted_wasm()?;
        if extent == Extent::Whole {
            // Clippy optimizes otherwise than rustc, and the lists of what travels later are for the functions that are published.
            site::wasm(Profile::Release)?;
        }
        site::assemble(Profile::Release, Effort::Little)?;
        all(PAGE_LINTS)
    };
    parallel(vec![Box::new(native), Box::new(page), Box::new(clients::install)])?;
    clients::run_suites()?;
    run_end_to_end(&site::dist(), extent, &[])
}

/// The JavaScript outside tests is held to the types in its comments.
fn types() -> Result<()> {
    let tsc = setup::end_to_end_dir().join("node_modules/.bin/tsc");
    for project in ["page", "service-worker"] {
        let project = root().join(format!("tests/types/{project}.json"));
        run("types of the scripts", Command::new(&tsc).arg("--project").arg(project))?;
    }
    Ok(())
}

/// The steps that need no browser.
pub fn native() -> Result<()> {
    all(NATIVE_BUILD)?;
    parallel(vec![Box::new(|| all(NATIVE_TESTS)), Box::new(|| all(RUNS))])
}

/// The browser tests of the root package; `options` are for cargo.
pub fn wasm(options: &[&str]) -> Result<()> {
    setup::wasm_target()?;
    setup::browser()?;
    browser_tests(options)
}

/// Builds the site and runs its end-to-end tests.
pub fn end_to_end(profile: Profile, files: &[String]) -> Result<()> {
    setup::browser()?;
    setup::node_packages()?;
    run_end_to_end(&site::build(profile)?, Extent::Share, files)
}

fn all(steps: &[Step]) -> Result<()> {
    for step in steps {
        if step.subject.is_empty() || root().join(step.subject).exists() {
            (step.check)().map_err(|error| format!("{}: {error}", step.name))?;
        } else {
            eprintln!("--- {}: no {} yet", step.name, step.subject);
        }
    }
    Ok(())
}

/// The crates in which virtual time is spent. Optimized a little, lessons, recordings and simulated runs take a third of the time, which
/// is more than building them takes longer. For size and in one unit that is done soonest.
const ENGINE: [&str; 6] = ["broker", "controller", "fact", "log", "records", "world"];

/// `cargo test` for all that is native, linted on the way.
fn native_tests(args: &[&str]) -> Command {
    let mut command = cargo(&["test", "--quiet", "--locked", "--workspace", "--exclude", "tools"]);
    let optimized = ENGINE.iter().flat_map(|name| {
        ["opt-level='s'", "codegen-units=1"].map(|choice| format!("--config=profile.dev.package.ottla-{name}.{choice}"))
    });
    lint::on_the_way(command.args(optimized)).args(args);
    command
}

/// Has a visitor's first step played, and writes the lists of what the page's programs do without meanwhile.
pub fn first_calls() -> Result<()> {
    setup::browser()?;
    setup::node_packages()?;
    let dist = site::build(Profile::Marked)?;
    let mut node = Command::new("node");
    node.arg("first-calls.mjs").args(site::later_lists());
    run("first calls", node.env("DIST", dist).current_dir(setup::end_to_end_dir()))
}

/// In the profile in which the packing is built for the site anyway.
fn packing_tests() -> Result<()> {
    let mut command = cargo(&["test", "--quiet", "--locked", "--profile", "xtask"]);
    run("packing tests", command.args(["--package", "tools", "--bin", "pack", "--bin", "split"]))
}

fn installs() -> Result<()> {
    let mut node = Command::new("node");
    node.args(["--test", "tests/install"]).env("OTTLA_SITE", site::dist()).current_dir(root());
    // The long simulation wants an optimized program, and `cargo install` leaves none behind.
    run("installs and the long simulation", node.env("OTTLA_RUNS", "1000"))
}

/// The native host, on the course and the recordings. It is the program that the native tests are given: cargo would build the whole
/// engine again for it alone, since tests want other features of what it stands on.
fn ottla(args: &[&str]) -> Result<()> {
    run(
        &format!("ottla {}", args.join(" ")),
        Command::new(target_dir().join("debug/ottla")).args(args).current_dir(root()),
    )
}

/// The tests that run in wasm, for cargo.
const IN_WASM: [&str; 7] = ["--locked", "--target", WASM, "--test", "browser_window", "--test", "browser_worker"];

fn wasm_lints() -> Result<()> {
    run("wasm tests, linted", cargo(&["clippy", "--quiet"]).args(IN_WASM).args(["--no-deps", "--", "-D", "warnings"]))
}

fn browser_tests(options: &[&str]) -> Result<()> {
    let runner = setup::test_runner()?;
    let mut command = cargo(&["test"]);
    command
        .args(IN_WASM)
        .args(options)
        // What tests print is seen only then: the figures of a bench.
        .args(if options.is_empty() { &[][..] } else { &["--", "--nocapture"] })
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner)
        .env("CHROMEDRIVER", "chromedriver")
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", root().join("tests/browser/webdriver.json"))
        .env("WASM_BINDGEN_TEST_TIMEOUT", "300")
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", "60");
    run("wasm tests", lint::on_the_way(&mut command))
}

/// The end-to-end tests of a built site; `files` are those to run, all if there are none.
fn run_end_to_end(dist: &Path, extent: Extent, files: &[String]) -> Result<()> {
    let mut npm = Command::new("npm");
    npm.args(["test", "--"]);
    if extent == Extent::Whole {
        // The last of the options counts: the whole course is one test.
        npm.arg("--test-timeout=7200000").env("WHOLE", "yes");
    }
    run("end-to-end tests", npm.args(files).env("DIST", dist).current_dir(setup::end_to_end_dir()))
}

/// The figures of a file `tests/e2e/*.bench.mjs` for the built page.
pub fn page_bench(profile: Profile, name: &str) -> Result<()> {
    setup::browser()?;
    setup::node_packages()?;
    let dist = site::build(profile)?;
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec", &format!("{name}.bench.mjs")]);
    run("figures of the page", node.env("DIST", dist).current_dir(setup::end_to_end_dir()))
}
