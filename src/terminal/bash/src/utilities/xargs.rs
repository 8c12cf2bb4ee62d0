//! `xargs`. Commands run sequentially. If one fails, the exit code is 123. If one exits with 255, `xargs` stops with 124.

use super::{args, io::Io, new_program};
use ottla_command::program::{Invocation, Program};
use ottla_world::{Context, Fd, Input, Process, Source, Stdio, Time};
use std::{any::Any, collections::VecDeque};

#[derive(Clone, Debug)]
struct Xargs {
    invocation: Invocation,
    input: Vec<u8>,
    /// The arguments of each remaining command.
    runs: VecDeque<Vec<String>>,
    failed: bool,
    /// The name of the command to run.
    name: String,
    /// `-t`: prints each command before running it.
    verbose: bool,
}

/// Parses the `-d` value: a character or an escape.
fn delimiter(text: &str) -> Option<char> {
    match text {
        "\\n" => Some('\n'),
        "\\t" => Some('\t'),
        "\\0" => Some('\0'),
        text => text.chars().next(),
    }
}

/// Creates the `xargs` process.
pub(super) fn start(invocation: &Invocation) -> Program {
    let invocation = invocation.clone();
    new_program(
        Xargs {
            invocation,
            input: Vec::new(),
            runs: VecDeque::new(),
            failed: false,
            name: String::new(),
            verbose: false,
        },
        true,
    )
}

/// The maximum number of commands.
const MAX_RUNS: usize = 100_000;

fn check_run_limit(runs: usize) -> Result<(), String> {
    if runs > MAX_RUNS { Err(super::limit_message(MAX_RUNS, super::Limit::Commands)) } else { Ok(()) }
}

/// Splits the input into words, honouring quotes and backslashes. With `by_line`, only a newline ends a word.
fn words(input: &str, by_line: bool) -> Result<Vec<String>, String> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut chars = input.chars();
    while let Some(c) = chars.next() {
        match c {
            '\'' | '"' => {
                let word = word.get_or_insert_default();
                loop {
                    match chars.next() {
                        Some(next) if next == c => break,
                        None | Some('\n') => {
                            let kind = if c == '"' { "double" } else { "single" };
                            return Err(format!(
                                "unmatched {kind} quote; by default quotes are special to xargs unless you use the -0 option"
                            ));
                        }
                        Some(next) => word.push(next),
                    }
                }
            }
            '\\' => word.get_or_insert_default().extend(chars.next()),
            c if c.is_whitespace() && (!by_line || c == '\n' || word.is_none()) => words.extend(word.take()),
            c => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);
    Ok(words)
}

impl Xargs {
    fn plan(&mut self) -> Result<(), String> {
        let args = args::before_command("xargs", &self.invocation.args)?;
        self.verbose = args.has('t');
        let (name, fixed) = match args.operands.split_first() {
            Some((name, fixed)) => (name.clone(), fixed.to_vec()),
            None => ("echo".to_owned(), Vec::new()),
        };
        self.name = name;
        let input = String::from_utf8_lossy(&self.input).into_owned();
        let number = |letter| match args.value(letter) {
            Some(n) => match n.parse::<usize>() {
                Ok(n) if n > 0 => Ok(Some(n)),
                _ => Err(format!("invalid number \"{n}\" for -{letter} option")),
            },
            None => Ok(None),
        };
        let placeholder = args.value('I').filter(|placeholder| !placeholder.is_empty());
        let separator = if args.has('0') { Some('\0') } else { args.value('d').and_then(delimiter) };
        let words = match separator {
            Some(separator) => {
                let input = input.strip_suffix(separator).unwrap_or(&input);
                if input.is_empty() { Vec::new() } else { input.split(separator).map(str::to_owned).collect() }
            }
            None => words(&input, placeholder.is_some())?,
        };
        if let Some(placeholder) = placeholder {
            check_run_limit(words.len())?;
            self.runs = words.iter().map(|word| fixed.iter().map(|a| a.replace(placeholder, word)).collect()).collect();
            return Ok(());
        }
        let chunks: Vec<Vec<String>> = match (number('n')?, number('L')?) {
            (Some(size), _) => words.chunks(size).map(<[String]>::to_vec).collect(),
            (None, Some(lines)) => {
                let input_lines: Vec<&str> = input.lines().filter(|l| !l.trim().is_empty()).collect();
                input_lines
                    .chunks(lines)
                    .map(|lines| self::words(&lines.join("\n"), false))
                    .collect::<Result<_, _>>()?
            }
            (None, None) if words.is_empty() => Vec::new(),
            (None, None) => vec![words],
        };
        check_run_limit(chunks.len())?;
        self.runs = chunks.into_iter().map(|chunk| [fixed.as_slice(), &chunk].concat()).collect();
        if self.runs.is_empty() && !args.has('r') {
            self.runs = VecDeque::from([fixed]);
        }
        Ok(())
    }

    fn next(&mut self, cx: &mut Context<'_>) {
        let Some(args) = self.runs.pop_front() else {
            return cx.exit(if self.failed { 123 } else { 0 });
        };
        let run = Invocation { name: self.name.clone(), args, ..self.invocation.clone() };
        let stdio = Stdio { stdin: Source::Null, ..cx.stdio().clone() };
        if self.verbose {
            cx.print(Fd::Stderr, format!("{}\n", run.command_line()));
        }
        if run.spawn(cx, stdio).is_none() {
            let mut io = Io::new(cx, "xargs");
            io.error(format!("{}: No such file or directory", run.name));
            io.finish();
            cx.exit(127);
        }
    }
}

impl Process for Xargs {
    fn name(&self) -> &str {
        "xargs"
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: Input) {
        match input {
            Input::Stdin(data) => self.input.extend_from_slice(&data),
            Input::StdinClosed => match self.plan() {
                Ok(()) => self.next(cx),
                Err(message) => {
                    let mut io = Io::new(cx, "xargs");
                    io.error(message);
                    io.finish();
                    cx.exit(1);
                }
            },
            Input::ChildExited { status, .. } if status.shell_code() == 255 => {
                let mut io = Io::new(cx, "xargs");
                io.error(format!("{}: exited with status 255; aborting", self.name));
                io.finish();
                cx.exit(124);
            }
            Input::ChildExited { status, .. } => {
                self.failed |= status.shell_code() != 0;
                self.next(cx);
            }
            Input::Signal(signal) => cx.exit(128 + signal.number()),
            _ => {}
        }
    }

    fn next_wakeup(&self) -> Option<Time> {
        None
    }

    fn boxed_clone(&self) -> Box<dyn Process> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}
