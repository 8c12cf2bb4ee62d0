//! Who is told when something happens to a node (`WatchManager`). Serves one server's clients; invariant: a watch tells once and is gone,
//! unless it was asked to last.

use crate::message::{EventKind, WatchedEvent, WatcherKind};
use crate::path::parent_of;
use ottla_world::ConnectionId;
use std::collections::{BTreeMap, BTreeSet};

type ByPath = BTreeMap<String, BTreeSet<ConnectionId>>;

/// The watches of a server's clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watches {
    /// Of a node's data and its being there.
    data: ByPath,
    children: ByPath,
    /// Until they are taken back.
    lasting: ByPath,
    /// The same with all below the node.
    recursive: ByPath,
}

impl Watches {
    fn lists(&mut self) -> [&mut ByPath; 4] {
        [&mut self.data, &mut self.children, &mut self.lasting, &mut self.recursive]
    }

    /// Watches a node's data and whether it is there.
    pub(crate) fn watch_data(&mut self, path: &str, client: ConnectionId) {
        self.data.entry(path.to_owned()).or_default().insert(client);
    }

    /// Watches the list of a node's children.
    pub(crate) fn watch_children(&mut self, path: &str, client: ConnectionId) {
        self.children.entry(path.to_owned()).or_default().insert(client);
    }

    /// Watches until it is taken back.
    pub(crate) fn watch_always(&mut self, path: &str, recursive: bool, client: ConnectionId) {
        let (list, other) = match recursive {
            true => (&mut self.recursive, &mut self.lasting),
            false => (&mut self.lasting, &mut self.recursive),
        };
        // The later one is meant.
        if let Some(clients) = other.get_mut(path) {
            clients.remove(&client);
        }
        list.entry(path.to_owned()).or_default().insert(client);
    }

    /// Who is to be told of an event; each is told once.
    pub(crate) fn take(&mut self, event: &WatchedEvent) -> BTreeSet<ConnectionId> {
        let path = event.path.as_str();
        let mut clients = BTreeSet::new();
        if event.kind != EventKind::NodeChildrenChanged {
            clients.extend(self.data.remove(path).into_iter().flatten());
            let mut above = Some(path);
            while let Some(path) = above.filter(|_| !self.recursive.is_empty()) {
                clients.extend(self.recursive.get(path).into_iter().flatten());
                above = parent_of(path);
            }
        }
        if matches!(event.kind, EventKind::NodeChildrenChanged | EventKind::NodeDeleted) {
            clients.extend(self.children.remove(path).into_iter().flatten());
        }
        clients.extend(self.lasting.get(path).into_iter().flatten());
        clients
    }

    /// Whether a client has such a watch.
    pub(crate) fn has(&self, path: &str, kind: WatcherKind, client: ConnectionId) -> bool {
        let in_list = |list: &ByPath| list.get(path).is_some_and(|clients| clients.contains(&client));
        let lasts = in_list(&self.lasting) || in_list(&self.recursive);
        match kind {
            WatcherKind::Data => in_list(&self.data) || lasts,
            WatcherKind::Children => in_list(&self.children) || lasts,
            WatcherKind::Any => in_list(&self.data) || in_list(&self.children) || lasts,
        }
    }

    /// Takes a client's watches of a node back; false if there was none.
    pub(crate) fn remove(&mut self, path: &str, kind: WatcherKind, client: ConnectionId) -> bool {
        let [data, children, lasting, recursive] = self.lists();
        let lists = match kind {
            WatcherKind::Data => vec![data],
            WatcherKind::Children => vec![children],
            WatcherKind::Any => vec![data, children, lasting, recursive],
        };
        let mut found = false;
        for list in lists {
            if let Some(clients) = list.get_mut(path) {
                found |= clients.remove(&client);
                if clients.is_empty() {
                    list.remove(path);
                }
            }
        }
        found
    }

    /// A connection is closed.
    pub(crate) fn forget(&mut self, client: ConnectionId) {
        for list in self.lists() {
            list.retain(|_, clients| {
                clients.remove(&client);
                !clients.is_empty()
            });
        }
    }

    /// All watches, by their nodes.
    pub(crate) fn by_path(&self) -> BTreeMap<&str, BTreeSet<ConnectionId>> {
        let mut all: BTreeMap<&str, BTreeSet<ConnectionId>> = BTreeMap::new();
        for (path, clients) in [&self.data, &self.children, &self.lasting, &self.recursive].into_iter().flatten() {
            all.entry(path).or_default().extend(clients);
        }
        all
    }

    /// How many there are.
    pub(crate) fn count(&self) -> usize {
        [&self.data, &self.children, &self.lasting, &self.recursive].into_iter().flatten().map(|(_, c)| c.len()).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ME: ConnectionId = ConnectionId(1);

    fn count_notified(watches: &mut Watches, kind: EventKind, path: &str) -> usize {
        watches.take(&WatchedEvent { kind, path: path.into() }).len()
    }

    #[test]
    fn a_watch_tells_once() {
        let mut watches = Watches::default();
        watches.watch_data("/a", ME);
        watches.watch_children("/a", ME);
        assert_eq!(count_notified(&mut watches, EventKind::NodeDeleted, "/a"), 1);
        assert_eq!((count_notified(&mut watches, EventKind::NodeCreated, "/a"), watches.count()), (0, 0));
    }

    #[test]
    fn a_lasting_watch_tells_again() {
        let mut watches = Watches::default();
        watches.watch_always("/a", true, ME);
        for _ in 0..2 {
            assert_eq!(count_notified(&mut watches, EventKind::NodeCreated, "/a/b/c"), 1);
        }
        assert_eq!(count_notified(&mut watches, EventKind::NodeChildrenChanged, "/a/b"), 0);
        assert!(watches.has("/a", WatcherKind::Data, ME) && watches.remove("/a", WatcherKind::Any, ME));
        assert!(!watches.remove("/a", WatcherKind::Any, ME));
    }
}
