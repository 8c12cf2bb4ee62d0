//! Remembers the state of recent programs at their first call. Loading that is faster than compiling them again.

use ottla_interpreter::{Launch, Project, Turn};
use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

/// The number of programs to cache. A fault test starts the same few programs hundreds of times.
const CAPACITY: usize = 4;
/// Larger dumps are not cached.
const MAX_DUMP_SIZE: usize = 1024 * 1024;

/// A program's first turn, and its dump after that turn.
pub(crate) type Started = Arc<(Turn, Vec<u8>)>;

type Entries = VecDeque<(Launch, Project, Option<Started>)>;

fn entries() -> MutexGuard<'static, Entries> {
    static ENTRIES: Mutex<Entries> = Mutex::new(VecDeque::new());
    ENTRIES.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) fn get(launch: &Launch, project: &Project) -> Option<Started> {
    entries().iter().find(|entry| entry.0 == *launch && entry.1 == *project)?.2.clone()
}

/// Notes that a program was started. Most programs start once, so the dump is made only the second time.
pub(crate) fn insert(launch: Launch, project: &Project, turn: &Turn, dump: impl FnOnce() -> Vec<u8>) {
    let mut entries = entries();
    if let Some((_, _, started)) = entries.iter_mut().find(|entry| entry.0 == launch && entry.1 == *project) {
        *started = Some(dump()).filter(|dump| dump.len() <= MAX_DUMP_SIZE).map(|dump| Arc::new((turn.clone(), dump)));
    } else {
        entries.truncate(CAPACITY - 1);
        entries.push_front((launch, project.clone(), None));
    }
}
