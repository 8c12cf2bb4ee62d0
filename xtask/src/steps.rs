//! The steps of `cargo xtask test`, which is what CI runs.
//!
//! No step is ever skipped, and a step that fails ends its lane and fails the run.
use std::process::Command;

use crate::{
    clients, compiler,
    priority::at_lowest_priority,
    process::{Result, WASM, cargo, executable, parallel, root, run, timed},
    scripts, setup,
    site::{self, Profile},
    tidy,
    tools::{self, Purpose},
};

/// A named check.
struct Step {
    name: &'static str,
    check: fn() -> Result<()>,
}

/// Checks that need no build.
const SOURCES: &[Step] = &[
    Step { name: "formatting", check: || run("cargo fmt", &mut cargo(&["fmt", "--all", "--check"])) },
    Step { name: "tidy", check: || tidy::command(&root()) },
];

/// The checks built into the `ottla` binary. They use only virtual time, so they can run at the lowest priority.
const RUNS: &[Step] = &[
    Step { name: "transcripts", check: || ottla(&["transcript", "check", "tests/transcripts"]) },
    Step { name: "lessons", check: || check_lessons(&["--runs", "10", "--quick", "lessons"]) },
    Step { name: "sample lessons", check: || check_lessons(&[&["--runs", "10"], SAMPLE_LESSONS].concat()) },
    Step {
        name: "simulation",
        check: || {
            ottla(&["simulate", "--runs", "20"])?;
            // A paused ZooKeeper server takes over the controller's session while a broker loses power and restarts.
            ottla(&["simulate", "--version", "3.9", "--runs", "1", "--seed", "2006984"])?;
            // A group leader waits for metadata until the coordinator removes it from the group.
            ottla(&["simulate", "--version", "3.9", "--runs", "1", "--seed", "12174"])?;
            ottla(&["simulate", "--version", "2.8", "--plain", "--runs", "10"])
        },
    },
];

/// The lessons that CI checks in full, chosen to include commands, faults and code. `--all` checks every lesson in full.
const SAMPLE_LESSONS: &[&str] =
    &["lessons/first-records.md", "lessons/broker-dies.md", "lessons/groups.md", "lessons/python-commit.md"];

/// Checks of the JavaScript, the Python and shell scripts, the npm package's command and the build tools.
const SCRIPTS: &[Step] = &[
    Step { name: "types", check: types },
    Step { name: "JavaScript lints", check: javascript_lints },
    Step { name: "script lints", check: scripts::lint },
    Step { name: "npm command", check: scripts::npm_command },
    Step { name: "tool tests", check: tools::test },
];

/// The steps that only `--all` runs. It also runs more end-to-end tests; see [`Suite`].
const SLOW: &[Step] = &[
    Step { name: "a lab on a real broker", check: clients::exported },
    Step { name: "lessons in full", check: || check_lessons(&["lessons"]) },
    Step { name: "lesson solutions", check: clients::solutions::everywhere },
    Step { name: "installs", check: installs },
];

/// Which tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Suite {
    /// The tests that gate a merge.
    Ci,
    /// Those, and the slow ones that rarely fail.
    Full,
}

/// Runs the steps that gate a merge.
pub fn ci_suite() -> Result<()> {
    timed("CI suite", || run_suite(Suite::Ci))
}

/// Runs the CI suite and the slow tests.
pub fn full_suite() -> Result<()> {
    timed("full suite", || run_suite(Suite::Full).and_then(|()| run_steps(SLOW)))
}

/// Installs the tools, builds, and runs the tests.
///
/// The client suites and the end-to-end tests depend on real time, so nothing may compete with them. They also leave the processors
/// idle for a quarter of the time, which a lane at the lowest priority uses for work that can wait.
fn run_suite(suite: Suite) -> Result<()> {
    setup::wasm_target()?;
    let build_tools = || tools::build(Purpose::Tests);
    parallel(vec![Box::new(|| install_browsers(suite)), Box::new(clients::install), Box::new(build_tools)])?;
    // Exactly the published build: the tests check its download size and its lazy chunk, and clippy would optimize differently.
    let site = || site::wasm(Profile::Release).and_then(|()| site::assemble(Profile::Release)).map(drop);
    let native = || run_steps(SOURCES).and_then(|()| build_natively()).and_then(|()| test_natively());
    parallel(vec![Box::new(site), Box::new(native), Box::new(|| run_steps(SCRIPTS))])?;
    let foreground = || {
        clients::run_suites()?;
        run_end_to_end(Profile::Release, suite, &[])?;
        // Cargo's lock makes this wait for the background build.
        browser_tests(&[])?;
        lint_wasm_programs()
    };
    let background = || build_wasm_tests().and_then(|()| run_steps(RUNS));
    parallel(vec![Box::new(foreground), Box::new(background)])
}

