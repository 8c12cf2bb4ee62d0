//! Reopens a stored lab. The run resumes by replaying its journal; if that fails, the cluster recovers from the stored disks.

use super::{
    Engine,
    challenge::SavedCheck,
    history::{LessonProgress, RunReplay, is_user_input},
    open::in_variant,
    revision::stored_goals,
    run::{self, ResumePoint, RunValues},
    screen::Screen,
    snapshot::Snapshot,
};
use crate::store::{StorageSlot, StoreOp, StoredLab, keys};
use ottla_lab::{DiskContents, Lab, LabConfig, LabJournal};
use ottla_lesson::{AutoPause, Lesson, Session};
use ottla_view::{
    LabInput,
    messages::{Notice, RecoveryReason, SessionUpdate, Update},
};
use ottla_world::{Content, JournalEntry, JournalHeader, Time};
use serde::{Deserialize, Serialize};

/// The maximum total size of the disks that a [`Recovery`] copies. Without a copy, the next reload must recover again.
const MAX_RECOVERY_DISK_BYTES: u64 = 4 << 20;
/// A resume point that is further ahead of the lab's record than this (a year) is damaged.
const MAX_IDLE_US: u64 = 365 * 24 * 3_600 * 1_000_000;

/// Whether a stored run may be replayed.
pub enum Replay<'a> {
    /// Replay until the function returns `true`, which means that the deadline has passed.
    Until(&'a mut dyn FnMut() -> bool),
    /// Do not replay: the previous engine crashed, and the same run would probably crash this one.
    AfterCrash,
}

impl std::fmt::Debug for Replay<'_> {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(if matches!(self, Replay::AfterCrash) { "AfterCrash" } else { "Until" })
    }
}

/// The last recovery from disks. Later reloads replay from here, so one fallback does not cause the next.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Recovery {
    lab: u32,
    reason: RecoveryReason,
    /// The [`LabInput::Reopened`] entry that it added to the journal; `None` if it started a new journal.
    entry: Option<JournalEntry<LabInput>>,
    /// The disks, unless they were too large.
    origin: Option<JournalHeader>,
    screen: Screen,
    /// The commands that restart the programs that the recovery stopped.
    #[serde(default)]
    programs: Vec<(u32, String)>,
    #[serde(skip)]
    pub(super) is_stored: bool,
}

impl Recovery {
    /// The write that stores it, unless that has been tried.
    pub(super) fn take_op(&mut self, slot: &StorageSlot) -> Option<StoreOp> {
        if std::mem::replace(&mut self.is_stored, true) {
            return None;
        }
        self.lab = slot.number;
        Some(StoreOp::Put { key: keys::recovery(&slot.lab), value: serde_json::to_string(self).ok()? })
    }
}

impl Engine {
    /// Reopens a stored lab of a lesson or the sandbox, and continues to store it at `slot`.
    ///
    /// # Errors
    /// As [`Engine::open`].
    pub fn reopen(
        lesson: Option<Lesson>,
        saved: &StoredLab,
        slot: StorageSlot,
        values: &RunValues,
        replay: Replay<'_>,
    ) -> Result<Engine, String> {
        let mut reopening = Reopening::new(lesson, saved, slot, values, matches!(replay, Replay::AfterCrash))?;
        if let Replay::Until(is_overdue) = replay {
            reopening.run(is_overdue);
        }
        reopening.finish()
    }

    fn recovery_updates(&self, reason: RecoveryReason, programs: &[(u32, String)]) -> Vec<Update> {
        let can_restart_step = self.session.is_some() && !self.is_outdated() && !self.is_step_start_lost(None);
        let mut updates = vec![SessionUpdate::Notice(Notice::Recovered { reason, can_restart_step }).into()];
        // An incident's programs would give its cause away, and only a restart brings its faults back.
        if !programs.is_empty() && !self.is_interrupted_incident() {
            updates.push(SessionUpdate::StoppedPrograms(programs.to_vec()).into());
        }
        updates
    }
}

/// A stored lab that is being reopened.
pub(crate) struct Reopening<'a> {
    stored: StoredRun<'a>,
    lesson: Option<Lesson>,
    replay: Result<Resumption, RecoveryReason>,
}

/// A replay, and what the engine needs once it has ended.
struct Resumption {
    replay: RunReplay,
    has_ended: bool,
    engine: Engine,
    /// The recovery that the run starts from.
    recovery: Option<Recovery>,
    /// Whether the learner has not acted since that recovery, and so may not have seen it.
    is_untouched: bool,
}

