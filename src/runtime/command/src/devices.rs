//! Resolves special paths in `/dev`. Paths such as `/dev/stdout` refer to the calling process's own streams.

use crate::files::resolve;
use ottla_world::{Context, Disk, PipeId, Sink, Source};

/// The prefix before the pipe ID in a `/dev/fd` file.
const PIPE: &str = "pipe ";
/// The directory of named file descriptors.
const DESCRIPTORS: &str = "dev/fd/";

/// The sink for writing to a path.
pub fn sink_of(cx: &Context<'_>, cwd: &str, path: &str) -> Sink {
    let stdio = cx.stdio();
    match path {
        "/dev/null" => Sink::Null,
        "/dev/stdout" | "/dev/fd/1" | "/proc/self/fd/1" => stdio.stdout.clone(),
        "/dev/stderr" | "/dev/fd/2" | "/proc/self/fd/2" => stdio.stderr.clone(),
        "/dev/tty" => match stdio.stdin {
            Source::Terminal(id) => Sink::Terminal(id),
            _ => stdio.stderr.clone(),
        },
        _ => {
            let name = resolve(cwd, path);
            pipe_of(cx.own_disk(), &name).map_or(Sink::File(name), Sink::Pipe)
        }
    }
}

/// Binds a path to a pipe. Returns false if the disk write fails.
pub fn name_pipe(disk: &mut Disk, path: &str, pipe: PipeId) -> bool {
    disk.replace(&resolve("", path), format!("{PIPE}{}", pipe.0).as_bytes()).is_ok()
}

/// The pipe that a `/dev/fd` path is bound to, if any.
pub fn pipe_of(disk: &Disk, name: &str) -> Option<PipeId> {
    if !name.starts_with(DESCRIPTORS) {
        return None;
    }
    let text = disk.read_all(name)?;
    std::str::from_utf8(&text).ok()?.strip_prefix(PIPE)?.parse().ok().map(PipeId)
}

/// Removes the `/dev/fd` entries of these pipes.
pub fn forget_pipes(disk: &mut Disk, pipes: &[PipeId]) {
    let names: Vec<String> = disk.list(DESCRIPTORS).map(str::to_owned).collect();
    for name in names {
        if pipe_of(disk, &name).is_some_and(|pipe| pipes.contains(&pipe)) {
            disk.remove(&name);
        }
    }
}

/// Whether a path refers to standard input.
pub fn is_stdin(path: &str) -> bool {
    matches!(path, "/dev/stdin" | "/dev/fd/0" | "/proc/self/fd/0")
}
