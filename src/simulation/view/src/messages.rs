//! The messages between the window and the engine's worker. The window holds no engine state, only the latest views it
//! received.

mod attempt;
mod challenge;
mod cluster;
mod code;
mod editor;
mod files;
mod group;
mod history;
mod incident;
mod inspect;
mod lesson;
mod moments;
mod notice;
mod resume;
mod session;
mod step;
mod terminal;
mod why;
mod worker;

pub use attempt::{AttemptRequest, AttemptUpdate, Leftovers};
pub use challenge::{
    ChallengeRequest, ChallengeUpdate, ChallengeVariant, CheckOutcome, CheckReport, RequirementReport,
};
pub use cluster::{ClockRequest, ClusterUpdate, PauseReason};
pub use code::{CodeRequest, CodeUpdate};
pub use editor::{EditorRequest, EditorUpdate, FileTabs};
pub use files::{FilesRequest, FilesUpdate};
pub use history::{HistoryRequest, HistoryUpdate, LinkRefusal};
pub use incident::{
    ActionRow, ApplicationRow, ApplicationStatus, Dashboard, Debrief, Evidence, HarmRow, IncidentOutcome,
    IncidentRequest, IncidentUpdate, Panel,
};
pub use inspect::{InspectRequest, InspectUpdate};
pub use lesson::{GoalRow, LessonRequest, LessonUpdate};
pub use moments::MomentRequest;
pub use notice::{Notice, RecoveryReason};
pub use resume::{ResumeRequest, ResumeUpdate};
pub use session::{ClusterSpec, CommandName, LabsRequest, SaveState, SavedLab, SessionRequest, SessionUpdate};
pub use step::{Recovery, StepPhase, StepResult, StepVerdict};
pub use terminal::{InputRequest, LeaderChange, TerminalUpdate};
pub use why::{WhyRequest, WhyUpdate};
pub use worker::{DiagramUpdate, RevisionUpdate, WorkerRequest, WorkerUpdate};

use group::grouped;

#[allow(deprecated)]
pub use crate::compat::{KeptLab, NoLink, OtherLeader, WaitsFor};

grouped! {
    /// A message from the window to the worker, as a type that never gains a variant. It converts to [`WorkerRequest`].
    pub enum Request {
        /// Opening and storing labs.
        Session(SessionRequest),
        /// Typed lines, faults and other input.
        Input(InputRequest),
        /// Play, pause and speed.
        Clock(ClockRequest),
        /// Steps, predictions and goals.
        Lesson(LessonRequest),
        /// Timeline, rewind, what-if runs and share links.
        History(HistoryRequest),
        /// Read-only queries.
        Inspect(InspectRequest),
        /// Directory listings, uploads and downloads.
        Files(FilesRequest),
        /// Source files and Test under faults.
        Code(CodeRequest),
        /// Checking the solution of a challenge.
        Challenge(ChallengeRequest),
    }
}

grouped! {
    /// A message from the worker to the window, as a type that never gains a variant. It converts to [`WorkerUpdate`].
    pub enum Update {
        /// Opening and storing labs.
        Session(SessionUpdate),
        /// Terminal output and state.
        Terminal(TerminalUpdate),
        /// The cluster view, its events and its clock.
        Cluster(ClusterUpdate),
        /// Steps, predictions and goals.
        Lesson(LessonUpdate),
        /// Timeline, rewind, what-if runs and share links.
        History(HistoryUpdate),
        /// Read-only queries.
        Inspect(InspectUpdate),
        /// Directory listings, uploads and downloads.
        Files(FilesUpdate),
        /// Source files and Test under faults.
        Code(CodeUpdate),
        /// The variant of a challenge, and its check.
        Challenge(ChallengeUpdate),
    }
}
