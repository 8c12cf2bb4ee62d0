//! Collects a turn's output, counts its instructions, and stops the program at either limit.

use crate::limits::{Limit, MAX_INSTRUCTIONS, MAX_MEMORY, MAX_OUTPUT};
use monty_types::{BASELINE_MEMORY, LIVE_MEMORY, MontyException, PrintWriter, PrintWriterCallback};
use ottla_interpreter::Stream;
use std::{borrow::Cow, sync::atomic::Ordering::Relaxed};

/// Monty calls [`PrintWriterCallback::poll_flush`] once in this many instructions.
const INSTRUCTIONS_PER_POLL: u64 = 256;

/// A program can catch an error that `poll_flush` returns, but not Monty's memory limit. To stop a program, the meter therefore
/// reports this much extra memory as used.
const PHANTOM_MEMORY: usize = 2 * MAX_MEMORY;

/// The output and the instruction count of one turn.
#[derive(Default)]
pub(crate) struct Meter {
    pub(crate) output: Vec<(Stream, String)>,
    printed: usize,
    instructions: u64,
    exceeded: Option<Limit>,
}

/// Excludes everything that is allocated now from the memory limit.
pub(crate) fn reset_memory_baseline() {
    BASELINE_MEMORY.store(LIVE_MEMORY.load(Relaxed), Relaxed);
}

impl Meter {
    pub(crate) fn writer(&mut self) -> PrintWriter<'_> {
        PrintWriter::Callback(self)
    }

    /// Starts counting from zero, and returns the limit that was exceeded, if any.
    pub(crate) fn reset(&mut self) -> Option<Limit> {
        self.printed = 0;
        self.instructions = 0;
        self.exceeded.take().inspect(|_| {
            LIVE_MEMORY.fetch_sub(PHANTOM_MEMORY, Relaxed);
        })
    }

    pub(crate) fn exceeded(&self) -> Option<Limit> {
        self.exceeded
    }

    /// Adds output without counting it.
    pub(crate) fn append(&mut self, stream: Stream, text: &str) {
        match self.output.last_mut() {
            _ if text.is_empty() => {}
            Some((last, buffer)) if *last == stream => buffer.push_str(text),
            _ => self.output.push((stream, text.to_owned())),
        }
    }

    fn stop(&mut self, limit: Limit) {
        if self.exceeded.is_none() {
            self.exceeded = Some(limit);
            LIVE_MEMORY.fetch_add(PHANTOM_MEMORY, Relaxed);
        }
    }

    fn write(&mut self, stream: Stream, text: &str) -> Result<(), MontyException> {
        if self.exceeded.is_none() {
            let fitting = &text[..text.floor_char_boundary(MAX_OUTPUT - self.printed)];
            self.printed += fitting.len();
            self.append(stream, fitting);
            if fitting.len() < text.len() {
                self.append(stream, "\n");
                self.stop(Limit::Output);
            }
        }
        Ok(())
    }
}

impl PrintWriterCallback for Meter {
    fn stdout_write(&mut self, text: Cow<'_, str>) -> Result<(), MontyException> {
        self.write(Stream::Stdout, &text)
    }

    fn stdout_push(&mut self, end: char) -> Result<(), MontyException> {
        self.write(Stream::Stdout, end.encode_utf8(&mut [0; 4]))
    }

    fn stderr_write(&mut self, text: Cow<'_, str>) -> Result<(), MontyException> {
        self.write(Stream::Stderr, &text)
    }

    fn stderr_push(&mut self, end: char) -> Result<(), MontyException> {
        self.write(Stream::Stderr, end.encode_utf8(&mut [0; 4]))
    }

    fn poll_flush(&mut self) -> Result<(), MontyException> {
        self.instructions += INSTRUCTIONS_PER_POLL;
        if self.instructions > MAX_INSTRUCTIONS {
            self.stop(Limit::Instructions);
        }
        Ok(())
    }
}
