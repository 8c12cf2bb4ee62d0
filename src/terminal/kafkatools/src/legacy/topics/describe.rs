//! A topic's state in ZooKeeper, and its `--describe` output.

use ottla_collections::StableSort;
use ottla_java::options::Parsed;
use ottla_wire::{KafkaVersion, config::describe_sort_key};
use ottla_zookeeper::{Answer, ZkError};
use serde_json::Value;
use std::collections::BTreeMap;

/// A topic's assignment, configs and partition states.
#[derive(Clone, Debug, Default)]
pub(super) struct Topic {
    pub(super) name: String,
    pub(super) id: String,
    pub(super) is_marked_for_deletion: bool,
    pub(super) partitions: BTreeMap<i32, Vec<i32>>,
    pub(super) configs: BTreeMap<String, String>,
    /// The leader and ISR of each partition that the controller has initialised.
    pub(super) states: BTreeMap<i32, (i32, Vec<i32>)>,
}

fn ids(list: Option<&Value>) -> Vec<i32> {
    let ids = list.and_then(Value::as_array).into_iter().flatten();
    ids.filter_map(|id| i32::try_from(id.as_i64()?).ok()).collect()
}

fn join_ids(ids: &[i32]) -> String {
    ids.iter().map(i32::to_string).collect::<Vec<_>>().join(",")
}

impl Topic {
    /// Reads the topic's assignment and config znodes.
    pub(super) fn read(&mut self, topic: &Value, config: &Value) {
        self.id = topic["topic_id"].as_str().unwrap_or_default().to_owned();
        let partitions = topic["partitions"].as_object().into_iter().flatten();
        self.partitions = partitions.filter_map(|(id, list)| Some((id.parse().ok()?, ids(Some(list))))).collect();
        let configs = config["config"].as_object().into_iter().flatten();
        self.configs = configs.filter_map(|(name, value)| Some((name.clone(), value.as_str()?.to_owned()))).collect();
    }

    /// The paths of the partition state znodes.
    pub(super) fn states(&self) -> impl Iterator<Item = String> {
        self.partitions.keys().map(|id| format!("/brokers/topics/{}/partitions/{id}/state", self.name))
    }

    /// Reads the partition state znodes.
    pub(super) fn read_states<'a>(&mut self, responses: &mut impl Iterator<Item = &'a Result<Answer, ZkError>>) {
        for (id, response) in self.partitions.keys().zip(responses) {
            let state = super::super::znodes::json(Some(response));
            if let Some(leader) = state["leader"].as_i64() {
                self.states.insert(*id, (leader as i32, ids(state.get("isr"))));
            }
        }
    }

    /// Formats the `--describe` rows that match the filter options.
    pub(super) fn rows(&self, parsed: &Parsed, live: &[i32]) -> Vec<String> {
        let reports = ["unavailable-partitions", "under-replicated-partitions"];
        let is_unfiltered = !reports.iter().any(|report| parsed.has(report));
        let overridden = parsed.has("topics-with-overrides");
        let mut rows = Vec::new();
        if is_unfiltered && !(overridden && self.configs.is_empty()) {
            let mut configs: Vec<(&String, &String)> = self.configs.iter().collect();
            configs.stable_sort_by_key(|(name, _)| describe_sort_key(KafkaVersion::V2_8, name));
            let configs: Vec<String> = configs.iter().map(|(name, value)| format!("{name}={value}")).collect();
            let factor = self.partitions.values().next().map_or(0, Vec::len);
            rows.push(format!(
                "Topic: {}\tTopicId: {}\tPartitionCount: {}\tReplicationFactor: {factor}\tConfigs: {}{}",
                self.name,
                self.id,
                self.partitions.len(),
                configs.join(","),
                if self.is_marked_for_deletion { "\tMarkedForDeletion: true" } else { "" }
            ));
        }
        for (id, replicas) in self.partitions.iter().filter(|_| !overridden) {
            let state = self.states.get(id);
            let isr = state.map(|(_, isr)| isr.as_slice()).unwrap_or_default();
            let leader = state.map(|(leader, _)| *leader).filter(|leader| *leader >= 0);
            let is_reported = is_unfiltered
                || parsed.has("under-replicated-partitions") && isr.len() < replicas.len()
                || parsed.has("unavailable-partitions") && leader.is_none_or(|leader| !live.contains(&leader));
            if is_reported {
                let leader = leader.map_or("none".to_owned(), |leader| leader.to_string());
                let (name, replicas, isr) = (&self.name, join_ids(replicas), join_ids(isr));
                let marked = if self.is_marked_for_deletion { "\tMarkedForDeletion: true" } else { "" };
                rows.push(format!(
                    "\tTopic: {name}\tPartition: {id}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}{marked}"
                ));
            }
        }
        rows
    }
}
