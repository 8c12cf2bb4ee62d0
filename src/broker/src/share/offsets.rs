//! Handles DescribeShareGroupOffsets (`describeShareGroupOffsets`), which returns start offsets and lag.
//!
//! The lag is the number of records between the start offset and the high watermark whose delivery is not complete.

use super::{ShareKey, StateOp, StateResult, state::UNKNOWN, tasks::TaskPurpose};
use crate::{connections::RequestId, node::Broker, replica::TopicIdPartition};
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
use std::collections::{BTreeMap, BTreeSet};

/// The ListOffsets version sent to other brokers.
const LIST_OFFSETS_VERSION: i16 = 10;
/// The end of a partition (`ListOffsetsRequest.LATEST_TIMESTAMP`).
const LATEST: i64 = -1;
/// From this version on, the response includes the lag (KIP-1226).
const LAG_VERSION: i16 = 1;

/// A request in progress.
#[derive(Clone, Debug)]
pub(super) struct PendingDescribe {
    id: RequestId,
    version: i16,
    /// Each group's response entry, prefilled with unknown topics, and the partitions to describe.
    groups: Vec<(GroupRow, BTreeSet<TopicIdPartition>)>,
    answers: Vec<(ShareKey, StateResult)>,
    ends: BTreeMap<TopicIdPartition, Result<i64, ErrorCode>>,
    /// The number of outstanding ListOffsets requests.
    open: usize,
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
            let mut of_group = GroupRow::default().with_group_id(group.group_id.clone());
            let places: BTreeSet<TopicIdPartition> = match &group.topics {
                None => match self.groups.initialized_states(&group.group_id) {
                    Ok(all) => {
                        let known = all.into_iter().filter(|(topic, _)| self.image.topic_by_id(*topic).is_some());
                        known.flat_map(|(id, all)| all.into_iter().map(move |partition| (id, partition))).collect()
                    }
                    Err(refusal) => {
                        of_group.error_code = refusal.error.code();
                        of_group.error_message = Some(str_bytes(&refusal.text));
                        BTreeSet::new()
                    }
                },
                Some(topics) => topics
                    .iter()
                    .flat_map(|topic| match self.image.topic(&topic.topic_name) {
                        Some(known) => topic.partitions.iter().map(|partition| (known.id, *partition)).collect(),
                        None => {
                            let rows = topic.partitions.iter().map(|partition| row(*partition, UNKNOWN, -1, version));
                            let of_topic = TopicRow::default().with_topic_name(topic.topic_name.clone());
                            missing.push(of_topic.with_partitions(rows.collect()));
                            Vec::new()
                        }
                    })
                    .collect(),
            };
            ops.extend(places.iter().map(|place| (ShareKey::new(&group.group_id, *place), StateOp::Summary)));
            groups.push((of_group.with_topics(missing), places));
        }
        let described = PendingDescribe { id, version, groups, answers: Vec::new(), ends: BTreeMap::new(), open: 0 };
        self.start_state_task(cx, ops, TaskPurpose::Describe(described));
    }

    /// Handles the state summaries, and requests the end offsets needed to compute lag.
    pub(super) fn handle_summaries(
        &mut self,
        cx: &mut Context<'_>,
        mut described: PendingDescribe,
        answers: Vec<(ShareKey, StateResult)>,
    ) {
        let has_lag = |result: &StateResult| {
            result.as_ref().is_ok_and(|state| state.start_offset != UNKNOWN && state.complete != -1)
        };
        let places: BTreeSet<TopicIdPartition> =
            answers.iter().filter(|(_, result)| has_lag(result)).map(|(key, _)| key.place).collect();
        described.answers = answers;
        let mut by_leader: BTreeMap<i32, Vec<TopicIdPartition>> = BTreeMap::new();
        for place in places {
            if let Some(p) = self.replicas.partitions.get(&place).filter(|p| p.is_leader()) {
                described.ends.insert(place, Ok(p.log.high_watermark()));
                continue;
            }
            let leader = self.image.partition_by_id(place.0, place.1).map_or(-1, |state| state.leader);
            by_leader.entry(leader).or_default().push(place);
        }
        self.shares.last_described += 1;
        let number = self.shares.last_described;
        for (leader, places) in by_leader {
            if self.image.broker(leader).is_none() {
                let missing = places.into_iter().map(|place| (place, Err(ErrorCode::LeaderNotAvailable)));
                described.ends.extend(missing);
                continue;
            }
            let body = self.list_ends(&places);
            self.shares.ends.call(cx.now(), leader, (number, places), LIST_OFFSETS_VERSION, body);
            described.open += 1;
        }
        self.shares.described.insert(number, described);
        self.finish_described(cx, number);
    }

    fn list_ends(&self, places: &[TopicIdPartition]) -> RequestKind {
        let mut topics: BTreeMap<Uuid, Vec<ListOffsetsPartition>> = BTreeMap::new();
        for (topic, partition) in places {
            let epoch = self.image.partition_by_id(*topic, *partition).map_or(-1, |state| state.leader_epoch);
            let asked = ListOffsetsPartition::default()
                .with_partition_index(*partition)
                .with_current_leader_epoch(epoch)
                .with_timestamp(LATEST);
            topics.entry(*topic).or_default().push(asked);
        }
        let name = |id: Uuid| self.image.topic_by_id(id).map_or("", |topic| &topic.name);
        let topics = topics.into_iter().map(|(id, partitions)| {
            ListOffsetsTopic::default().with_name(topic_name(name(id))).with_partitions(partitions)
        });
        let request = ListOffsetsRequest::default().with_replica_id(BrokerId(-1)).with_topics(topics.collect());
        RequestKind::ListOffsets(request)
    }

    /// Handles an input if it is for a ListOffsets connection.
    pub(crate) fn handle_ends_answer(&mut self, cx: &mut Context<'_>, input: &Input) -> bool {
        self.shares.ends.handle(cx, input)
    }

    /// Sends queued ListOffsets requests and handles their responses.
    pub(super) fn poll_end_offsets(&mut self, cx: &mut Context<'_>) {
        self.shares.ends.poll(cx, &self.image, self.config.inter_broker_listener());
        while let Some(((number, places), answer)) = self.shares.ends.next_response() {
            let ends = match &answer {
                Some(ResponseKind::ListOffsets(response)) => self.read_ends(response),
                _ => BTreeMap::new(),
            };
            let Some(described) = self.shares.described.get_mut(&number) else { continue };
            described.open -= 1;
            let end = |place: TopicIdPartition| {
                (place, ends.get(&place).copied().unwrap_or(Err(ErrorCode::NetworkException)))
            };
            described.ends.extend(places.into_iter().map(end));
            self.finish_described(cx, number);
        }
    }

    fn read_ends(&self, response: &ListOffsetsResponse) -> BTreeMap<TopicIdPartition, Result<i64, ErrorCode>> {
        let mut ends = BTreeMap::new();
        for topic in &response.topics {
            let Some(id) = self.image.topic(&topic.name).map(|known| known.id) else { continue };
            for p in &topic.partitions {
                let end = match ErrorCode::from_code(p.error_code) {
                    ErrorCode::None => Ok(p.offset),
                    error => Err(error),
                };
                ends.insert((id, p.partition_index), end);
            }
        }
        ends
    }

    fn finish_described(&mut self, cx: &mut Context<'_>, number: u64) {
        if self.shares.described.get(&number).is_none_or(|described| described.open > 0) {
            return;
        }
        let Some(described) = self.shares.described.remove(&number) else { return };
        let PendingDescribe { id, version, groups, answers, ends, .. } = described;
        let mut rows = Vec::new();
        for (mut group, places) in groups {
            let mut topics: BTreeMap<Uuid, Vec<PartitionRow>> = BTreeMap::new();
            let is_in_group = |key: &ShareKey| key.group == *group.group_id.0 && places.contains(&key.place);
            let answers: BTreeMap<TopicIdPartition, &StateResult> =
                answers.iter().filter(|(key, _)| is_in_group(key)).map(|(key, result)| (key.place, result)).collect();
            for (place, result) in answers {
                topics.entry(place.0).or_default().push(described_partition(place, result, &ends, version));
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
    place: TopicIdPartition,
    result: &StateResult,
    ends: &BTreeMap<TopicIdPartition, Result<i64, ErrorCode>>,
    version: i16,
) -> PartitionRow {
    let Ok(state) = result else { return row(place.1, UNKNOWN, -1, version) };
    match ends.get(&place) {
        None => row(place.1, state.start_offset, -1, version).with_leader_epoch(state.leader_epoch),
        Some(Ok(end)) => {
            let lag = end - state.start_offset - i64::from(state.complete);
            row(place.1, state.start_offset, lag, version).with_leader_epoch(state.leader_epoch)
        }
        Some(Err(error)) => PartitionRow::default()
            .with_partition_index(place.1)
            .with_error_code(error.code())
            .with_error_message(Some(str_bytes(error.message()))),
    }
}
