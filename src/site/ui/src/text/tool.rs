//! Headings of a tool's reference page.

use crate::messages::msg;

pub const SYNOPSIS: &str = msg!(tool_synopsis);
pub const EXAMPLES: &str = msg!(tool_examples);
pub const OPTIONS: &str = msg!(tool_options);
pub const SEE_ALSO: &str = msg!(tool_see);
pub const REQUIRED: &str = msg!(tool_required);

pub fn options_of(command: &str) -> String {
    msg!(tool_command_options, command)
}

pub fn default(value: &str) -> String {
    msg!(tool_default, value)
}
