//! Carries the learner's files over to the lab that restarts an interrupted incident.
//!
//! They go into a folder of their own. At their old paths, offsets files and outputs would not fit the new cluster.

use super::Engine;
use bytes::Bytes;
use ottla_lab::{Lab, protocol::LabInput};
use ottla_lesson::PREVIOUS_FOLDER as FOLDER;

impl Engine {
    /// The path and content of each file on the terminals' machine.
    pub(crate) fn own_files(&self) -> Vec<(String, Bytes)> {
        let mut files = Vec::new();
        collect(self.newest(), "", &mut files);
        files
    }

    /// Copies files into [`FOLDER`], except those that the new lab already has with the same content, and those that it
    /// would refuse as uploads.
    pub(crate) fn add_previous_files(&mut self, files: &[(String, Bytes)]) {
        for (path, content) in files {
            let target = format!("{FOLDER}{}", path.strip_prefix(FOLDER).unwrap_or(path));
            let (directory, name) = target.rsplit_once('/').unwrap_or_default();
            let is_new = !self.lab.download(path).is_ok_and(|present| present == *content);
            // If a file is both inside and outside `previous/`, the one inside is older and must not overwrite the other.
            let is_older = path.starts_with(FOLDER) && self.lab.download(&target).is_ok();
            if is_new && !is_older && self.lab.check_upload(directory, name, content.len() as u64).is_ok() {
                self.lab.apply(&LabInput::Upload { path: target, content: content[..].into() });
            }
        }
    }
}

fn collect(lab: &Lab, directory: &str, files: &mut Vec<(String, Bytes)>) {
    for entry in lab.list_directory(directory).entries {
        let path = if directory.is_empty() { entry.name } else { format!("{directory}/{}", entry.name) };
        if entry.size.is_some() {
            files.extend(lab.download(&path).ok().map(|content| (path, content)));
        } else if lab.check_upload(&path, "file", 0) != Err(ottla_view::FileError::ReadOnly) {
            collect(lab, &path, files);
        }
    }
}
