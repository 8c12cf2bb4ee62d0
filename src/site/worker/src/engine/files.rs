//! Handles the requests of the Files dialog, and accounts for uploads in what the engine stores and sends.

use super::Engine;
use ottla_lab::uploaded_bytes;
use ottla_view::{
    FileContent, LabInput, MAX_RUN_UPLOAD_BYTES,
    messages::{FilesRequest, FilesUpdate},
};
use ottla_world::JournalEntry;

impl Engine {
    pub(super) fn handle_files(&self, request: &FilesRequest) -> FilesUpdate {
        let lab = &self.lab;
        match request {
            FilesRequest::ListWorkingDirectory(terminal) => {
                FilesUpdate::Directory(lab.list_directory(&lab.working_directory(*terminal)))
            }
            FilesRequest::ListDirectory(directory) => FilesUpdate::Directory(lab.list_directory(directory)),
            FilesRequest::CheckUpload { directory, name, size } => {
                FilesUpdate::UploadChecked { name: name.clone(), result: lab.check_upload(directory, name, *size) }
            }
        }
    }

    /// The outcome of the input that was just applied, if it is an upload.
    pub(super) fn upload_outcome(&self, input: &LabInput) -> Option<FilesUpdate> {
        let LabInput::Upload { path, content } = input else { return None };
        let written = self.lab.download(path).is_ok_and(|bytes| bytes == content.bytes());
        Some(FilesUpdate::Uploaded { path: path.clone(), written })
    }
}

/// Copies an input for the timeline, omitting the content of an upload, which the window does not need.
pub(super) fn for_timeline(input: &LabInput) -> LabInput {
    match input {
        LabInput::Upload { path, .. } => LabInput::Upload { path: path.clone(), content: FileContent::default() },
        other => other.clone(),
    }
}

/// The bytes by which stored journals may exceed their usual limit because of uploads.
pub(super) fn upload_allowance<'a>(journals: impl IntoIterator<Item = &'a [JournalEntry<LabInput>]>) -> usize {
    let uploaded: u64 = journals.into_iter().map(uploaded_bytes).sum();
    2 * uploaded.min(MAX_RUN_UPLOAD_BYTES) as usize
}
