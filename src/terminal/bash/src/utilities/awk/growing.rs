//! Strings that grow at the end, such as `s` in `s = s $0`. Neither copying nor appending depends on their length.

use std::{
    cell::{Ref, RefCell},
    fmt,
    rc::Rc,
};

/// A prefix of a shared buffer. The buffer only grows, so an append never changes another copy.
#[derive(Clone, Default)]
pub(super) struct GrowingText {
    buffer: Rc<RefCell<String>>,
    bytes: usize,
    chars: usize,
}

impl GrowingText {
    pub(super) fn text(&self) -> Ref<'_, str> {
        Ref::map(self.buffer.borrow(), |buffer| &buffer[..self.bytes])
    }

    /// The length in characters.
    pub(super) fn length(&self) -> usize {
        self.chars
    }

    /// Appends text. If another copy has already appended to the buffer, this one moves to its own.
    pub(super) fn push_str(&mut self, text: &str) {
        if !self.ends_buffer() {
            let own = self.text().to_owned();
            self.buffer = Rc::new(RefCell::new(own));
        }
        self.buffer.borrow_mut().push_str(text);
        self.bytes += text.len();
        self.chars += text.chars().count();
    }

    /// Whether an append needs no copy.
    pub(super) fn ends_buffer(&self) -> bool {
        self.buffer.borrow().len() == self.bytes
    }
}

impl PartialEq for GrowingText {
    fn eq(&self, other: &GrowingText) -> bool {
        *self.text() == *other.text()
    }
}

/// Omits what other copies have appended.
impl fmt::Debug for GrowingText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text().fmt(f)
    }
}
