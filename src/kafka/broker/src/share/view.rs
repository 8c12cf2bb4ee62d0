//! Builds read-only snapshots of share partitions for the lab.

use super::{partition::RecordState, partition::Run, partitions::Entry, state::DeliveryState};
use crate::{SharePartitionView, ShareRecordState, ShareRunView, node::Broker};

fn run_view((first, run): (i64, &Run)) -> ShareRunView {
    let to_view = |delivery_state: DeliveryState| match delivery_state {
        DeliveryState::Available => ShareRecordState::Available,
        DeliveryState::Acknowledged => ShareRecordState::Acknowledged,
        DeliveryState::Archived => ShareRecordState::Archived,
    };
    let (state, member) = match &run.state {
        RecordState::Available => (ShareRecordState::Available, None),
        RecordState::Acquired(lock) => (ShareRecordState::Acquired, Some(lock.member.to_string())),
        // A pending transition is shown as its target state.
        RecordState::Changing { to, .. } => (to_view(*to), None),
        RecordState::Acknowledged => (ShareRecordState::Acknowledged, None),
        RecordState::Archived => (ShareRecordState::Archived, None),
    };
    ShareRunView { first, last: run.last, state, deliveries: run.deliveries, member }
}

impl Broker {
    pub(crate) fn share_views(&self) -> Vec<SharePartitionView> {
        let view = |(key, entry): (&super::ShareKey, &Entry)| {
            let Entry::Ready(partition) = entry else { return None };
            let (start_offset, next_offset, runs) = partition.view();
            Some(SharePartitionView {
                group: key.group.clone(),
                topic: self.image.topic_by_id(key.topic_partition.0)?.name.clone(),
                partition: key.topic_partition.1,
                start_offset,
                next_offset,
                runs: runs.map(run_view).collect(),
            })
        };
        self.shares.partitions.entries.iter().filter_map(view).collect()
    }
}
