//! A virtual disk with a page cache. Clones share all data.
//!
//! Processes read from the page cache. Only flushed data survives a power cut, possibly followed by a torn write. Removals and
//! renames are durable immediately, as on a journaling file system.
//!
//! A failing disk behaves like a file system that was remounted read-only: reads succeed, but writes, renames, removals and
//! flushes fail.

mod allowance;
mod change;
mod content;
mod error;
mod extent;
mod file;
mod log_file;
mod open_files;
mod reserved;
mod tail;

pub(crate) use allowance::{Allowance, LOW_BYTES};
pub use change::DiskChange;
pub use content::Content;
pub use error::DiskError;
pub(crate) use extent::free_unused;
pub use extent::{EXTENT_BYTES, Extent};

use crate::{Digest, Rng};
use bytes::Bytes;
use file::File;
use ottla_collections::{OrderedMap, OrderedSet};
use std::sync::Arc;

/// The disk of one host. Paths are `/`-separated, and are either absolute or relative to the host's root directory.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    files: OrderedMap<Arc<str>, File>,
    /// The total size of all files that are not preinstalled.
    used_bytes: u64,
    /// The paths of the files with unflushed changes.
    dirty_files: OrderedSet<Arc<str>>,
    capacity_bytes: Option<u64>,
    /// This disk's share of the disk budget, if there is one.
    allowance: Option<Allowance>,
    failing: bool,
    first_error: Option<DiskError>,
    changes: Option<Vec<DiskChange>>,
    /// Whether `changes` records every write instead of only flushed data.
    tracks_writes: bool,
    /// With `tracks_writes`, the files that a process has flushed since the last `take_flushed_paths`.
    flushed_paths: Vec<Arc<str>>,
    memory_error: Option<Arc<str>>,
    /// The paths and data that were truncated or removed since the last `take_truncations`.
    truncations: Vec<(Arc<str>, Bytes)>,
    /// The paths that changed since the last `take_changed_paths`; `None` before its first call.
    changed_paths: Option<Vec<String>>,
    reserved_bytes: u64,
    open: Option<Box<open_files::OpenFiles>>,
    /// Whether the caller is a process other than the server that has files open.
    is_other_process: bool,
}

/// The maximum number of bytes reported for one truncation or removal.
const MAX_REPORTED_BYTES: u64 = 1 << 16;

impl Disk {
    /// An empty disk that records its changes as this one does.
    pub(crate) fn empty_like(&self) -> Disk {
        Disk {
            changes: self.changes.as_ref().map(|_| Vec::new()),
            tracks_writes: self.tracks_writes,
            ..Disk::default()
        }
    }

    /// Starts recording flushed changes, so that the program that runs the world can persist them.
    pub fn track_changes(&mut self) {
        self.changes.get_or_insert_with(Vec::new);
    }

    /// Flushes the disk and starts recording each write as it happens, so that the changes reproduce the page cache instead of
    /// only the flushed data.
    pub fn track_writes(&mut self) {
        self.track_changes();
        self.write_back();
        self.tracks_writes = true;
    }

    /// Stops recording and discards pending changes.
    pub fn stop_tracking(&mut self) {
        (self.changes, self.tracks_writes) = (None, false);
    }

