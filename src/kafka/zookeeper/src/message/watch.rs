//! Watch notifications. They contain the event type and path, but not the new data.

use crate::jute::{Malformed, Reader, Record, Writer};

/// The type of change that triggered a watch (`Watcher.Event.EventType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventKind {
    /// The znode was created.
    NodeCreated,
    /// The znode was deleted.
    NodeDeleted,
    /// The znode's data was set.
    NodeDataChanged,
    /// A child was created or deleted.
    NodeChildrenChanged,
}

impl EventKind {
    /// The wire value.
    pub const fn code(self) -> i32 {
        self as i32 + 1
    }
}

/// A watch notification.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchedEvent {
    /// The event type.
    pub kind: EventKind,
    /// The znode's path.
    pub path: String,
}

/// The connection state that the server sends with every event (`SyncConnected`).
const CONNECTED: i32 = 3;

impl Record for WatchedEvent {
    fn write(&self, to: &mut Writer) {
        to.int(self.kind.code()).int(CONNECTED).string(&self.path);
    }

    fn read(from: &mut Reader) -> Result<WatchedEvent, Malformed> {
        let kind = match from.int()? {
            1 => EventKind::NodeCreated,
            2 => EventKind::NodeDeleted,
            3 => EventKind::NodeDataChanged,
            4 => EventKind::NodeChildrenChanged,
            _ => return Err(Malformed),
        };
        let _state = from.int()?;
        Ok(WatchedEvent { kind, path: from.string()? })
    }
}
