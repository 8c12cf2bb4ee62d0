//! The shell's file descriptors. Duplicated descriptors share a read position.

use bytes::{Bytes, BytesMut};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_world::{Context, Fd, PipeId, Sink, Source, Stdio, TerminalId};

/// An input source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Stdin {
    /// No input, as for a closed or write-only descriptor.
    #[default]
    Null,
    /// A file, here-document or fixed input, by its ID in [`Inputs`].
    File(u32),
    /// A terminal.
    Terminal(TerminalId),
    /// A pipe from another process.
    Pipe(PipeId),
}

/// An open descriptor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OpenDescriptor {
    /// The source that reads come from.
    pub(super) input: Stdin,
    /// The destination of writes, or `None` if the descriptor is read-only.
    pub(super) output: Option<Sink>,
}

/// The file descriptor table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) stdin: Stdin,
    pub(super) stdout: Sink,
    pub(super) stderr: Sink,
    /// Descriptors 3 and above.
    pub(super) others: OrderedMap<u32, OpenDescriptor>,
    /// Whether standard output is closed: `>&-`.
    pub(super) is_closed: bool,
}

impl Default for Streams {
    fn default() -> Self {
        let (stdin, stdout, stderr) = (Stdin::Null, Sink::Null, Sink::Null);
        Streams { stdin, stdout, stderr, others: OrderedMap::new(), is_closed: false }
    }
}

impl Streams {
    pub(super) fn sink(&self, fd: Fd) -> &Sink {
        match fd {
            Fd::Stdout => &self.stdout,
            Fd::Stderr => &self.stderr,
        }
    }

    /// Looks up a descriptor. Returns `None` if it is not open, except that a closed stdin or stderr acts like `/dev/null`.
    pub(super) fn get(&self, fd: u32) -> Option<OpenDescriptor> {
        let writable = |sink: &Sink| {
            let input = match sink {
                Sink::Terminal(id) => Stdin::Terminal(*id),
                _ => Stdin::Null,
            };
            Some(OpenDescriptor { input, output: Some(sink.clone()) })
        };
        match fd {
            0 => {
                let output = match self.stdin {
                    Stdin::Terminal(id) => Some(Sink::Terminal(id)),
                    _ => None,
                };
                Some(OpenDescriptor { input: self.stdin.clone(), output })
            }
            1 if self.is_closed => None,
            1 => writable(&self.stdout),
            2 => writable(&self.stderr),
            _ => self.others.get(&fd).cloned(),
        }
    }

    /// Redirects a descriptor; `None` closes it.
    pub(super) fn set(&mut self, fd: u32, descriptor: Option<OpenDescriptor>) {
        let closed = descriptor.is_none();
        let sink_or_null = |descriptor: Option<OpenDescriptor>| {
            descriptor.and_then(|descriptor| descriptor.output).unwrap_or(Sink::Null)
        };
        match (fd, descriptor) {
            (0, descriptor) => self.stdin = descriptor.map(|descriptor| descriptor.input).unwrap_or_default(),
            (1, descriptor) => (self.stdout, self.is_closed) = (sink_or_null(descriptor), closed),
            (2, descriptor) => self.stderr = sink_or_null(descriptor),
            (_, Some(descriptor)) => drop(self.others.insert(fd, descriptor)),
            (_, None) => drop(self.others.remove(&fd)),
        }
    }

