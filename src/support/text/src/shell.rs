//! Writes and reads command lines for bash, so that a name stays one word with exactly its characters.
//!
//! `www/shared/quote.js` quotes for the JavaScript parts of the page.

use std::fmt::Write as _;

fn is_plain(c: char) -> bool {
    c.is_ascii_alphanumeric() || "-_./:=,@%+".contains(c)
}

/// Quotes a word, unless it needs no quotes. A word with several lines keeps them.
pub fn quoted(word: &str) -> String {
    if !word.is_empty() && word.chars().all(is_plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

/// A command with these words, on one line.
pub fn line(words: &[impl AsRef<str>]) -> String {
    let mut line = String::new();
    for c in Vec::from_iter(words.iter().map(|word| quoted(word.as_ref()))).join(" ").chars() {
        if c.is_ascii_control() {
            // It is inside single quotes, which end before the escape and start again after it.
            _ = write!(line, r"'$'\x{:02x}''", u32::from(c));
        } else {
            line.push(c);
        }
    }
    line
}

/// The value of `--topic` that selects only this topic. Except with `--create`, `kafka-topics.sh` reads it as a regular expression.
pub fn topic_pattern(topic: &str) -> String {
    // No other character of a valid name is special.
    topic.replace('.', r"\.")
}

/// The words at the start of a line, without their quotes, and the rest from the first operator or word with an expansion.
pub fn words(line: &str) -> (Vec<String>, &str) {
    let (mut words, mut rest) = (Vec::new(), line.trim_start());
    while let Some((word, after)) = first_word(rest) {
        words.push(word);
        rest = after.trim_start();
    }
    (words, rest)
}

fn first_word(line: &str) -> Option<(String, &str)> {
    let (mut word, mut rest) = (String::new(), line);
    while let Some(c) = rest.chars().next().filter(|c| !" \t;&|<>".contains(*c)) {
        let after = &rest[c.len_utf8()..];
        let (text, after) = match c {
            '\'' => after.split_once(c)?,
            '"' => after.split_once(c).filter(|(text, _)| !text.contains(['$', '`', '\\']))?,
            '\\' => after.split_at(after.chars().next()?.len_utf8()),
            '$' => {
                let (code, after) = after.strip_prefix(r"'\x")?.split_once('\'')?;
                word.push(u8::from_str_radix(code, 16).ok().filter(u8::is_ascii)?.into());
                ("", after)
            }
            _ if is_plain(c) || !c.is_ascii() => rest.split_at(c.len_utf8()),
            _ => return None,
        };
        word += text;
        rest = after;
    }
    (rest.len() < line.len()).then_some((word, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_read_back_as_its_words() {
        let names =
            ["plain-1.0", "", "a b", " --x ", "it's", "\"$(ls)\" `a` \\ *;&|#~!", "a\r\n\tb", "Zoë", "$'\\x41'"];
        let line = line(&names);
        assert!(line.starts_with("plain-1.0 '' 'a b' ") && !line.contains(char::is_control), "{line}");
        assert_eq!(words(&line), (names.map(str::to_owned).to_vec(), ""));
    }

    #[test]
    fn the_words_end_at_the_syntax_of_the_shell() {
        for (line, expected, rest) in [
            (r#" a "b c"\.d& e"#, &["a", "b c.d"][..], "& e"),
            ("a b$C d", &["a"], "b$C d"),
            ("a \"$B\"", &["a"], "\"$B\""),
            ("a *.txt", &["a"], "*.txt"),
            ("a 'open", &["a"], "'open"),
            ("a # note", &["a"], "# note"),
        ] {
            let (found, after) = words(line);
            assert!(found == expected && after == rest, "{line}: {found:?}, {after}");
        }
    }
}
