//! Broker sessions (`BrokerHeartbeatManager`): each broker's last heartbeat time and metadata offset.
//!
//! This is soft state. It is not written to the metadata log, and each new active controller rebuilds it.

use ottla_world::Time;
use std::collections::BTreeMap;

/// One broker's session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerHeartbeat {
    /// The time of the last heartbeat, or the start of the session if there was none.
    pub last_contact: Time,
    /// The metadata offset that the broker last reported, or -1.
    pub metadata_offset: i64,
    /// Whether the broker is fenced.
    pub fenced: bool,
    /// During controlled shutdown, the offset that all active brokers must reach before this broker can stop.
    pub controlled_shutdown_offset: Option<i64>,
}

/// A broker's lifecycle state on the controller (`BrokerControlState`). Heartbeats drive the transitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrokerControlState {
    /// Registered, but excluded from ISRs and leadership.
    Fenced,
    /// Active and serving clients.
    Unfenced,
    /// Waiting for its partition leaderships to move to other brokers.
    ControlledShutdown,
    /// Allowed to shut down.
    ShutdownNow,
}

/// The sessions of all registered brokers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerHeartbeats {
    session_timeout_ms: u64,
    brokers: BTreeMap<i32, BrokerHeartbeat>,
}

impl BrokerHeartbeats {
    /// Creates an empty session table. `session_timeout_ms` is `broker.session.timeout.ms`.
    pub fn new(session_timeout_ms: u64) -> BrokerHeartbeats {
        BrokerHeartbeats { session_timeout_ms, brokers: BTreeMap::new() }
    }

    /// The sessions, keyed by broker ID.
    pub fn brokers(&self) -> &BTreeMap<i32, BrokerHeartbeat> {
        &self.brokers
    }

    /// Starts the session of a newly registered broker.
    pub fn register(&mut self, now: Time, id: i32, fenced: bool) {
        let heartbeat =
            BrokerHeartbeat { last_contact: now, metadata_offset: -1, fenced, controlled_shutdown_offset: None };
        self.brokers.insert(id, heartbeat);
    }

    /// Removes the session of an unregistered broker.
    pub fn remove(&mut self, id: i32) {
        self.brokers.remove(&id);
    }

    /// Records a heartbeat. A fenced broker leaves controlled shutdown, because it can stop immediately.
    pub fn touch(&mut self, now: Time, id: i32, fenced: bool, metadata_offset: i64) {
        if let Some(broker) = self.brokers.get_mut(&id) {
            broker.last_contact = now;
            broker.metadata_offset = metadata_offset;
            broker.fenced = fenced;
            if fenced {
                broker.controlled_shutdown_offset = None;
            }
        }
    }

    /// Marks a broker as fenced.
    pub fn fence(&mut self, id: i32) {
        if let Some(broker) = self.brokers.get_mut(&id) {
            broker.fenced = true;
            broker.controlled_shutdown_offset = None;
        }
    }

    /// Records the offset at which a controlled shutdown began. Later calls do not change it.
    pub fn begin_controlled_shutdown(&mut self, id: i32, offset: i64) {
        if let Some(broker) = self.brokers.get_mut(&id) {
            broker.controlled_shutdown_offset.get_or_insert(offset);
        }
    }

    /// Whether a broker is unfenced and its session has not expired.
    pub fn has_valid_session(&self, now: Time, id: i32) -> bool {
        self.brokers.get(&id).is_some_and(|broker| !broker.fenced && self.expires_at(broker) > now)
    }

    /// The session timeout in milliseconds.
    pub fn session_timeout_ms(&self) -> u64 {
        self.session_timeout_ms
    }

    fn expires_at(&self, broker: &BrokerHeartbeat) -> Time {
        broker.last_contact.plus_millis(self.session_timeout_ms)
    }

    /// The earliest session expiry among unfenced brokers.
    pub fn next_expiry(&self) -> Option<Time> {
        self.brokers.values().filter(|broker| !broker.fenced).map(|broker| self.expires_at(broker)).min()
    }

    /// The unfenced broker with the oldest heartbeat, if its session has expired (`findOneStaleBroker`).
    pub fn stale_broker(&self, now: Time) -> Option<i32> {
        let unfenced = self.brokers.iter().filter(|(_, broker)| !broker.fenced);
        let oldest = unfenced.min_by_key(|(_, broker)| broker.last_contact)?;
        (self.expires_at(oldest.1) <= now).then_some(*oldest.0)
    }

    /// The lowest metadata offset among active brokers, or `i64::MAX` if there are none.
    pub fn lowest_active_offset(&self) -> i64 {
        let active = |broker: &&BrokerHeartbeat| !broker.fenced && broker.controlled_shutdown_offset.is_none();
        self.brokers.values().filter(active).map(|broker| broker.metadata_offset).min().unwrap_or(i64::MAX)
    }

    /// A broker's current state. An unknown broker is reported as fenced.
    pub fn state(&self, id: i32) -> BrokerControlState {
        match self.brokers.get(&id) {
            Some(broker) if broker.controlled_shutdown_offset.is_some() => BrokerControlState::ControlledShutdown,
            Some(broker) if !broker.fenced => BrokerControlState::Unfenced,
            _ => BrokerControlState::Fenced,
        }
    }
}
