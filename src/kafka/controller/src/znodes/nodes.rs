//! The JSON contents of znodes, with fields in Kafka's order. Parsers return `None` or an empty value for malformed data.

use crate::image::PartitionState;
use crate::record::{Endpoint, RegisterBroker};
use ottla_security::SecurityProtocol;
use ottla_wire::{
    KafkaVersion, Uuid,
    java::{order_as_map, order_as_mutable_map, string_hash, uuid_from_text, uuid_text},
    schema::quoted,
};
use serde_json::Value;
use std::collections::BTreeMap;

/// Replica lists, keyed by partition index.
pub(super) type Replicas = BTreeMap<i32, Vec<i32>>;

/// Formats a JSON object with the fields in the given order.
pub(super) fn object<N: AsRef<str>>(fields: &[(N, String)]) -> String {
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("{}:{value}", quoted(name.as_ref()))).collect();
    format!("{{{}}}", fields.join(","))
}

/// Formats a JSON object with the fields in Scala `mutable.HashMap` order.
fn object_in_hash_order<N: AsRef<str>>(mut fields: Vec<(N, String)>) -> String {
    order_as_mutable_map(&mut fields, |field| string_hash(field.0.as_ref()));
    object(&fields)
}

fn parse(data: &[u8]) -> Option<Value> {
    serde_json::from_slice(data).ok()
}

fn int(value: &Value) -> Option<i32> {
    i32::try_from(value.as_i64()?).ok()
}

fn ints(value: &Value) -> Option<Vec<i32>> {
    value.as_array()?.iter().map(int).collect()
}

fn list(ids: &[i32]) -> String {
    format!("[{}]", ids.iter().map(i32::to_string).collect::<Vec<_>>().join(","))
}

fn replicas_json(replicas: &Replicas) -> String {
    object_in_hash_order(replicas.iter().map(|(id, replicas)| (id.to_string(), list(replicas))).collect())
}

/// A live broker's registration, in `/brokers/ids/N`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerNode {
    /// The advertised listeners.
    pub endpoints: Vec<Endpoint>,
    /// The broker's rack (`broker.rack`).
    pub rack: Option<String>,
}

impl BrokerNode {
    /// Serializes the znode.
    pub fn to_json(&self, timestamp_ms: i64) -> String {
        let (protocols, endpoints): (Vec<String>, Vec<String>) = self
            .endpoints
            .iter()
            .map(|e| {
                let protocol = SecurityProtocol::ALL.get(e.security_protocol as usize).copied().unwrap_or_default();
                let protocol = format!("{}:\"{}\"", quoted(&e.name), protocol.name());
                (protocol, format!("\"{}://{}:{}\"", e.name, e.host, e.port))
            })
            .unzip();
        // `host` and `port` are for clients that predate listeners, and so know only PLAINTEXT.
        let first = self.endpoints.iter().find(|e| e.security_protocol == SecurityProtocol::Plaintext as i16);
        let mut fields = vec![
            ("version", "5".to_owned()),
            ("host", first.map_or("null".to_owned(), |e| quoted(&e.host))),
            ("port", first.map_or(-1, |e| i32::from(e.port)).to_string()),
            ("jmx_port", "-1".to_owned()),
            ("timestamp", format!("\"{timestamp_ms}\"")),
            ("endpoints", format!("[{}]", endpoints.join(","))),
            ("listener_security_protocol_map", format!("{{{}}}", protocols.join(","))),
            ("features", "{}".to_owned()),
        ];
        fields.extend(self.rack.as_deref().map(|rack| ("rack", quoted(rack))));
        object_in_hash_order(fields)
    }

