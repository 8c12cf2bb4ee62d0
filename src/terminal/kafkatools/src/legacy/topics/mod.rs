//! `kafka-topics --zookeeper` (`ZookeeperTopicService`): writes changes to ZooKeeper, where the controller picks them up.

mod describe;
mod placement;

use super::options::TOPICS_2_8;
use super::znodes::{Responses, Round, ZnodeCommand, json, names};
use crate::tools::topics::{include::IncludeList, parse_assignment, parse_configs};
use describe::Topic;
use ottla_client::JavaError;
use ottla_collections::StableSort;
use ottla_java::{
    Tool,
    options::{Parsed, required},
};
use ottla_wire::Uuid;
use ottla_wire::java::uuid_text;
use ottla_zookeeper::{CreateMode, Request};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

pub(super) const LOGGER: &str = "kafka.admin.TopicCommand$";
const ADD_PARTITIONS_WARNING: &str = "WARNING: If partitions are increased for a topic that has a key, the partition logic or ordering of the messages will be affected";
const ALTER_CONFIG_WARNING: &str = "WARNING: Altering topic configuration from this script has been deprecated and may be removed in future releases.\n         Going forward, please use kafka-configs.sh for this functionality";

/// The `kafka-topics --zookeeper` command.
#[derive(Clone, Debug, Default)]
pub(super) struct Topics {
    parsed: Parsed,
    state: State,
    brokers: Vec<i32>,
    /// The selected topics, filled in as their znodes are read.
    topics: Vec<Topic>,
}

#[derive(Clone, Debug, Default)]
enum State {
    #[default]
    Starting,
    Listing,
    ReadingTopics,
    ReadingPartitions,
    /// Holds the lines to print when the writes complete.
    Writing(Vec<String>),
}

impl ZnodeCommand for Topics {
    const CLASS: &'static str = "TopicCommand";

    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8> {
        let args = tool.invocation.args.clone();
        self.parsed = Parsed::parse(&TOPICS_2_8, &args).map_err(|error| {
            tool.uncaught(&error);
            1
        })?;
        if self.parsed.has("bootstrap-server") {
            let text = "Only one of --bootstrap-server or --zookeeper must be specified";
            tool.uncaught(&JavaError::new("java.lang.IllegalArgumentException", text));
            return Err(1);
        }
        let actions = ["create", "list", "alter", "describe", "delete"];
        if actions.iter().filter(|action| self.parsed.has(action)).count() != 1 {
            let text = "Command must include exactly one action: --list, --describe, --create, --alter or --delete";
            tool.usage(text, &TOPICS_2_8);
            return Err(1);
        }
        let needed: &[&str] = match () {
            () if self.parsed.has("list") || self.parsed.has("describe") => &[],
            () if !self.parsed.has("create") || self.parsed.has("replica-assignment") => &["topic"],
            () => &["topic", "partitions", "replication-factor"],
        };
        if let Err(text) = required(&self.parsed, needed) {
            tool.usage(&text, &TOPICS_2_8);
            return Err(1);
        }
        self.parsed.value("zookeeper").map(|servers| servers.unwrap_or_default().to_owned()).map_err(|error| {
            tool.uncaught(&error);
            1
        })
    }

    fn advance(&mut self, tool: &mut Tool<'_, '_>, responses: Responses) -> Round {
        self.next(tool, &responses).unwrap_or_else(|error| {
            let text = error.message.as_deref().unwrap_or("null");
            tool.println(format!("Error while executing topic command : {text}"));
            tool.log_trace(&error, LOGGER);
            Round::Exit(1)
        })
    }
}

fn illegal_argument(message: String) -> JavaError {
    JavaError::new("java.lang.IllegalArgumentException", message)
}

