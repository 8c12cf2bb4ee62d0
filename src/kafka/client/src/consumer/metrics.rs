//! Consumer metrics for the performance test and the diagram, named after Kafka's `consumer-fetch-manager-metrics`.

use crate::{Scope, Sensor, Sensors, TopicPartition};
use ottla_collections::OrderedMap;
use ottla_world::Time;

/// Totals since the consumer was created.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConsumerMetrics {
    /// The number of fetch responses.
    pub fetches: u64,
    /// The total throttle time, used for `fetch-throttle-time-avg`.
    pub throttle_ms: u64,
    /// `fetch-throttle-time-max`.
    pub longest_throttle_ms: u64,
}

impl ConsumerMetrics {
    /// Records a fetch response.
    pub(super) fn on_response(&mut self, throttle_ms: i32) {
        let throttle_ms = u64::try_from(throttle_ms).unwrap_or(0);
        self.fetches += 1;
        self.throttle_ms += throttle_ms;
        self.longest_throttle_ms = self.longest_throttle_ms.max(throttle_ms);
    }
}

impl super::Consumer {
    /// The consumer's fetch totals.
    pub fn metrics(&self) -> ConsumerMetrics {
        self.metrics
    }

    /// The consumer's `client.id`, which is used as a metric tag.
    pub fn client_id(&self) -> &str {
        &self.config.client_id
    }

    /// The sensors behind Kafka's metrics, without the gauges.
    pub fn sensors(&self) -> &Sensors {
        &self.network.sensors
    }

    /// Returns the sensors mutably, so that the application can enable them or record its own measurements.
    pub fn sensors_mut(&mut self) -> &mut Sensors {
        &mut self.network.sensors
    }

    /// A copy of the sensors, with the current values of the gauges.
    pub fn sensor_snapshot(&self, now: Time) -> Sensors {
        let mut sensors = self.network.sensor_snapshot(now);
        sensors.record(Sensor::AssignedPartitions, self.subscription.partitions.len() as f64);
        for (partition, state) in &self.subscription.partitions {
            let replica = state.preferred_replica.map_or(-1, |(id, _)| id);
            sensors.record_only_in(
                Scope::Partition(partition.clone()),
                Sensor::PreferredReadReplica,
                f64::from(replica),
            );
        }
        sensors
    }

    /// Records the size of a fetch response. `first` is the buffer index of the response's first partition.
    pub(super) fn record_fetch(&mut self, first: usize) {
        if !self.network.sensors.is_enabled() || first == self.buffered.len() {
            return;
        }
        let mut sizes: OrderedMap<Scope, (usize, usize)> = OrderedMap::new();
        for fetched in self.buffered.range_mut(first..) {
            let (records, bytes) = fetched.measure(self.config.read_committed, self.config.check_crcs);
            for scope in [Scope::Client, Scope::Topic(fetched.partition.topic.clone())] {
                let size = sizes.entry(scope).or_default();
                *size = (size.0 + records, size.1 + bytes);
            }
        }
        for (scope, (records, bytes)) in sizes {
            self.network.sensors.record_only_in(scope.clone(), Sensor::FetchRecords, records as f64);
            self.network.sensors.record_only_in(scope, Sensor::FetchSize, bytes as f64);
        }
    }

    /// Records the number of records and bytes that a poll returns from one partition.
    pub(super) fn record_consumed(&mut self, partition: &TopicPartition, records: usize, bytes: u64) {
        let topic = || Scope::Topic(partition.topic.clone());
        self.network.sensors.record_in(topic, Sensor::RecordsConsumed, records as f64);
        self.network.sensors.record_in(topic, Sensor::BytesConsumed, bytes as f64);
    }

    /// Records a partition's `records-lag` and `records-lead`.
    pub(super) fn record_position(&mut self, partition: &TopicPartition, position: i64, log_start_offset: i64) {
        let scope = || Scope::Partition(partition.clone());
        if let Some(lag) = self.current_lag(partition) {
            self.network.sensors.record_in(scope, Sensor::RecordsLag, lag as f64);
        }
        self.network.sensors.record_in(scope, Sensor::RecordsLead, (position - log_start_offset.max(0)) as f64);
    }
}
