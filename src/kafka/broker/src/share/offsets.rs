//! Handles DescribeShareGroupOffsets (`describeShareGroupOffsets`), which returns start offsets and lag.
//!
//! The lag is the number of records between the start offset and the high watermark whose delivery is not complete.

use super::{ShareKey, StateOp, StateResult, state::UNKNOWN, tasks::TaskPurpose};
use crate::{connections::RequestId, node::Broker, replica::TopicIdPartition};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind, Uuid,
    later::LAG,
    messages::{
        DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse, ListOffsetsRequest, ListOffsetsResponse,
        describe_share_group_offsets_response::{
            DescribeShareGroupOffsetsResponseGroup as GroupRow,
            DescribeShareGroupOffsetsResponsePartition as PartitionRow,
            DescribeShareGroupOffsetsResponseTopic as TopicRow,
        },
        list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic},
    },
    str_bytes, topic_name,
};
use ottla_world::{Context, Input};

/// The ListOffsets version sent to other brokers.
const LIST_OFFSETS_VERSION: i16 = 10;
/// The special timestamp that requests a partition's end offset (`ListOffsetsRequest.LATEST_TIMESTAMP`).
const LATEST: i64 = -1;
/// From this version on, the response includes the lag (KIP-1226).
const LAG_VERSION: i16 = 1;

/// A request in progress.
#[derive(Clone, Debug)]
pub(super) struct PendingDescribe {
    id: RequestId,
    version: i16,
    /// Each group's response entry, prefilled with unknown topics, and the partitions to describe.
    groups: Vec<(GroupRow, OrderedSet<TopicIdPartition>)>,
    summaries: Vec<(ShareKey, StateResult)>,
    end_offsets: OrderedMap<TopicIdPartition, Result<i64, ErrorCode>>,
    /// The number of outstanding ListOffsets requests.
    pending_calls: usize,
}

/// The ID of the pending describe, and the partitions whose end offsets it needs.
pub(super) type EndOffsetsCall = (u64, Vec<TopicIdPartition>);

fn row(partition: i32, start_offset: i64, lag: i64, version: i16) -> PartitionRow {
    let mut row = PartitionRow::default().with_partition_index(partition).with_start_offset(start_offset);
    if version >= LAG_VERSION {
        LAG.set(&mut row.unknown_tagged_fields, lag);
    }
    row
}

impl Broker {
    pub(crate) fn describe_share_offsets(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        r: &DescribeShareGroupOffsetsRequest,
    ) {
        let (mut groups, mut ops) = (Vec::new(), Vec::new());
        for group in &r.groups {
            let mut missing = Vec::new();
            let mut group_row = GroupRow::default().with_group_id(group.group_id.clone());
            let topic_partitions: OrderedSet<TopicIdPartition> = match &group.topics {
                None => match self.groups.initialized_states(&group.group_id) {
                    Ok(entries) => {
                        let known = entries.into_iter().filter(|(topic, _)| self.image.topic_by_id(*topic).is_some());
                        known
                            .flat_map(|(id, entries)| entries.into_iter().map(move |partition| (id, partition)))
                            .collect()
                    }
                    Err(err) => {
                        group_row.error_code = err.error.code();
                        group_row.error_message = Some(str_bytes(&err.text));
                        OrderedSet::new()
                    }
                },
                Some(topics) => topics
                    .iter()
                    .flat_map(|topic| match self.image.topic(&topic.topic_name) {
                        Some(known) => topic.partitions.iter().map(|partition| (known.id, *partition)).collect(),
                        None => {
                            let rows = topic.partitions.iter().map(|partition| row(*partition, UNKNOWN, -1, version));
                            let topic_row = TopicRow::default().with_topic_name(topic.topic_name.clone());
                            missing.push(topic_row.with_partitions(rows.collect()));
                            Vec::new()
                        }
                    })
                    .collect(),
            };
            ops.extend(
                topic_partitions
                    .iter()
                    .map(|topic_partition| (ShareKey::new(&group.group_id, *topic_partition), StateOp::Summary)),
            );
            groups.push((group_row.with_topics(missing), topic_partitions));
        }
        let pending_describe = PendingDescribe {
            id,
            version,
            groups,
            summaries: Vec::new(),
            end_offsets: OrderedMap::new(),
            pending_calls: 0,
        };
        self.start_state_task(cx, ops, TaskPurpose::Describe(pending_describe));
    }

