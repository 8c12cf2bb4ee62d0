//! Tracks a session's watches so that they can be restored after reconnecting (`ZKWatchManager`).
//!
//! A one-time watch is tracked until it fires or is removed.

use crate::ZkError;
use crate::message::{Answer, EventKind, Request, Watched, WatchedEvent, WatcherKind};
use std::collections::BTreeSet;

/// The watches of a session.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientWatches {
    data: BTreeSet<String>,
    missing: BTreeSet<String>,
    children: BTreeSet<String>,
    persistent: BTreeSet<String>,
    recursive: BTreeSet<String>,
}

impl ClientWatches {
    /// Records the watch that a completed request added or removed, if any.
    pub(super) fn on_response(&mut self, request: &Request, response: &Result<Answer, ZkError>) {
        let succeeded = response.is_ok();
        match request {
            Request::Exists { path, watch: true } if *response == Err(ZkError::NoNode) => {
                self.missing.insert(path.clone());
            }
            Request::Exists { path, watch: true } | Request::GetData { path, watch: true } if succeeded => {
                self.data.insert(path.clone());
            }
            Request::GetChildren { path, watch: true, .. } if succeeded => {
                self.children.insert(path.clone());
            }
            Request::AddWatch { path, recursive } if succeeded => {
                let list = if *recursive { &mut self.recursive } else { &mut self.persistent };
                list.insert(path.clone());
            }
            Request::RemoveWatches { path, kind } if succeeded => self.remove(path, *kind),
            _ => {}
        }
    }

    fn remove(&mut self, path: &str, kind: WatcherKind) {
        if kind != WatcherKind::Children {
            self.data.remove(path);
            self.missing.remove(path);
        }
        if kind != WatcherKind::Data {
            self.children.remove(path);
        }
        if kind == WatcherKind::Any {
            self.persistent.remove(path);
            self.recursive.remove(path);
        }
    }

    /// Removes the one-time watches that an event fired.
    pub(super) fn on_event(&mut self, event: &WatchedEvent) {
        let kind = match event.kind {
            EventKind::NodeChildrenChanged => WatcherKind::Children,
            EventKind::NodeCreated | EventKind::NodeDataChanged => WatcherKind::Data,
            EventKind::NodeDeleted => {
                self.remove(&event.path, WatcherKind::Data);
                WatcherKind::Children
            }
        };
        self.remove(&event.path, kind);
    }

    /// Builds the body of a SetWatches request, or returns `None` if there are no watches.
    pub(super) fn to_set_watches(&self, since: i64) -> Option<Watched> {
        let list = |paths: &BTreeSet<String>| paths.iter().cloned().collect::<Vec<_>>();
        let watched = Watched {
            since,
            data: list(&self.data),
            missing: list(&self.missing),
            children: list(&self.children),
            lasting: list(&self.persistent),
            recursive: list(&self.recursive),
        };
        (watched != Watched { since, ..Watched::default() }).then_some(watched)
    }
}
