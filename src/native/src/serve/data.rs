//! What is kept of a cluster in a directory: each host's disk as plain files, and what the cluster was made from. Serves
//! `ottla serve --data`; invariant: what a broker was told to be on its disk is in these files before its answer leaves, and
//! a file that is replaced as a whole has its old or its new content, whenever this program is ended.

use super::{clock, options::Options};
use crate::{files, messages::msg};
use ottla_lab::{DiskFiles, LabConfig};
use ottla_world::{DiskChange, Extent};
use serde::{Deserialize, Serialize};
use std::{
    collections::BTreeMap,
    fs::{self, File, OpenOptions, TryLockError},
    io::{self, Seek as _, SeekFrom, Write as _},
    path::{Component, Path, PathBuf},
};
use thiserror::Error;

/// The file that makes a directory one of ours.
const CLUSTER_FILE: &str = "ottla-cluster.json";
/// The end of the names of files that are not whole yet. No file of Kafka's is called so.
const UNFINISHED: &str = ".ottla-unfinished";

/// Why a directory can't be used.
#[derive(Debug, Error)]
pub enum DataError {
    /// The machine's complaint.
    #[error("{0}: {1}")]
    Io(PathBuf, io::Error),
    /// Something else is in there.
    #[error(
        "{}", msg!(cli_data_foreign, directory = _0.display(), file = CLUSTER_FILE)
    )]
    Foreign(PathBuf),
    /// The description can't be read.
    #[error("{}", msg!(cli_data_damaged, file = _0.display(), reason = _1))]
    Damaged(PathBuf, String),
    /// The description is whole, but not one of ours.
    #[error("{}", msg!(cli_data_other_version, file = _0.display(), reason = _1))]
    OtherVersion(PathBuf, String),
    /// What is asked for does not go with what is there.
    #[error("{0}: {1}")]
    Mismatch(PathBuf, String),
    /// Two servers must not write the same files.
    #[error("{}", msg!(cli_data_in_use, directory = _0.display()))]
    InUse(PathBuf),
}

/// The stored description of a cluster.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredCluster {
    /// 1.
    format: u32,
    cluster: LabConfig,
}

/// A directory that is ours until this is dropped.
#[derive(Debug)]
pub struct DataDir {
    dir: PathBuf,
    _lock: File,
}

fn at<T>(path: &Path, result: io::Result<T>) -> Result<T, DataError> {
    result.map_err(|error| DataError::Io(path.to_owned(), error))
}

impl DataDir {
    /// Opens a directory, or makes it; the cluster in it and its disks.
    ///
    /// # Errors
    /// See [`DataError`]; nothing was changed then.
    pub fn open(dir: &Path, options: &Options) -> Result<(DataDir, LabConfig, DiskFiles), DataError> {
        let mismatch = |reason| DataError::Mismatch(dir.to_owned(), reason);
        let file = dir.join(CLUSTER_FILE);
        let (config, is_new) = match files::read(&file) {
            Ok(text) => (options.again(described(&file, &text)?).map_err(mismatch)?, false),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                if fs::read_dir(dir).is_ok_and(|mut entries| entries.next().is_some()) {
                    return Err(DataError::Foreign(dir.to_owned()));
                }
                (options.fresh(clock::random_seed(), clock::wall_ms()).map_err(mismatch)?, true)
            }
            Err(error) => return Err(DataError::Io(file, error)),
        };
        at(dir, fs::create_dir_all(dir))?;
        if is_new {
            let stored = StoredCluster { format: 1, cluster: config.clone() };
            let text = serde_json::to_string_pretty(&stored).expect("settings have string keys only");
            at(&file, replace_durably(&file, text.as_bytes(), File::sync_all))?;
        }
        // Network file systems lock only what is open for writing.
        let lock = at(&file, OpenOptions::new().read(true).write(true).open(&file))?;
        if let Some(warning) = warning(dir, lock.try_lock())? {
            eprintln!("ottla serve: {warning}");
        }
        let mut disks = DiskFiles::new();
        for entry in at(dir, fs::read_dir(dir))? {
            let entry = at(dir, entry)?;
            if let (Ok(host), true) = (entry.file_name().into_string(), entry.path().is_dir()) {
                let mut files = BTreeMap::new();
                read_below(&entry.path(), "", &mut files)?;
                disks.insert(host, files);
            }
        }
        Ok((DataDir { dir: dir.to_owned(), _lock: lock }, config, disks))
    }

    /// Opens a directory that holds a cluster.
    ///
    /// # Errors
    /// See [`DataError`].
    pub fn open_existing(dir: &Path) -> Result<(DataDir, LabConfig, DiskFiles), DataError> {
        let file = dir.join(CLUSTER_FILE);
        at(&file, fs::metadata(&file))?;
        DataDir::open(dir, &Options::default())
    }

    /// Does to the files what was done to the flushed parts of the disks.
    ///
    /// # Errors
    /// The machine's disk refuses.
    pub fn keep(&self, changes: Vec<(String, DiskChange)>) -> Result<(), DataError> {
        for (host, change) in changes {
            let dir = self.dir.join(host);
            let of = |path: &str| {
                let inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
                assert!(inside, "nodes name their files from their own directory on: {path}");
                dir.join(path)
            };
            let file = of(change.path());
            match &change {
                DiskChange::Written { start, extents, tail, .. } => at(&file, write(&file, *start, extents, tail))?,
                DiskChange::Removed { .. } => at(&file, remove(&file))?,
                DiskChange::Renamed { from, .. } => at(&file, rename(&of(from), &file))?,
            }
        }
        Ok(())
    }
}

