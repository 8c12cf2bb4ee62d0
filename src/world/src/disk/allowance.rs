//! What a disk may still take of the room that several share. Serves the disk; invariant: it is worked out anew by the world
//! before it runs out, so that bytes which stand on several disks count once.

/// Below so many bytes it is time to look how much room there really is.
pub(crate) const LOW_BYTES: u64 = 1 << 20;

/// Room for one disk.
#[derive(Clone, Debug)]
pub(crate) struct Allowance {
    /// Bytes for everything.
    pub(crate) left: u64,
    /// Bytes for files that a system can't do without.
    pub(crate) reserve: u64,
    /// Whether a file is one of those.
    pub(crate) is_vital: fn(&str) -> bool,
    /// A program was started since the room ran out: it may use some of the reserve, to make room.
    pub(crate) is_granted: bool,
}

impl Allowance {
    /// Takes the bytes, if there is room for them.
    pub(super) fn take(&mut self, path: &str, bytes: u64) -> bool {
        let reserve = if (self.is_vital)(path) { self.reserve } else { 0 };
        if bytes > self.left + reserve {
            return false;
        }
        let of_reserve = bytes.saturating_sub(self.left);
        self.left -= bytes - of_reserve;
        self.reserve -= of_reserve;
        true
    }
}
