//! The text for the Settings dialog.

use crate::messages::msg;

pub const THEME: &str = msg!(settings_theme);
pub const SYSTEM: &str = msg!(settings_system);
pub const LIGHT: &str = msg!(settings_light);
pub const DARK: &str = msg!(settings_dark);
pub const KEYBOARD: &str = msg!(settings_keyboard);
pub const SHORTCUTS: &str = msg!(settings_keys);
pub const PROGRESS: &str = msg!(settings_progress);
pub const PROGRESS_ABOUT: &str = msg!(settings_progress_about);
pub const EXPORT: &str = msg!(settings_export);
pub const IMPORT: &str = msg!(settings_import);
pub const LAB: &str = msg!(settings_lab);
pub const LAB_ABOUT: &str = msg!(settings_lab_about);
pub const DOWNLOAD: &str = msg!(settings_download);
pub const PLAY_RUN: &str = msg!(settings_play_run);
pub const REAL_KAFKA: &str = msg!(settings_real);
pub const REAL_KAFKA_ABOUT: &str = msg!(settings_real_about);
pub const EXPORT_LAB: &str = msg!(settings_export_lab);
pub const RESET: &str = msg!(settings_reset);
pub const RESET_CONFIRM: &str = msg!(settings_reset_confirm);
