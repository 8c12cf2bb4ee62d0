//! Redirections. They are applied from left to right before the command runs. If one fails, the command does not run.

use super::{
    expand::source_text,
    state::Shell,
    streams::{OpenDescriptor, Stdin, Streams},
    substitutions::{Results, Stop},
};
use crate::utilities::device;
use crate::{
    lang::{Descriptor, Part, Redirect, RedirectKind, Word},
    messages::msg,
};
use ottla_command::{
    devices::{is_stdin, sink_of},
    files::{Files, is_directory, parent_exists, resolve},
};
use ottla_world::{Context, Sink};

/// The lowest descriptor that `{NAME}>` allocates.
const FIRST_NAMED_FD: u32 = 10;

/// The process substitution, if it makes up the whole word.
pub(super) fn as_process_substitution(word: &Word) -> Option<&Part> {
    match word.parts.as_slice() {
        [part @ (Part::FileOf { .. } | Part::FileFor { .. })] => Some(part),
        _ => None,
    }
}

/// Parses `/dev/tcp/HOST/PORT` into the host and port.
fn address(path: &str) -> Option<(&str, u16)> {
    let (host, port) = path.strip_prefix("/dev/tcp/")?.split_once('/')?;
    Some((host, port.parse().ok()?))
}

/// The descriptor that a path such as `/dev/fd/3` refers to.
fn descriptor_of(path: &str) -> Option<u32> {
    match path {
        "/dev/stdin" => Some(0),
        "/dev/stdout" => Some(1),
        "/dev/stderr" => Some(2),
        _ => path.strip_prefix("/dev/fd/").or(path.strip_prefix("/proc/self/fd/"))?.parse().ok(),
    }
}

impl Shell {
    /// Applies redirections to `streams`.
    pub(super) fn apply_redirects(
        &mut self,
        cx: &mut Context<'_>,
        redirects: &[Redirect],
        mut streams: Streams,
        results: &mut Results<'_>,
    ) -> Result<Streams, Stop> {
        for redirect in redirects {
            let closes = matches!(&redirect.kind, RedirectKind::Duplicate(word) if word.plain() == Some("-"));
            let fd = match &redirect.fd {
                Descriptor::Number(number) => *number,
                Descriptor::Named(name) if closes => {
                    self.parameter(name).and_then(|number| number.parse().ok()).unwrap_or(u32::MAX)
                }
                Descriptor::Named(name) => {
                    let free = (FIRST_NAMED_FD..).find(|fd| !streams.others.contains_key(fd)).unwrap_or(FIRST_NAMED_FD);
                    self.assign(name, free.to_string()).map_err(Stop::Command)?;
                    free
                }
            };
            if let RedirectKind::Both(word, append) = &redirect.kind {
                let sink = self.open_output(cx, word, *append, false, &streams, results)?;
                (streams.stdout, streams.stderr, streams.is_closed) = (sink.clone(), sink, false);
                continue;
            }
            let descriptor = self.open_redirect(cx, &redirect.kind, fd, &streams, results)?;
            streams.set(fd, descriptor);
        }
        Ok(streams)
    }

    /// Opens a redirection's target. `None` closes the descriptor.
    fn open_redirect(
        &mut self,
        cx: &mut Context<'_>,
        kind: &RedirectKind,
        fd: u32,
        streams: &Streams,
        results: &mut Results<'_>,
    ) -> Result<Option<OpenDescriptor>, Stop> {
        let reads = |input| Ok(Some(OpenDescriptor { input, output: None }));
        let writes = |sink| Ok(Some(OpenDescriptor { input: Stdin::Null, output: Some(sink) }));
        match kind {
            RedirectKind::Duplicate(word) => self.duplicate(cx, word, fd, streams, results),
            RedirectKind::Text(word) => {
                let text = self.expand_text(word, results)?;
                reads(self.inputs.open(text.into_bytes().into()))
            }
            RedirectKind::Read(word) => reads(self.open_input(cx, word, streams, results)?),
            RedirectKind::Write(word) => {
                writes(self.open_output(cx, word, false, self.options.no_clobber, streams, results)?)
            }
            RedirectKind::Clobber(word) => writes(self.open_output(cx, word, false, false, streams, results)?),
            RedirectKind::Append(word) | RedirectKind::Both(word, _) => {
                writes(self.open_output(cx, word, true, false, streams, results)?)
            }
            RedirectKind::ReadWrite(word) => {
                let name = self.expand_file_name(cx, word, results)?;
                if address(&name).is_some() {
                    return writes(self.open(cx, &name, true, streams, results)?);
                }
                let data = Files::new(cx).read_all(&resolve(&self.cwd, &name)).unwrap_or_default();
                if !data.is_empty() && !name.starts_with("/dev/") {
                    return Err(Stop::Command(msg!(unsupported_read_write, name)));
                }
                let output = Some(self.open(cx, &name, true, streams, results)?);
                Ok(Some(OpenDescriptor { input: self.inputs.open(data), output }))
            }
        }
    }

