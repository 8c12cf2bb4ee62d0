//! Reads the current value of a metric from a process.

use super::{
    MetricInfo, MetricOwner,
    catalog::{Source, Statistic},
};
use crate::machines::{Cluster, NodeKind};
use ottla_broker::{BrokerMetrics, BrokerNode};
use ottla_client::{Scope, Sensor, Sensors};
use ottla_collections::StableSort;
use ottla_controller::{ControllerMetrics, Meter};
use ottla_wire::KafkaVersion;
use ottla_world::{Pid, Time, World};

/// The value of a server's MBean.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Value {
    Gauge(i64),
    Meter(Meter),
}

/// The keys of an MBean's name other than `type` and `name`, such as its topic.
pub(crate) type Tags = Vec<(&'static str, String)>;

/// The parts of one process that report metrics. All are `None` if it is not running.
#[derive(Default)]
pub(crate) struct Reading<'w> {
    version: KafkaVersion,
    broker: Option<(&'w BrokerNode, BrokerMetrics<'w>)>,
    controller: Option<ControllerMetrics>,
    producer: Option<&'w Sensors>,
    consumer: Option<&'w Sensors>,
}

impl<'w> Reading<'w> {
    pub(crate) fn new(world: &'w World, cluster: &Cluster, owner: &MetricOwner) -> Reading<'w> {
        match owner {
            MetricOwner::Node(id) => Reading::node(world, cluster, *id),
            MetricOwner::Client { pid, client_id } => {
                let all = ottla_shell::all_clients_of(world, Pid(*pid));
                let mut producers = all.iter().filter_map(|clients| clients.producer);
                let mut consumers = all.iter().filter_map(|clients| clients.consumer);
                Reading {
                    producer: producers.find(|client| client.client_id() == client_id).map(|client| client.sensors()),
                    consumer: consumers.find(|client| client.client_id() == client_id).map(|client| client.sensors()),
                    ..Reading::default()
                }
            }
        }
    }

    pub(crate) fn node(world: &'w World, cluster: &Cluster, id: i32) -> Reading<'w> {
        // Asking a node for a role that it lacks would load the lazy code for servers that are started by hand.
        let has_role = |kind| cluster.nodes.get(&id).is_some_and(|node| node.port_as(kind).is_some());
        let broker = has_role(NodeKind::Broker).then(|| cluster.broker(world, id)).flatten();
        let controller = has_role(NodeKind::Controller).then(|| cluster.controller(world, id)?.metrics()).flatten();
        Reading {
            version: cluster.version(),
            broker: broker.and_then(|broker| Some((broker, broker.metrics()?))),
            controller: controller.or_else(|| broker?.controller_metrics()),
            ..Reading::default()
        }
    }

    /// Whether the process is a server that has started.
    pub(crate) fn is_server(&self) -> bool {
        self.broker.is_some() || self.controller.is_some()
    }

    /// The value that plots show.
    pub(crate) fn plotted(&self, info: &MetricInfo, now: Time) -> Option<f64> {
        match info.source {
            Source::Producer(sensor, statistic) => return client_value(self.producer?, sensor, statistic, now),
            Source::Consumer(sensor, statistic) => return client_value(self.consumer?, sensor, statistic, now),
            _ => {}
        }
        Some(match self.total(info)? {
            Value::Gauge(value) => value as f64,
            Value::Meter(meter) if info.attribute == "Count" => meter.count() as f64,
            Value::Meter(meter) => rounded(meter.rates(now)[0]),
        })
    }

    /// A server's value for all topics together.
    fn total(&self, info: &MetricInfo) -> Option<Value> {
        if self.version < info.since {
            return None;
        }
        Some(match info.source {
            Source::Controller(read) => read(self.controller.as_ref()?),
            Source::Broker(read) => self.broker.as_ref().map(|(node, metrics)| read(node, metrics))?,
            Source::Topic(meter) => Value::Meter(self.broker.as_ref()?.1.meters.all_topics(meter)),
            Source::LogSize => Value::Gauge(self.broker.as_ref()?.1.log_size_bytes as i64),
            Source::LogOffset(_) | Source::Producer(..) | Source::Consumer(..) => return None,
        })
    }

    /// A server's MBeans for one metric.
    pub(crate) fn beans(&self, info: &MetricInfo) -> Vec<(Tags, Value)> {
        let per_replica = |read: fn(&ottla_log::PartitionLog) -> i64| {
            let replicas = self.broker.iter().flat_map(|(node, _)| node.marks());
            let tags =
                |topic: &str, partition: i32| vec![("topic", topic.into()), ("partition", partition.to_string())];
            replicas.map(|replica| (tags(replica.topic, replica.partition), Value::Gauge(read(replica.log)))).collect()
        };
        let tags = info.tag.map(|(key, value)| (key, value.to_owned()));
        let mut beans: Vec<_> = match info.source {
            Source::LogSize => per_replica(|log| log.size_bytes() as i64),
            Source::LogOffset(read) => per_replica(read),
            _ => self.total(info).map(|value| (Vec::from_iter(tags), value)).into_iter().collect(),
        };
        if let (Source::Topic(kind), Some((node, metrics))) = (info.source, &self.broker) {
            beans.extend(metrics.meters.by_topic(kind).filter_map(|(id, meter)| {
                let topic = node.metadata()?.topic_by_id(id)?;
                Some((vec![("topic", topic.name.clone())], Value::Meter(meter)))
            }));
        }
        beans.stable_sort_by(|a, b| a.0.cmp(&b.0));
        beans
    }
}

fn client_value(sensors: &Sensors, sensor: Sensor, statistic: Statistic, now: Time) -> Option<f64> {
    let recent = sensors.series(&Scope::Client, sensor).recent(now);
    let value = match statistic {
        Statistic::Avg => recent.sum / recent.count,
        Statistic::Max => recent.max,
        Statistic::Rate => recent.sum / recent.rate_seconds(now),
    };
    value.is_finite().then(|| rounded(value))
}

/// Rounds to three decimals below 1, two below 10, one below 100 and none above, so that a steady or vanishing rate
/// adds no samples.
fn rounded(value: f64) -> f64 {
    let scale = [(100.0, 1.0), (10.0, 10.0), (1.0, 100.0)].into_iter().find(|(from, _)| value >= *from);
    let scale = scale.map_or(1000.0, |(_, scale)| scale);
    (value * scale).round() / scale
}
