//! Installs and builds the prerequisites of the test stages.
use std::{collections::BTreeSet, path::Path};

use crate::{
    binary, clients,
    process::{Result, cargo, run},
    scripts, setup,
    site::{self, Profile},
    tools::{self, Purpose},
};

/// A prerequisite of a stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Need {
    Chromium,
    Firefox,
    WebKit,
    NodePackages,
    Clients,
    Linters,
    /// A JDK, Maven, `venv`, and `curl` and `sqlite3` for the outbox exercise. Each example installs its own libraries.
    ExampleTools,
    /// PostgreSQL's server programs, for the Debezium example.
    Postgres,
    /// Docker Compose, without Docker.
    DockerCompose,
    /// The compiler and libraries for librdkafka's test suite.
    CppToolchain,
    /// MinGW, Wine, qemu and kcat. The stages install zig, Rust's targets and the old glibc.
    CrossTools,
    /// The `ottla` binary of the Rust tests.
    Binary,
    /// The `ottla` binary as `cargo install` builds it.
    ReleaseBinary,
    /// The programs that run the wasm tests.
    TestTools,
    /// The release site in `dist/`.
    Site,
    /// The development site without the Python interpreter. It builds much faster than the release site.
    DevelopmentSite,
}

impl Need {
    /// Those that are provided in the background. The queues run beside each other.
    pub(super) const EARLY: [&[Need]; 2] = [
        &[Need::NodePackages, Need::Clients, Need::Linters, Need::ExampleTools, Need::Chromium],
        &[Need::DevelopmentSite],
    ];

    /// Installs or builds it, unless it is up to date.
    pub(crate) fn provide(self) -> Result<()> {
        match self {
            Need::Chromium
            | Need::Firefox
            | Need::WebKit
            | Need::CppToolchain
            | Need::CrossTools
            | Need::ExampleTools
            | Need::Postgres => setup::debian_packages(&self.missing_packages()),
            Need::NodePackages => setup::node_packages(),
            Need::DockerCompose => setup::docker_compose(),
            Need::Clients => clients::install(),
            Need::Linters => scripts::install_linters(),
            Need::Binary => binary::build(),
            Need::ReleaseBinary => {
                run("release build", &mut cargo(&["build", "--locked", "--release", "--package", "ottla-native"]))
            }
            Need::TestTools => setup::wasm_target().and_then(|()| tools::build(Purpose::Tests)),
            Need::Site => site::build(Profile::Release).map(drop),
            Need::DevelopmentSite => site::build_without_python().map(drop),
        }
    }

    fn missing_packages(self) -> Vec<&'static str> {
        match self {
            Need::Chromium => setup::missing_for_chromium(),
            Need::Firefox => setup::missing_for_firefox(),
            Need::WebKit => {
                setup::missing(&[("WebKitWebDriver", "webkit2gtk-driver"), ("xvfb-run", "xvfb"), ("xauth", "xauth")])
            }
            Need::Clients => clients::missing_packages(),
            Need::Linters => setup::missing_for_venv(),
            Need::ExampleTools => {
                let tools =
                    [("javac", "default-jdk-headless"), ("mvn", "maven"), ("curl", "curl"), ("sqlite3", "sqlite3")];
                [setup::missing(&tools), setup::missing_for_venv()].concat()
            }
            Need::CrossTools => super::platforms::missing_packages(),
            Need::Postgres => setup::missing_for_postgres(),
            Need::CppToolchain if !Path::new("/usr/include/zstd.h").exists() => vec!["g++", "make", "libzstd-dev"],
            _ => Vec::new(),
        }
    }

    fn local_installs(self) -> Option<&'static str> {
        match self {
            Need::NodePackages => {
                Some("Playwright, Puppeteer, ESLint, TypeScript and the site's libraries, with npm, into node_modules")
            }
            Need::Clients => Some(
                "Kafka clients and promtool, with pip, npm, Go, Maven and apt-get download, into target/ and tests/clients/",
            ),
            Need::Linters => Some("ruff, mypy, ShellCheck and the pytest example's libraries, with pip, into target/"),
            Need::DockerCompose => Some("Docker Compose, with micromamba, into target/"),
            Need::CrossTools => {
                Some("Rust targets with rustup, and zig and glibc, with pip and micromamba, into target/")
            }
            Need::ExampleTools => Some("the examples' libraries, with pip and Maven, into examples/target/ and ~/.m2/"),
            _ => None,
        }
    }
}

/// Lists what providing these needs would install. The text is empty if that is nothing.
pub(crate) fn install_plan(needs: impl IntoIterator<Item = Need>) -> String {
    let needs = BTreeSet::from_iter(needs);
    let packages: BTreeSet<&str> = needs.iter().flat_map(|need| need.missing_packages()).collect();
    let mut lines: String = needs.iter().filter_map(|need| Some(format!("  {}\n", need.local_installs()?))).collect();
    if !packages.is_empty() {
        let packages = Vec::from_iter(packages).join(" ");
        lines += &format!("  system packages, with apt-get as root or through sudo: {packages}\n");
    }
    if lines.is_empty() { lines } else { format!("To be installed, unless already present:\n{lines}") }
}

/// Prints what will be installed, and provides the needs in order.
pub(crate) fn provide_all(needs: &[Need]) -> Result<()> {
    eprint!("{}", install_plan(needs.iter().copied()));
    needs.iter().try_for_each(|need| need.provide())
}
