//! Reads labs in format 1, which stored whole 64 KiB extents under the lab's name, the files' lengths, and unversioned
//! metadata.
//!
//! This module only reads. Such a lab is left unchanged until it has been written completely in the current format.

use ottla_lab::DiskContents;
use ottla_world::Content;

use super::{
    record::{Meta, Unreadable},
    stored_lab::StoredLab,
};

/// The size of an extent in format 1, in bytes.
const EXTENT_BYTES: u64 = 65_536;

/// The key of a lab's metadata.
pub fn meta_key(lab: &str) -> String {
    format!("{META}{lab}")
}

/// The prefix of the metadata keys.
pub const META: &str = "lab:";

/// A stored file of a simulated disk.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Format1File {
    /// The host's name.
    pub host: String,
    /// The file's path.
    pub path: String,
    /// Its length in bytes.
    pub len: u64,
    /// Its extents by their index.
    pub extents: Vec<(u64, Vec<u8>)>,
}

impl Format1File {
    /// Assembles the file. Missing parts become zeros, which fail the checksum, so a broker truncates its log there as
    /// after a power cut.
    fn content(&self) -> Content {
        let mut content = Content::default();
        let stored_end =
            self.extents.iter().map(|(index, _)| index.saturating_add(1).saturating_mul(EXTENT_BYTES)).max();
        // A corrupt length must not allocate beyond the last stored extent.
        let len = self.len.min(stored_end.unwrap_or(0));
        for (index, bytes) in &self.extents {
            let start = index.saturating_mul(EXTENT_BYTES).min(len);
            fill(&mut content, start);
            content.truncate(start);
            content.append(&bytes[..bytes.len().min((len - start) as usize)]);
        }
        fill(&mut content, len);
        content
    }
}

fn fill(content: &mut Content, len: u64) {
    while content.len() < len {
        content.append(&vec![0; (len - content.len()).min(EXTENT_BYTES) as usize]);
    }
}

/// Builds a lab from its stored metadata and files.
///
/// # Errors
/// Fails if the metadata is unreadable or invalid.
pub fn read(meta: &str, files: &[Format1File]) -> Result<StoredLab, Unreadable> {
    let meta: Meta = serde_json::from_str(meta).map_err(|e| Unreadable::Record(e.to_string()))?;
    meta.config.check().map_err(|e| Unreadable::Cluster(e.to_string()))?;
    Ok(StoredLab { meta, disks: contents(files) })
}

/// Groups the files into disks.
pub fn contents(files: &[Format1File]) -> DiskContents {
    let mut disks = DiskContents::new();
    for file in files {
        let host = disks.entry(file.host.clone()).or_default();
        host.insert(file.path.as_str().into(), file.content());
    }
    disks
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(len: u64, extents: &[(u64, Vec<u8>)]) -> Vec<u8> {
        let file = Format1File { host: "h".into(), path: "p".into(), len, extents: extents.to_vec() };
        file.content().read(0, u64::MAX).to_vec()
    }

    #[test]
    fn a_file_has_its_length_and_its_extents() {
        let full = vec![1; EXTENT_BYTES as usize];
        assert!(file(0, &[]).is_empty());
        assert_eq!(file(2, &[(0, vec![7, 8])]), [7, 8]);
        assert_eq!(file(1, &[(0, vec![7, 8])]), [7]);
        let two = file(EXTENT_BYTES + 1, &[(0, full.clone()), (1, vec![9])]);
        assert_eq!((two.len() as u64, two.last()), (EXTENT_BYTES + 1, Some(&9)));
        let hole = file(EXTENT_BYTES + 2, &[(1, vec![9])]);
        assert_eq!((hole[0], hole[EXTENT_BYTES as usize], hole.last()), (0, 9, Some(&0)));
        assert_eq!(file(u64::MAX, &[(0, vec![7])]).len() as u64, EXTENT_BYTES);
    }
}
