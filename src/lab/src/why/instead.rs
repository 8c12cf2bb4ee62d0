//! What would have helped: a setting with another value, as the page offers it. Serves the search for causes; invariant: it is named only where what is known says so.

use super::chain::Chain;
use crate::{
    NodeKind,
    activity::Place,
    ledger::Known,
    protocol::{Change, Happened, PartitionChange},
    views,
};

/// So many copies survive the loss of any broker, and of another one.
const COPIES: usize = 3;
/// Numbers of partitions that the page offers.
const PARTITIONS: [(usize, &str); 2] = [(3, "partitions=3"), (6, "partitions=6")];

impl Chain<'_> {
    /// Records are lost because this broker leads without them since then.
    pub(super) fn keeps_records(
        &self,
        place: &Place,
        known: Known,
        leader: i32,
        since_us: u64,
    ) -> Option<&'static str> {
        let by_all = known.acks == -1;
        if known.node == Some(leader) {
            return self.keeps_alone(place).filter(|_| by_all);
        }
        let image = views::metadata(self.lab)?;
        let election = self.change(place, since_us, |change| change.leader == Some(leader))?;
        if election.isr_before.contains(&leader) {
            // Who led in turn had to have every record that all were asked for.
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

    /// There was one copy, on the broker that went, and there are brokers for more.
    pub(super) fn keeps_alone(&self, place: &Place) -> Option<&'static str> {
        let copies = views::metadata(self.lab)?.partition(&place.0, place.1)?.replicas.len();
        let has_room = self.lab.cluster.ids(NodeKind::Broker).count() >= COPIES;
        (copies == 1 && has_room).then_some("replication-factor=3")
    }

    /// There are more members than partitions, all of one topic.
    pub(super) fn has_for_all(topics: usize, members: usize) -> Option<&'static str> {
        let enough = PARTITIONS.iter().find(|(partitions, _)| *partitions >= members && topics == 1);
        enough.map(|(_, words)| *words)
    }

    /// The newest change of a partition up to a moment that is like that.
    fn change(
        &self,
        place: &Place,
        until_us: u64,
        is_it: impl Fn(&PartitionChange) -> bool,
    ) -> Option<PartitionChange> {
        let Happened::Decided { changes, .. } = &self.past.decided(place, until_us, &is_it)?.what else { return None };
        changes.iter().find_map(|change| match change {
            Change::Partition(change) if (&change.topic, change.partition) == (&place.0, place.1) && is_it(change) => {
                Some(change.clone())
            }
            _ => None,
        })
    }
}
