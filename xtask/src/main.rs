//! The project's build and test commands: `cargo xtask serve`, `cargo xtask test` and their parts.
//!
//! Building the site needs only Rust, and the tests also need npm. The test commands install their other prerequisites.
mod bench;
mod binary;
mod clients;
mod examples;
mod package;
mod platform;
mod process;
mod progress;
mod python_module;
mod record;
mod scripts;
mod serve;
mod setup;
mod site;
mod suite;
mod tidy;
mod tools;
mod watch;

use std::process::ExitCode;

use clap::{ArgMatches, Command, arg};

use process::{Result, root};
use site::Profile;
use suite::{
    browser,
    needs::{self, Need},
};

const ENVIRONMENT: &str = "\
Set OTTLA_SITE_URL to the site's public address to build it with a sitemap and canonical links.
Set OTTLA_DOWNLOAD_URL to the page that lists the release files to link it from the installation page.";

/// A command's syntax, and the function that runs it.
type Task = (Command, fn(&ArgMatches) -> Result<()>);

fn main() -> ExitCode {
    let matches = cli().get_matches();
    let result =
        tasks().try_for_each(|(command, run)| matches.subcommand_matches(command.get_name()).map_or(Ok(()), run));
    result.map_or_else(
        |error| {
            eprintln!("{error}");
            ExitCode::FAILURE
        },
        |()| ExitCode::SUCCESS,
    )
}

fn cli() -> Command {
    let xtask = Command::new("xtask").bin_name("cargo xtask").subcommand_required(true).arg_required_else_help(true);
    xtask.subcommands(tasks().map(|(command, _)| command)).after_help(ENVIRONMENT)
}

fn tasks() -> impl Iterator<Item = Task> {
    build_tasks().into_iter().chain(test_tasks()).chain(bench_tasks())
}

fn build_tasks() -> Vec<Task> {
    vec![
        (
            Command::new("serve").about("Build the site and serve it").args([
                arg!([ADDRESS] "HOST:PORT, or a port on loopback").default_value("127.0.0.1:8080"),
                arg!(--release "Serve the release build, with its service worker"),
                arg!(--watch "Rebuild and reload the page when a source file changes"),
            ]),
            |args| {
                let profile = if args.get_flag("release") { Profile::Release } else { Profile::Page };
                serve::serve(value(args, "ADDRESS").unwrap_or_default(), profile, args.get_flag("watch"))
            },
        ),
        (Command::new("build").about("Build the release site into dist/").arg(quick()), |args| {
            site::build(profile(args)).map(drop)
        }),
        (
            Command::new("ottla")
                .about("Build the ottla binary as the tests do, and run it. `cargo ottla` is short for this")
                .disable_help_flag(true)
                .arg(arg!([ARGUMENTS]...).trailing_var_arg(true).allow_hyphen_values(true)),
            |args| binary::run(&values(args, "ARGUMENTS")),
        ),
        (
            Command::new("record-engine")
                .about("Play Basics in Chromium, and record which engine functions load later"),
            |_| record::engine(),
        ),
        (package::command(), package::run_command),
        (Command::new("setup").about("Install the wasm target, the npm packages and the browsers"), |_| {
            setup::wasm_target()?;
            needs::provide_all(&[Need::Chromium, Need::Firefox, Need::WebKit, Need::NodePackages])
        }),
    ]
}

