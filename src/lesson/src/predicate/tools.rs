//! What was run. Serves lessons; invariant: a tool counts by its name with or without `.sh` and folder.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_lab::Command;
use serde::Deserialize;

/// A predicate about tools.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ToolPredicate {
    /// A tool was run with these words among its arguments.
    ToolRan {
        /// Its name without `.sh`.
        tool: String,
        /// The words.
        #[serde(default)]
        with: Vec<String>,
    },
    /// A tool printed an error with these words in one line.
    ToolComplained {
        /// Its name without `.sh`.
        tool: String,
        /// The words, as they stand there.
        of: String,
    },
    /// A tool with these words among its arguments ended by itself with an error.
    ToolFailed {
        /// Its name without `.sh`.
        tool: String,
        /// The words.
        #[serde(default)]
        with: Vec<String>,
    },
}

impl ToolPredicate {
    /// What is so while it holds.
    pub(super) fn so(&self) -> String {
        use ToolPredicate as P;
        match self {
            P::ToolRan { tool, with } => msg!(goal_holds_tool_ran, command = command_line(tool, with)),
            P::ToolComplained { tool, of } => msg!(goal_holds_tool_complained, tool, text = of),
            P::ToolFailed { tool, with } => msg!(goal_holds_tool_failed, command = command_line(tool, with)),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            ToolPredicate::ToolRan { tool, with } => done_if(facts.runs(tool, with).next().is_some(), || {
                msg!(goal_tool_not_run, command = command_line(tool, with))
            }),
            ToolPredicate::ToolComplained { tool, of } => {
                let mut lines = facts.activity.complaints().iter().filter(|complaint| complaint.line.contains(of));
                let done = lines.any(|complaint| facts.runs(tool, &[]).any(|run| run.pid == complaint.pid));
                done_if(done, || msg!(goal_tool_no_error, tool, text = of))
            }
            ToolPredicate::ToolFailed { tool, with } => {
                let failed = |command: &Command| matches!(command.ended, Some((_, 1..BY_SIGNAL)));
                done_if(facts.runs(tool, with).any(failed), || {
                    msg!(goal_tool_not_failed, command = command_line(tool, with))
                })
            }
        }
    }
}

/// The tool's name followed by the arguments that a predicate requires.
pub(super) fn command_line(tool: &str, with: &[String]) -> String {
    std::iter::once(tool).chain(with.iter().map(String::as_str)).collect::<Vec<_>>().join(" ")
}

/// Exit codes from here on say which signal ended a program.
const BY_SIGNAL: u8 = 128;

impl<'a> Facts<'a> {
    /// The runs of a tool with these words among its arguments.
    pub(super) fn runs(&self, tool: &str, with: &[String]) -> impl Iterator<Item = &'a Command> {
        self.activity.commands().iter().filter(move |command| {
            let words: Vec<&str> = command.line.split_whitespace().collect();
            let name = words.first().map(|w| w.rsplit('/').next().unwrap_or(w).trim_end_matches(".sh"));
            name == Some(tool) && with.iter().all(|w| words.contains(&w.as_str()))
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn table() {
        let row = |when, before, after| Row { when, before, after };
        check(
            &[
                "[1] kafka-topics --bootstrap-server localhost:9092 --list",
                "[1] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --offset 1",
                "[2] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic a/b",
                "[2] x",
            ],
            &[
                row(
                    r#"{ tool_ran = { tool = "kafka-topics", with = ["--list"] } }"#,
                    "You have not run kafka-topics --list yet.",
                    "done",
                ),
                row(
                    r#"{ tool_failed = { tool = "kafka-topics" } }"#,
                    "kafka-topics has not failed yet.",
                    "kafka-topics has not failed yet.",
                ),
                row(
                    r#"{ tool_failed = { tool = "kafka-console-consumer", with = ["--offset"] } }"#,
                    "kafka-console-consumer --offset has not failed yet.",
                    "done",
                ),
                row(
                    r#"{ tool_complained = { tool = "kafka-console-consumer", of = "partition is required" } }"#,
                    "kafka-console-consumer has not printed an error containing \"partition is required\" yet.",
                    "kafka-console-consumer has not printed an error containing \"partition is required\" yet.",
                ),
                row(
                    r#"{ tool_complained = { tool = "kafka-console-producer", of = "INVALID_TOPIC" } }"#,
                    "kafka-console-producer has not printed an error containing \"INVALID_TOPIC\" yet.",
                    "done",
                ),
                row(
                    r#"{ tool_ran = { tool = "kafka-topics", with = ["--describe"] } }"#,
                    "You have not run kafka-topics --describe yet.",
                    "You have not run kafka-topics --describe yet.",
                ),
            ],
        );
    }
}
