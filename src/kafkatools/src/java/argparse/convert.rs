//! Validates option values against their Java types.

use super::super::options::{Kind, OptionSpec};

/// Checks a value.
///
/// # Errors
/// The error message, without the option's name.
pub fn check(option: &OptionSpec, value: &str) -> Result<(), String> {
    let refused = |class: &str, why: String| Err(format!("could not convert '{value}' to {class} ({why})"));
    let unreadable = || format!("For input string: \"{value}\"");
    match option.kind {
        Kind::Integer if value.parse::<i32>().is_err() => refused("Integer", unreadable()),
        Kind::Long if value.parse::<i64>().is_err() => refused("Long", unreadable()),
        Kind::Short if value.parse::<i16>().is_err() => refused(
            "Short",
            match value.parse::<i32>() {
                Ok(_) => format!("Value out of range. Value:\"{value}\" Radix:10"),
                Err(_) => unreadable(),
            },
        ),
        Kind::Double if value.trim().is_empty() => refused("Double", "empty String".to_owned()),
        Kind::Double if value.trim().parse::<f64>().is_err() => refused("Double", unreadable()),
        _ if !option.choices.is_empty() && !option.choices.contains(&value) => {
            Err(format!("invalid choice: '{value}' (choose from {{{}}})", option.choices.join(",")))
        }
        _ => Ok(()),
    }
}
