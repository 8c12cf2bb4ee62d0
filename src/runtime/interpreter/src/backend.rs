//! The host program's side: how interpreter instances are created, and how they fail.

use crate::{Next, Stream, Turn};
use std::{cell::Cell, sync::OnceLock};
use thiserror::Error;

/// Creates interpreter instances.
pub trait Backend: Sync {
    /// Creates an instance with no program.
    ///
    /// # Errors
    /// The instance cannot be created.
    fn spawn(&self) -> Result<Box<dyn Instance>, Failure>;

    /// Whether [`Backend::spawn`] works without a download.
    fn is_ready(&self) -> bool {
        true
    }
}

/// An isolated interpreter that runs one program at a time.
pub trait Instance {
    /// Sends an encoded [`Request`](crate::Request) and waits for the response.
    ///
    /// # Errors
    /// The instance has ended. It is not used again.
    fn exchange(&mut self, request: &[u8]) -> Result<Vec<u8>, Failure>;

    /// Whether it is worth pooling after its program. An instance whose memory has grown is not.
    fn is_reusable(&self) -> bool {
        true
    }
}

/// Why the host ended a program. The text goes to the program's stderr, and is the same in every host.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Failure {
    /// A built-in function or an operator did not return within the host's limit.
    #[error("The program was stopped because it computed for too long. Look for a huge range, list or integer.")]
    TooSlow,
    /// The interpreter trapped or aborted.
    #[error("The program was stopped because it ran out of memory or stack. Look for huge or deeply nested data.")]
    Crashed,
    /// The host could not create an instance.
    #[error("Python could not be started: {0}")]
    NotStarted(String),
    /// The host program registered no backend.
    #[error(
        "This build of Ottla has no Python. Build it with the cargo feature `python`: cargo install --locked --path src/native"
    )]
    NoBackend,
}

impl Failure {
    /// The last turn of the program.
    pub(crate) fn turn(&self) -> Turn {
        Turn { output: vec![(Stream::Stderr, format!("[ottla] {self}\n"))], next: Next::Exit { code: 1, line: None } }
    }
}

static BACKEND: OnceLock<&'static dyn Backend> = OnceLock::new();

thread_local! {
    static IS_ANNOUNCED: Cell<bool> = const { Cell::new(false) };
}

/// Sets the backend for all threads. Only the first call has an effect.
pub fn register(backend: &'static dyn Backend) {
    BACKEND.get_or_init(|| backend);
}

pub(crate) fn spawn() -> Result<Box<dyn Instance>, Failure> {
    BACKEND.get().ok_or(Failure::NoBackend)?.spawn()
}

/// Tells the host that a program will start in a later event, so that it can hold virtual time while it downloads the interpreter.
/// It has no effect on the run.
pub fn announce() {
    IS_ANNOUNCED.set(true);
}

/// Whether a program has been announced on this thread and the backend is not ready for it.
pub fn is_announced() -> bool {
    IS_ANNOUNCED.get() && BACKEND.get().is_some_and(|backend| !backend.is_ready())
}

/// Undoes [`announce`], when the program was killed before it started.
pub fn withdraw_announcement() {
    IS_ANNOUNCED.set(false);
}
