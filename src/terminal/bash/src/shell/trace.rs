//! Command tracing for `set -x`. Words are quoted so that they can be reused as shell input.

use super::{state::Shell, substitutions::Results};
use crate::lang::{escaped, text_word};
use ottla_world::{Context, Fd};

/// Quotes a word if it is empty or contains special characters.
pub(super) fn quote_word(word: &str) -> String {
    let plain = |c: char| c.is_alphanumeric() || "_-./:=@%+,^~#{}".contains(c);
    match word {
        "" => "''".to_owned(),
        _ if word.contains(char::is_control) => escaped(word),
        _ if word.chars().all(plain) => word.to_owned(),
        _ => format!("'{}'", word.replace('\'', r"'\''")),
    }
}

impl Shell {
    /// Prints a command if `set -x` is on.
    pub(super) fn trace<'a>(&mut self, cx: &mut Context<'_>, words: impl IntoIterator<Item = &'a str>) {
        if self.options.trace {
            let words: Vec<&str> = words.into_iter().collect();
            let prompt = self.trace_prompt();
            self.print(cx, Fd::Stderr, format!("{prompt}{}\n", words.join(" ")));
        }
    }

    /// Expands `PS4` and repeats its first character for each level of substitution.
    fn trace_prompt(&mut self) -> String {
        let text = self.variables.get("PS4").unwrap_or("+ ").to_owned();
        let word = text_word(&text).unwrap_or_default();
        let text = self.expand_text(&word, &mut Results::new(&[])).unwrap_or(text);
        let first = text.chars().next().map(String::from).unwrap_or_default();
        first.repeat(self.level) + &text
    }
}
