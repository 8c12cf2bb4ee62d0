//! Lookups that the application waits for: committed offsets, watermarks and offsets by timestamp.

use super::{PartitionOffset, RdConsumer, RdError, Request, response_of};
use crate::TopicPartition;
use crate::consumer::Consumer;
use crate::network::Outcome;
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind,
    messages::ListOffsetsRequest,
    messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
    topic_name,
};
use ottla_world::{Context, Time};

/// The lookup that the application is waiting for.
#[derive(Clone, Debug)]
pub(super) struct Query {
    /// Whether it asks the coordinator for committed offsets, rather than the leaders for offsets by timestamp.
    is_for_committed: bool,
    rows: Vec<Row>,
    /// The metadata version at its start. Only later metadata can show that a partition does not exist.
    metadata_version: u64,
    error: Option<RdError>,
}

#[derive(Clone, Debug)]
struct Row {
    /// The requested partition and timestamp, replaced by the result when it arrives.
    value: PartitionOffset,
    /// The tag of its request in flight.
    tag: Option<u64>,
    is_done: bool,
}

impl RdConsumer {
    /// Starts looking up the group's committed offsets. The result comes from [`RdConsumer::take_query_result`].
    pub fn query_committed(&mut self, cx: &mut Context<'_>, partitions: &[TopicPartition]) {
        let rows = partitions.iter().map(|partition| PartitionOffset::new(partition, PartitionOffset::INVALID));
        self.start_query(cx, true, rows.collect());
    }

    /// Starts looking up the first offset at or after the timestamp in each `offset` field. The logical offsets `BEGINNING` and
    /// `END` ask for the ends of the log. The result comes from [`RdConsumer::take_query_result`].
    pub fn query_offsets(&mut self, cx: &mut Context<'_>, timestamps: Vec<PartitionOffset>) {
        self.start_query(cx, false, timestamps);
    }

    /// The result of the lookup, in the order of its partitions, once it has finished.
    pub fn take_query_result(&mut self) -> Option<Result<Vec<PartitionOffset>, RdError>> {
        let query = self.query.take_if(|query| query.error.is_some() || query.rows.iter().all(|row| row.is_done))?;
        Some(query.error.map_or_else(|| Ok(query.rows.into_iter().map(|row| row.value).collect()), Err))
    }

    /// Abandons the lookup.
    pub fn cancel_query(&mut self) {
        self.query = None;
    }

    fn start_query(&mut self, cx: &mut Context<'_>, is_for_committed: bool, values: Vec<PartitionOffset>) {
        let rows = values.into_iter().map(|value| Row { value, tag: None, is_done: false }).collect();
        let metadata_version = self.core.network.metadata.update_version;
        self.query = Some(Query { is_for_committed, rows, metadata_version, error: None });
        self.run(cx);
    }

    pub(super) fn advance_query(&mut self, cx: &mut Context<'_>) {
        let is_due = self.retry_at <= cx.now();
        let Some(mut query) = self.query.take_if(|query| is_due && query.error.is_none()) else { return };
        let unsent: Vec<&mut Row> = query.rows.iter_mut().filter(|row| !row.is_done && row.tag.is_none()).collect();
        if !query.is_for_committed {
            let metadata = &self.core.network.metadata;
            let is_fresh = metadata.update_version > query.metadata_version && !metadata.is_bootstrap;
            query.error = unsent.into_iter().find_map(|row| self.request_offset(cx, row, is_fresh).err());
        } else if !unsent.is_empty()
            && let Some(coordinator) = self.coordinator(cx)
        {
            let partitions: Vec<TopicPartition> = unsent.iter().map(|row| row.value.partition.clone()).collect();
            let body = self.core.offset_fetch_request(&partitions, self.core.config.read_committed);
            let tag = self.send(cx, &coordinator, RequestKind::OffsetFetch(body), (1, 9), Request::Query);
            unsent.into_iter().for_each(|row| row.tag = Some(tag));
        }
        self.query = Some(query);
    }

