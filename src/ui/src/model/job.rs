//! The status of a record in a share group, for the diagram.
//!
//! The state comes from the partition's leader. The last recipient comes from the members' own reports.

use ottla_view::{SharedPartition, SharedState, SharedVerdict};

/// The status of a record in a share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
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

impl Job {
    /// The status of the record at `offset`, and its last recipient's process id if known. Returns `None` if the group
    /// has not reached that offset.
    pub fn of(partition: &SharedPartition, offset: i64) -> Option<(Job, Option<u32>)> {
        if offset >= partition.next_offset {
            return None;
        }
        let run = partition.runs.iter().find(|run| (run.first..=run.last).contains(&offset));
        let dealt = partition.dealt.iter().find(|dealt| dealt.offset == offset);
        let verdict = dealt.and_then(|dealt| dealt.verdict);
        let is_over = |state| matches!(state, None | Some(SharedState::Acknowledged | SharedState::Archived));
        let job = match (run.map(|run| run.state), verdict) {
            (Some(SharedState::Acquired), _) => Job::InWork,
            (Some(SharedState::Available), _) if run.is_none_or(|run| run.deliveries == 0) => Job::Waits,
            (Some(SharedState::Available), Some(SharedVerdict::Released)) => Job::Back(run?.deliveries),
            (Some(SharedState::Available), _) => Job::Late(run?.deliveries),
            (Some(SharedState::Acknowledged), _) | (None, Some(SharedVerdict::Accepted)) => Job::Done,
            (state, Some(SharedVerdict::Rejected)) if is_over(state) => Job::Rejected,
            (Some(SharedState::Archived), _) => Job::GivenUp,
            // A record below the start offset that was delivered but not accepted has reached the delivery limit.
            (None, _) if dealt.is_some() => Job::GivenUp,
            (None, _) => Job::Done,
        };
        let by = dealt.map(|dealt| dealt.pid).filter(|_| !matches!(job, Job::Waits | Job::GivenUp));
        Some((job, by))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::{DealtRow, SharedRun};

    #[test]
    fn who_had_what() {
        use SharedState::{Acquired, Archived, Available};
        use SharedVerdict::{Accepted, Rejected, Released};
        let run =
            |offset, state, deliveries| SharedRun { first: offset, last: offset, state, deliveries, member: None };
        let dealt = |offset, pid, verdict| DealtRow { offset, pid, verdict };
        let partition = SharedPartition {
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
        let found: Vec<_> = (0..=10).map(|offset| Job::of(&partition, offset)).collect();
        let expected = [
            Some((Job::Done, None)),
            Some((Job::Done, Some(7))),
            Some((Job::Rejected, Some(8))),
            Some((Job::GivenUp, None)),
            Some((Job::InWork, Some(7))),
            Some((Job::Back(2), Some(8))),
            Some((Job::Late(1), Some(8))),
            Some((Job::Rejected, Some(7))),
            Some((Job::GivenUp, None)),
            Some((Job::Waits, None)),
            None,
        ];
        assert_eq!(found, expected);
    }
}
