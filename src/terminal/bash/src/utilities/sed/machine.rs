//! Executes a `sed` script. If the last input line has no newline, the pattern space is printed without one.

use super::script::{Action, Address, Command, Part, Substitute};
use crate::utilities::{
    io::Io,
    regex::{Match, Regex},
};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_command::files::{Files, resolve};
use ottla_world::Fd;

/// The maximum number of commands per input line, including the cycles that `D` restarts.
const MAX_STEPS: u32 = 1_000_000;
/// The size limit for appending with `H`, which scripts use to collect their whole input.
const MAX_HOLD: usize = 16 << 20;
/// The size limit for appending with `G`. It is lower, because each `G` copies the whole hold space.
const MAX_GET: usize = 1 << 20;
/// The line width of the `l` command.
const LIST_WIDTH: usize = 69;

/// Output queued for the end of the cycle.
#[derive(Clone, Debug)]
enum QueuedOutput {
    Text(Vec<u8>),
    File(String),
}

/// The outcome of a cycle.
enum CycleEnd {
    /// Print the pattern space, unless `-n` is set.
    Print,
    /// Discard the pattern space.
    Discard,
    /// `D`: restart with the remaining pattern space.
    Restart,
    /// `n` or `N` waits for another line.
    Waiting,
}

/// A script and its state.
#[derive(Clone, Debug, Default)]
pub(super) struct Machine {
    commands: Vec<Command>,
    silent: bool,
    end: u8,
    cwd: String,
    /// The current line number.
    pub number: u64,
    /// The name of the current input file.
    pub file: String,
    hold: Vec<u8>,
    /// The pattern space and command index at which to resume after `n` or `N`.
    suspended: Option<(Vec<u8>, usize)>,
    after: Vec<QueuedOutput>,
    /// The read offset of the `R` command in each file, and the data that is buffered from there on.
    read: OrderedMap<String, (u64, Bytes)>,
    /// Whether a substitution succeeded since the last input line or conditional branch.
    replaced: bool,
    regex: Option<Regex>,
    /// Whether the current line had a terminator.
    ended: bool,
    /// Whether the last output lacked a terminator. Reset for each `-i` file.
    pub missing_newline: bool,
    code: Option<u8>,
}

fn join(first: &mut Vec<u8>, second: &[u8], limit: usize) -> Result<(), String> {
    if first.len() + second.len() >= limit {
        return Err(crate::utilities::limit_message(limit, crate::utilities::Limit::HeldBytes));
    }
    first.push(b'\n');
    first.extend_from_slice(second);
    Ok(())
}

fn first_line(line: &[u8]) -> &[u8] {
    line.split(|b| *b == b'\n').next().unwrap_or_default()
}

/// Escapes and wraps a line for the `l` command.
fn escape_line(line: &[u8]) -> Vec<u8> {
    let mut out = String::new();
    let mut column = 0;
    for byte in line {
        let piece = match byte {
            7..=13 => format!("\\{}", char::from(b"abtnvfr"[usize::from(*byte) - 7])),
            b'\\' => "\\\\".to_owned(),
            b' '..=b'~' => char::from(*byte).to_string(),
            _ => format!("\\{byte:03o}"),
        };
        if column + piece.len() > LIST_WIDTH {
            out += "\\\n";
            column = 0;
        }
        column += piece.len();
        out += &piece;
    }
    (out + "$").into_bytes()
}

/// Builds the replacement for a match, applying `\U`, `\L`, `\u`, `\l` and `\E`.
fn replacement(new: &[Part], line: &[u8], found: &Match) -> Vec<u8> {
    let (mut out, mut case_mode, mut next_char_case) = (Vec::new(), None, None);
    for part in new {
        let piece: &[u8] = match part {
            Part::Text(text) => text,
            Part::Group(number) => found.text(line, *number),
            Part::Case(case @ ('u' | 'l')) => {
                next_char_case = Some(*case);
                continue;
            }
            Part::Case(case) => {
                (case_mode, next_char_case) = (Some(*case).filter(|case| *case != 'E'), None);
                continue;
            }
        };
        if piece.is_empty() || (case_mode.is_none() && next_char_case.is_none()) {
            out.extend_from_slice(piece);
            continue;
        }
        let text = String::from_utf8_lossy(piece);
        let mut chars = text.chars();
        let first = chars.next().map(|c| (c, next_char_case.take().or(case_mode)));
        for (c, case) in first.into_iter().chain(chars.map(|c| (c, case_mode))) {
            let changed: String = match case {
                Some('U' | 'u') => c.to_uppercase().collect(),
                Some(_) => c.to_lowercase().collect(),
                None => c.to_string(),
            };
            out.extend_from_slice(changed.as_bytes());
        }
    }
    out
}

