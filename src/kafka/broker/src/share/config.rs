//! Resolves a share group's settings from the group's configuration, then the broker's, then Kafka's defaults
//! (`ShareGroupConfigProvider`).

use super::partition::DeliveryLimits;
use crate::BrokerConfig;
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_wire::{config::group_config, java::parse_duration_ms};

/// The configuration resource type of groups.
const GROUP: i8 = 32;

/// The policy that chooses a new share partition's start offset (`ShareGroupAutoOffsetResetStrategy`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AutoOffsetReset {
    Earliest,
    Latest,
    /// A duration before now, in milliseconds (`by_duration`).
    ByDuration(i64),
}

/// Reads a group's settings.
#[derive(Clone, Copy)]
pub(crate) struct ShareConfig<'a> {
    pub(crate) image: &'a MetadataImage,
    pub(crate) broker: &'a BrokerConfig,
    pub(crate) group: &'a str,
}

impl ShareConfig<'_> {
    fn text(&self, name: &str) -> Option<&str> {
        let resource = ConfigResource::Other(GROUP, self.group.to_owned());
        let config = group_config(name)?;
        let broker_value = || {
            let name = config.broker?;
            let dynamic = self.image.broker_config(self.broker.node_id, name).map(|(value, _)| value);
            dynamic.or_else(|| self.broker.setting(name))
        };
        self.image.config(&resource, name).or_else(broker_value).or(config.key.default)
    }

    /// Returns an integer setting, or 0 if it is invalid.
    pub(crate) fn number(&self, name: &str) -> i64 {
        self.text(name).and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    /// The group's lock and delivery limits.
    pub(crate) fn limits(&self) -> DeliveryLimits {
        DeliveryLimits {
            lock_ms: self.number("share.record.lock.duration.ms").unsigned_abs(),
            deliveries: i16::try_from(self.number("share.delivery.count.limit")).unwrap_or(i16::MAX),
            in_flight: self.number("share.partition.max.record.locks"),
            may_renew: self.text("share.renew.acknowledge.enable").is_none_or(|text| text != "false"),
        }
    }

    /// Whether `share.isolation.level` is `read_committed`.
    pub(crate) fn reads_committed(&self) -> bool {
        self.text("share.isolation.level") == Some("read_committed")
    }

    pub(crate) fn auto_offset_reset(&self) -> AutoOffsetReset {
        match self.text("share.auto.offset.reset").unwrap_or("latest") {
            "earliest" => AutoOffsetReset::Earliest,
            text => match text.strip_prefix("by_duration:").and_then(parse_duration_ms) {
                Some(ms) => AutoOffsetReset::ByDuration(ms),
                None => AutoOffsetReset::Latest,
            },
        }
    }
}
