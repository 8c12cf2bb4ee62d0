//! Installs what a command needs and the machine lacks: the wasm target, browsers and npm packages.
//!
//! Every function is idempotent and non-interactive.
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
    sync::Mutex,
};

use crate::process::{Result, WASM, has, root, run};

/// The folder of the end-to-end tests.
pub fn end_to_end_dir() -> PathBuf {
    root().join("tests/e2e")
}

/// The wasm target of the active Rust toolchain.
pub fn wasm_target() -> Result<()> {
    let out =
        Command::new("rustc").args(["--print", "target-libdir", "--target", WASM]).current_dir(root()).output()?;
    if Path::new(String::from_utf8(out.stdout)?.trim()).is_dir() {
        return Ok(());
    }
    let mut rustup = Command::new("rustup");
    run("rustup target", rustup.args(["target", "add", WASM]).current_dir(root()))
}

/// Playwright, Puppeteer and axe-core, for the end-to-end tests.
pub fn node_packages() -> Result<()> {
    node_packages_in(&end_to_end_dir())
}

/// What the lock file in a folder names.
pub fn node_packages_in(dir: &Path) -> Result<()> {
    let changed = |file: &str| fs::metadata(dir.join(file)).and_then(|meta| meta.modified());
    let installed = changed("node_modules/.package-lock.json");
    let wanted = changed("package-lock.json");
    if let (Ok(installed), Ok(wanted)) = (installed, wanted)
        && installed >= wanted
    {
        return Ok(());
    }
    let mut npm = Command::new("npm");
    run("npm ci", npm.args(["ci", "--no-audit", "--no-fund"]).current_dir(dir))
}

/// Takes pairs of a program and its Debian package, and returns the packages whose programs are not on PATH.
pub fn missing(wanted: &[(&str, &'static str)]) -> Vec<&'static str> {
    wanted.iter().filter(|(program, _)| !has(program)).map(|(_, package)| *package).collect()
}

/// The missing packages of Chromium. The headless shell is optional, but makes most tests faster.
pub fn missing_for_chromium() -> Vec<&'static str> {
    missing(&[("chromium", "chromium"), ("chromium", "chromium-headless-shell"), ("chromedriver", "chromium-driver")])
}

/// Firefox's package, unless it is on PATH or `FIREFOX` names it.
pub fn missing_for_firefox() -> Vec<&'static str> {
    if std::env::var_os("FIREFOX").is_some() { Vec::new() } else { missing(&[("firefox-esr", "firefox-esr")]) }
}

/// The package for virtual environments if it is missing. Debian's Python comes without it.
pub fn missing_for_venv() -> Vec<&'static str> {
    let probe = Command::new("python3").args(["-c", "import ensurepip"]).output();
    if probe.is_ok_and(|output| output.status.success()) { Vec::new() } else { vec!["python3-venv"] }
}

/// Packages of Debian, by its package manager. One call at a time: it locks its files.
pub fn debian_packages(names: &[&str]) -> Result<()> {
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    if names.is_empty() {
        return Ok(());
    }
    let _turn = ONE_AT_A_TIME.lock();
    let is_root = Command::new("id").arg("-u").output().is_ok_and(|out| out.stdout == b"0\n");
    let apt_get = |args: &[&str]| {
        let mut command = if is_root {
            Command::new("apt-get")
        } else {
            let mut sudo = Command::new("sudo");
            sudo.args(["-n", "DEBIAN_FRONTEND=noninteractive", "apt-get"]);
            sudo
        };
        command.env("DEBIAN_FRONTEND", "noninteractive").arg("-q").args(args);
        run("apt-get", &mut command)
    };
    apt_get(&["update"])?;
    apt_get(&[&["install", "-y"], names].concat())
}