/// Installs the browsers of a suite and the npm packages that drive them.
fn install_browsers(suite: Suite) -> Result<()> {
    setup::browser()?;
    setup::firefox()?;
    if suite == Suite::Full {
        setup::webkit()?;
    }
    setup::node_packages()
}

/// Checks that the CodeMirror bundle matches its lock file, and the JavaScript outside `tests/` against its JSDoc types.
fn types() -> Result<()> {
    let codemirror = root().join("tools/codemirror");
    setup::node_packages_in(&codemirror)?;
    run("CodeMirror bundle", Command::new("npm").args(["run", "--silent", "check"]).current_dir(codemirror))?;
    let tsc = setup::end_to_end_dir().join("node_modules/.bin/tsc");
    for project in ["page", "service-worker"] {
        let project = root().join(format!("tests/types/{project}.json"));
        run("JavaScript types", Command::new(&tsc).arg("--project").arg(project))?;
    }
    Ok(())
}

/// Runs ESLint. `tests/e2e/eslint.config.mjs` lists the files that are exempt.
fn javascript_lints() -> Result<()> {
    run("ESLint", Command::new("npm").args(["run", "--silent", "lint"]).current_dir(setup::end_to_end_dir()))
}

/// Runs the steps that need no browser.
pub fn native() -> Result<()> {
    run_steps(SOURCES)?;
    build_natively()?;
    parallel(vec![Box::new(test_natively), Box::new(|| run_steps(RUNS))])
}

fn build_natively() -> Result<()> {
    native_tests("native build, linted", &["--no-run", "--all-targets"])
}

fn test_natively() -> Result<()> {
    native_tests("native tests", &["--lib", "--bins", "--tests"])
}

/// Runs the root package's tests in Chromium. `options` are passed to cargo.
pub fn wasm(options: &[&str]) -> Result<()> {
    setup::wasm_target()?;
    setup::browser()?;
    tools::build(Purpose::Tests)?;
    browser_tests(options)
}

/// Builds the site and runs its end-to-end tests.
pub fn end_to_end(profile: Profile, files: &[String]) -> Result<()> {
    install_browsers(Suite::Ci)?;
    site::build(profile)?;
    if files.is_empty() || files.iter().any(|file| file.contains("console-serve")) {
        run("ottla binary", &mut cargo(&["build", "--locked", "--package", "ottla-native", "--bin", "ottla"]))?;
    }
    run_end_to_end(profile, Suite::Ci, files)
}

fn run_steps(steps: &[Step]) -> Result<()> {
    steps.iter().try_for_each(|step| (step.check)().map_err(|error| format!("{}: {error}", step.name).into()))
}

/// The crates that dominate simulation time. Optimizing them cuts lessons, transcripts and simulations to a third, which outweighs the
/// longer build. `opt-level = "s"` in one codegen unit is the fastest to compile.
const HOT_CRATES: &[&str] = &[
    "bytes",
    "libmimalloc-sys",
    "mimalloc",
    "ottla-broker",
    "ottla-client",
    "ottla-controller",
    "ottla-fact",
    "ottla-lab",
    "ottla-log",
    "ottla-records",
    "ottla-wire",
    "ottla-world",
];

/// The profile settings of [`HOT_CRATES`]. `assert!` and the overflow checks stay on. Debug assertions are mostly the standard
/// library's checks of its unsafe code.
const HOT_SETTINGS: [&str; 4] = ["opt-level='s'", "codegen-units=1", "debug-assertions=false", "overflow-checks=true"];