impl<'a> Reopening<'a> {
    /// Prepares the replay. With `is_after_crash` there is none, because the same run would probably crash again.
    pub(crate) fn new(
        lesson: Option<Lesson>,
        saved: &'a StoredLab,
        slot: StorageSlot,
        values: &'a RunValues,
        is_after_crash: bool,
    ) -> Result<Self, String> {
        let lesson = in_variant(lesson, Some(saved.meta.config.seed))?;
        let mut point = values.resume_point.as_deref().and_then(|text| ResumePoint::read(text, &slot));
        let progress = point.as_ref().map(|point| point.progress.clone()).unwrap_or_default();
        // An older release updates the record but not the resume point.
        point.take_if(|point| point.now_us.checked_sub(saved.meta.now_us).is_none_or(|idle_us| idle_us > MAX_IDLE_US));
        let stored = StoredRun { saved, slot, values, point, progress };
        let replay = if is_after_crash { Err(RecoveryReason::Crash) } else { stored.begin_replay(lesson.clone()) };
        Ok(Reopening { stored, lesson, replay })
    }

    /// Replays until `is_overdue` returns true. Returns whether nothing is left to replay.
    pub(crate) fn run(&mut self, is_overdue: &mut dyn FnMut() -> bool) -> bool {
        let Ok(resumption) = &mut self.replay else { return true };
        resumption.has_ended = resumption.replay.run(is_overdue);
        resumption.has_ended
    }

    /// Reports that the worker's memory has grown to this size. If that is too large, checkpoints are dropped.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn on_memory_growth(&mut self, bytes: usize) {
        self.replay.iter_mut().for_each(|resumption| resumption.replay.on_memory_growth(bytes));
    }

    /// How much of the run has been replayed, in thousandths.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn thousandths(&self) -> u32 {
        self.replay.as_ref().map_or(0, |resumption| resumption.replay.thousandths())
    }

    /// The resumed engine, or one that has recovered from the disks if the replay has failed or has not ended.
    pub(crate) fn finish(self) -> Result<Engine, String> {
        let Reopening { stored, lesson, replay } = self;
        let resumed = replay.and_then(|resumption| stored.resume(resumption));
        let has_resumed = resumed.is_ok();
        let mut engine = resumed.or_else(|reason| stored.recover(lesson, reason))?;
        engine.restore_branches(stored.values.branches.as_deref().unwrap_or_default());
        if let Some(journal) = stored.whole_journal().filter(|_| !has_resumed) {
            engine.keep_unless_continued(journal);
        }
        Ok(engine)
    }
}

/// All stored data of a run.
struct StoredRun<'a> {
    saved: &'a StoredLab,
    slot: StorageSlot,
    values: &'a RunValues,
    /// `None` in labs that were stored before runs could resume.
    point: Option<ResumePoint>,
    progress: LessonProgress,
}

