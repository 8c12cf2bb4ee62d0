//! The group coordinator's streams group configuration.

use super::StreamsUpdate;
use crate::{BrokerConfig, group::GroupCoordinator};

/// The `group.streams.` settings. A group can override all but `max_size`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StreamsGroupConfig {
    pub(super) session_timeout_ms: i32,
    pub(super) heartbeat_interval_ms: i32,
    pub(super) assignment_interval_ms: i32,
    pub(super) initial_rebalance_delay_ms: i32,
    pub(super) standby_replicas: i32,
    pub(super) max_size: u64,
}

impl From<&BrokerConfig> for StreamsGroupConfig {
    fn from(config: &BrokerConfig) -> StreamsGroupConfig {
        StreamsGroupConfig {
            session_timeout_ms: config.int("group.streams.session.timeout.ms"),
            heartbeat_interval_ms: config.int("group.streams.heartbeat.interval.ms"),
            assignment_interval_ms: config.int("group.streams.assignment.interval.ms"),
            initial_rebalance_delay_ms: config.int("group.streams.initial.rebalance.delay.ms"),
            standby_replicas: config.int("group.streams.num.standby.replicas"),
            max_size: config.number("group.streams.max.size"),
        }
    }
}

impl GroupCoordinator {
    /// Updates `group.streams.assignment.interval.ms`, which is the only dynamic broker setting of streams groups.
    pub(crate) fn set_streams_assignment_interval(&mut self, interval_ms: i32) {
        self.config.streams.assignment_interval_ms = interval_ms;
    }
}

impl StreamsUpdate<'_> {
    /// The broker's settings with this group's overrides.
    pub(super) fn config(&self) -> StreamsGroupConfig {
        let broker = self.env.config.streams;
        let get = |key, default| self.env.setting_ms(&self.id, key, default);
        StreamsGroupConfig {
            session_timeout_ms: get("streams.session.timeout.ms", broker.session_timeout_ms),
            heartbeat_interval_ms: get("streams.heartbeat.interval.ms", broker.heartbeat_interval_ms),
            assignment_interval_ms: get("streams.assignment.interval.ms", broker.assignment_interval_ms),
            initial_rebalance_delay_ms: get("streams.initial.rebalance.delay.ms", broker.initial_rebalance_delay_ms),
            standby_replicas: get("streams.num.standby.replicas", broker.standby_replicas),
            max_size: broker.max_size,
        }
    }
}
