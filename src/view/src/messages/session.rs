//! Messages that open, replace and store labs.

use super::Notice;
use crate::ManualPage;
use serde::{Deserialize, Serialize};

/// A request that the worker's host handles, because it opens a lab, uses storage or needs no lab.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SessionRequest {
    /// The first message: which lesson to open (`None`: the sandbox), and whether this tab may use the kept lab.
    Open {
        /// The lesson's id.
        lesson: Option<String>,
        /// This tab owns the storage; otherwise the lab lives in memory.
        owns_storage: bool,
        /// Not as it was kept: a fresh lab takes the place of the kept one.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        afresh: bool,
    },
    /// Opens another lesson in a fresh lab, or the sandbox.
    OpenLesson {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
    },
    /// Throws the lab away and starts the lesson (or sandbox) afresh.
    Reset,
    /// Throws the sandbox away and makes another cluster in its place.
    Make(ClusterSpec),
    /// Asks whether a cluster can be created. It needs no open lab, and leaves an open one alone.
    CheckCluster(ClusterSpec),
    /// Plays a run of a file again, from its beginning, in a lab of its own.
    OpenRun(String),
    /// Opens such a run, in a lab of its own.
    OpenLink(String),
    /// Asks for the lab as a folder for a real cluster, in one file.
    Export,
    /// Asks for one of the lab's files as a download, by its path from the root.
    DownloadFile(String),
    /// Another tab keeps the lab from now on: this one's goes on in memory.
    Release,
    /// Something about the labs that are kept. It needs no open lab.
    Labs(LabsRequest),
    /// Asks for the page about a tool. It needs no open lab.
    Manual(String),
    /// The previous engine crashed: the next lab opens from its stored disks, because a replay might crash again.
    AfterCrash,
    /// Makes the engine panic: for tests of what follows.
    Panic,
}

/// An update about the worker, the open lab or the stored labs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SessionUpdate {
    /// Messages are heard from now on.
    Ready,
    /// The lab was made; its terminals start empty.
    Opened {
        /// The lesson's id; `None` is the sandbox.
        lesson: Option<String>,
        /// Its records were found on kept disks.
        restored: bool,
        /// How many terminals there are.
        terminals: u32,
    },
    /// A lab is being opened that belongs to this lesson (`None`: the sandbox), whatever the page shows.
    GoesTo {
        /// The lesson's id.
        lesson: Option<String>,
    },
    /// New lines of the run's journal; after [`SessionUpdate::Opened`] it begins with its header. An input is told before it is done.
    Run(Vec<String>),
    /// The labs that are kept.
    Labs(Vec<KeptLab>),
    /// What can be typed, said once before any lab is opened.
    Commands(Vec<CommandName>),
    /// The page about a tool, if there is one of that name.
    Manual(Option<Box<ManualPage>>),
    /// Another tab has become the one that keeps labs.
    StorageLost,
    /// Something a person should know.
    Notice(Notice),
    /// The answer to [`SessionRequest::CheckCluster`]: one message per problem.
    ClusterChecked(Vec<String>),
}

/// What can be done with the labs that are kept. Each request is answered with the list as it is then.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LabsRequest {
    /// Which are there?
    List,
    /// Offers one as a file.
    Download {
        /// Its key.
        key: String,
    },
    /// Deletes one.
    Delete {
        /// Its key.
        key: String,
    },
    /// Opens one that was set aside, in its lesson; the lab that stands there is set aside.
    TryAgain {
        /// Its key.
        key: String,
    },
}

/// The name of a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandName {
    /// As it is typed, without `.sh`.
    pub name: String,
    /// There is a page about it.
    pub has_manual: bool,
}

/// A lab that is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptLab {
    /// Its key, for requests.
    pub key: String,
    /// The id of its lesson, or `sandbox`.
    pub lab: String,
    /// It is the one that runs.
    pub running: bool,
    /// Why its lesson does not open it, if it does not.
    pub aside: Option<String>,
    /// When it was written, in milliseconds since 1970; 0 where that is not known.
    pub saved_ms: i64,
    /// Bytes in its files; 0 where that is not known.
    pub bytes: u64,
}

/// The fields of the New cluster form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterSpec {
    /// How many brokers, 1 to 9.
    pub brokers: u32,
    /// How many controllers, 1 to 5, or ZooKeeper servers.
    pub controllers: u32,
    /// The version of Kafka, such as `2.8`; the newest one if it is empty.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub version: String,
    /// The seed of everything that is chance in it.
    pub seed: u64,
    /// Settings for every node, as the text of a properties file.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub settings: String,
    /// Rack names, separated by commas or spaces.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub racks: String,
}