    /// Writes to one of the streams from within the shell.
    pub(super) fn write(&self, cx: &mut Context<'_>, fd: Fd, data: &[u8]) {
        if data.is_empty() {
            return;
        }
        let sink = self.sink(fd);
        let std_fd = if *sink == cx.stdio().stdout {
            Some(Fd::Stdout)
        } else {
            (*sink == cx.stdio().stderr).then_some(Fd::Stderr)
        };
        match (std_fd, sink) {
            (Some(std_fd), _) => cx.print(std_fd, Bytes::copy_from_slice(data)),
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

    /// Returns the pipes that are open for reading and the pipes that are open for writing.
    pub(super) fn pipes(&self, inputs: &Inputs) -> (Vec<PipeId>, Vec<PipeId>) {
        let inputs = std::iter::once(&self.stdin)
            .chain(self.others.values().map(|descriptor| &descriptor.input))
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

/// An open input file.
#[derive(Clone, Debug, PartialEq, Eq)]
enum OpenFile {
    /// The unread content.
    Buffered(Bytes),
    /// Shared with a child. The unread content is in this pipe.
    Shared(PipeId),
}

/// A pipe's read buffer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct PipeBuffer {
    pub(super) data: BytesMut,
    pub(super) ended: bool,
    /// Whether incoming data is reserved for a child.
    lent: bool,
}

/// The open input files and pipe buffers.
#[derive(Clone, Debug, Default)]
pub(super) struct Inputs {
    files: OrderedMap<u32, OpenFile>,
    next: u32,
    /// The regular files, from which programs consume only what they use.
    on_disk: OrderedSet<u32>,
    pipes: OrderedMap<PipeId, PipeBuffer>,
}

impl Inputs {
    /// Builds the descriptor table from a process's standard streams, opening any fixed input.
    pub(super) fn streams(&mut self, stdio: &Stdio) -> Streams {
        let stdin = match &stdio.stdin {
            Source::Null => Stdin::Null,
            Source::Bytes(data) => self.open(data.clone()),
            Source::Terminal(id) => Stdin::Terminal(*id),
            Source::Pipe(id) => Stdin::Pipe(*id),
        };
        Streams { stdin, stdout: stdio.stdout.clone(), stderr: stdio.stderr.clone(), ..Streams::default() }
    }

    /// A copy for a subshell, without the pipe buffers.
    pub(super) fn for_subshell(&self) -> Inputs {
        let (files, on_disk) = (self.files.clone(), self.on_disk.clone());
        Inputs { files, next: self.next, on_disk, pipes: OrderedMap::new() }
    }

    /// Opens the content of a regular file as an input.
    pub(super) fn open_file(&mut self, data: Bytes) -> Stdin {
        let input = self.open(data);
        self.on_disk.insert(self.next);
        input
    }

    /// Whether `input` is a regular file.
    pub(super) fn is_on_disk(&self, input: &Stdin) -> bool {
        matches!(input, Stdin::File(id) if self.on_disk.contains(id))
    }

    /// Opens in-memory data as an input.
    pub(super) fn open(&mut self, data: Bytes) -> Stdin {
        self.next += 1;
        self.files.insert(self.next, OpenFile::Buffered(data));
        Stdin::File(self.next)
    }

    /// Closes the files that are not `used`.
    pub(super) fn retain_files(&mut self, used: impl Fn(u32) -> bool) {
        self.files.retain(|id, _| used(*id));
        self.on_disk.retain(|id| used(*id));
    }

    pub(super) fn count(&self) -> usize {
        self.files.len()
    }

    /// The pipe that `input` reads from, if any.
    pub(super) fn pipe_of(&self, input: &Stdin) -> Option<PipeId> {
        match input {
            Stdin::Pipe(id) => Some(*id),
            Stdin::File(id) => match self.files.get(id)? {
                OpenFile::Shared(pipe) => Some(*pipe),
                OpenFile::Buffered(_) => None,
            },
            Stdin::Null | Stdin::Terminal(_) => None,
        }
    }

    /// The buffered data, and whether EOF follows it.
    pub(super) fn peek(&self, input: &Stdin) -> (&[u8], bool) {
        if let Some(pipe) = self.pipe_of(input) {
            return self.pipes.get(&pipe).map_or((&[], false), |buffer| (&buffer.data, buffer.ended));
        }
        match input {
            Stdin::File(id) => match self.files.get(id) {
                Some(OpenFile::Buffered(data)) => (data, true),
                _ => (&[], true),
            },
            _ => (&[], true),
        }
    }

    /// Consumes up to `length` bytes.
    pub(super) fn take(&mut self, input: &Stdin, length: usize) -> Bytes {
        if let Some(pipe) = self.pipe_of(input) {
            let buffer = self.pipes.entry(pipe).or_default();
            return buffer.data.split_to(length.min(buffer.data.len())).freeze();
        }
        match input {
            Stdin::File(id) => match self.files.get_mut(id) {
                Some(OpenFile::Buffered(data)) => data.split_to(length.min(data.len())),
                _ => Bytes::new(),
            },
            _ => Bytes::new(),
        }
    }

    /// Takes the remaining content of an unshared file.
    pub(super) fn take_file(&mut self, input: &Stdin) -> Option<Bytes> {
        let Stdin::File(id) = input else { return None };
        match self.files.get_mut(id)? {
            OpenFile::Buffered(data) => Some(std::mem::take(data)),
            OpenFile::Shared(_) => None,
        }
    }

    /// Marks a file as shared with a child. Its remaining content is then read from `pipe`.
    pub(super) fn share(&mut self, input: &Stdin, pipe: PipeId) {
        if let Stdin::File(id) = input {
            self.files.insert(*id, OpenFile::Shared(pipe));
        }
    }

    /// Buffers pipe data, or returns it if the pipe is lent to a child.
    pub(super) fn receive(&mut self, pipe: PipeId, data: Bytes) -> Option<Bytes> {
        let buffer = self.pipes.entry(pipe).or_default();
        if buffer.lent {
            return Some(data);
        }
        buffer.data.extend_from_slice(&data);
        None
    }

    /// Records EOF on a pipe. EOF is ignored while the pipe is lent to a child.
    pub(super) fn mark_eof(&mut self, pipe: PipeId) {
        let buffer = self.pipes.entry(pipe).or_default();
        buffer.ended = !buffer.lent;
    }

    /// Lends a pipe to a child and returns the buffered data.
    pub(super) fn lend(&mut self, pipe: PipeId) -> Bytes {
        let buffer = self.pipes.entry(pipe).or_default();
        (buffer.lent, buffer.ended) = (true, false);
        buffer.data.split().freeze()
    }

    /// Makes the shell the pipe's reader. Returns false if it already was.
    pub(super) fn claim(&mut self, pipe: PipeId) -> bool {
        let is_known = self.pipes.contains_key(&pipe);
        let buffer = self.pipes.entry(pipe).or_default();
        std::mem::replace(&mut buffer.lent, false) || !is_known
    }

    /// The pipes that have buffered data.
    pub(super) fn buffered_pipes(&self) -> Vec<PipeId> {
        self.pipes.iter().filter(|(_, buffer)| !buffer.data.is_empty()).map(|(id, _)| *id).collect()
    }
}
