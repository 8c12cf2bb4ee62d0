//! Producer metrics for the diagram and lessons, named after Kafka's `producer-metrics`. They are cumulative totals and maxima,
//! so rates can be computed from two samples.

use super::batch::ProducerBatch;
use crate::{Scope, Sensor, Sensors};
use ottla_world::Time;

/// Totals since the producer was created. Each of Kafka's averages is stored as a sum and a count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ProducerMetrics {
    /// `request-total`: requests of all kinds.
    pub requests: u64,
    /// `outgoing-byte-total`.
    pub outgoing_bytes: u64,
    /// The number of Produce requests. `records-per-request-avg` is [`Self::records_sent`] divided by this.
    pub produce_requests: u64,
    /// The number of batches sent, including retries. This is the divisor for per-batch averages.
    pub batches: u64,
    /// The total compressed size of those batches, for `batch-size-avg`.
    pub batch_bytes: u64,
    /// `batch-size-max`.
    pub largest_batch_bytes: u64,
    /// The sum of the batches' compression ratios in thousandths, for `compression-rate-avg`.
    pub compression_permille: u64,
    /// The total time that batches were queued before their first send, for `record-queue-time-avg`.
    pub queue_ms: u64,
    /// `record-queue-time-max`.
    pub longest_queue_ms: u64,
    /// `record-send-total`, which includes retries.
    pub records_sent: u64,
    /// `record-retry-total`.
    pub records_retried: u64,
    /// `record-error-total`: records that failed permanently.
    pub records_failed: u64,
    /// The number of delivered records. Kafka has no such metric, but it can be derived from the others.
    pub records_delivered: u64,
    /// `batch-split-total`.
    pub batches_split: u64,
    /// The number of Produce responses. This is the divisor for per-request averages.
    pub responses: u64,
    /// The total request latency, for `request-latency-avg`.
    pub latency_ms: u64,
    /// `request-latency-max`.
    pub longest_latency_ms: u64,
    /// The total throttle time, for `produce-throttle-time-avg`.
    pub throttle_ms: u64,
    /// `produce-throttle-time-max`.
    pub longest_throttle_ms: u64,
    /// `buffer-exhausted-total`: sends that timed out waiting for memory.
    pub buffer_exhausted: u64,
    /// `bufferpool-wait-time-ns-total`, in milliseconds: how long sends waited for memory.
    pub buffer_wait_ms: u64,
}

impl ProducerMetrics {
    /// Records a batch being sent or retried.
    pub(super) fn batch_sent(&mut self, records: u64, bytes: u64, uncompressed_bytes: u64, waited_ms: Option<u64>) {
        self.batches += 1;
        self.records_sent += records;
        self.batch_bytes += bytes;
        self.largest_batch_bytes = self.largest_batch_bytes.max(bytes);
        self.compression_permille += (bytes * 1000).checked_div(uncompressed_bytes).unwrap_or(1000);
        if let Some(waited_ms) = waited_ms {
            self.queue_ms += waited_ms;
            self.longest_queue_ms = self.longest_queue_ms.max(waited_ms);
        }
    }

    /// Records a Produce response.
    pub(super) fn on_response(&mut self, latency_ms: u64, throttle_ms: u64) {
        self.responses += 1;
        self.latency_ms += latency_ms;
        self.longest_latency_ms = self.longest_latency_ms.max(latency_ms);
        self.throttle_ms += throttle_ms;
        self.longest_throttle_ms = self.longest_throttle_ms.max(throttle_ms);
    }
}

impl super::Producer {
    /// The producer's `client.id`, which is used as a metric tag.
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
        sensors.record(Sensor::BufferTotalBytes, self.config.buffer_memory as f64);
        sensors.record(Sensor::BufferAvailableBytes, self.accumulator.free_bytes(&self.config) as f64);
        sensors.record(Sensor::WaitingThreads, f64::from(self.accumulator.exhausted));
        sensors
    }
}

/// Records the metrics of a batch that is being sent. `bytes` is its size after compression.
pub(super) fn record_batch(
    sensors: &mut Sensors,
    batch: &ProducerBatch,
    bytes: u64,
    uncompressed_bytes: u64,
    now: Time,
) {
    let topic = || Scope::Topic(batch.partition.topic.clone());
    sensors.record_in(topic, Sensor::RecordsSent, batch.records.len() as f64);
    sensors.record_in(topic, Sensor::BatchSize, bytes as f64);
    sensors.record_in(topic, Sensor::CompressionRate, bytes as f64 / uncompressed_bytes as f64);
    sensors.record(Sensor::QueueTime, now.millis_since(batch.created) as f64);
}
