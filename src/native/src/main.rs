//! The `ottla` binary, which runs the engine outside the browser: as a TCP server, a shell, a simulator, and a checker of
//! applications, lessons and transcripts.
//!
//! This crate supplies files, sockets and the clock. Kafka's behaviour is implemented in the engine's crates.

mod app_test;
mod export;
mod lesson;
mod lesson_experiment;
mod lesson_test;
mod lesson_try;
mod manual;
mod outcome;
mod page;
mod passwords;
#[cfg(feature = "python")]
mod python;
mod serve;
mod sh;
mod stdout;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

use crate::messages::msg;
use clap::{Parser, Subcommand};
use ottla_verify::{fuzz, replay, simulate, transcript};
use std::process::ExitCode;

/// Uses mimalloc, because simulations spend much of their time allocating.
#[cfg(not(feature = "python"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Wraps mimalloc to count allocations. Counting is enabled only in a child process that runs Python.
#[cfg(feature = "python")]
#[global_allocator]
static ALLOCATOR: ottla_monty::host::CountingAllocator<mimalloc::MiMalloc> =
    ottla_monty::host::CountingAllocator(mimalloc::MiMalloc);

#[derive(Debug, Parser)]
#[command(name = "ottla", about = msg!(cli_about), version, args_override_self = true)]
struct Ottla {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    #[command(about = msg!(cli_sh))]
    Sh(sh::Options),
    #[command(about = msg!(cli_serve))]
    Serve(Box<serve::Options>),
    #[command(about = msg!(test_about))]
    Test(Box<app_test::Options>),
    #[command(about = msg!(cli_export))]
    Export(export::Options),
    #[command(about = msg!(cli_page))]
    Page(page::Options),
    #[command(about = msg!(cli_manual))]
    Manual(manual::Options),
    #[command(subcommand, about = msg!(cli_transcript))]
    Transcript(Transcript),
    #[command(subcommand, about = msg!(cli_lesson))]
    Lesson(Lesson),
    #[command(about = msg!(cli_simulate))]
    Simulate(simulate::Options),
    #[command(about = msg!(cli_fuzz_lines))]
    FuzzLines(fuzz::Options),
    #[command(about = msg!(cli_replay))]
    Replay(replay::Options),
    #[command(hide = true)]
    Outcome(outcome::Options),
}

#[derive(Debug, Subcommand)]
enum Transcript {
    #[command(about = msg!(cli_transcript_check))]
    Check(transcript::Options),
}

#[derive(Debug, Subcommand)]
enum Lesson {
    #[command(about = msg!(cli_lesson_check))]
    Check(lesson::Options),
    #[command(about = msg!(cli_lesson_test))]
    Test(lesson_test::Options),
    #[command(about = msg!(cli_lesson_try))]
    Try(lesson_try::Options),
    #[command(about = msg!(cli_lesson_experiment))]
    Experiment(lesson_experiment::Options),
}

fn main() -> ExitCode {
    #[cfg(feature = "python")]
    {
        if std::env::args_os().nth(1).is_some_and(|argument| argument == python::SUBCOMMAND) {
            return python::main();
        }
        ottla_interpreter::register(&python::ChildProcesses);
    }
    match Ottla::parse().command {
        Command::Sh(options) => sh::main(&options),
        Command::Serve(options) => serve::main(&options),
        Command::Test(options) => app_test::main(*options),
        Command::Export(options) => export::main(&options),
        Command::Manual(options) => manual::main(&options),
        Command::Page(options) => page::main(&options),
        Command::Transcript(Transcript::Check(options)) => transcript::main(&options),
        Command::Lesson(Lesson::Check(options)) => lesson::main(&options),
        Command::Lesson(Lesson::Test(options)) => lesson_test::main(&options),
        Command::Lesson(Lesson::Try(options)) => lesson_try::main(&options),
        Command::Lesson(Lesson::Experiment(options)) => lesson_experiment::main(&options),
        Command::Simulate(options) => simulate::main(options),
        Command::FuzzLines(options) => fuzz::main(options),
        Command::Replay(options) => replay::main(&options),
        Command::Outcome(options) => outcome::main(&options),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory as _;

    /// Also runs clap's own checks of the option definitions.
    #[test]
    fn documented_command_lines_parse() {
        Ottla::command().debug_assert();
        for line in [
            "sh --brokers 1 --controllers 1 --seed 7",
            "serve --config num.partitions=4 --config log.retention.ms=-1 --base-port 19092 --verbose",
            "serve --version 2.8 --brokers 1",
            "test --input orders --output invoices --scenario sigterm -- java -jar billing.jar",
            "export DIR --out FOLDER",
            "page --port 8093",
            "transcript check --tools target/clients/java --strict a.transcript --known known.txt b.transcript",
            "transcript check --list-known",
            "lesson check lessons",
            "lesson try challenge-producers --variant 2 --verbose",
            "lesson check --runs 20 lessons",
            "lesson test python-commit consumer.py --seed 17 --journal run.json",
            "simulate --runs 1000 --seed 2 --minutes 5 --plain --verbose --mutation all --runs 20",
            "simulate --version 2.8 --runs 5",
            "simulate --shrink 17 --out short.json --mutation votes-twice",
            "fuzz-lines --runs 10 --seed 2 --from 5 --lab-every 0 --verbose",
            "replay journal.json --mutation votes-twice",
        ] {
            let parsed = Ottla::try_parse_from(["ottla"].into_iter().chain(line.split(' ')));
            assert!(parsed.is_ok(), "{line}: {}", parsed.unwrap_err());
        }
    }

    #[test]
    fn the_npm_package_has_the_programs_version() {
        let version = format!("\"version\": \"{}\"", env!("CARGO_PKG_VERSION"));
        assert!(include_str!("../../../package.json").contains(&version), "package.json: {version}");
    }

    #[test]
    fn invalid_arguments_are_rejected_with_a_reason() {
        for (line, reason) in [
            ("simulate --runs 0", "a number of at least 1"),
            ("simulate --mutaton all", "'--mutation'"),
            ("simulate --mutation vote-twice", "votes-twice"),
            ("simulate --shrink 17", "--out <FILE>"),
            ("simulate --out short.json", "--shrink <SEED>"),
            ("fuzz-lines --runs 0", "a number of at least 1"),
            ("export DIR", "--out <FOLDER>"),
            ("replay journal.json --mutation all", "invalid value 'all'"),
            ("transcript check", "<PATH>"),
            ("serve --brokers many", "invalid value 'many'"),
            ("sh 3", "unexpected argument '3'"),
        ] {
            let error = Ottla::try_parse_from(["ottla"].into_iter().chain(line.split(' '))).unwrap_err();
            assert!(error.to_string().contains(reason), "{line}: {error}");
            assert_eq!(error.exit_code(), 2);
        }
    }
}
