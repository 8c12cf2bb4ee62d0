//! A scenario's log file: everything that the application prints, and a line for each fault.

use super::{TestError, words::without_controls};
use crate::messages::msg;
use std::{
    fs::File,
    io::{self, Read as _, Seek as _, SeekFrom, Write as _},
    path::Path,
};

pub(super) const OWN_PREFIX: &str = "[ottla] ";

/// A retry loop can log gigabytes.
const MAX_BYTES: u64 = 16 << 20;

pub(super) struct Log(File);

impl Log {
    pub(super) fn create(path: &Path) -> Result<Log, TestError> {
        // Append mode lets two instances write at the same time.
        let file = File::create(path).and_then(|_| File::options().append(true).open(path));
        file.map(Log).map_err(TestError::file(path))
    }

    pub(super) fn handle(&self) -> io::Result<File> {
        self.0.try_clone()
    }

    /// Truncates a log that exceeds `MAX_BYTES`. The start is kept, because it shows the first errors.
    pub(super) fn limit_size(&self) {
        if self.0.metadata().is_ok_and(|file| file.len() > MAX_BYTES) && self.0.set_len(MAX_BYTES / 2).is_ok() {
            self.mark(msg!(test_log_cut));
        }
    }

    pub(super) fn mark(&self, line: &str) {
        (&self.0).write_all(format!("{OWN_PREFIX}{line}\n").as_bytes()).ok();
    }
}

/// The last `max_bytes` of a file, without colours. It is empty if the file cannot be read.
pub(super) fn tail(path: &Path, max_bytes: u64) -> String {
    let read = || {
        let mut file = File::open(path)?;
        let start = file.seek(SeekFrom::Start(file.metadata()?.len().saturating_sub(max_bytes)))?;
        let mut bytes = if start > 0 { "…".into() } else { Vec::new() };
        file.take(max_bytes).read_to_end(&mut bytes).map(|_| bytes)
    };
    let colours = fancy_regex::Regex::new("\x1b\\[[0-9;]*[A-Za-z]|\r").expect("the pattern is valid");
    without_controls(&colours.replace_all(&String::from_utf8_lossy(&read().unwrap_or_default()), ""))
}
