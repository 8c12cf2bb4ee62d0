//! The stages of `cargo xtask test`, in the order in which they run.
use std::process::Command;

use super::{Stage, browser, needs::Need::*, platforms, verdicts};
use crate::{
    clients, examples, package,
    process::{Result, WASM, cargo, executable, root, run},
    scripts, setup, site, tidy,
};

/// The stages of `.ci/run`.
pub(super) const CI: &[Stage] = &[
    Stage {
        name: "fmt",
        about: "rustfmt",
        needs: &[],
        check: || run("cargo fmt", &mut cargo(&["fmt", "--all", "--check"])),
    },
    Stage { name: "tidy", about: "The repository's rules", needs: &[], check: || tidy::command(&root()) },
    Stage {
        name: "rust",
        about: "cargo test --workspace",
        needs: &[],
        check: || run("cargo test", &mut cargo(&["test", "--workspace", "--locked", "--no-fail-fast"])),
    },
    Stage { name: "clippy", about: "Clippy, natively and for wasm", needs: &[], check: clippy },
    Stage {
        name: "javascript",
        about: "tsc, ESLint and the npm package's command",
        needs: &[NodePackages],
        check: || scripts::types().and(scripts::javascript_lints()).and(scripts::npm_command()),
    },
    Stage { name: "scripts", about: "ruff, mypy and ShellCheck", needs: &[Clients, Linters], check: scripts::lint },
    Stage {
        name: "lessons",
        about: "The full check of one lesson and one challenge",
        needs: &[Binary],
        check: sample_lessons,
    },
    Stage { name: "simulation", about: "Random clusters under random faults", needs: &[Binary], check: simulation },
    Stage {
        name: "clients",
        about: "Real clients and the lessons' Python solutions against ottla serve",
        needs: &[Clients, Binary],
        check: clients::run_suites,
    },
    Stage {
        name: "examples",
        about: "The pytest example",
        needs: &[ExampleTools, Binary],
        check: || examples::check(&["pytest"]),
    },
    Stage {
        name: "e2e",
        about: "The end-to-end tests of stored data and of the page's basics, on the development site",
        needs: &[Chromium, NodePackages, Binary, DevelopmentSite],
        check: browser::end_to_end_core,
    },
];

