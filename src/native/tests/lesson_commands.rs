//! The `ottla lesson` commands, run as processes.
#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "runs the binary")]

use std::{io, process::Command};

#[test]
fn closed_output_is_not_an_error() {
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/offsets.md");
    for arguments in [["try", "--verbose"], ["experiment", "--verbose"], ["check", "--quick"]] {
        let (reader, writer) = io::pipe().unwrap();
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_ottla"));
        let output = command.arg("lesson").args(arguments).arg(lesson).stdout(writer).output().unwrap();
        assert!(output.status.success() && output.stderr.is_empty(), "{arguments:?}: {output:?}");
    }
}
