//! Parses and validates the stream processor's options.

use super::transform::Transform;
use crate::{
    apps::{
        app::{AppInfo, BOOTSTRAP, COMMAND_CONFIG, CONFIG, HELP, PROPERTY, choice, number, text},
        crash::{CRASH_AT, Crash},
    },
    messages::msg,
};
use ottla_java::options::{Kind, Parsed, flag, required_arg};

pub(super) const ABOUT: AppInfo = AppInfo {
    name: "stream-processor",
    description: msg!(app_stream_about),
    options: &[
        required_arg("from", Kind::String, "TOPIC", msg!(app_stream_from)),
        required_arg("to", Kind::String, "TOPIC", msg!(app_stream_to)),
        required_arg("id", Kind::String, "NAME", msg!(app_stream_id)).or("streams"),
        required_arg("filter", Kind::String, "FIELD=VALUE", msg!(app_stream_filter)),
        required_arg("select", Kind::String, "FIELD,FIELD", msg!(app_stream_select)),
        flag("count-by-key", msg!(app_stream_count_by_key)),
        required_arg("guarantee", Kind::String, "at-least-once|transactions|exactly-once", msg!(app_stream_guarantee))
            .or("at-least-once"),
        required_arg("work-ms", Kind::Long, "MS", msg!(app_stream_work_ms)).or("0"),
        required_arg("count", Kind::Long, "N", msg!(app_count)),
        CRASH_AT,
        BOOTSTRAP,
        CONFIG,
        COMMAND_CONFIG,
        PROPERTY,
        HELP,
    ],
    operands: &[],
};

/// The processing guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Guarantee {
    /// A crash may cause duplicates.
    AtLeastOnce,
    /// Each batch is written atomically, but a crash may still cause duplicates.
    Transactions,
    /// Each record affects the output exactly once.
    ExactlyOnce,
}

/// The parsed options.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) from: String,
    pub(super) to: String,
    pub(super) id: String,
    pub(super) transform: Transform,
    pub(super) count_by_key: bool,
    pub(super) guarantee: Guarantee,
    pub(super) work_ms: u64,
    pub(super) count: Option<u64>,
    pub(super) crash: Option<Crash>,
}

impl Options {
    pub(super) fn read(parsed: &Parsed) -> Result<Options, String> {
        let guarantees = [
            ("at-least-once", Guarantee::AtLeastOnce),
            ("transactions", Guarantee::Transactions),
            ("exactly-once", Guarantee::ExactlyOnce),
        ];
        let (from, to) = (text(parsed, "from")?, text(parsed, "to")?);
        if from.is_empty() || to.is_empty() {
            return Err(msg!(app_stream_needs_topics).to_owned());
        }
        if from == to {
            return Err(msg!(app_stream_same_topic).to_owned());
        }
        Ok(Options {
            id: text(parsed, "id")?,
            transform: Transform::read(parsed.values("filter"), &text(parsed, "select")?)?,
            count_by_key: parsed.has("count-by-key"),
            guarantee: choice(parsed, "guarantee", &guarantees)?,
            work_ms: number(parsed, "work-ms", 0)?,
            count: parsed.has("count").then(|| number(parsed, "count", 0)).transpose()?,
            crash: Crash::read(parsed)?,
            from,
            to,
        })
    }

    /// The name of the changelog topic that stores the counts.
    pub(super) fn changelog(&self) -> String {
        format!("{}-counts-changelog", self.id)
    }

    /// Whether records are written in transactions.
    pub(super) fn is_transactional(&self) -> bool {
        self.guarantee != Guarantee::AtLeastOnce
    }
}
