//! The sampled statistics behind Kafka's client metrics (`org.apache.kafka.common.metrics`).
//!
//! Recording starts when the client first handles an input or polls, or earlier if [`Sensors::enable`] is called.

use crate::TopicPartition;
use ottla_collections::OrderedMap;
use ottla_wire::ResponseKind;
use ottla_world::Time;

/// The default of `metrics.sample.window.ms`. As with the default of `metrics.num.samples`, two windows are retained.
const WINDOW_MS: u64 = 30_000;
/// The length prefix of a frame, which Kafka counts as traffic.
const SIZE_PREFIX_BYTES: usize = 4;

/// The quantity that a sensor measures. Durations are in milliseconds unless the name says otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the variants have the names of Kafka's sensors")]
pub enum Sensor {
    AssignedPartitions,
    BatchSize,
    BatchSplit,
    BufferAvailableBytes,
    BufferExhausted,
    BufferTotalBytes,
    BufferWaitNs,
    BytesConsumed,
    BytesReceived,
    BytesSent,
    CommitLatency,
    CompressionRate,
    ConnectionClosed,
    ConnectionCount,
    ConnectionCreated,
    FailedRebalance,
    FetchRecords,
    FetchSize,
    FlushNs,
    HeartbeatLatency,
    IoWaitNs,
    JoinLatency,
    MetadataAgeSeconds,
    MetadataWaitNs,
    NetworkIo,
    PartitionsAssigned,
    PartitionsLost,
    PartitionsRevoked,
    PollIdleRatio,
    PreferredReadReplica,
    QueueTime,
    RebalanceLatency,
    RecordErrors,
    RecordRetries,
    RecordSize,
    RecordsConsumed,
    RecordsLag,
    RecordsLead,
    RecordsPerRequest,
    RecordsSent,
    /// The latency of Produce and Fetch requests.
    RequestLatency,
    RequestsInFlight,
    SyncLatency,
    ThrottleTime,
    TimeBetweenPolls,
    TxnCommitNs,
    TxnInitNs,
    WaitingThreads,
}

/// The scope of a measurement, which becomes the metric's tag.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// The whole client. Values that `record_in` records for another scope are also recorded here.
    Client,
    /// The connection to a node.
    Node(i32),
    /// A topic.
    Topic(String),
    /// A partition.
    Partition(TopicPartition),
}

/// Statistics of the values that were recorded since `start`.
#[derive(Clone, Copy, Debug)]
pub struct Sample {
    /// The start of the sampled period.
    pub start: Time,
    /// The number of values.
    pub count: f64,
    /// The sum of the values.
    pub sum: f64,
    /// The smallest value, or NaN if there are no values.
    pub min: f64,
    /// The largest value, or NaN if there are no values.
    pub max: f64,
}

impl Sample {
    fn empty(start: Time) -> Sample {
        Sample { start, count: 0.0, sum: 0.0, min: f64::NAN, max: f64::NAN }
    }

    fn merged(self, other: Sample) -> Sample {
        let (count, sum) = (self.count + other.count, self.sum + other.sum);
        Sample {
            start: self.start.min(other.start),
            count,
            sum,
            min: self.min.min(other.min),
            max: self.max.max(other.max),
        }
    }

    /// The denominator of a rate, in seconds. Like Kafka, it adds a window if less than one has elapsed, so early rates are low.
    pub fn rate_seconds(&self, now: Time) -> f64 {
        let elapsed_ms = now.millis_since(self.start);
        (elapsed_ms + if elapsed_ms < WINDOW_MS { WINDOW_MS } else { 0 }) as f64 / 1000.0
    }
}

/// The values of one sensor in one scope.
#[derive(Clone, Debug)]
pub struct Series {
    /// The statistics of all values ever recorded.
    pub total: Sample,
    /// The latest value and its time.
    pub last: Option<(f64, Time)>,
    /// The previous and the current window.
    windows: [Sample; 2],
}

impl Series {
    /// Creates an empty series.
    pub fn new(now: Time) -> Series {
        Series { total: Sample::empty(now), last: None, windows: [Sample::empty(now); 2] }
    }

    fn record(&mut self, now: Time, value: f64) {
        if now.millis_since(self.windows[1].start) >= WINDOW_MS {
            self.windows = [self.windows[1], Sample::empty(now)];
        }
        let sample = Sample { start: now, count: 1.0, sum: value, min: value, max: value };
        self.windows[1] = self.windows[1].merged(sample);
        self.total = self.total.merged(sample);
        self.last = Some((value, now));
    }

    /// Merges the windows that have not expired. Averages, minima, maxima and rates are computed from the result.
    pub fn recent(&self, now: Time) -> Sample {
        let live = self.windows.iter().filter(|window| now.millis_since(window.start) < 2 * WINDOW_MS);
        live.fold(Sample::empty(now), |combined, window| combined.merged(*window))
    }
}

