//! Handles the requests of the Files dialog.

use super::Engine;
use ottla_view::{
    FileContent, LabInput,
    messages::{FilesRequest, FilesUpdate},
};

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
