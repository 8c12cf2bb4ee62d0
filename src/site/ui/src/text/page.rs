//! Labels of the top bar, the panes and the playback controls.

use crate::{
    messages::msg,
    state::{layout::Pane, progress::CompletionStatus},
};

pub const NAME: &str = "Ottla";
pub const SKIP: &str = msg!(page_skip);
pub const CLOSE: &str = msg!(page_close);
pub const SETTINGS: &str = msg!(page_settings);
pub const HELP: &str = msg!(page_help);
pub const LESSONS: &str = msg!(page_lessons);
/// Screen-reader text before the number of completed lessons.
pub const LESSONS_DONE: &str = msg!(page_lessons_done);
pub const SANDBOX: &str = msg!(page_sandbox);
pub const SANDBOX_ABOUT: &str = msg!(page_sandbox_about);
pub const PRACTICE: &str = msg!(page_practice);
pub const PANES: &str = msg!(page_panes);
/// The name of the group of playback controls.
pub const PLAYBACK: &str = msg!(page_playback);
pub const PLAY: &str = msg!(page_play);
pub const PAUSE: &str = msg!(page_pause);
pub const STEP: &str = msg!(page_step);
pub const NEXT: &str = msg!(page_next);
pub const SPEED: &str = msg!(page_speed);
pub const PAUSED: &str = msg!(page_paused);
pub const TIMELINE: &str = msg!(page_timeline);
pub const CLUSTER_TIME: &str = msg!(page_cluster_time);
pub const EVENTS: &str = msg!(page_events);
pub const NO_EVENTS: &str = msg!(page_no_events);
/// Marks the events at which “Skip to next event” stops.
pub const INTERESTING_MARK: &str = "\u{25c6} ";
pub const RESIZE_LESSON: &str = msg!(page_resize_lesson);
pub const RESIZE_TERMINALS: &str = msg!(page_resize_terminals);

/// The title of the browser tab.
pub fn page_title(lesson: &str) -> String {
    msg!(page_title, lesson)
}

pub fn pane(pane: Pane) -> &'static str {
    match pane {
        Pane::Lesson => msg!(page_pane_lesson),
        Pane::Cluster => msg!(page_pane_cluster),
        Pane::Terminals => msg!(page_pane_terminals),
    }
}

/// The button that maximizes a pane.
pub fn maximize(pane: Pane) -> &'static str {
    match pane {
        Pane::Lesson => msg!(page_maximize_lesson),
        Pane::Cluster => msg!(page_maximize_cluster),
        Pane::Terminals => msg!(page_maximize_terminals),
    }
}

/// The button that restores a maximized pane.
pub fn restore(_: Pane) -> &'static str {
    msg!(page_show_all_panes)
}

/// Progress as a fraction, such as `3/9`.
pub fn fraction(done: usize, total: usize) -> String {
    msg!(page_fraction, done, total)
}

pub fn minutes(minutes: u32) -> String {
    msg!(page_minutes, minutes)
}

/// Screen-reader text after a lesson's title.
pub fn completion_status(status: CompletionStatus) -> &'static str {
    match status {
        CompletionStatus::New => "",
        CompletionStatus::Started => msg!(page_lesson_started),
        CompletionStatus::Done => msg!(page_lesson_completed),
    }
}

/// A playback speed, given in thousandths of real time.
pub fn speed(thousandths: u32) -> String {
    let (whole, fraction) = (thousandths / 1_000, format!("{:03}", thousandths % 1_000));
    match fraction.trim_end_matches('0') {
        "" => msg!(page_speed_whole, whole),
        fraction => msg!(page_speed_decimal, whole, fraction),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_have_no_trailing_zeros() {
        let table = [(100, "0.1×"), (250, "0.25×"), (1_000, "1×"), (1_000_000, "1000×"), (0, "0×")];
        for (thousandths, text) in table {
            assert_eq!(speed(thousandths), text);
        }
    }
}
