//! The shell's file descriptors. Duplicated descriptors share a read position.

use bytes::{Bytes, BytesMut};
use ottla_world::{Context, Fd, PipeId, Sink, Source, Stdio, TerminalId};
use std::collections::{BTreeMap, BTreeSet};

/// Where input comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Stdin {
    /// Nowhere: a closed descriptor, or one that only writes.
    #[default]
    Nothing,
    /// A file, here-document or fixed input, by its ID in [`Inputs`].
    File(u32),
    /// A terminal.
    Terminal(TerminalId),
    /// A pipe from another process.
    Pipe(PipeId),
}

/// An open descriptor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct End {
    /// Where it reads.
    pub(super) input: Stdin,
    /// Where it writes, if it can.
    pub(super) output: Option<Sink>,
}

/// All descriptors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) stdin: Stdin,
    pub(super) stdout: Sink,
    pub(super) stderr: Sink,
    /// Descriptors 3 and above.
    pub(super) others: BTreeMap<u32, End>,
    /// Whether standard output is closed: `>&-`.
    pub(super) is_closed: bool,
}

impl Default for Streams {
    fn default() -> Self {
        let (stdin, stdout, stderr) = (Stdin::Nothing, Sink::Null, Sink::Null);
        Streams { stdin, stdout, stderr, others: BTreeMap::new(), is_closed: false }
    }
}

impl Streams {
    pub(super) fn sink(&self, fd: Fd) -> &Sink {
        match fd {
            Fd::Stdout => &self.stdout,
            Fd::Stderr => &self.stderr,
        }
    }

    /// Looks up a descriptor; `None` if it is closed.
    pub(super) fn end(&self, fd: u32) -> Option<End> {
        let writes = |sink: &Sink| {
            let input = match sink {
                Sink::Terminal(id) => Stdin::Terminal(*id),
                _ => Stdin::Nothing,
            };
            Some(End { input, output: Some(sink.clone()) })
        };
        match fd {
            0 => {
                let output = match self.stdin {
                    Stdin::Terminal(id) => Some(Sink::Terminal(id)),
                    _ => None,
                };
                Some(End { input: self.stdin.clone(), output })
            }
            1 if self.is_closed => None,
            1 => writes(&self.stdout),
            2 => writes(&self.stderr),
            _ => self.others.get(&fd).cloned(),
        }
    }

    /// Redirects a descriptor; `None` closes it.
    pub(super) fn set(&mut self, fd: u32, end: Option<End>) {
        let closed = end.is_none();
        let of = |end: Option<End>| end.and_then(|end| end.output).unwrap_or(Sink::Null);
        match (fd, end) {
            (0, end) => self.stdin = end.map(|end| end.input).unwrap_or_default(),
            (1, end) => (self.stdout, self.is_closed) = (of(end), closed),
            (2, end) => self.stderr = of(end),
            (_, Some(end)) => drop(self.others.insert(fd, end)),
            (_, None) => drop(self.others.remove(&fd)),
        }
    }

    /// Writes to one of the streams from within the shell.
    pub(super) fn write(&self, cx: &mut Context<'_>, fd: Fd, data: &[u8]) {
        if data.is_empty() {
            return;
        }
        let sink = self.sink(fd);
        let own = if *sink == cx.stdio().stdout {
            Some(Fd::Stdout)
        } else {
            (*sink == cx.stdio().stderr).then_some(Fd::Stderr)
        };
        match (own, sink) {
            (Some(own), _) => cx.print(own, Bytes::copy_from_slice(data)),
            (None, Sink::File(path)) => {
                let path = path.clone();
                if let Err(error) = cx.disk().append(&path, data) {
                    cx.print(Fd::Stderr, format!("bash: {error}\n"));
                }
            }
            (None, Sink::Null) => {}
            (None, sink) => cx.write(fd, sink.clone(), Bytes::copy_from_slice(data)),
        }
    }

    /// All pipes that can be read, and all that can be written to.
    pub(super) fn pipes(&self, inputs: &Inputs) -> (Vec<PipeId>, Vec<PipeId>) {
        let inputs = std::iter::once(&self.stdin)
            .chain(self.others.values().map(|end| &end.input))
            .filter_map(|input| inputs.pipe_of(input));
        let outputs =
            [&self.stdout, &self.stderr].into_iter().chain(self.others.values().filter_map(|e| e.output.as_ref()));
        let pipe = |sink: &Sink| match sink {
            Sink::Pipe(id) => Some(*id),
            _ => None,
        };
        (inputs.collect(), outputs.filter_map(pipe).collect())
    }
}

/// A file that is open.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Opened {
    /// The unread content.
    Rest(Bytes),
    /// Shared with a child. The unread content is in this pipe.
    Shared(PipeId),
}

/// A pipe's read buffer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Piped {
    pub(super) data: BytesMut,
    pub(super) ended: bool,
    /// Whether incoming data is reserved for a child.
    lent: bool,
}

/// The open input files and pipe buffers.
#[derive(Clone, Debug, Default)]
pub(super) struct Inputs {
    files: BTreeMap<u32, Opened>,
    next: u32,
    /// The regular files, from which programs consume only what they use.
    on_disk: BTreeSet<u32>,
    pipes: BTreeMap<PipeId, Piped>,
}

