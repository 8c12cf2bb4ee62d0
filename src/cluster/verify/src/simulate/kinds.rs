//! The kinds of faults and admin operations, and weighted random selection among them.

use ottla_world::Rng;

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FaultKind {
    /// Sends SIGKILL to a broker and restarts it later.
    KillBroker,
    /// Sends SIGTERM to a broker and restarts it later.
    StopBroker,
    /// Pauses a broker with SIGSTOP.
    PauseBroker,
    /// Cuts the power of a broker's host and restarts the broker later.
    PowerCutBroker,
    /// Sends SIGKILL to a controller and restarts it later.
    KillController,
    /// Sends SIGTERM to a controller and restarts it later.
    StopController,
    /// Pauses a controller with SIGSTOP.
    PauseController,
    /// Cuts the power of a controller's host and restarts the controller later.
    PowerCutController,
    /// Cuts a link in one direction.
    CutOneWay,
    /// Cuts a link in both directions.
    CutBothWays,
    /// Cuts all links of one node.
    Isolate,
    /// Adds latency to a link.
    SlowLink,
    /// Adds packet loss to a link.
    LossyLink,
    /// Adds latency to a node's disk flushes.
    SlowDisk,
    /// Fills a node's disk. The node exits and is restarted later.
    FullDisk,
    /// Makes all I/O on a node's disk fail. The node exits and is restarted later.
    FailDisk,
    /// Skews a node's clock.
    SkewClock,
    /// Kills a client.
    KillClient,
    /// Pauses a client with SIGSTOP.
    PauseClient,
}

impl FaultKind {
    /// Every variant.
    pub(super) const ALL: [FaultKind; 19] = [
        FaultKind::KillBroker,
        FaultKind::StopBroker,
        FaultKind::PauseBroker,
        FaultKind::PowerCutBroker,
        FaultKind::KillController,
        FaultKind::StopController,
        FaultKind::PauseController,
        FaultKind::PowerCutController,
        FaultKind::CutOneWay,
        FaultKind::CutBothWays,
        FaultKind::Isolate,
        FaultKind::SlowLink,
        FaultKind::LossyLink,
        FaultKind::SlowDisk,
        FaultKind::FullDisk,
        FaultKind::FailDisk,
        FaultKind::SkewClock,
        FaultKind::KillClient,
        FaultKind::PauseClient,
    ];
}

/// A kind of admin operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ActionKind {
    /// Creates a spare topic.
    CreateTopic,
    /// Deletes a spare topic.
    DeleteTopic,
    /// Adds a partition.
    AddPartition,
    /// Moves a partition to other brokers, or changes the order of its replicas.
    Reassign,
    /// Elects preferred leaders.
    ElectPreferred,
    /// Changes a setting of the topic.
    TopicConfig,
    /// Changes a setting of the brokers.
    BrokerConfig,
    /// Describes the topics.
    Describe,
}

impl ActionKind {
    /// Every variant.
    pub(super) const ALL: [ActionKind; 8] = [
        ActionKind::CreateTopic,
        ActionKind::DeleteTopic,
        ActionKind::AddPartition,
        ActionKind::Reassign,
        ActionKind::ElectPreferred,
        ActionKind::TopicConfig,
        ActionKind::BrokerConfig,
        ActionKind::Describe,
    ];
}

/// Enables each kind with a probability of one half, and gives it a random weight.
pub(super) fn weights<K: Copy>(rng: &mut Rng, kinds: &[K]) -> Vec<(K, u64)> {
    let mut enabled = Vec::new();
    for kind in kinds {
        let weight = rng.between(1, 8);
        if rng.chance(1, 2) {
            enabled.push((*kind, weight));
        }
    }
    enabled
}

/// Picks a kind in proportion to its weight. Returns `None` if no kind is enabled.
pub(super) fn draw<K: Copy>(rng: &mut Rng, weights: &[(K, u64)]) -> Option<K> {
    let sum: u64 = weights.iter().map(|(_, weight)| weight).sum();
    let mut remaining = rng.below(sum);
    for (kind, weight) in weights {
        if remaining < *weight {
            return Some(*kind);
        }
        remaining -= weight;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_follow_their_weights() {
        let weights = vec![(FaultKind::KillBroker, 1), (FaultKind::SlowLink, 3)];
        let mut rng = Rng::new(1);
        let slow = (0..4000).filter(|_| draw(&mut rng, &weights) == Some(FaultKind::SlowLink)).count();
        assert!((2800..3200).contains(&slow), "{slow}");
        assert_eq!(draw::<FaultKind>(&mut rng, &[]), None);
    }
}
