//! The `api` stage: cargo-semver-checks compares each library's public items with those of the last release.
//!
//! It gets rustdoc's output from here. By itself it would build the dependencies again for every crate, and ignore `Cargo.lock`.
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    process::{Result, WASM, cargo, executable, root, run, target_dir},
    setup,
    tools::{self, Purpose},
};

/// The commit whose public items must keep working.
const BASELINE: &str = "1066d22f";
/// It must be able to read the rustdoc output of the pinned toolchain.
const CHECKER_VERSION: &str = "0.51.0";
/// The checker follows re-exports of private and hidden items, so it needs those too.
const RUSTDOC_FLAGS: &str =
    "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow";

/// Builds the checker into `target/api`, unless it is there. Optimizing it would take longer than it saves.
pub fn install_checker() -> Result<()> {
    let mut install = cargo(&["install", "cargo-semver-checks", "--locked", "--debug", "--version", CHECKER_VERSION]);
    run("cargo-semver-checks", install.arg("--root").arg(work_dir()).env("CARGO_PROFILE_DEV_DEBUG", "false"))
}

/// Fails if a library of the baseline has changed incompatibly, or is gone.
pub fn check() -> Result<()> {
    setup::wasm_target()?;
    tools::build(Purpose::Release)?;
    let (baseline, current) = (baseline()?, work_dir().join("current"));
    document(&root(), &current)?;
    let (old, new) = (work_dir().join("baseline-inlined"), work_dir().join("current-inlined"));
    inline_reexports(&baseline, &old)?;
    inline_reexports(&current, &new)?;
    let mut broken = Vec::new();
    for name in json_files(&old)? {
        let mut checker = Command::new(executable("api/bin", "cargo-semver-checks"));
        checker.args(["semver-checks", "--release-type", "minor"]);
        checker.arg("--baseline-rustdoc").arg(old.join(&name)).arg("--current-rustdoc").arg(new.join(&name));
        let library = name.trim_end_matches(".json");
        if run(library, &mut checker).is_err() {
            broken.push(library.to_owned());
        }
    }
    if broken.is_empty() { Ok(()) } else { Err(format!("incompatible with {BASELINE}: {}", broken.join(", ")).into()) }
}

/// Adds to each library the items that it re-exports from the others, because the checker reads one crate at a time.
fn inline_reexports(input: &Path, output: &Path) -> Result<()> {
    clear(output)?;
    run("inline-reexports", Command::new(executable("xtask", "inline-reexports")).arg(input).arg(output))
}

fn work_dir() -> PathBuf {
    target_dir().join("api")
}

/// The folder with the baseline's rustdoc output. It is reused until the checker changes.
fn baseline() -> Result<PathBuf> {
    let (output, clone) = (work_dir().join(format!("{BASELINE}-{CHECKER_VERSION}")), work_dir().join("baseline"));
    if !output.exists() {
        clear(&clone)?;
        run("git clone", Command::new("git").args(["clone", "--quiet", "--no-checkout"]).arg(root()).arg(&clone))?;
        run("git checkout", Command::new("git").args(["checkout", "--quiet", BASELINE]).current_dir(&clone))?;
        let partial = work_dir().join("partial");
        document(&clone, &partial)?;
        fs::rename(partial, &output)?;
    }
    Ok(output)
}

/// Writes one JSON file for each library of a workspace, and another for those that have items only in the browser.
fn document(workspace: &Path, output: &Path) -> Result<()> {
    clear(output)?;
    let target = work_dir().join("target");
    let browser = ["--package", "ottla", "--package", "ottla-window", "--package", "ottla-worker"];
    let builds: [(&[&str], &[&str], PathBuf, &str); 2] = [
        (&["--workspace"], &[], target.join("doc"), ""),
        (&browser, &["--target", WASM], target.join(WASM).join("doc"), "wasm-"),
    ];
    for (packages, platform, docs, prefix) in builds {
        // The output of a removed crate must not stay.
        clear(&docs)?;
        // Both workspaces share their compiled dependencies, but cargo would also take one's crates for the other's.
        let mut clean = cargo(&["clean", "--quiet", "--workspace"]);
        run("cargo clean", clean.args(platform).arg("--target-dir").arg(&target).current_dir(workspace))?;
        let mut doc = cargo(&["doc", "--locked", "--quiet", "--lib", "--no-deps"]);
        doc.args(packages)
            .args(platform)
            .arg("--target-dir")
            .arg(&target)
            .current_dir(workspace)
            .env("CARGO_INCREMENTAL", "0");
        run("rustdoc", doc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", RUSTDOC_FLAGS))?;
        for name in json_files(&docs)? {
            fs::copy(docs.join(&name), output.join(format!("{prefix}{name}")))?;
        }
    }
    Ok(())
}

/// The names of a folder's JSON files. There must be some, or the stage would pass without checking anything.
fn json_files(dir: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(dir)? {
        names.extend(entry?.file_name().into_string().ok().filter(|name| name.ends_with(".json")));
    }
    names.sort();
    if names.is_empty() { Err(format!("{} has no rustdoc output", dir.display()).into()) } else { Ok(names) }
}

fn clear(dir: &Path) -> Result<()> {
    if dir.exists() {
        fs::remove_dir_all(dir)?;
    }
    Ok(fs::create_dir_all(dir)?)
}
