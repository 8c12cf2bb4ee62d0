//! Finds where and how another branch differs from the open run, for naming and comparing them. It uses only their
//! configurations and inputs, so the result is valid whichever branch is open, and after a reload.

use super::deeds;
use crate::engine::files::for_timeline;
use ottla_lab::{Lab, LabConfig, protocol::LabInput};
use ottla_view::BranchDifference;
use ottla_world::{JournalEntry, Time};

type Deed<'a> = &'a JournalEntry<LabInput>;

/// The first difference between two runs.
#[derive(Debug)]
pub(super) struct Parting {
    pub(super) from_us: u64,
    pub(super) did: Option<LabInput>,
    pub(super) unlike: BranchDifference,
}

impl Parting {
    /// Compares a run that has this configuration, these inputs and this end time with `newest`.
    pub(super) fn of(config: &LabConfig, entries: &[JournalEntry<LabInput>], end: Time, newest: &Lab) -> Parting {
        let [mine, theirs] = [entries, newest.entries()].map(|all| deeds(all).collect::<Vec<_>>());
        let (same, (did, unlike)) = match configured(config, newest.config()) {
            Some(unlike) => (0, (None, unlike)),
            None => {
                let same = mine.iter().zip(&theirs).take_while(|(mine, theirs)| mine == theirs).count();
                (same, done(&mine[same..], &theirs[same..], end))
            }
        };
        let parted = mine.get(same).into_iter().chain(theirs.get(same)).map(|deed| deed.at).min();
        let from_us = parted.unwrap_or_else(|| end.min(newest.now())).as_micros();
        Parting { from_us, did: did.map(|deed| for_timeline(&deed.input)), unlike }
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
fn done<'a>(mine: &[Deed<'a>], theirs: &[Deed<'a>], end: Time) -> (Option<Deed<'a>>, BranchDifference) {
    let only = |these: &[Deed<'a>], those: &[Deed<'a>]| -> Vec<Deed<'a>> {
        let is_there = |deed: Deed<'_>| {
            let then = &those[those.partition_point(|other| other.at < deed.at)..];
            then.iter().take_while(|other| other.at == deed.at).any(|other| other.input == deed.input)
        };
        these.iter().copied().filter(|deed| !is_there(deed)).take(2).collect()
    };
    let meanwhile = &theirs[..theirs.partition_point(|deed| deed.at < end)];
    match (only(mine, theirs).as_slice(), only(meanwhile, mine).as_slice()) {
        ([], [left_out]) => (Some(left_out), BranchDifference::Without),
        ([here], [there]) if here.input == there.input => (
            Some(here),
            BranchDifference::Moved(here.at.as_millis().cast_signed() - there.at.as_millis().cast_signed()),
        ),
        _ => (mine.first().copied(), BranchDifference::Did),
    }
}
