//! `ottla test`: runs a real application under faults, and reports the records that it loses or duplicates.
//!
//! Each scenario is a [`run`] against a new [`cluster`]. The test sits between the sockets and the brokers ([`wire`]), so
//! [`faults`] can start at exactly one request. The [`verdict`] compares the [`output`] with that of the run without faults
//! ([`baseline`]), record by record or as [`totals`], and [`explain`] finds the cause for the [`report`].

#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "the application runs in real time")]

mod addresses;
mod baseline;
mod cluster;
mod explain;
mod faults;
mod field;
mod history;
mod hook;
mod input;
mod json;
mod log;
mod options;
mod output;
mod process;
mod report;
mod run;
mod scenario;
mod script;
mod supervisor;
#[cfg(test)]
mod tests;
mod totals;
mod tracing;
mod verdict;
mod wire;
mod words;

pub(crate) use options::Options;

use crate::{messages::msg, serve::ServeError};
use baseline::Baseline;
use clap::ValueEnum as _;
use faults::Trigger;
use output::Matcher;
use report::{Console, Outcome, Report, Status};
use run::Run;
use scenario::Scenario;
use std::{
    io,
    path::{Path, PathBuf},
    process::ExitCode,
    time::Instant,
};
use thiserror::Error;

/// The conventional exit status after SIGINT.
const INTERRUPTED: u8 = 130;

/// Why the test cannot give a verdict.
#[derive(Debug, Error)]
pub(crate) enum TestError {
    /// The command line has to change.
    #[error("{0}")]
    Options(String),
    #[error("{}: {}", _0.display(), _1)]
    File(PathBuf, String),
    /// The application does not start or does not work.
    #[error("{0}")]
    Application(String),
    #[error("{0}")]
    Incomparable(String),
    #[error("{}", msg!(test_script_failed, option = _0, reason = _1))]
    Script(&'static str, String),
    #[error("{}", msg!(test_cluster_failed, reason = _0))]
    Cluster(String),
    #[error("{}", msg!(test_interrupted))]
    Interrupted,
    #[error(transparent)]
    Serve(#[from] ServeError),
    #[error(transparent)]
    System(#[from] io::Error),
}

impl TestError {
    fn file(path: &Path) -> impl FnOnce(io::Error) -> TestError {
        |error| TestError::File(path.to_owned(), error.to_string())
    }
}

/// What all scenarios have in common.
pub(crate) struct Test {
    options: Options,
    input: input::Input,
    matcher: Matcher,
    console: Console,
}

pub(crate) fn main(options: Options) -> ExitCode {
    let status = test(options).unwrap_or_else(|error| {
        eprintln!("ottla test: {error}");
        2
    });
    ExitCode::from(if process::check_interrupt().is_err() { INTERRUPTED } else { status })
}

fn test(options: Options) -> Result<u8, TestError> {
    options.check().map_err(TestError::Options)?;
    let test = Test::new(input::Input::load(&options)?, options)?;
    let _cleanup = process::Cleanup::install()?;
    // If a port is taken, the application could reach someone else's cluster, so nothing may start or be reset.
    if let Err(error) = cluster::Cluster::start(&test.options) {
        let TestError::Serve(ServeError::Port(port, error)) = error else { return Err(error) };
        return Err(TestError::Options(msg!(test_port_taken, port, error)));
    }
    let scenarios = test.scenarios();
    report::prepare(&test, &scenarios)?;
    test.console.introduce(&test);
    let report = test.run_scenarios(&scenarios);
    report.write(&test)?;
    test.console.conclude(&test, &report);
    Ok(report.conclusion().0)
}

impl Test {
    fn new(input: input::Input, options: Options) -> Result<Test, TestError> {
        let mut matcher = Matcher::new(if options.compares_totals() { &[] } else { &input.records });
        let field = options.match_field.as_ref().map(|name| field::FieldMatcher::new(name, &input.records));
        matcher.field = field.transpose().map_err(TestError::Options)?;
        Ok(Test { options, input, matcher, console: Console::default() })
    }

    /// Whether the input consists of requests, which `--send` makes.
    fn sends(&self) -> bool {
        self.options.send.is_some()
    }

    /// The topics of `--output`, and [`output::RESULTS`] for `--results` or `--results-from-log`.
    fn outputs(&self) -> impl Iterator<Item = &str> {
        self.options.outputs.iter().map(String::as_str).chain(self.options.has_results().then_some(output::RESULTS))
    }

    fn is_output(&self, topic: &str) -> bool {
        self.outputs().any(|output| output == topic)
    }

    /// Whether an option names a topic as a place where records may end.
    fn is_declared(&self, topic: &str) -> bool {
        self.is_output(topic) || self.options.dead_letter_topics.iter().any(|name| name == topic)
    }

    fn scenarios(&self) -> Vec<Scenario> {
        let chosen = &self.options.scenarios;
        let is_chosen = |scenario: &&Scenario| match chosen.as_slice() {
            [] => scenario.why_left_out(&self.options).is_none(),
            _ => **scenario == Scenario::NoFaults || chosen.contains(scenario),
        };
        Scenario::value_variants().iter().filter(is_chosen).copied().collect()
    }

    fn run_scenarios(&self, scenarios: &[Scenario]) -> Report {
        let (started, mut outcomes, mut baseline) = (Instant::now(), Vec::<Outcome>::new(), None);
        for &scenario in scenarios {
            if outcomes.iter().any(|outcome| outcome.status == Status::Error) {
                outcomes.push(Outcome::not_tested(self, scenario, msg!(test_not_reached)));
                continue;
            }
            self.console.begin(scenario);
            let started = Instant::now();
            let result = match &baseline {
                Some(baseline) => self.run_scenario(scenario, baseline),
                None => Baseline::measure(self).and_then(|(measured, recording)| {
                    Outcome::judge(self, scenario, baseline.insert(measured), &recording, Trigger::Fired)
                }),
            };
            let mut outcome = result.unwrap_or_else(|error| Outcome::error(self, scenario, &error));
            outcome.seconds = started.elapsed().as_secs();
            self.console.row(&outcome);
            outcomes.push(outcome);
        }
        Report::new(self, outcomes, started.elapsed())
    }

    fn run_scenario(&self, scenario: Scenario, baseline: &Baseline) -> Result<Outcome, TestError> {
        let obstacle = scenario.why_left_out(&self.options);
        if let Some(reason) = obstacle.or_else(|| faults::why_not_applicable(scenario, &baseline.behavior)) {
            return Ok(Outcome { is_inapplicable: true, ..Outcome::not_tested(self, scenario, reason) });
        }
        if scenario == Scenario::Outage && self.options.lacks_outage() {
            return Ok(Outcome::not_tested(self, scenario, msg!(test_missed_no_outage)));
        }
        let mut run = Run::new(self, baseline, scenario)?;
        let trigger = faults::inject(scenario, &mut run)?;
        run.drain()?;
        Outcome::judge(self, scenario, baseline, &run.into(), trigger)
    }
}
