//! Kafka 2.8's `kafka-preferred-replica-election`: creates the znode that asks the controller to elect the preferred leaders.

use super::options::PREFERRED;
use super::znodes::{Responses, Round, ZnodeCommand, json, names};
use ottla_client::{JavaError, TopicPartition};
use ottla_collections::StableSort;
use ottla_java::{Tool, options::Parsed};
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
    requested: Option<Vec<TopicPartition>>,
    topics: Vec<String>,
    selected: Vec<String>,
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
            self.requested = Some(partitions(tool, path).map_err(|error| tool.uncaught(&error)).map_err(|()| 1)?);
        }
        tool.println("Warning: --zookeeper is deprecated and will be removed in a future version of Kafka.");
        tool.println("Use --bootstrap-server instead to specify a broker to connect to.");
        Ok(parsed.value("zookeeper").ok().flatten().unwrap_or_default().to_owned())
    }

    fn advance(&mut self, tool: &mut Tool<'_, '_>, responses: Responses) -> Round {
        self.step += 1;
        match self.step {
            1 => Round::Send(vec![Request::children("/brokers/topics", false)]),
            2 => {
                self.topics = names(responses.first());
                self.topics.stable_sort();
                let topic = |topic: &String| Request::get(format!("/brokers/topics/{topic}"), false);
                Round::Send(self.topics.iter().map(topic).chain([Request::exists("/admin", false)]).collect())
            }
            3 => self.elect(tool, &responses),
            _ if matches!(responses.first(), Some(Ok(_))) => {
                tool.println(format!("Created preferred replica election path with {}", self.selected.join(",")));
                let list = self.selected.join(", ");
                tool.println(format!("Successfully started preferred replica election for partitions Set({list})"));
                Round::Exit(0)
            }
            _ => {
                tool.println("Failed to start preferred replica election");
                let list = self.selected.join(", ");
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
    use ottla_java::json::{array, field, int, optional_field, parse, text};
    let content = tool.read_json_file(path).ok_or_else(|| JavaError::new("java.nio.file.NoSuchFileException", path))?;
    let empty = || JavaError::new("kafka.admin.AdminOperationException", "Preferred replica election data is empty");
    let value = parse(&content).ok_or_else(empty)?;
    let rows = array(optional_field(&value, "partitions")?.ok_or_else(empty)?)?;
    rows.iter()
        .map(|row| Ok(TopicPartition::new(text(field(row, "topic")?)?, int(field(row, "partition")?)?)))
        .collect()
}

impl PreferredElection {
    fn elect(&mut self, tool: &mut Tool<'_, '_>, responses: &Responses) -> Round {
        let mut existing = Vec::new();
        for (topic, response) in self.topics.iter().zip(responses) {
            let node = json(Some(response));
            let numbers = node["partitions"].as_object().into_iter().flatten();
            existing.extend(numbers.filter_map(|(number, _)| Some(TopicPartition::new(topic, number.parse().ok()?))));
        }
        existing.stable_sort();
        let requested = self.requested.take().unwrap_or_else(|| existing.clone());
        let (selected, absent): (Vec<_>, Vec<_>) =
            requested.into_iter().partition(|partition| existing.contains(partition));
        for partition in absent {
            tool.println(format!(
                "Skipping preferred replica leader election for partition {partition} since it doesn't exist."
            ));
        }
        self.selected = selected.iter().map(ToString::to_string).collect();
        let rows = selected.iter().map(|p| serde_json::json!({ "topic": p.topic, "partition": p.partition }));
        let data = serde_json::json!({ "version": 1, "partitions": rows.collect::<Vec<_>>() }).to_string();
        Round::Send(vec![Request::create(PATH, Some(data.into()), CreateMode::Persistent)])
    }
}