    /// Takes the changes that were recorded since the last call.
    pub fn take_changes(&mut self) -> Vec<DiskChange> {
        self.changes.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Takes the paths that a process has flushed since the last call, if writes are tracked. Writeback does not count.
    pub fn take_flushed_paths(&mut self) -> Vec<Arc<str>> {
        std::mem::take(&mut self.flushed_paths)
    }

    /// Takes the paths that were written, renamed or removed since the last call. The first call starts recording them.
    pub fn take_changed_paths(&mut self) -> Vec<String> {
        std::mem::take(self.changed_paths.get_or_insert_default())
    }

    fn record_path(&mut self, path: &str) {
        if let Some(paths) = self.changed_paths.as_mut().filter(|paths| paths.last().is_none_or(|last| last != path)) {
            paths.push(path.to_owned());
        }
    }

    /// Sets the capacity in bytes. `None` means unlimited.
    pub fn set_capacity(&mut self, bytes: Option<u64>) {
        self.capacity_bytes = bytes;
    }

    /// The capacity in bytes, if it is limited.
    pub fn capacity(&self) -> Option<u64> {
        self.capacity_bytes
    }

    /// Sets or clears the error which signals that the real memory behind this disk is nearly exhausted. Writes still succeed.
    pub fn set_memory_error(&mut self, message: Option<Arc<str>>) {
        self.memory_error = message;
    }

    /// The message with which a process should reject new data; see [`Disk::set_memory_error`].
    pub fn memory_error(&self) -> Option<&str> {
        self.memory_error.as_deref()
    }

    /// Sets whether writes, flushes, renames and removals fail with EIO.
    pub fn set_failing(&mut self, failing: bool) {
        self.failing = failing;
    }

    /// Whether the disk is failing.
    pub fn is_failing(&self) -> bool {
        self.failing
    }

    /// Takes the first I/O error since the last call. While a server keeps files open, other processes' errors are not included.
    /// Like Kafka's `LogDirFailureChannel`, this lets a server react to a disk failure in one place, whichever component hit it.
    pub fn take_refusal(&mut self) -> Option<DiskError> {
        self.first_error.take()
    }

    pub(crate) fn set_allowance(&mut self, allowance: Option<Allowance>) {
        self.allowance = allowance;
    }

    pub(crate) fn allowance_mut(&mut self) -> Option<&mut Allowance> {
        self.allowance.as_mut()
    }

    /// The cached contents of all files that are not preinstalled.
    pub(crate) fn contents(&self) -> impl Iterator<Item = &Content> {
        self.files.values().filter(|file| !file.is_preinstalled).chain(self.all_unlinked()).map(|file| &file.data)
    }

    /// The total size of all files that are not preinstalled.
    pub fn used_bytes(&self) -> u64 {
        self.used_bytes
    }

    /// The free space in bytes. Returns `None` unless the disk has a capacity, reserved space or an almost exhausted budget.
    pub fn free_bytes(&self) -> Option<u64> {
        let budget_left = self.allowance.as_ref().map(|allowance| allowance.left).filter(|left| *left < LOW_BYTES);
        self.limited_free_bytes().into_iter().chain(budget_left).min()
    }

    fn check_writable(&mut self, path: &str, additional_bytes: u64) -> Result<(), DiskError> {
        let error = match self.limited_free_bytes() {
            _ if self.failing => DiskError::Failed(path.to_owned()),
            Some(free) if additional_bytes > free => DiskError::Full(path.to_owned()),
            _ if additional_bytes > 0
                && self.allowance.as_mut().is_some_and(|allowance| !allowance.take(path, additional_bytes)) =>
            {
                DiskError::Full(path.to_owned())
            }
            _ => return Ok(()),
        };
        if !self.is_other_process {
            self.first_error.get_or_insert_with(|| error.clone());
        }
        Err(error)
    }

    /// Appends to a file, creating it if necessary.
    ///
    /// # Errors
    /// Fails without writing if the disk is full or failing.
    pub fn append(&mut self, path: &str, data: &[u8]) -> Result<(), DiskError> {
        self.check_writable(path, data.len() as u64)?;
        if self.change_unlinked(path, &|file| file.append(data)) {
            return Ok(());
        }
        self.check_directory(path)?;
        self.change(path, |file| file.append(data));
        self.record_write(path, data);
        Ok(())
    }

    /// Replaces a file atomically and durably, like writing a temporary file, flushing it and renaming it over the old one.
    ///
    /// # Errors
    /// Fails and keeps the old contents if the disk is full or failing.
    pub fn replace(&mut self, path: &str, data: &[u8]) -> Result<(), DiskError> {
        self.check_writable(path, data.len() as u64)?;
        self.check_directory(path)?;
        self.close_unlinked_file(path);
        self.change(path, |file| file.replace(data.into()));
        self.record_write(path, data);
        self.flush(path)
    }

    /// Truncates a file to `len` bytes. Does nothing if the file is shorter or missing.
    ///
    /// # Errors
    /// Fails if the disk is failing.
    pub fn truncate(&mut self, path: &str, len: u64) -> Result<(), DiskError> {
        self.check_writable(path, 0)?;
        if self.change_unlinked(path, &|file| file.truncate(len)) {
            return Ok(());
        }
        if let Some((path, file)) = self.files.get_key_value(path) {
            if file.data.len() > len {
                self.truncations.push((path.clone(), file.data.read(len, MAX_REPORTED_BYTES)));
            }
            let path = path.clone();
            self.change(&path, |file| file.truncate(len));
            self.record_write(&path, &[]);
        }
        Ok(())
    }

    /// Takes the paths and data that were truncated or removed since the last call. Each entry has at most
    /// `MAX_REPORTED_BYTES` bytes.
    pub(crate) fn take_truncations(&mut self) -> Vec<(Arc<str>, Bytes)> {
        std::mem::take(&mut self.truncations)
    }

    /// Reads up to `len` bytes from `offset`. Returns `None` if the file does not exist.
    pub fn read(&self, path: &str, offset: u64, len: u64) -> Option<Bytes> {
        self.unlinked(path).or_else(|| self.files.get(path)).map(|f| f.data.read(offset, len))
    }

    /// Reads a whole file. Returns `None` if the file does not exist.
    pub fn read_all(&self, path: &str) -> Option<Bytes> {
        self.read(path, 0, u64::MAX)
    }

    /// The length of a file in bytes.
    pub fn len(&self, path: &str) -> Option<u64> {
        self.unlinked(path).or_else(|| self.files.get(path)).map(|f| f.data.len())
    }

    /// Makes a file look at least `len` bytes long, like a sparse file. This is neither stored nor hashed, and reads ignore it.
    pub fn set_apparent_len(&mut self, path: &str, len: u64) {
        if let Some(file) = self.files.get_mut(path) {
            file.apparent_len = len;
        }
    }

    /// The length that a directory listing shows; see [`Disk::set_apparent_len`].
    pub fn apparent_len(&self, path: &str) -> Option<u64> {
        self.files.get(path).map(|file| (file.data.len() + file.reserved_bytes).max(file.apparent_len))
    }

    /// Whether the disk has no files.
    pub fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// Whether the file exists.
    pub fn exists(&self, path: &str) -> bool {
        self.files.contains_key(path)
    }

    /// The paths that begin with `prefix`, in order.
    pub fn list<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = &'a str> {
        self.files
            .range::<str, _>((std::ops::Bound::Included(prefix), std::ops::Bound::Unbounded))
            .map(|(path, _)| path.as_ref())
            .take_while(move |path| path.starts_with(prefix))
    }