impl Topics {
    fn next(&mut self, tool: &mut Tool<'_, '_>, responses: &Responses) -> Result<Round, JavaError> {
        match std::mem::take(&mut self.state) {
            State::Starting => {
                self.state = State::Listing;
                let lists = ["/brokers/ids", "/brokers/topics", "/admin/delete_topics"];
                Ok(Round::Send(lists.map(|path| Request::children(path, false)).into()))
            }
            State::Listing => {
                self.brokers = names(responses.first()).iter().filter_map(|name| name.parse().ok()).collect();
                self.brokers.stable_sort();
                let mut topics = names(responses.get(1));
                topics.stable_sort();
                self.start_action(tool, topics, &names(responses.get(2)).into_iter().collect())
            }
            State::ReadingTopics => {
                for (topic, pair) in self.topics.iter_mut().zip(responses.chunks(2)) {
                    topic.read(&json(pair.first()), &json(pair.get(1)));
                }
                if self.parsed.has("alter") {
                    return self.alter(tool);
                }
                self.state = State::ReadingPartitions;
                let states = self.topics.iter().flat_map(Topic::states);
                let requests: Vec<Request> = states.map(|path| Request::get(path, false)).collect();
                if requests.is_empty() { Ok(Round::Exit(0)) } else { Ok(Round::Send(requests)) }
            }
            State::ReadingPartitions => {
                let mut states = responses.iter();
                for topic in &mut self.topics {
                    topic.read_states(&mut states);
                    topic.rows(&self.parsed, &self.brokers).iter().for_each(|row| tool.println(row));
                }
                Ok(Round::Exit(0))
            }
            State::Writing(lines) => {
                lines.iter().for_each(|line| tool.println(line));
                Ok(Round::Exit(0))
            }
        }
    }

    /// Starts the action, given all topics and those marked for deletion.
    fn start_action(
        &mut self,
        tool: &mut Tool<'_, '_>,
        existing: Vec<String>,
        deleting: &BTreeSet<String>,
    ) -> Result<Round, JavaError> {
        if self.parsed.has("create") {
            return self.create(tool, &existing);
        }
        let without_internal = self.parsed.has("exclude-internal");
        let pattern = self.parsed.value("topic")?.map(str::to_owned);
        let topics = IncludeList::select(pattern.as_deref(), existing, without_internal)?;
        if self.parsed.has("list") {
            for topic in topics {
                tool.println(if deleting.contains(&topic) { format!("{topic} - marked for deletion") } else { topic });
            }
            return Ok(Round::Exit(0));
        }
        if let (Some(pattern), true, false) = (pattern, topics.is_empty(), self.parsed.has("if-exists")) {
            return Err(illegal_argument(format!("Topic '{pattern}' does not exist as expected")));
        }
        if topics.is_empty() {
            return Ok(Round::Exit(0));
        }
        if self.parsed.has("delete") {
            let deletion_message = |topic: &String| {
                if deleting.contains(topic) {
                    return format!("Topic {topic} is already marked for deletion.");
                }
                let note = "Note: This will have no impact if delete.topic.enable is not set to true.";
                format!("Topic {topic} is marked for deletion.\n{note}")
            };
            self.state = State::Writing(topics.iter().map(deletion_message).collect());
            let mark = |topic| Request::create(format!("/admin/delete_topics/{topic}"), None, CreateMode::Persistent);
            return Ok(Round::Send(topics.into_iter().map(mark).collect()));
        }
        self.topics = topics
            .into_iter()
            .map(|name| Topic { is_marked_for_deletion: deleting.contains(&name), name, ..Topic::default() })
            .collect();
        self.state = State::ReadingTopics;
        let paths = self
            .topics
            .iter()
            .flat_map(|t| [format!("/brokers/topics/{}", t.name), format!("/config/topics/{}", t.name)]);
        Ok(Round::Send(paths.map(|path| Request::get(path, false)).collect()))
    }

    fn create(&mut self, tool: &mut Tool<'_, '_>, existing: &[String]) -> Result<Round, JavaError> {
        let name = self.parsed.value("topic")?.unwrap_or_default().to_owned();
        let configs = parse_configs(ottla_wire::KafkaVersion::V2_8, self.parsed.values("config"))?;
        if name.contains(['.', '_']) {
            tool.println("WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide. To avoid issues it is best to use either, but not both.");
        }
        if existing.contains(&name) {
            if self.parsed.has("if-not-exists") {
                return Ok(Round::Exit(0));
            }
            return Err(JavaError::kafka("TopicExistsException", format!("Topic '{name}' already exists.")));
        }
        let legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
        if !name.chars().all(legal) || name.is_empty() {
            let reason = "is illegal, it contains a character other than ASCII alphanumerics, '.', '_' and '-'";
            return Err(JavaError::kafka("InvalidTopicException", format!("Topic name \"{name}\" {reason}")));
        }
        let partitions = match self.parsed.value("replica-assignment")? {
            Some(text) => parse_assignment(text)?,
            None => {
                let count = self.parsed.integer("partitions")?.unwrap_or(1);
                let factor = self.parsed.integer("replication-factor")?.unwrap_or(1);
                placement::check(count, factor, self.brokers.len())?;
                let n = self.brokers.len() as u64;
                let (start, shift) = (tool.cx.rng().below(n), tool.cx.rng().below(n));
                placement::replicas(&self.brokers, 0..count, factor as usize, (start as usize, shift as usize))
            }
        };
        let id = Uuid::from_bytes(tool.cx.rng().uuid_bytes());
        self.state = State::Writing(vec![format!("Created topic {name}.")]);
        Ok(Round::Send(vec![
            Request::create(
                format!("/config/topics/{name}"),
                Some(config_json(&configs).into()),
                CreateMode::Persistent,
            ),
            Request::create(
                format!("/brokers/topics/{name}"),
                Some(topic_json(&partitions, &uuid_text(id)).into()),
                CreateMode::Persistent,
            ),
        ]))
    }

