//! The files named on a command line: found below folders, worked on by all processors, told in order. Serves the commands that
//! check many of them; invariant: what is printed does not depend on which file is done first.

use ottla_world::text_of;
use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    sync::{
        atomic::{AtomicUsize, Ordering},
        mpsc,
    },
    thread,
};

/// The text of a file, however it was saved.
///
/// # Errors
/// It can't be read, or is no text.
pub fn read(path: &Path) -> io::Result<String> {
    text_of(&fs::read(path)?).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// Every file with this extension, in capitals or not, at or below the paths, in order of their names.
///
/// # Errors
/// A path that can't be read.
pub fn find(paths: &[PathBuf], extension: &str) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for path in paths {
        if path.is_dir() {
            let below: Vec<PathBuf> = fs::read_dir(path)?.map(|e| e.map(|e| e.path())).collect::<Result<_, _>>()?;
            found.extend(find(&below, extension)?);
        } else if path.extension().is_some_and(|e| e.eq_ignore_ascii_case(extension)) {
            found.push(path.clone());
        }
    }
    found.sort();
    Ok(found)
}

/// How many files can be worked on at once here.
pub fn processors() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Works on so many files at once, and tells each result as soon as those of all files before it are told.
pub fn each<T: Send>(
    files: &[PathBuf],
    at_once: usize,
    work: impl Fn(&Path) -> T + Sync,
    mut tell: impl FnMut(&Path, T),
) {
    let next = AtomicUsize::new(0);
    let (done, results) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..at_once.min(files.len()) {
            let (done, next, work) = (done.clone(), &next, &work);
            scope.spawn(move || {
                let take = || {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    Some((at, files.get(at)?))
                };
                while let Some((at, file)) = take() {
                    done.send((at, work(file))).expect("results are received until all threads have ended");
                }
            });
        }
        drop(done);
        let (mut early, mut reported) = (BTreeMap::new(), 0);
        for (at, result) in results {
            early.insert(at, result);
            while let Some(result) = early.remove(&reported) {
                tell(&files[reported], result);
                reported += 1;
            }
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    /// The first file ends only when the last has begun, which is after the second was done.
    #[test]
    fn what_is_done_early_is_told_in_its_turn() {
        let files: Vec<PathBuf> = ["first", "second", "last"].map(PathBuf::from).into();
        let last_begun = Barrier::new(2);
        let work = |file: &Path| {
            if file != Path::new("second") {
                last_begun.wait();
            }
            file.to_owned()
        };
        let mut reported = Vec::new();
        each(&files, 2, work, |file, result| {
            assert_eq!(file, result);
            reported.push(result);
        });
        assert_eq!(reported, files);
    }
}
