//! Gives more room to what the open step is about: the Code view, or a command's output.

use super::{State, layout::Layout, terminal::OutputSize};

/// The rows of output that the terminals have room for during a diagnosis.
const DIAGNOSIS_ROWS: usize = 11;

impl State {
    /// The layout as it is displayed.
    pub fn shown_layout(&self) -> Layout {
        let has_view = self.shows_code() || self.console_moment().is_some() || self.shown_report().is_some();
        if self.is_concealed && self.is_challenge() && !has_view {
            return self.layout.for_output(DIAGNOSIS_ROWS);
        }
        self.featured_output().map_or_else(|| self.view_layout(), |output| self.layout.for_output(output.rows))
    }

    /// The layout for the open view, without the room that output gets temporarily.
    pub(super) fn view_layout(&self) -> Layout {
        if self.shows_code() { self.layout.for_code() } else { self.layout.clone() }
    }

    /// The size of the current terminal's last output, if the open step is about it. A program that is still running is
    /// followed in the diagram, and a view or panel that is open keeps its room.
    pub fn featured_output(&self) -> Option<OutputSize> {
        let terminal = self.terminals.all.get(self.terminals.current)?;
        let needs_cluster = self.shows_code()
            || self.console_moment().is_some()
            || self.inspected.is_some()
            || self.line.visit.is_some();
        let is_about_output = self.steps.steps.get(self.step())?.is_about_output(self.stand());
        (is_about_output && !needs_cluster && terminal.queue.running().is_none()).then(|| terminal.buffer.last_output())
    }

    /// Whether the current terminal takes most of the width for its last output. That costs the diagram nothing, so any step
    /// allows it, unless a program is running whose terminal the step may be about.
    pub fn widens_terminal(&self) -> bool {
        let may_widen = self.featured_output().is_some() || (self.lesson.is_some() && !self.terminals.is_busy());
        may_widen
            && self
                .terminals
                .all
                .get(self.terminals.current)
                .is_some_and(|terminal| terminal.buffer.last_output().is_wide)
    }
}