/// The stages that `--all` adds.
pub(super) const SLOW: &[Stage] = &[
    Stage {
        name: "wasm",
        about: "wasm-pack test --headless --chrome",
        needs: &[Chromium, TestTools],
        check: browser::wasm,
    },
    Stage {
        name: "e2e-release",
        about: "The main end-to-end tests on the release site, with those of Python and of the download's size",
        needs: &[Chromium, NodePackages, Clients, Binary, Site],
        check: browser::end_to_end_on_release,
    },
    Stage {
        name: "e2e-all",
        about: "Every end-to-end variant, every lesson in Chromium, and WebKitGTK",
        needs: &[Chromium, Firefox, WebKit, NodePackages, Clients, Binary, Site],
        check: browser::end_to_end_in_full,
    },
    Stage {
        name: "lessons-all",
        about: "The full check of every lesson, with all seeds and 30 deviating runs each",
        needs: &[ReleaseBinary],
        check: || ottla("release", &format!("{LESSON_CHECK} --deviations 30 lessons")),
    },
    Stage {
        name: "own-lessons",
        about: "The run of every Basics lesson as a lesson, and 6,000 mutated lesson files",
        needs: &[],
        check: || {
            let arguments = ["test", "--workspace", "--locked", "--", "from_run::", "own::"];
            run("own lessons", cargo(&arguments).env("OTTLA_ALL_OWN", "yes"))
        },
    },
    Stage {
        name: "moments-all",
        about: "Every lesson with moments, paced, skipped and rewound",
        needs: &[],
        check: || {
            run("moments", cargo(&["test", "--workspace", "--locked", "paced_skipped"]).env("OTTLA_ALL_MOMENTS", "yes"))
        },
    },
    Stage {
        name: "properties",
        about: "The counts and the causes of 150 random runs each",
        needs: &[],
        check: || {
            run(
                "properties",
                cargo(&["test", "--workspace", "--locked", "--", "count_properties::", "why_properties::"])
                    .env("OTTLA_PROPERTY_RUNS", "150"),
            )
        },
    },
    Stage {
        name: "causes-all",
        about: "Why? names every cause of the hard incidents",
        needs: &[],
        check: || {
            run("causes", cargo(&["test", "--workspace", "--locked", "why_names_the"]).env("OTTLA_ALL_CAUSES", "yes"))
        },
    },
    Stage {
        name: "verdicts",
        about: "Test under faults: the solutions with ten times their seeds, and the sample programs",
        needs: &[ReleaseBinary],
        check: verdicts::check,
    },
    Stage {
        name: "compose",
        about: "The Compose check agrees with docker compose config on 1,000 variations",
        needs: &[DockerCompose],
        check: compose,
    },
    Stage {
        name: "export",
        about: "An exported lab on Apache Kafka",
        needs: &[Clients, Binary],
        check: clients::check_export,
    },
    Stage {
        name: "solutions",
        about: "The lessons' Python and Java solutions on ottla serve and Apache Kafka",
        needs: &[Clients, Binary],
        check: clients::solutions::check_on_ottla_and_kafka,
    },
    Stage {
        name: "streams-samples",
        about: "The Java of the Streams samples: lints and mvn package",
        needs: &[ExampleTools],
        check: || streams_oracle("lint"),
    },
    Stage {
        name: "exercises",
        about: "One Java exercise under ottla test: its starter fails and its solution passes",
        needs: &[ExampleTools, Binary],
        check: || python_suite("exercises", &["exercise/listener"]),
    },
    Stage {
        name: "exercises-all",
        about: "Every Java exercise and the lessons' Java solutions under ottla test",
        needs: &[ExampleTools, Binary],
        check: || {
            python_suite("exercises", &["exercise/*", "all-scenarios/*", "wrong/*", "lesson/*", "ledger/*", "errors"])
        },
    },
    Stage {
        name: "own-machine",
        about: "The programs of On your own machine, run on Apache Kafka as its README says",
        needs: &[ExampleTools, Binary],
        check: || python_suite("exercises", &["own-machine/*"]),
    },
    Stage {
        name: "applications-python",
        about: "The verdicts of ottla test on Python applications of every shape",
        needs: &[Clients, Binary],
        check: || python_suite("applications", &["--python", "--jobs", "6"]),
    },
    Stage {
        name: "applications",
        about: "ottla test gives correct and faulty applications the right verdict",
        needs: &[ExampleTools, Clients, Binary],
        check: || python_suite("applications", &["--jobs", "2"]),
    },
    Stage {
        name: "examples-all",
        about: "The JUnit, Kafka Streams, Flink, Storm, Spark and Debezium examples",
        needs: &[ExampleTools, Postgres, Binary],
        check: || examples::check(&["junit", "streams", "flink", "storm", "spark", "debezium"]),
    },
    Stage {
        name: "streams-oracle",
        about: "The Streams samples give the recorded results in TopologyTestDriver",
        needs: &[ExampleTools],
        check: || streams_oracle("check"),
    },
    Stage { name: "kills", about: "ottla serve --data loses nothing in 100 kills", needs: &[], check: kills },
    Stage {
        name: "packages",
        about: "Installing the archive, the Maven artifact and the wheel without Rust",
        needs: &[ExampleTools, Binary],
        check: package::check::stage,
    },
    Stage {
        name: "linux",
        about: "The x86-64 and Arm builds serve a real client on glibc 2.28",
        needs: &[ExampleTools, CrossTools],
        check: platforms::linux,
    },
    Stage {
        name: "windows",
        about: "The Windows build serves a real client under Wine",
        needs: &[ExampleTools, CrossTools],
        check: platforms::windows,
    },
    Stage {
        name: "macos",
        about: "The binary and xtask type-check for both processors of macOS",
        needs: &[ExampleTools, CrossTools],
        check: platforms::macos,
    },
    Stage {
        name: "installs",
        about: "Installing the last commit with npm, and with both cargo commands",
        needs: &[Clients, Site],
        check: installs,
    },
    Stage {
        name: "simulation-all",
        about: "1,000 simulation runs",
        needs: &[ReleaseBinary],
        check: || ottla("release", "simulate --runs 1000"),
    },
    Stage {
        name: "simulation-streams",
        about: "1,000 simulation runs of Kafka Streams with exactly_once_v2, and 200 with at_least_once",
        needs: &[ReleaseBinary],
        check: || {
            ottla("release", "simulate --streams exactly_once_v2 --runs 1000")?;
            ottla("release", "simulate --streams at_least_once --runs 200")
        },
    },
    Stage {
        name: "simulation-connect",
        about: "500 simulation runs of Kafka Connect",
        needs: &[ReleaseBinary],
        check: || ottla("release", "simulate --connect --runs 500"),
    },
    Stage {
        name: "mutations",
        about: "The simulation detects each deliberate bug",
        needs: &[ReleaseBinary],
        check: || ottla("release", "simulate --mutation all --runs 2000"),
    },
];

