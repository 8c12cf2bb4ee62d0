//! Terminals, pipes and captures, which back the standard streams.
//!
//! A typed line goes to the first foreground process that reads standard input. If there is none, the line is buffered.

use super::{World, event::Event};
use crate::{CaptureId, ExitStatus, Fd, Input, Note, Pid, PipeId, Signal, Sink, Source, Stdio, TerminalId, TraceEvent};
use bytes::Bytes;
use std::collections::VecDeque;

/// A terminal, with its foreground processes and type-ahead buffer.
#[derive(Clone, Debug, Default)]
pub struct Terminal {
    foreground: Vec<Pid>,
    typed: VecDeque<TerminalInput>,
}

#[derive(Clone, Debug)]
enum TerminalInput {
    Line(Bytes),
    EndOfInput,
}

impl Terminal {
    /// The processes in the foreground.
    pub fn foreground(&self) -> &[Pid] {
        &self.foreground
    }
}

/// A pipe with at most one active reader and any number of writers. Other processes may hold the read end without reading, for
/// example to pass it to a child.
#[derive(Clone, Debug, Default)]
pub(super) struct Pipe {
    pub(super) reader: Option<PipeReader>,
    pub(super) holders: u32,
    pub(super) had_holder: bool,
    pub(super) writers: u32,
    pub(super) had_writer: bool,
    pub(super) buffered: Vec<Bytes>,
    /// The number of leading entries in `buffered` that were pushed back.
    pub(super) pushed_back: usize,
    /// Whether the pipe represents a file, so that unused input remains for the next reader.
    pub(super) is_file: bool,
}

