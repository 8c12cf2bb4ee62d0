//! The stored form of the open run: its journal, and the position and lesson progress to resume from.
//!
//! Both values are written in the same transaction as the lab's record. The lab still opens from its disks without them.

use super::{challenge::SavedCheck, history::LessonProgress};
use crate::store::{StorageSlot, StoreOp, keys};
use ottla_lab::{ENGINE_VERSION, Lab};
use ottla_world::{Journal, JournalHeader};
use serde::{Deserialize, Serialize};

/// The named values that are stored beside a lab's disks, by key. Any of them may be missing or damaged.
#[derive(Clone, Debug, Default)]
pub struct RunValues {
    pub(super) journal: Option<String>,
    pub(super) resume_point: Option<String>,
    pub(super) recovery: Option<String>,
    pub(super) screen: Option<String>,
    pub(super) branches: Option<String>,
}

impl RunValues {
    /// Collects the values of a lab; `get` looks one up by its key.
    pub fn read(lab: &str, get: impl FnMut(String) -> Option<String>) -> RunValues {
        let [journal, resume_point, recovery, screen, branches] = keys::of_runs(lab).map(get);
        RunValues { journal, resume_point, recovery, screen, branches }
    }

    /// Whether a saved branch mentions Python, and so may need the interpreter.
    pub fn may_have_python_branch(&self) -> bool {
        self.branches.as_ref().is_some_and(|branches| branches.contains("python"))
    }
}

/// Where the open run was when it was last stored.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct ResumePoint {
    /// The lab's number. Its lesson may have another lab by now.
    pub(super) lab: u32,
    pub(super) now_us: u64,
    /// The hash of all events up to `now_us`. An engine that behaves differently replays to another one.
    pub(super) history_hash: u64,
    pub(super) paused: bool,
    pub(super) progress: LessonProgress,
    /// [`Lab::restart_commands`], which a recovery from disks cannot derive.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) programs: Vec<(u32, String)>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) check: Option<SavedCheck>,
}

impl ResumePoint {
    pub(super) fn read(text: &str, slot: &StorageSlot) -> Option<ResumePoint> {
        serde_json::from_str(text).ok().filter(|point: &ResumePoint| point.lab == slot.number)
    }
}

/// Tracks what the store has of the open run, so that only changes are written.
#[derive(Clone, Debug, Default)]
pub(super) struct RunWriter {
    entries: Option<usize>,
    point: Option<ResumePoint>,
    /// The world's history hash at the last save. If it and the inputs are unchanged, the hash in `point` is reused.
    unsettled_hash: Option<u64>,
}

impl RunWriter {
    /// Writes everything with the next batch: another run is open, or a write failed.
    pub(super) fn start_over(&mut self) {
        *self = RunWriter::default();
    }

    /// The writes that bring the store up to date.
    pub(super) fn take_ops(
        &mut self,
        lab: &Lab,
        slot: &StorageSlot,
        paused: bool,
        progress: LessonProgress,
        check: Option<SavedCheck>,
    ) -> Vec<StoreOp> {
        let mut ops = Vec::new();
        let has_new_entries = self.entries.replace(lab.entries().len()) != Some(lab.entries().len());
        if has_new_entries {
            ops.push(StoreOp::Put { key: keys::run(&slot.lab), value: journal_value(lab, slot) });
        }
        let hash = lab.world().history_hash();
        let is_unchanged = self.unsettled_hash.replace(hash) == Some(hash) && !has_new_entries;
        let known = self.point.as_ref().filter(|_| is_unchanged).map(|point| point.history_hash);
        let history_hash = known.unwrap_or_else(|| lab.history_hash());
        let (now_us, programs) = (lab.now().as_micros(), lab.restart_commands());
        let point = ResumePoint { lab: slot.number, now_us, history_hash, paused, progress, programs, check };
        if self.point.as_ref() != Some(&point) {
            ops.extend(serde_json::to_string(&point).map(|value| StoreOp::Put { key: keys::resume(&slot.lab), value }));
            self.point = Some(point);
        }
        ops
    }
}

/// The lab's number and its journal.
fn journal_value(lab: &Lab, slot: &StorageSlot) -> String {
    // The disks that a recovered run starts from are stored once, with the recovery, not with every input.
    let header = if lab.starts_from_disks() {
        let config = lab.config();
        let origin = serde_json::json!({ "config": config, "without_disks": true });
        JournalHeader { engine: ENGINE_VERSION.to_owned(), seed: config.seed, start_ms: config.start_ms, lab: origin }
    } else {
        lab.header()
    };
    format!("{}\n{}", slot.number, Journal { header, entries: lab.entries().to_vec() }.to_text())
}

/// The journal in a stored value, if it belongs to this lab.
pub(super) fn read<'t>(text: &'t str, slot: &StorageSlot) -> Option<&'t str> {
    let (number, run) = text.split_once('\n')?;
    (number.parse() == Ok(slot.number)).then_some(run)
}
