//! A disk's share of a budget that several disks use.
//!
//! The world recomputes the share before it runs out, so that data stored on several disks counts only once.

/// The threshold below which an allowance is recomputed.
pub(crate) const LOW_BYTES: u64 = 1 << 20;

/// The space that one disk may still use.
#[derive(Clone, Debug)]
pub(crate) struct Allowance {
    /// Bytes available to any file.
    pub(crate) left: u64,
    /// Additional bytes available only to essential files.
    pub(crate) reserve: u64,
    /// Whether the file at a path is essential.
    pub(crate) is_essential: fn(&str) -> bool,
    /// Whether a program was started after the budget ran out. It may use part of the reserve in order to free space.
    pub(crate) is_granted: bool,
}

impl Allowance {
    /// Deducts `bytes` from the allowance. Returns false, and deducts nothing, if the allowance is too small.
    pub(super) fn take(&mut self, path: &str, bytes: u64) -> bool {
        let reserve = if (self.is_essential)(path) { self.reserve } else { 0 };
        if bytes > self.left + reserve {
            return false;
        }
        let from_reserve = bytes.saturating_sub(self.left);
        self.left -= bytes - from_reserve;
        self.reserve -= from_reserve;
        true
    }
}
