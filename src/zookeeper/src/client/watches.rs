//! What a session watches, to say it again to another server (`ZKWatchManager`). Invariant: a node stands here as long as its watch has not told
//! anything.

use crate::ZkError;
use crate::message::{Answer, EventKind, Request, Watched, WatchedEvent, WatcherKind};
use std::collections::BTreeSet;

/// The watches of a session.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientWatches {
    data: BTreeSet<String>,
    missing: BTreeSet<String>,
    children: BTreeSet<String>,
    lasting: BTreeSet<String>,
    recursive: BTreeSet<String>,
}

impl ClientWatches {
    /// A request has its answer: perhaps it left a watch.
    pub(super) fn answered(&mut self, request: &Request, answer: &Result<Answer, ZkError>) {
        let is_there = answer.is_ok();
        match request {
            Request::Exists { path, watch: true } if *answer == Err(ZkError::NoNode) => {
                self.missing.insert(path.clone());
            }
            Request::Exists { path, watch: true } | Request::GetData { path, watch: true } if is_there => {
                self.data.insert(path.clone());
            }
            Request::GetChildren { path, watch: true, .. } if is_there => {
                self.children.insert(path.clone());
            }
            Request::AddWatch { path, recursive } if is_there => {
                let list = if *recursive { &mut self.recursive } else { &mut self.lasting };
                list.insert(path.clone());
            }
            Request::RemoveWatches { path, kind } if is_there => self.remove(path, *kind),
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
            self.lasting.remove(path);
            self.recursive.remove(path);
        }
    }

    /// A watch has told, and is gone.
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

    /// All of them, for a new server; none if there are none.
    pub(super) fn all(&self, since: i64) -> Option<Watched> {
        let list = |paths: &BTreeSet<String>| paths.iter().cloned().collect::<Vec<_>>();
        let watched = Watched {
            since,
            data: list(&self.data),
            missing: list(&self.missing),
            children: list(&self.children),
            lasting: list(&self.lasting),
            recursive: list(&self.recursive),
        };
        (watched != Watched { since, ..Watched::default() }).then_some(watched)
    }
}
