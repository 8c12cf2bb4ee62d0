//! Admin calls that describe log directories and move replicas between them.

use super::{LogDir, ReplicaInfo, body::VersionedRequest};
use crate::{JavaError, TopicPartition};
use ottla_wire::{
    RequestKind,
    messages::{
        AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse, DescribeLogDirsResponse,
        alter_replica_log_dirs_request::{AlterReplicaLogDir, AlterReplicaLogDirTopic},
        describe_log_dirs_response::DescribeLogDirsResult,
    },
    str_bytes, topic_name,
};
use std::collections::BTreeMap;

/// Builds an AlterReplicaLogDirs request.
pub(super) fn build_alter_request(dirs: &BTreeMap<TopicPartition, String>) -> VersionedRequest {
    let mut by_dir: BTreeMap<&str, BTreeMap<&str, Vec<i32>>> = BTreeMap::new();
    for (partition, dir) in dirs {
        by_dir.entry(dir).or_default().entry(&partition.topic).or_default().push(partition.partition);
    }
    let to_topic = |(topic, partitions): (&str, Vec<i32>)| {
        AlterReplicaLogDirTopic::default().with_name(topic_name(topic)).with_partitions(partitions)
    };
    let to_log_dir = |(path, topics): (&str, BTreeMap<&str, Vec<i32>>)| {
        let topics = topics.into_iter().map(to_topic).collect();
        AlterReplicaLogDir::default().with_path(str_bytes(path)).with_topics(topics)
    };
    let request = AlterReplicaLogDirsRequest::default().with_dirs(by_dir.into_iter().map(to_log_dir).collect());
    (RequestKind::AlterReplicaLogDirs(request), (1, 2))
}

/// Extracts the result for each partition.
pub(super) fn parse_alter_response(
    response: &AlterReplicaLogDirsResponse,
) -> BTreeMap<TopicPartition, Result<(), JavaError>> {
    let rows = response.results.iter().flat_map(|topic| {
        topic.partitions.iter().map(|p| {
            let partition = TopicPartition::new(topic.topic_name.to_string(), p.partition_index);
            (partition, JavaError::from_code(p.error_code, None).map_or(Ok(()), Err))
        })
    });
    rows.collect()
}

/// Extracts the broker's log directories, keyed by path.
pub(super) fn parse_describe_response(response: &DescribeLogDirsResponse) -> BTreeMap<String, LogDir> {
    let dir = |result: &DescribeLogDirsResult| {
        let replicas = result.topics.iter().flat_map(|topic| {
            topic.partitions.iter().map(|p| {
                let info =
                    ReplicaInfo { size_bytes: p.partition_size, offset_lag: p.offset_lag, is_future: p.is_future_key };
                (TopicPartition::new(topic.name.to_string(), p.partition_index), info)
            })
        });
        let dir = LogDir {
            error: JavaError::from_code(result.error_code, None),
            replicas: replicas.collect(),
            total_bytes: result.total_bytes,
            usable_bytes: result.usable_bytes,
        };
        (result.log_dir.to_string(), dir)
    };
    response.results.iter().map(dir).collect()
}
