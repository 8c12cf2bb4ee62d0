//! The report: text on the [`console`], and `index.html` and `junit.xml` in the report's folder.

mod console;
mod outcome;
mod records;
mod table;
mod totals;

pub(super) use console::Console;
pub(super) use outcome::{Outcome, Status};

use super::{Options, Test, TestError, cluster::BROKERS, scenario::Scenario, words};
use crate::messages::msg;
use clap::ValueEnum as _;
use minijinja::{Environment, context, syntax::SyntaxConfig, value::Serde};
use std::{fs, path::PathBuf, time::Duration};

/// The names of the files, with their templates. MiniJinja escapes every value in both.
const FILES: [(&str, &str); 2] = [
    ("index.html", include_str!("../../../../../messages/en/native/test-report.html")),
    ("junit.xml", include_str!("junit.xml")),
];
const STYLES: &str = concat!(include_str!("../../../../../www/styles/tokens.css"), include_str!("report.css"));
/// The marker in both report files. An existing file without it is not overwritten.
const SIGNATURE: &str = "<!-- Written by ottla test -->";

pub(super) struct Report {
    pub outcomes: Vec<Outcome>,
    pub duration: Duration,
    /// Whether `--no-outage` has left out the failure of the application's database or other store.
    declines_outage: bool,
}

/// Replaces an earlier report with one in which no scenario has run yet. A log belongs to a report if its `junit.xml` names the
/// scenario, so that also holds after the test has been killed.
pub(super) fn prepare(test: &Test, scenarios: &[Scenario]) -> Result<(), TestError> {
    let options = &test.options;
    fs::create_dir_all(&options.report).map_err(TestError::file(&options.report))?;
    let read = |path: &PathBuf| fs::read(path).map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
    let [page, junit] = FILES.map(|(name, _)| options.report.join(name));
    let earlier = read(&junit).unwrap_or_default();
    let is_own = |scenario: &&Scenario| earlier.contains(&format!(" name=\"{}\"", scenario.name()));
    let unsigned = [page, junit].into_iter().filter(|path| read(path).is_ok_and(|old| !old.contains(SIGNATURE)));
    let other_logs = scenarios.iter().filter(|scenario| !is_own(scenario)).map(|scenario| options.log_path(*scenario));
    if let Some(path) = unsigned.chain(other_logs).find(|path| path.exists()) {
        return Err(TestError::File(path, msg!(test_foreign_file).to_owned()));
    }
    let logs = Scenario::value_variants().iter().filter(is_own).map(|scenario| options.log_path(*scenario));
    logs.filter(|path| path.exists()).try_for_each(|path| fs::remove_file(&path).map_err(TestError::file(&path)))?;
    let outcomes = scenarios.iter().map(|scenario| Outcome::not_tested(test, *scenario, msg!(test_not_reached)));
    Report::new(test, outcomes.collect(), Duration::ZERO).write(test)
}

impl Report {
    pub(super) fn new(test: &Test, mut outcomes: Vec<Outcome>, duration: Duration) -> Report {
        let options = &test.options;
        // After an error, the remaining scenarios did not run.
        for outcome in outcomes.iter_mut().take_while(|outcome| outcome.status != Status::Error) {
            outcome.is_gap = options.is_strict() && outcome.status == Status::NotTested && !outcome.is_inapplicable;
        }
        let declines_outage = options.has_results() && options.no_outage;
        Report { outcomes, duration, declines_outage }
    }

    /// The number of scenarios with this status in which the application was not stuck.
    fn count(&self, status: Status) -> usize {
        self.outcomes.iter().filter(|outcome| outcome.status == status && !outcome.is_stuck).count()
    }

    fn exit_status(&self) -> u8 {
        let with = |status| self.outcomes.iter().filter(move |outcome| outcome.status == status);
        let has_gap = self.outcomes.iter().any(|outcome| outcome.is_gap);
        match with(Status::Passed).count() {
            _ if with(Status::Failed).next().is_some() => 1,
            // At most the run without faults has passed.
            ..=1 => 2,
            _ if has_gap || with(Status::Error).next().is_some() => 2,
            _ => 0,
        }
    }

