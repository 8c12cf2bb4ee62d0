//! Notices that the worker asks the page to show.

use serde::{Deserialize, Serialize};

/// A notice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Notice {
    /// Nothing is kept: the browser refused storage, for this reason.
    MemoryOnly(String),
    /// The browser's storage is full; what is new is not kept.
    StorageFull,
    /// What is new is kept again.
    KeepsAgain,
    /// The kept lab could not be read, for this reason, and was set aside; a fresh one runs.
    DamagedLab(String),
    /// A file that was to be opened holds no lab, for this reason.
    DamagedFile(String),
    /// Another tab owns the kept lab; this one has a lab of its own.
    SecondTab,
    /// A recorded run plays; it is not kept.
    RecordedRun,
    /// The recorded run was made by this other version, so that it may go another way.
    OtherVersion(String),
    /// The recorded run does not come out here as it did.
    Astray,
    /// A file that was to be played again is no run, for this reason.
    DamagedRun(String),
    /// The lab can't be taken to a real cluster, for this reason.
    NotExported(String),
    /// The stored run could not resume, so the cluster restarted from its stored disks, as after a power cut.
    Recovered {
        /// Why the run could not resume.
        reason: RecoveryReason,
        /// [`super::LessonRequest::TryAgain`] goes back to the start of the open step. Otherwise it restarts the lesson.
        can_restart_step: bool,
    },
}

/// Why a stored run could not resume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecoveryReason {
    /// Replaying it would take too long.
    TooSlow,
    /// This engine replays it differently from the one that stored it.
    EngineChanged,
    /// Its journal is missing or damaged, or was too long to store.
    NoJournal,
    /// The engine crashed while running it.
    Crash,
}
