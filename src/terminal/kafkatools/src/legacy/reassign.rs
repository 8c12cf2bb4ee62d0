//! Kafka 2.8's `kafka-reassign-partitions --zookeeper`: writes a plan to `/admin/reassign_partitions` for the controller. Only
//! one plan can be active.

use super::options::REASSIGN;
use super::znodes::{Responses, Round, ZnodeCommand, json, names};
use crate::messages::msg;
use crate::tools::reassign::{Plan, brokers, check, propose, read, topics, write};
use ottla_client::{JavaError, TopicPartition};
use ottla_collections::StableSort;
use ottla_java::{
    Tool,
    options::{Parsed, required},
};
use ottla_zookeeper::{Answer, CreateMode, Request};
use std::collections::BTreeSet;

const PATH: &str = "/admin/reassign_partitions";
const EXISTING: &str = "Cannot execute because there is an existing partition assignment.  Use --additional to override this and create a new partition assignment in addition to the existing one. The --additional flag can also be used to change the throttle by resubmitting the current reassignment.";
const INCOMPLETE: &str = "Warning: because you are using the deprecated --zookeeper option, the results may be incomplete.  Use --bootstrap-server instead for more accurate results.";
const COMMON_OPTIONS: [&str; 3] = ["bootstrap-server", "command-config", "zookeeper"];
/// Each action with its required and permitted options. The last two do not support `--zookeeper`.
const ACTIONS: [(&str, &[&str], &[&str]); 5] = [
    ("generate", &["topics-to-move-json-file", "broker-list"], &["disable-rack-aware"]),
    ("execute", &["reassignment-json-file"], &["throttle"]),
    ("verify", &["reassignment-json-file"], &["preserve-throttles"]),
    ("cancel", &["reassignment-json-file"], &["preserve-throttles", "timeout"]),
    ("list", &[], &[]),
];

/// The `kafka-reassign-partitions --zookeeper` command.
#[derive(Clone, Debug, Default)]
pub(super) struct Reassign {
    parsed: Parsed,
    plan: Plan,
    topics: Vec<String>,
    step: u8,
}

impl ZnodeCommand for Reassign {
    const CLASS: &'static str = "ReassignPartitionsCommand";

    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8> {
        let args = tool.invocation.args.clone();
        let parsed = Parsed::parse(&REASSIGN, &args).map_err(|error| tool.uncaught(&error)).map_err(|()| 1)?;
        if let Err(message) = self.check(&parsed) {
            tool.eprintln(message);
            tool.eprint(ottla_java::options::help(tool.help_width(), &REASSIGN));
            return Err(1);
        }
        self.parsed = parsed;
        tool.println("Warning: --zookeeper is deprecated, and will be removed in a future version of Kafka.");
        self.read(tool).map_err(|error| fail(tool, &error))
    }

    fn advance(&mut self, tool: &mut Tool<'_, '_>, responses: Responses) -> Round {
        self.step += 1;
        match self.step {
            1 => {
                let topics = self.topics.iter().map(|topic| Request::get(format!("/brokers/topics/{topic}"), false));
                let requests = [Request::children("/brokers/ids", false), Request::get(PATH, false)];
                Round::Send(requests.into_iter().chain(topics).collect())
            }
            2 => self.run_action(tool, &responses).unwrap_or_else(|error| Round::Exit(fail(tool, &error))),
            _ if matches!(responses.first(), Some(Ok(_))) => {
                let partitions: Vec<String> = self.plan.keys().map(ToString::to_string).collect();
                let plural = if partitions.len() == 1 { "" } else { "s" };
                let list = partitions.join(",");
                tool.println(format!("Successfully started partition reassignment{plural} for {list}"));
                Round::Exit(0)
            }
            _ => exit_with_message(tool, EXISTING),
        }
    }
}

fn fail(tool: &mut Tool<'_, '_>, error: &JavaError) -> u8 {
    tool.println(format!("Error: {}", error.text()));
    tool.println_trace(error);
    1
}