    /// Parses the znode.
    pub fn from_json(data: &[u8]) -> Option<BrokerNode> {
        let node = parse(data)?;
        let endpoint = |text: &Value| {
            let (name, address) = text.as_str()?.split_once("://")?;
            let (host, port) = address.rsplit_once(':')?;
            let port = port.parse().ok()?;
            let protocol = node["listener_security_protocol_map"][name].as_str().unwrap_or(name);
            let security_protocol = SecurityProtocol::from_name(protocol).unwrap_or_default() as i16;
            Some(Endpoint { name: name.to_owned(), host: host.to_owned(), port, security_protocol })
        };
        let endpoints = node["endpoints"].as_array()?.iter().map(endpoint).collect::<Option<_>>()?;
        Some(BrokerNode { endpoints, rack: node["rack"].as_str().map(str::to_owned) })
    }

    /// The broker's registration record. The broker epoch is the zxid that created the znode.
    pub fn registration(self, broker_id: i32, broker_epoch: i64) -> RegisterBroker {
        RegisterBroker {
            broker_id,
            incarnation_id: Uuid::nil(),
            broker_epoch,
            endpoints: self.endpoints,
            features: Vec::new(),
            rack: self.rack,
            fenced: false,
            in_controlled_shutdown: false,
            log_dirs: Vec::new(),
        }
    }
}

/// A topic, in `/brokers/topics/TOPIC`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TopicNode {
    /// The topic ID. A topic created by a tool has none until the controller assigns one.
    pub id: Option<Uuid>,
    /// The replicas of each partition, preferred leader first.
    pub partitions: Replicas,
    /// Replicas that a reassignment adds.
    pub adding: Replicas,
    /// Replicas that a reassignment removes.
    pub removing: Replicas,
}

impl TopicNode {
    /// Serializes the znode.
    pub fn to_json(&self) -> String {
        let mut fields = vec![
            ("partitions", replicas_json(&self.partitions)),
            ("adding_replicas", replicas_json(&self.adding)),
            ("removing_replicas", replicas_json(&self.removing)),
            ("version", "3".to_owned()),
        ];
        if let Some(id) = self.id {
            fields.insert(1, ("topic_id", format!("\"{}\"", uuid_text(id))));
        }
        object(&fields)
    }

    /// Parses the znode.
    pub fn from_json(data: &[u8]) -> Option<TopicNode> {
        let node = parse(data)?;
        let replicas = |value: &Value| -> Option<Replicas> {
            let entry = |(id, replicas): (&String, &Value)| Some((id.parse().ok()?, ints(replicas)?));
            value.as_object()?.iter().map(entry).collect()
        };
        Some(TopicNode {
            id: node["topic_id"].as_str().and_then(|text| uuid_from_text(text).ok()),
            partitions: replicas(&node["partitions"])?,
            adding: replicas(&node["adding_replicas"]).unwrap_or_default(),
            removing: replicas(&node["removing_replicas"]).unwrap_or_default(),
        })
    }

    /// Builds the znode from the topic's partitions.
    pub fn from_partitions<'a>(
        id: Uuid,
        partitions: impl IntoIterator<Item = (&'a i32, &'a PartitionState)>,
    ) -> TopicNode {
        let mut node = TopicNode { id: Some(id), ..TopicNode::default() };
        for (index, state) in partitions {
            node.partitions.insert(*index, state.replicas.clone());
            for (replicas, by_partition) in [(&state.adding, &mut node.adding), (&state.removing, &mut node.removing)] {
                if !replicas.is_empty() {
                    by_partition.insert(*index, replicas.clone());
                }
            }
        }
        node
    }
}

/// A partition's state, in `/brokers/topics/TOPIC/partitions/N/state`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionNode {
    /// The epoch of the controller that wrote the znode.
    pub controller_epoch: i32,
    /// The leader's broker ID, or -1 if there is no leader.
    pub leader: i32,
    /// The leader epoch.
    pub leader_epoch: i32,
    /// In-sync replicas.
    pub isr: Vec<i32>,
    /// The leader recovery state: 1 (recovering) after an unclean election, and 0 once the leader has recovered.
    pub leader_recovery_state: i8,
}

