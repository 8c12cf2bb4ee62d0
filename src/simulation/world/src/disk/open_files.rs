//! The files that a server keeps open. As on Linux, such a file outlives its removal by another process: the server can still
//! read and write it, and it takes space until the server exits.
//!
//! Observers outside any process see these files as the server does. Directory listings never include them.

use super::{Disk, DiskChange, DiskError, extent, file::File};
use crate::Pid;
use ottla_collections::OrderedMap;
use std::sync::Arc;

/// A server's open files, and what other processes have removed while it ran.
#[derive(Clone, Debug)]
pub(super) struct OpenFiles {
    server: Pid,
    is_open: fn(&str) -> bool,
    unlinked: OrderedMap<Arc<str>, File>,
    /// The directories that other processes have removed. Each path ends with a slash.
    removed_directories: Vec<String>,
}

impl Disk {
    /// From now on, `server` keeps the files open for which `is_open` is true.
    pub(crate) fn open_files(&mut self, server: Pid, is_open: fn(&str) -> bool) {
        self.close_unlinked("");
        let (unlinked, removed_directories) = (OrderedMap::new(), Vec::new());
        self.open = Some(Box::new(OpenFiles { server, is_open, unlinked, removed_directories }));
    }

    /// Frees the removed files that a process had open.
    pub(crate) fn close_files(&mut self, pid: Pid) {
        if self.open.as_ref().is_some_and(|open| open.server == pid) {
            self.close_unlinked("");
            self.open = None;
        }
    }

    /// Sets the process on whose behalf the disk is used.
    pub(crate) fn set_caller(&mut self, caller: Option<Pid>) {
        self.is_other_process = self.open.as_ref().zip(caller).is_some_and(|(open, pid)| open.server != pid);
    }

    /// Fails if another process has removed the server's open file at `path`, or a directory that contains it. A directory's path
    /// ends with a slash.
    ///
    /// # Errors
    /// [`DiskError::NotFound`], which is also reported by [`Disk::take_refusal`].
    pub fn check_not_removed(&mut self, path: &str) -> Result<(), DiskError> {
        if self.unlinked(path).is_some() { Err(self.not_found(path)) } else { self.check_directory(path) }
    }

    /// Fails if the server is about to create a file in a directory that another process has removed.
    pub(super) fn check_directory(&mut self, path: &str) -> Result<(), DiskError> {
        let Some(open) = self.open.as_ref().filter(|_| !self.is_other_process) else { return Ok(()) };
        let is_gone = |directory: &String| path.starts_with(directory) && self.list(directory).next().is_none();
        if open.removed_directories.iter().any(is_gone) { Err(self.not_found(path)) } else { Ok(()) }
    }

    fn not_found(&mut self, path: &str) -> DiskError {
        self.first_error.get_or_insert_with(|| DiskError::NotFound(path.to_owned()));
        DiskError::NotFound(path.to_owned())
    }

    /// The removed file that the caller still has open at this path.
    pub(super) fn unlinked(&self, path: &str) -> Option<&File> {
        self.open.as_ref().filter(|_| !self.is_other_process)?.unlinked.get(path)
    }

    pub(super) fn all_unlinked(&self) -> impl Iterator<Item = &File> {
        self.open.iter().flat_map(|open| open.unlinked.values())
    }

    /// Modifies a removed file that the caller has open. Returns false if there is none.
    pub(super) fn change_unlinked(&mut self, path: &str, change: &dyn Fn(&mut File)) -> bool {
        let open = self.open.as_mut().filter(|_| !self.is_other_process);
        let Some(file) = open.and_then(|open| open.unlinked.get_mut(path)) else { return false };
        self.used_bytes -= file.data.len();
        change(file);
        self.used_bytes += file.data.len();
        true
    }

    /// Removes a file's name but keeps its data, if the caller is not the server and the server has it open.
    pub(super) fn unlink(&mut self, path: &str) -> bool {
        let Some(open) = self.open.as_ref().filter(|_| self.is_other_process) else { return false };
        if !(open.is_open)(path) || open.unlinked.contains_key(path) || self.is_preinstalled(path) {
            return false;
        }
        let Some(file) = self.remove_entry(path) else { return false };
        self.record(|| DiskChange::Removed { path: path.into() });
        self.used_bytes += file.data.len();
        if let Some(open) = &mut self.open {
            open.unlinked.insert(path.into(), file);
        }
        true
    }

    /// Records that a process other than the server removes the directories of `path`, from `prefix` down.
    pub(super) fn remove_directories(&mut self, prefix: &str, path: &str) {
        let Some(open) = self.open.as_mut().filter(|_| self.is_other_process) else { return };
        for directory in path.match_indices('/').map(|(at, _)| &path[..=at]) {
            if directory.len() >= prefix.len() && open.removed_directories.iter().all(|known| known != directory) {
                open.removed_directories.push(directory.to_owned());
            }
        }
    }

    /// Frees the removed file that the caller has open at this path, if any.
    pub(super) fn close_unlinked_file(&mut self, path: &str) {
        let open = self.open.as_mut().filter(|_| !self.is_other_process);
        if let Some(file) = open.and_then(|open| open.unlinked.remove(path)) {
            self.used_bytes -= file.data.len();
            extent::count_released(file.data.extents().len());
        }
    }

    /// Frees the removed files whose paths begin with `prefix`.
    pub(super) fn close_unlinked(&mut self, prefix: &str) {
        let paths = self.open.iter().flat_map(|open| open.unlinked.keys());
        for path in paths.filter(|path| path.starts_with(prefix)).cloned().collect::<Vec<_>>() {
            self.close_unlinked_file(&path);
        }
    }
}
