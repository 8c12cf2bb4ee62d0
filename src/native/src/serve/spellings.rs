//! Gives names that differ only in letter case, such as the partitions of `Orders` and `orders`, different real names. The file
//! systems of macOS and Windows would treat them as one.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

/// Precedes the number that makes a real name unique.
const MARK: &str = ".ottla-case-";

/// The real path of each file and directory of the simulated disks.
#[derive(Debug, Default)]
pub(super) struct Spellings {
    /// By the real path of the parent and the simulated name.
    real: HashMap<(PathBuf, String), PathBuf>,
    /// The real paths in lower case.
    taken: HashSet<String>,
}

impl Spellings {
    /// Records an existing entry of a directory, and returns its simulated name.
    pub(super) fn register_existing<'a>(&mut self, parent: &Path, real_name: &'a str) -> &'a str {
        let (name, path) = (simulated_name(real_name), parent.join(real_name));
        self.taken.insert(lowercase_path(&path));
        self.real.insert((parent.to_owned(), name.to_owned()), path);
        name
    }

    /// The real path of `name` in a real directory. The first spelling of a name keeps it, and later ones get a suffix.
    pub(super) fn resolve(&mut self, parent: &Path, name: &str) -> PathBuf {
        let choose = || {
            let mut path = parent.join(name);
            let mut is_free = simulated_name(name) == name && self.taken.insert(lowercase_path(&path));
            for number in 1_u64.. {
                if is_free {
                    break;
                }
                path = parent.join(format!("{name}{MARK}{number}"));
                is_free = self.taken.insert(lowercase_path(&path));
            }
            path
        };
        self.real.entry((parent.to_owned(), name.to_owned())).or_insert_with(choose).clone()
    }

    /// Forgets a file that no longer exists.
    pub(super) fn forget(&mut self, path: &Path) {
        if let (Some(parent), Some(name)) = (path.parent(), path.file_name().and_then(|name| name.to_str())) {
            self.real.remove(&(parent.to_owned(), simulated_name(name).to_owned()));
            self.taken.remove(&lowercase_path(path));
        }
    }
}

fn simulated_name(real_name: &str) -> &str {
    let marked = real_name.rsplit_once(MARK).filter(|(_, number)| number.bytes().all(|byte| byte.is_ascii_digit()));
    marked.map_or(real_name, |(name, _)| name)
}

fn lowercase_path(path: &Path) -> String {
    path.to_string_lossy().to_lowercase()
}
