//! `ottla sh`: a lab's terminals on standard input and output. Serves scripts and the curious; invariant: after each line
//! virtual time runs until the lab has been silent for a while, so a script's output does not depend on the machine.

use crate::messages::msg;
use ottla_lab::{
    Lab, LabConfig,
    protocol::{LabInput, TerminalStream},
};
use ottla_lesson::Step;
use ottla_wire::KafkaVersion;
use std::{
    io::{self, BufRead, Write},
    process::ExitCode,
};

/// Silence after which the next line is read, and the longest wait, in milliseconds of virtual time.
const QUIET_MS: u64 = 2500;
const LIMIT_MS: u64 = 60_000;

/// How lines are written.
const LINES: &str = msg!(cli_sh_input);

#[derive(Debug, clap::Args)]
#[command(after_help = LINES)]
pub struct Options {
    #[arg(long, value_name = "V", default_value_t, help = msg!(cli_version))]
    version: KafkaVersion,
    #[arg(long, value_name = "N", default_value_t = LabConfig::default().brokers, help = msg!(cli_brokers))]
    brokers: u32,
    #[arg(long, value_name = "N", help = msg!(cli_sh_controllers))]
    controllers: Option<u32>,
    #[arg(long, value_name = "S", default_value_t = 1, help = msg!(cli_sh_seed))]
    seed: u64,
}

pub fn main(options: &Options) -> ExitCode {
    match run(options) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("ottla sh: {reason}");
            ExitCode::from(2)
        }
    }
}

fn run(options: &Options) -> Result<(), String> {
    let Options { version, brokers, controllers, seed } = *options;
    let usual = LabConfig::for_version(version);
    let config = LabConfig { brokers, controllers: controllers.unwrap_or(usual.controllers), seed, ..usual };
    let mut lab = Lab::new(config).map_err(|e| e.to_string())?;
    lab.settle();
    let mut terminals = 0;
    let mut shown = Shown::default();
    open(&mut lab, &mut terminals, 1);
    wait(&mut lab, &mut shown)?;
    for line in io::stdin().lock().lines() {
        let line = line.map_err(|e| e.to_string())?;
        let digit = |rest: &str| rest.starts_with(|c: char| c.is_ascii_digit());
        let step = if line.strip_prefix('[').is_some_and(digit) || line.starts_with("@ ") {
            Step::parse(&line).map_err(|e| e.to_string())?
        } else {
            Step::Type(0, line)
        };
        if let Step::Type(n, _) | Step::Interrupt(n) | Step::Suspend(n) | Step::EndOfInput(n) = &step {
            open(&mut lab, &mut terminals, n + 1);
        }
        step.take(&mut lab);
        wait(&mut lab, &mut shown)?;
    }
    Ok(())
}

fn open(lab: &mut Lab, terminals: &mut u32, wanted: u32) {
    while *terminals < wanted.min(16) {
        lab.apply(&LabInput::OpenTerminal);
        *terminals += 1;
    }
}

#[derive(Default)]
struct Shown {
    terminal: u32,
    line_open: bool,
}

fn wait(lab: &mut Lab, shown: &mut Shown) -> Result<(), String> {
    let limit = lab.now().plus_millis(LIMIT_MS);
    let mut silent_until = lab.now().plus_millis(QUIET_MS);
    loop {
        let more = lab.step(silent_until.min(limit));
        for editing in lab.take_editing() {
            eprintln!("{}", msg!(cli_sh_no_editor, file = editing.file));
            lab.apply(&LabInput::Edited { pid: editing.pid, text: None });
        }
        let chunks = lab.take_chunks();
        for chunk in &chunks {
            print(shown, chunk.terminal, chunk.stream, &chunk.text).map_err(|e| e.to_string())?;
        }
        if !chunks.is_empty() {
            silent_until = lab.now().plus_millis(QUIET_MS);
        }
        if !more {
            lab.run_until(silent_until.min(limit));
            return Ok(());
        }
    }
}

/// Prints a chunk; where another terminal speaks, its number stands first.
fn print(shown: &mut Shown, terminal: u32, stream: TerminalStream, text: &str) -> io::Result<()> {
    let mut out = io::stdout().lock();
    if terminal != shown.terminal {
        if shown.line_open {
            writeln!(out)?;
        }
        writeln!(out, "--- terminal {}", terminal + 1)?;
        (shown.terminal, shown.line_open) = (terminal, false);
    }
    if stream == TerminalStream::Stderr {
        out.flush()?;
        io::stderr().write_all(text.as_bytes())?;
    } else {
        out.write_all(text.as_bytes())?;
    }
    shown.line_open = !text.ends_with('\n');
    out.flush()
}
