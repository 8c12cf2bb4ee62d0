//! Searches the event log backwards. It returns only existing lines and never synthesizes one.

use crate::{
    activity::link,
    protocol::{Change, EventKind, EventLine, Fault, FaultKind, PartitionChange},
};

/// The most recent event log lines, oldest first.
pub(super) struct EventLog<'a>(pub(super) Vec<&'a EventLine>);

impl<'a> EventLog<'a> {
    /// Looks up a line by id.
    pub(super) fn line(&self, id: u64) -> Option<&'a EventLine> {
        self.0.binary_search_by_key(&id, |line| line.id).ok().map(|at| self.0[at])
    }

    /// The most recent line up to `until_us` that matches `is_it`.
    pub(super) fn newest(&self, until_us: u64, is_it: impl Fn(&EventLine) -> bool) -> Option<&'a EventLine> {
        self.0.iter().rev().copied().find(|line| line.at_us <= until_us && is_it(line))
    }

    /// The most recent controller decision up to `until_us` with a change of this partition that matches `is_it`.
    pub(super) fn decided(
        &self,
        (topic, partition): &(String, i32),
        until_us: u64,
        is_it: impl Fn(&PartitionChange) -> bool,
    ) -> Option<&'a EventLine> {
        let fits = |change: &Change| matches!(change, Change::Partition(change) if &change.topic == topic && change.partition == *partition && is_it(change));
        self.newest(
            until_us,
            |line| matches!(&line.what, EventKind::Decided { changes, .. } if changes.iter().any(fits)),
        )
    }

    /// The event that made `node` unreachable from `by` at `from_us`, or else the first that did so by `to_us`: an
    /// exit, a pause or a link fault. Node id 0 is the laptop.
    pub(super) fn silence(&self, node: i32, by: i32, from_us: u64, to_us: u64) -> Option<&'a EventLine> {
        // The active causes: exit, pause, and a link fault in each direction.
        let mut holds: [Option<&EventLine>; 4] = [None; 4];
        let first = |holds: &[Option<&'a EventLine>; 4]| holds.iter().flatten().copied().min_by_key(|line| line.id);
        for line in self.0.iter().copied().take_while(|line| line.at_us <= to_us) {
            if line.at_us > from_us && first(&holds).is_some() {
                break;
            }
            match &line.what {
                EventKind::Ended { .. } if line.node == Some(node) => holds[0] = Some(line),
                EventKind::Started if line.node == Some(node) => (holds[0], holds[1]) = (None, None),
                EventKind::Fault(Fault { node: on, pid: None, what }) => match link(*what) {
                    Some((to, is_well)) => {
                        let way = [(*on, to) == (node, by), (*on, to) == (by, node)].iter().position(|is_it| *is_it);
                        if let Some(way) = way {
                            holds[2 + way] = (!is_well).then_some(line);
                        }
                    }
                    None if *on == node && *what == FaultKind::Paused => holds[1] = Some(line),
                    None if *on == node && *what == FaultKind::Resumed => holds[1] = None,
                    None => {}
                },
                _ => {}
            }
        }
        first(&holds)
    }
}
