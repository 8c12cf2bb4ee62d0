//! The project's own commands: `cargo xtask serve`, `cargo xtask test` and their parts.
//!
//! It serves whoever works on the project, and the continuous integration. It keeps one promise: a fresh clone
//! needs nothing but cargo (and npm for the end-to-end tests); what else is missing is installed when a command needs it.
mod clients;
mod lint;
mod process;
mod serve;
mod server;
mod setup;
mod site;
mod steps;
mod tidy;

use std::{env, process::ExitCode};

use process::{Result, parallel, root};
use site::Profile;

const USAGE: &str = "\
cargo xtask serve [ADDR]   build the site quickly and serve it (127.0.0.1:8080); --release: as it is published; --watch: build again
                           and reload the page when a source changes
cargo xtask build          build the site into dist/, to be published; --quick: as serve builds it, not compressed
                           set OTTLA_SITE_URL to the site's public address to get a sitemap and canonical links
cargo xtask test           everything that must hold before a change is merged; --all: also what is slow and seldom breaks: each lesson
                           played in Chromium, the tests in wasm, a lab on a real broker, the installs and 1,000 simulated runs
cargo xtask test --clients real Kafka clients against our brokers, over TCP; --suites: clients' own tests
cargo xtask test-native    formatting, lints and the native tests
cargo xtask test-wasm      the root package, in headless Chromium
cargo xtask bench-wasm     the same as optimized as the page, with figures of speed
cargo xtask bench-page     how soon the page is there, here and on slow 4G, and what travels; --load: how it feels under load
cargo xtask first-calls    note anew what the first step of a visit needs: the rest of the page travels later
cargo xtask test-e2e       the built site, in headless Chromium, by Playwright; --quick: as serve builds it; FILES: those only
cargo xtask tidy           the rules of the house: sizes, docs, directions between crates
cargo xtask setup          only install what is missing
";

/// The options that commands take, and whether they take words.
const COMMANDS: [(&str, &[&str], bool); 12] = [
    ("setup", &[], false),
    ("build", &["--quick"], false),
    ("serve", &["--release", "--watch"], true),
    ("test", &["--all", "--clients", "--suites"], false),
    ("test-native", &[], false),
    ("test-wasm", &[], false),
    ("bench-wasm", &[], false),
    ("bench-page", &["--load", "--quick"], false),
    ("first-calls", &[], false),
    ("test-e2e", &["--quick"], true),
    ("tidy", &[], false),
    ("help", &[], true),
];

fn main() -> ExitCode {
    let args: Vec<String> = env::args().skip(1).collect();
    if args.iter().any(|arg| matches!(arg.as_str(), "--help" | "-h")) || args.first().is_some_and(|arg| arg == "help") {
        print!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    match understood(&args).and_then(|()| dispatch(&args)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

/// Refuses what no command would look at.
fn understood(args: &[String]) -> Result<()> {
    let Some((command, rest)) = args.split_first() else { return Err(USAGE.into()) };
    let Some((_, options, takes_words)) = COMMANDS.iter().find(|(name, ..)| name == command) else {
        return Err(format!("There is no command `{command}`.\n\n{USAGE}").into());
    };
    let known = |arg: &String| if arg.starts_with('-') { options.contains(&arg.as_str()) } else { *takes_words };
    match rest.iter().find(|arg| !known(arg)) {
        Some(other) => {
            Err(format!("`cargo xtask {command}` does not know `{other}`; `cargo xtask --help` lists all.").into())
        }
        None => Ok(()),
    }
}

fn dispatch(args: &[String]) -> Result<()> {
    let has = |option: &str| args.iter().any(|arg| arg == option);
    let words = || args.iter().skip(1).filter(|arg| !arg.starts_with("--"));
    let quick = || if has("--quick") { Profile::Page } else { Profile::Release };
    match args.first().map(String::as_str) {
        Some("setup") => {
            parallel(vec![Box::new(setup::wasm_target), Box::new(setup::node_packages), Box::new(setup::browser)])
        }
        Some("build") => site::build(quick()).map(drop),
        Some("serve") => {
            let profile = if has("--release") { Profile::Release } else { Profile::Page };
            serve::serve(words().next().map_or("127.0.0.1:8080", String::as_str), profile, has("--watch"))
        }
        Some("test") if has("--clients") => clients::test(),
        Some("test") if has("--suites") => clients::suites(),
        Some("test") if has("--all") => steps::all_of_it(),
        Some("test") => steps::everything(),
        Some("test-native") => steps::native(),
        Some("test-wasm") => steps::wasm(&[]),
        Some("bench-wasm") => steps::wasm(&["--profile", "site"]),
        Some("bench-page") => steps::page_bench(quick(), if has("--load") { "busy" } else { "arrival" }),
        Some("first-calls") => steps::first_calls(),
        Some("test-e2e") => steps::end_to_end(quick(), &words().cloned().collect::<Vec<_>>()),
        Some("tidy") => tidy::command(&root()),
        _ => Err(USAGE.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::understood;

    #[test]
    fn what_no_command_knows_is_refused() {
        let told = |line: &str| {
            let args: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
            understood(&args).err().map(|error| error.to_string().lines().next().unwrap_or_default().to_owned())
        };
        assert_eq!(told("serve 127.0.0.1:9000 --release"), None);
        assert_eq!(told("test-e2e --quick page.test.mjs"), None);
        let serve = "`cargo xtask serve` does not know `--relase`; `cargo xtask --help` lists all.";
        assert_eq!(told("serve --relase").as_deref(), Some(serve));
        assert_eq!(told("srve").as_deref(), Some("There is no command `srve`."));
        assert!(told("build dist").is_some() && told("").is_some());
    }
}
