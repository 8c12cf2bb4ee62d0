//! Parses and validates the options common to all processors.

use crate::{
    apps::{
        app::{choice, number, text},
        crash::{Crash, CrashPoint},
        settings::{ClientSettings, read_library},
    },
    messages::msg,
};
use ottla_java::{
    Library,
    options::{Kind, OptionSpec, Parsed, required_arg},
};

/// `--commit`.
pub(super) const COMMIT: OptionSpec =
    required_arg("commit", Kind::String, "after|each|before|auto|never", msg!(app_commit)).or("after");
/// `--work-ms`.
pub(super) const WORK_MS: OptionSpec = required_arg("work-ms", Kind::Long, "MS", msg!(app_work_ms)).or("0");
/// `--on-error`.
pub(super) const ON_ERROR: OptionSpec =
    required_arg("on-error", Kind::String, "stop|skip|dead-letter", msg!(app_on_error)).or("stop");
/// `--dead-letters`.
pub(super) const DEAD_LETTERS: OptionSpec = required_arg("dead-letters", Kind::String, "TOPIC", msg!(app_dead_letters));
/// `--attempts`.
pub(super) const ATTEMPTS: OptionSpec = required_arg("attempts", Kind::Long, "N", msg!(app_attempts));
/// `--count`.
pub(super) const COUNT: OptionSpec = required_arg("count", Kind::Long, "N", msg!(app_count));

/// How often Spring's `DefaultErrorHandler` lets a listener fail on a record.
const SPRING_ATTEMPTS: u64 = 10;

/// The offset commit strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CommitStrategy {
    /// Commit after processing each polled batch.
    After,
    /// Commit after each request to the service, and after each skipped or dead-lettered record.
    Each,
    /// Commit before processing each polled batch.
    Before,
    /// Commit periodically, with `enable.auto.commit`.
    Auto,
    /// Never commit.
    Never,
}

/// The policy for malformed records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OnError {
    Stop,
    Skip,
    DeadLetter,
}

/// The parsed options.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) topic: String,
    pub(super) group: String,
    pub(super) library: Option<Library>,
    pub(super) commit: CommitStrategy,
    /// How often a record is tried while the service is unreachable; 0 for no limit.
    pub(super) attempts: u32,
    pub(super) work_ms: u64,
    pub(super) on_error: OnError,
    pub(super) dead_letters: String,
    pub(super) count: Option<u64>,
    pub(super) crash: Option<Crash>,
    pub(super) is_quiet: bool,
}

impl Options {
    pub(super) fn read(parsed: &Parsed, settings: &ClientSettings) -> Result<Options, String> {
        let commits = [
            ("after", CommitStrategy::After),
            ("each", CommitStrategy::Each),
            ("before", CommitStrategy::Before),
            ("auto", CommitStrategy::Auto),
            ("never", CommitStrategy::Never),
        ];
        let errors = [("stop", OnError::Stop), ("skip", OnError::Skip), ("dead-letter", OnError::DeadLetter)];
        let topic = text(parsed, "topic")?;
        let dead_letters = match text(parsed, "dead-letters")? {
            none if none.is_empty() => format!("{topic}-dead-letters"),
            given => given,
        };
        let library = read_library(parsed)?;
        let is_spring = library == Some(Library::Spring);
        let is_auto =
            settings.of_consumer("enable.auto.commit").map_or(!is_spring, |it| it.eq_ignore_ascii_case("true"));
        let is_auto = is_auto && library.is_some() && !parsed.has("commit");
        let attempts = number(parsed, "attempts", if is_spring { SPRING_ATTEMPTS } else { 0 })?;
        let options = Options {
            library,
            attempts: attempts.try_into().unwrap_or(0),
            group: text(parsed, "group")?,
            commit: if is_auto { CommitStrategy::Auto } else { choice(parsed, "commit", &commits)? },
            work_ms: number(parsed, "work-ms", 0)?,
            on_error: if is_spring && !parsed.has("on-error") {
                OnError::Skip
            } else {
                choice(parsed, "on-error", &errors)?
            },
            dead_letters,
            count: parsed.has("count").then(|| number(parsed, "count", 0)).transpose()?,
            crash: Crash::read(parsed)?,
            is_quiet: parsed.has("quiet"),
            topic,
        };
        let no_commits = matches!(options.commit, CommitStrategy::Auto | CommitStrategy::Never);
        let at_commit =
            options.crash.is_some_and(|crash| crash.is_at(&[CrashPoint::BeforeCommit, CrashPoint::AfterCommit]));
        if no_commits && at_commit {
            return Err(msg!(app_crash_needs_commit).to_owned());
        }
        Ok(options)
    }
}

impl CommitStrategy {
    /// The startup message that describes the commit strategy.
    pub(super) fn describe(self, group: &str) -> String {
        match self {
            CommitStrategy::After => msg!(app_commits_after, group),
            CommitStrategy::Each => msg!(app_commits_each, group),
            CommitStrategy::Before => msg!(app_commits_before, group),
            CommitStrategy::Auto => msg!(app_commits_auto, group),
            CommitStrategy::Never => msg!(app_commits_never, group),
        }
    }
}
