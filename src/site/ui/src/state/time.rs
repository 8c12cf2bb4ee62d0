//! Playback state. A terminal that is waiting for a response while time is paused shows a hint.

use super::{Clock, State, action::Action};
use crate::protocol::{ClockRequest, WorkerRequest};
use ottla_view::LabInput;

impl State {
    /// Plays or pauses, overriding any automatic pause. Returns the message for the engine.
    pub(super) fn play(&mut self, playing: bool) -> WorkerRequest {
        self.time(Clock { playing, waits: None, ..self.clock });
        if playing { ClockRequest::Play.into() } else { ClockRequest::Pause.into() }
    }

    /// Sets the playback speed. Returns the message for the engine.
    pub(super) fn run_at(&mut self, speed: u32) -> WorkerRequest {
        self.clock.speed = speed;
        self.cancel_slowdown();
        ClockRequest::Speed(speed).into()
    }

    /// Updates the playback state.
    pub(super) fn time(&mut self, clock: Clock) {
        // During a slowdown, keep displaying the speed that time will return to.
        let watches = self.watches() && clock.runs();
        self.clock = Clock { speed: if self.watches() { self.clock.speed } else { clock.speed }, watches, ..clock };
        self.terminals.time_runs(clock.runs());
    }

    /// Records that the user changed the lab, and in which terminal.
    pub(super) fn touch(&mut self, action: &Action) {
        let terminal = match action {
            Action::Line { terminal, .. }
            | Action::Paste { terminal, .. }
            | Action::Typed { terminal }
            | Action::Interrupt(terminal)
            | Action::EndOfInput(terminal) => Some(*terminal),
            Action::Lab(LabInput::Suspend { terminal }) => usize::try_from(*terminal).ok(),
            Action::Lab(_) => None,
            _ => return,
        };
        self.touched = true;
        if let Some(terminal) = terminal {
            self.terminals.used(terminal, self.clock.playing);
        }
    }
}