    /// The exit status, and the summary line. The line names everything that a pass does not cover.
    pub(super) fn conclusion(&self) -> (u8, String) {
        let (total, passed, failed) = (self.outcomes.len(), self.count(Status::Passed), self.count(Status::Failed));
        let stuck = self.outcomes.iter().filter(|outcome| outcome.is_stuck).count();
        let (untested, has_error) = (self.count(Status::NotTested), self.count(Status::Error) > 0);
        let inapplicable = self.outcomes.iter().filter(|outcome| outcome.is_inapplicable).count();
        let unchecked = self.outcomes.iter().map(|outcome| outcome.unchecked).max().unwrap_or(0);
        let mut parts = vec![match () {
            () if failed > 0 => msg!(test_summary_failed, failed, total),
            () if has_error => return (self.exit_status(), msg!(test_summary_error).to_owned()),
            () if passed + stuck <= 1 => msg!(test_summary_no_fault).to_owned(),
            () if passed == total && unchecked == 0 => msg!(test_summary_passed, total),
            () => msg!(test_summary_partly, passed),
        }];
        parts.extend((stuck > 0).then(|| msg!(test_summary_stuck, stuck)));
        parts.extend((untested > 0).then(|| match inapplicable == untested {
            true => msg!(test_summary_inapplicable, untested),
            false => msg!(test_summary_untested, untested, inapplicable),
        }));
        parts.extend(has_error.then(|| msg!(test_summary_one_error).to_owned()));
        parts.extend((unchecked > 0).then(|| msg!(test_summary_unchecked, unchecked)));
        parts.extend((self.declines_outage && failed == 0).then(|| msg!(test_summary_no_outage).to_owned()));
        (self.exit_status(), parts.join(", "))
    }

    pub(super) fn write(&self, test: &Test) -> Result<(), TestError> {
        self.render(test).into_iter().try_for_each(|(name, text)| {
            let path = test.options.report.join(name);
            fs::write(&path, text).map_err(TestError::file(&path))
        })
    }

    pub(super) fn render(&self, test: &Test) -> [(&'static str, String); 2] {
        let options = &test.options;
        let first = |status| self.outcomes.iter().position(|outcome| outcome.status == status);
        let site = option_env!("OTTLA_SITE_URL").filter(|url| !url.is_empty());
        let values = context! {
            outcomes => Serde(&self.outcomes),
            opened => first(Status::Failed).or(first(Status::Error)),
            summary => self.conclusion().1,
            command => options.command_line(),
            duration => words::duration(self.duration),
            seconds => self.duration.as_secs(),
            guarantee => options.guarantee.name(),
            input => options.input(),
            outputs => words::list(test.outputs().map(words::output_name)),
            sends => test.sends(),
            compares_totals => options.compares_totals(),
            first_input => first_input(test),
            total => test.input.records.len(),
            limits => limits(options),
            version => options.kafka_version.to_string(),
            brokers => BROKERS,
            date => date(crate::serve::wall_ms()),
            site => site.map_or_else(|| format!("http://127.0.0.1:{}/", crate::page::PORT), str::to_owned),
            is_site_local => site.is_none(),
            styles => STYLES,
            script => include_str!("report.js"),
        };
        let mut environment = Environment::new();
        let syntax = SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).build();
        environment.set_syntax(syntax.expect("the delimiters are the default ones"));
        FILES.map(|(name, template)| {
            let text = environment.render_named_str(name, template, &values).expect("the tests render both templates");
            (name, words::without_controls(&text))
        })
    }
}

/// The sentences about what the test does not check.
fn limits(options: &Options) -> String {
    let contents = match () {
        () if options.compares_totals() => msg!(test_limits_totals),
        () if options.has_results() => msg!(test_limits_results),
        () => msg!(test_limits),
    };
    let has_early_commits = options.has_results() && options.send.is_none();
    let more = [
        options.outage.is_none().then_some(msg!(test_limits_outage)),
        has_early_commits.then_some(msg!(test_limits_early_commit)),
    ];
    std::iter::once(contents).chain(more.into_iter().flatten()).collect::<Vec<_>>().join(" ")
}

fn first_input(test: &Test) -> String {
    let first = &test.input.records[0];
    msg!(test_intro_first, key = words::printable(&first.key), value = words::printable(&first.text))
}

fn date(wall_ms: i64) -> String {
    let minutes = wall_ms / 60_000;
    let (year, month, day) = ottla_text::date::from_days(minutes / (24 * 60));
    format!("{year}-{month:02}-{day:02} {:02}:{:02} UTC", minutes / 60 % 24, minutes % 60)
}
