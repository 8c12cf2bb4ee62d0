//! Reports a consumer's positions and records to the lab.

use super::{Consumer, ConsumerRecord};
use crate::flow::{self, FlowFact, Handling, ReaderInfo, Reporting};
use ottla_world::Context;

impl Consumer {
    /// Lets the application call [`Consumer::report`] itself.
    #[must_use]
    pub fn with_reporting(self, reporting: Reporting) -> Consumer {
        Consumer { reporting, ..self }
    }

    /// Reports what the application did with records.
    pub fn report<'a>(
        &mut self,
        cx: &mut Context<'_>,
        handling: Handling,
        records: impl IntoIterator<Item = &'a ConsumerRecord>,
    ) {
        self.report_positions(cx);
        for (first, offsets) in flow::runs(records) {
            let (partition, epoch) = (crate::TopicPartition::new(&first.topic, first.partition), first.leader_epoch);
            let age_ms = cx.wall_ms().saturating_sub(first.timestamp_ms).try_into().unwrap_or(0);
            let (reader, source) = (self.reader_info(), first.source);
            cx.note(FlowFact::Read { reader, partition, offsets, epoch, source, age_ms, handling });
        }
    }

    pub(super) fn report_positions(&mut self, cx: &mut Context<'_>) {
        for (partition, offset, origin) in std::mem::take(&mut self.subscription.moves) {
            cx.note(FlowFact::Positioned { reader: self.reader_info(), partition, offset, origin });
        }
    }

    fn reader_info(&self) -> ReaderInfo {
        ReaderInfo {
            group: self.config.group_id.clone(),
            reads_committed: self.config.read_committed,
            reports_processing: self.reporting == Reporting::Processed,
        }
    }

    /// Whether it has fetched or returned records of an assigned partition from `offset` on.
    pub fn has_fetched(&self, partition: &crate::TopicPartition, offset: i64) -> bool {
        let is_buffered = self.buffered.iter().any(|fetched| fetched.partition == *partition);
        self.position(partition).is_some_and(|position| position > offset || is_buffered)
    }

    /// The highest leader epoch of a partition that it has seen. It ignores metadata with a lower one.
    pub fn last_seen_epoch(&self, partition: &crate::TopicPartition) -> Option<i32> {
        self.network.metadata.last_seen_epoch(partition)
    }

    /// Whether the application has paused a partition.
    pub fn has_paused(&self, partition: &crate::TopicPartition) -> bool {
        self.lasting_pauses.contains(partition)
            || self.subscription.partitions.get(partition).is_some_and(|state| state.is_paused)
    }
}
