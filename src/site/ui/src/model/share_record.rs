//! The status of a record in a share group, for the diagram.
//!
//! The state comes from the partition's leader. The last recipient comes from the members' own reports.

use ottla_view::{ShareAcknowledgement, ShareDeliveryState, SharePartitionRow};

/// The status of a record in a share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShareRecordStatus {
    /// It has not been delivered yet.
    Waits,
    /// A member has acquired it.
    InWork,
    /// It was acknowledged.
    Done,
    /// A member released it for redelivery. Holds the delivery count.
    Back(i16),
    /// Its acquisition lock expired, so it will be redelivered. Holds the delivery count.
    Late(i16),
    /// A member rejected it.
    Rejected,
    /// It reached the delivery limit.
    GivenUp,
}

impl ShareRecordStatus {
    /// The status of the record at `offset`, and its last recipient's process id if known. Returns `None` if the group
    /// has not reached that offset.
    pub fn at_offset(partition: &SharePartitionRow, offset: i64) -> Option<(ShareRecordStatus, Option<u32>)> {
        if offset >= partition.next_offset {
            return None;
        }
        let run = partition.runs.iter().find(|run| (run.first..=run.last).contains(&offset));
        let dealt = partition.dealt.iter().find(|dealt| dealt.offset == offset);
        let verdict = dealt.and_then(|dealt| dealt.verdict);
        let is_over =
            |state| matches!(state, None | Some(ShareDeliveryState::Acknowledged | ShareDeliveryState::Archived));
        let job = match (run.map(|run| run.state), verdict) {
            (Some(ShareDeliveryState::Acquired), _) => ShareRecordStatus::InWork,
            (Some(ShareDeliveryState::Available), _) if run.is_none_or(|run| run.deliveries == 0) => {
                ShareRecordStatus::Waits
            }
            (Some(ShareDeliveryState::Available), Some(ShareAcknowledgement::Released)) => {
                ShareRecordStatus::Back(run?.deliveries)
            }
            (Some(ShareDeliveryState::Available), _) => ShareRecordStatus::Late(run?.deliveries),
            (Some(ShareDeliveryState::Acknowledged), _) | (None, Some(ShareAcknowledgement::Accepted)) => {
                ShareRecordStatus::Done
            }
            (state, Some(ShareAcknowledgement::Rejected)) if is_over(state) => ShareRecordStatus::Rejected,
            (Some(ShareDeliveryState::Archived), _) => ShareRecordStatus::GivenUp,
            // A record below the start offset that was delivered but not accepted has reached the delivery limit.
            (None, _) if dealt.is_some() => ShareRecordStatus::GivenUp,
            (None, _) => ShareRecordStatus::Done,
        };
        let by = dealt
            .map(|dealt| dealt.pid)
            .filter(|_| !matches!(job, ShareRecordStatus::Waits | ShareRecordStatus::GivenUp));
        Some((job, by))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::{ShareDeliveryRow, ShareRecordRange};

    #[test]
    fn who_had_what() {
        use ShareAcknowledgement::{Accepted, Rejected, Released};
        use ShareDeliveryState::{Acquired, Archived, Available};
        let run = |offset, state, deliveries| ShareRecordRange {
            first: offset,
            last: offset,
            state,
            deliveries,
            member: None,
        };
        let dealt = |offset, pid, verdict| ShareDeliveryRow { offset, pid, verdict };
        let partition = SharePartitionRow {
            topic: "jobs".into(),
            partition: 0,
            start_offset: 4,
            next_offset: 10,
            runs: vec![
                run(4, Acquired, 1),
                run(5, Available, 2),
                run(6, Available, 1),
                run(7, Archived, 1),
                run(8, Archived, 3),
                run(9, Available, 0),
            ],
            dealt: vec![
                dealt(1, 7, Some(Accepted)),
                dealt(2, 8, Some(Rejected)),
                dealt(3, 8, Some(Released)),
                dealt(4, 7, None),
                dealt(5, 8, Some(Released)),
                dealt(6, 8, None),
                dealt(7, 7, Some(Rejected)),
                dealt(8, 7, Some(Released)),
            ],
        };
        let found: Vec<_> = (0..=10).map(|offset| ShareRecordStatus::at_offset(&partition, offset)).collect();
        let expected = [
            Some((ShareRecordStatus::Done, None)),
            Some((ShareRecordStatus::Done, Some(7))),
            Some((ShareRecordStatus::Rejected, Some(8))),
            Some((ShareRecordStatus::GivenUp, None)),
            Some((ShareRecordStatus::InWork, Some(7))),
            Some((ShareRecordStatus::Back(2), Some(8))),
            Some((ShareRecordStatus::Late(1), Some(8))),
            Some((ShareRecordStatus::Rejected, Some(7))),
            Some((ShareRecordStatus::GivenUp, None)),
            Some((ShareRecordStatus::Waits, None)),
            None,
        ];
        assert_eq!(found, expected);
    }
}
