//! Saves a lab's inactive branches as journals, which are replayed on demand. Their total size is bounded, and the lab
//! also opens without them.

use super::{Engine, History, branches::UnloadedBranch, step_starts::LessonProgress};
use crate::engine::files::upload_allowance;
use crate::{
    engine::{
        history::player::{Player, RunReplay},
        playback::Playback,
        snapshot::Snapshot,
    },
    store::{StorageSlot, StoreOp},
};
use ottla_lab::{Lab, LabJournal, recorded_hash};
use ottla_lesson::Session;
use ottla_view::messages::{Notice, SessionUpdate, WorkerUpdate};
use ottla_world::Time;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The maximum total size of the stored journals, in bytes. The oldest branches are dropped first.
const MAX_BYTES: usize = 400_000;

/// The key of the value that holds a lab's inactive branches.
pub fn left_key(lab: &str) -> String {
    format!("left:{lab}")
}

/// The stored form of all inactive branches.
#[derive(Debug, Default, Serialize, Deserialize)]
struct SavedBranches {
    /// The lab's number. Its lesson may have another lab by now.
    lab: u32,
    /// Oldest first.
    runs: Vec<SavedBranch>,
}

/// The stored form of one branch.
#[derive(Debug, Serialize, Deserialize)]
struct SavedBranch {
    acknowledged: u64,
    lost: u64,
    journal: String,
    #[serde(default)]
    progress: LessonProgress,
}

impl History {
    /// The other runs are written with the next batch, changed or not.
    pub(in crate::engine) fn store_branches_again(&mut self) {
        self.others.store_again();
    }

    /// Returns a write for the store if a branch was added or removed.
    pub(in crate::engine) fn take_op(&mut self, place: &StorageSlot) -> Option<StoreOp> {
        let all = self.others.news()?;
        let limit = MAX_BYTES + upload_allowance(all.iter().map(|run| run.journal.entries.as_slice()));
        let stored = all.into_iter().map(|UnloadedBranch { journal, acknowledged, lost, progress, .. }| SavedBranch {
            acknowledged,
            lost,
            journal: journal.to_text(),
            progress,
        });
        let mut runs: Vec<SavedBranch> = stored.collect();
        while runs.iter().map(|run| run.journal.len()).sum::<usize>() > limit {
            runs.remove(0);
        }
        let value = serde_json::to_string(&SavedBranches { lab: place.number, runs }).ok()?;
        Some(StoreOp::Put { key: left_key(&place.lab), value })
    }
}

impl Engine {
    /// Loads the saved branches of a reopened lab. Unreadable data is ignored.
    pub fn recall_left(&mut self, text: &str) {
        let number = self.keeper.as_ref().map(|keeper| keeper.place().number);
        let stored = serde_json::from_str::<SavedBranches>(text).ok().filter(|stored| Some(stored.lab) == number);
        let runs = (1..).zip(stored.unwrap_or_default().runs).filter_map(|(id, run)| {
            let SavedBranch { acknowledged, lost, journal, progress } = run;
            Some(UnloadedBranch { id, journal: LabJournal::parse(&journal).ok()?, acknowledged, lost, progress })
        });
        self.times.others.recall(runs.collect());
    }

    /// The list of inactive branches, for a page that has just opened.
    pub(in crate::engine) fn left_runs(&self) -> Option<WorkerUpdate> {
        (!self.times.others.is_empty()).then(|| self.other_runs())
    }

    /// Adds a run that came with a link, and shows it beside the open one.
    pub(in crate::engine) fn compare_with(&mut self, journal: &LabJournal) -> Vec<WorkerUpdate> {
        let end = journal.entries.last().map_or(Time::ZERO, |last| last.at);
        let Some(Player { moment, checkpoints, line, .. }) = self.played(journal, end, &LessonProgress::default())
        else {
            return Vec::new();
        };
        let notice = divergence_notice(journal, &moment.lab);
        let id = self.times.others.add(moment, checkpoints, line);
        let mut all = vec![self.other_runs()];
        all.extend(self.compare(Some(id)));
        all.extend(notice);
        all
    }

    /// The journal of the run that is shown beside the open one.
    pub(in crate::engine) fn compared_journal(&self) -> Option<LabJournal> {
        self.times.others.journal(self.times.what_if.as_ref()?.id)
    }

    /// Prepares another branch to be shown from time `from` on. It is replayed if it has only a journal, or no
    /// checkpoint that early. Returns a notice if the replay differs from the saved branch.
    pub(super) fn wake(&mut self, run: u32, from: Time) -> Option<WorkerUpdate> {
        let (journal, end, progress) = self.times.others.unknown(run, from)?;
        let Some(player) = self.played(&journal, end, &progress) else {
            drop(self.times.others.take(run));
            return None;
        };
        let notice = divergence_notice(&journal, &player.moment.lab);
        self.times.others.wakes(run, player);
        notice
    }

    /// Replays the open run if it has no checkpoint at or before `from`.
    pub(super) fn remember(&mut self, from: Time) {
        let lab = self.newest();
        if self.times.checkpoints.begin().is_none_or(|begin| begin <= from) || lab.starts_from_disks() {
            return;
        }
        let journal = LabJournal { header: lab.header(), entries: lab.entries().to_vec() };
        if let Some(player) = self.played(&journal, lab.now(), &self.newest_progress()) {
            (self.times.checkpoints, self.times.line) = (player.checkpoints, player.line);
        }
    }

    /// Replays a run of the open lesson from its beginning. Returns `None` if it cannot start or has too many events.
    pub(in crate::engine) fn played(
        &self,
        journal: &LabJournal,
        end: Time,
        progress: &LessonProgress,
    ) -> Option<Player> {
        let session = self
            .session
            .as_ref()
            .map(|session| Session::from_definition(session.definition().clone(), BTreeSet::new()));
        let (lab, mut playback, _) = Playback::from_journal(journal.clone()).ok()?;
        playback.leave();
        let auto_pause = self.auto_pause.clone();
        let start = Snapshot { lab, session, auto_pause, screen: Default::default(), terminals: 0, playback };
        RunReplay::new(start, journal.entries.clone(), end, progress.clone()).run_at_once()
    }
}

/// Only a recorded hash counts: a what-if run differs on purpose from the disk digests that it inherits.
fn divergence_notice(journal: &LabJournal, replay: &Lab) -> Option<WorkerUpdate> {
    (recorded_hash(journal).is_some() && replay.is_astray()).then(|| SessionUpdate::Notice(Notice::Astray).into())
}
