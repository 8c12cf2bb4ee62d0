//! Splits `awk`'s files and stdin into records. Only complete records are returned.

use super::{io::Stop, run::Machine, value::text_of};
use crate::utilities::io::Io;
use ottla_command::files::{Files, resolve};
use std::collections::VecDeque;

/// The input state.
#[derive(Clone, Debug, Default)]
pub(super) struct Input {
    /// The remaining file and assignment operands; `-` is stdin.
    pub files: VecDeque<String>,
    /// The working directory.
    pub cwd: String,
    /// Buffered data from the current source, with one character per byte.
    data: String,
    /// The offset of the next record in `data`.
    start: usize,
    /// The number of bytes after `start` in which no separator begins.
    searched: usize,
    /// Whether the current source is stdin, so more data may arrive.
    open: bool,
    /// Data that arrived on stdin while it was not the current source.
    pub pending_stdin: Vec<u8>,
    /// Whether standard input has ended.
    pub ended: bool,
    started: bool,
}

/// The result of reading a record.
pub(super) enum Next {
    /// A record.
    Record(String),
    /// More input is needed.
    Wait,
    /// The end of the input.
    End,
}

impl Input {
    /// Creates an empty input.
    pub(super) fn new(cwd: &str) -> Input {
        Input { cwd: cwd.to_owned(), ..Input::default() }
    }

    /// Buffers data from stdin.
    pub(super) fn add(&mut self, data: &[u8]) {
        if !self.open {
            return self.pending_stdin.extend_from_slice(data);
        }
        if self.start > self.data.len() / 2 {
            self.data.drain(..self.start);
            self.start = 0;
        }
        self.data += &text_of(data);
    }

    /// Discards the rest of the current file.
    pub(super) fn skip_file(&mut self) {
        (self.data, self.open) = (String::new(), false);
        self.skip_to(0);
    }

    /// Continues at an offset from [`Input::peek`].
    pub(super) fn skip_to(&mut self, offset: usize) {
        (self.start, self.searched) = (offset, 0);
    }

    /// Returns up to `count` buffered records without consuming them, and the offset after each.
    pub(super) fn peek(&mut self, machine: &mut Machine, count: usize) -> (Vec<String>, Vec<usize>) {
        let position = (self.start, self.searched);
        let next = || Some((self.take_record(machine).ok()??, self.start));
        let records = std::iter::from_fn(next).take(count).unzip();
        (self.start, self.searched) = position;
        records
    }

    /// Whether the current source has no more data than is buffered.
    fn is_at_eof(&self) -> bool {
        !self.open || self.ended
    }

    /// Reads the next record, opening files and applying assignment operands as they are reached.
    ///
    /// # Errors
    /// Fails if a file is missing or `RS` cannot be compiled or matched.
    pub(super) fn next(&mut self, io: &Io<'_, '_>, machine: &mut Machine) -> Result<Next, Stop> {
        loop {
            if let Some(record) = self.take_record(machine)? {
                return Ok(Next::Record(record));
            }
            if !self.is_at_eof() {
                return Ok(Next::Wait);
            }
            self.skip_file();
            let name = match self.files.pop_front() {
                Some(name) => name,
                None if self.started => return Ok(Next::End),
                None => "-".to_owned(),
            };
            let is_name = |name: &str| name.starts_with(|c: char| c == '_' || c.is_ascii_alphabetic());
            if let Some((variable, value)) = name.split_once('=').filter(|(variable, _)| {
                is_name(variable) && variable.chars().all(|c| c == '_' || c.is_ascii_alphanumeric())
            }) {
                machine.set(variable, &super::parse::unescaped(&text_of(value.as_bytes())));
                continue;
            }
            self.started = true;
            if name == "-" || name == "/dev/stdin" {
                (self.data, self.open) = (text_of(&std::mem::take(&mut self.pending_stdin)), true);
                continue;
            }
            machine.begin_file(&name);
            if name != "/dev/null" {
                let data = Files::new(io.cx).read_all(&resolve(&self.cwd, &name));
                self.data = text_of(&data.ok_or_else(|| format!("cannot open {name} (No such file or directory)"))?);
            }
        }
    }

    /// Consumes the first buffered record. In paragraph mode, first discards leading newlines.
    fn take_record(&mut self, machine: &mut Machine) -> Result<Option<String>, Stop> {
        let separator = machine.global_string("RS");
        let newlines = |text: &str| text.bytes().take_while(|byte| *byte == b'\n').count();
        if separator.is_empty() {
            self.start += newlines(&self.data[self.start..]);
        }
        let (data, at_eof) = (&self.data[self.start..], self.is_at_eof());
        let find = |end: &str| data[self.searched..].find(end).map(|at| self.searched + at);
        let found = match separator.chars().count() {
            0 => find("\n\n").map(|at| at..at + newlines(&data[at..])),
            1 => find(&separator).map(|at| at..at + separator.len()),
            _ => {
                let found = machine.pattern(&separator)?.find(data.as_bytes(), 0)?.map(|found| found.range());
                found.filter(|range| !range.is_empty() && (at_eof || range.end < data.len()))
            }
        };
        let (record, length) = match found {
            Some(range) => (&data[..range.start], range.end),
            None if at_eof && !data.is_empty() => {
                (data.strip_suffix('\n').filter(|_| separator.is_empty()).unwrap_or(data), data.len())
            }
            None => {
                // The last character may be the first newline of a blank line.
                self.searched = data.floor_char_boundary(data.len().saturating_sub(1));
                return Ok(None);
            }
        };
        let record = record.to_owned();
        self.skip_to(self.start + length);
        Ok(Some(record))
    }
}
