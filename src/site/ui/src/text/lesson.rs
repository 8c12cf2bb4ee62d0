//! The text for the lesson pane: commands, predictions, goals and the sandbox's form. Terminal indexes count from 0.

use crate::messages::msg;

pub const PRODUCTION: &str = msg!(lesson_production);
/// The name of the region with feedback on mistakes.
pub const FEEDBACK: &str = msg!(lesson_feedback);
pub const NO_TEXT: &str = msg!(lesson_no_text);
pub const RELOAD: &str = msg!(lesson_load_again);
pub const COMMAND: &str = msg!(lesson_command);
pub const COPY: &str = msg!(lesson_copy);
pub const PREDICT: &str = msg!(lesson_predict);
pub const CORRECT: &str = msg!(lesson_right);
pub const WRONG: &str = msg!(lesson_wrong);
pub const CORRECT_ANSWER: &str = msg!(lesson_the_answer);
pub const YOUR_ANSWER: &str = msg!(lesson_your_answer);
pub const GOALS: &str = msg!(lesson_goals);
/// Screen-reader text before a completed goal.
pub const DONE: &str = msg!(lesson_done);
/// Screen-reader text before any other goal.
pub const OPEN: &str = msg!(lesson_open);
pub const HINTS: &str = msg!(lesson_hints);
pub const NO_GOALS_YET: &str = msg!(lesson_no_goals_yet);
pub const NEW_CLUSTER: &str = msg!(lesson_new_cluster);
pub const CREATE: &str = msg!(lesson_create);
pub const NEW_CLUSTER_ABOUT: &str = msg!(lesson_new_cluster_about);
pub const VERSION: &str = msg!(lesson_version);
/// The values and labels of the version menu, newest first.
pub const VERSIONS: [(&str, &str); 3] =
    [("", "4.3"), ("3.9", msg!(lesson_version_three)), ("2.8", msg!(lesson_version_two))];
pub const BROKERS: &str = msg!(lesson_brokers);
pub const CONTROLLERS: &str = msg!(lesson_controllers);
pub const SEED: &str = msg!(lesson_seed);

/// The accessible name of a command's Run button.
pub fn run(command: &str, terminal: u32) -> String {
    msg!(lesson_run_command, number = terminal + 1, command)
}

/// The button for the next hint, after `given` hints.
pub fn hint(given: usize) -> &'static str {
    match given {
        0 => msg!(lesson_hint_first),
        1 => msg!(lesson_hint_syntax),
        _ => msg!(lesson_hint_command),
    }
}

/// Announces newly completed goals to screen readers.
pub fn goals_completed(goals: &str) -> String {
    msg!(lesson_goals_completed, goals)
}
