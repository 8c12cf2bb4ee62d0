//! Replication quotas (`ReplicationQuotaManager`). The leader and follower sides each have a rate limit and a list of throttled
//! replicas.
//!
//! Only listed replicas that are out of sync are throttled. The rate is measured over `replication.quota.window.num` samples of
//! `replication.quota.window.size.seconds`, 11 seconds by default.

use super::TopicIdPartition;
use ottla_collections::OrderedMap;
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_wire::{
    Uuid,
    config::{ConfigKind, number_of},
};
use ottla_world::Time;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A sliding-window byte rate (`SimpleRate`).
#[derive(Clone, Debug)]
struct Window {
    /// The number of samples in the window.
    max_samples: u64,
    /// The duration of a sample.
    sample_ms: u64,
    /// The start time and byte count of each sample.
    samples: VecDeque<(Time, u64)>,
}

impl Window {
    fn new(settings: &BTreeMap<String, String>) -> Window {
        let number = |key: &str| u64::try_from(number_of(ConfigKind::Broker, settings, key)).unwrap_or(0).max(1);
        let sample_ms = number("replication.quota.window.size.seconds").saturating_mul(1000);
        Window { max_samples: number("replication.quota.window.num"), sample_ms, samples: VecDeque::new() }
    }

    fn expire_samples(&mut self, now: Time) {
        while self.samples.front().is_some_and(|(at, _)| now.millis_since(*at) >= self.max_samples * self.sample_ms) {
            self.samples.pop_front();
        }
    }

    fn record(&mut self, bytes: u64, now: Time) {
        self.expire_samples(now);
        match self.samples.back_mut() {
            Some((at, sum)) if now.millis_since(*at) < self.sample_ms => *sum += bytes,
            _ => self.samples.push_back((now, bytes)),
        }
    }

    /// Whether the rate since the oldest sample exceeds `rate` bytes per second. The elapsed time counts as at least one
    /// sample.
    fn exceeds(&self, rate: u64, now: Time) -> bool {
        let recent = || self.samples.iter().filter(|(at, _)| now.millis_since(*at) < self.max_samples * self.sample_ms);
        let bytes: u64 = recent().map(|(_, bytes)| bytes).sum();
        let elapsed_ms = recent().next().map_or(0, |(at, _)| now.millis_since(*at)).max(self.sample_ms);
        u128::from(bytes) * 1000 > u128::from(rate) * u128::from(elapsed_ms)
    }
}

/// The partitions of a topic that are throttled on this broker.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ThrottledReplicas {
    All,
    Some(BTreeSet<i32>),
}

/// The quota for the leader or follower side.
#[derive(Clone, Debug)]
pub(crate) struct ReplicationQuota {
    /// The limit in bytes per second, if any.
    rate: Option<u64>,
    topics: OrderedMap<Uuid, ThrottledReplicas>,
    window: Window,
}

impl ReplicationQuota {
    fn new(settings: &BTreeMap<String, String>) -> ReplicationQuota {
        ReplicationQuota { rate: None, topics: OrderedMap::new(), window: Window::new(settings) }
    }

    /// Whether a rate is set.
    pub(crate) fn is_limited(&self) -> bool {
        self.rate.is_some()
    }

    /// Whether a partition is in the throttled replicas list.
    pub(crate) fn is_throttled(&self, topic_partition: TopicIdPartition) -> bool {
        match self.topics.get(&topic_partition.0) {
            Some(ThrottledReplicas::All) => true,
            Some(ThrottledReplicas::Some(partitions)) => partitions.contains(&topic_partition.1),
            None => false,
        }
    }

    /// Whether the partition is throttled and the quota is exceeded. The caller exempts in-sync replicas.
    pub(crate) fn should_throttle(&self, topic_partition: TopicIdPartition, now: Time) -> bool {
        self.is_throttled(topic_partition) && self.rate.is_some_and(|rate| self.window.exceeds(rate, now))
    }

    /// Records replicated bytes if the partition is throttled.
    pub(crate) fn record(&mut self, topic_partition: TopicIdPartition, bytes: u64, now: Time) {
        if bytes > 0 && self.is_throttled(topic_partition) {
            self.window.record(bytes, now);
        }
    }