    /// Handles the state summaries, and requests the end offsets needed to compute lag.
    pub(super) fn handle_summaries(
        &mut self,
        cx: &mut Context<'_>,
        mut pending_describe: PendingDescribe,
        summaries: Vec<(ShareKey, StateResult)>,
    ) {
        let has_lag = |result: &StateResult| {
            result.as_ref().is_ok_and(|state| state.start_offset != UNKNOWN && state.complete != -1)
        };
        let topic_partitions: OrderedSet<TopicIdPartition> =
            summaries.iter().filter(|(_, result)| has_lag(result)).map(|(key, _)| key.topic_partition).collect();
        pending_describe.summaries = summaries;
        let mut by_leader: OrderedMap<i32, Vec<TopicIdPartition>> = OrderedMap::new();
        for topic_partition in topic_partitions {
            if let Some(p) = self.replicas.partitions.get(&topic_partition).filter(|p| p.is_leader()) {
                pending_describe.end_offsets.insert(topic_partition, Ok(p.log.high_watermark()));
                continue;
            }
            let leader =
                self.image.partition_by_id(topic_partition.0, topic_partition.1).map_or(-1, |state| state.leader);
            by_leader.entry(leader).or_default().push(topic_partition);
        }
        self.shares.last_describe_id += 1;
        let describe_id = self.shares.last_describe_id;
        for (leader, topic_partitions) in by_leader {
            if self.image.broker(leader).is_none() {
                let missing = topic_partitions
                    .into_iter()
                    .map(|topic_partition| (topic_partition, Err(ErrorCode::LeaderNotAvailable)));
                pending_describe.end_offsets.extend(missing);
                continue;
            }
            let body = self.end_offsets_request(&topic_partitions);
            self.shares.end_offsets.call(cx.now(), leader, (describe_id, topic_partitions), LIST_OFFSETS_VERSION, body);
            pending_describe.pending_calls += 1;
        }
        self.shares.pending_describe.insert(describe_id, pending_describe);
        self.maybe_complete_describe(cx, describe_id);
    }

    fn end_offsets_request(&self, topic_partitions: &[TopicIdPartition]) -> RequestKind {
        let mut topics: OrderedMap<Uuid, Vec<ListOffsetsPartition>> = OrderedMap::new();
        for (topic, partition) in topic_partitions {
            let epoch = self.image.partition_by_id(*topic, *partition).map_or(-1, |state| state.leader_epoch);
            let requested = ListOffsetsPartition::default()
                .with_partition_index(*partition)
                .with_current_leader_epoch(epoch)
                .with_timestamp(LATEST);
            topics.entry(*topic).or_default().push(requested);
        }
        let name = |id: Uuid| self.image.topic_by_id(id).map_or("", |topic| &topic.name);
        let topics = topics.into_iter().map(|(id, partitions)| {
            ListOffsetsTopic::default().with_name(topic_name(name(id))).with_partitions(partitions)
        });
        let request = ListOffsetsRequest::default().with_replica_id(BrokerId(-1)).with_topics(topics.collect());
        RequestKind::ListOffsets(request)
    }

    /// Handles an input if it is for a ListOffsets connection.
    pub(crate) fn handle_end_offsets_input(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.shares.end_offsets.handle(cx, input)
    }

