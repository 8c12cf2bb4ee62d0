//! Carries the learner's files over to the lab that restarts an interrupted incident.
//!
//! They go into a folder of their own. At their old paths, offsets files and outputs would not fit the new cluster.

use super::Engine;
use bytes::Bytes;
use ottla_lesson::{copy_to_previous, writable_paths};

impl Engine {
    /// The path and content of each file on the terminals' machine.
    pub(crate) fn own_files(&self) -> Vec<(String, Bytes)> {
        let lab = self.newest();
        let with_content = |path: String| lab.download(&path).ok().map(|content| (path, content));
        writable_paths(lab).into_iter().filter_map(with_content).collect()
    }

    pub(crate) fn add_previous_files(&mut self, files: &[(String, Bytes)]) {
        copy_to_previous(&mut self.lab, files);
    }
}
