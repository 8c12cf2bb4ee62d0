//! Finds where and how another branch differs from the open run, for naming and comparing them. It uses only their
//! configurations and inputs, so the result is valid whichever branch is open, and after a reload.

use super::user_inputs;
use crate::engine::files::for_timeline;
use ottla_lab::{Lab, LabConfig, protocol::LabInput};
use ottla_view::BranchDifference;
use ottla_world::{JournalEntry, Time};

type UserInput<'a> = &'a JournalEntry<LabInput>;

/// The first difference between two runs.
#[derive(Debug)]
pub(super) struct Divergence {
    pub(super) from_us: u64,
    pub(super) did: Option<LabInput>,
    pub(super) unlike: BranchDifference,
}

impl Divergence {
    /// Compares a run that has this configuration, these inputs and this end time with `newest`.
    pub(super) fn between(
        config: &LabConfig,
        entries: &[JournalEntry<LabInput>],
        end: Time,
        newest: &Lab,
    ) -> Divergence {
        let [mine, theirs] = [entries, newest.entries()].map(|all| user_inputs(all).collect::<Vec<_>>());
        let (same, (did, unlike)) = match configured(config, newest.config()) {
            Some(unlike) => (0, (None, unlike)),
            None => {
                let same = mine.iter().zip(&theirs).take_while(|(mine, theirs)| mine == theirs).count();
                (same, done(&mine[same..], &theirs[same..], end))
            }
        };
        let parted = mine.get(same).into_iter().chain(theirs.get(same)).map(|entry| entry.at).min();
        let from_us = parted.unwrap_or_else(|| end.min(newest.now())).as_micros();
        Divergence { from_us, did: did.map(|entry| for_timeline(&entry.input)), unlike }
    }
}

fn configured(mine: &LabConfig, theirs: &LabConfig) -> Option<BranchDifference> {
    let set = mine.settings.iter().find(|(key, value)| theirs.settings.get(*key) != Some(value));
    let unset = theirs.settings.keys().find(|key| !mine.settings.contains_key(*key));
    set.map(|(key, value)| BranchDifference::Setting(format!("{key}={value}")))
        .or_else(|| unset.cloned().map(BranchDifference::Default))
        .or_else(|| (mine.seed != theirs.seed).then_some(BranchDifference::Chance))
}

/// Classifies the difference, given the user actions from the first that differs. An action counts as moved or omitted
/// only if the run has all the other actions up to its end.
fn done<'a>(mine: &[UserInput<'a>], theirs: &[UserInput<'a>], end: Time) -> (Option<UserInput<'a>>, BranchDifference) {
    let only = |these: &[UserInput<'a>], those: &[UserInput<'a>]| -> Vec<UserInput<'a>> {
        let is_there = |entry: UserInput<'_>| {
            let then = &those[those.partition_point(|other| other.at < entry.at)..];
            then.iter().take_while(|other| other.at == entry.at).any(|other| other.input == entry.input)
        };
        these.iter().copied().filter(|entry| !is_there(entry)).take(2).collect()
    };
    let meanwhile = &theirs[..theirs.partition_point(|entry| entry.at < end)];
    match (only(mine, theirs).as_slice(), only(meanwhile, mine).as_slice()) {
        ([], [left_out]) => (Some(left_out), BranchDifference::Without),
        ([here], [there]) if here.input == there.input => (
            Some(here),
            BranchDifference::Moved(here.at.as_millis().cast_signed() - there.at.as_millis().cast_signed()),
        ),
        _ => (mine.first().copied(), BranchDifference::Did),
    }
}
