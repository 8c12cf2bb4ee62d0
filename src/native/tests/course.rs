//! The transcripts of real Kafka and the lessons, checked with the commands that their authors use.
#![allow(clippy::disallowed_methods, reason = "runs the real binary")]

use std::{path::Path, process::Command};

/// Both commands also fail if they find no files.
fn assert_passes(args: &str) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let output = Command::new(env!("CARGO_BIN_EXE_ottla")).args(args.split(' ')).current_dir(root).output().unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    let failures: Vec<&str> = printed.lines().filter(|line| !line.starts_with("ok ")).collect();
    assert!(output.status.success(), "ottla {args}\n{}", failures.join("\n"));
}

#[test]
fn tools_print_what_kafka_printed() {
    assert_passes("transcript check tests/transcripts");
}

#[cfg(feature = "python")]
#[test]
fn every_lesson_is_won_by_its_solution() {
    assert_passes("lesson check --errors lessons/errors.toml --runs 10 --quick lessons");
}
