//! `cargo xtask test`: runs named stages, continues after a failure and ends with a summary.
//!
//! Stages run one at a time. Installing mostly waits, and the site's build has long single-threaded phases, so both run beside
//! the first stages. The client and browser tests depend on real time, so they start only when that work has ended.
pub(crate) mod browser;
pub(crate) mod needs;
mod platforms;
mod stages;
mod verdicts;

use std::{collections::BTreeMap, sync::OnceLock, thread, time::Instant};

use clap::{ArgMatches, Command, arg};

use crate::{clients, process::Result, values};
use needs::Need;
use stages::{CI, SLOW, UNTIMED};

/// A check that can run by itself.
struct Stage {
    name: &'static str,
    about: &'static str,
    needs: &'static [Need],
    check: fn() -> Result<()>,
}

struct Outcome {
    name: &'static str,
    elapsed_s: u64,
    result: Result<()>,
}

/// The syntax of `cargo xtask test`.
pub(crate) fn command() -> Command {
    Command::new("test").about("Run the stages that CI runs").args([
        arg!([STAGES]... "Run only these stages"),
        arg!(--all "Also run the slow stages"),
        arg!(--skip <STAGE> ... "Leave out a stage"),
        arg!(--list "Only list the stages and what they would install"),
        arg!(--suites "Only run the test suites of real Kafka clients against `ottla serve`").exclusive(true),
    ])
}

/// Runs the stages that the arguments select, or lists them.
pub(crate) fn test(args: &ArgMatches) -> Result<()> {
    if args.get_flag("suites") {
        return clients::run_upstream_suites();
    }
    let stages = select(args)?;
    let plan = needs::install_plan(stages.iter().flat_map(|stage| stage.needs).copied());
    let width = name_width();
    stages.iter().for_each(|stage| println!("{:<width$}  {}", stage.name, stage.about));
    print!("\n{plan}");
    if args.get_flag("list") {
        return Ok(());
    }
    summarize(&run_stages(&stages, Need::provide))
}

/// The width of the column of stage names.
fn name_width() -> usize {
    CI.iter().chain(SLOW).map(|stage| stage.name.len()).max().unwrap_or(0)
}

fn select(args: &ArgMatches) -> Result<Vec<&'static Stage>> {
    let (named, skipped) = (values(args, "STAGES"), values(args, "skip"));
    let all = || CI.iter().chain(SLOW);
    if let Some(name) = named.iter().chain(&skipped).find(|name| all().all(|stage| stage.name != **name)) {
        let names: Vec<&str> = all().map(|stage| stage.name).collect();
        return Err(format!("There is no stage `{name}`. The stages are: {}.", names.join(", ")).into());
    }
    let mut stages: Vec<&Stage> = match (named.is_empty(), args.get_flag("all")) {
        (true, false) => CI.iter().collect(),
        (true, true) => all().collect(),
        (false, _) => all().filter(|stage| named.contains(&stage.name)).collect(),
    };
    stages.retain(|stage| !skipped.contains(&stage.name));
    if stages.is_empty() { Err("Every selected stage is skipped.".into()) } else { Ok(stages) }
}

/// Runs the stages. Each prerequisite is provided once; if that fails, so does every stage that needs it.
fn run_stages(stages: &[&Stage], provide: impl Fn(Need) -> Result<()> + Sync) -> Vec<Outcome> {
    let needs = Vec::from_iter(stages.iter().flat_map(|stage| stage.needs).copied());
    let provided = BTreeMap::from_iter(needs.iter().map(|need| (*need, OnceLock::new())));
    let provide_once =
        |need: &Need| provided[need].get_or_init(|| provide(*need).map_err(|error| error.to_string())).clone();
    // The stages report the errors.
    let provide_early = |queue: &[Need]| {
        for need in needs.iter().filter(|need| queue.contains(need)) {
            drop(provide_once(need));
        }
    };
    thread::scope(|scope| {
        let mut background = Vec::from(Need::EARLY.map(|queue| scope.spawn(move || provide_early(queue))));
        let outcomes = stages.iter().map(|stage| {
            eprintln!("\nStage {}", stage.name);
            let start = Instant::now();
            if !UNTIMED.contains(&stage.name) {
                background.drain(..).for_each(|thread| thread.join().expect("a prerequisite panicked"));
            }
            let result =
                stage.needs.iter().try_for_each(provide_once).map_err(Into::into).and_then(|()| (stage.check)());
            Outcome { name: stage.name, elapsed_s: start.elapsed().as_secs(), result }
        });
        outcomes.collect()
    })
}

