//! Periodic log maintenance (`LogManager`, `LogCleaner`): retention, compaction, checkpoints, producer expiry and delayed file
//! deletion.

mod cleaning;
mod retention;

use crate::{BrokerConfig, node::Broker, replica::TopicIdPartition};
use ottla_world::{Context, Time};
use std::collections::{BTreeMap, BTreeSet};

/// The schedule of the periodic log tasks.
#[derive(Clone, Debug)]
pub(crate) struct LogTasks {
    next_retention: Time,
    next_checkpoint: Time,
    next_expiry: Time,
    /// The time of the cleaner's next run, or `None` if the cleaner is disabled or there are no compacted logs.
    next_cleaning: Option<Time>,
    /// The value of `log.cleaner.backoff.ms` when the cleaner was scheduled.
    backoff_ms: u64,
    /// Logs that could not be cleaned, because of an error other than a disk error (`maintainUncleanablePartitions`).
    uncleanable: BTreeSet<TopicIdPartition>,
    /// Files to delete, by the time at which their `file.delete.delay.ms` ends.
    files_to_delete: BTreeMap<Time, Vec<String>>,
}

impl LogTasks {
    /// Schedules the tasks at startup. Retention and checkpoints first run after `log.initial.task.delay.ms`.
    pub(crate) fn new(now: Time, config: &BrokerConfig) -> LogTasks {
        let first = now.plus_millis(config.number("log.initial.task.delay.ms"));
        LogTasks {
            next_retention: first,
            next_checkpoint: first,
            next_expiry: now.plus_millis(config.number("producer.id.expiration.check.interval.ms")),
            next_cleaning: None,
            backoff_ms: 0,
            uncleanable: BTreeSet::new(),
            files_to_delete: BTreeMap::new(),
        }
    }

    /// The time at which the next task is due.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        let removal = self.files_to_delete.first_key_value().map(|(at, _)| *at);
        [Some(self.next_retention), Some(self.next_checkpoint), Some(self.next_expiry), self.next_cleaning, removal]
            .into_iter()
            .flatten()
            .min()
    }

    /// Schedules files for deletion after `delay_ms`.
    pub(crate) fn schedule_deletion(&mut self, now: Time, delay_ms: i64, files: Vec<String>) {
        if !files.is_empty() {
            let at = now.plus_millis(u64::try_from(delay_ms).unwrap_or(0));
            self.files_to_delete.entry(at).or_default().extend(files);
        }
    }
}

impl Broker {
    /// Runs the log tasks that are due.
    pub(crate) fn run_log_tasks(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        if self.log_tasks.next_retention <= now {
            let interval_ms = self.config.number("log.retention.check.interval.ms").max(1);
            self.log_tasks.next_retention = now.plus_millis(interval_ms);
            self.apply_retention(cx, |config| !config.cleanup_policy.compact);
        }
        if self.log_tasks.next_cleaning.is_some_and(|at| at <= now) {
            self.log_tasks.next_cleaning = Some(now.plus_millis(self.log_tasks.backoff_ms));
            self.clean_logs(cx);
            self.apply_retention(cx, |config| config.cleanup_policy.compact);
        }
        if self.log_tasks.next_checkpoint <= now {
            let interval_ms = self.config.number("log.flush.offset.checkpoint.interval.ms").max(1);
            self.log_tasks.next_checkpoint = now.plus_millis(interval_ms);
            self.replicas.checkpoint_logs(cx);
        }
        if self.log_tasks.next_expiry <= now {
            let interval_ms = self.config.number("producer.id.expiration.check.interval.ms").max(1);
            self.log_tasks.next_expiry = now.plus_millis(interval_ms);
            self.expire_producers(cx.wall_ms());
        }
        if !self.replicas.files_to_delete.is_empty() {
            let delay_ms = i64::try_from(self.config.number("log.segment.delete.delay.ms")).unwrap_or(i64::MAX);
            let files = std::mem::take(&mut self.replicas.files_to_delete);
            self.log_tasks.schedule_deletion(now, delay_ms, files);
        }
        while let Some(entry) = self.log_tasks.files_to_delete.first_entry().filter(|entry| *entry.key() <= now) {
            for path in entry.remove() {
                cx.disk().remove(&path);
            }
        }
    }

    /// Expires producers that have been inactive for `producer.id.expiration.ms`.
    fn expire_producers(&mut self, wall_ms: i64) {
        let expiration_ms = i64::try_from(self.dynamic_number("producer.id.expiration.ms")).unwrap_or(i64::MAX);
        for partition in self.replicas.partitions.values_mut() {
            partition.log.remove_expired_producers(wall_ms, expiration_ms);
        }
    }

    /// Flushes and closes all logs for a clean shutdown. Returns true on success.
    pub(crate) fn close_logs(&mut self, cx: &mut Context<'_>) -> bool {
        let mut failures = Vec::new();
        for partition in self.replicas.partitions.values_mut() {
            if let Err(error) = partition.log.close(cx.disk()) {
                failures.push((partition.log.name().to_owned(), error));
            }
        }
        let all_closed = failures.is_empty();
        for (name, error) in failures {
            self.replicas.note_error(cx, &name, &error);
        }
        // Flush the broker's other files too.
        all_closed && cx.disk().flush_all().is_ok()
    }

    /// A numeric setting's dynamic value, falling back to its static value.
    fn dynamic_number(&self, key: &str) -> u64 {
        let live = self.image.broker_config(self.config.node_id, key);
        live.and_then(|(value, _)| value.trim().parse().ok()).unwrap_or_else(|| self.config.number(key))
    }
}