impl Command {
    fn applies(&mut self, number: u64, line: &[u8], last: bool, regex: &mut Option<Regex>) -> Result<bool, String> {
        let mut hits = |address: &Address| {
            Ok::<bool, String>(match address {
                Address::Line(expected) => *expected == number,
                Address::Step(first, 0) => *first == number,
                Address::Step(first, step) => number >= *first && (number - first).is_multiple_of(*step),
                Address::Relative(_) | Address::Multiple(_) => false,
                Address::Last => last,
                Address::Match(given) => resolve_regex(given, regex)?.is_match(line)?,
            })
        };
        let selected = match (&self.from, &self.to, self.range_end) {
            (None, ..) => true,
            (Some(from), None, _) => hits(from)?,
            (Some(_), Some(to), Some(end)) => {
                self.range_end = (number < end && !hits(to)?).then_some(end);
                // If the range's end was skipped, this line is outside it.
                number <= end
            }
            (Some(from), Some(to), None) => {
                let begins = hits(from)?;
                let end = match to {
                    Address::Line(expected) => *expected,
                    Address::Relative(count) => number.saturating_add(*count),
                    Address::Multiple(divisor) => (number + 1).next_multiple_of((*divisor).max(1)),
                    Address::Last if last => number,
                    _ => u64::MAX,
                };
                self.range_end = (begins && number < end).then_some(end);
                begins
            }
        };
        Ok(selected != self.negated)
    }
}

/// Resolves an empty regex to the last one used, and remembers the result.
fn resolve_regex(given: &Option<Regex>, last: &mut Option<Regex>) -> Result<Regex, String> {
    if given.is_some() {
        last.clone_from(given);
    }
    last.clone().ok_or_else(|| "-e expression #1, char 0: no previous regular expression".to_owned())
}

impl Machine {
    /// Creates a machine for a script.
    pub(super) fn new(commands: Vec<Command>, silent: bool, end: u8, cwd: &str) -> Machine {
        Machine { commands, silent, end, cwd: cwd.to_owned(), file: "-".to_owned(), ..Machine::default() }
    }

    /// Creates or truncates the script's output files.
    pub(super) fn open_files(&mut self, io: &mut Io<'_, '_>) {
        for command in &self.commands {
            let name = match &command.action {
                Action::Write(name) | Action::WriteFirst(name) => Some(name),
                Action::Substitute(substitute) => substitute.file.as_ref(),
                _ => None,
            };
            if let Some(name) = name.filter(|name| !name.starts_with("/dev/std"))
                && let Err(error) = io.cx.disk().replace(&resolve(&self.cwd, name), b"")
            {
                io.error(format!("couldn't open file {name}: {error}"));
            }
        }
    }

    /// Prints a line, with a terminator if `ended`.
    fn print_line(&mut self, io: &mut Io<'_, '_>, line: &[u8], ended: bool) {
        if std::mem::replace(&mut self.missing_newline, !ended) {
            io.write(&[self.end]);
        }
        io.write(line);
        if ended {
            io.write(&[self.end]);
        }
    }

    fn write_file(&mut self, io: &mut Io<'_, '_>, name: &str, line: &[u8]) {
        let text = [line, &[self.end]].concat();
        match name {
            "/dev/stdout" => self.print_line(io, line, true),
            "/dev/stderr" => io.cx.print(Fd::Stderr, text),
            name => {
                if let Err(error) = io.cx.disk().append(&resolve(&self.cwd, name), &text) {
                    io.error(format!("couldn't write to {name}: {error}"));
                }
            }
        }
    }