/// What to say of a lock: a file system that knows none does not mean that another server is there.
///
/// # Errors
/// There is one.
fn warning(dir: &Path, locked: Result<(), TryLockError>) -> Result<Option<String>, DataError> {
    match locked {
        Ok(()) => Ok(None),
        Err(TryLockError::WouldBlock) => Err(DataError::InUse(dir.to_owned())),
        Err(TryLockError::Error(error)) => {
            let dir = dir.display();
            Ok(Some(msg!(cli_data_no_lock, dir, error)))
        }
    }
}

fn described(file: &Path, text: &str) -> Result<LabConfig, DataError> {
    let damaged = |reason: String| DataError::Damaged(file.to_owned(), reason);
    let stored: StoredCluster = serde_json::from_str(text).map_err(|e| match e.is_data() {
        // Whole, and says something else than this version does.
        true => DataError::OtherVersion(file.to_owned(), e.to_string()),
        false => damaged(e.to_string()),
    })?;
    if stored.format != 1 {
        return Err(DataError::OtherVersion(file.to_owned(), msg!(cli_data_format, format = stored.format)));
    }
    stored.cluster.check().map_err(|e| damaged(e.to_string()))?;
    Ok(stored.cluster)
}

fn read_below(dir: &Path, prefix: &str, files: &mut BTreeMap<String, Vec<u8>>) -> Result<(), DataError> {
    for entry in at(dir, fs::read_dir(dir))? {
        let path = at(dir, entry)?.path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else { continue };
        if path.is_dir() {
            read_below(&path, &format!("{prefix}{name}/"), files)?;
        } else if !name.ends_with(UNFINISHED) {
            files.insert(format!("{prefix}{name}"), at(&path, fs::read(&path))?);
        }
    }
    Ok(())
}

fn write(file: &Path, start: u64, extents: &[Extent], tail: &[u8]) -> io::Result<()> {
    if start == 0 && extents.is_empty() {
        return replace(file, tail);
    }
    if let Some(dir) = file.parent() {
        fs::create_dir_all(dir)?;
    }
    let mut open = OpenOptions::new().create(true).truncate(false).write(true).open(file)?;
    open.seek(SeekFrom::Start(start))?;
    extents.iter().try_for_each(|extent| open.write_all(extent.bytes()))?;
    open.write_all(tail)?;
    let end = open.stream_position()?;
    open.set_len(end)
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    if let Some(dir) = to.parent() {
        fs::create_dir_all(dir)?;
    }
    fs::rename(from, to)?;
    leave(from);
    Ok(())
}

fn remove(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
        _ => {}
    }
    leave(file);
    Ok(())
}

/// A disk has no directories of its own: the last file takes its directory along.
fn leave(file: &Path) {
    file.parent().map(fs::remove_dir).transpose().ok();
}

/// Writes a whole file: whoever looks sees the old or the new one.
fn replace(file: &Path, data: &[u8]) -> io::Result<()> {
    if let Some(dir) = file.parent() {
        fs::create_dir_all(dir)?;
    }
    let unfinished = unfinished(file);
    fs::write(&unfinished, data)?;
    fs::rename(&unfinished, file)
}

/// The same for whoever looks after the machine has lost its power. `sync` brings to its disk what an open file or folder holds.
fn replace_durably(file: &Path, data: &[u8], sync: impl Fn(&File) -> io::Result<()>) -> io::Result<()> {
    let unfinished = unfinished(file);
    let mut new = File::create(&unfinished)?;
    new.write_all(data)?;
    // Before the new name: or it could name a file that is still empty.
    sync(&new)?;
    fs::rename(&unfinished, file)?;
    // Some systems can't open a folder, or sync one.
    file.parent().and_then(|dir| File::open(dir).ok()).map(|dir| sync(&dir)).transpose().ok();
    Ok(())
}

fn unfinished(file: &Path) -> PathBuf {
    let mut unfinished = file.as_os_str().to_owned();
    unfinished.push(UNFINISHED);
    unfinished.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;

    #[test]
    fn only_another_server_is_another_server() {
        let dir = Path::new("kept");
        assert!(matches!(warning(dir, Ok(())), Ok(None)));
        assert!(matches!(warning(dir, Err(TryLockError::WouldBlock)), Err(DataError::InUse(_))));
        let unknown = io::Error::from(io::ErrorKind::Unsupported);
        let reported = warning(dir, Err(TryLockError::Error(unknown))).unwrap().unwrap();
        assert!(reported.starts_with("cannot lock kept"), "{reported}");
    }

    #[test]
    fn a_file_is_on_the_disk_before_its_name_and_its_name_before_it_counts() {
        let dir = std::env::temp_dir().join(format!("ottla-data-{}", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        let (file, seen) = (dir.join("file"), RefCell::new(Vec::new()));
        fs::write(&file, "old").unwrap();
        let sync = |synced: &File| {
            seen.borrow_mut().push((synced.metadata()?.len(), synced.metadata()?.is_dir(), fs::read_to_string(&file)?));
            Ok(())
        };
        replace_durably(&file, b"newer", sync).unwrap();
        let seen = seen.into_inner();
        assert_eq!(seen[0], (5, false, "old".to_owned()));
        assert!(cfg!(windows) || seen[1].1 && seen[1].2 == "newer");
        fs::remove_dir_all(dir).unwrap();
    }
}
