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

impl<'a> crate::Context<'a> {
    /// The former name of [`Context::capture_outputs`](crate::Context::capture_outputs()).
    #[deprecated(note = "renamed to `Context::capture_outputs`")]
    pub fn apart(&mut self, part: impl FnOnce(&mut crate::Context<'_>)) -> Vec<crate::Output> {
        self.capture_outputs(part)
    }
}

impl crate::JournalHeader {
    /// The former name of [`JournalHeader::line_error`](crate::JournalHeader::line_error()).
    #[deprecated(note = "renamed to `JournalHeader::line_error`")]
    pub fn blame(&self, line: usize, error: &serde_json::Error) -> crate::JournalError {
        self.line_error(line, error)
    }
}

impl crate::World {
    /// The former name of [`World::grant_reserve_space`](crate::World::grant_reserve_space()).
    #[deprecated(note = "renamed to `World::grant_reserve_space`")]
    pub fn grant_room(&mut self, host: crate::HostId) {
        self.grant_reserve_space(host)
    }

    /// The former name of [`World::take_host_requests`](crate::World::take_host_requests()).
    #[deprecated(note = "renamed to `World::take_host_requests`")]
    pub fn take_questions(&mut self) -> Vec<(crate::Pid, Vec<String>)> {
        self.take_host_requests()
    }

    /// The former name of [`World::replace_program`](crate::World::replace_program()).
    #[deprecated(note = "renamed to `World::replace_program`")]
    pub fn go_on_as(&mut self, pid: crate::Pid, process: Box<dyn crate::Process>, command: String, delay_us: u64) {
        self.replace_program(pid, process, command, delay_us)
    }
}