impl PartitionNode {
    /// Builds the znode from a partition's state and the controller epoch.
    pub fn from_state(state: &PartitionState, controller_epoch: i32) -> PartitionNode {
        PartitionNode {
            controller_epoch,
            leader: state.leader,
            leader_epoch: state.leader_epoch,
            isr: state.isr.clone(),
            leader_recovery_state: state.leader_recovery_state,
        }
    }

    /// Serializes the znode.
    pub fn to_json(&self) -> String {
        let mut fields = vec![
            ("version", "1".to_owned()),
            ("leader", self.leader.to_string()),
            ("leader_epoch", self.leader_epoch.to_string()),
            ("controller_epoch", self.controller_epoch.to_string()),
            ("isr", list(&self.isr)),
        ];
        if self.leader_recovery_state != 0 {
            fields.push(("leader_recovery_state", self.leader_recovery_state.to_string()));
        }
        // Match the order of Scala's `immutable.HashMap`.
        object(&order_as_map(fields, |field| string_hash(field.0)))
    }

    /// Parses the znode.
    pub fn from_json(data: &[u8]) -> Option<PartitionNode> {
        let node = parse(data)?;
        Some(PartitionNode {
            controller_epoch: int(&node["controller_epoch"])?,
            leader: int(&node["leader"])?,
            leader_epoch: int(&node["leader_epoch"])?,
            isr: ints(&node["isr"])?,
            leader_recovery_state: int(&node["leader_recovery_state"]).map_or(0, |state| i8::from(state == 1)),
        })
    }
}

/// The JSON of `/controller`.
pub fn controller_json(version: KafkaVersion, broker: i32, timestamp_ms: i64) -> String {
    let start = format!("\"brokerid\":{broker},\"timestamp\":\"{timestamp_ms}\"");
    match version {
        KafkaVersion::V2_8 => format!("{{\"version\":1,{start}}}"),
        _ => format!("{{\"version\":2,{start},\"kraftControllerEpoch\":-1}}"),
    }
}

/// Parses the controller's broker ID from `/controller`.
pub fn broker_of_controller(data: &[u8]) -> Option<i32> {
    int(&parse(data)?["brokerid"])
}

/// The JSON of `/feature`: versioning is enabled, with no finalized features.
pub fn feature_json(version: KafkaVersion) -> String {
    format!("{{\"features\":{{}},\"version\":{},\"status\":1}}", if version == KafkaVersion::V2_8 { 1 } else { 2 })
}

/// The JSON of `/cluster/id`.
pub fn cluster_json(id: &str) -> String {
    format!("{{\"version\":\"1\",\"id\":{}}}", quoted(id))
}

/// Parses the cluster ID from `/cluster/id`.
pub fn cluster_id(data: &[u8]) -> Option<String> {
    parse(data)?["id"].as_str().map(str::to_owned)
}

/// The JSON for a block of `size` producer IDs that starts at `first`.
pub fn producer_ids_json(broker: i32, first: i64, size: i64) -> String {
    let last = first.saturating_add(size - 1);
    format!("{{\"version\":1,\"broker\":{broker},\"block_start\":\"{first}\",\"block_end\":\"{last}\"}}")
}

/// Parses the latest block and returns the first unallocated producer ID.
pub fn producer_ids(data: &[u8]) -> i64 {
    let last = parse(data).and_then(|node| node["block_end"].as_str()?.parse::<i64>().ok());
    last.map_or(0, |last| last.saturating_add(1))
}

/// Parses the (topic, partition, target replicas) entries of [`super::PREFERRED_ELECTION`] or [`super::REASSIGNMENT`].
pub fn named_partitions(data: &[u8]) -> Vec<(String, i32, Vec<i32>)> {
    let node = parse(data).unwrap_or_default();
    let parse_entry = |entry: &Value| {
        let replicas = ints(&entry["replicas"]).unwrap_or_default();
        Some((entry["topic"].as_str()?.to_owned(), int(&entry["partition"])?, replicas))
    };
    node["partitions"].as_array().into_iter().flatten().filter_map(parse_entry).collect()
}
