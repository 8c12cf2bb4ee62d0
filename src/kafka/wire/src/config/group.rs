//! Group configs (Kafka: `GroupConfig`), used to alter and describe groups.
//!
//! A definition also names the broker configs that provide its default, minimum and maximum, if any.

use super::{ConfigKey, ConfigType, Validator};
use ConfigType::{Boolean, Int, String as Text};
use Validator::{Any, AtLeast, OneOf, ShareReset};

/// The definition of a group config.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct GroupConfigKey {
    /// The config's name, type, default and validator.
    pub key: ConfigKey,
    /// The broker config that provides the default.
    pub broker: Option<&'static str>,
    /// The broker configs that provide the minimum and maximum.
    pub bounds: (Option<&'static str>, Option<&'static str>),
}

const fn key(
    name: &'static str,
    ty: ConfigType,
    default: &'static str,
    validator: Validator,
    doc: &'static str,
) -> GroupConfigKey {
    GroupConfigKey { key: ConfigKey::new(name, ty, Some(default), validator, doc), broker: None, bounds: (None, None) }
}

impl GroupConfigKey {
    const fn with_broker_default(self, broker: &'static str) -> GroupConfigKey {
        GroupConfigKey { broker: Some(broker), ..self }
    }

    const fn with_min(self, min_config: &'static str) -> GroupConfigKey {
        GroupConfigKey { bounds: (Some(min_config), self.bounds.1), ..self }
    }

    const fn with_max(self, max_config: &'static str) -> GroupConfigKey {
        GroupConfigKey { bounds: (self.bounds.0, Some(max_config)), ..self }
    }
}

#[rustfmt::skip]
const GROUP_CONFIGS: &[GroupConfigKey] = &[
    key("consumer.assignment.interval.ms", Int, "1000", AtLeast(0), "The minimum time between assignment updates.")
        .with_broker_default("group.consumer.assignment.interval.ms")
        .with_min("group.consumer.min.assignment.interval.ms").with_max("group.consumer.max.assignment.interval.ms"),
    key("consumer.heartbeat.interval.ms", Int, "5000", AtLeast(1), "How often members send heartbeats.")
        .with_broker_default("group.consumer.heartbeat.interval.ms")
        .with_min("group.consumer.min.heartbeat.interval.ms").with_max("group.consumer.max.heartbeat.interval.ms"),
    key("consumer.session.timeout.ms", Int, "45000", AtLeast(1), "How long a member can go without a heartbeat before it is removed.")
        .with_broker_default("group.consumer.session.timeout.ms")
        .with_min("group.consumer.min.session.timeout.ms").with_max("group.consumer.max.session.timeout.ms"),
    key("share.assignment.interval.ms", Int, "1000", AtLeast(0), "The minimum time between assignment updates.")
        .with_broker_default("group.share.assignment.interval.ms")
        .with_min("group.share.min.assignment.interval.ms").with_max("group.share.max.assignment.interval.ms"),
    key("share.auto.offset.reset", Text, "latest", ShareReset, "Where a new share group starts: `earliest`, `latest` or `by_duration:…`."),
    key("share.delivery.count.limit", Int, "5", AtLeast(2), "The maximum delivery attempts before a record is archived.")
        .with_broker_default("group.share.delivery.count.limit")
        .with_min("group.share.min.delivery.count.limit").with_max("group.share.max.delivery.count.limit"),
    key("share.heartbeat.interval.ms", Int, "5000", AtLeast(1), "How often members send heartbeats.")
        .with_broker_default("group.share.heartbeat.interval.ms")
        .with_min("group.share.min.heartbeat.interval.ms").with_max("group.share.max.heartbeat.interval.ms"),
    key("share.isolation.level", Text, "read_uncommitted", OneOf(&["read_committed", "read_uncommitted"]),
        "Whether records from open and aborted transactions are delivered."),
    key("share.partition.max.record.locks", Int, "2000", AtLeast(100), "The maximum number of in-flight records per partition.")
        .with_broker_default("group.share.partition.max.record.locks")
        .with_min("group.share.min.partition.max.record.locks").with_max("group.share.max.partition.max.record.locks"),
    key("share.record.lock.duration.ms", Int, "30000", AtLeast(1000), "How long a member holds the lock on an acquired record.")
        .with_broker_default("group.share.record.lock.duration.ms")
        .with_min("group.share.min.record.lock.duration.ms").with_max("group.share.max.record.lock.duration.ms"),
    key("share.renew.acknowledge.enable", Boolean, "true", Any, "Whether members can renew the lock on a record."),
    key("share.session.timeout.ms", Int, "45000", AtLeast(1), "How long a member can go without a heartbeat before it is removed.")
        .with_broker_default("group.share.session.timeout.ms")
        .with_min("group.share.min.session.timeout.ms").with_max("group.share.max.session.timeout.ms"),
    key("streams.assignment.interval.ms", Int, "1000", AtLeast(0), "The minimum time between assignment updates.")
        .with_broker_default("group.streams.assignment.interval.ms")
        .with_min("group.streams.min.assignment.interval.ms").with_max("group.streams.max.assignment.interval.ms"),
    key("streams.heartbeat.interval.ms", Int, "5000", AtLeast(1), "How often members send heartbeats.")
        .with_broker_default("group.streams.heartbeat.interval.ms")
        .with_min("group.streams.min.heartbeat.interval.ms").with_max("group.streams.max.heartbeat.interval.ms"),
    key("streams.initial.rebalance.delay.ms", Int, "3000", AtLeast(0), "How long a new group waits for more members.")
        .with_broker_default("group.streams.initial.rebalance.delay.ms"),
    key("streams.num.standby.replicas", Int, "0", AtLeast(0), "The number of standby replicas per task.")
        .with_broker_default("group.streams.num.standby.replicas").with_max("group.streams.max.standby.replicas"),
    key("streams.session.timeout.ms", Int, "45000", AtLeast(1), "How long a member can go without a heartbeat before it is removed.")
        .with_broker_default("group.streams.session.timeout.ms")
        .with_min("group.streams.min.session.timeout.ms").with_max("group.streams.max.session.timeout.ms"),
];

/// All group configs, sorted by name.
pub fn group_configs() -> &'static [GroupConfigKey] {
    GROUP_CONFIGS
}

/// Looks up a group config by name.
pub fn group_config(name: &str) -> Option<&'static GroupConfigKey> {
    GROUP_CONFIGS.iter().find(|config| config.key.name == name)
}
