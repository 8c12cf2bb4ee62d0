//! Checks for required and conflicting options (`CommandLineUtils`).

use super::Parsed;

/// Checks that all of the options in `names` are given.
///
/// # Errors
/// A usage message that names the first missing option.
pub fn required(parsed: &Parsed, names: &[&str]) -> Result<(), String> {
    match names.iter().find(|name| !parsed.has(name)) {
        Some(name) => Err(format!("Missing required argument \"[{name}]\"")),
        None => Ok(()),
    }
}

/// Fails if `used` is combined with any of `others`.
///
/// # Errors
/// A usage message that names the conflicting options.
pub fn invalid_with(parsed: &Parsed, used: &str, others: &[&str]) -> Result<(), String> {
    match others.iter().find(|other| parsed.has(used) && parsed.has(other)) {
        Some(other) => Err(format!("Option \"[{used}]\" can't be used with option \"[{other}]\"")),
        None => Ok(()),
    }
}

/// Fails unless exactly one of these options is given.
///
/// # Errors
/// A usage message that lists the options.
pub fn one_of(parsed: &Parsed, names: &[&str]) -> Result<(), String> {
    if names.iter().filter(|name| parsed.has(name)).count() == 1 {
        return Ok(());
    }
    let list: Vec<String> = names.iter().map(|name| format!("[{name}]")).collect();
    Err(format!("Exactly one of the following arguments is required: {}", list.join(", ")))
}

/// Fails if both `first` and `second` are given.
///
/// # Errors
/// A usage message that names both options.
pub fn not_both(parsed: &Parsed, first: &str, second: &str) -> Result<(), String> {
    match parsed.has(first) && parsed.has(second) {
        true => Err(format!("Options --{first} and --{second} cannot be specified together.")),
        false => Ok(()),
    }
}
