//! Runs `ottla transcript check` on the transcripts of real Kafka, and `ottla lesson check` on the course.
#![allow(clippy::disallowed_methods, reason = "runs the real binary")]

use std::{path::Path, process::Command};

/// Runs `ottla` in the repository root and asserts that it succeeds. The transcript and lesson checks fail if they find no
/// files.
fn assert_passes(args: &str) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let output = Command::new(env!("CARGO_BIN_EXE_ottla")).args(args.split(' ')).current_dir(root).output().unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    let failures: Vec<&str> = printed.lines().filter(|line| !line.starts_with("ok ")).collect();
    assert!(output.status.success(), "ottla {args}\n{}", failures.join("\n"));
}

#[test]
fn tool_output_matches_the_kafka_transcripts() {
    assert_passes("transcript check tests/transcripts");
}

#[cfg(feature = "python")]
#[test]
fn all_lessons_pass_the_quick_check() {
    assert_passes("lesson check --errors lessons/errors.toml --runs 10 --quick lessons");
}
