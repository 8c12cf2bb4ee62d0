//! The text for notices below the top bar, and their buttons.

use crate::messages::msg;

/// A crash message is cut off after this many characters.
const MAX_ERROR_CHARS: usize = 200;

pub const DISMISS: &str = msg!(notice_dismiss);
pub const TAKE_OVER: &str = msg!(notice_take_over);
pub const SAVE_CRASH: &str = msg!(notice_save_crash);
pub const STORAGE_FULL: &str = msg!(notice_storage_full);
pub const NOT_IMPORTED: &str = msg!(notice_not_imported);
pub const RECORDED_RUN: &str = msg!(notice_recorded_run);
/// The replay of a recording diverged from the original.
pub const REPLAY_DIVERGED: &str = msg!(notice_replay_diverged);
pub const BACK: &str = msg!(notice_back);
/// Warns that Safari deletes a site's storage after seven days without a visit.
pub const STORAGE_EXPIRES: &str = msg!(notice_storage_expires);
pub const RELOAD: &str = msg!(notice_reload);
/// Says that an input after a rewind has started a new run.
pub const BRANCHED: &str = msg!(notice_second_run);
pub const BACK_TO_ORIGINAL: &str = msg!(notice_first_run);
pub const SAVED_LABS: &str = msg!(notice_show_saved_labs);

pub fn memory_only(reason: &str) -> String {
    msg!(notice_memory_only, reason = clause(reason))
}

pub fn other_version(version: &str) -> String {
    msg!(notice_other_version, version)
}

pub fn damaged_run(reason: &str) -> String {
    msg!(notice_damaged_run, reason = clause(reason))
}

pub fn damaged_link(reason: &str) -> String {
    msg!(notice_damaged_link, reason = clause(reason))
}

pub fn not_exported(reason: &str) -> String {
    msg!(notice_not_exported, reason = clause(reason))
}

pub fn damaged_lab(reason: &str) -> String {
    msg!(notice_damaged_lab, reason = clause(reason))
}

pub fn damaged_file(reason: &str) -> String {
    msg!(notice_damaged_file, reason = clause(reason))
}

/// The engine crashed and was restarted.
pub fn crashed(error: &str) -> String {
    msg!(notice_crashed, error = one_line(error))
}

/// The URL names a lesson that does not exist.
pub fn unknown_lesson(id: &str) -> String {
    msg!(notice_no_lesson, id)
}

/// An error message on one line, truncated if it is long.
pub fn one_line(error: &str) -> String {
    let line = error.split_whitespace().collect::<Vec<_>>().join(" ");
    let cut: String = line.chars().take(MAX_ERROR_CHARS).collect();
    if cut.len() < line.len() { format!("{cut}\u{2026}") } else { cut }
}

fn clause(reason: &str) -> &str {
    reason.trim_end_matches('.')
}

#[cfg(test)]
mod tests {
    use super::crashed;

    #[test]
    fn a_crash_message_is_one_short_line() {
        assert!(crashed("one\ntwo").ends_with("one two"));
        assert!(crashed(&"é".repeat(300)).ends_with('…'));
    }
}
