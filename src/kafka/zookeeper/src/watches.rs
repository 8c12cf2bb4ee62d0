//! Server-side watches (`WatchManager`). A watch is removed when it fires, unless it is persistent.

use crate::message::{EventKind, WatchedEvent, WatcherKind};
use crate::path::parent_of;
use ottla_world::ConnectionId;
use std::collections::{BTreeMap, BTreeSet};

type ByPath = BTreeMap<String, BTreeSet<ConnectionId>>;

/// The watches of a server's clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watches {
    /// Data and existence watches.
    data: ByPath,
    children: ByPath,
    /// Persistent watches.
    persistent: ByPath,
    /// Persistent recursive watches.
    recursive: ByPath,
}

impl Watches {
    fn lists(&mut self) -> [&mut ByPath; 4] {
        [&mut self.data, &mut self.children, &mut self.persistent, &mut self.recursive]
    }

    /// Adds a one-time watch on a znode's data and existence.
    pub(crate) fn watch_data(&mut self, path: &str, client: ConnectionId) {
        self.data.entry(path.to_owned()).or_default().insert(client);
    }

    /// Adds a one-time watch on a znode's children.
    pub(crate) fn watch_children(&mut self, path: &str, client: ConnectionId) {
        self.children.entry(path.to_owned()).or_default().insert(client);
    }

    /// Adds a persistent watch.
    pub(crate) fn add_persistent_watch(&mut self, path: &str, recursive: bool, client: ConnectionId) {
        let (list, other) = match recursive {
            true => (&mut self.recursive, &mut self.persistent),
            false => (&mut self.persistent, &mut self.recursive),
        };
        // A client has at most one persistent watch per path, so a recursive watch replaces a non-recursive one and vice versa.
        if let Some(clients) = other.get_mut(path) {
            clients.remove(&client);
        }
        list.entry(path.to_owned()).or_default().insert(client);
    }

    /// Returns the clients to notify of an event, and removes the one-time watches that fired.
    pub(crate) fn take(&mut self, event: &WatchedEvent) -> BTreeSet<ConnectionId> {
        let path = event.path.as_str();
        let mut clients = BTreeSet::new();
        if event.kind != EventKind::NodeChildrenChanged {
            clients.extend(self.data.remove(path).into_iter().flatten());
            let mut ancestor = Some(path);
            while let Some(path) = ancestor.filter(|_| !self.recursive.is_empty()) {
                clients.extend(self.recursive.get(path).into_iter().flatten());
                ancestor = parent_of(path);
            }
        }
        if matches!(event.kind, EventKind::NodeChildrenChanged | EventKind::NodeDeleted) {
            clients.extend(self.children.remove(path).into_iter().flatten());
        }
        clients.extend(self.persistent.get(path).into_iter().flatten());
        clients
    }

    /// Whether a client has a watch of this kind on `path`. A persistent watch matches every kind.
    pub(crate) fn has(&self, path: &str, kind: WatcherKind, client: ConnectionId) -> bool {
        let in_list = |list: &ByPath| list.get(path).is_some_and(|clients| clients.contains(&client));
        let has_persistent = in_list(&self.persistent) || in_list(&self.recursive);
        match kind {
            WatcherKind::Data => in_list(&self.data) || has_persistent,
            WatcherKind::Children => in_list(&self.children) || has_persistent,
            WatcherKind::Any => in_list(&self.data) || in_list(&self.children) || has_persistent,
        }
    }

    /// Removes a client's watches of this kind on `path`. Only `Any` removes persistent watches. Returns false if nothing was
    /// removed.
    pub(crate) fn remove(&mut self, path: &str, kind: WatcherKind, client: ConnectionId) -> bool {
        let [data, children, persistent, recursive] = self.lists();
        let lists = match kind {
            WatcherKind::Data => vec![data],
            WatcherKind::Children => vec![children],
            WatcherKind::Any => vec![data, children, persistent, recursive],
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

    /// Removes all watches of a closed connection.
    pub(crate) fn remove_client(&mut self, client: ConnectionId) {
        for list in self.lists() {
            list.retain(|_, clients| {
                clients.remove(&client);
                !clients.is_empty()
            });
        }
    }

    /// The watching clients, by path.
    pub(crate) fn by_path(&self) -> BTreeMap<&str, BTreeSet<ConnectionId>> {
        let mut watchers: BTreeMap<&str, BTreeSet<ConnectionId>> = BTreeMap::new();
        for (path, clients) in [&self.data, &self.children, &self.persistent, &self.recursive].into_iter().flatten() {
            watchers.entry(path).or_default().extend(clients);
        }
        watchers
    }

    /// The total number of watches.
    pub(crate) fn count(&self) -> usize {
        [&self.data, &self.children, &self.persistent, &self.recursive]
            .into_iter()
            .flatten()
            .map(|(_, c)| c.len())
            .sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLIENT: ConnectionId = ConnectionId(1);

    fn count_notified(watches: &mut Watches, kind: EventKind, path: &str) -> usize {
        watches.take(&WatchedEvent { kind, path: path.into() }).len()
    }

    #[test]
    fn a_watch_fires_once() {
        let mut watches = Watches::default();
        watches.watch_data("/a", CLIENT);
        watches.watch_children("/a", CLIENT);
        assert_eq!(count_notified(&mut watches, EventKind::NodeDeleted, "/a"), 1);
        assert_eq!((count_notified(&mut watches, EventKind::NodeCreated, "/a"), watches.count()), (0, 0));
    }

    #[test]
    fn a_persistent_watch_fires_repeatedly() {
        let mut watches = Watches::default();
        watches.add_persistent_watch("/a", true, CLIENT);
        for _ in 0..2 {
            assert_eq!(count_notified(&mut watches, EventKind::NodeCreated, "/a/b/c"), 1);
        }
        assert_eq!(count_notified(&mut watches, EventKind::NodeChildrenChanged, "/a/b"), 0);
        assert!(watches.has("/a", WatcherKind::Data, CLIENT) && watches.remove("/a", WatcherKind::Any, CLIENT));
        assert!(!watches.remove("/a", WatcherKind::Any, CLIENT));
    }
}