impl StoredRun<'_> {
    fn begin_replay(&self, lesson: Option<Lesson>) -> Result<Resumption, RecoveryReason> {
        let text = self.values.journal.as_deref().and_then(|text| run::read(text, &self.slot));
        let journal = text.and_then(|text| LabJournal::parse(text).ok()).ok_or(RecoveryReason::NoJournal)?;
        let (lab, recovery) = self.origin(&journal)?;
        let is_untouched = !journal.entries.iter().skip(lab.entries().len()).any(|entry| is_user_input(&entry.input));
        let auto_pause = lesson.as_ref().map(|lesson| AutoPause::new(lesson, lab.now())).unwrap_or_default();
        let session = lesson.map(|lesson| Session::new(lesson, Default::default()));
        let mut engine = Engine::from_parts(lab, session, auto_pause, 0);
        engine.check_revision(&self.saved.meta);
        let screen = recovery.as_ref().map(|recovery| recovery.screen.clone()).unwrap_or_default();

        let last_input = journal.entries.last().map_or(Time::ZERO, |entry| entry.at);
        let end = Time::from_micros(self.now_us()).max(last_input);
        let start = Snapshot { screen, ..engine.snapshot() };
        let replay = RunReplay::new(start, journal.entries, end, self.progress.clone());
        Ok(Resumption { replay, has_ended: false, engine, recovery, is_untouched })
    }

    fn resume(&self, resumption: Resumption) -> Result<Engine, RecoveryReason> {
        let Resumption { replay, has_ended: true, mut engine, recovery, is_untouched } = resumption else {
            return Err(RecoveryReason::TooSlow);
        };
        let mut player = replay.finish();
        if !self.matches(&player.snapshot.lab) {
            return Err(RecoveryReason::EngineChanged);
        }
        if let (None, Some(session)) = (&self.progress.session, &mut player.snapshot.session) {
            *session = Session::new(session.lesson().clone(), stored_goals(&self.saved.meta));
        }

        engine.reopen_updates = player.take_resume_messages();
        engine.adopt_replay(player);
        engine.restored = true;
        engine.clock.set(!self.point.as_ref().is_some_and(|point| point.paused), engine.clock.speed());
        engine.expect_step_start();
        if let Some(recovery) = recovery.as_ref().filter(|_| is_untouched) {
            let updates = engine.recovery_updates(recovery.reason, &recovery.programs);
            engine.reopen_updates.extend(updates);
        }
        engine.recovery = recovery.map(|recovery| Box::new(Recovery { is_stored: true, ..recovery }));
        engine.restore_check(self.check());
        engine.start_saving(self.slot.clone());
        Ok(engine)
    }

    fn recovery(&self) -> Option<Recovery> {
        let recovery = serde_json::from_str::<Recovery>(self.values.recovery.as_deref()?).ok();
        recovery.filter(|recovery| recovery.lab == self.slot.number)
    }

    /// The text of the stored journal, with the disks that it starts from if those are stored.
    fn whole_journal(&self) -> Option<String> {
        let text = run::read(self.values.journal.as_deref()?, &self.slot)?;
        let origin = self.recovery().filter(|recovery| recovery.entry.is_none()).and_then(|recovery| recovery.origin);
        let journal = LabJournal::parse(text).ok().filter(|journal| journal.header.lab.get("without_disks").is_some());
        Some(match origin.zip(journal) {
            Some((header, journal)) => LabJournal { header, ..journal }.to_text(),
            None => text.to_owned(),
        })
    }

    fn check(&self) -> Option<SavedCheck> {
        self.point.as_ref()?.check.clone()
    }

    fn now_us(&self) -> u64 {
        self.point.as_ref().map_or(self.saved.meta.now_us, |point| point.now_us)
    }

    /// The lab to replay from: that of the run's last recovery if it is stored, otherwise the run's first.
    fn origin(&self, journal: &LabJournal) -> Result<(Lab, Option<Recovery>), RecoveryReason> {
        let index = journal.entries.iter().rposition(is_reopened);
        let entry = index.map(|index| &journal.entries[index]);
        let recovery = self.recovery().filter(|recovery| recovery.entry.as_ref() == entry);
        // A recovery that added no entry started a new journal. It applies only if this is such a journal, stored
        // without its disks.
        let recovery = recovery.filter(|_| entry.is_some() || journal.header.lab.get("without_disks").is_some());
        let header = match &recovery {
            Some(recovery) => recovery.origin.clone().ok_or(RecoveryReason::TooSlow)?,
            None => journal.header.clone(),
        };
        let mut lab = Lab::begin(&LabJournal { header, entries: Vec::new() }).or(Err(RecoveryReason::NoJournal))?;
        if let (Some(index), Some(_)) = (index, &recovery) {
            let before = LabJournal { header: journal.header.clone(), entries: journal.entries[..index].to_vec() };
            lab.continue_journal(&before.to_text());
        }
        let is_same_run = *lab.config() == self.saved.meta.config && journal.entries.starts_with(lab.entries());
        if is_same_run { Ok((lab, recovery)) } else { Err(RecoveryReason::NoJournal) }
    }

    /// Whether the replay ended where the stored run did.
    fn matches(&self, lab: &Lab) -> bool {
        match &self.point {
            Some(point) => point.history_hash == lab.world().history_hash(),
            None => files(&lab.disk_contents()).eq(files(&self.saved.disks)),
        }
    }

    /// Starts the cluster from the stored disks, as after a power cut.
    fn recover(&self, lesson: Option<Lesson>, reason: RecoveryReason) -> Result<Engine, String> {
        let mut saved = self.saved.clone();
        // The lab's record is written only when the disks change, so the stored disks are still valid at the resume point's time.
        saved.meta.now_us = self.now_us();
        let mut engine = Engine::open(lesson, Some(&saved), LabConfig::default())?;
        let disk_bytes: u64 = files(&saved.disks).map(|(_, _, content)| content.len()).sum();
        let origin = (disk_bytes <= MAX_RECOVERY_DISK_BYTES).then(|| engine.lab.header());
        engine.start_saving(self.slot.clone());
        engine.restore_screen_and_journal(self.values.screen.as_deref(), self.values.journal.as_deref());
        engine.restore_after_recovery(self.progress.clone());
        let programs = self.point.as_ref().map(|point| point.programs.clone()).unwrap_or_default();
        let updates = engine.recovery_updates(reason, &programs);
        engine.reopen_updates.extend(updates);
        engine.restore_check(self.check().map(|check| SavedCheck { is_stale: true, ..check }));

        let entry = engine.lab.entries().iter().rfind(|entry| is_reopened(entry)).cloned();
        let screen = engine.screen.clone();
        let recovery = Recovery { lab: self.slot.number, reason, entry, origin, screen, programs, is_stored: false };
        engine.recovery = Some(Box::new(recovery));
        Ok(engine)
    }
}

fn is_reopened(entry: &JournalEntry<LabInput>) -> bool {
    matches!(entry.input, LabInput::Reopened { .. })
}

/// Host, path and content of every file.
fn files(disks: &DiskContents) -> impl Iterator<Item = (&str, &str, &Content)> {
    disks.iter().flat_map(|(host, files)| files.iter().map(move |(path, content)| (host.as_str(), &**path, content)))
}

#[cfg(test)]
mod tests;
