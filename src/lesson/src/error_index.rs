//! Tests that `lessons/errors.toml`, which search reads, matches what each lesson's solution prints.

use crate::{Chapter, Lesson, check::open, course};
use ottla_view::TerminalStream;
use ottla_wire::ErrorCode;
use serde::Deserialize;
use std::{collections::BTreeSet, iter};

/// Virtual time after each step of a solution.
const STEP_MS: u64 = 4000;
const MAX_SHOWN_LINES: usize = 8;
/// Names that identify no particular error.
const GENERIC_EXCEPTIONS: [&str; 2] = ["Exception", "RuntimeException"];

#[derive(Deserialize)]
struct ErrorsFile {
    error: Vec<Entry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    name: String,
    #[serde(default)]
    also: Vec<String>,
    code: Option<i16>,
    #[serde(default)]
    retriable: bool,
    says: String,
    lessons: Vec<String>,
    sample: String,
}

impl Entry {
    fn forms(&self) -> impl Iterator<Item = &str> {
        iter::once(&self.name).chain(&self.also).map(String::as_str)
    }

    fn is_in(&self, output: &str) -> bool {
        self.forms()
            .any(|form| if form.contains(' ') { output.contains(form) } else { words(output).any(|word| word == form) })
    }
}

fn entries() -> Vec<Entry> {
    toml::from_str::<ErrorsFile>(include_str!("../../../lessons/errors.toml")).unwrap().error
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_')
}

/// The Java exceptions and Kafka error codes that a text names.
fn error_names(text: &str) -> BTreeSet<&str> {
    let codes: BTreeSet<&str> = ErrorCode::ALL.iter().filter(|code| !code.is_none()).map(|code| code.name()).collect();
    let is_exception = |word: &str| word.ends_with("Exception") && !GENERIC_EXCEPTIONS.contains(&word);
    words(text).filter(|word| is_exception(word) || codes.contains(word)).collect()
}

/// Everything that the terminals print while the lesson's solution runs.
fn terminal_output(id: &str) -> String {
    let lesson = Lesson::by_id(id).unwrap();
    let mut lab = open(&lesson).unwrap();
    let mut chunks = Vec::new();
    for step in &lesson.solution {
        step.take(&mut lab);
        lab.run_for_ms(STEP_MS);
        chunks.extend(lab.take_chunks());
    }
    chunks.sort_by_key(|chunk| chunk.terminal);
    chunks.into_iter().filter(|chunk| chunk.stream != TerminalStream::Typed).map(|chunk| chunk.text).collect()
}

#[test]
fn the_index_lists_exactly_the_errors_that_lessons_print() {
    let entries = entries();
    let mut problems = Vec::new();
    for id in course().iter().flat_map(Chapter::ids) {
        let output = terminal_output(id);
        // Shown only if the test fails, as material for new entries.
        let is_error = |line: &&str| ["WARN", "ERROR", "Error", "Exception"].iter().any(|word| line.contains(word));
        for line in output.lines().filter(is_error).take(MAX_SHOWN_LINES) {
            println!("{id}: {line}");
        }
        for name in error_names(&output) {
            if !entries.iter().flat_map(Entry::forms).any(|form| form == name) {
                problems.push(format!("{id} prints {name}, which has no entry"));
            }
        }
        for entry @ Entry { name, lessons, sample, .. } in &entries {
            match (entry.is_in(&output), lessons.iter().position(|lesson| lesson == id)) {
                (true, None) => problems.push(format!("{name}: add {id}, which prints it")),
                (false, Some(_)) => problems.push(format!("{name}: remove {id}, which does not print it")),
                (true, Some(0)) if !output.contains(sample) => {
                    problems.push(format!("{name}: {id} does not print the sample"))
                }
                _ => {}
            }
        }
    }
    assert!(problems.is_empty(), "lessons/errors.toml is out of date:\n{}", problems.join("\n"));
}

#[test]
fn entries_are_complete_and_agree_with_kafkas_error_table() {
    for entry @ Entry { name, lessons, .. } in &entries() {
        assert!(!lessons.is_empty() && lessons.iter().all(|id| crate::lesson_text(id).is_some()), "{name}: lessons");
        assert!(entry.says.ends_with('.') && entry.is_in(&entry.sample), "{name}: explanation or sample");
        let code = ErrorCode::ALL.iter().find(|code| code.name() == name);
        assert_eq!(entry.code, code.map(|code| code.code()), "{name}: code");
        assert_eq!(entry.retriable, code.is_some_and(|code| code.is_retriable()), "{name}: retriable");
    }
}
