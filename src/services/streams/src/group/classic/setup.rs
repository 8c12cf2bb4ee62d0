//! The admin calls before an assignment: the leader describes the topics, creates the missing internal ones, and reads the end
//! offsets of the changelogs that existed.

use super::layout::{self, PartitionCounts, Tasks};
use crate::group::log::{ASSIGNOR, GroupLog, TOPIC_MANAGER, exception};
use crate::group::{GroupConfig, topics};
use crate::topology::Topology;
use ottla_client::{
    Admin, AdminRequest, AdminResponse, CallId, CreatedTopic, JavaError, ListedOffset, NewTopic, OffsetSpec, ResultMap,
    TopicDescription, TopicPartition,
};
use ottla_world::{Context, Time};
use std::collections::BTreeMap;

const RETRY_BACKOFF_MS: u64 = 100;

/// The progress of the admin calls that precede an assignment.
#[derive(Clone, Debug)]
pub(super) struct TopicSetup {
    state: State,
    started_at: Time,
    timeout_ms: u64,
    /// The topics that existed when they were last described.
    existing: PartitionCounts,
    tasks: Tasks,
}

#[derive(Clone, Copy, Debug)]
enum State {
    /// Waiting for the time at which to describe the topics.
    Backoff(Time),
    /// Describing or creating topics.
    Topics(CallId),
    EndOffsets(CallId),
}

/// The action after a response.
enum Next {
    Retry,
    Create(Vec<NewTopic>),
    ListOffsets,
}

impl TopicSetup {
    pub(super) fn new(now: Time, timeout_ms: u64) -> TopicSetup {
        TopicSetup {
            state: State::Backoff(now),
            started_at: now,
            timeout_ms,
            existing: BTreeMap::new(),
            tasks: Tasks::new(),
        }
    }

    pub(super) fn retry_at(&self) -> Option<Time> {
        if let State::Backoff(at) = self.state { Some(at) } else { None }
    }

    /// Handles the admin client's events. Returns the tasks once their topics exist.
    pub(super) fn poll(
        &mut self,
        cx: &mut Context<'_>,
        admin: &mut Admin,
        topology: &Topology,
        config: &GroupConfig,
        log: &mut GroupLog,
    ) -> Result<Option<Tasks>, JavaError> {
        if self.retry_at().is_some_and(|at| at <= cx.now()) {
            let internal = layout::internal_topics(topology).map(|topic| topic.name.as_str());
            let topics = layout::source_topics(topology).into_iter().chain(internal).map(str::to_owned).collect();
            self.state = State::Topics(admin.call(cx, AdminRequest::DescribeTopics { topics }));
        }
        while let State::Topics(call) | State::EndOffsets(call) = self.state
            && let Some(event) = admin.take_events().into_iter().find(|event| event.call == call)
        {
            let next = match (event.result, self.state) {
                (Ok(AdminResponse::Offsets(offsets)), _) => return Ok(Some(self.finish(&offsets))),
                (_, State::EndOffsets(_)) => return Ok(Some(self.finish(&BTreeMap::new()))),
                (Ok(AdminResponse::TopicDescriptions(topics)), _) => {
                    self.on_described(topics, topology, config, log)?
                }
                (Ok(AdminResponse::TopicsCreated(topics)), _) => on_created(topics, log)?,
                (Err(error), _) if !error.is_retriable() => return Err(error),
                _ => Next::Retry,
            };
            self.state = match next {
                Next::Retry => self.back_off(cx.now())?,
                Next::Create(topics) => {
                    State::Topics(admin.call(cx, AdminRequest::CreateTopics { topics, validate_only: false }))
                }
                Next::ListOffsets => {
                    let changelogs = self.tasks.values().flat_map(|task| &task.changelogs);
                    let existing = changelogs.filter(|partition| self.existing.contains_key(&partition.topic));
                    let partitions: BTreeMap<_, _> = existing.map(|p| (p.clone(), OffsetSpec::Latest)).collect();
                    if partitions.is_empty() {
                        return Ok(Some(self.finish(&BTreeMap::new())));
                    }
                    State::EndOffsets(admin.call(cx, AdminRequest::ListOffsets { partitions, read_committed: false }))
                }
            };
        }
        Ok(None)
    }