    /// Reads the next line of a file for the `R` command.
    fn next_line(&mut self, io: &Io<'_, '_>, name: &str) -> Option<Vec<u8>> {
        let (offset, rest) = self.read.entry(name.to_owned()).or_default();
        if rest.is_empty() {
            *rest = Files::new(io.cx).read_from(&resolve(&self.cwd, name), *offset)?;
        }
        let length = rest.split_inclusive(|byte| *byte == self.end).next()?.len();
        *offset += length as u64;
        Some(rest.split_to(length).to_vec())
    }

    /// Prints the output queued by `a`, `r` and `R`.
    fn finish_line(&mut self, io: &mut Io<'_, '_>) {
        for after in std::mem::take(&mut self.after) {
            let text = match after {
                QueuedOutput::Text(text) => text,
                QueuedOutput::File(name) => {
                    Files::new(io.cx).read_all(&resolve(&self.cwd, &name)).map(|data| data.to_vec()).unwrap_or_default()
                }
            };
            match text.strip_suffix(b"\n") {
                Some(line) => self.print_line(io, line, true),
                None if text.is_empty() => {}
                None => self.print_line(io, &text, false),
            }
        }
    }

    /// Runs the script on one input line. Returns the exit code if `sed` must stop, for example after `q` or an error.
    pub(super) fn run(&mut self, io: &mut Io<'_, '_>, new: &[u8], last: bool) -> Option<u8> {
        self.number += 1;
        let stripped = new.strip_suffix(&[self.end]);
        self.ended = stripped.is_some();
        let new = stripped.unwrap_or(new);
        let (mut line, mut start) = match self.suspended.take() {
            // `N` appends to the saved pattern space. After `n`, it is empty.
            Some((mut line, start)) => {
                line.extend_from_slice(new);
                (line, start)
            }
            None => (new.to_vec(), 0),
        };
        if start == 0 {
            self.replaced = false;
        }
        let mut steps = 0;
        loop {
            let cycle_end = self.script(io, &mut line, start, last, &mut steps).unwrap_or_else(|message| {
                io.error(message);
                self.code = Some(1);
                CycleEnd::Discard
            });
            if matches!(cycle_end, CycleEnd::Print) && !self.silent {
                self.print_line(io, &line, self.ended);
            }
            self.finish_line(io);
            if !matches!(cycle_end, CycleEnd::Restart) || self.code.is_some() {
                return self.code;
            }
            start = 0;
        }
    }

    fn script(
        &mut self,
        io: &mut Io<'_, '_>,
        line: &mut Vec<u8>,
        start: usize,
        last: bool,
        steps: &mut u32,
    ) -> Result<CycleEnd, String> {
        let mut at = start;
        while let Some(command) = self.commands.get_mut(at) {
            at += 1;
            *steps += 1;
            if *steps > MAX_STEPS {
                return Err("a loop without end".to_owned());
            }
            let applies = command.applies(self.number, line, last, &mut self.regex)?;
            let is_mid_range = command.range_end.is_some() && !command.negated;
            match &command.action {
                Action::Block(end) if !applies => at = *end,
                _ if !applies => {}
                Action::Branch { to, replaced } => {
                    let (to, replaced) = (to.clone(), *replaced);
                    if replaced.is_none_or(|expected| expected == self.replaced) {
                        let is_label = |c: &Command| matches!(&c.action, Action::Label(name) if *name == to);
                        at = self.commands.iter().position(is_label).unwrap_or(usize::MAX);
                    }
                    self.replaced &= replaced.is_none();
                }
                Action::Next { .. } if last => {
                    self.code = Some(0);
                    return Ok(CycleEnd::Print);
                }
                Action::Next { add } => {
                    let add = *add;
                    return Ok(self.suspend(io, line, at, add));
                }
                Action::DeleteFirst if line.contains(&b'\n') => {
                    line.drain(..=first_line(line).len());
                    return Ok(CycleEnd::Restart);
                }
                Action::Delete | Action::DeleteFirst => return Ok(CycleEnd::Discard),
                Action::Change(text) => {
                    // For a range, print the text only once, at its last line.
                    if !is_mid_range {
                        let text = text.clone();
                        self.print_line(io, text.strip_suffix(b"\n").unwrap_or(&text), true);
                    }
                    return Ok(CycleEnd::Discard);
                }
                Action::Quit(code, prints) => {
                    self.code = Some(*code);
                    return Ok(if *prints { CycleEnd::Print } else { CycleEnd::Discard });
                }
                action => {
                    let action = action.clone();
                    self.execute(io, line, &action)?;
                }
            }
        }
        Ok(CycleEnd::Print)
    }

