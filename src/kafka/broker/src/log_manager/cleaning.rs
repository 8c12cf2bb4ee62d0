//! The log cleaner (`LogCleaner`, `LogCleanerManager`). It compacts the dirtiest log first and saves its progress in
//! `cleaner-offset-checkpoint`. It is scheduled only if the broker has compacted logs.

use crate::{node::Broker, replica::TopicIdPartition};
use ottla_fact::{Fact, LogFact};
use ottla_log::{Cleaned, LogError};
use ottla_world::{Context, Time};

/// The size of an entry in Kafka's offset map: an MD5 hash and an offset (`SkimpyOffsetMap.bytesPerEntry`).
const BYTES_PER_KEY: u64 = 24;

impl Broker {
    /// Schedules the cleaner if there are compacted logs, and reschedules it if `log.cleaner.backoff.ms` changed.
    pub(crate) fn schedule_cleaner(&mut self, now: Time) {
        if self.replicas.compacted.is_empty() || !self.config.flag("log.cleaner.enable") {
            self.log_tasks.next_cleaning = None;
            return;
        }
        let backoff_ms = self.dynamic_number("log.cleaner.backoff.ms").max(1);
        if self.log_tasks.next_cleaning.is_none() || self.log_tasks.backoff_ms != backoff_ms {
            // Align to a multiple of the backoff, as if the cleaner thread had been polling all along.
            let past_ms = now.millis_since(Time::ZERO);
            let at = Time::ZERO.plus_millis((past_ms / backoff_ms + 1).saturating_mul(backoff_ms));
            self.log_tasks.next_cleaning = Some(at);
            self.log_tasks.backoff_ms = backoff_ms;
        }
    }

    pub(crate) fn cleaner_timer(&self) -> Option<(u64, Time)> {
        Some((self.log_tasks.backoff_ms, self.log_tasks.next_cleaning?))
    }

    /// Compacts the cleanable logs, with at most as many passes as there are logs.
    pub(super) fn clean_logs(&mut self, cx: &mut Context<'_>) {
        let wall_ms = cx.wall_ms();
        let max_keys = self.max_keys();
        let mut cleaned = false;
        for _ in 0..self.replicas.partitions.len() {
            let Some(topic_partition) = self.dirtiest_log(wall_ms) else { break };
            cleaned |= self.clean_log(cx, topic_partition, wall_ms, max_keys);
        }
        if cleaned {
            self.replicas.checkpoint_cleaned(cx);
        }
    }

    /// The cleanable log with the highest dirty ratio.
    fn dirtiest_log(&self, wall_ms: i64) -> Option<TopicIdPartition> {
        let is_cleanable = |topic_partition: &TopicIdPartition| !self.log_tasks.uncleanable.contains(topic_partition);
        let logs = self.replicas.partitions.iter().filter(|(topic_partition, _)| is_cleanable(topic_partition));
        let candidates = logs.filter_map(|(topic_partition, p)| Some((*topic_partition, p.log.cleanable(wall_ms)?)));
        candidates.max_by(|(_, one), (_, two)| one.compare(two)).map(|(topic_partition, _)| topic_partition)
    }

    fn clean_log(
        &mut self,
        cx: &mut Context<'_>,
        topic_partition: TopicIdPartition,
        wall_ms: i64,
        max_keys: u64,
    ) -> bool {
        let Some(partition) = self.replicas.partitions.get_mut(&topic_partition) else { return false };
        let name = format!("{}-{}", partition.topic, partition.index);
        let log = &mut partition.log;
        let Some(cleanable) = log.cleanable(wall_ms) else { return false };
        let result = log.clean(cx.disk(), &cleanable, wall_ms, max_keys);
        let (delay_ms, files) = (log.config().file_delete_delay_ms, log.take_files_to_delete());
        self.log_tasks.schedule_deletion(cx.now(), delay_ms, files);
        match result {
            Ok(cleaned) => {
                cx.note(Fact::Log(partition.name(), to_fact(&cleaned)));
                self.replicas.moved.insert(topic_partition);
                true
            }
            Err(error) => {
                if !matches!(error, LogError::Disk(_)) {
                    self.log_tasks.uncleanable.insert(topic_partition);
                }
                self.replicas.note_error(cx, &name, &error);
                false
            }
        }
    }

    /// The capacity of the cleaner's offset map after applying its load factor.
    fn max_keys(&self) -> u64 {
        let load_factor =
            self.broker_setting("log.cleaner.io.buffer.load.factor").and_then(|part| part.trim().parse().ok());
        let slots = self.dynamic_number("log.cleaner.dedupe.buffer.size") / BYTES_PER_KEY;
        (slots as f64 * load_factor.unwrap_or(1.0_f64)) as u64
    }
}

fn to_fact(cleaned: &Cleaned) -> LogFact {
    LogFact::Compacted {
        end_offset: cleaned.end_offset,
        records: [cleaned.records_before, cleaned.records_after],
        bytes: [cleaned.bytes_before, cleaned.bytes_after],
    }
}
