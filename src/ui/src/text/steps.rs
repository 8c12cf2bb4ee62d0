//! Labels of a lesson's steps and tasks. Terminals are counted from 0 here and from 1 on screen.

use crate::messages::msg;

pub const ALL: &str = msg!(steps_show_all);
pub const ONE: &str = msg!(steps_show_current);
pub const STEPS: &str = msg!(steps_list);
pub const DONE: &str = msg!(steps_spoken_done);
pub const OPEN: &str = msg!(steps_spoken_current);
pub const LATER: &str = msg!(steps_spoken_upcoming);
pub const DID: &str = msg!(task_done);
pub const AGAIN: &str = msg!(task_run_again);
pub const TYPE: &str = msg!(task_type);
pub const SHOW: &str = msg!(task_show_command);
pub const GAP: &str = msg!(task_blank);
pub const MISSED: &str = msg!(steps_missed);
pub const TRY_AGAIN: &str = msg!(steps_restart);
pub const TRY_AGAIN_QUIET: &str = msg!(steps_restart);
pub const LEAVE: &str = msg!(steps_skip);
pub const ENDED: &str = msg!(task_program_ended);
pub const FINISH: &str = msg!(steps_finish);

pub fn next(step: &str) -> String {
    msg!(steps_next, step)
}

pub fn in_terminal(terminal: u32) -> String {
    msg!(task_in_terminal, terminal = terminal + 1)
}

pub fn type_line(line: &str, terminal: u32) -> String {
    msg!(task_type_label, terminal = terminal + 1, line)
}
