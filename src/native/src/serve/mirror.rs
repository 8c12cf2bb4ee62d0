//! Mirrors the writes of the simulated disks to real files.
//!
//! Writes are applied in their original order across all nodes. If the process dies at any point, the files therefore look as
//! if all nodes had been killed at the same instant, which Kafka's log recovery handles.

use super::{
    data::{DIRECTORY_MARKER, DataError, temp_path},
    descriptors::max_open_files,
    spellings::Spellings,
};
use ottla_world::{DiskChange, Extent};
use std::{
    collections::HashMap,
    fs::{self, File},
    io::{self, Seek as _, SeekFrom, Write as _},
    path::{Component, Path, PathBuf},
    sync::Arc,
};

/// A host's name, and a path on its disk.
type FileKey = (String, Arc<str>);

/// A file whose cursor is at its end.
#[derive(Debug)]
struct OpenFile {
    file: File,
    len: u64,
}

/// A directory with one folder for each host.
#[derive(Debug)]
pub(super) struct Mirror {
    dir: PathBuf,
    open: HashMap<FileKey, OpenFile>,
    spellings: Spellings,
}

impl Mirror {
    pub(super) fn new(dir: &Path, spellings: Spellings) -> Mirror {
        Mirror { dir: dir.to_owned(), open: HashMap::new(), spellings }
    }

    /// Applies a change to the real files. The data is passed to the operating system, but not synced.
    pub(super) fn apply(&mut self, host: String, change: &DiskChange) -> Result<(), DataError> {
        let key = (host, change.path().clone());
        let result = match change {
            DiskChange::Written { start: 0, extents, tail, .. } => replace(&self.close(&key), parts(extents, tail)),
            DiskChange::Written { start, extents, tail, .. } => self.write(&key, *start, parts(extents, tail)),
            DiskChange::Removed { .. } => {
                let path = self.close(&key);
                remove(&path).map(|()| self.spellings.forget(&path))
            }
            DiskChange::Renamed { from, .. } => {
                let (from, to) = (self.close(&(key.0.clone(), from.clone())), self.close(&key));
                rename(&from, &to).map(|()| {
                    if from != to {
                        self.spellings.forget(&from);
                    }
                })
            }
        };
        result.map_err(|error| DataError::Write(self.close(&key), error))
    }

    /// Truncates the file to `start` bytes and appends `parts`.
    fn write<'a>(&mut self, key: &FileKey, start: u64, parts: impl Iterator<Item = &'a [u8]>) -> io::Result<()> {
        let open = match self.open.get_mut(key) {
            Some(open) => open,
            None => self.reopen(key)?,
        };
        if open.len < start {
            // An earlier write failed, or another program has shortened the file.
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        if open.len > start {
            open.file.set_len(start)?;
            open.len = open.file.seek(SeekFrom::Start(start))?;
        }
        for part in parts {
            open.file.write_all(part)?;
            open.len += part.len() as u64;
        }
        Ok(())
    }

    fn reopen(&mut self, key: &FileKey) -> io::Result<&mut OpenFile> {
        if let Some(evicted) = self.open.keys().next().filter(|_| self.open.len() as u64 >= max_open_files()).cloned() {
            self.open.remove(&evicted);
        }
        let mut file = File::options().write(true).open(self.path(key))?;
        let len = file.seek(SeekFrom::End(0))?;
        Ok(self.open.entry(key.clone()).or_insert(OpenFile { file, len }))
    }

    /// Closes the file if it is open, and returns its path.
    fn close(&mut self, key: &FileKey) -> PathBuf {
        self.open.remove(key);
        self.path(key)
    }

    fn path(&mut self, (host, path): &FileKey) -> PathBuf {
        let is_inside = Path::new(&**path).components().all(|part| matches!(part, Component::Normal(_)));
        assert!(is_inside, "paths are relative to their host's folder: {path}");
        let names = path.split('/').map(|name| if name == "." { DIRECTORY_MARKER } else { name });
        names.fold(self.dir.join(host), |parent, name| self.spellings.resolve(&parent, name))
    }
}

fn parts<'a>(extents: &'a [Extent], tail: &'a [u8]) -> impl Iterator<Item = &'a [u8]> {
    extents.iter().map(|extent| &extent.bytes()[..]).chain([tail])
}

/// Replaces a file atomically.
fn replace<'a>(path: &Path, mut parts: impl Iterator<Item = &'a [u8]>) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let temp_path = temp_path(path);
    let mut file = File::create(&temp_path)?;
    parts.try_for_each(|part| file.write_all(part))?;
    fs::rename(&temp_path, path)
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    to.parent().map_or(Ok(()), fs::create_dir_all)?;
    fs::rename(from, to)?;
    remove_empty_parents(from);
    Ok(())
}

fn remove(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => remove_empty_parents(path),
    }
    Ok(())
}

/// Removes empty parent directories, which a simulated disk does not have. The data directory is never empty, because it holds
/// the cluster file.
fn remove_empty_parents(path: &Path) {
    path.ancestors().skip(1).try_for_each(fs::remove_dir).ok();
}