    /// Removes a file. Returns false if the file does not exist or the disk is failing.
    pub fn remove(&mut self, path: &str) -> bool {
        if self.check_writable(path, 0).is_err() {
            return false;
        }
        if self.unlink(path) {
            return true;
        }
        self.close_unlinked_file(path);
        let Some(file) = self.remove_entry(path) else { return false };
        self.truncations.push((path.into(), file.data.read(0, MAX_REPORTED_BYTES)));
        self.record(|| DiskChange::Removed { path: path.into() });
        true
    }

    /// Removes every file whose path begins with `prefix`. Removes nothing if the disk is failing.
    pub fn remove_all(&mut self, prefix: &str) {
        let paths: Vec<String> = self.list(prefix).map(str::to_owned).collect();
        for path in paths {
            self.remove(&path);
            self.remove_directories(prefix, &path);
        }
        self.close_unlinked(prefix);
    }

    /// Flushes a file and renames it, replacing any file at `to`.
    ///
    /// # Errors
    /// Fails if the file does not exist or the disk is failing.
    pub fn rename(&mut self, from: &str, to: &str) -> Result<(), DiskError> {
        self.check_writable(from, 0)?;
        self.check_not_removed(from)?;
        self.close_unlinked_file(to);
        self.copy_up(from);
        self.flush(from)?;
        let file = self.remove_entry(from).ok_or_else(|| DiskError::NotFound(from.to_owned()))?;
        self.remove_entry(to);
        self.record(|| DiskChange::Renamed { from: from.into(), to: to.into() });
        self.used_bytes += file.data.len();
        self.reserved_bytes += file.reserved_bytes;
        self.files.insert(to.into(), file);
        self.record_path(to);
        Ok(())
    }

