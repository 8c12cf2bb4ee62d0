//! What a process says happened. Serves whoever watches a run; invariant: the world hands it on and knows nothing of it: a note is any
//! fact that can say itself, or just a text.

use std::{
    any::Any,
    fmt::{Debug, Display, Formatter, Result},
    sync::Arc,
};

/// What can be noted: data of any type that has a sentence.
pub trait NoteData: Any + Debug + Display + Send + Sync {}

impl<T: Any + Debug + Display + Send + Sync> NoteData for T {}

/// Something that a process noted.
#[derive(Clone)]
pub struct Note(Arc<dyn NoteData>);

impl Note {
    /// A note of this.
    pub fn new(what: impl NoteData) -> Note {
        Note(Arc::new(what))
    }

    /// What was noted, if it is of this type.
    pub fn fact<T: Any>(&self) -> Option<&T> {
        let what: &dyn Any = &*self.0;
        what.downcast_ref()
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

/// Two notes are the same if they say the same.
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
    fn a_fact_is_there_and_says_itself() {
        let (fact, text) = (Note::new(7_u8), Note::new("7"));
        assert_eq!((fact.fact::<u8>(), fact.fact::<&str>(), fact.to_string()), (Some(&7), None, "7".to_owned()));
        assert_eq!((text.fact::<u8>(), &text), (None, &fact));
    }
}
