//! Searches the event log backwards. It returns only existing lines and never synthesizes one.

use crate::observers::activity::link_state;
use ottla_view::{Change, EventKind, EventLine, Fault, FaultKind, PartitionChange};

/// The most recent event log lines, oldest first.
pub(super) struct EventLog<'a>(pub(super) Vec<&'a EventLine>);

/// Whether an event is a controller decision with this change.
pub(super) fn has_change(kind: &EventKind, change: &Change) -> bool {
    matches!(kind, EventKind::MetadataChanged { changes, .. } if changes.contains(change))
}

impl<'a> EventLog<'a> {
    /// Looks up a line by id.
    pub(super) fn line(&self, id: u64) -> Option<&'a EventLine> {
        self.0.binary_search_by_key(&id, |line| line.id).ok().map(|index| self.0[index])
    }

    /// The most recent line up to `until_us` that matches `is_match`.
    pub(super) fn newest(&self, until_us: u64, is_match: impl Fn(&EventLine) -> bool) -> Option<&'a EventLine> {
        self.0.iter().rev().copied().find(|line| line.at_us <= until_us && is_match(line))
    }

    /// The most recent controller decision up to `until_us` with a change of this partition that matches `is_match`.
    pub(super) fn last_decision(
        &self,
        (topic, partition): &(String, i32),
        until_us: u64,
        is_match: impl Fn(&PartitionChange) -> bool,
    ) -> Option<&'a EventLine> {
        let is_wanted = |change: &Change| matches!(change, Change::Partition(change) if &change.topic == topic && change.partition == *partition && is_match(change));
        self.newest(
            until_us,
            |line| matches!(&line.what, EventKind::MetadataChanged { changes, .. } if changes.iter().any(is_wanted)),
        )
    }

    /// The fault that delayed the link between two nodes at a time, however little.
    pub(super) fn slow_link(&self, a: i32, b: i32, at_us: u64) -> Option<&'a EventLine> {
        let is_on_link = |line: &EventLine| match &line.what {
            EventKind::Fault(fault) => {
                link_state(fault.what).is_some_and(|(to, _)| [(a, b), (b, a)].contains(&(fault.node, to)))
            }
            _ => false,
        };
        let is_slow = |line: &&EventLine| {
            matches!(line.what, EventKind::Fault(Fault { what: FaultKind::LinkSlowed { ms: 1.., .. }, .. }))
        };
        self.newest(at_us, is_on_link).filter(is_slow)
    }

    /// The event that made `node` unreachable from `peer` at `from_us`, or else the first that did so by `to_us`: an
    /// exit, a pause or a link fault. Node id 0 is the laptop.
    pub(super) fn unreachable_cause(&self, node: i32, peer: i32, from_us: u64, to_us: u64) -> Option<&'a EventLine> {
        // The active causes: exit, pause, and a link fault in each direction.
        let mut active: [Option<&EventLine>; 4] = [None; 4];
        let first = |active: &[Option<&'a EventLine>; 4]| active.iter().flatten().copied().min_by_key(|line| line.id);
        for line in self.0.iter().copied().take_while(|line| line.at_us <= to_us) {
            if line.at_us > from_us && first(&active).is_some() {
                break;
            }
            match &line.what {
                EventKind::Exited { .. } if line.node == Some(node) => active[0] = Some(line),
                EventKind::Started if line.node == Some(node) => (active[0], active[1]) = (None, None),
                EventKind::Fault(Fault { node: faulty, pid: None, what: kind }) => match link_state(*kind) {
                    Some((to, is_healthy)) => {
                        let direction = [(*faulty, to) == (node, peer), (*faulty, to) == (peer, node)]
                            .iter()
                            .position(|is_match| *is_match);
                        if let Some(direction) = direction {
                            active[2 + direction] = (!is_healthy).then_some(line);
                        }
                    }
                    None if *faulty == node && *kind == FaultKind::Paused => active[1] = Some(line),
                    None if *faulty == node && *kind == FaultKind::Resumed => active[1] = None,
                    None => {}
                },
                _ => {}
            }
        }
        first(&active)
    }
}