fn test_tasks() -> Vec<Task> {
    vec![
        (suite::command(), suite::test),
        (
            Command::new("test-e2e")
                .about("Build the site and run the end-to-end tests")
                .args([arg!([FILES]... "Run only the tests in these files"), quick()]),
            |args| browser::end_to_end_command(profile(args), &values(args, "FILES")),
        ),
        (Command::new("tidy").about("Check the repository's rules: file sizes, doc comments, crate layering"), |_| {
            tidy::command(&root())
        }),
        (
            Command::new("storyboard")
                .about("Play lessons, and write screenshots of every step to target/storyboard/index.html")
                .args([
                    arg!([LESSONS]... "Lesson ids, or `pages` for every other kind of page")
                        .required_unless_present("all"),
                    arg!(--all "Play every lesson, and photograph the pages").conflicts_with("LESSONS"),
                    arg!(--wide "Use 1920x1080 in the dark theme instead of 1366x650"),
                    arg!(--phone "Use a phone's screen instead of 1366x650"),
                ]),
            |args| {
                let size = ["phone", "wide"].into_iter().find(|size| args.get_flag(size));
                browser::storyboard(&values(args, "LESSONS"), size.unwrap_or("laptop"))
            },
        ),
        (
            Command::new("screenshot")
                .about("Regenerate www/screenshot.png and the README's animation, with ImageMagick")
                .arg(quick()),
            |args| browser::screenshots(profile(args)),
        ),
    ]
}

fn bench_tasks() -> Vec<Task> {
    vec![
        (bench::command(), |args| bench::run_cases(args, &values(args, "FILTERS"))),
        (
            Command::new("bench-page").about("Measure the site in Chromium").args([bench::page_mode(), quick()]),
            |args| bench::page(profile(args), value(args, "MODE").unwrap_or_default()),
        ),
        (
            Command::new("bench-serve")
                .about("Compare the start time, memory and CPU time of `ottla serve` and Apache Kafka")
                .args([
                    arg!(--acls "Compare `ottla serve` with and without an authorizer that has 1,000 ACLs instead"),
                    arg!(--live "Compare `ottla serve` with and without the live page instead"),
                ]),
            |args| bench::serve(["acls", "live"].into_iter().filter(|flag| args.get_flag(flag))),
        ),
    ]
}

fn quick() -> clap::Arg {
    arg!(--quick "Use a development build: faster to build, larger, not compressed")
}

/// The profile that [`quick`] selects.
fn profile(args: &ArgMatches) -> Profile {
    if args.get_flag("quick") { Profile::Page } else { Profile::Release }
}

fn value<'a>(args: &'a ArgMatches, name: &str) -> Option<&'a str> {
    args.get_one(name).map(String::as_str)
}

fn values<'a>(args: &'a ArgMatches, name: &str) -> Vec<&'a str> {
    args.get_many(name).into_iter().flatten().map(String::as_str).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> clap::error::Result<ArgMatches> {
        cli().no_binary_name(true).try_get_matches_from(line.split_whitespace())
    }

    #[test]
    fn the_documented_commands_are_accepted() {
        cli().debug_assert();
        for line in [
            "serve",
            "serve 127.0.0.1:9000 --release --watch",
            "build --quick",
            "record-engine",
            "test",
            "test --all",
            "test fmt tidy --list",
            "test --skip rust",
            "test --suites",
            "test-e2e --quick page.test.mjs",
            "package --site dist --target aarch64-unknown-linux-gnu",
            "package --check",
            "storyboard first-records acks --phone",
            "storyboard --all",
            "bench sh page/kcat --seed 7 --scale 0.1",
            "bench-page console --quick",
            "tidy",
        ] {
            assert!(parse(line).is_ok(), "{line}");
        }
    }

    #[test]
    fn unknown_commands_and_options_are_rejected() {
        for (line, named) in [
            ("serve --relase", "--relase"),
            ("srve", "srve"),
            ("build dist", "dist"),
            ("", "Usage: cargo xtask"),
            ("test --suites fmt", "--suites"),
            ("package --site a --binary b", "--binary"),
            ("package --check --target a", "--check"),
            ("storyboard", "LESSONS"),
            ("storyboard acks --all", "--all"),
            ("bench-page nothing", "console"),
        ] {
            assert!(parse(line).unwrap_err().to_string().contains(named), "{line}");
        }
    }

    #[test]
    fn the_arguments_of_ottla_are_passed_on_unchanged() {
        for line in ["", "--help", "help serve", "test --input a -- java -jar app.jar -h"] {
            let matches = parse(&format!("ottla {line}")).unwrap();
            assert_eq!(values(matches.subcommand_matches("ottla").unwrap(), "ARGUMENTS").join(" "), line);
        }
    }
}
