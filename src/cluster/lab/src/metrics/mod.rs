//! Kafka's metrics under their JMX names: a catalog, current values, a bounded history, and the JMX and Prometheus views.
//!
//! Reading metrics never changes a run. They do not depend on the trace, so they work without tracing.

mod catalog;
mod cluster;
mod history;
mod jmx;
mod prometheus;
mod reading;
mod requests;

pub use catalog::{MetricInfo, MetricUnit, catalog};
pub(crate) use history::MetricHistory;
pub use jmx::jmx_port;

use crate::Lab;
use ottla_collections::StableSort;
use reading::Reading;

/// The process that reports a metric.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MetricOwner {
    /// A broker or controller, by its ID.
    Node(i32),
    /// A producer or consumer.
    Client {
        /// Its process.
        pid: u32,
        /// Its `client.id`.
        client_id: String,
    },
}

/// One metric of one node or client over virtual time. Values are rounded for display, and are always finite.
#[derive(Clone, Debug)]
pub struct MetricSeries {
    /// The metric.
    pub info: &'static MetricInfo,
    /// The node or client that reports it.
    pub owner: MetricOwner,
    /// The current value. `None` if the process is not running, or if Kafka would report NaN.
    pub value: Option<f64>,
    /// Microseconds of virtual time and values, oldest first. A value holds until the next point, and `None` is a gap.
    pub points: Vec<(u64, Option<f64>)>,
    /// The command that reads it. `None` for a client without `JMX_PORT`, and for log sizes in Kafka 2.8.
    pub command: Option<String>,
}

impl MetricSeries {
    /// The value at an earlier time.
    pub fn value_at(&self, at_us: u64) -> Option<f64> {
        self.points.iter().rev().find(|(at, _)| *at <= at_us)?.1
    }
}

/// A fault that was injected or healed, to mark in plots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultMarker {
    /// Microseconds of virtual time.
    pub at_us: u64,
    /// What happened.
    pub text: String,
}

impl Lab {
    /// Every metric that has a history, in the order of the catalog and then by owner.
    pub fn metrics(&self) -> Vec<MetricSeries> {
        let mut all = Vec::new();
        for (owner, histories) in self.metric_history.owners() {
            let reading = Reading::new(&self.world, &self.cluster, owner);
            for (info, samples) in catalog().iter().zip(histories) {
                let mut points: Vec<_> = samples.iter().map(|(at, value)| (at.as_micros(), value.0)).collect();
                let value = reading.plotted(info, self.now());
                if points.last().and_then(|(_, last)| *last) != value {
                    points.push((self.now().as_micros(), value));
                }
                if !points.is_empty() {
                    let command = self.jmx_command(info, owner);
                    all.push(MetricSeries { info, owner: owner.clone(), value, points, command });
                }
            }
        }
        all.stable_sort_by_key(|series| catalog().iter().position(|info| std::ptr::eq(info, series.info)));
        all
    }

    /// The current value of a metric in each running process that reports it, as [`MetricSeries::value`] has it.
    pub fn metric_values(&self, name: &str) -> Vec<(MetricOwner, f64)> {
        let Some(info) = catalog().iter().find(|info| info.name == name) else { return Vec::new() };
        let value = |owner: &MetricOwner| Reading::new(&self.world, &self.cluster, owner).plotted(info, self.now());
        self.metric_history.owners().filter_map(|(owner, _)| Some((owner.clone(), value(owner)?))).collect()
    }

    /// The most recent faults, oldest first. Those of a lesson's setup are left out, and none are returned while an
    /// incident's cause is concealed.
    pub fn fault_markers(&self) -> Vec<FaultMarker> {
        if self.is_concealed() { Vec::new() } else { self.metric_history.markers().to_vec() }
    }
}
