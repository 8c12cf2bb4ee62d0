//! Keyboard helpers for terminals and shortcuts, independent of the keyboard layout.

/// The letter that a key represents in a shortcut, ignoring case. For a non-Latin layout such as Cyrillic or Greek,
/// this is the letter at the key's physical position.
pub fn letter(key: &str, code: &str) -> String {
    let is_letter = |text: &str| text.len() == 1 && text.chars().all(|c| c.is_ascii_alphabetic());
    match code.strip_prefix("Key").filter(|at_place| is_letter(at_place) && !key.is_ascii()) {
        Some(at_place) => at_place.to_ascii_lowercase(),
        None if is_letter(key) => key.to_ascii_lowercase(),
        None => key.to_owned(),
    }
}

/// Removes the last word before the cursor, as Ctrl-W does.
pub fn without_word(before: &str) -> &str {
    let words = before.trim_end();
    &words[..words.rfind(char::is_whitespace).map_or(0, |at| at + words[at..].chars().next().map_or(0, char::len_utf8))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_go_by_their_place_where_they_write_no_latin_letter() {
        let table = [
            ("c", "KeyC", "c"),
            ("C", "KeyC", "c"),
            ("\u{441}", "KeyC", "c"),
            ("\u{421}", "KeyC", "c"),
            ("\u{3c8}", "KeyC", "c"),
            // On a French keyboard, W is where QWERTY has Z.
            ("w", "KeyZ", "w"),
            ("Enter", "Enter", "Enter"),
            (".", "Period", "."),
            ("\u{44e}", "Period", "\u{44e}"),
        ];
        for (key, code, meant) in table {
            assert_eq!(letter(key, code), meant, "{key} {code}");
        }
    }

    #[test]
    fn a_word_goes_with_the_blanks_behind_it() {
        for (before, left) in [("ls -l  ", "ls "), ("ls", ""), ("", ""), ("a --b=c.d/e", "a "), ("é\u{a0}ö", "é\u{a0}")]
        {
            assert_eq!(without_word(before), left, "{before}");
        }
    }
}
