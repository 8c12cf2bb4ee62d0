//! The text for terminals and the clipboard. Terminal indexes count from 0 and are shown from 1.

use crate::messages::msg;

pub const CHOOSE: &str = msg!(terminal_choose);
pub const OPEN: &str = msg!(terminal_open);
pub const CTRL_C: &str = "Ctrl-C";
pub const CTRL_D: &str = "Ctrl-D";
pub const CLEAR: &str = msg!(terminal_clear);
pub const STDERR: &str = msg!(terminal_stderr);
/// Screen-reader text before a line of standard error.
pub const STDERR_SPOKEN: &str = msg!(terminal_stderr_spoken);
pub const INPUT_HINT: &str = msg!(terminal_input_hint);
/// Follows a line that has not run yet.
pub const QUEUED: &str = msg!(terminal_queued);
pub const WAITS_FOR_LAB: &str = msg!(terminal_waits_for_lab);
pub const WAITS_FOR_ENGINE: &str = msg!(terminal_waits_for_engine);
/// The name of the prompt that appears when a command is sent to a busy terminal.
pub const BUSY: &str = msg!(terminal_busy);
pub const RUNNING: &str = msg!(terminal_runs_here);
pub const WAITS_FOR_EXIT: &str = msg!(terminal_waits_for_end);
pub const INTERRUPT: &str = msg!(terminal_end_it);
pub const DO_NOT_RUN: &str = msg!(terminal_do_not_run);
/// The name of the completion buttons on a touch screen.
pub const SUGGESTIONS: &str = msg!(terminal_suggestions);
pub const ENTER: &str = msg!(terminal_enter);

pub fn run_in(index: usize) -> String {
    msg!(terminal_run_in, number = index + 1)
}

/// Printed for a queued line whose lab was replaced.
pub fn not_run(line: &str) -> String {
    msg!(terminal_not_run, line) + "\n"
}

pub fn name(index: usize) -> String {
    msg!(terminal_name, number = index + 1)
}

pub fn input(index: usize) -> String {
    msg!(terminal_input, number = index + 1)
}

pub fn output(index: usize) -> String {
    msg!(terminal_output, number = index + 1)
}

/// The result of copying to the clipboard.
pub mod copy {
    use crate::messages::msg;

    pub const COPIED: &str = msg!(terminal_copied);
    pub const FAILED: &str = msg!(terminal_copy_failed);
}
