//! What a link or a downloaded run contains.

use serde::{Deserialize, Serialize};

/// All text in a run that did not come from the engine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunContents {
    /// The files that were uploaded or saved in the editor, or that the run starts with.
    pub files: Vec<RunFile>,
    /// The typed lines, in order.
    pub lines: Vec<String>,
    /// The scripts that Ottla ran, such as a lesson's setup.
    pub setup: Vec<String>,
    /// The cluster's settings, as `key=value`.
    pub settings: Vec<String>,
    /// Whether the run starts from the disks of a saved lab, with their records.
    pub has_disks: bool,
    /// Whether these are two runs, each to its end.
    pub is_comparison: bool,
}

/// A file in a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunFile {
    /// Its path. It is unknown for a file that `nano` saved before a recovery from disks.
    pub path: Option<String>,
    /// Whether it has been deleted since.
    pub is_deleted: bool,
    /// Each text that it had, oldest first.
    pub versions: Vec<String>,
}
