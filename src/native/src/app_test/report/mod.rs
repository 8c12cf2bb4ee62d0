//! The report: text on the [`console`], and `index.html` and `junit.xml` in the report's folder.

mod console;
mod outcome;
mod records;

pub use console::Console;
pub use outcome::{Outcome, Status};

use super::{Options, Test, TestError, cluster::BROKERS, scenario::Scenario, words};
use crate::messages::msg;
use clap::ValueEnum as _;
use minijinja::{Environment, context};
use std::{fs, time::Duration};

/// The names of the files, with their templates. MiniJinja escapes every value in both.
const FILES: [(&str, &str); 2] = [
    ("index.html", include_str!("../../../../../messages/en/native/test-report.html")),
    ("junit.xml", include_str!("junit.xml")),
];
const STYLES: &str = concat!(include_str!("../../../../../www/styles/tokens.css"), include_str!("report.css"));
/// The marker in both report files. An existing file without it is not overwritten.
const SIGNATURE: &str = "<!-- Written by ottla test -->";

pub struct Report {
    pub outcomes: Vec<Outcome>,
    pub duration: Duration,
}

/// Creates the folder, and removes an earlier report from it.
pub fn prepare(options: &Options) -> Result<(), TestError> {
    fs::create_dir_all(&options.report).map_err(TestError::file(&options.report))?;
    let files = FILES.map(|(name, _)| options.report.join(name));
    if let Some(path) =
        files.iter().find(|path| fs::read(path).is_ok_and(|old| !String::from_utf8_lossy(&old).contains(SIGNATURE)))
    {
        return Err(TestError::File(path.clone(), msg!(test_foreign_file).to_owned()));
    }
    let logs = Scenario::value_variants().iter().map(|scenario| options.log_path(*scenario));
    logs.chain(files)
        .filter(|path| path.exists())
        .try_for_each(|path| fs::remove_file(&path).map_err(TestError::file(&path)))
}

impl Report {
    fn count(&self, status: Status) -> usize {
        self.outcomes.iter().filter(|outcome| outcome.status == status).count()
    }

    /// The exit status, and the summary line.
    pub fn conclusion(&self) -> (u8, String) {
        let (total, passed) = (self.outcomes.len(), self.count(Status::Passed));
        match (self.count(Status::Failed), self.count(Status::Error), self.count(Status::NotTested)) {
            (failed @ 1.., ..) => (1, msg!(test_summary_failed, failed, total)),
            (_, 1.., _) => (2, msg!(test_summary_error).to_owned()),
            // Only the run without faults has passed.
            _ if passed <= 1 => (2, msg!(test_summary_no_fault).to_owned()),
            (.., 0) => (0, msg!(test_summary_passed, total)),
            (.., untested) => (0, msg!(test_summary_partly, passed, untested)),
        }
    }

    pub fn write(&self, test: &Test) -> Result<(), TestError> {
        self.render(test).into_iter().try_for_each(|(name, text)| {
            let path = test.options.report.join(name);
            fs::write(&path, text).map_err(TestError::file(&path))
        })
    }

    pub fn render(&self, test: &Test) -> [(&'static str, String); 2] {
        let options = &test.options;
        let first = |status| self.outcomes.iter().position(|outcome| outcome.status == status);
        let site = option_env!("OTTLA_SITE_URL").filter(|url| !url.is_empty());
        let values = context! {
            outcomes => self.outcomes,
            opened => first(Status::Failed).or(first(Status::Error)).unwrap_or(0),
            summary => self.conclusion().1,
            command => options.command_line(),
            duration => words::duration(self.duration),
            seconds => self.duration.as_secs(),
            guarantee => options.guarantee.name(),
            input => options.input(),
            outputs => words::list(test.outputs().map(words::output_name)),
            total => test.input.records.len(),
            limits => limits(options),
            version => ottla_lab::KafkaVersion::default().to_string(),
            brokers => BROKERS,
            date => date(crate::serve::wall_ms()),
            site => site.map_or_else(|| format!("http://127.0.0.1:{}/", crate::page::PORT), str::to_owned),
            is_site_local => site.is_none(),
            styles => STYLES,
            script => include_str!("report.js"),
        };
        let mut environment = Environment::new();
        environment.set_trim_blocks(true);
        environment.set_lstrip_blocks(true);
        FILES.map(|(name, template)| {
            let text = environment.render_named_str(name, template, &values).expect("the tests render both templates");
            (name, words::without_controls(&text))
        })
    }
}

/// The sentence about what the test cannot check.
fn limits(options: &Options) -> &'static str {
    if options.results.is_some() { msg!(test_limits_results) } else { msg!(test_limits) }
}

fn date(wall_ms: i64) -> String {
    let minutes = wall_ms / 60_000;
    let (year, month, day) = ottla_text::date::from_days(minutes / (24 * 60));
    format!("{year}-{month:02}-{day:02} {:02}:{:02} UTC", minutes / 60 % 24, minutes % 60)
}