    fn configure(&mut self, me: i32, image: &MetadataImage, rate_key: &str, replicas_key: &str) {
        self.rate = image.broker_config(me, rate_key).and_then(|(value, _)| value.trim().parse().ok());
        self.topics.clear();
        for resource in image.configured_resources() {
            let ConfigResource::Topic(name) = resource else { continue };
            let Some(list) = image.config(resource, replicas_key) else { continue };
            if let Some(topic) = image.topic(name) {
                self.topics.insert(topic.id, parse_throttled(list, me));
            }
        }
    }
}

/// Reads `partition:broker,…`, or `*` for all (`TopicConfigHandler.parseThrottledPartitions`).
fn parse_throttled(list: &str, me: i32) -> ThrottledReplicas {
    if list.trim() == "*" {
        return ThrottledReplicas::All;
    }
    let pairs = list.split(',').filter_map(|pair| pair.trim().split_once(':'));
    let local =
        pairs.filter(|(_, broker)| broker.parse() == Ok(me)).filter_map(|(partition, _)| partition.parse().ok());
    ThrottledReplicas::Some(local.collect())
}

/// The leader and follower quotas.
#[derive(Clone, Debug)]
pub(crate) struct Throttles {
    pub(crate) leader: ReplicationQuota,
    pub(crate) follower: ReplicationQuota,
}

impl Throttles {
    /// Creates quotas with no limits. The window size comes from the broker's `settings`.
    pub(crate) fn new(settings: &BTreeMap<String, String>) -> Throttles {
        Throttles { leader: ReplicationQuota::new(settings), follower: ReplicationQuota::new(settings) }
    }

    /// Reads the rates and throttled replicas from the metadata.
    pub(crate) fn configure(&mut self, me: i32, image: &MetadataImage) {
        let keys_for = |role: &str| {
            [format!("{role}.replication.throttled.rate"), format!("{role}.replication.throttled.replicas")]
        };
        let [leader, follower] = [keys_for("leader"), keys_for("follower")];
        self.leader.configure(me, image, &leader[0], &leader[1]);
        self.follower.configure(me, image, &follower[0], &follower[1]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_throttled_replica_lists() {
        let some = |partitions: &[i32]| ThrottledReplicas::Some(partitions.iter().copied().collect());
        let table = [
            ("*", ThrottledReplicas::All),
            ("0:1,3:2,7:1", some(&[0, 7])),
            ("0:2", some(&[])),
            ("", some(&[])),
            ("x:1,2:1", some(&[2])),
        ];
        for (list, expected) in table {
            assert_eq!(parse_throttled(list, 1), expected, "{list}");
        }
    }

    #[test]
    fn window_length_follows_the_configuration() {
        let (num, size) = ("replication.quota.window.num", "replication.quota.window.size.seconds");
        for (name, value, window_ms) in [(num, "11", 11_000), (num, "5", 5000), (size, "2", 22_000)] {
            let mut window = Window::new(&BTreeMap::from([(name.to_owned(), value.to_owned())]));
            window.record(1_000_000, Time::ZERO);
            let exceeds = |ms: &u64| window.exceeds(10, Time::from_millis(*ms));
            assert_eq!((0..30_000).step_by(100).find(|ms| !exceeds(ms)), Some(window_ms), "{name}={value}");
        }
    }

    #[test]
    fn rate_uses_a_sliding_window() {
        let at = Time::from_millis;
        let mut window = Window::new(&BTreeMap::new());
        assert!(!window.exceeds(0, at(0)), "nothing was recorded");
        // A burst of 1,000,000 bytes takes 10 seconds to fall to a limit of 100,000 bytes per second.
        window.record(1_000_000, at(500));
        let allowed_again = (0..30_000).step_by(100).find(|ms| !window.exceeds(100_000, at(500 + ms)));
        assert_eq!(allowed_again, Some(10_000));
        // At a lower limit, throttling ends only when the sample expires.
        let expired_at = (0..30_000).step_by(100).find(|ms| !window.exceeds(10, at(500 + ms)));
        assert_eq!(expired_at, Some(11_000));
        // Traffic exactly at the limit is allowed.
        let mut window = Window::new(&BTreeMap::new());
        for second in 0..60 {
            window.record(1000, at(second * 1000));
            assert!(!window.exceeds(1000, at(second * 1000 + 1000)), "second {second}");
            assert!(window.samples.len() <= 11);
        }
    }
}
