//! `cargo ottla`: builds the `ottla` binary from the crates that `cargo test --workspace` compiles, and runs it.
//!
//! `cargo run -p ottla-native` selects other features of shared dependencies, so it compiles the whole engine again.
use std::process::{Command, ExitCode, Stdio};

use crate::process::{Result, cargo, executable};

/// Builds `target/debug/ottla`.
pub fn build() -> Result<()> {
    // Cargo enables the features of dev-dependencies only for a target that may use them, and examples are the cheapest.
    let mut command = cargo(&["build", "--locked", "--workspace", "--bin", "ottla", "--examples"]);
    let status = command.stdin(Stdio::null()).status()?;
    if status.success() { Ok(()) } else { Err(format!("{command:?}: {status}").into()) }
}

/// Runs the binary in the current folder, and returns its exit status.
pub fn run(args: &[String]) -> Result<ExitCode> {
    build()?;
    hand_over(Command::new(executable("debug", "ottla")).args(args))
}

/// Replaces this process, so that Ctrl-C reaches only the binary, which may have to clean up.
#[cfg(unix)]
fn hand_over(command: &mut Command) -> Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(command).into())
}

#[cfg(not(unix))]
fn hand_over(command: &mut Command) -> Result<ExitCode> {
    let code = command.status()?.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}
