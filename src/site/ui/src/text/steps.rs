//! Labels of a lesson's steps and tasks. Terminals are counted from 0 here and from 1 on screen.

use crate::messages::msg;

pub const TYPE: &str = msg!(task_type);
pub const MISSED: &str = msg!(steps_missed);
pub const SKIP: &str = msg!(steps_skip);
pub const PROGRAM_ENDED: &str = msg!(task_program_ended);
pub const FINISH: &str = msg!(steps_finish);

pub fn next(step: &str) -> String {
    msg!(steps_next, step)
}

pub fn type_line(line: &str, terminal: u32) -> String {
    msg!(task_type_label, terminal = terminal + 1, line)
}
