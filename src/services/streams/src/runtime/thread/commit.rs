//! Commits all of a thread's tasks together, and purges the repartition records that they have consumed.
//!
//! Input offsets are committed only after every output and changelog record is acknowledged. No record is processed meanwhile.

use super::StreamThread;
use crate::runtime::{
    Env,
    errors::{ThreadError, streams_exception},
    interval::Interval,
    task::StreamTask,
};
use ottla_client::{AdminRequest, JavaError, OffsetAndMetadata, TopicPartition};
use std::{collections::BTreeMap, mem};

/// The reason for a commit.
#[derive(Clone, Copy)]
pub(super) enum Purpose {
    Interval,
    Revocation,
    Shutdown,
}

#[derive(Clone)]
enum Step {
    /// The producer is appending the records from the caches.
    Appending,
    Flushing,
    CommittingOffsets,
    OffsetsCommitted(Result<(), JavaError>),
    SendingOffsetsToTransaction,
    CommittingTransaction,
}

/// A commit in progress.
#[derive(Clone)]
pub(super) struct Commit {
    purpose: Purpose,
    step: Step,
    offsets: BTreeMap<TopicPartition, OffsetAndMetadata>,
}

impl StreamThread {
    pub(super) fn needs_commit(&self) -> bool {
        self.tasks.values().any(StreamTask::needs_commit)
    }

    pub(super) fn start_commit(&mut self, env: &mut Env, purpose: Purpose) -> Result<(), JavaError> {
        let mut offsets = BTreeMap::new();
        for task in self.tasks.values_mut().filter(|task| task.needs_commit()) {
            task.flush(env)?;
            self.producer.emit(env, task.id, mem::take(&mut task.outputs));
            offsets
                .extend(task.queues.iter().filter_map(|queue| Some((queue.partition.clone(), queue.committable()?))));
        }
        if offsets.is_empty() {
            self.end_commit(env, purpose);
        } else {
            self.commit = Some(Commit { purpose, step: Step::Appending, offsets });
        }
        Ok(())
    }

    /// Takes the commit's next step, or returns false to wait. The producer's earlier calls must have succeeded.
    pub(super) fn advance_commit(&mut self, env: &mut Env) -> Result<bool, ThreadError> {
        let Some(commit) = &mut self.commit else { return Ok(false) };
        match commit.step.clone() {
            Step::Appending => {
                self.producer.client.flush(env.tool.cx);
                commit.step = Step::Flushing;
            }
            Step::Flushing if self.producer.client.pending() > 0 => return Ok(false),
            Step::Flushing if env.config.is_exactly_once => {
                // The coordinator does not fence a commit that has no generation.
                let group = self.member.consumer().group_metadata().filter(|group| group.generation_id > 0);
                let text = "Producer got fenced trying to add offsets to a transaction";
                let group = group.ok_or_else(|| ThreadError::migrated(text, None))?;
                self.producer.begin(env);
                self.producer.client.send_offsets_to_transaction(env.tool.cx, commit.offsets.clone(), &group);
                commit.step = Step::SendingOffsetsToTransaction;
            }
            Step::Flushing => {
                self.member.consumer_mut().commit(env.tool.cx, Some(commit.offsets.clone()));
                commit.step = Step::CommittingOffsets;
            }
            Step::CommittingOffsets => return Ok(false),
            Step::SendingOffsetsToTransaction => {
                self.producer.client.commit_transaction(env.tool.cx);
                commit.step = Step::CommittingTransaction;
            }
            Step::CommittingTransaction | Step::OffsetsCommitted(Ok(())) => self.complete_commit(env),
            Step::OffsetsCommitted(Err(error)) => {
                let purpose = commit.purpose;
                self.check_commit_error(env, error)?;
                self.end_commit(env, purpose);
            }
        }
        Ok(true)
    }

    pub(super) fn on_offsets_committed(&mut self, result: Result<(), JavaError>) {
        if let Some(Commit { step: step @ Step::CommittingOffsets, .. }) = &mut self.commit {
            *step = Step::OffsetsCommitted(result);
        }
    }

    /// Returns `Ok` if a later commit may succeed where the consumer's has failed.
    fn check_commit_error(&mut self, env: &Env, error: JavaError) -> Result<(), ThreadError> {
        match error.simple_name() {
            "RebalanceInProgressException" => Ok(()),
            "CommitFailedException" => Err(ThreadError::migrated(
                "Consumer committing offsets failed, indicating the corresponding thread is no longer part of the group",
                Some(error),
            )),
            _ if error.is_retriable() => Ok(self.check_task_timeout(env, error)?),
            _ => Err(streams_exception("Error encountered committing offsets via consumer").caused_by(error).into()),
        }
    }

    fn complete_commit(&mut self, env: &mut Env) {
        let Some(Commit { purpose, offsets, .. }) = self.commit.take() else { return };
        self.producer.on_committed();
        self.stalled_since = None;
        self.tasks.values_mut().flat_map(|task| &mut task.queues).for_each(|queue| queue.needs_commit = false);
        for (partition, committed) in offsets {
            let mut topics = env.topology.subtopologies().iter().flat_map(|part| &part.repartition_source_topics);
            if topics.any(|topic| topic.name == partition.topic) {
                self.purgeable.insert(partition, committed.offset);
            }
        }
        self.end_commit(env, purpose);
    }

    fn end_commit(&mut self, env: &mut Env, purpose: Purpose) {
        self.commit = None;
        match purpose {
            Purpose::Interval => self.commit_interval = Interval::new(env.now(), env.config.commit_interval_ms),
            Purpose::Revocation => self.apply_assignment(env),
            Purpose::Shutdown => self.close_cleanly(env),
        }
    }

    /// Deletes committed repartition records. If the request fails, the purge after the next commit covers them.
    pub(super) fn purge_repartition_topics(&mut self, env: &mut Env) {
        if self.purge_interval.tick(env.now()) && !self.purgeable.is_empty() {
            env.admin.call(env.tool.cx, AdminRequest::DeleteRecords { before: mem::take(&mut self.purgeable) });
        }
    }
}