fn exit_with_message(tool: &mut Tool<'_, '_>, message: &str) -> Round {
    tool.println(message);
    Round::Exit(1)
}

fn ids(list: &[i32]) -> String {
    list.iter().map(i32::to_string).collect::<Vec<_>>().join(",")
}

fn any_log_dir(_: &TopicPartition, _: i32) -> String {
    "any".to_owned()
}

impl Reassign {
    fn check(&self, parsed: &Parsed) -> Result<(), String> {
        let mut actions = ACTIONS.into_iter().filter(|(name, ..)| parsed.has(name));
        let (Some((name, needed, allowed)), None) = (actions.next(), actions.next()) else {
            let names = "--generate, --execute, --verify, --cancel, --list";
            return Err(format!("Command must include exactly one action: {names}"));
        };
        required(parsed, needed)?;
        let always = if matches!(name, "cancel" | "list") { &COMMON_OPTIONS[..2] } else { &COMMON_OPTIONS[..] };
        let is_known = |option: &str| {
            option == name || always.contains(&option) || needed.contains(&option) || allowed.contains(&option)
        };
        match REASSIGN.iter().find(|option| parsed.has(option.name) && !is_known(option.name)) {
            Some(option) => Err(format!("Option \"[{}]\" can't be used with action \"[{name}]\"", option.name)),
            None => Ok(()),
        }
    }

