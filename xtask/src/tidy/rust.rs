//! Rules for Rust files: a module doc comment, the length of files and functions, and banned identifiers.
use super::{Finding, Source, scrub::code_only};

const MAX_FILE_LINES: usize = 800;
const MAX_FUNCTION_LINES: usize = 70;

/// The marker in the first line of a generated file, which has no length limits.
const GENERATED: &str = "@generated";

/// Unfinished work, and tests that do not run.
const UNFINISHED: &[&str] = &["todo!", "dbg!", "unimplemented!", "#[ignore"];

/// Types that engine crates must not use, because a run must depend only on its inputs.
const NONDETERMINISTIC: &[&str] = &["HashMap", "HashSet", "RandomState", "Instant", "SystemTime"];

const ENGINE_LAYERS: &[&str] = &["simulation", "kafka", "runtime", "services", "terminal", "cluster", "course"];
/// Crates in those layers that run outside the engine.
const OUTSIDE_ENGINE: &[&str] = &["monty", "verify"];

/// Checks a Rust file.
pub fn check(source: &Source) -> Vec<Finding> {
    let mut findings = Vec::new();
    let first = source.text.lines().next().unwrap_or("");
    if !first.starts_with("//!") {
        findings.push(source.finding(1, "start the file with a //! comment that says what it contains"));
    }
    let code = code_only(&source.text);
    let lines: Vec<&str> = code.lines().collect();
    if !first.contains(GENERATED) {
        if lines.len() > MAX_FILE_LINES {
            let message = format!("the file has {} lines; the limit is {MAX_FILE_LINES}", lines.len());
            findings.push(source.finding(0, message));
        }
        findings.extend(long_functions(source, &lines));
    }
    findings.extend(banned_words(source, &lines, UNFINISHED, "remove it before merging"));
    if is_engine(&source.path) {
        let reason = "the engine reads no clock and no hash order";
        findings.extend(banned_words(source, &lines, NONDETERMINISTIC, reason));
    }
    findings
}

/// Whether a file is part of the engine. A benchmark is not, because it needs a real clock.
fn is_engine(path: &str) -> bool {
    let mut parts = path.split('/');
    let in_engine = parts.next() == Some("src") && parts.next().is_some_and(|layer| ENGINE_LAYERS.contains(&layer));
    in_engine && parts.next().is_some_and(|name| !OUTSIDE_ENGINE.contains(&name)) && parts.next() != Some("benches")
}

fn banned_words(source: &Source, lines: &[&str], words: &[&str], reason: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        for word in words.iter().filter(|word| has_word(line, word)) {
            findings.push(source.finding(index + 1, format!("`{word}`: {reason}")));
        }
    }
    findings
}

/// Whether `word` occurs in `line`, and not as part of a longer name.
fn has_word(line: &str, word: &str) -> bool {
    let in_name = |c: char| c.is_alphanumeric() || c == '_';
    line.match_indices(word).any(|(start, _)| {
        let before = line[..start].chars().next_back();
        let after = line[start + word.len()..].chars().next();
        !before.is_some_and(in_name) && !after.is_some_and(in_name)
    })
}

/// Finds functions that are too long. A function ends at the closing brace that is indented like its first line.
fn long_functions(source: &Source, lines: &[&str]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (start, line) in lines.iter().enumerate() {
        if !is_function(line) {
            continue;
        }
        let indent = line.len() - line.trim_start().len();
        let length = function_length(&lines[start..], indent);
        if length > MAX_FUNCTION_LINES {
            let message = format!("the function has {length} lines; the limit is {MAX_FUNCTION_LINES}");
            findings.push(source.finding(start + 1, message));
        }
    }
    findings
}

fn is_function(line: &str) -> bool {
    let qualifiers = ["pub", "const", "async", "unsafe", "extern", "default"];
    line.split_whitespace().find(|word| !qualifiers.contains(word) && !word.starts_with("pub(")) == Some("fn")
}

fn function_length(lines: &[&str], indent: usize) -> usize {
    let ends = |line: &str| matches!(line.trim_end().chars().next_back(), Some('{' | '}' | ';'));
    let signature = lines.iter().position(|line| ends(line)).unwrap_or(0);
    if !lines[signature].trim_end().ends_with('{') {
        return signature + 1;
    }
    let close = format!("{}}}", " ".repeat(indent));
    lines
        .iter()
        .skip(signature + 1)
        .position(|line| line.trim_end() == close)
        .map_or(lines.len(), |offset| signature + offset + 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn findings_in(path: &str, text: &str) -> Vec<(usize, String)> {
        let findings = check(&Source::new(path, text));
        findings.into_iter().map(|f| (f.line, f.message)).collect()
    }

    #[test]
    fn a_file_needs_a_module_doc_comment() {
        assert_eq!(findings_in("src/lib.rs", "//! Yes.\n"), []);
        assert_eq!(findings_in("src/lib.rs", "use x;\n").len(), 1);
        assert_eq!(findings_in("src/lib.rs", "").len(), 1);
    }

    #[test]
    fn a_long_file_is_reported_unless_generated() {
        let lines = "\n".repeat(MAX_FILE_LINES);
        assert_eq!(findings_in("a.rs", &format!("//! a{}", "\n".repeat(MAX_FILE_LINES - 1))), []);
        assert_eq!(findings_in("a.rs", &format!("//! a\n{lines}"))[0].0, 0);
        assert_eq!(findings_in("a.rs", &format!("//! @generated\n{lines}")), []);
    }

    #[test]
    fn a_long_function_is_reported_where_it_starts() {
        let function = |body: usize| {
            let body = "        x();\n".repeat(body);
            format!("//! a\nimpl A {{\n    pub(crate) async fn f(\n        x: u8,\n    ) {{\n{body}    }}\n}}\n")
        };
        assert_eq!(findings_in("a.rs", &function(MAX_FUNCTION_LINES - 4)), []);
        let found = findings_in("a.rs", &function(MAX_FUNCTION_LINES - 3));
        assert_eq!((found.len(), found[0].0), (1, 3));
        // A brace in a literal closes nothing.
        let text = function(90).replace("x();\n        x();", "x(\"\n    }\n\");");
        assert_eq!(findings_in("a.rs", &text).len(), 1);
        assert_eq!(findings_in("a.rs", "//! a\ntrait A {\n    fn f(&self);\n}\n"), []);
    }

    #[test]
    fn unfinished_work_is_reported_in_code_only() {
        for word in UNFINISHED {
            let text = format!("//! a\nfn f() {{\n    {word}\n}}\n");
            assert_eq!(findings_in("a.rs", &text)[0].0, 3, "{word}");
            assert_eq!(findings_in("a.rs", &format!("//! {word}\n// {word}\n")), []);
        }
    }

    #[test]
    fn nondeterministic_types_are_banned_only_in_the_engine() {
        let text = "//! a\nuse std::collections::HashMap;\nstruct InstantCoffee;\n";
        assert_eq!(findings_in("src/kafka/log/src/lib.rs", text)[0].0, 2);
        assert_eq!(findings_in("src/kafka/log/src/lib.rs", text).len(), 1);
        assert_eq!(findings_in("src/native/src/main.rs", text), []);
        assert_eq!(findings_in("src/kafka/log/benches/log.rs", text), []);
    }
}
