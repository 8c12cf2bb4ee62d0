//! Detects typographic quotes, dashes and spaces, which come from pasted documents and phone keyboards. Characters inside
//! straight quotes, and quotes and dashes inside a word, are probably intentional and are ignored.

use crate::{lang::SyntaxError, messages::msg};

const DOUBLE: &[char] = &['\u{201c}', '\u{201d}', '\u{201e}', '\u{201f}', '\u{2033}'];
const SINGLE: &[char] = &['\u{2018}', '\u{2019}', '\u{201a}', '\u{201b}', '\u{2032}'];
const DASHES: &[char] = &['\u{2010}', '\u{2011}', '\u{2012}', '\u{2013}', '\u{2014}', '\u{2015}', '\u{2212}'];
/// Unicode spaces that do not separate shell words.
const BLANKS: &[char] = &['\u{a0}', '\u{2007}', '\u{2009}', '\u{202f}', '\u{3000}'];

/// The hint for a failed command, if it has typographic characters.
pub(super) fn hint(command: &str) -> Option<String> {
    let found = outside_quotes(command);
    let first = |set: &[char]| found.iter().copied().find(|sign| set.contains(sign));
    let problems = [
        first(DOUBLE).map(|sign| msg!(unsupported_curly_quotes, sign, quote = '"')),
        first(SINGLE).map(|sign| msg!(unsupported_curly_quotes, sign, quote = '\'')),
        first(DASHES).map(|sign| msg!(unsupported_long_dash, sign)),
        first(BLANKS).map(|_| msg!(unsupported_special_space).to_owned()),
    ];
    let problems: Vec<String> = problems.into_iter().flatten().collect();
    (!problems.is_empty()).then(|| format!("[ottla] {}\n", problems.join(" ")))
}

/// The hint for a straight quote that was closed with a curly one.
pub(super) fn unclosed_quote_hint(error: &SyntaxError, line: &str) -> Option<String> {
    let SyntaxError::Unclosed(quote @ ('"' | '\'')) = error else { return None };
    let curly = if *quote == '"' { DOUBLE } else { SINGLE };
    let sign = line.chars().find(|sign| curly.contains(sign))?;
    Some(msg!(unsupported_open_quote, quote, sign) + "\n")
}

/// The typographic characters that appear in place of shell syntax.
fn outside_quotes(command: &str) -> Vec<char> {
    let (mut found, mut quote, mut previous) = (Vec::new(), None, ' ');
    let mut chars = command.chars().peekable();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (None | Some('"'), '\\') => _ = chars.next(),
            (Some(open), _) if open == c => quote = None,
            (Some(_), _) => {}
            (None, '"' | '\'') => quote = Some(c),
            (None, _) => {
                let next = chars.peek().copied().unwrap_or(' ');
                let in_word = previous.is_alphanumeric() && next.is_alphanumeric();
                let begins_option =
                    (previous.is_whitespace() || previous == '-' || DASHES.contains(&previous)) && next != ' ';
                let is_quote = [DOUBLE, SINGLE].iter().any(|set| set.contains(&c)) && !in_word;
                if is_quote || BLANKS.contains(&c) || (DASHES.contains(&c) && begins_option) {
                    found.push(c);
                }
            }
        }
        previous = c;
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_unintended_typographic_characters() {
        let cases = [
            ("kafka-topics.sh –list", "a typographic dash (–)."),
            ("kafka-topics.sh --create —-topic a", "a typographic dash (—)."),
            ("kafka-topics.sh -–list", "a typographic dash (–)."),
            ("echo “a b” | grep c", "curly quotes (“)."),
            ("grep ‘a b’ f", "curly quotes (‘)."),
            ("kafka-topics.sh\u{a0}--list", "a non-breaking or other special space."),
            (
                "kafka-topics.sh –topic “a”",
                "curly quotes (“). Replace them with \". This line contains a typographic dash (–).",
            ),
        ];
        for (command, words) in cases {
            let line = hint(command).unwrap_or_default();
            assert!(line.contains(words) && line.starts_with("[ottla] ") && line.ends_with(".\n"), "{command}: {line}");
        }
        for intentional in
            ["grep 'a – “b”' f", "grep \"it’s –\" f", "cat it’s", "grep a–b f", "ls – x", "cat a\\“", "false"]
        {
            assert_eq!(hint(intentional), None, "{intentional}");
        }
    }
}
