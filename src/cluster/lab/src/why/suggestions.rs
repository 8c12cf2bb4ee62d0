//! Suggests a setting that would have prevented a problem, in the form that the UI offers it. A setting is suggested
//! only if the recorded facts support it.

use super::chain::Chain;
use crate::{
    NodeKind,
    activity::Place,
    ledger::EntryDetails,
    protocol::{Change, EventKind, PartitionChange},
    views,
};

/// The replication factor to suggest, which survives the loss of two brokers.
const COPIES: usize = 3;
/// The partition counts that the UI offers.
const PARTITIONS: [(usize, &str); 2] = [(3, "partitions=3"), (6, "partitions=6")];

impl Chain<'_> {
    /// Suggests a setting for records that were lost when `leader` was elected without them at `since_us`.
    pub(super) fn keeps_records(
        &self,
        place: &Place,
        known: EntryDetails,
        leader: i32,
        since_us: u64,
    ) -> Option<&'static str> {
        let by_all = known.acks == -1;
        if known.node == Some(leader) {
            return self.suggest_more_replicas(place).filter(|_| by_all);
        }
        let image = views::metadata(self.lab)?;
        let election = self.change(place, since_us, |change| change.leader == Some(leader))?;
        if election.isr_before.contains(&leader) {
            // With `acks=all`, a leader elected from the ISR would have had every acknowledged record.
            return (!by_all).then_some("acks=all");
        }
        let key = "unclean.leader.election.enable";
        let is_unclean =
            image.topic_config(&place.0, key, None, &[key]).is_some_and(|(value, _)| value.trim() == "true");
        let then = self.change(place, known.then.as_micros(), |_| true);
        let was_alone = then.is_some_and(|change| change.isr.len() == 1);
        match () {
            () if is_unclean => Some("unclean.leader.election.enable=false"),
            () if by_all && was_alone && image.effective_min_isr(&place.0) < 2 => Some("min.insync.replicas=2"),
            () => None,
        }
    }

    /// Suggests more replicas if the partition has only one and the cluster has enough brokers.
    pub(super) fn suggest_more_replicas(&self, place: &Place) -> Option<&'static str> {
        let copies = views::metadata(self.lab)?.partition(&place.0, place.1)?.replicas.len();
        let has_room = self.lab.cluster.ids(NodeKind::Broker).count() >= COPIES;
        (copies == 1 && has_room).then_some("replication-factor=3")
    }

    /// Suggests more partitions for a group that consumes one topic and has more members than partitions.
    pub(super) fn has_for_all(topics: usize, members: usize) -> Option<&'static str> {
        let enough = PARTITIONS.iter().find(|(partitions, _)| *partitions >= members && topics == 1);
        enough.map(|(_, words)| *words)
    }

    /// The most recent change of a partition up to `until_us` that matches `is_it`.
    fn change(
        &self,
        place: &Place,
        until_us: u64,
        is_it: impl Fn(&PartitionChange) -> bool,
    ) -> Option<PartitionChange> {
        let EventKind::Decided { changes, .. } = &self.past.decided(place, until_us, &is_it)?.what else { return None };
        changes.iter().find_map(|change| match change {
            Change::Partition(change) if (&change.topic, change.partition) == (&place.0, place.1) && is_it(change) => {
                Some(change.clone())
            }
            _ => None,
        })
    }
}
