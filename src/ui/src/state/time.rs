//! Time and what a person does in it. Serves `apply`; invariant: where somebody waits for an answer and no time passes, the terminal says so.

use super::{Clock, State, action::Action};
use crate::protocol::{ClockRequest, Request};
use ottla_view::LabInput;

impl State {
    /// A person lets time run, whatever holds it, or pauses it; what the engine is to be told.
    pub(super) fn play(&mut self, playing: bool) -> Request {
        self.time(Clock { playing, waits: None, ..self.clock });
        if playing { ClockRequest::Play.into() } else { ClockRequest::Pause.into() }
    }

    /// A person sets the speed; what the engine is to be told.
    pub(super) fn run_at(&mut self, speed: u32) -> Request {
        self.clock.speed = speed;
        self.watch_no_more();
        ClockRequest::Speed(speed).into()
    }

    /// Time runs or stands.
    pub(super) fn time(&mut self, clock: Clock) {
        // The speed that a person reads is the one that time goes back to.
        let watches = self.watches() && clock.runs();
        self.clock = Clock { speed: if self.watches() { self.clock.speed } else { clock.speed }, watches, ..clock };
        self.terminals.time_runs(clock.runs());
    }

    /// Notes what a person does to the lab, and in which terminal.
    pub(super) fn touch(&mut self, action: &Action) {
        let terminal = match action {
            Action::Line { terminal, .. }
            | Action::Paste { terminal, .. }
            | Action::Typed { terminal }
            | Action::Interrupt(terminal)
            | Action::EndOfInput(terminal) => Some(*terminal),
            Action::Lab(LabInput::Suspend { terminal }) => usize::try_from(*terminal).ok(),
            Action::Lab(_) | Action::Edited { .. } => None,
            _ => return,
        };
        self.touched = true;
        if let Some(terminal) = terminal {
            self.terminals.used(terminal, self.clock.playing);
        }
    }
}
