//! Deprecated aliases for public items that were renamed.

/// The former name of [`NoteData`](crate::NoteData).
#[deprecated(note = "renamed to `NoteData`")]
pub use crate::NoteData as Noted;

/// The former name of [`ProcessDigest`](crate::ProcessDigest).
#[deprecated(note = "renamed to `ProcessDigest`")]
pub use crate::ProcessDigest as Stated;

impl crate::Extent {
    /// The former name of [`Extent::intern`](crate::Extent::intern()).
    #[deprecated(note = "renamed to `Extent::intern`")]
    pub fn of(data: impl Into<bytes::Bytes>) -> crate::Extent {
        Self::intern(data)
    }
}
