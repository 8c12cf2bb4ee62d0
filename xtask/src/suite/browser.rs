//! The tests that run in a browser.
use std::process::Command;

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

pub(super) fn end_to_end(profile: Profile) -> Result<()> {
    run("end-to-end tests", &mut npm_test(profile))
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
