//! The error messages of Kafka 2.8 and 3.9 where they differ from KRaft's (`AdminUtils`, `ZkAdminManager`). Only the
//! reported error changes, never the decision.

use ottla_controller::MetadataImage;
use ottla_wire::{
    ErrorCode, KafkaVersion, RequestKind, ResponseKind,
    messages::{
        CreateTopicsResponse, ElectLeadersResponse, incremental_alter_configs_response::AlterConfigsResourceResponse,
    },
    str_bytes,
};

/// The config resource type of topics.
const TOPIC: i8 = 2;
const COLLIDES: &str = "collides with existing topic:";

/// Rewrites the error messages in a response. `default_factor` is `default.replication.factor`.
pub(super) fn rewrite(
    version: KafkaVersion,
    image: &MetadataImage,
    default_factor: i32,
    request: &RequestKind,
    response: &mut ResponseKind,
) {
    match (request, response) {
        (RequestKind::CreateTopics(request), ResponseKind::CreateTopics(response)) => {
            let live_brokers = image.alive_brokers().count();
            for row in &mut response.topics {
                let topic = request.topics.iter().find(|topic| topic.name == row.name);
                let factor = topic.map_or(0, |topic| i32::from(topic.replication_factor));
                let factor = if factor == -1 { default_factor } else { factor };
                let exceeds_brokers =
                    row.error_code == ErrorCode::InvalidReplicationFactor.code() && factor > live_brokers as i32;
                if exceeds_brokers {
                    let text = format!("Replication factor: {factor} larger than available brokers: {live_brokers}.");
                    row.error_message = Some(str_bytes(&text));
                }
                let text = row.error_message.as_deref().unwrap_or_default();
                if text.contains(COLLIDES) {
                    row.error_message = Some(str_bytes(&text.replace(COLLIDES, "collides with existing topics:")));
                } else if version == KafkaVersion::V2_8 && row.error_code == ErrorCode::InvalidTopicException.code() {
                    row.error_message = Some(str_bytes(&illegal_name(&row.name)));
                }
            }
        }
        (RequestKind::CreatePartitions(request), ResponseKind::CreatePartitions(response)) => {
            for row in &mut response.results {
                let count = request.topics.iter().find(|topic| topic.name == row.name).map_or(0, |topic| topic.count);
                let existing = image.topic(&row.name).map_or(0, |topic| topic.partitions.len() as i32);
                if row.error_code != ErrorCode::InvalidPartitions.code() || existing < count {
                    continue;
                }
                let text = match existing == count {
                    true => format!("Topic already has {existing} partitions."),
                    false => format!(
                        "Topic currently has {existing} partitions, which is higher than the requested {count}."
                    ),
                };
                row.error_message = Some(str_bytes(&text));
            }
        }
        (_, ResponseKind::IncrementalAlterConfigs(response)) => {
            response.responses.iter_mut().for_each(|row| add_resource_name(version, row));
        }
        _ => {}
    }
}

/// Adds the resource to an invalid-value error. Kafka 2.8 reports it as `INVALID_REQUEST`.
fn add_resource_name(version: KafkaVersion, row: &mut AlterConfigsResourceResponse) {
    let Some(text) = row.error_message.as_deref().filter(|text| text.starts_with("Invalid value ")) else { return };
    let kind = if row.resource_type == TOPIC { "TOPIC" } else { "BROKER" };
    let text =
        format!("Invalid config value for resource ConfigResource(type={kind}, name='{}'): {text}", row.resource_name);
    row.error_message = Some(str_bytes(&text));
    if version == KafkaVersion::V2_8 {
        row.error_code = ErrorCode::InvalidRequest.code();
    }
}

/// Sets the messages of `TOPIC_ALREADY_EXISTS` errors. Versions after 2.8 use a different message for a topic that is marked
/// for deletion.
pub(super) fn set_topic_exists_messages(
    version: KafkaVersion,
    response: &mut CreateTopicsResponse,
    is_marked: &dyn Fn(&str) -> bool,
) {
    for row in response.topics.iter_mut().filter(|row| row.error_code == ErrorCode::TopicAlreadyExists.code()) {
        let name = row.name.as_str();
        let state =
            if version > KafkaVersion::V2_8 && is_marked(name) { "is marked for deletion" } else { "already exists" };
        row.error_message = Some(str_bytes(&format!("Topic '{name}' {state}.")));
    }
}

/// Rewrites the error messages in an `ElectLeaders` response.
pub(super) fn rewrite_election_errors(mut response: ElectLeadersResponse) -> ResponseKind {
    for topic in &mut response.replica_election_results {
        for row in &mut topic.partition_result {
            let strategy = match ErrorCode::from_code(row.error_code) {
                ErrorCode::PreferredLeaderNotAvailable => "PreferredReplicaPartitionLeaderElectionStrategy",
                ErrorCode::EligibleLeadersNotAvailable => "OfflinePartitionLeaderElectionStrategy(true)",
                ErrorCode::UnknownTopicOrPartition => {
                    row.error_message = Some(str_bytes("The partition does not exist."));
                    continue;
                }
                _ => continue,
            };
            let partition = format!("{}-{}", topic.topic.as_str(), row.partition_id);
            let text = format!("Failed to elect leader for partition {partition} under strategy {strategy}");
            row.error_message = Some(str_bytes(&text));
        }
    }
    response.into()
}

/// Kafka 2.8's message for an invalid topic name (`Topic.validate`).
fn illegal_name(name: &str) -> String {
    match name {
        "" => "Topic name is illegal, it can't be empty".to_owned(),
        "." | ".." => "Topic name cannot be \".\" or \"..\"".to_owned(),
        _ if name.len() > 249 => {
            format!("Topic name is illegal, it can't be longer than 249 characters, topic name: {name}")
        }
        _ => format!(
            "Topic name \"{name}\" is illegal, it contains a character other than ASCII alphanumerics, '.', '_' and '-'"
        ),
    }
}
