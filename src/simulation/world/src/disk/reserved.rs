//! Space that is allocated to files but never written, as by `fallocate`. It takes no memory, is not stored, and cannot be read.

use super::{Disk, DiskError};

impl Disk {
    /// The size of a disk. It is enforced only while space is [reserved](Disk::allocate).
    pub const NOMINAL_BYTES: u64 = 4 << 30;

    /// Reserves space so that a file occupies `len` bytes, creating the file if necessary.
    ///
    /// # Errors
    /// Fails if the disk is failing or too small. In the second case the file keeps all remaining space, as on ext4.
    pub fn allocate(&mut self, path: &str, len: u64) -> Result<(), DiskError> {
        self.append(path, &[])?;
        let wanted = len.saturating_sub(self.allocated_len(path).unwrap_or(0));
        let granted = wanted.min(self.nominal_free_bytes());
        self.change(path, |file| file.reserved_bytes += granted);
        self.flush(path)?;
        if granted < wanted { Err(DiskError::Full(path.to_owned())) } else { Ok(()) }
    }

    /// The space that a file occupies: its length and the space that is reserved for it.
    pub fn allocated_len(&self, path: &str) -> Option<u64> {
        self.files.get(path).map(|file| file.data.len() + file.reserved_bytes)
    }

    /// The space that is reserved for all files, in addition to [`Disk::used_bytes`].
    pub fn reserved_bytes(&self) -> u64 {
        self.reserved_bytes
    }

    fn nominal_free_bytes(&self) -> u64 {
        Disk::NOMINAL_BYTES.saturating_sub(self.used_bytes + self.reserved_bytes)
    }

    /// The free space, if the disk has a capacity or reserved space.
    pub(super) fn limited_free_bytes(&self) -> Option<u64> {
        let beside_reserved = (self.reserved_bytes > 0).then(|| self.nominal_free_bytes());
        self.capacity_bytes.map(|limit| limit.saturating_sub(self.used_bytes)).into_iter().chain(beside_reserved).min()
    }
}