    /// Runs a command that does not affect control flow.
    fn execute(&mut self, io: &mut Io<'_, '_>, line: &mut Vec<u8>, action: &Action) -> Result<(), String> {
        match action {
            Action::Substitute(substitute) => return self.substitute(io, line, substitute),
            Action::Transliterate(pairs) => {
                let map = |c| pairs.iter().find(|(from, _)| *from == c).map_or(c, |(_, to)| *to);
                *line = String::from_utf8_lossy(line).chars().map(map).collect::<String>().into_bytes();
            }
            Action::Print => self.print_line(io, line, self.ended),
            Action::List => self.print_line(io, &escape_line(line), true),
            Action::PrintFirst => self.print_line(io, first_line(line), true),
            Action::LineNumber => self.print_line(io, self.number.to_string().as_bytes(), true),
            Action::FileName => self.print_line(io, self.file.clone().as_bytes(), true),
            Action::Append(text) => self.after.push(QueuedOutput::Text(text.clone())),
            Action::Read(name) => self.after.push(QueuedOutput::File(name.clone())),
            Action::ReadLine(name) => {
                let line = self.next_line(io, name).map(QueuedOutput::Text);
                self.after.extend(line);
            }
            Action::Insert(text) => self.print_line(io, text.strip_suffix(b"\n").unwrap_or(text), true),
            Action::Write(name) => self.write_file(io, name, line),
            Action::WriteFirst(name) => self.write_file(io, name, first_line(line)),
            Action::Hold { add: false } => self.hold.clone_from(line),
            Action::Hold { add: true } => join(&mut self.hold, line, MAX_HOLD)?,
            Action::Get { add: false } => line.clone_from(&self.hold),
            Action::Get { add: true } => join(line, &self.hold, MAX_GET)?,
            Action::Exchange => std::mem::swap(line, &mut self.hold),
            Action::Empty => line.clear(),
            _ => {}
        }
        Ok(())
    }

    fn substitute(&mut self, io: &mut Io<'_, '_>, line: &mut Vec<u8>, command: &Substitute) -> Result<(), String> {
        let regex = resolve_regex(&command.regex, &mut self.regex)?;
        let all = match command.global || command.nth > 1 {
            true => regex.find_all(line)?,
            false => regex.find(line, 0)?.into_iter().collect(),
        };
        let (mut out, mut copied) = (Vec::new(), 0);
        let max_replacements = if command.global { usize::MAX } else { 1 };
        let mut hits = all.iter().skip(command.nth - 1).take(max_replacements).peekable();
        if hits.peek().is_none() {
            return Ok(());
        }
        for found in hits {
            let range = found.range();
            out.extend_from_slice(&line[copied..range.start]);
            out.extend(replacement(&command.new, line, found));
            copied = range.end;
        }
        out.extend_from_slice(&line[copied..]);
        *line = out;
        self.replaced = true;
        if command.print {
            self.print_line(io, line, self.ended);
        }
        if let Some(name) = &command.file {
            self.write_file(io, name, line);
        }
        Ok(())
    }

    /// Suspends the script until the next line, for `n` and `N`.
    fn suspend(&mut self, io: &mut Io<'_, '_>, line: &mut Vec<u8>, at: usize, add: bool) -> CycleEnd {
        if add {
            line.push(b'\n');
            self.suspended = Some((std::mem::take(line), at));
        } else {
            if !self.silent {
                self.print_line(io, line, self.ended);
            }
            self.suspended = Some((Vec::new(), at));
        }
        CycleEnd::Waiting
    }
}
