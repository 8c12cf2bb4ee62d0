//! Deprecated items, for code that was written against earlier releases.

/// The former name of [`NoteData`](crate::NoteData).
#[deprecated(note = "renamed to `NoteData`")]
pub use crate::NoteData as Noted;

/// A marker that every type implements.
#[deprecated(note = "the state hash does not read processes")]
pub trait ProcessDigest {}

#[allow(deprecated)]
impl<T: ?Sized> ProcessDigest for T {}

/// The former name of [`ProcessDigest`](crate::ProcessDigest).
#[allow(deprecated)]
pub use crate::ProcessDigest as Stated;

impl crate::Extent {
    /// The former name of [`Extent::intern`](crate::Extent::intern()).
    #[deprecated(note = "renamed to `Extent::intern`")]
    pub fn of(data: impl Into<bytes::Bytes>) -> crate::Extent {
        Self::intern(data)
    }
}
