//! The event queue, ordered by time and then by insertion order.
//!
//! The heap holds only small keys. The events are stored in a slab, so heap operations do not move them.

use super::event::Event;
use crate::Time;
use std::{cmp::Reverse, collections::BinaryHeap};

/// A priority queue of events.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    sequence: u64,
    heap: BinaryHeap<Reverse<(Time, u64, u32)>>,
    events: Vec<Option<Event>>,
    free: Vec<u32>,
}

impl Queue {
    /// The time of the earliest event, if any.
    pub(super) fn next_at(&self) -> Option<Time> {
        self.heap.peek().map(|Reverse((at, ..))| *at)
    }

    /// Schedules an event after all others that are due at the same time.
    pub(super) fn push(&mut self, at: Time, event: Event) {
        self.sequence += 1;
        let slot = match self.free.pop() {
            Some(slot) => {
                self.events[slot as usize] = Some(event);
                slot
            }
            None => {
                self.events.push(Some(event));
                u32::try_from(self.events.len() - 1).expect("the slab index fits in a u32")
            }
        };
        self.heap.push(Reverse((at, self.sequence, slot)));
    }

    /// The total number of events ever scheduled.
    pub(super) fn count(&self) -> u64 {
        self.sequence
    }

    /// Takes the first event with its time and sequence number, if it is due by `limit`.
    pub(super) fn pop_until(&mut self, limit: Time) -> Option<(Time, u64, Event)> {
        if self.next_at()? > limit {
            return None;
        }
        let Reverse((at, sequence, slot)) = self.heap.pop()?;
        let event = self.events[slot as usize].take().expect("every heap key has an event");
        self.free.push(slot);
        Some((at, sequence, event))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::HostId;

    #[test]
    fn events_pop_by_time_then_insertion_order() {
        let mut queue = Queue::default();
        let at = Time::from_micros;
        for (time, host) in [(5, 0), (3, 1), (5, 2), (3, 3), (9, 4)] {
            queue.push(at(time), Event::WriteBack { host: HostId(host) });
        }
        let mut order = Vec::new();
        while let Some((_, _, Event::WriteBack { host })) = queue.pop_until(at(5)) {
            order.push(host.0);
        }
        assert_eq!(order, [1, 3, 0, 2]);
        assert_eq!(queue.next_at(), Some(at(9)));
    }
}
