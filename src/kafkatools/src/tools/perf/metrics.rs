//! What `--print-metrics` shows (`ToolsUtils.printMetrics`). Serves both performance tests; invariant: the names are Kafka's own, and only
//! metrics that were really counted are there.

use ottla_client::{ConsumerMetrics, ProducerMetrics};
use ottla_command::pad;

/// A metric: its group, its name, its value.
pub type Metric = (&'static str, &'static str, f64);

/// The lines, sorted by name.
pub fn lines(client_id: &str, metrics: &[Metric]) -> Vec<String> {
    let name = |(group, name, _): &Metric| format!("{group}:{name}:{{client-id={client_id}}}");
    let mut rows: Vec<(String, f64)> = metrics.iter().map(|metric| (name(metric), metric.2)).collect();
    rows.sort_by(|a, b| a.0.cmp(&b.0));
    let width = rows.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    let mut lines = vec![String::new(), pad::left("Metric Name", width) + "   Value"];
    lines.extend(rows.iter().map(|(name, value)| format!("{} : {value:.3}", pad::left(name, width))));
    lines
}

/// What a consumer has counted, which was given so many records.
pub fn of_consumer(counted: &ConsumerMetrics, records: u64) -> Vec<Metric> {
    let average = if counted.fetches == 0 { f64::NAN } else { counted.throttle_ms as f64 / counted.fetches as f64 };
    let rows = [
        ("fetch-throttle-time-avg", average),
        ("fetch-throttle-time-max", counted.longest_throttle_ms as f64),
        ("records-consumed-total", records as f64),
    ];
    rows.map(|(name, value)| ("consumer-fetch-manager-metrics", name, value)).to_vec()
}

/// What a producer has counted.
pub fn of_producer(counted: &ProducerMetrics) -> Vec<Metric> {
    let each = |sum: u64, count: u64| if count == 0 { f64::NAN } else { sum as f64 / count as f64 };
    let total = |number: u64| number as f64;
    let (batches, responses) = (counted.batches, counted.responses);
    let rows = [
        ("batch-size-avg", each(counted.batch_bytes, batches)),
        ("batch-size-max", total(counted.largest_batch_bytes)),
        ("batch-split-total", total(counted.batches_split)),
        ("compression-rate-avg", each(counted.compression_permille, batches) / 1000.0),
        ("outgoing-byte-total", total(counted.outgoing_bytes)),
        ("produce-throttle-time-avg", each(counted.throttle_ms, responses)),
        ("produce-throttle-time-max", total(counted.longest_throttle_ms)),
        ("record-error-total", total(counted.records_failed)),
        ("record-queue-time-avg", each(counted.queue_ms, batches)),
        ("record-queue-time-max", total(counted.longest_queue_ms)),
        ("record-retry-total", total(counted.records_retried)),
        ("record-send-total", total(counted.records_sent)),
        ("records-per-request-avg", each(counted.records_sent, counted.produce_requests)),
        ("request-latency-avg", each(counted.latency_ms, responses)),
        ("request-latency-max", total(counted.longest_latency_ms)),
        ("request-total", total(counted.requests)),
    ];
    rows.map(|(name, value)| ("producer-metrics", name, value)).to_vec()
}