impl Inputs {
    /// The streams that a process was started with.
    pub(super) fn streams(&mut self, stdio: &Stdio) -> Streams {
        let stdin = match &stdio.stdin {
            Source::Null => Stdin::Nothing,
            Source::Bytes(data) => self.open(data.clone()),
            Source::Terminal(id) => Stdin::Terminal(*id),
            Source::Pipe(id) => Stdin::Pipe(*id),
        };
        Streams { stdin, stdout: stdio.stdout.clone(), stderr: stdio.stderr.clone(), ..Streams::default() }
    }

    /// A copy for a subshell, without the pipe buffers.
    pub(super) fn for_subshell(&self) -> Inputs {
        let (files, on_disk) = (self.files.clone(), self.on_disk.clone());
        Inputs { files, next: self.next, on_disk, pipes: BTreeMap::new() }
    }

    /// Opens a file on a disk.
    pub(super) fn open_file(&mut self, data: Bytes) -> Stdin {
        let input = self.open(data);
        self.on_disk.insert(self.next);
        input
    }

    /// Whether it is a file on a disk.
    pub(super) fn is_on_disk(&self, input: &Stdin) -> bool {
        matches!(input, Stdin::File(id) if self.on_disk.contains(id))
    }

    /// Opens in-memory data as an input.
    pub(super) fn open(&mut self, data: Bytes) -> Stdin {
        self.next += 1;
        self.files.insert(self.next, Opened::Rest(data));
        Stdin::File(self.next)
    }

    /// Closes the files that are not `used`.
    pub(super) fn keep(&mut self, used: impl Fn(u32) -> bool) {
        self.files.retain(|id, _| used(*id));
        self.on_disk.retain(|id| used(*id));
    }

    pub(super) fn count(&self) -> usize {
        self.files.len()
    }

    /// The pipe that an input comes through, if one does.
    pub(super) fn pipe_of(&self, input: &Stdin) -> Option<PipeId> {
        match input {
            Stdin::Pipe(id) => Some(*id),
            Stdin::File(id) => match self.files.get(id)? {
                Opened::Shared(pipe) => Some(*pipe),
                Opened::Rest(_) => None,
            },
            Stdin::Nothing | Stdin::Terminal(_) => None,
        }
    }

    /// The buffered data, and whether EOF follows it.
    pub(super) fn look(&self, input: &Stdin) -> (&[u8], bool) {
        if let Some(pipe) = self.pipe_of(input) {
            return self.pipes.get(&pipe).map_or((&[], false), |piped| (&piped.data, piped.ended));
        }
        match input {
            Stdin::File(id) => match self.files.get(id) {
                Some(Opened::Rest(data)) => (data, true),
                _ => (&[], true),
            },
            _ => (&[], true),
        }
    }

    /// Consumes up to `length` bytes.
    pub(super) fn take(&mut self, input: &Stdin, length: usize) -> Bytes {
        if let Some(pipe) = self.pipe_of(input) {
            let piped = self.pipes.entry(pipe).or_default();
            return piped.data.split_to(length.min(piped.data.len())).freeze();
        }
        match input {
            Stdin::File(id) => match self.files.get_mut(id) {
                Some(Opened::Rest(data)) => data.split_to(length.min(data.len())),
                _ => Bytes::new(),
            },
            _ => Bytes::new(),
        }
    }

    /// Takes the remaining content of an unshared file.
    pub(super) fn take_file(&mut self, input: &Stdin) -> Option<Bytes> {
        let Stdin::File(id) = input else { return None };
        match self.files.get_mut(id)? {
            Opened::Rest(data) => Some(std::mem::take(data)),
            Opened::Shared(_) => None,
        }
    }

    /// From now on the rest of a file comes through a pipe.
    pub(super) fn share(&mut self, input: &Stdin, pipe: PipeId) {
        if let Stdin::File(id) = input {
            self.files.insert(*id, Opened::Shared(pipe));
        }
    }

    /// Buffers pipe data, or returns it if the pipe is lent to a child.
    pub(super) fn receive(&mut self, pipe: PipeId, data: Bytes) -> Option<Bytes> {
        let piped = self.pipes.entry(pipe).or_default();
        if piped.lent {
            return Some(data);
        }
        piped.data.extend_from_slice(&data);
        None
    }

    /// Records EOF on a pipe.
    pub(super) fn end(&mut self, pipe: PipeId) {
        let piped = self.pipes.entry(pipe).or_default();
        piped.ended = !piped.lent;
    }

    /// Lends a pipe to a child and returns the buffered data.
    pub(super) fn lend(&mut self, pipe: PipeId) -> Bytes {
        let piped = self.pipes.entry(pipe).or_default();
        (piped.lent, piped.ended) = (true, false);
        piped.data.split().freeze()
    }

    /// Makes the shell the pipe's reader. Returns false if it already was.
    pub(super) fn claim(&mut self, pipe: PipeId) -> bool {
        let is_known = self.pipes.contains_key(&pipe);
        let piped = self.pipes.entry(pipe).or_default();
        std::mem::replace(&mut piped.lent, false) || !is_known
    }

    /// The pipes that have buffered data.
    pub(super) fn unused(&self) -> Vec<PipeId> {
        self.pipes.iter().filter(|(_, piped)| !piped.data.is_empty()).map(|(id, _)| *id).collect()
    }
}
