//! Prints the progress, and the report in 80 columns.

use super::{Outcome, Report, Status, first_input, limits, records::Records};
use crate::{
    app_test::{Test, log::OWN_PREFIX, scenario::Scenario, words},
    messages::msg,
};
use ottla_causes::Diagnosis;
use std::{
    cell::Cell,
    io::{self, IsTerminal as _, Write as _},
    time::{Duration, Instant},
};

const WIDTH: usize = 80;
/// Where the text after a label such as "Repeat:" starts.
const LABEL_WIDTH: usize = 11;
const MAX_KEYS: usize = 3;
const MAX_LOG_LINES: usize = 8;
/// The interval between progress lines when standard error is not a terminal.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(20);
const CLEAR_LINE: &str = "\r\x1b[K";
const BOLD: &str = "1";
const RED: &str = "1;31";
const GREEN: &str = "32";
const YELLOW: &str = "33";

pub(crate) struct Console {
    is_interactive: bool,
    has_colours: bool,
    scenario: Cell<(Scenario, Instant)>,
    printed_at: Cell<Instant>,
}

impl Default for Console {
    fn default() -> Console {
        let is_capable = std::env::var_os("TERM").is_none_or(|name| name != "dumb");
        Console {
            is_interactive: is_capable && io::stderr().is_terminal(),
            has_colours: is_capable
                && io::stdout().is_terminal()
                && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty()),
            scenario: Cell::new((Scenario::NoFaults, Instant::now())),
            printed_at: Cell::new(Instant::now()),
        }
    }
}

fn wrap(text: &str, first_indent: &str) -> String {
    let indent = " ".repeat(first_indent.len());
    let options = textwrap::Options::new(WIDTH).break_words(false).word_splitter(textwrap::WordSplitter::NoHyphenation);
    textwrap::fill(text, options.initial_indent(first_indent).subsequent_indent(&indent))
}

fn label(name: &str) -> String {
    format!("{:LABEL_WIDTH$}", format!("  {name}"))
}

impl Console {
    /// Ignores a closed pipe, so that the report's files are still written.
    fn print(&self, text: &str) {
        if self.is_interactive {
            write!(io::stderr(), "{CLEAR_LINE}").ok();
        }
        writeln!(io::stdout(), "{text}").ok();
        self.printed_at.set(Instant::now());
    }

    fn paint(&self, style: &str, text: &str) -> String {
        if self.has_colours { format!("\x1b[{style}m{text}\x1b[0m") } else { text.to_owned() }
    }

    pub(crate) fn introduce(&self, test: &Test) {
        let (options, output) = (&test.options, words::list(test.outputs().map(words::output_name)));
        let (guarantee, count) = (options.guarantee.name(), test.input.records.len());
        let intro = match test.sends() {
            true => msg!(test_intro_send, guarantee, output, count),
            false => msg!(test_intro, guarantee, input = options.input(), output, count),
        };
        self.print(&wrap(&intro, ""));
        self.print(&wrap(&first_input(test), ""));
        for warning in &test.input.warnings {
            self.print(&wrap(&msg!(test_warning, warning), ""));
        }
        // The last scenario would say so only after some minutes.
        if options.lacks_outage() && test.scenarios().contains(&Scenario::Outage) {
            self.print(&wrap(&msg!(test_warning, warning = msg!(test_missed_no_outage)), ""));
        }
        self.print(&(msg!(test_intro_cluster, port = options.base_port) + "\n"));
    }

    pub(crate) fn begin(&self, scenario: Scenario) {
        self.scenario.set((scenario, Instant::now()));
    }

    pub(crate) fn progress(&self, activity: &str) {
        let (scenario, started) = self.scenario.get();
        let line = format!("  ....  {:<24}{activity}, {}", scenario.name(), words::duration(started.elapsed()));
        if self.is_interactive {
            write!(io::stderr(), "{CLEAR_LINE}{line:.*}", WIDTH - 1).ok();
        } else if self.printed_at.get().elapsed() >= PROGRESS_INTERVAL {
            writeln!(io::stderr(), "{line}").ok();
            self.printed_at.set(Instant::now());
        }
    }

    pub(crate) fn row(&self, outcome: &Outcome) {
        let (style, mark, count) = match outcome.status {
            Status::Passed | Status::NotTested if outcome.is_stuck => (YELLOW, "----", outcome.count.as_str()),
            Status::Passed => (GREEN, msg!(test_mark_passed), outcome.count.as_str()),
            Status::Failed => (RED, msg!(test_mark_failed), outcome.count.as_str()),
            Status::NotTested => (YELLOW, "----", msg!(test_not_tested)),
            Status::Error => (YELLOW, "----", msg!(test_summary_error)),
        };
        let time = msg!(test_seconds, seconds = outcome.seconds);
        self.print(&format!("  {}  {:<24}{count:<15}{time:>5}", self.paint(style, mark), outcome.name));
    }

