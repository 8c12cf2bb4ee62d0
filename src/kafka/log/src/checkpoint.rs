//! Kafka's checkpoint files (`CheckpointFile`): a version, a count, and one entry per line.
//!
//! They store a log's leader epochs and the per-partition offsets of a log directory. A file is replaced atomically, so a power
//! cut leaves either the old or the new version.

use crate::LogError;
use ottla_world::Disk;
use std::collections::BTreeMap;

const VERSION: &str = "0";

/// An offset for each topic and partition.
pub type PartitionOffsets = BTreeMap<(String, i32), i64>;

/// The high watermarks of a log directory: `replication-offset-checkpoint` (`ReplicaManager`).
#[derive(Debug)]
pub struct HighWatermarks;

/// The log start offsets of a log directory: `log-start-offset-checkpoint` (`LogManager`).
#[derive(Debug)]
pub struct LogStartOffsets;

/// The offsets up to which the logs are flushed: `recovery-point-offset-checkpoint` (`LogManager`).
#[derive(Debug)]
pub struct RecoveryPoints;

/// The offsets up to which the logs are compacted: `cleaner-offset-checkpoint` (`LogCleanerManager`).
#[derive(Debug)]
pub struct CleanerOffsets;

macro_rules! offset_checkpoint {
    ($name:ident, $file:literal) => {
        impl $name {
            /// Name of the file in the log directory.
            pub const FILE: &'static str = $file;

            /// Reads the file in `log_dir` (such as `node-1`). Returns an empty map if the file is missing.
            ///
            /// # Errors
            /// Returns [`LogError::MalformedFile`] if the file cannot be parsed.
            pub fn load(disk: &Disk, log_dir: &str) -> Result<PartitionOffsets, LogError> {
                load_offsets(disk, &format!("{log_dir}/{}", Self::FILE))
            }

            /// Atomically replaces the checkpoint file in `log_dir`.
            ///
            /// # Errors
            /// Returns [`LogError::Disk`] if the write fails. The file is left unchanged.
            pub fn store(disk: &mut Disk, log_dir: &str, offsets: &PartitionOffsets) -> Result<(), LogError> {
                store_offsets(disk, &format!("{log_dir}/{}", Self::FILE), offsets)
            }
        }
    };
}

offset_checkpoint!(HighWatermarks, "replication-offset-checkpoint");
offset_checkpoint!(LogStartOffsets, "log-start-offset-checkpoint");
offset_checkpoint!(CleanerOffsets, "cleaner-offset-checkpoint");
offset_checkpoint!(RecoveryPoints, "recovery-point-offset-checkpoint");

fn load_offsets(disk: &Disk, path: &str) -> Result<PartitionOffsets, LogError> {
    let lines = read_lines(disk, path)?;
    let entries = lines.iter().map(|line| parse_offset(line).ok_or_else(|| malformed_line(path, line)));
    entries.collect()
}

fn parse_offset(line: &str) -> Option<((String, i32), i64)> {
    let mut words = line.split_ascii_whitespace();
    let entry = ((words.next()?.to_owned(), words.next()?.parse().ok()?), words.next()?.parse().ok()?);
    words.next().is_none().then_some(entry)
}

fn store_offsets(disk: &mut Disk, path: &str, offsets: &PartitionOffsets) -> Result<(), LogError> {
    let lines = offsets.iter().map(|((topic, partition), offset)| format!("{topic} {partition} {offset}"));
    write_lines(disk, path, lines)
}

pub(crate) fn malformed_line(path: &str, line: &str) -> LogError {
    LogError::MalformedFile { path: path.to_owned(), reason: format!("malformed line '{line}'") }
}

/// Reads the entries of a checkpoint file. A missing file has no entries.
pub(crate) fn read_lines(disk: &Disk, path: &str) -> Result<Vec<String>, LogError> {
    let malformed = |reason: &str| LogError::MalformedFile { path: path.to_owned(), reason: reason.to_owned() };
    let Some(bytes) = disk.read_all(path) else { return Ok(Vec::new()) };
    let text = std::str::from_utf8(&bytes).map_err(|_| malformed("not text"))?;
    let mut lines = text.lines();
    if lines.next() != Some(VERSION) {
        return Err(malformed("unrecognized version"));
    }
    let count: u64 = lines.next().and_then(|line| line.parse().ok()).ok_or_else(|| malformed("no count"))?;
    let entries: Vec<String> = lines.map(str::to_owned).collect();
    if entries.len() as u64 == count { Ok(entries) } else { Err(malformed("another number of entries than it says")) }
}

/// Replaces a checkpoint file.
pub(crate) fn write_lines(
    disk: &mut Disk,
    path: &str,
    lines: impl ExactSizeIterator<Item = String>,
) -> Result<(), LogError> {
    let mut text = format!("{VERSION}\n{}\n", lines.len());
    for line in lines {
        text.push_str(&line);
        text.push('\n');
    }
    Ok(disk.replace(path, text.as_bytes())?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_are_stored_in_kafka_format() {
        let mut disk = Disk::default();
        assert_eq!(HighWatermarks::load(&disk, "node-1").unwrap(), BTreeMap::new());
        let offsets = BTreeMap::from([(("orders".to_owned(), 0), 5), (("orders".to_owned(), 10), 7)]);
        HighWatermarks::store(&mut disk, "node-1", &offsets).unwrap();
        let text = disk.read_all("node-1/replication-offset-checkpoint").unwrap();
        assert_eq!(text, &b"0\n2\norders 0 5\norders 10 7\n"[..]);
        assert_eq!(HighWatermarks::load(&disk, "node-1").unwrap(), offsets);
        assert_eq!(LogStartOffsets::load(&disk, "node-1").unwrap(), BTreeMap::new());
    }

    #[test]
    fn malformed_files_are_rejected() {
        for text in ["", "1\n0\n", "0\nx\n", "0\n2\na 0 1\n", "0\n1\na 0\n", "0\n1\na 0 1 2\n", "0\n1\na 0 x\n"] {
            let mut disk = Disk::default();
            disk.replace("n/log-start-offset-checkpoint", text.as_bytes()).unwrap();
            let result = LogStartOffsets::load(&disk, "n");
            assert!(matches!(result, Err(LogError::MalformedFile { .. })), "{text:?}");
        }
    }
}
