//! Labels of a lesson's steps and tasks. Terminals are counted from 0 here and from 1 on screen.

use crate::messages::msg;
use ottla_view::Mistake;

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

/// What went wrong in an attempt, and what to do next.
pub fn mistake(mistake: &Mistake) -> String {
    let plain = match mistake {
        Mistake::Failed { status, error, .. } => {
            return match error {
                Some(error) => msg!(mistake_refused, error),
                None => msg!(mistake_failed, status),
            };
        }
        Mistake::Unreachable(address) => return msg!(mistake_unreachable, address),
        Mistake::TerminalBusy(_) => return msg!(mistake_terminal_busy).to_owned(),
        Mistake::MissingArgument(argument) => return msg!(mistake_missing_argument, argument),
        Mistake::WrongArgument(argument) => return msg!(mistake_wrong_argument, argument),
        Mistake::ExtraArgument(argument) => return msg!(mistake_extra_argument, argument),
        Mistake::NameInUse(name) => return msg!(mistake_name_in_use, name),
        Mistake::WrongKey(key) => return msg!(mistake_wrong_key, key),
        Mistake::Differs(text) => text,
        Mistake::InputNotSent => msg!(mistake_input_not_sent),
        Mistake::Interrupted => msg!(mistake_interrupted),
        Mistake::Succeeded => msg!(mistake_succeeded),
        Mistake::NothingProduced => msg!(mistake_nothing_produced),
        Mistake::Incomplete => msg!(mistake_incomplete),
        Mistake::WrongRecord => msg!(mistake_wrong_record),
        Mistake::WrongFault => msg!(mistake_wrong_fault),
        Mistake::WrongSignal => msg!(mistake_wrong_signal),
        Mistake::ProcessGone => msg!(mistake_process_gone),
    };
    plain.to_owned()
}
