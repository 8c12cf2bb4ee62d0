//! What a small tool prints. Serves the tools; invariant: output is gathered during one input and written at its end, standard
//! output before standard error.

use ottla_world::{Context, Fd};

const MAX_BYTES: usize = 32 << 20;

/// The tool's streams and context during one input.
#[derive(Debug)]
pub struct Io<'a, 'w> {
    /// The context.
    pub cx: &'a mut Context<'w>,
    /// The tool's name, which stands before its errors.
    pub name: &'static str,
    out: Vec<u8>,
    err: Vec<u8>,
    /// `err` contains an error message, not just statistics or progress.
    has_error: bool,
    /// What a filter that has enough did not use of its last piece of input.
    pub unused: Vec<u8>,
}

impl<'a, 'w> Io<'a, 'w> {
    /// Streams with nothing in them.
    pub fn new(cx: &'a mut Context<'w>, name: &'static str) -> Io<'a, 'w> {
        Io { cx, name, out: Vec::new(), err: Vec::new(), has_error: false, unused: Vec::new() }
    }

    /// Writes bytes as they are.
    pub fn write(&mut self, data: &[u8]) {
        self.out.extend_from_slice(data);
    }

    /// Writes a line.
    pub fn line(&mut self, line: impl AsRef<[u8]>) {
        self.out.extend_from_slice(line.as_ref());
        self.out.push(b'\n');
    }

    /// Writes `name: message` to standard error.
    pub fn error(&mut self, message: impl AsRef<str>) {
        self.has_error = true;
        self.err.extend_from_slice(format!("{}: {}\n", self.name, message.as_ref()).as_bytes());
    }

    /// Writes an error to standard error, without the tool's name.
    pub fn error_line(&mut self, line: &str) {
        self.has_error = true;
        self.complain(format!("{line}\n"));
    }

    /// Writes to standard error as it is.
    pub fn complain(&mut self, text: impl AsRef<[u8]>) {
        self.err.extend_from_slice(text.as_ref());
    }

    /// Writes why a tool does not start: its name stands before it, unless it says how the tool is used.
    pub fn failure(&mut self, message: &str) {
        match message.starts_with("Usage: ") || message.starts_with("parse error: ") {
            true => self.complain(format!("{message}\n")),
            false => self.error(message),
        }
    }

    /// Whether there is no room for more at once; that is said then. For tools that make much of little.
    pub fn is_full(&mut self) -> bool {
        let is_full = self.out.len() > MAX_BYTES;
        if is_full {
            self.error(super::beyond(MAX_BYTES, super::Limit::Bytes));
        }
        is_full
    }

    /// What was written to standard output so far, which is then not handed on.
    pub fn take_out(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.out)
    }

    /// Hands everything to the world.
    pub fn finish(mut self) {
        self.flush();
    }

    /// Hands on what there is so far, before another program prints.
    pub fn flush(&mut self) {
        for (fd, data) in [(Fd::Stdout, &mut self.out), (Fd::Stderr, &mut self.err)] {
            if fd == Fd::Stderr && std::mem::take(&mut self.has_error) {
                self.cx.note(crate::ErrorMessage);
            }
            if !data.is_empty() {
                self.cx.print(fd, std::mem::take(data));
            }
        }
    }
}