    /// Reads the JSON file and returns the ZooKeeper connect string.
    fn read(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, JavaError> {
        let generates = self.parsed.has("generate");
        let option = if generates { "topics-to-move-json-file" } else { "reassignment-json-file" };
        let path = self.parsed.value(option)?.unwrap_or_default();
        let missing = || JavaError::new("java.nio.file.NoSuchFileException", path);
        let text = tool.read_json_file(path).ok_or_else(missing)?;
        if generates {
            self.topics = topics(&text)?;
        } else {
            let (rows, _) = read(tool.version(), &text)?;
            check(&rows)?;
            self.plan = rows.into_iter().collect();
            let topics: BTreeSet<&String> = self.plan.keys().map(|partition| &partition.topic).collect();
            self.topics = topics.into_iter().cloned().collect();
        }
        Ok(self.parsed.value("zookeeper")?.unwrap_or_default().to_owned())
    }

    fn run_action(&self, tool: &mut Tool<'_, '_>, responses: &Responses) -> Result<Round, JavaError> {
        let mut live_brokers: Vec<i32> = names(responses.first()).iter().filter_map(|id| id.parse().ok()).collect();
        live_brokers.stable_sort();
        let assignment = self.replicas(responses.get(2..).unwrap_or_default());
        if self.parsed.has("generate") {
            return self.generate(tool, &live_brokers, &assignment);
        }
        let ongoing = match responses.get(1) {
            Some(Ok(Answer::Data { data: Some(data), .. })) => read(tool.version(), &String::from_utf8_lossy(data))
                .map(|(rows, _)| rows.into_iter().collect())
                .unwrap_or_default(),
            _ => Plan::new(),
        };
        if self.parsed.has("verify") {
            self.verify(tool, &live_brokers, &assignment, &ongoing);
            return Ok(Round::Exit(0));
        }
        if !ongoing.is_empty() {
            return Ok(exit_with_message(tool, EXISTING));
        }
        if self.parsed.long("throttle")?.unwrap_or(-1) >= 0 {
            return Ok(exit_with_message(tool, msg!(hint_throttle)));
        }
        let admin_error = |kind: &str, text: String| Err(JavaError::new(format!("kafka.admin.{kind}"), text));
        if let Some(partition) = self.plan.keys().find(|partition| !assignment.contains_key(partition)) {
            let text = format!("The proposed assignment contains non-existent partitions: List({partition})");
            return admin_error("AdminCommandFailedException", text);
        }
        if let Some(broker) = self.plan.values().flatten().find(|id| !live_brokers.contains(id)) {
            let text = format!("The proposed assignment contains non-existent brokerIDs: {broker}");
            return admin_error("AdminCommandFailedException", text);
        }
        let current = assignment.into_iter().filter(|(partition, _)| self.plan.contains_key(partition)).collect();
        tool.println(format!("Current partition replica assignment\n\n{}\n", write(&current, &any_log_dir)));
        tool.println("Save this to use as the --reassignment-json-file option during rollback");
        let rows = self.plan.iter().map(|(partition, replicas)| {
            let TopicPartition { topic, partition } = partition;
            serde_json::json!({ "topic": topic, "partition": partition, "replicas": replicas })
        });
        let data = serde_json::json!({ "version": 1, "partitions": rows.collect::<Vec<_>>() }).to_string();
        Ok(Round::Send(vec![Request::create(PATH, Some(data.into()), CreateMode::Persistent)]))
    }

    /// The current replica assignment.
    fn replicas(&self, responses: &[Result<Answer, ottla_zookeeper::ZkError>]) -> Plan {
        let mut assignment = Plan::new();
        for (topic, response) in self.topics.iter().zip(responses) {
            for (number, replicas) in json(Some(response))["partitions"].as_object().into_iter().flatten() {
                let ids = replicas.as_array().into_iter().flatten().filter_map(serde_json::Value::as_i64);
                let ids = ids.filter_map(|id| i32::try_from(id).ok()).collect();
                if let Ok(number) = number.parse() {
                    assignment.insert(TopicPartition::new(topic, number), ids);
                }
            }
        }
        assignment
    }

    fn generate(&self, tool: &mut Tool<'_, '_>, live_brokers: &[i32], assignment: &Plan) -> Result<Round, JavaError> {
        let mut targets = brokers(self.parsed.value("broker-list")?.unwrap_or_default())?;
        targets.retain(|id| live_brokers.contains(id));
        let mut proposed = Plan::new();
        for topic in &self.topics {
            let replicas: Vec<&Vec<i32>> =
                assignment.iter().filter(|(p, _)| p.topic == *topic).map(|(_, ids)| ids).collect();
            let Some(first) = replicas.first() else {
                return Err(JavaError::new(
                    "java.util.concurrent.ExecutionException",
                    format!("Topic {topic} not found"),
                ));
            };
            let count = i32::try_from(replicas.len()).unwrap_or(i32::MAX);
            propose(&mut proposed, topic, count, first.len(), &targets, tool.cx.rng())?;
        }
        tool.println(format!("Current partition replica assignment\n{}\n", write(assignment, &any_log_dir)));
        tool.println(format!("Proposed partition reassignment configuration\n{}", write(&proposed, &any_log_dir)));
        Ok(Round::Exit(0))
    }

    fn verify(&self, tool: &mut Tool<'_, '_>, live_brokers: &[i32], assignment: &Plan, ongoing: &Plan) {
        tool.println(format!("{INCOMPLETE}\nStatus of partition reassignment:"));
        for (partition, target) in &self.plan {
            let replicas = assignment.get(partition).map_or(&[][..], Vec::as_slice);
            tool.println(match () {
                () if ongoing.contains_key(partition) => {
                    format!("Reassignment of partition {partition} is still in progress.")
                }
                () if replicas == target => format!("Reassignment of partition {partition} is complete."),
                () => format!(
                    "There is no active reassignment of partition {partition}, but replica set is {} rather than {}.",
                    ids(replicas),
                    ids(target)
                ),
            });
        }
        if ongoing.is_empty() && !self.parsed.has("preserve-throttles") {
            let plural = |count: usize| if count == 1 { "" } else { "s" };
            tool.println(format!(
                "Clearing broker-level throttles on broker{} {}",
                plural(live_brokers.len()),
                ids(live_brokers)
            ));
            let (count, topics) = (self.topics.len(), self.topics.join(","));
            tool.println(format!("Clearing topic-level throttles on topic{} {topics}", plural(count)));
        }
    }
}