fn summarize(outcomes: &[Outcome]) -> Result<()> {
    println!("\nSummary");
    let width = name_width();
    for Outcome { name, elapsed_s, result } in outcomes {
        let verdict = result.as_ref().map_or_else(|error| format!("FAILED  {error}"), |()| "ok".to_owned());
        println!("{name:<width$} {:>3}:{:02}  {verdict}", elapsed_s / 60, elapsed_s % 60);
    }
    let failed: Vec<&str> =
        outcomes.iter().filter(|outcome| outcome.result.is_err()).map(|outcome| outcome.name).collect();
    println!("stages: {} passed, {} failed", outcomes.len() - failed.len(), failed.len());
    if failed.is_empty() {
        Ok(())
    } else {
        Err(format!("To repeat the failed stages: cargo xtask test {}", failed.join(" ")).into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::{Barrier, Mutex};

    fn stages(line: &str) -> Result<Vec<&'static Stage>> {
        select(&command().no_binary_name(true).try_get_matches_from(line.split_whitespace())?)
    }

    fn names(line: &str) -> Result<Vec<&'static str>> {
        Ok(stages(line)?.iter().map(|stage| stage.name).collect())
    }

    #[test]
    fn stages_are_selected_by_name() {
        assert_eq!(names("mutations fmt fmt").unwrap(), ["fmt", "mutations"]);
        assert_eq!(names("--all tidy").unwrap(), ["tidy"]);
        assert_eq!(names("--all").unwrap().len(), CI.len() + SLOW.len());
        let rest = names("--skip rust").unwrap();
        assert!(rest.len() == CI.len() - 1 && !rest.contains(&"rust"));
        assert_eq!(names("--skip fmt tidy rust --skip rust").unwrap(), ["tidy"]);
        for line in ["e3e", "--skip e3e", "--skip", "fmt --skip fmt"] {
            assert!(names(line).is_err(), "{line}");
        }
    }

    #[test]
    fn the_github_workflows_run_every_stage_once() {
        let stages_of = |file: &str| -> Vec<&str> {
            let text = std::fs::read_to_string(crate::process::root().join(".github/workflows").join(file)).unwrap();
            let lists = text.lines().filter_map(|line| line.trim().strip_prefix("- stages: "));
            lists.flat_map(|list| names(list).unwrap()).collect()
        };
        let (gate, weekly) = (stages_of("ci.yml"), stages_of("weekly.yml"));
        for name in CI.iter().map(|stage| stage.name).chain(["wasm", "e2e-release"]) {
            assert!(gate.contains(&name), "ci.yml lacks {name}");
        }
        for name in names("--all").unwrap() {
            assert_eq!(gate.iter().chain(&weekly).filter(|other| **other == name).count(), 1, "{name}");
        }
    }

    #[test]
    fn a_failure_does_not_stop_the_other_stages() {
        let stage = |name, needs, check| Stage { name, about: "", needs, check };
        let stages = [
            stage("fails", &[], || Err("broken".into())),
            stage("blocked", &[Need::Site], || unreachable!()),
            stage("blocked-too", &[Need::Binary, Need::Site], || unreachable!()),
            stage("passes", &[Need::Binary], || Ok(())),
        ];
        let provided = Mutex::new(Vec::new());
        let outcomes = run_stages(&stages.each_ref(), |need| {
            provided.lock().unwrap().push(need);
            if need == Need::Site { Err("no site".into()) } else { Ok(()) }
        });
        assert_eq!(provided.into_inner().unwrap(), [Need::Site, Need::Binary]);
        assert!(summarize(&outcomes).unwrap_err().to_string().ends_with("xtask test fails blocked blocked-too"));
        assert!(outcomes[3].result.is_ok() && summarize(&outcomes[3..]).is_ok());
    }

    #[test]
    fn the_site_is_built_beside_the_lints_and_before_the_clients() {
        static BOTH_RUNNING: Barrier = Barrier::new(2);
        static ENDED: Mutex<Vec<&str>> = Mutex::new(Vec::new());
        fn end(name: &'static str) -> Result<()> {
            ENDED.lock().unwrap().push(name);
            Ok(())
        }
        let stage = |name, needs, check| Stage { name, about: "", needs, check };
        let stages = [
            stage("clippy", &[], || end("clippy").inspect(|()| _ = BOTH_RUNNING.wait())),
            stage("clients", &[], || end("clients")),
            stage("e2e", &[Need::DevelopmentSite], || end("e2e")),
        ];
        run_stages(&stages.each_ref(), |_| {
            BOTH_RUNNING.wait();
            end("site")
        });
        assert_eq!(*ENDED.lock().unwrap(), ["clippy", "site", "clients", "e2e"]);
    }

    #[test]
    fn only_stages_that_install_something_announce_it() {
        let plan = |line| needs::install_plan(stages(line).unwrap().iter().flat_map(|stage| stage.needs).copied());
        assert_eq!(plan("fmt tidy rust clippy lessons simulation"), "");
        assert!(plan("e2e").contains("Playwright"));
    }
}
