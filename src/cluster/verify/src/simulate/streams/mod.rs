//! `ottla simulate --streams`: runs the WordCount sample on several instances under random faults, and checks its counts.

mod counts;
mod plan;
mod run;

pub(super) use run::execute;

/// A value of `processing.guarantee`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
#[value(rename_all = "snake_case")]
pub(super) enum Guarantee {
    ExactlyOnceV2,
    AtLeastOnce,
}

impl Guarantee {
    pub(super) fn name(self) -> &'static str {
        match self {
            Guarantee::ExactlyOnceV2 => "exactly_once_v2",
            Guarantee::AtLeastOnce => "at_least_once",
        }
    }
}