    /// Flushes a file. Does nothing if it does not exist.
    ///
    /// # Errors
    /// Fails if the disk is failing. The file stays dirty.
    pub fn flush(&mut self, path: &str) -> Result<(), DiskError> {
        if self.failing {
            self.check_writable(path, 0)?;
        }
        self.flushed_paths.extend(self.tracks_writes.then(|| path.into()));
        self.make_durable(path);
        Ok(())
    }

    fn make_durable(&mut self, path: &str) {
        let Some(file) = self.files.get_mut(path) else { return };
        let Some(from) = file.flush() else { return };
        self.dirty_files.remove(path);
        if let Some(changes) = self.changes.as_mut().filter(|_| !self.tracks_writes) {
            changes.push(DiskChange::written(path.into(), &file.data, from));
        }
    }

    /// Flushes all files, like `sync`.
    ///
    /// # Errors
    /// Fails if there are dirty files and the disk is failing. The files stay dirty.
    pub fn flush_all(&mut self) -> Result<(), DiskError> {
        if self.tracks_writes {
            self.flushed_paths.extend(self.files.keys().cloned());
        }
        if !self.is_dirty() {
            return Ok(());
        }
        self.dirty_paths().iter().try_for_each(|path| self.flush(path))
    }

    /// Simulates the operating system's background writeback. A failing disk reports no error, because no process made the
    /// call.
    pub(crate) fn write_back(&mut self) {
        if !self.failing && self.is_dirty() {
            self.dirty_paths().iter().for_each(|path| self.make_durable(path));
        }
    }

    /// Whether any file has unflushed changes.
    pub fn is_dirty(&self) -> bool {
        !self.dirty_files.is_empty()
    }

    fn dirty_paths(&self) -> Vec<Arc<str>> {
        self.dirty_files.iter().cloned().collect()
    }

    /// Simulates a power cut: each file reverts to its flushed contents. A random prefix of later appends may survive, and its
    /// last bytes may be garbage (a torn write).
    pub fn power_cut(&mut self, rng: &mut Rng) {
        for path in self.dirty_paths() {
            let from = self.files[&path].dirty_from.filter(|_| self.tracks_writes).unwrap_or(0);
            let mut vanished = false;
            self.change(&path, |file| vanished = file.power_cut(rng));
            if vanished {
                self.remove_entry(&path);
                self.record(|| DiskChange::Removed { path: path.clone() });
            } else if let (Some(changes), Some(file)) = (&mut self.changes, self.files.get(&path)) {
                changes.push(DiskChange::written(path.clone(), &file.data, from));
            }
        }
    }

    /// The path and flushed bytes of each file that has been flushed.
    pub fn durable_files(&self) -> impl Iterator<Item = (&str, Bytes)> {
        self.durable_contents().map(|(path, content)| (path.as_ref(), content.read(0, u64::MAX)))
    }

    /// Like [`Disk::durable_files`], but shares the contents instead of copying them.
    pub fn durable_contents(&self) -> impl Iterator<Item = (&Arc<str>, Content)> {
        self.files.iter().filter_map(|(path, file)| Some((path, file.durable()?)))
    }

