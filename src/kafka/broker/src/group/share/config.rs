//! The group coordinator's share group configuration, read from `BrokerConfig`.

use crate::BrokerConfig;

/// Share group settings (`ShareGroupConfig`, `GroupCoordinatorConfig`). The first three can be overridden per group.
#[derive(Clone, Debug)]
pub(crate) struct ShareGroupConfig {
    /// `group.share.session.timeout.ms`.
    pub(crate) session_timeout_ms: i32,
    /// `group.share.heartbeat.interval.ms`.
    pub(crate) heartbeat_interval_ms: i32,
    /// `group.share.assignment.interval.ms`.
    pub(crate) assignment_interval_ms: i32,
    /// `group.share.max.size`.
    pub(crate) max_size: u64,
    /// `group.share.initialize.retry.interval.ms`.
    pub(crate) initialize_retry_interval_ms: u64,
}

impl From<&BrokerConfig> for ShareGroupConfig {
    fn from(config: &BrokerConfig) -> ShareGroupConfig {
        ShareGroupConfig {
            session_timeout_ms: config.int("group.share.session.timeout.ms"),
            heartbeat_interval_ms: config.int("group.share.heartbeat.interval.ms"),
            assignment_interval_ms: config.int("group.share.assignment.interval.ms"),
            max_size: config.number("group.share.max.size"),
            initialize_retry_interval_ms: config.number("group.share.initialize.retry.interval.ms"),
        }
    }
}
