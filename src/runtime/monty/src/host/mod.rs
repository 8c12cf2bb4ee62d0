//! What a wasm instance or a child process needs in order to run programs for the engine.

mod allocator;

pub use allocator::{CountingAllocator, start_counting};

use crate::Session;
use ottla_interpreter::{Request, decode_project, encode_turn};

/// Answers the engine's requests. There may be only one in a process, because Monty's memory limit is process-wide.
#[derive(Default)]
pub struct Server {
    session: Option<Session>,
}

impl Server {
    /// The response to an encoded [`Request`].
    ///
    /// # Panics
    /// The request is malformed, or needs a program and there is none. The engine reports this as a crash of the program.
    pub fn respond(&mut self, request: &[u8]) -> Vec<u8> {
        match Request::decode(request).expect("the engine is of the same build") {
            Request::Start(launch) => {
                // The previous program must be freed before the next one measures its baseline.
                self.session = None;
                let (session, turn) = Session::start_in(launch, &decode_project(request).unwrap_or_default());
                self.session = Some(session);
                encode_turn(&turn)
            }
            Request::Load(dump) => {
                self.session = None;
                self.session = Some(Session::load(dump).expect("dumps come from the same build"));
                Vec::new()
            }
            Request::Resume(reply) => encode_turn(&self.session().resume(reply)),
            Request::Dump => self.session().dump(),
        }
    }

    fn session(&mut self) -> &mut Session {
        self.session.as_mut().expect("the engine starts or loads a program first")
    }
}