    /// Sends queued ListOffsets requests and handles their responses.
    pub(super) fn poll_end_offsets(&mut self, cx: &mut Context<'_>) {
        self.shares.end_offsets.poll(cx, &self.image, self.config.inter_broker_listener());
        while let Some(((describe_id, topic_partitions), result)) = self.shares.end_offsets.next_response() {
            let end_offsets = match &result {
                Some(ResponseKind::ListOffsets(response)) => self.parse_end_offsets(response),
                _ => OrderedMap::new(),
            };
            let Some(pending_describe) = self.shares.pending_describe.get_mut(&describe_id) else { continue };
            pending_describe.pending_calls -= 1;
            let end = |topic_partition: TopicIdPartition| {
                (
                    topic_partition,
                    end_offsets.get(&topic_partition).copied().unwrap_or(Err(ErrorCode::NetworkException)),
                )
            };
            pending_describe.end_offsets.extend(topic_partitions.into_iter().map(end));
            self.maybe_complete_describe(cx, describe_id);
        }
    }

    fn parse_end_offsets(
        &self,
        response: &ListOffsetsResponse,
    ) -> OrderedMap<TopicIdPartition, Result<i64, ErrorCode>> {
        let mut end_offsets = OrderedMap::new();
        for topic in &response.topics {
            let Some(id) = self.image.topic(&topic.name).map(|known| known.id) else { continue };
            for p in &topic.partitions {
                let end = match ErrorCode::from_code(p.error_code) {
                    ErrorCode::None => Ok(p.offset),
                    error => Err(error),
                };
                end_offsets.insert((id, p.partition_index), end);
            }
        }
        end_offsets
    }

    fn maybe_complete_describe(&mut self, cx: &mut Context<'_>, describe_id: u64) {
        if self
            .shares
            .pending_describe
            .get(&describe_id)
            .is_none_or(|pending_describe| pending_describe.pending_calls > 0)
        {
            return;
        }
        let Some(pending_describe) = self.shares.pending_describe.remove(&describe_id) else { return };
        let PendingDescribe { id, version, groups, summaries, end_offsets, .. } = pending_describe;
        let mut rows = Vec::new();
        for (mut group, topic_partitions) in groups {
            let mut topics: OrderedMap<Uuid, Vec<PartitionRow>> = OrderedMap::new();
            let is_in_group =
                |key: &ShareKey| key.group == *group.group_id.0 && topic_partitions.contains(&key.topic_partition);
            let summaries: OrderedMap<TopicIdPartition, &StateResult> = summaries
                .iter()
                .filter(|(key, _)| is_in_group(key))
                .map(|(key, result)| (key.topic_partition, result))
                .collect();
            for (topic_partition, result) in summaries {
                topics.entry(topic_partition.0).or_default().push(described_partition(
                    topic_partition,
                    result,
                    &end_offsets,
                    version,
                ));
            }
            let name = |id: Uuid| self.image.topic_by_id(id).map_or("", |topic| &topic.name);
            let topics = topics.into_iter().map(|(id, partitions)| {
                TopicRow::default().with_topic_id(id).with_topic_name(topic_name(name(id))).with_partitions(partitions)
            });
            group.topics = topics.chain(group.topics).collect();
            rows.push(group);
        }
        let response = DescribeShareGroupOffsetsResponse::default().with_groups(rows);
        self.respond(cx, id, ResponseKind::DescribeShareGroupOffsets(response));
    }
}

/// A share partition's response entry. If its state could not be read, its start offset is reported as unknown.
fn described_partition(
    topic_partition: TopicIdPartition,
    result: &StateResult,
    end_offsets: &OrderedMap<TopicIdPartition, Result<i64, ErrorCode>>,
    version: i16,
) -> PartitionRow {
    let Ok(state) = result else { return row(topic_partition.1, UNKNOWN, -1, version) };
    match end_offsets.get(&topic_partition) {
        None => row(topic_partition.1, state.start_offset, -1, version).with_leader_epoch(state.leader_epoch),
        Some(Ok(end)) => {
            let lag = end - state.start_offset - i64::from(state.complete);
            row(topic_partition.1, state.start_offset, lag, version).with_leader_epoch(state.leader_epoch)
        }
        Some(Err(error)) => PartitionRow::default()
            .with_partition_index(topic_partition.1)
            .with_error_code(error.code())
            .with_error_message(Some(str_bytes(error.message()))),
    }
}