impl Pipe {
    /// Whether the read end has been closed by every process that held it.
    pub(super) fn is_broken(&self) -> bool {
        self.had_holder && self.holders == 0
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PipeReader {
    pub(super) pid: Pid,
    pub(super) as_stdin: bool,
}

impl PipeReader {
    pub(super) fn data(self, pipe: PipeId, data: Bytes) -> Input {
        if self.as_stdin { Input::Stdin(data) } else { Input::Piped { pipe, data } }
    }

    fn eof(self, pipe: PipeId) -> Input {
        if self.as_stdin { Input::StdinClosed } else { Input::PipeClosed { pipe } }
    }
}

impl World {
    /// Adds a terminal with no foreground process.
    pub fn add_terminal(&mut self) -> TerminalId {
        self.terminals.push(Terminal::default());
        TerminalId(self.terminals.len() as u32 - 1)
    }

    /// The terminal with this ID.
    pub fn terminal(&self, id: TerminalId) -> &Terminal {
        &self.terminals[id.0 as usize]
    }

    /// Creates a capture buffer. Read it with [`World::take_capture`].
    pub fn new_capture(&mut self) -> CaptureId {
        let id = self.ids.capture();
        self.captures.insert(id, Vec::new());
        id
    }

    /// Takes the output captured since the last call.
    pub fn take_capture(&mut self, id: CaptureId) -> Vec<u8> {
        self.captures.get_mut(&id).map(std::mem::take).unwrap_or_default()
    }

    /// Types a line at a terminal. The newline is added.
    pub fn type_line(&mut self, id: TerminalId, line: &str) {
        let mut data = line.as_bytes().to_vec();
        data.push(b'\n');
        self.terminals[id.0 as usize].typed.push_back(TerminalInput::Line(data.into()));
        self.deliver_typed_input(id);
    }

    /// Sends EOF to a terminal's reader, like Ctrl-D on an empty line.
    pub fn type_end_of_input(&mut self, id: TerminalId) {
        self.terminals[id.0 as usize].typed.push_back(TerminalInput::EndOfInput);
        self.deliver_typed_input(id);
    }

    /// Handles Ctrl-C: discards buffered input and sends SIGINT to the foreground processes.
    pub fn type_interrupt(&mut self, id: TerminalId) {
        let terminal = &mut self.terminals[id.0 as usize];
        terminal.typed.clear();
        for pid in terminal.foreground.clone() {
            self.signal(pid, Signal::Interrupt);
        }
    }

    /// Handles Ctrl-Z: stops the foreground processes that do not ignore SIGTSTP.
    pub fn type_suspend(&mut self, id: TerminalId) {
        for pid in self.terminals[id.0 as usize].foreground.clone() {
            if self.slots.get(&pid).is_some_and(|slot| !slot.process.ignores_suspend()) {
                self.signal(pid, Signal::Stop);
            }
        }
    }

    pub(super) fn give_back(&mut self, caller: Pid, id: TerminalId, data: Bytes) {
        if let Some(terminal) = self.terminals.get_mut(id.0 as usize) {
            terminal.typed.push_back(TerminalInput::Line(data));
            // Redelivering the line to the same process would loop forever without advancing time.
            if self.terminal_reader(id) != Some(caller) {
                self.deliver_typed_input(id);
            }
        }
    }

    pub(super) fn read_stdin(&mut self, pid: Pid) {
        let Some(slot) = self.slots.get_mut(&pid) else { return };
        let was_reading = std::mem::replace(&mut slot.reads_stdin, true);
        match slot.stdio.stdin {
            Source::Terminal(id) => self.share_foreground(pid, id, vec![pid]),
            Source::Pipe(id) if !was_reading => {
                self.pipes.entry(id).or_default().holders -= 1;
                self.hold_pipe(id, Some(PipeReader { pid, as_stdin: true }));
            }
            Source::Pipe(_) | Source::Null | Source::Bytes(_) => {}
        }
    }

    /// Puts processes into a terminal's foreground (`tcsetpgrp`).
    pub fn set_foreground(&mut self, id: TerminalId, pids: Vec<Pid>) {
        if let Some(terminal) = self.terminals.get_mut(id.0 as usize) {
            terminal.foreground = pids;
            self.deliver_typed_input(id);
        }
    }

    pub(super) fn share_foreground(&mut self, caller: Pid, id: TerminalId, mut pids: Vec<Pid>) {
        let is_in_foreground = |terminal: &&mut Terminal| terminal.foreground.contains(&caller);
        if let Some(terminal) = self.terminals.get_mut(id.0 as usize).filter(is_in_foreground) {
            terminal.foreground.retain(|pid| !pids.contains(pid) && self.slots.contains_key(pid));
            pids.append(&mut terminal.foreground);
            terminal.foreground = pids;
            self.deliver_typed_input(id);
        }
    }

    /// The first foreground process that reads from the terminal.
    fn terminal_reader(&self, id: TerminalId) -> Option<Pid> {
        self.terminals[id.0 as usize].foreground.iter().copied().find(|pid| {
            let slot = self.slots.get(pid);
            slot.is_some_and(|s| s.reads_stdin && s.stdio.stdin == Source::Terminal(id))
        })
    }

    /// Whether a foreground process reads from the terminal.
    pub fn is_read(&self, id: TerminalId) -> bool {
        self.terminal_reader(id).is_some()
    }

    fn deliver_typed_input(&mut self, id: TerminalId) {
        let Some(pid) = self.terminal_reader(id) else { return };
        while let Some(typed) = self.terminals[id.0 as usize].typed.pop_front() {
            let input = match typed {
                TerminalInput::Line(data) => Input::Stdin(data),
                TerminalInput::EndOfInput => Input::StdinClosed,
            };
            self.schedule(self.now, Event::Input { pid, input });
        }
    }

    pub(super) fn open_streams(&mut self, pid: Pid, stdio: &Stdio, reads_stdin: bool) {
        for sink in [&stdio.stdout, &stdio.stderr] {
            if let Sink::Pipe(id) = sink {
                let pipe = self.pipes.entry(*id).or_default();
                (pipe.writers, pipe.had_writer) = (pipe.writers + 1, true);
            }
        }
        if let Source::Pipe(id) = stdio.stdin {
            self.hold_pipe(id, reads_stdin.then_some(PipeReader { pid, as_stdin: true }));
        }
    }

    pub(super) fn read_pipe(&mut self, pid: Pid, id: PipeId) {
        self.hold_pipe(id, Some(PipeReader { pid, as_stdin: false }));
    }

    pub(super) fn hold_pipe(&mut self, id: PipeId, reader: Option<PipeReader>) {
        let pipe = self.pipes.entry(id).or_default();
        (pipe.holders, pipe.had_holder) = (pipe.holders + 1, true);
        let Some(reader) = reader else { return };
        pipe.reader = Some(reader);
        let ended = pipe.had_writer && pipe.writers == 0;
        for data in pipe.take_buffered() {
            self.schedule(self.now, Event::Input { pid: reader.pid, input: reader.data(id, data) });
        }
        if ended {
            self.schedule(self.now, Event::Input { pid: reader.pid, input: reader.eof(id) });
        }
    }

    /// Fixes up standard input after `exec`: avoids counting a pipe's holder twice, and delivers buffered terminal input.
    pub(super) fn reattach_stdin(&mut self, stdio: &Stdio) {
        match stdio.stdin {
            Source::Pipe(id) => self.pipes.entry(id).or_default().holders -= 1,
            Source::Terminal(id) => self.deliver_typed_input(id),
            Source::Null | Source::Bytes(_) => {}
        }
    }

    /// Closes the pipes, other than standard input, that an exiting process reads.
    pub(super) fn close_read_pipes(&mut self, pid: Pid) {
        for pipe in self.pipes.values_mut() {
            if pipe.reader == Some(PipeReader { pid, as_stdin: false }) {
                (pipe.reader, pipe.holders) = (None, pipe.holders - 1);
            }
        }
        self.pipes.retain(|_, pipe| pipe.holders > 0 || pipe.writers > 0 || !pipe.had_holder);
    }

    pub(super) fn close_streams(&mut self, pid: Pid, stdio: &Stdio, unread: Vec<Bytes>) {
        for sink in [&stdio.stdout, &stdio.stderr] {
            if let Sink::Pipe(id) = sink {
                self.close_writer(*id);
            }
        }
        match stdio.stdin {
            Source::Pipe(id) => {
                if let Some(pipe) = self.pipes.get_mut(&id) {
                    pipe.holders -= 1;
                    if pipe.reader == Some(PipeReader { pid, as_stdin: true }) {
                        pipe.reader = None;
                        pipe.buffered.splice(pipe.pushed_back..pipe.pushed_back, unread);
                    }
                    if pipe.holders == 0 && pipe.writers == 0 {
                        self.pipes.remove(&id);
                    }
                }
            }
            Source::Terminal(id) => {
                let terminal = &mut self.terminals[id.0 as usize];
                unread.into_iter().rev().for_each(|data| terminal.typed.push_front(TerminalInput::Line(data)));
                terminal.foreground.retain(|p| *p != pid);
            }
            Source::Null | Source::Bytes(_) => {}
        }
    }

    pub(super) fn close_writer(&mut self, id: PipeId) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        pipe.writers -= 1;
        if pipe.writers > 0 {
            return;
        }
        let reader = pipe.reader;
        if pipe.holders == 0 {
            self.pipes.remove(&id);
        }
        if let Some(reader) = reader {
            self.schedule(self.now, Event::Input { pid: reader.pid, input: reader.eof(id) });
        }
    }

    pub(super) fn print(&mut self, pid: Pid, fd: Fd, data: Bytes) {
        let Some(slot) = self.slots.get(&pid) else { return };
        self.write(pid, fd, slot.stdio.sink(fd).clone(), data);
    }

    pub(super) fn write(&mut self, pid: Pid, fd: Fd, sink: Sink, data: Bytes) {
        let at = self.now;
        self.digest.bytes(&data);
        match &sink {
            Sink::Null | Sink::Terminal(_) => {}
            Sink::File(path) => {
                let host = self.slots.get(&pid).map_or_else(|| self.infos[&pid].host, |slot| slot.output_host);
                let disk = &mut self.hosts[host.0 as usize].disk;
                disk.set_caller(Some(pid));
                let written = match self.slots.get(&pid).and_then(|slot| slot.max_output_bytes) {
                    Some(max_bytes) => {
                        disk.append_log(path, &String::from_utf8_lossy(&data), max_bytes);
                        Ok(())
                    }
                    None => disk.append(path, &data),
                };
                disk.set_caller(None);
                if written.is_err() {
                    let note = Note::new(format!("{path}: write failed"));
                    self.record(|| TraceEvent::Note { at, pid, note });
                }
            }
            Sink::Capture(id) => self.captures.entry(*id).or_default().extend_from_slice(&data),
            Sink::Pipe(id) => {
                // Trace the output first, because writing to a broken pipe may terminate the process.
                self.record(|| TraceEvent::Printed { at, pid, fd, sink: sink.clone(), data: data.clone() });
                return self.write_pipe(pid, *id, data);
            }
        }
        self.record(|| TraceEvent::Printed { at, pid, fd, sink, data });
    }

    fn write_pipe(&mut self, pid: Pid, id: PipeId, data: Bytes) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        match pipe.reader {
            Some(reader) => self.schedule(self.now, Event::Input { pid: reader.pid, input: reader.data(id, data) }),
            None if pipe.is_broken() => {
                if !self.slots.get(&pid).is_some_and(|slot| slot.process.ignores_sigpipe()) {
                    self.end(pid, ExitStatus::Signal(Signal::Pipe));
                }
            }
            None => pipe.buffered.push(data),
        }
    }
}
