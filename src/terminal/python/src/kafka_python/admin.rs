//! The requests whose responses kafka-python hands to the program field by field: metadata, topics and offsets.

use super::{
    convert::{int, names, rows, table, text},
    exchange::Exchange,
};
use crate::{
    Outcome,
    call::{Args, Exception, Progress, Request, is_due},
    values::optional,
};
use ottla_interpreter::Value;
use ottla_kafkatools::librdkafka::DirectRequest;
use ottla_security::ClientSecurity;
use ottla_wire::{
    ApiKey, RequestKind, ResponseKind, decode_response, encode_request, group_id,
    messages::{
        BrokerId, CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest, DescribeClusterRequest,
        FindCoordinatorRequest, ListOffsetsRequest, MetadataRequest, MetadataResponse, OffsetFetchRequest,
        create_partitions_request::{CreatePartitionsAssignment, CreatePartitionsTopic},
        create_topics_request::{CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig},
        delete_topics_request::DeleteTopicState,
        list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
        metadata_request::MetadataRequestTopic,
        offset_fetch_request::OffsetFetchRequestTopic,
    },
    str_bytes, topic_name,
};
use ottla_world::Context;

/// Returns the response. After the timeout it returns `None`, or the log line for a refused connection.
///
/// The arguments are the timeout, the brokers, the client id, the request's fields and the index of `security`.
pub(super) fn call(
    cx: &mut Context<'_>,
    request: &Request<'_>,
    security: Option<ClientSecurity>,
    exchange: &mut Option<Exchange>,
) -> Result<Progress, Exception> {
    // The newest versions that Kafka 2.8 supports.
    let (key, version) = match request.method {
        "create_topics" => (ApiKey::CreateTopics, 7),
        "delete_topics" => (ApiKey::DeleteTopics, 6),
        "create_partitions" => (ApiKey::CreatePartitions, 3),
        "list_offsets" => (ApiKey::ListOffsets, 6),
        "describe_cluster" => (ApiKey::DescribeCluster, 0),
        "find_coordinator" => (ApiKey::FindCoordinator, 3),
        "offset_fetch" => (ApiKey::OffsetFetch, 7),
        _ => (ApiKey::Metadata, 11),
    };
    let (args, deadline) = (request.args, request.deadline(0)?);
    if request.is_new {
        let servers = rows(args.get(1), |row| Ok((row.str(0)?.to_owned(), u16::try_from(row.int(1)?).unwrap_or(0))))?;
        let frame = encode_request(version, 1, Some(args.str(2)?), &body(key, Args(args.list(3)?))?);
        let frame = frame.map_err(|error| Exception::Builtin("ValueError", error.to_string()))?;
        *exchange = Some(Exchange::start(cx, servers, DirectRequest::new(frame, args.str(2)?, security)));
    }
    let Some(mut ended) = exchange.take_if(|exchange| exchange.response.is_some() || is_due(deadline, cx.now())) else {
        // Only a request without an effect can be repeated after a signal.
        let is_lookup = !matches!(key, ApiKey::CreateTopics | ApiKey::DeleteTopics | ApiKey::CreatePartitions);
        return Ok(if is_lookup { Progress::WaitInterruptibly(deadline) } else { Progress::Wait(deadline) });
    };
    ended.close(cx);
    let response = ended.response.and_then(|frame| decode_response(key, version, &frame).ok());
    let value = response.map(|(_, response)| response_value(&response)).or(ended.login_error.map(Value::Str));
    Ok(Progress::Done(value.unwrap_or_default(), Outcome::Returned))
}