    /// Resolves the target of `>&3`, `<&3`, `>&-` or `>&$file`. `None` closes the descriptor.
    fn duplicate(
        &mut self,
        cx: &mut Context<'_>,
        word: &Word,
        fd: u32,
        streams: &Streams,
        results: &mut Results<'_>,
    ) -> Result<Option<OpenDescriptor>, Stop> {
        let text = self.expand_file_name(cx, word, results)?;
        let (number, moves) = text.strip_suffix('-').map_or((text.as_str(), false), |number| (number, true));
        if number.is_empty() && moves {
            return Ok(None);
        }
        let Ok(other) = number.parse::<u32>() else {
            return match fd {
                1 => Ok(Some(OpenDescriptor {
                    input: Stdin::Null,
                    output: Some(self.open(cx, &text, false, streams, results)?),
                })),
                _ => Err(Stop::Command(format!("{}: ambiguous redirect", source_text(word)))),
            };
        };
        let descriptor = streams.get(other).ok_or_else(|| Stop::Command(format!("{number}: Bad file descriptor")))?;
        if moves {
            return Err(Stop::Command(msg!(unsupported_move_descriptor, text)));
        }
        Ok(Some(descriptor))
    }

    fn expand_file_name(
        &mut self,
        cx: &mut Context<'_>,
        word: &Word,
        results: &mut Results<'_>,
    ) -> Result<String, Stop> {
        let mut names = self.expand_word(cx, word, results)?;
        match names.len() {
            1 => Ok(names.remove(0)),
            _ => Err(Stop::Command(format!("{}: ambiguous redirect", source_text(word)))),
        }
    }

    /// Opens the source of `< word`.
    fn open_input(
        &mut self,
        cx: &mut Context<'_>,
        word: &Word,
        streams: &Streams,
        results: &mut Results<'_>,
    ) -> Result<Stdin, Stop> {
        if let Some(Part::FileOf { list }) = as_process_substitution(word) {
            return results.pipe(list, false).map(Stdin::Pipe);
        }
        let name = self.expand_file_name(cx, word, results)?;
        if let Some(fd) = descriptor_of(&name).filter(|fd| is_stdin(&name) || streams.others.contains_key(fd)) {
            return streams
                .get(fd)
                .map(|descriptor| descriptor.input)
                .ok_or_else(|| Stop::Command(format!("{name}: No such file or directory")));
        }
        if let Some((host, port)) = address(&name) {
            self.check_connection(cx, &name, results.connection(host, port)?.text.as_str())?;
            return Ok(Stdin::Null);
        }
        if name == "/dev/tty" {
            let terminal = self.terminal.map(Stdin::Terminal);
            return terminal.ok_or_else(|| Stop::Command(format!("{name}: No such device or address")));
        }
        if device::is_endless(&name) || name == device::UUID {
            // A `cat` process streams the device while the command runs.
            let reader =
                crate::lang::parse(&format!("cat {name}")).map_err(|error| Stop::Command(error.to_string()))?;
            return results.pipe(&reader.into(), false).map(Stdin::Pipe);
        }
        let path = resolve(&self.cwd, &name);
        let data = Files::new(cx).read_all(&path);
        if data.is_none() && Files::new(cx).is_directory(&path) {
            return Err(Stop::Command(format!("{name}: Is a directory")));
        }
        let data = data.ok_or_else(|| Stop::Command(format!("{name}: No such file or directory")))?;
        Ok(self.inputs.open_file(data))
    }

    /// Opens the target of `> word`.
    fn open_output(
        &mut self,
        cx: &mut Context<'_>,
        word: &Word,
        append: bool,
        no_clobber: bool,
        streams: &Streams,
        results: &mut Results<'_>,
    ) -> Result<Sink, Stop> {
        if let Some(Part::FileFor { list }) = as_process_substitution(word) {
            return results.pipe(list, true).map(Sink::Pipe);
        }
        let name = self.expand_file_name(cx, word, results)?;
        let path = resolve(&self.cwd, &name);
        if no_clobber && Files::new(cx).exists(&path) && !name.starts_with("/dev/") {
            return Err(Stop::Command(format!("{name}: cannot overwrite existing file")));
        }
        self.open(cx, &name, append, streams, results)
    }

    fn check_connection(&self, cx: &mut Context<'_>, name: &str, error: &str) -> Result<(), Stop> {
        if error.is_empty() {
            return Ok(());
        }
        self.print(cx, ottla_world::Fd::Stderr, format!("bash: connect: {error}\n"));
        Err(Stop::Command(format!("{name}: {error}")))
    }

    fn open(
        &mut self,
        cx: &mut Context<'_>,
        name: &str,
        append: bool,
        streams: &Streams,
        results: &mut Results<'_>,
    ) -> Result<Sink, Stop> {
        if let Some((host, port)) = address(name) {
            self.check_connection(cx, name, results.connection(host, port)?.text.as_str())?;
            return Ok(Sink::Null);
        }
        if let Some(fd) = descriptor_of(name) {
            let descriptor = streams.get(fd).and_then(|descriptor| descriptor.output);
            return descriptor.ok_or_else(|| Stop::Command(format!("{name}: No such file or directory")));
        }
        if name == "/dev/tty" {
            let terminal = self.terminal.map(Sink::Terminal);
            return terminal.ok_or_else(|| Stop::Command(format!("{name}: No such device or address")));
        }
        let path = match sink_of(cx, &self.cwd, name) {
            Sink::File(path) => path,
            other => return Ok(other),
        };
        let error = |reason: &str| Err(Stop::Command(format!("{name}: {reason}")));
        if name.ends_with('/') || is_directory(cx.disk(), &path) {
            return error("Is a directory");
        }
        if let Some(reason) = Files::new(cx).write_error(&path) {
            return error(reason);
        }
        if name.is_empty() || !parent_exists(cx.disk(), &self.cwd, &path) {
            return error("No such file or directory");
        }
        let opened = match append {
            true => cx.disk().append(&path, b""),
            false => cx.disk().replace(&path, b""),
        };
        opened.map(|()| Sink::File(path)).map_err(|_| Stop::Command(format!("{name}: No space left on device")))
    }
}
