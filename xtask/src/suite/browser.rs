//! The tests that run in a browser.
use std::{fs, process::Command};

use super::needs::{self, Need};
use crate::{
    process::{Result, root, run},
    setup,
    site::{self, Profile},
    tools,
};

/// Overrides the timeout in `package.json` for runs that may play every lesson in one test.
const WHOLE_COURSE_TIMEOUT: &str = "--test-timeout=7200000";
/// The storyboard of the pages that are not lessons, which include those of `ottla serve`.
const PAGES: &str = "pages";
/// The test files that the `e2e` stage leaves to `e2e-release`, so that CI ends in time on a slow machine.
const FEATURE_FILES: &str = "challenge-list clean-urls compose console-serve-services embed exercises experiment home lesson live \
    moments offline puzzles recovery scenes screen security services starts steps storyboard streams time translated typing verdicts \
    why xray";

/// Builds the site and runs the end-to-end tests in `files`, or all of them.
pub(crate) fn end_to_end_command(profile: Profile, files: &[&str]) -> Result<()> {
    needs::provide_all(&[Need::Chromium, Need::Firefox, Need::NodePackages])?;
    site::build(profile)?;
    let runs = |name| files.is_empty() || files.iter().any(|file| file.contains(name));
    if runs("live") {
        Need::Clients.provide()?;
    }
    if runs("live") || runs("console-serve") || runs("storyboard") {
        Need::Binary.provide()?;
    }
    run("end-to-end tests", npm_test(profile).args(files))
}

/// Builds the site, and regenerates the picture of link previews and the README's animation.
pub(crate) fn screenshots(profile: Profile) -> Result<()> {
    setup::debian_packages(&setup::missing(&[("convert", "imagemagick")]))?;
    end_to_end_command(profile, &["screenshot.mjs", "animation.mjs"])
}

/// Builds the site and writes the storyboards of `lessons`, or of all lessons if there are none. A lesson may be given by its path.
pub(crate) fn storyboard(lessons: &[&str], size: &str) -> Result<()> {
    let ids: Vec<&str> =
        lessons.iter().map(|lesson| lesson.trim_start_matches("lessons/").trim_end_matches(".md")).collect();
    if let Some(id) = ids.iter().find(|id| **id != PAGES && !root().join(format!("lessons/{id}.md")).is_file()) {
        return Err(format!("There is no lesson `{id}`: lessons/{id}.md does not exist.").into());
    }
    needs::provide_all(&[Need::Chromium, Need::NodePackages])?;
    if ids.is_empty() || ids.contains(&PAGES) {
        Need::Binary.provide()?;
    }
    site::build(Profile::Page)?;
    let mut npm = npm_test(Profile::Page);
    npm.args([WHOLE_COURSE_TIMEOUT, "storyboard.test.mjs"])
        .env("STORYBOARD", ids.join(","))
        .env("STORYBOARD_SIZE", size);
    let result = run("storyboard", npm.envs(ids.is_empty().then_some(("WHOLE", "yes"))));
    println!("Open {}", root().join("target/storyboard/index.html").display());
    result
}

pub(super) fn wasm() -> Result<()> {
    let mut command = Command::new("wasm-pack");
    command
        .args(["test", "--headless", "--chrome", ".", "--locked"])
        .current_dir(root())
        .env("PATH", tools::wasm_pack_path()?)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", root().join("tests/browser/webdriver.json"));
    run("wasm tests", &mut command)
}

pub(super) fn end_to_end_core() -> Result<()> {
    run("end-to-end tests", npm_test(Profile::Page).args(core_files()?))
}

fn core_files() -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(setup::end_to_end_dir())? {
        let file = entry?.file_name().display().to_string();
        if file.strip_suffix(".test.mjs").is_some_and(|name| FEATURE_FILES.split(' ').all(|other| other != name)) {
            files.push(file);
        }
    }
    Ok(files)
}

pub(super) fn end_to_end_on_release() -> Result<()> {
    run("end-to-end tests", &mut npm_test(Profile::Release))
}

pub(super) fn end_to_end_in_full() -> Result<()> {
    run("all end-to-end tests", npm_test(Profile::Release).arg(WHOLE_COURSE_TIMEOUT).env("WHOLE", "yes"))
}

fn npm_test(profile: Profile) -> Command {
    let mut npm = Command::new("npm");
    npm.args(["test", "--"]).env("DIST", site::dist()).current_dir(setup::end_to_end_dir());
    npm.envs((profile == Profile::Release).then_some(("RELEASE", "yes")));
    npm
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_core_has_every_test_file_but_those_of_the_features() {
        let core = core_files().unwrap();
        for file in FEATURE_FILES.split(' ').map(|name| format!("{name}.test.mjs")) {
            assert!(setup::end_to_end_dir().join(&file).is_file() && !core.contains(&file), "{file}");
        }
        assert!(core.contains(&"storage.test.mjs".to_owned()) && !core.contains(&"site.mjs".to_owned()));
    }
}
