//! Warns when a file that `ottla` writes for sharing contains a password. The patterns are those of the site.

use crate::messages::msg;
use fancy_regex::Regex;
use std::path::Path;

const PATTERNS: &str = include_str!("../../../www/passwords/patterns.js");
/// The maximum number of locations that are listed for one file.
const MAX_LISTED: usize = 8;

/// The compiled patterns. `patterns.js` describes each.
pub struct Detector {
    candidate: Regex,
    search: Regex,
    assignments: Vec<Regex>,
    secret_name: Regex,
    credentials: Vec<Regex>,
    no_secret: Regex,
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

impl Detector {
    pub fn new() -> Detector {
        let pattern = |name| patterns(name).remove(0);
        Detector {
            candidate: pattern("CANDIDATE"),
            search: pattern("SEARCH"),
            assignments: patterns("ASSIGNMENTS"),
            secret_name: pattern("SECRET_NAME"),
            credentials: patterns("CREDENTIALS"),
            no_secret: pattern("NO_SECRET"),
        }
    }

    /// The name of the first secret in a line. A later match could be a part of that secret's value.
    pub fn secret_name(&self, line: &str) -> Option<String> {
        let is_match = |pattern: &Regex, text: &str| pattern.is_match(text).unwrap_or(false);
        if !is_match(&self.candidate, line) {
            return None;
        }
        let text = self.search.try_replacen(line, 0, " ").unwrap_or(line.into());
        let matches = |patterns: &[Regex]| -> Vec<(usize, String)> {
            let all = patterns.iter().flat_map(|pattern| pattern.captures_iter(&*text).map_while(Result::ok));
            all.filter(|found| !found.name("value").is_some_and(|value| is_match(&self.no_secret, value.as_str())))
                .filter_map(|found| Some((found.get(0)?.start(), found.name("name")?.as_str().to_owned())))
                .collect()
        };
        let assigned = matches(&self.assignments).into_iter().filter(|(_, name)| is_match(&self.secret_name, name));
        assigned.chain(matches(&self.credentials)).min_by_key(|(start, _)| *start).map(|(_, name)| name)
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
