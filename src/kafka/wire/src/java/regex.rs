//! RE2/J's error messages for invalid regular expressions. Brokers and the tool that validates subscription patterns share
//! them, so both report the same error.

/// Pairs of a substring of the `regex` crate's error and the equivalent RE2/J message.
const MESSAGES: &[(&str, &str)] = &[
    ("unclosed character class", "missing closing ]"),
    ("unclosed group", "missing closing )"),
    ("unopened group", "unexpected )"),
    ("repetition operator missing expression", "missing argument to repetition operator"),
    ("incomplete escape", "trailing backslash at end of expression"),
    ("character class range", "invalid character class range"),
    ("Unicode property", "invalid character class range"),
    ("capture group name", "invalid named capture"),
    ("flag", "missing argument to repetition operator"),
    ("look-around", "invalid or unsupported Perl syntax"),
    ("repetition quantifier", "invalid repetition count"),
    ("count", "invalid repetition count"),
    ("backreferences", "invalid escape sequence"),
    ("escape", "invalid escape sequence"),
];

/// Translates a `regex` crate error to RE2/J's message. Only the last line is matched, because earlier lines quote the pattern.
pub fn regex_error_message(message: &str) -> &'static str {
    let text = message.lines().last().unwrap_or_default();
    MESSAGES
        .iter()
        .find(|(substring, _)| text.contains(substring))
        .map_or("internal error", |(_, re2j_message)| re2j_message)
}