    fn request_offset(&mut self, cx: &mut Context<'_>, row: &mut Row, is_fresh: bool) -> Result<(), RdError> {
        let partition = &row.value.partition;
        let metadata = &mut self.core.network.metadata;
        let Some(leader) = metadata.leader(partition).map(|(node, _)| node.clone()) else {
            let is_unknown = match metadata.topics.get(&partition.topic) {
                Some(topic) => !topic.partitions.contains_key(&partition.partition),
                None => metadata.errors.get(&partition.topic).is_some_and(|e| *e != ErrorCode::LeaderNotAvailable),
            };
            if is_unknown && is_fresh {
                return Err(RdError::UnknownPartition);
            }
            metadata.add_topic(&partition.topic, Time::MAX);
            metadata.request_update();
            return Ok(());
        };
        let wanted = ListOffsetsPartition::default()
            .with_partition_index(partition.partition)
            .with_current_leader_epoch(-1)
            .with_timestamp(row.value.offset);
        let topic = ListOffsetsTopic::default().with_name(topic_name(&partition.topic)).with_partitions(vec![wanted]);
        let body = ListOffsetsRequest::default()
            .with_replica_id(BrokerId(-1))
            .with_isolation_level(i8::from(self.core.config.read_committed))
            .with_topics(vec![topic]);
        row.tag = Some(self.send(cx, &leader, RequestKind::ListOffsets(body), (2, 7), Request::Query));
        Ok(())
    }

    pub(super) fn handle_query(&mut self, cx: &mut Context<'_>, tag: u64, outcome: &Outcome) {
        let Some(mut query) = self.query.take_if(|query| query.rows.iter().any(|row| row.tag == Some(tag))) else {
            return;
        };
        let answers = match query.is_for_committed {
            true => self.read_committed_offsets(cx, outcome),
            false => self.read_listed_offsets(outcome),
        };
        query.error = query.error.or(answers.as_ref().err().copied());
        let answers = answers.unwrap_or_default();
        for row in query.rows.iter_mut().filter(|row| row.tag == Some(tag)) {
            row.tag = None;
            match answers.iter().find(|answer| answer.partition == row.value.partition) {
                Some(answer) => (row.value, row.is_done) = (answer.clone(), true),
                None => self.retry_later(cx.now()),
            }
        }
        self.query = Some(query);
    }

    /// The offsets of an OffsetFetch response, without the partitions that must be asked for again.
    pub(super) fn read_committed_offsets(
        &mut self,
        cx: &mut Context<'_>,
        outcome: &Outcome,
    ) -> Result<Vec<PartitionOffset>, RdError> {
        let Some(ResponseKind::OffsetFetch(response)) = response_of(outcome) else {
            self.core.mark_coordinator_unknown(cx, true);
            return Ok(Vec::new());
        };
        self.core.reset_coordinator_backoff();
        let Some(group) = response.groups.first() else { return Ok(Vec::new()) };
        match ErrorCode::from_code(group.error_code) {
            error if Consumer::is_lost_coordinator(error) => self.core.mark_coordinator_unknown(cx, false),
            ErrorCode::None | ErrorCode::CoordinatorLoadInProgress | ErrorCode::StaleMemberEpoch => {}
            error => return Err(RdError::Broker(error)),
        }
        let mut offsets = Vec::new();
        for topic in group.topics.iter().filter(|_| group.error_code == 0) {
            for answer in &topic.partitions {
                let error = ErrorCode::from_code(answer.error_code);
                if error == ErrorCode::UnstableOffsetCommit {
                    continue;
                }
                offsets.push(PartitionOffset {
                    partition: TopicPartition::new(topic.name.as_str(), answer.partition_index),
                    offset: if answer.committed_offset < 0 {
                        PartitionOffset::INVALID
                    } else {
                        answer.committed_offset
                    },
                    leader_epoch: Some(answer.committed_leader_epoch).filter(|epoch| *epoch >= 0),
                    metadata: answer.metadata.as_ref().filter(|text| !text.is_empty()).map(ToString::to_string),
                    error: Some(RdError::Broker(error)).filter(|_| !error.is_none()),
                });
            }
        }
        Ok(offsets)
    }

    /// The offset of a ListOffsets response, or nothing if it must be asked for again.
    fn read_listed_offsets(&mut self, outcome: &Outcome) -> Result<Vec<PartitionOffset>, RdError> {
        let answer = match response_of(outcome) {
            Some(ResponseKind::ListOffsets(response)) => {
                response.topics.first().and_then(|t| Some((t, t.partitions.first()?)))
            }
            _ => None,
        };
        match answer.map(|(topic, answer)| (topic, answer, ErrorCode::from_code(answer.error_code))) {
            Some((topic, answer, ErrorCode::None)) => {
                let partition = TopicPartition::new(topic.name.as_str(), answer.partition_index);
                let leader_epoch = Some(answer.leader_epoch).filter(|epoch| *epoch >= 0);
                Ok(vec![PartitionOffset { leader_epoch, ..PartitionOffset::new(&partition, answer.offset) }])
            }
            Some((.., error)) if !error.is_retriable() => Err(RdError::Broker(error)),
            _ => {
                self.core.network.metadata.request_update();
                Ok(Vec::new())
            }
        }
    }
}