fn body(key: ApiKey, fields: Args<'_>) -> Result<RequestKind, Exception> {
    let items = fields.get(0);
    Ok(match key {
        ApiKey::CreateTopics => RequestKind::CreateTopics(
            CreateTopicsRequest::default()
                .with_topics(rows(items, new_topic)?)
                .with_timeout_ms(fields.int32(1)?)
                .with_validate_only(fields.flag(2)),
        ),
        ApiKey::CreatePartitions => RequestKind::CreatePartitions(
            CreatePartitionsRequest::default()
                .with_topics(rows(items, new_partitions)?)
                .with_timeout_ms(fields.int32(1)?)
                .with_validate_only(fields.flag(2)),
        ),
        ApiKey::DeleteTopics => {
            let topics = rows(items, |row| Ok(DeleteTopicState::default().with_name(Some(topic_name(row.str(0)?)))))?;
            RequestKind::DeleteTopics(
                DeleteTopicsRequest::default().with_topics(topics).with_timeout_ms(fields.int32(1)?),
            )
        }
        ApiKey::ListOffsets => {
            let partition =
                ListOffsetsPartition::default().with_partition_index(fields.int32(1)?).with_timestamp(fields.int(2)?);
            let topic = ListOffsetsTopic::default().with_name(topic_name(fields.str(0)?));
            RequestKind::ListOffsets(
                ListOffsetsRequest::default()
                    .with_replica_id(BrokerId(-1))
                    .with_isolation_level(fields.flag(3).into())
                    .with_topics(vec![topic.with_partitions(vec![partition])]),
            )
        }
        ApiKey::DescribeCluster => RequestKind::DescribeCluster(
            DescribeClusterRequest::default().with_include_cluster_authorized_operations(true),
        ),
        ApiKey::FindCoordinator => {
            RequestKind::FindCoordinator(FindCoordinatorRequest::default().with_key(str_bytes(fields.str(0)?)))
        }
        ApiKey::OffsetFetch => RequestKind::OffsetFetch(offset_fetch(fields)?),
        _ => {
            let topic = |name: &String| MetadataRequestTopic::default().with_name(Some(topic_name(name)));
            RequestKind::Metadata(
                MetadataRequest::default()
                    .with_topics(names(items)?.map(|names| names.iter().map(topic).collect()))
                    .with_allow_auto_topic_creation(fields.flag(1))
                    .with_include_topic_authorized_operations(true),
            )
        }
    })
}

/// The fields are the group, and its partitions or `None` for all.
fn offset_fetch(fields: Args<'_>) -> Result<OffsetFetchRequest, Exception> {
    let topic = |row: Args<'_>| {
        let topic = OffsetFetchRequestTopic::default().with_name(topic_name(row.str(0)?));
        Ok(topic.with_partition_indexes(vec![row.int32(1)?]))
    };
    let topics = (*fields.get(1) != Value::None).then(|| rows(fields.get(1), topic)).transpose()?;
    Ok(OffsetFetchRequest::default().with_group_id(group_id(fields.str(0)?)).with_topics(topics))
}

fn broker_ids(value: &Value) -> Result<Vec<BrokerId>, Exception> {
    let ids = Args::from_list(value)?;
    (0..ids.0.len()).map(|at| ids.int32(at).map(BrokerId)).collect()
}

fn new_topic(fields: Args<'_>) -> Result<CreatableTopic, Exception> {
    let assignments = rows(fields.get(3), |row| {
        let assignment = CreatableReplicaAssignment::default().with_partition_index(row.int32(0)?);
        Ok(assignment.with_broker_ids(broker_ids(row.get(1))?))
    })?;
    let configs = rows(fields.get(4), |row| {
        Ok(CreatableTopicConfig::default().with_name(str_bytes(row.str(0)?)).with_value(Some(str_bytes(row.str(1)?))))
    })?;
    Ok(CreatableTopic::default()
        .with_name(topic_name(fields.str(0)?))
        .with_num_partitions(fields.int32(1)?)
        .with_replication_factor(i16::try_from(fields.int(2)?).unwrap_or(i16::MAX))
        .with_assignments(assignments)
        .with_configs(configs))
}

fn new_partitions(fields: Args<'_>) -> Result<CreatePartitionsTopic, Exception> {
    let assignment = |row: Args<'_>| Ok(CreatePartitionsAssignment::default().with_broker_ids(broker_ids(row.get(0))?));
    let assignments = (*fields.get(2) != Value::None).then(|| rows(fields.get(2), assignment)).transpose()?;
    Ok(CreatePartitionsTopic::default()
        .with_name(topic_name(fields.str(0)?))
        .with_count(fields.int32(1)?)
        .with_assignments(assignments))
}

/// A topic id in the usual form of a UUID, or `None` for the zero id.
fn topic_id(id: u128) -> Value {
    let hex = format!("{id:032x}");
    optional((id != 0).then(|| [&hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..]].join("-")), Value::Str)
}