    fn back_off(&self, now: Time) -> Result<State, JavaError> {
        if now.millis_since(self.started_at) < self.timeout_ms {
            return Ok(State::Backoff(now.plus_millis(RETRY_BACKOFF_MS)));
        }
        Err(JavaError::timeout(format!(
            "Could not create topics within {} milliseconds. This can happen if the Kafka cluster is temporarily not available.",
            self.timeout_ms
        )))
    }

    fn on_described(
        &mut self,
        described: ResultMap<String, TopicDescription>,
        topology: &Topology,
        config: &GroupConfig,
        log: &mut GroupLog,
    ) -> Result<Next, JavaError> {
        self.existing.clear();
        for (name, result) in described {
            match result {
                Ok(topic) => {
                    self.existing.insert(name, i32::try_from(topic.partitions.len()).unwrap_or(i32::MAX));
                }
                Err(error) if error.is("UnknownTopicOrPartitionException") => {}
                Err(error) if error.is_retriable() => return Ok(Next::Retry),
                Err(error) => return Err(topic_failure("description", &name, error, log)),
            }
        }
        let counts = layout::partition_counts(topology, &self.existing, &log.prefix(ASSIGNOR))?;
        self.tasks = layout::tasks(topology, &counts);
        let mut missing = Vec::new();
        for topic in layout::internal_topics(topology) {
            let (name, expected) = (&topic.name, counts.get(&topic.name).copied().unwrap_or(0));
            match self.existing.get(name) {
                Some(actual) if *actual == expected => {}
                Some(actual) => {
                    let text = format!(
                        "Existing internal topic {name} has invalid partitions: expected: {expected}; actual: {actual}. Use \
                         'org.apache.kafka.tools.StreamsResetter' tool to clean up invalid topics before processing."
                    );
                    log.error(TOPIC_MANAGER, &text);
                    return Err(exception("StreamsException", text));
                }
                None => missing.push(NewTopic {
                    name: name.clone(),
                    partitions: Some(expected),
                    replication_factor: Some(config.replication_factor),
                    assignments: BTreeMap::new(),
                    configs: topics::configs(topic, config),
                }),
            }
        }
        Ok(if missing.is_empty() { Next::ListOffsets } else { Next::Create(missing) })
    }

    fn finish(&mut self, offsets: &ResultMap<TopicPartition, ListedOffset>) -> Tasks {
        let end_offset = |partition: &TopicPartition| match offsets.get(partition) {
            Some(Ok(listed)) => Some(listed.offset),
            _ => (!self.existing.contains_key(&partition.topic)).then_some(0),
        };
        for task in self.tasks.values_mut() {
            task.end_offset_sum = task.changelogs.iter().map(end_offset).sum();
        }
        std::mem::take(&mut self.tasks)
    }
}

fn on_created(created: ResultMap<String, CreatedTopic>, log: &mut GroupLog) -> Result<Next, JavaError> {
    let mut next = Next::ListOffsets;
    // Kafka creates the repartition topics first, so its exception names one of them.
    let (changelogs, others): (Vec<_>, Vec<_>) =
        created.into_iter().partition(|(name, _)| name.ends_with("-changelog"));
    for (name, result) in others.into_iter().chain(changelogs) {
        match result {
            Ok(_) => {}
            Err(error) if error.is("TopicExistsException") || error.is_retriable() => next = Next::Retry,
            Err(error) => return Err(topic_failure("creation", &name, error, log)),
        }
    }
    Ok(next)
}

fn topic_failure(operation: &str, topic: &str, cause: JavaError, log: &mut GroupLog) -> JavaError {
    log.error(
        TOPIC_MANAGER,
        &format!("Unexpected error during topic {operation} for {topic}.\nError message was: {cause}"),
    );
    exception("StreamsException", format!("Could not create topic {topic}.")).caused_by(cause)
}
