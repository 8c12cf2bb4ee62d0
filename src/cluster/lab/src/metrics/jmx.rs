//! The JMX ports of a lab's processes, and the answers to `kafka-jmx.sh`. JMX's own protocol is not simulated.

use super::{
    MetricInfo, MetricOwner, catalog,
    catalog::Source,
    reading::{Reading, Value},
};
use crate::Lab;
use ottla_shell::jmx::{self, Attribute};
use ottla_wire::{KafkaVersion, java::double_text};
use ottla_world::{Pid, ProcessState, Time};

/// A node's JMX port is this plus its ID, so broker 1 gets 9999, the default of `kafka-jmx.sh`.
const BASE_PORT: i32 = 9998;

/// The JMX port of a broker or controller that was started without `JMX_PORT`.
pub fn jmx_port(node: i32) -> Option<u16> {
    u16::try_from(BASE_PORT.checked_add(node)?).ok()
}

impl Lab {
    /// Binds the `JMX_PORT` of each new Java program, which fails if the port is in use. A start script keeps the port
    /// when it becomes a server.
    pub(crate) fn bind_jmx_ports(&mut self) {
        let ports = &mut self.metric_history.jmx_ports;
        ports.retain(|pid, _| self.world.is_alive(*pid));
        let others: Vec<Pid> =
            self.world.processes().map(|info| info.pid).filter(|pid| !ports.contains_key(pid)).collect();
        for pid in others {
            // Port 0 lets the operating system choose.
            match jmx::port_of(&self.world, pid).filter(|port| *port == 0 || !self.is_port_taken(*port)) {
                Some(port) => _ = self.metric_history.jmx_ports.insert(pid, port),
                None => jmx::refuse_port(&mut self.world, pid),
            }
        }
    }

    fn is_port_taken(&self, port: u16) -> bool {
        let has_port = |id: &i32| {
            self.node_jmx_port(*id) == Some(port) && Reading::node(&self.world, &self.cluster, *id).is_server()
        };
        self.world.is_listening(port)
            || self.metric_history.jmx_ports.values().any(|taken| *taken == port)
            || self.cluster.nodes.keys().any(has_port)
    }

    fn node_jmx_port(&self, id: i32) -> Option<u16> {
        let chosen = self.cluster.pid(&self.world, id).and_then(|pid| self.metric_history.jmx_ports.get(&pid));
        chosen.copied().or_else(|| jmx_port(id))
    }

    /// The status and text that the tool gets for a query of `port`.
    pub(crate) fn answer_jmx(&self, port: &str, with_requests: bool) -> (u8, String) {
        let Some((pid, node, mut attributes)) = port.parse().ok().and_then(|port| self.read_jmx_port(port)) else {
            return (jmx::REFUSED, String::new());
        };
        let is_paused = self.world.process_info(pid).is_some_and(|info| info.state == ProcessState::Stopped);
        let is_cut = |from, to| self.link_rows().iter().any(|link| link.cut && (link.from, link.to) == (from, to));
        if is_paused || is_cut(0, node) || is_cut(node, 0) {
            return (jmx::NO_RESPONSE, String::new());
        }
        if with_requests
            && let Some(broker) =
                self.cluster.broker(&self.world, node).filter(|_| self.cluster.pid(&self.world, node) == Some(pid))
        {
            attributes.extend(
                broker.request_metrics().into_iter().flat_map(|all| super::requests::attributes(all, self.now())),
            );
        }
        (0, jmx::encode(&attributes))
    }

    /// The process that listens on a port, its node or 0 for a client, and all its attributes.
    fn read_jmx_port(&self, port: u16) -> Option<(Pid, i32, Vec<Attribute>)> {
        for id in self.cluster.nodes.keys().copied().filter(|id| self.node_jmx_port(*id) == Some(port)) {
            let reading = Reading::node(&self.world, &self.cluster, id);
            if reading.is_server() {
                return Some((self.cluster.pid(&self.world, id)?, id, self.server_attributes(&reading)));
            }
        }
        let pid =
            self.world.processes().map(|info| info.pid).find(|pid| jmx::port_of(&self.world, *pid) == Some(port))?;
        let attributes = |clients| jmx::attributes_of(clients, self.cluster.version(), self.now());
        Some((pid, 0, ottla_shell::all_clients_of(&self.world, pid).into_iter().flat_map(attributes).collect()))
    }

    fn server_attributes(&self, reading: &Reading<'_>) -> Vec<Attribute> {
        let mut all = Vec::new();
        for info in catalog() {
            for (tags, value) in reading.beans(info) {
                let tags: String = tags.iter().map(|(key, value)| format!(",{key}={value}")).collect();
                let object = format!("{},name={}{tags}", info.bean, info.name);
                let attribute =
                    |(name, value): (&str, _)| Attribute { object: object.clone(), name: name.into(), value };
                all.extend(attributes(info.event_type, value, self.now()).into_iter().map(attribute));
            }
        }
        all
    }

    /// The command that prints a metric once.
    pub(super) fn jmx_command(&self, info: &MetricInfo, owner: &MetricOwner) -> Option<String> {
        let port = match owner {
            MetricOwner::Node(id) => self.node_jmx_port(*id)?,
            MetricOwner::Client { pid, .. } => jmx::port_of(&self.world, Pid(*pid))?,
        };
        let tool = match self.cluster.version() {
            KafkaVersion::V2_8 => "kafka-run-class.sh kafka.tools.JmxTool",
            _ => "kafka-jmx.sh",
        };
        let object = match info.source {
            // The tool of 2.8 would need each replica's name.
            Source::LogSize if self.cluster.version() == KafkaVersion::V2_8 => return None,
            Source::LogSize | Source::LogOffset(_) => format!("'{},*'", info.object_name()),
            Source::Producer(..) | Source::Consumer(..) => match owner {
                // The tool of 2.8 has no wildcards. Any other ID would need quoting for JMX and for the shell.
                MetricOwner::Client { client_id, .. }
                    if client_id.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c)) =>
                {
                    format!("{},client-id={client_id}", info.bean)
                }
                _ => format!("'{},client-id=*'", info.bean),
            },
            _ => info.object_name(),
        };
        Some(format!(
            "{tool} --jmx-url service:jmx:rmi:///jndi/rmi://localhost:{port}/jmxrmi --object-name {object} \
             --attributes {} --report-format properties --one-time true",
            info.attribute
        ))
    }
}

pub(super) fn attributes(event_type: &str, value: Value, now: Time) -> Vec<(&'static str, String)> {
    match value {
        Value::Gauge(value) => vec![("Value", value.to_string())],
        Value::Meter(meter) => {
            let [one, five, fifteen] = meter.rates(now).map(double_text);
            vec![
                ("Count", meter.count().to_string()),
                ("EventType", event_type.to_owned()),
                ("FifteenMinuteRate", fifteen),
                ("FiveMinuteRate", five),
                ("MeanRate", double_text(meter.mean_rate(now))),
                ("OneMinuteRate", one),
                ("RateUnit", "SECONDS".to_owned()),
            ]
        }
    }
}