/// The sensors of one client.
#[derive(Clone, Debug, Default)]
pub struct Sensors {
    /// The time of the client's current input, or `None` while recording is off.
    now: Option<Time>,
    rebalance_start: Option<Time>,
    series: OrderedMap<(Scope, Sensor), Series>,
}

impl Sensors {
    /// Starts recording.
    pub fn enable(&mut self, now: Time) {
        self.now = Some(now);
    }

    pub(crate) fn is_enabled(&self) -> bool {
        self.now.is_some()
    }

    /// Records a value for the whole client.
    pub fn record(&mut self, sensor: Sensor, value: f64) {
        self.record_only_in(Scope::Client, sensor, value);
    }

    /// Records a value for the whole client and for one scope.
    pub(crate) fn record_in(&mut self, scope: impl FnOnce() -> Scope, sensor: Sensor, value: f64) {
        if self.is_enabled() {
            self.record(sensor, value);
            self.record_only_in(scope(), sensor, value);
        }
    }

    pub(crate) fn record_only_in(&mut self, scope: Scope, sensor: Sensor, value: f64) {
        if let Some(now) = self.now {
            self.series.entry((scope, sensor)).or_insert_with(|| Series::new(now)).record(now, value);
        }
    }

    /// The values of a sensor. The series is empty if none was recorded.
    pub fn series(&self, scope: &Scope, sensor: Sensor) -> Series {
        let series = self.series.get(&(scope.clone(), sensor));
        series.cloned().unwrap_or_else(|| Series::new(self.now.unwrap_or(Time::ZERO)))
    }

    /// The scopes in which anything was recorded.
    pub fn scopes(&self) -> Vec<&Scope> {
        let mut scopes: Vec<&Scope> = self.series.keys().map(|(scope, _)| scope).collect();
        scopes.dedup();
        scopes
    }

    /// Advances the clock. Processing takes no virtual time, so all elapsed time counts as I/O wait.
    pub(crate) fn advance(&mut self, now: Time) {
        let before = *self.now.get_or_insert(now);
        if before < now {
            self.now = Some(now);
            self.record(Sensor::IoWaitNs, now.since(before) as f64 * 1000.0);
        }
    }

    /// Records a frame that was sent to or received from a node.
    pub(crate) fn record_frame(&mut self, node: i32, sensor: Sensor, frame_bytes: usize) {
        self.record_in(|| Scope::Node(node), sensor, (frame_bytes + SIZE_PREFIX_BYTES) as f64);
        self.record(Sensor::NetworkIo, 1.0);
    }

    /// Records the latency of a request that was sent at `sent`, and the progress of a classic rebalance.
    pub(crate) fn record_response(&mut self, node: i32, sent: Time, response: &ResponseKind) {
        let Some(now) = self.now else { return };
        let latency = now.since(sent) as f64 / 1000.0;
        if matches!(response, ResponseKind::JoinGroup(_)) {
            self.start_rebalance(sent);
        }
        match response {
            ResponseKind::Produce(_) | ResponseKind::Fetch(_) => {
                self.record_in(|| Scope::Node(node), Sensor::RequestLatency, latency);
            }
            ResponseKind::OffsetCommit(_) => self.record(Sensor::CommitLatency, latency),
            ResponseKind::Heartbeat(_) | ResponseKind::ConsumerGroupHeartbeat(_) => {
                self.record(Sensor::HeartbeatLatency, latency);
            }
            ResponseKind::JoinGroup(join) if join.error_code == 0 => self.record(Sensor::JoinLatency, latency),
            ResponseKind::SyncGroup(sync) if sync.error_code == 0 => {
                self.record(Sensor::SyncLatency, latency);
                self.finish_rebalance();
            }
            ResponseKind::JoinGroup(_) | ResponseKind::SyncGroup(_) => self.record(Sensor::FailedRebalance, 1.0),
            _ => {}
        }
    }

    pub(crate) fn start_rebalance(&mut self, at: Time) {
        self.rebalance_start.get_or_insert(at);
    }

    pub(crate) fn finish_rebalance(&mut self) {
        if let Some((start, now)) = self.rebalance_start.take().zip(self.now) {
            self.record(Sensor::RebalanceLatency, now.since(start) as f64 / 1000.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_windows_expire_but_totals_do_not() {
        let mut sensors = Sensors::default();
        sensors.record(Sensor::BatchSize, 7.0);
        assert!(sensors.scopes().is_empty());
        sensors.enable(Time::ZERO);
        let mut record = |seconds: u64, value| {
            let now = Time::from_millis(seconds * 1000);
            sensors.advance(now);
            sensors.record_in(|| Scope::Node(1), Sensor::BatchSize, value);
            let series = sensors.series(&Scope::Client, Sensor::BatchSize);
            let recent = series.recent(now);
            (series.total.sum, recent.max, recent.rate_seconds(now))
        };
        assert_eq!(record(1, 100.0), (100.0, 100.0, 30.0));
        assert_eq!(record(40, 10.0), (110.0, 100.0, 39.0));
        assert_eq!(record(75, 1.0), (111.0, 10.0, 35.0));
    }
}