    pub(crate) fn conclude(&self, test: &Test, report: &Report) {
        for (index, outcome) in report.outcomes.iter().enumerate() {
            let has_same_cause =
                |other: &&Outcome| other.status == Status::Failed && other.diagnosis == outcome.diagnosis;
            let is_explained = outcome.status == Status::Failed
                && !outcome.fix.is_empty()
                && outcome.diagnosis != Some(Diagnosis::Unknown);
            if let Some(first) = report.outcomes[..index].iter().find(has_same_cause).filter(|_| is_explained) {
                self.heading(outcome);
                self.print(&wrap(&msg!(test_same_cause, scenario = first.name), "  "));
            } else if outcome.status != Status::Passed || !outcome.notes.is_empty() {
                self.details(outcome);
            }
            if outcome.status == Status::Error {
                break;
            }
        }
        let ((status, summary), path) = (report.conclusion(), test.options.report.join("index.html"));
        if report.outcomes[0].status != Status::Error {
            self.print(&format!("\n{}", wrap(&limits(&test.options), "")));
        }
        let has_several_parts = summary.contains(", ");
        let (summary, duration, path) = (self.paint(BOLD, &summary), words::duration(report.duration), path.display());
        let line = match has_several_parts {
            true if status != 2 => msg!(test_last_line_long, summary, duration, path),
            _ => msg!(test_last_line, status, summary, duration, path),
        };
        self.print(&format!("\n{}", wrap(&line, "")));
    }

    fn heading(&self, outcome: &Outcome) {
        let style = if outcome.status == Status::Failed { RED } else { BOLD };
        self.print(&format!("\n{}", self.paint(style, &format!("{}: {}", outcome.title, outcome.headline))));
    }

    fn details(&self, outcome: &Outcome) {
        self.heading(outcome);
        if outcome.status != Status::Passed && !outcome.explanation.is_empty() {
            self.print(&wrap(format!("{} {}", outcome.explanation, outcome.fix).trim_end(), "  "));
        }
        if matches!(outcome.status, Status::Failed | Status::Error) {
            self.print("");
        }
        outcome.notes.iter().for_each(|note| self.print(&wrap(note, &label(msg!(test_label_note)))));
        if let Some(records) = outcome.records.as_ref().filter(|_| outcome.status == Status::Failed) {
            let name = if records.are_lost { msg!(test_label_lost) } else { msg!(test_label_keys) };
            self.print(&wrap(&keys(records), &label(name)));
        }
        if let Some(table) = outcome.table.as_ref().filter(|_| outcome.status == Status::Failed) {
            let keys = table.rows.iter().take(MAX_KEYS).map(|row| row[0].clone());
            let more = table.rows.len().checked_sub(MAX_KEYS + 1).map(|count| msg!(test_more, count = count + 1));
            self.print(&wrap(&words::list(keys.chain(more)), &label(msg!(test_label_keys))));
        }
        if let Some(log) = outcome.log.as_ref().filter(|_| outcome.status != Status::Passed || outcome.is_stuck) {
            self.print(&(label(msg!(test_label_log)) + &outcome.log_path));
            // The first error is usually the cause, and the last lines are about the shutdown.
            let last = last_lines(log).into_iter().map(words::printable);
            let last = last.filter(|_| outcome.quotes_log && outcome.errors.is_empty());
            outcome.errors.iter().cloned().chain(last).for_each(|line| self.print(&format!("    | {line}")));
        }
        if let Some(lesson) = outcome.lesson.filter(|_| outcome.status == Status::Failed) {
            self.print(&(label(msg!(test_label_lesson)) + &msg!(test_lesson_link, title = lesson.title)));
        }
        if outcome.status == Status::Failed || outcome.is_stuck {
            self.print(&words::without_controls(&command_lines(&outcome.repeat)));
        }
    }
}

fn keys(records: &Records) -> String {
    let first = records.rows.chunk_by(|a, b| a.partition == b.partition).next().unwrap_or_default();
    let shown = &first[..first.len().min(MAX_KEYS)];
    let keys = shown.iter().map(|row| row.key.as_str()).collect::<Vec<_>>().join(", ");
    let offsets = words::offsets(shown.iter().map(|row| row.offset));
    msg!(test_keys, keys, partition = &records.partition, offsets, more = records.rows.len() - shown.len())
}

/// The last lines that the application printed, without stack frames and repetitions.
fn last_lines(log: &str) -> Vec<&str> {
    let mut lines = Vec::new();
    for line in log.lines().rev().filter(|line| !line.is_empty() && !line.starts_with([' ', '\t'])) {
        if lines.len() < MAX_LOG_LINES && !line.starts_with(OWN_PREFIX) && !lines.contains(&line) {
            lines.insert(0, line);
        }
    }
    lines
}

/// Breaks a command with backslashes, so that it can be pasted.
fn command_lines(parts: &[String]) -> String {
    let mut text = label(msg!(test_label_repeat));
    for part in parts {
        if text.lines().last().map_or(0, str::len) + part.len() + 2 > WIDTH {
            text += &format!("\\\n{:LABEL_WIDTH$}  ", "");
        }
        text += &format!("{part} ");
    }
    text.trim_end().to_owned()
}
