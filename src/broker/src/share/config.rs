//! A share group's settings: its own, else the broker's, else Kafka's defaults (`ShareGroupConfigProvider`). Serves share partitions and
//! the group coordinator.

use super::partition::Rules;
use crate::BrokerConfig;
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_wire::{config::group_config, java::parse_duration_ms};

/// The type of groups among the things that have settings.
const GROUP: i8 = 32;

/// Where a share group begins that has read nothing (`ShareGroupAutoOffsetResetStrategy`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AutoOffsetReset {
    Earliest,
    Latest,
    /// So many milliseconds ago.
    Ago(i64),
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
        let of_broker = || {
            let name = config.broker?;
            let dynamic = self.image.broker_config(self.broker.node_id, name).map(|(value, _)| value);
            dynamic.or_else(|| self.broker.setting(name))
        };
        self.image.config(&resource, name).or_else(of_broker).or(config.key.default)
    }

    /// A number; 0 if what is set is none.
    pub(crate) fn number(&self, name: &str) -> i64 {
        self.text(name).and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    /// What its members may do with records.
    pub(crate) fn rules(&self) -> Rules {
        Rules {
            lock_ms: self.number("share.record.lock.duration.ms").unsigned_abs(),
            deliveries: i16::try_from(self.number("share.delivery.count.limit")).unwrap_or(i16::MAX),
            in_flight: self.number("share.partition.max.record.locks"),
            may_renew: self.text("share.renew.acknowledge.enable").is_none_or(|text| text != "false"),
        }
    }

    /// Whether records of open and aborted transactions are hidden.
    pub(crate) fn reads_committed(&self) -> bool {
        self.text("share.isolation.level") == Some("read_committed")
    }

    pub(crate) fn begin(&self) -> AutoOffsetReset {
        match self.text("share.auto.offset.reset").unwrap_or("latest") {
            "earliest" => AutoOffsetReset::Earliest,
            text => match text.strip_prefix("by_duration:").and_then(parse_duration_ms) {
                Some(ms) => AutoOffsetReset::Ago(ms),
                None => AutoOffsetReset::Latest,
            },
        }
    }
}
