//! Messages that open, replace and store labs.

use super::{CheckReport, Notice};
use crate::ManualPage;
use serde::{Deserialize, Serialize};

/// A request that the worker's host handles, because it opens a lab, uses storage or needs no lab.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SessionRequest {
    /// Opens the saved lab of a lesson or of the sandbox, or a new one if there is none.
    Open {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
    },
    /// Resets a lab without opening it first, because it crashes the engine.
    OpenReset {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
    },
    /// Opens the default cluster, which is not saved.
    OpenTemporary,
    /// Discards the open lab and restarts it. A shared or replayed run starts again.
    Reset,
    /// Like [`SessionRequest::Reset`], with this cluster.
    ResetTo(ClusterSpec),
    /// Starts this variant of the open challenge. A lab that the user has worked in is archived.
    OpenVariant(u32),
    /// Replaces the sandbox with a new cluster, and archives it if the user has worked in it. In a shared or replayed run, the
    /// new cluster is temporary.
    CreateCluster(ClusterSpec),
    /// Asks whether a cluster can be created. It needs no open lab, and does not change one.
    CheckCluster(ClusterSpec),
    /// Replays a journal file from the beginning in a separate lab.
    OpenRun(String),
    /// Opens a shared run in a separate lab.
    OpenLink(String),
    /// Requests an archive for recreating the lab on a real cluster.
    Export,
    /// Asks for one of the lab's files as a download, by its path from the root.
    DownloadFile(String),
    /// Takes the open lab from the tab that saves it.
    TakeOver,
    /// Manages the saved labs. This needs no open lab.
    Labs(LabsRequest),
    /// Requests a tool's manual page. This needs no open lab.
    Manual(String),
    /// The previous engine crashed: the next lab opens from its stored disks, because a replay might crash again.
    AfterCrash,
    /// Makes the engine panic, to test crash handling.
    Panic,
    /// Asks for [`SessionUpdate::Applied`]. It replaces an earlier such request that is still waiting.
    AwaitApplied {
        /// A number that the acknowledgement repeats.
        id: u32,
    },
    /// Asks for [`SessionUpdate::Saved`]. It replaces an earlier such request that is still waiting.
    AwaitSaved {
        /// A number that the acknowledgement repeats.
        id: u32,
    },
    /// Ends the replay. The cluster recovers from its stored disks.
    SkipReplay,
    /// If the challenge that is opened next has no saved lab, its new lab starts in this variant.
    DefaultVariant(u32),
    /// The page was reloaded while it had the stored lab with this number. The next [`SessionRequest::Open`] prefers that lab.
    Reloaded(u32),
}

/// An update about the worker, the open lab or the stored labs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SessionUpdate {
    /// The engine is ready to receive messages.
    Ready,
    /// A lab was opened. Its terminals start empty.
    Opened {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
        /// Whether its records were restored from saved disks.
        restored: bool,
        /// The number of terminals.
        terminals: u32,
    },
    /// The lab being opened belongs to this lesson (`None` for the sandbox), whichever one the page is showing.
    SwitchingLesson {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
    },
    /// New lines of the run's journal, starting with the header after [`SessionUpdate::Opened`]. An input is sent before it is
    /// applied.
    Run(Vec<String>),
    /// The saved labs.
    Labs(Vec<SavedLab>),
    /// The available commands, sent once before any lab is opened.
    Commands(Vec<CommandName>),
    /// A tool's manual page, if it has one.
    Manual(Option<Box<ManualPage>>),
    /// Whether the lab is being saved. It precedes each [`SessionUpdate::Opened`], and follows each change.
    Saving(SaveState),
    /// Whether closing the page would lose work that cannot be saved now, in this lab or in an earlier one.
    UnsavedWork(bool),
    /// The number of the stored lab that this tab writes, if any. It follows each change.
    StoredAs(Option<u32>),
    /// A save has ended that began after the latest input.
    InputsSaved,
    /// A notice for the user.
    Notice(Notice),
    /// The answer to [`SessionRequest::CheckCluster`]: one message per problem.
    ClusterChecked(Vec<String>),
    /// The requests before a [`SessionRequest::AwaitApplied`] have been handled, and no lab is being opened.
    Applied {
        /// The request's number.
        id: u32,
    },
    /// The storage has committed the lab as it was at a [`SessionRequest::AwaitSaved`], or a later state. It is never sent
    /// for a lab that exists only in memory.
    Saved {
        /// The request's number.
        id: u32,
    },
    /// The replay takes long enough to notice, and has covered this many thousandths of the run's virtual time.
    Replaying(u32),
    /// A recovery from disks has ended programs. These commands start them again, each in its zero-based terminal.
    StoppedPrograms(Vec<(u32, String)>),
    /// The last finished check of a challenge. Its runs cannot be opened.
    SavedCheck {
        /// The results.
        report: CheckReport,
        /// Whether the lab has been used since.
        is_stale: bool,
    },
    /// The lab that has opened was saved with another revision, so its goals and tasks are not checked.
    /// [`SessionRequest::Reset`] archives it and starts the current revision.
    OutdatedLab,
}

/// Whether the open lab is being saved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SaveState {
    /// It is saved as the lab of its lesson.
    #[default]
    Saved,
    /// Another tab has the lesson's lab, so changes are saved as an archived copy.
    OtherTab,
    /// A tab of 0.1.0 has the whole storage, so nothing is saved.
    OlderTab,
    /// The storage is full.
    Full,
    /// The storage is unavailable, for this reason.
    Unavailable(String),
    /// It is a shared or replayed run, which is never saved.
    Temporary,
}

/// An operation on the saved labs. The engine responds to each with the updated list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LabsRequest {
    /// Lists the saved labs.
    List,
    /// Downloads a lab as a file.
    Download {
        /// Its key.
        key: String,
    },
    /// Deletes a lab.
    Delete {
        /// Its key.
        key: String,
    },
    /// Opens a lab in its lesson. If it was archived, that lesson's current lab is archived instead.
    Open {
        /// Its key.
        key: String,
    },
}

/// The name of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandName {
    /// The name as typed, without `.sh`.
    pub name: String,
    /// Whether it has a manual page.
    pub has_manual: bool,
}

/// A saved lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedLab {
    /// Its key, for requests.
    pub key: String,
    /// The id of its lesson, or `sandbox`.
    pub lab: String,
    /// Whether it is the running lab.
    pub running: bool,
    /// Whether it was just not deleted, because another tab has it.
    pub is_open_elsewhere: bool,
    /// Why it was set aside, if it was. Its lesson then does not open it.
    pub aside: Option<String>,
    /// When it was saved, in milliseconds since the Unix epoch; 0 if unknown.
    pub saved_ms: i64,
    /// The total size of its files in bytes; 0 if unknown.
    pub bytes: u64,
}

/// The fields of the New cluster form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterSpec {
    /// How many brokers, 1 to 9, or 0 for a machine on which no server runs yet.
    pub brokers: u32,
    /// The number of controllers or ZooKeeper servers, from 1 to 5.
    pub controllers: u32,
    /// The Kafka version, such as `2.8`; empty for the latest.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub version: String,
    /// The random seed.
    pub seed: u64,
    /// Settings for every node, as the text of a properties file.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub settings: String,
    /// Rack names, separated by commas or spaces.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub racks: String,
}
