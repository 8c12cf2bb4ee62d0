//! Pauses and resumes partitions. Data that was fetched for a paused partition is set aside until the partition is resumed.

use super::Consumer;
use crate::TopicPartition;

impl Consumer {
    /// Stops fetching and returning the records of these partitions. Partitions that are not assigned are ignored.
    pub fn pause(&mut self, partitions: &[TopicPartition]) {
        for partition in partitions {
            if let Some(state) = self.subscription.partitions.get_mut(partition) {
                state.is_paused = true;
            }
        }
        self.set_aside_paused_fetches();
    }

    /// Undoes [`Consumer::pause`].
    pub fn resume(&mut self, partitions: &[TopicPartition]) {
        for partition in partitions {
            if let Some(state) = self.subscription.partitions.get_mut(partition) {
                state.is_paused = false;
                self.buffered.extend(state.paused_fetch.take().map(|fetched| *fetched));
            }
        }
    }

    /// Takes the data of paused partitions out of the buffer, where it would block the fetches of other partitions.
    pub(super) fn set_aside_paused_fetches(&mut self) {
        for _ in 0..self.buffered.len() {
            let Some(fetched) = self.buffered.pop_front() else { return };
            match self.subscription.partitions.get_mut(&fetched.partition) {
                Some(state) if state.is_paused => state.paused_fetch = Some(Box::new(fetched)),
                _ => self.buffered.push_back(fetched),
            }
        }
    }
}
