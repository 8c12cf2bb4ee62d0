//! Log files of bounded length. Like preinstalled files, they take no space and are neither stored nor hashed.

use super::{Content, Disk, DiskChange, extent, file::File};

impl Disk {
    /// Appends lines to a log file. When the file exceeds `max_bytes`, it is trimmed to the newest lines that fit in
    /// `max_bytes / 2`.
    ///
    /// An ordinary file at this path is the user's data, and is left alone unless it is empty.
    pub fn append_log(&mut self, path: &str, lines: &str, max_bytes: u64) {
        if self.len(path) == Some(0) && !self.is_preinstalled(path) {
            self.remove_entry(path);
            self.record(|| DiskChange::Removed { path: path.into() });
        }
        let file = self.files.entry(path.into()).or_insert_with(|| File::preinstalled(Content::default()));
        if !file.is_preinstalled {
            return;
        }
        file.data.append(lines.as_bytes());
        let (len, extents) = (file.data.len(), file.data.extents().len());
        if len > max_bytes {
            let newest = file.data.read(len - max_bytes / 2, u64::MAX);
            let start = newest.iter().position(|byte| *byte == b'\n').map_or(0, |end| end + 1);
            file.data = newest[start..].into();
            file.dropped_bytes += len - file.data.len();
            extent::count_released(extents);
        }
    }

    /// The number of bytes that [`Disk::append_log`] has dropped from the start of a file.
    pub fn dropped_bytes(&self, path: &str) -> u64 {
        self.files.get(path).map_or(0, |file| file.dropped_bytes)
    }
}
