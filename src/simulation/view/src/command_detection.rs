//! Distinguishes shell commands from input for the foreground program. A line that no shell could run counts as input.

/// Shell keywords that can start a command.
const KEYWORDS: &[&str] =
    &["!", "(", "((", "[[", "case", "for", "function", "if", "select", "time", "until", "while", "{"];

/// Whether a line starts with a known command, a shell keyword or an assignment. `is_known` recognizes command names
/// without their directory or `.sh`.
///
/// For example, `one euro` and `alice:hello` are not commands but records for a producer.
pub fn is_command(line: &str, is_known: impl Fn(&str) -> bool) -> bool {
    let line = line.trim_start();
    let word = line.split(|c: char| c.is_whitespace() || ";|&<>".contains(c)).next().unwrap_or_default();
    let assigned = word.split_once('=').map(|(name, _)| name.trim_end_matches('+'));
    let is_name = |name: &str| {
        name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "_[]".contains(c))
    };
    let name = word.rsplit('/').next().unwrap_or(word);
    line.starts_with(['(', '$', '#'])
        || KEYWORDS.contains(&word)
        || assigned.is_some_and(is_name)
        || is_known(name)
        || name.strip_suffix(".sh").is_some_and(is_known)
}
