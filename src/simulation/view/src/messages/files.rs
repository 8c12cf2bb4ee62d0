//! Messages for the Files dialog. The upload itself is an input, [`crate::LabInput::Upload`].

use crate::{DirectoryListing, FileError, UploadTarget};
use serde::{Deserialize, Serialize};

/// A query about the files on the terminals' machine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FilesRequest {
    /// Lists the working directory of a terminal, counted from 0.
    ListWorkingDirectory(u32),
    /// Lists a directory, given by its path from the root.
    ListDirectory(String),
    /// Asks whether a file can be uploaded, and whether it would replace one.
    CheckUpload {
        /// The destination.
        directory: String,
        /// The file's name.
        name: String,
        /// Its size in bytes.
        size: u64,
    },
}

/// An update for the Files dialog.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FilesUpdate {
    /// The directory that was asked for.
    Directory(DirectoryListing),
    /// The answer to [`FilesRequest::CheckUpload`].
    UploadChecked {
        /// The file's name.
        name: String,
        /// Where it would be written.
        result: Result<UploadTarget, FileError>,
    },
    /// An upload was applied.
    Uploaded {
        /// The file's path.
        path: String,
        /// Whether the disk accepted it.
        written: bool,
    },
    /// A file could not be downloaded.
    DownloadFailed {
        /// The file's path.
        path: String,
        /// The reason.
        error: FileError,
    },
}
