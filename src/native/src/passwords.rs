//! Warns when a file that `ottla` writes for sharing contains a password. The patterns are those of the site.

use crate::messages::msg;
use fancy_regex::Regex;
use std::path::Path;

const PATTERNS: &str = include_str!("../../../www/passwords/patterns.js");
/// The maximum number of locations that are listed for one file.
const MAX_LISTED: usize = 8;
/// Marks the start of a value for the patterns.
const MARK: char = '‸';
/// How much of a line the patterns see on each side of a value's start.
const CONTEXT: usize = 2048;

/// The compiled patterns. `patterns.js` describes each.
pub struct Detector {
    candidate: Regex,
    search: Regex,
    assignments: Vec<Regex>,
    secret_names: Vec<Regex>,
    credentials: Vec<Regex>,
    jaas_user: Regex,
    jaas: Regex,
    samples: Vec<Regex>,
    literal: Vec<Regex>,
    reference: Regex,
    no_secret: Vec<Regex>,
    no_secret_unless_literal: Vec<Regex>,
}

/// Compiles the regular expression literals of one constant in `patterns.js`.
fn patterns(name: &str) -> Vec<Regex> {
    let definition = PATTERNS.split("export const ").find_map(|rest| rest.strip_prefix(name)?.strip_prefix(" = "));
    let lines = definition.into_iter().flat_map(str::lines).map(str::trim).take_while(|line| !line.is_empty());
    let literals =
        lines.filter(|line| !line.starts_with("//")).filter_map(|line| line.strip_prefix('/')?.rsplit_once('/'));
    let compile = |(source, flags): (&str, &str)| {
        // As in JavaScript, `\w` is ASCII, which also keeps long repetitions small.
        let source = source.replace(r"[\w", "[0-9A-Za-z_").replace(r"\/", "/");
        Regex::new(&format!("{}{source}", if flags.contains('i') { "(?i)" } else { "" })).expect("a test compiles it")
    };
    literals.map(compile).collect()
}

fn is_match(pattern: &Regex, text: &str) -> bool {
    pattern.is_match(text).unwrap_or(false)
}

fn matches_any(patterns: &[Regex], text: &str) -> bool {
    patterns.iter().any(|pattern| is_match(pattern, text))
}

/// Replaces the first match with its first group.
fn strip(text: String, pattern: &Regex) -> String {
    pattern.try_replacen(&text, 1, "$1").map(String::from).unwrap_or(text)
}

impl Detector {
    pub fn new() -> Detector {
        let pattern = |name| patterns(name).remove(0);
        Detector {
            candidate: pattern("CANDIDATE"),
            search: pattern("SEARCH"),
            assignments: patterns("ASSIGNMENTS"),
            secret_names: patterns("SECRET_NAMES"),
            credentials: patterns("CREDENTIALS"),
            jaas_user: pattern("JAAS_USER"),
            jaas: pattern("JAAS"),
            samples: patterns("SAMPLES"),
            literal: patterns("LITERAL"),
            reference: pattern("REFERENCE"),
            no_secret: patterns("NO_SECRET"),
            no_secret_unless_literal: patterns("NO_SECRET_UNLESS_LITERAL"),
        }
    }

    /// The name of the first secret in a line. A later match could be a part of that secret's value.
    pub fn secret_name(&self, line: &str) -> Option<String> {
        if !is_match(&self.candidate, line) {
            return None;
        }
        let text = self.search.try_replacen(line, 0, " ").unwrap_or(line.into()).replace(MARK, "_");
        let matches = |patterns: &[Regex]| -> Vec<(usize, String)> {
            let all = patterns.iter().flat_map(|pattern| pattern.captures_iter(&*text).map_while(Result::ok));
            all.filter_map(|found| Some((found.get(0)?.end(), found.name("name")?.as_str().to_owned()))).collect()
        };
        let mut found = matches(&self.assignments);
        found.retain(|(_, name)| matches_any(&self.secret_names, name));
        found.extend(matches(&self.credentials));
        if is_match(&self.jaas, &text) {
            found.extend(matches(std::slice::from_ref(&self.jaas_user)));
        }
        let secrets = found.into_iter().filter(|(start, _)| self.is_secret(&text, *start));
        secrets.min_by_key(|(start, _)| *start).map(|(_, name)| name)
    }

    /// Whether the value that starts at an offset of a line is a secret.
    fn is_secret(&self, line: &str, start: usize) -> bool {
        let before = &line[line.floor_char_boundary(start.saturating_sub(CONTEXT))..start];
        let value = &line[start..line.floor_char_boundary(start + CONTEXT)];
        let text = self.samples.iter().fold(format!("{before}{MARK}{value}"), strip);
        // Without the start of the line, its quotes are unknown.
        if start > CONTEXT || matches_any(&self.literal, &text) {
            return !matches_any(&self.no_secret, &text);
        }
        let text = strip(text, &self.reference);
        !matches_any(&self.no_secret, &text) && !matches_any(&self.no_secret_unless_literal, &text)
    }

    /// Lists the line and the setting of each secret in a text, if it has any.
    pub fn secret_locations(&self, text: &str) -> Option<String> {
        let places = text.lines().zip(1..).filter_map(|(text, line): (_, u64)| {
            // In a journal, a file is one JSON string.
            let name = text.split("\\n").find_map(|part| self.secret_name(part))?;
            Some(msg!(cli_password_place, line, name))
        });
        Some(places.take(MAX_LISTED).collect::<Vec<_>>().join(", ")).filter(|places| !places.is_empty())
    }

    /// Prints a warning with the locations of the secrets in `content`, which was written to `file`.
    pub fn warn(&self, file: &Path, content: &[u8]) {
        if let Some(places) = self.secret_locations(&String::from_utf8_lossy(content)) {
            eprintln!("{}", msg!(cli_password_warning, file = file.display(), places));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_the_site_on_the_examples() {
        let detector = Detector::new();
        for case in include_str!("../../../tests/passwords/lines.txt").lines().filter(|line| !line.starts_with('#')) {
            let (expected, line) = case.split_once('\t').unwrap();
            assert_eq!(detector.secret_name(line).as_deref().unwrap_or("-"), expected, "{line}");
        }
    }
}
