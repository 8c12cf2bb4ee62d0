//! Broker and controller registrations in the metadata image.

use crate::record::{BrokerRegistrationChange, Endpoint, FeatureRange, RegisterBroker};
use std::sync::Arc;
use uuid::Uuid;

/// A registered broker (`BrokerRegistration`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerRegistration {
    /// The broker ID.
    pub id: i32,
    /// The broker epoch, which identifies this registration.
    pub epoch: i64,
    /// A random ID generated when the process starts.
    pub incarnation_id: Uuid,
    /// The advertised listeners.
    pub endpoints: Arc<[Endpoint]>,
    /// The supported feature levels.
    pub features: Arc<[FeatureRange]>,
    /// The broker's rack (`broker.rack`).
    pub rack: Option<String>,
    /// Whether the broker is fenced, and so cannot become a leader or join an ISR.
    pub fenced: bool,
    /// Whether the broker is in controlled shutdown.
    pub in_controlled_shutdown: bool,
    /// The IDs of the broker's log directories.
    pub log_dirs: Vec<Uuid>,
}

impl BrokerRegistration {
    /// Creates a registration from its record.
    pub fn new(record: &RegisterBroker) -> BrokerRegistration {
        BrokerRegistration {
            id: record.broker_id,
            epoch: record.broker_epoch,
            incarnation_id: record.incarnation_id,
            endpoints: record.endpoints.clone().into(),
            features: record.features.clone().into(),
            rack: record.rack.clone(),
            fenced: record.fenced,
            in_controlled_shutdown: record.in_controlled_shutdown,
            log_dirs: record.log_dirs.clone(),
        }
    }

    /// The host and port of the broker's first listener.
    pub fn address(&self) -> Option<(&str, u16)> {
        self.endpoints.first().map(|endpoint| (endpoint.host.as_str(), endpoint.port))
    }

    /// The host and port that the broker advertises for a listener.
    pub fn address_on(&self, listener: &str) -> Option<(&str, u16)> {
        let endpoint = self.endpoints.iter().find(|endpoint| endpoint.name.eq_ignore_ascii_case(listener))?;
        Some((&endpoint.host, endpoint.port))
    }

    pub(super) fn change(&mut self, change: &BrokerRegistrationChange) {
        if change.fenced != 0 {
            self.fenced = change.fenced > 0;
        }
        if change.in_controlled_shutdown != 0 {
            self.in_controlled_shutdown = change.in_controlled_shutdown > 0;
        }
        if !change.log_dirs.is_empty() {
            self.log_dirs.clone_from(&change.log_dirs);
        }
    }
}

/// A registered controller (`ControllerRegistration`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControllerRegistration {
    /// The controller's node ID.
    pub id: i32,
    /// A random ID generated when the process starts.
    pub incarnation_id: Uuid,
    /// The advertised listeners.
    pub endpoints: Arc<[Endpoint]>,
    /// The supported feature levels.
    pub features: Arc<[FeatureRange]>,
}