/// The stages that do not depend on real time, so that other work can run beside them.
pub(super) const UNTIMED: &[&str] =
    &["fmt", "tidy", "rust", "clippy", "javascript", "scripts", "lessons", "simulation"];

const LESSON_CHECK: &str = "lesson check --errors lessons/errors.toml";

fn clippy() -> Result<()> {
    let lint = |what, args: &[&str]| {
        run(what, cargo(&["clippy", "--locked", "--all-targets"]).args(args).args(["--", "-D", "warnings"]))
    };
    // Only these crates have code for wasm alone. Without `--no-deps`, the engine would be linted a second time.
    let browser_code = ["--no-deps", "--target", WASM, "-p", "ottla", "-p", "ottla-window", "-p", "ottla-worker"];
    lint("native lints", &["--workspace"]).and(lint("wasm lints", &browser_code))
}

/// `cargo test` has already played every lesson and challenge with `--quick`. This covers the rest of the checker.
fn sample_lessons() -> Result<()> {
    ottla("debug", &format!("{LESSON_CHECK} lessons/first-records.md lessons/challenge-producers.md"))
}

fn simulation() -> Result<()> {
    ottla("debug", "simulate --runs 20")?;
    ottla("debug", "simulate --streams exactly_once_v2 --runs 4")?;
    ottla("debug", "simulate --streams at_least_once --runs 6")?;
    ottla("debug", "simulate --connect --runs 4")?;
    // Regression seed: a paused ZooKeeper server takes over the controller's session while a broker loses power and restarts.
    ottla("debug", "simulate --version 3.9 --runs 1 --seed 2006984")?;
    // Regression seed: a group leader waits for metadata until the coordinator removes it from the group.
    ottla("debug", "simulate --version 3.9 --runs 1 --seed 12174")?;
    // Regression seed: a compacted log is truncated to an offset that compaction had removed, so no consumer can reach its end.
    ottla("debug", "simulate --version 2.8 --runs 1 --seed 79001295")?;
    ottla("debug", "simulate --version 2.8 --plain --runs 10")
}

fn streams_oracle(mode: &str) -> Result<()> {
    run(&format!("oracle.sh {mode}"), Command::new(root().join("tests/recordings/streams/oracle.sh")).arg(mode))
}

/// Runs `run.py` in this folder of `tests/` with the `ottla` binary.
fn python_suite(folder: &str, args: &[&str]) -> Result<()> {
    let script = format!("tests/{folder}/run.py");
    run(&script, Command::new("python3").arg(&script).arg(executable("debug", "ottla")).args(args).current_dir(root()))
}

fn kills() -> Result<()> {
    run("100 kills", cargo(&["test", "--workspace", "--locked", "serve::durability"]).env("OTTLA_KILLS", "100"))
}

fn compose() -> Result<()> {
    let mut test = cargo(&["test", "--locked", "--package", "ottla-compose", "differential"]);
    run("docker compose config", test.env("OTTLA_DOCKER_COMPOSE", setup::docker_compose_path()))
}

fn installs() -> Result<()> {
    let mut node = Command::new("node");
    run("installs", node.args(["--test", "tests/install"]).env("OTTLA_SITE", site::dist()).current_dir(root()))
}

/// Runs the `ottla` binary in this folder of `target/`.
fn ottla(folder: &str, args: &str) -> Result<()> {
    run(&format!("ottla {args}"), Command::new(executable(folder, "ottla")).args(args.split(' ')).current_dir(root()))
}
