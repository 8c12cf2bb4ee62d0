//! Messages about reopening a saved lab.

use super::CheckReport;
use serde::{Deserialize, Serialize};

/// A request about the lab that is being reopened, or is about to be.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ResumeRequest {
    /// Ends the replay. The cluster recovers from its stored disks.
    SkipReplay,
    /// If the challenge that is opened next has no saved lab, its new lab starts in this variant.
    DefaultVariant(u32),
}

/// An update about a lab that is being reopened, or just was.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ResumeUpdate {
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
}
