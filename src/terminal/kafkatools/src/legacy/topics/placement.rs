//! Replica assignment (`AdminUtils.assignReplicasToBrokers`). First replicas are assigned round-robin, and followers at a shift
//! that grows with each round.

use ottla_client::JavaError;
use std::collections::BTreeMap;
use std::ops::Range;

/// Validates the partition count and replication factor.
pub(super) fn check(count: i32, factor: i32, brokers: usize) -> Result<(), JavaError> {
    if count <= 0 {
        let text = "Number of partitions must be larger than 0.";
        return Err(JavaError::kafka("InvalidPartitionsException", text));
    }
    if factor <= 0 {
        let text = "Replication factor must be larger than 0.";
        return Err(JavaError::kafka("InvalidReplicationFactorException", text));
    }
    if factor as usize > brokers {
        let text = format!("Replication factor: {factor} larger than available brokers: {brokers}.");
        return Err(JavaError::kafka("InvalidReplicationFactorException", text));
    }
    Ok(())
}

/// Assigns replicas from a start index and an initial shift.
pub(super) fn replicas(
    brokers: &[i32],
    partitions: Range<i32>,
    factor: usize,
    (start, mut shift): (usize, usize),
) -> BTreeMap<i32, Vec<i32>> {
    let count = brokers.len().max(1);
    let mut assignment = BTreeMap::new();
    for partition in partitions {
        let number = partition as usize;
        if number > 0 && number.is_multiple_of(count) {
            shift += 1;
        }
        let first = (number + start) % count;
        let follower = |j: usize| (first + 1 + (shift + j) % (count - 1).max(1)) % count;
        let indexes = std::iter::once(first).chain((0..factor - 1).map(follower));
        assignment.insert(partition, indexes.filter_map(|at| brokers.get(at).copied()).collect());
    }
    assignment
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn assigns_round_robin() {
        let assignment = replicas(&[1, 2, 3], 0..4, 2, (0, 0));
        assert_eq!(assignment.into_values().collect::<Vec<_>>(), [[1, 2], [2, 3], [3, 1], [1, 3]]);
    }
}
