//! The group coordinator's configuration, read from `BrokerConfig`.

use super::{share::ShareGroupConfig, streams::StreamsGroupConfig};
use crate::BrokerConfig;

/// How long a new member's JoinGroup may stay pending (`classicGroupNewMemberJoinTimeoutMs`).
pub(crate) const NEW_MEMBER_JOIN_TIMEOUT_MS: i32 = 300_000;

/// The coordinator's settings (`GroupCoordinatorConfig`).
#[derive(Clone, Debug)]
pub(crate) struct GroupConfig {
    /// `offsets.topic.num.partitions`, at least 1.
    pub(crate) offsets_topic_partitions: i32,
    /// `group.initial.rebalance.delay.ms`.
    pub(crate) initial_rebalance_delay_ms: u64,
    /// `group.min.session.timeout.ms`.
    pub(crate) min_session_timeout_ms: i32,
    /// `group.max.session.timeout.ms`.
    pub(crate) max_session_timeout_ms: i32,
    /// `group.max.size`.
    pub(crate) max_size: u64,
    /// `offset.metadata.max.bytes`; Kafka counts UTF-16 units.
    pub(crate) metadata_max_units: u64,
    /// `offsets.retention.minutes`, in milliseconds.
    pub(crate) offsets_retention_ms: i64,
    /// `offsets.retention.check.interval.ms`, at least 1.
    pub(crate) retention_check_interval_ms: u64,
    /// Consumer group settings.
    pub(crate) consumer: ConsumerGroupConfig,
    /// Share group settings.
    pub(crate) share: ShareGroupConfig,
    /// Streams group settings.
    pub(crate) streams: StreamsGroupConfig,
}

/// Settings of consumer groups; the first three can be set for each group.
#[derive(Clone, Debug)]
pub(crate) struct ConsumerGroupConfig {
    /// `group.consumer.session.timeout.ms`.
    pub(crate) session_timeout_ms: i32,
    /// `group.consumer.heartbeat.interval.ms`.
    pub(crate) heartbeat_interval_ms: i32,
    /// `group.consumer.assignment.interval.ms`.
    pub(crate) assignment_interval_ms: i32,
    /// `group.consumer.max.size`.
    pub(crate) max_size: u64,
    /// `group.consumer.assignors`; the first is the default.
    pub(crate) assignors: Vec<String>,
    /// `group.consumer.regex.refresh.interval.ms`.
    pub(crate) regex_refresh_interval_ms: i64,
    pub(crate) migration: MigrationPolicy,
}

/// The directions in which a non-empty group may migrate between protocols (`group.consumer.migration.policy`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MigrationPolicy {
    /// Whether a classic group may become a consumer group.
    pub(crate) upgrades: bool,
    /// Whether a consumer group may become a classic group.
    pub(crate) downgrades: bool,
}

impl From<&BrokerConfig> for ConsumerGroupConfig {
    fn from(config: &BrokerConfig) -> ConsumerGroupConfig {
        let assignors = config.setting("group.consumer.assignors").unwrap_or_default();
        let assignors: Vec<String> = assignors.split(',').map(|name| name.trim().to_owned()).collect();
        let policy = config.setting("group.consumer.migration.policy").unwrap_or_default().to_ascii_lowercase();
        ConsumerGroupConfig {
            session_timeout_ms: config.int("group.consumer.session.timeout.ms"),
            heartbeat_interval_ms: config.int("group.consumer.heartbeat.interval.ms"),
            assignment_interval_ms: config.int("group.consumer.assignment.interval.ms"),
            max_size: config.number("group.consumer.max.size"),
            assignors,
            regex_refresh_interval_ms: i64::from(config.int("group.consumer.regex.refresh.interval.ms")),
            migration: MigrationPolicy {
                upgrades: ["bidirectional", "upgrade"].contains(&policy.as_str()),
                downgrades: ["bidirectional", "downgrade"].contains(&policy.as_str()),
            },
        }
    }
}

impl From<&BrokerConfig> for GroupConfig {
    fn from(config: &BrokerConfig) -> GroupConfig {
        let minutes = i64::from(config.int("offsets.retention.minutes"));
        GroupConfig {
            offsets_topic_partitions: config.int("offsets.topic.num.partitions").max(1),
            initial_rebalance_delay_ms: config.number("group.initial.rebalance.delay.ms"),
            min_session_timeout_ms: config.int("group.min.session.timeout.ms"),
            max_session_timeout_ms: config.int("group.max.session.timeout.ms"),
            max_size: config.number("group.max.size"),
            metadata_max_units: config.number("offset.metadata.max.bytes"),
            offsets_retention_ms: minutes.saturating_mul(60_000),
            retention_check_interval_ms: config.number("offsets.retention.check.interval.ms").max(1),
            consumer: ConsumerGroupConfig::from(config),
            share: ShareGroupConfig::from(config),
            streams: StreamsGroupConfig::from(config),
        }
    }
}
