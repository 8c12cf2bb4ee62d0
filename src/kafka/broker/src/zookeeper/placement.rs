//! Assigns replicas to partitions that are added to a topic, continuing from the position of its first partition
//! (`AdminUtils.assignReplicasToBrokers`). No broker gets two replicas of one partition.

use ottla_controller::MetadataImage;
use ottla_wire::{
    BrokerId,
    messages::{CreatePartitionsRequest, create_partitions_request::CreatePartitionsAssignment},
};

/// Fills in the assignments for new partitions if the client gave none.
pub(super) fn assign(image: &MetadataImage, request: &mut CreatePartitionsRequest) {
    let brokers: Vec<i32> = image.alive_brokers().map(|broker| broker.id).collect();
    for topic in request.topics.iter_mut().filter(|topic| topic.assignments.is_none()) {
        let Some(first) = image.partition(&topic.name, 0).map(|state| &state.replicas) else { continue };
        let existing = image.topic(&topic.name).map_or(0, |topic| topic.partitions.len());
        let count = usize::try_from(topic.count).unwrap_or(0);
        // Leave an impossible request unassigned, so that it fails with its own error and not as an invalid
        // assignment.
        if count > existing && first.len() <= brokers.len() {
            let added = replicas_for_new_partitions(&brokers, first, existing..count).into_iter().map(|replicas| {
                let ids = replicas.into_iter().map(BrokerId).collect();
                CreatePartitionsAssignment::default().with_broker_ids(ids)
            });
            topic.assignments = Some(added.collect());
        }
    }
}

/// Computes the replicas of each new partition. `first` holds the replicas of partition 0.
fn replicas_for_new_partitions(brokers: &[i32], first: &[i32], partitions: std::ops::Range<usize>) -> Vec<Vec<i32>> {
    let size = brokers.len();
    let start = brokers.iter().position(|id| first.first().is_some_and(|first| id >= first)).unwrap_or(0);
    let mut shift = start;
    let assign_partition = |partition: usize| {
        shift += usize::from(partition > 0 && partition.is_multiple_of(size));
        let leader = (partition + start) % size;
        // Each follower is at a different, non-zero distance from the leader.
        let follower = |index: usize| (leader + 1 + (shift + index) % (size - 1)) % size;
        let followers = (1..first.len()).map(|index| follower(index - 1));
        std::iter::once(leader).chain(followers).map(|at| brokers[at]).collect()
    };
    partitions.map(assign_partition).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placement_matches_kafka_2_8() {
        assert_eq!(replicas_for_new_partitions(&[1, 2, 3], &[2, 3], 1..3), [[3, 2], [1, 3]]);
        assert_eq!(replicas_for_new_partitions(&[1], &[1], 1..3), [[1], [1]]);
    }
}