/// Runs `cargo test` for the native workspace, with clippy as the compiler.
fn native_tests(what: &str, args: &[&str]) -> Result<()> {
    let mut command = cargo(&["test", "--quiet", "--locked", "--workspace", "--exclude", "tools"]);
    let optimized = HOT_CRATES
        .iter()
        .flat_map(|name| HOT_SETTINGS.map(|setting| format!("--config=profile.dev.package.{name}.{setting}")));
    run(what, compiler::use_clippy(command.args(optimized).args(args))?)
}

fn installs() -> Result<()> {
    let mut node = Command::new("node");
    node.args(["--test", "tests/install"]).env("OTTLA_SITE", site::dist()).current_dir(root());
    // The long simulation runs here because it needs the optimized binary, which exists only during the install test.
    node.env("OTTLA_RUNS", "1000").env("OTTLA_MUTATION_RUNS", "2000");
    run("installs, the long simulation and all mutations", &mut node)
}

fn check_lessons(args: &[&str]) -> Result<()> {
    ottla(&[&["lesson", "check", "--errors", "lessons/errors.toml"], args].concat())
}

/// Runs the `ottla` binary that the native tests built. `cargo run` would rebuild the whole engine, because the tests enable other
/// features of its dependencies.
fn ottla(args: &[&str]) -> Result<()> {
    run(&format!("ottla {}", args.join(" ")), at_lowest_priority(executable("debug", "ottla")).args(args))
}

/// Builds what [`browser_tests`] runs, with the command that wasm-pack uses.
fn build_wasm_tests() -> Result<()> {
    let mut command = at_lowest_priority(cargo(&[]).get_program());
    command.args(["build", "--quiet", "--locked", "--tests", "--target", WASM]);
    run("wasm test build, linted", compiler::use_clippy(&mut command)?)
}

/// Lints the page's two programs. The wasm tests have already compiled and linted the crates that they use.
fn lint_wasm_programs() -> Result<()> {
    let mut command = cargo(&["build", "--quiet", "--locked", "--target", WASM, "--bins", "--test", "browser_window"]);
    command.args(["--package", "ottla", "--package", "ottla-window", "--package", "ottla-worker"]);
    run("wasm lints", compiler::use_clippy(&mut command)?)
}

/// Runs `wasm-pack test --headless --chrome`, with clippy as the compiler.
fn browser_tests(options: &[&str]) -> Result<()> {
    let mut command = Command::new("wasm-pack");
    command
        .args(["test", "--headless", "--chrome", ".", "--locked"])
        .args(options)
        // A benchmark prints its timings, which the test runner would capture.
        .args(if options.is_empty() { &[][..] } else { &["--", "--nocapture"] })
        .current_dir(root())
        .env("PATH", tools::wasm_pack_path()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", root().join("tests/browser/webdriver.json"));
    run("wasm tests", compiler::use_clippy(&mut command)?)
}

/// Runs the end-to-end tests in `files`, or all of them, on the site that was built with `profile`.
fn run_end_to_end(profile: Profile, suite: Suite, files: &[String]) -> Result<()> {
    let mut npm = Command::new("npm");
    npm.args(["test", "--"]);
    if profile == Profile::Release {
        npm.env("RELEASE", "yes");
    }
    if suite == Suite::Full {
        // The whole course is one test. This timeout overrides the one in package.json.
        npm.arg("--test-timeout=7200000").env("WHOLE", "yes");
    }
    run("end-to-end tests", npm.args(files).env("DIST", site::dist()).current_dir(setup::end_to_end_dir()))
}

/// Builds the site and runs the benchmark `tests/e2e/NAME.bench.mjs` on it.
pub fn page_bench(profile: Profile, name: &str) -> Result<()> {
    setup::browser()?;
    setup::node_packages()?;
    let dist = site::build(profile)?;
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec", &format!("{name}.bench.mjs")]);
    if profile == Profile::Release {
        node.env("RELEASE", "yes");
    }
    run("page benchmark", node.env("DIST", dist).current_dir(setup::end_to_end_dir()))
}

/// Builds the `ottla` binary as `cargo install` does but without Python, and compares its throughput with Apache Kafka's.
pub fn serve_bench() -> Result<()> {
    let mut build = cargo(&["build", "--locked", "--release", "--package", "ottla-native"]);
    run("release build", build.arg("--no-default-features"))?;
    let mut python = Command::new("python3");
    run("throughput benchmark", python.arg(root().join("tests/rig/throughput.py")).arg(executable("release", "ottla")))
}