/// A row for each topic or partition, with the fields in the protocol's order.
fn response_value(response: &ResponseKind) -> Value {
    match response {
        ResponseKind::Metadata(response) => metadata_value(response),
        ResponseKind::CreateTopics(response) => table(&response.topics, |topic| {
            let configs = table(topic.configs.iter().flatten(), |config| {
                vec![
                    text(&config.name),
                    optional(config.value.as_deref(), text),
                    Value::Bool(config.read_only),
                    int(config.config_source),
                    Value::Bool(config.is_sensitive),
                ]
            });
            vec![
                text(&topic.name),
                topic_id(topic.topic_id.as_u128()),
                int(topic.error_code),
                optional(topic.error_message.as_deref(), text),
                int(topic.topic_config_error_code),
                int(topic.num_partitions),
                int(topic.replication_factor),
                configs,
            ]
        }),
        ResponseKind::DeleteTopics(response) => table(&response.responses, |topic| {
            let (name, id) = (optional(topic.name.as_ref(), |name| text(name)), topic_id(topic.topic_id.as_u128()));
            vec![name, id, int(topic.error_code), optional(topic.error_message.as_deref(), text)]
        }),
        ResponseKind::CreatePartitions(response) => table(&response.results, |topic| {
            vec![text(&topic.name), int(topic.error_code), optional(topic.error_message.as_deref(), text)]
        }),
        ResponseKind::ListOffsets(response) => {
            table(response.topics.iter().flat_map(|topic| &topic.partitions), |found| {
                vec![int(found.error_code), int(found.timestamp), int(found.offset), int(found.leader_epoch)]
            })
        }
        other => lookup_fields(other).map_or(Value::None, Value::List),
    }
}

/// The error code and the other fields of a response about the cluster or a group.
fn lookup_fields(response: &ResponseKind) -> Option<Vec<Value>> {
    Some(match response {
        ResponseKind::DescribeCluster(cluster) => {
            let brokers = table(&cluster.brokers, |broker| {
                let (rack, is_fenced) = (optional(broker.rack.as_deref(), text), Value::Bool(broker.is_fenced));
                vec![int(broker.broker_id.0), text(&broker.host), int(broker.port), rack, is_fenced]
            });
            vec![
                int(cluster.error_code),
                optional(cluster.error_message.as_deref(), text),
                text(&cluster.cluster_id),
                int(cluster.controller_id.0),
                brokers,
                int(cluster.cluster_authorized_operations),
            ]
        }
        ResponseKind::FindCoordinator(found) => {
            vec![int(found.error_code), optional(found.error_message.as_deref(), text), int(found.node_id.0)]
        }
        ResponseKind::OffsetFetch(group) => {
            let partitions = group.topics.iter().flat_map(|topic| topic.partitions.iter().map(move |row| (topic, row)));
            let offsets = table(partitions, |(topic, row)| {
                vec![
                    int(row.error_code),
                    text(&topic.name),
                    int(row.partition_index),
                    int(row.committed_offset),
                    optional(row.metadata.as_deref(), text),
                    int(row.committed_leader_epoch),
                ]
            });
            vec![int(group.error_code), offsets]
        }
        _ => return None,
    })
}

/// The brokers, the controller's id and the topics.
fn metadata_value(response: &MetadataResponse) -> Value {
    let ids = |ids: &[BrokerId]| Value::List(ids.iter().map(|id| int(id.0)).collect());
    let brokers = table(&response.brokers, |broker| vec![int(broker.node_id.0), text(&broker.host), int(broker.port)]);
    let topics = table(&response.topics, |topic| {
        let partitions = table(&topic.partitions, |partition| {
            vec![
                int(partition.error_code),
                int(partition.partition_index),
                int(partition.leader_id.0),
                int(partition.leader_epoch),
                ids(&partition.replica_nodes),
                ids(&partition.isr_nodes),
                ids(&partition.offline_replicas),
            ]
        });
        vec![
            int(topic.error_code),
            optional(topic.name.as_ref(), |name| text(name)),
            topic_id(topic.topic_id.as_u128()),
            Value::Bool(topic.is_internal),
            partitions,
            int(topic.topic_authorized_operations),
        ]
    });
    Value::List(vec![brokers, int(response.controller_id.0), topics])
}