    /// Restores a saved file as already flushed.
    pub fn restore(&mut self, path: &str, data: &[u8]) {
        self.restore_content(path, data.into());
    }

    /// Like [`Disk::restore`], but shares the content instead of copying it.
    pub fn restore_content(&mut self, path: &str, content: Content) {
        self.change(path, |file| {
            file.replace(content);
            file.flush();
        });
    }

    /// Adds a file that is part of the host's installed software, unless the path exists.
    ///
    /// Like a file of a container image, it is not part of the disk's data: it takes no space and is neither stored nor hashed. The
    /// first write turns it into an ordinary file.
    pub fn preinstall(&mut self, path: &str, data: &[u8]) {
        self.files.entry(path.into()).or_insert_with(|| File::preinstalled(data.into()));
    }

    /// Whether a file is preinstalled and has not been written since.
    pub fn is_preinstalled(&self, path: &str) -> bool {
        self.files.get(path).is_some_and(|file| file.is_preinstalled)
    }

    /// Turns a preinstalled file into an ordinary, flushed one.
    fn copy_up(&mut self, path: &str) {
        let Some(file) = self.files.get_mut(path).filter(|file| file.is_preinstalled) else { return };
        let data = std::mem::take(file).data;
        self.record(|| DiskChange::written(path.into(), &data, 0));
        self.restore_content(path, data);
    }

    /// Adds the path, contents and dirty offset of each file to a digest. Preinstalled files are skipped.
    pub fn digest(&self, digest: &mut Digest) {
        for (path, file) in self.files.iter().filter(|(_, file)| !file.is_preinstalled) {
            digest.bytes(path.as_bytes());
            file.data.digest(digest);
            digest.number(file.dirty_from.unwrap_or(u64::MAX));
        }
    }

    /// Modifies a file, creating it if necessary, and updates `used_bytes` and `dirty_files`.
    fn change(&mut self, path: &str, change: impl FnOnce(&mut File)) {
        match self.files.get(path) {
            None => drop(self.files.insert(path.into(), File::default())),
            Some(file) if file.is_preinstalled => self.copy_up(path),
            Some(_) => {}
        }
        let file = self.files.get_mut(path).expect("just inserted");
        let (bytes, dirty) = (file.data.len(), file.dirty_from.is_some());
        self.reserved_bytes -= file.reserved_bytes;
        change(file);
        self.reserved_bytes += file.reserved_bytes;
        self.used_bytes = self.used_bytes - bytes + file.data.len();
        match (dirty, file.dirty_from.is_some()) {
            (false, true) => _ = self.dirty_files.insert(path.into()),
            (true, false) => _ = self.dirty_files.remove(path),
            _ => {}
        }
    }

    fn remove_entry(&mut self, path: &str) -> Option<File> {
        let file = self.files.remove(path)?;
        self.record_path(path);
        if file.is_preinstalled {
            return Some(file);
        }
        self.used_bytes -= file.data.len();
        self.reserved_bytes -= file.reserved_bytes;
        self.dirty_files.remove(path);
        extent::count_released(file.data.extents().len());
        Some(file)
    }

    /// Records that the file now ends with `tail`, if writes are tracked.
    fn record_write(&mut self, path: &str, tail: &[u8]) {
        self.record_path(path);
        if self.tracks_writes
            && let Some((path, file)) = self.files.get_key_value(path)
        {
            let (path, start) = (path.clone(), file.data.len() - tail.len() as u64);
            self.record(|| DiskChange::Written {
                path,
                start,
                extents: Vec::new(),
                tail: Bytes::copy_from_slice(tail),
            });
        }
    }

    fn record(&mut self, change: impl FnOnce() -> DiskChange) {
        if let Some(changes) = &mut self.changes {
            changes.push(change());
        }
    }
}

#[cfg(test)]
mod tests;
