//! Events that processes report to observers. A note is a typed fact or plain text, and is opaque to the world.

use std::{
    any::Any,
    fmt::{Debug, Display, Formatter, Result},
    sync::Arc,
};

/// The payload of a note: any type that can be displayed.
pub trait NoteData: Any + Debug + Display + Send + Sync {}

impl<T: Any + Debug + Display + Send + Sync> NoteData for T {}

/// An event reported by a process.
#[derive(Clone)]
pub struct Note(Arc<dyn NoteData>);

impl Note {
    /// Wraps a value in a note.
    pub fn new(data: impl NoteData) -> Note {
        Note(Arc::new(data))
    }

    /// Returns the payload if it has type `T`.
    pub fn fact<T: Any>(&self) -> Option<&T> {
        let data: &dyn Any = &*self.0;
        data.downcast_ref()
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        Display::fmt(&*self.0, f)
    }
}

impl Debug for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        Debug::fmt(&*self.0, f)
    }
}

/// Notes are equal if their `Display` text is equal.
impl PartialEq for Note {
    fn eq(&self, other: &Note) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.to_string() == other.to_string()
    }
}

impl Eq for Note {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_downcasts_and_displays_its_payload() {
        let (fact, text) = (Note::new(7_u8), Note::new("7"));
        assert_eq!((fact.fact::<u8>(), fact.fact::<&str>(), fact.to_string()), (Some(&7), None, "7".to_owned()));
        assert_eq!((text.fact::<u8>(), &text), (None, &fact));
    }
}
