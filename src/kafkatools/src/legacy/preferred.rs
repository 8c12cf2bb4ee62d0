//! Kafka 2.8's `kafka-preferred-replica-election`: creates the znode that asks the controller to elect the preferred leaders.

use super::options::PREFERRED;
use super::znodes::{Answers, Round, ZnodeCommand, json, names};
use crate::java::Parsed;
use crate::tools::Tool;
use ottla_client::{JavaError, TopicPartition};
use ottla_zookeeper::{CreateMode, Request};

const PATH: &str = "/admin/preferred_replica_election";
const ABOUT: &str = "This tool helps to causes leadership for each partition to be transferred back to the 'preferred replica', it can be used to balance leadership among the servers.";

/// The deprecation notice printed at startup.
pub(super) const DEPRECATED: &str =
    "This tool is deprecated. Please use kafka-leader-election tool. Tracking issue: KAFKA-8405";

/// The `--zookeeper` form, which also handles help and usage errors.
#[derive(Clone, Debug, Default)]
pub(super) struct PreferredElection {
    /// The partitions in the JSON file; `None` selects all.
    wanted: Option<Vec<TopicPartition>>,
    topics: Vec<String>,
    chosen: Vec<String>,
    step: u8,
}

impl ZnodeCommand for PreferredElection {
    const CLASS: &'static str = "PreferredReplicaLeaderElectionCommand";

    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<String, u8> {
        tool.println(DEPRECATED);
        let args = tool.invocation.args.clone();
        let parsed = Parsed::parse(&PREFERRED, &args).map_err(|error| tool.uncaught(&error)).map_err(|()| 1)?;
        let message = match () {
            () if parsed.has("help") || parsed.is_empty => Some(ABOUT),
            () if parsed.has("bootstrap-server") == parsed.has("zookeeper") => {
                Some("Exactly one of '[bootstrap-server]' or '[zookeeper]' must be provided")
            }
            () => None,
        };
        if let Some(message) = message {
            tool.usage(message, &PREFERRED);
            return Err(1);
        }
        if let Ok(Some(path)) = parsed.value("path-to-json-file") {
            self.wanted = Some(partitions(tool, path).map_err(|error| tool.uncaught(&error)).map_err(|()| 1)?);
        }
        tool.println("Warning: --zookeeper is deprecated and will be removed in a future version of Kafka.");
        tool.println("Use --bootstrap-server instead to specify a broker to connect to.");
        Ok(parsed.value("zookeeper").ok().flatten().unwrap_or_default().to_owned())
    }

    fn advance(&mut self, tool: &mut Tool<'_, '_>, answers: Answers) -> Round {
        self.step += 1;
        match self.step {
            1 => Round::Ask(vec![Request::children("/brokers/topics", false)]),
            2 => {
                self.topics = names(answers.first());
                self.topics.sort();
                let topic = |topic: &String| Request::get(format!("/brokers/topics/{topic}"), false);
                Round::Ask(self.topics.iter().map(topic).chain([Request::exists("/admin", false)]).collect())
            }
            3 => self.elect(tool, &answers),
            _ if matches!(answers.first(), Some(Ok(_))) => {
                tool.println(format!("Created preferred replica election path with {}", self.chosen.join(",")));
                let list = self.chosen.join(", ");
                tool.println(format!("Successfully started preferred replica election for partitions Set({list})"));
                Round::Exit(0)
            }
            _ => {
                tool.println("Failed to start preferred replica election");
                let list = self.chosen.join(", ");
                let text = format!(
                    "Preferred replica leader election currently in progress for Set({list}). Aborting operation"
                );
                tool.println(format!("kafka.admin.AdminOperationException: {text}"));
                Round::Exit(0)
            }
        }
    }
}

/// Reads the partitions from a JSON file.
pub(super) fn partitions(tool: &mut Tool<'_, '_>, path: &str) -> Result<Vec<TopicPartition>, JavaError> {
    use crate::java::json::{array, field, int, optional_field, parse, text};
    let content = tool.read_json_file(path).ok_or_else(|| JavaError::new("java.nio.file.NoSuchFileException", path))?;
    let empty = || JavaError::new("kafka.admin.AdminOperationException", "Preferred replica election data is empty");
    let value = parse(&content).ok_or_else(empty)?;
    let rows = array(optional_field(&value, "partitions")?.ok_or_else(empty)?)?;
    rows.iter()
        .map(|row| Ok(TopicPartition::new(text(field(row, "topic")?)?, int(field(row, "partition")?)?)))
        .collect()
}

impl PreferredElection {
    fn elect(&mut self, tool: &mut Tool<'_, '_>, answers: &Answers) -> Round {
        let mut existing = Vec::new();
        for (topic, answer) in self.topics.iter().zip(answers) {
            let node = json(Some(answer));
            let numbers = node["partitions"].as_object().into_iter().flatten();
            existing.extend(numbers.filter_map(|(number, _)| Some(TopicPartition::new(topic, number.parse().ok()?))));
        }
        existing.sort();
        let wanted = self.wanted.take().unwrap_or_else(|| existing.clone());
        let (chosen, absent): (Vec<_>, Vec<_>) = wanted.into_iter().partition(|partition| existing.contains(partition));
        for partition in absent {
            tool.println(format!(
                "Skipping preferred replica leader election for partition {partition} since it doesn't exist."
            ));
        }
        self.chosen = chosen.iter().map(ToString::to_string).collect();
        let rows = chosen.iter().map(|p| serde_json::json!({ "topic": p.topic, "partition": p.partition }));
        let data = serde_json::json!({ "version": 1, "partitions": rows.collect::<Vec<_>>() }).to_string();
        Round::Ask(vec![Request::create(PATH, Some(data.into()), CreateMode::Persistent)])
    }
}
