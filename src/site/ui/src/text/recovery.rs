//! The text for the pane that replaces the cluster after the engine has crashed repeatedly.

use crate::messages::msg;

pub const TITLE: &str = msg!(safe_title);
pub const ABOUT: &str = msg!(safe_about);
pub const RESTART: &str = msg!(safe_restart);
pub const SAVE: &str = super::notice::SAVE_CRASH;

pub fn crash_message(error: &str) -> String {
    msg!(safe_error, error = super::notice::one_line(error))
}