    fn alter(&mut self, tool: &mut Tool<'_, '_>) -> Result<Round, JavaError> {
        let (added, removed) = (
            parse_configs(ottla_wire::KafkaVersion::V2_8, self.parsed.values("config"))?,
            self.parsed.values("delete-config").to_vec(),
        );
        let total = self.parsed.integer("partitions")?;
        let (mut requests, mut lines) = (Vec::new(), Vec::new());
        for topic in &mut self.topics {
            if !added.is_empty() || !removed.is_empty() {
                tool.println(ALTER_CONFIG_WARNING);
                topic.configs.extend(added.clone());
                topic.configs.retain(|name, _| !removed.contains(name));
                requests.push(Request::set(format!("/config/topics/{}", topic.name), config_json(&topic.configs), -1));
                let notification = format!("{{\"version\":2,\"entity_path\":\"topics/{}\"}}", topic.name);
                let mode = CreateMode::PersistentSequential;
                requests.push(Request::create("/config/changes/config_change_", Some(notification.into()), mode));
                lines.push(format!("Updated config for topic {}.", topic.name));
            }
            if let Some(total) = total {
                tool.println(ADD_PARTITIONS_WARNING);
                let old_count = topic.partitions.len() as i32;
                if total <= old_count {
                    let text = format!(
                        "The number of partitions for a topic can only be increased. Topic {} currently has {old_count} partitions, {total} would not be an increase.",
                        topic.name
                    );
                    return Err(JavaError::kafka("InvalidPartitionsException", text));
                }
                let new_partitions = match self.parsed.value("replica-assignment")? {
                    Some(text) => parse_assignment(text)?.into_iter().filter(|(id, _)| *id >= old_count).collect(),
                    None => {
                        let first = topic.partitions.get(&0).cloned().unwrap_or_default();
                        let start = self.brokers.iter().position(|id| Some(id) == first.first()).unwrap_or(0);
                        placement::replicas(&self.brokers, old_count..total, first.len().max(1), (start, start))
                    }
                };
                topic.partitions.extend(new_partitions);
                let data = topic_json(&topic.partitions, &topic.id);
                requests.push(Request::set(format!("/brokers/topics/{}", topic.name), data, -1));
                lines.push("Adding partitions succeeded!".to_owned());
            }
        }
        self.state = State::Writing(lines);
        if requests.is_empty() { Ok(Round::Exit(0)) } else { Ok(Round::Send(requests)) }
    }
}

/// The JSON for a znode under `/config`.
pub(super) fn config_json(configs: &BTreeMap<String, String>) -> String {
    let text = |text: &String| serde_json::Value::from(text.as_str()).to_string();
    let entries: Vec<String> = configs.iter().map(|(name, value)| format!("{}:{}", text(name), text(value))).collect();
    format!("{{\"version\":1,\"config\":{{{}}}}}", entries.join(","))
}

/// The JSON for a znode under `/brokers/topics`.
fn topic_json(partitions: &BTreeMap<i32, Vec<i32>>, id: &str) -> String {
    let mut list = String::new();
    for (partition, replicas) in partitions {
        let replicas: Vec<String> = replicas.iter().map(i32::to_string).collect();
        let comma = if list.is_empty() { "" } else { "," };
        let _ = write!(list, "{comma}\"{partition}\":[{}]", replicas.join(","));
    }
    format!(
        "{{\"partitions\":{{{list}}},\"topic_id\":\"{id}\",\"adding_replicas\":{{}},\"removing_replicas\":{{}},\"version\":3}}"
    )
}
