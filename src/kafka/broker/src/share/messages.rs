//! Builds and parses the inter-broker requests and responses for share partition state (`InitializeShareGroupState` …
//! `ReadShareGroupStateSummary`).

use super::state::{DeliveryState, RequestError, ShareState, StateBatch, StateOp};
use crate::replica::TopicIdPartition;
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid,
    later::DELIVERY_COMPLETE_COUNT,
    messages::{
        DeleteShareGroupStateRequest, DeleteShareGroupStateResponse, InitializeShareGroupStateRequest,
        InitializeShareGroupStateResponse, ReadShareGroupStateRequest, ReadShareGroupStateResponse,
        ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse, WriteShareGroupStateRequest,
        WriteShareGroupStateResponse, delete_share_group_state_request as delete,
        delete_share_group_state_response as deleted, initialize_share_group_state_request as initialize,
        initialize_share_group_state_response as initialized, read_share_group_state_request as read,
        read_share_group_state_response as read_result, read_share_group_state_summary_request as summary,
        read_share_group_state_summary_response as summary_result, write_share_group_state_request as write,
        write_share_group_state_response as written,
    },
    str_bytes,
};

/// The result for one share partition.
pub(crate) type StateResult = Result<ShareState, RequestError>;

/// Operations on the share partitions of one group.
pub(crate) type StateOps = Vec<(TopicIdPartition, StateOp)>;

/// The share state APIs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StateApi {
    Initialize,
    Read,
    Write,
    Delete,
    Summary,
}

impl StateOp {
    pub(crate) fn api(&self) -> StateApi {
        match self {
            StateOp::Initialize { .. } => StateApi::Initialize,
            StateOp::Read { .. } => StateApi::Read,
            StateOp::Write(_) => StateApi::Write,
            StateOp::Delete => StateApi::Delete,
            StateOp::Summary => StateApi::Summary,
        }
    }
}

impl StateApi {
    /// The API version that Kafka 4.3 brokers send.
    pub(crate) fn version(self) -> i16 {
        i16::from(matches!(self, StateApi::Write | StateApi::Summary))
    }
}

/// Groups per-partition values into a message's topic entries.
fn by_topic<T, P, M>(
    rows: impl IntoIterator<Item = (TopicIdPartition, T)>,
    partition: impl Fn(i32, T) -> P,
    topic: impl Fn(Uuid, Vec<P>) -> M,
) -> Vec<M> {
    let mut topics: OrderedMap<Uuid, Vec<P>> = OrderedMap::new();
    for ((id, index), row) in rows {
        topics.entry(id).or_default().push(partition(index, row));
    }
    topics.into_iter().map(|(id, rows)| topic(id, rows)).collect()
}

/// Builds a state request for a group's share partitions. All of `ops` must belong to `api`.
pub(crate) fn request(api: StateApi, group: &str, ops: StateOps) -> RequestKind {
    let group = str_bytes(group);
    match api {
        StateApi::Initialize => {
            let row = |index, op| {
                let row = initialize::PartitionData::default().with_partition(index);
                let StateOp::Initialize { state_epoch, start_offset } = op else { return row };
                row.with_state_epoch(state_epoch).with_start_offset(start_offset)
            };
            let topic = |id, rows| initialize::InitializeStateData::default().with_topic_id(id).with_partitions(rows);
            let topics = by_topic(ops, row, topic);
            InitializeShareGroupStateRequest::default().with_group_id(group).with_topics(topics).into()
        }
        StateApi::Read => {
            let row = |index, op| {
                let leader_epoch = if let StateOp::Read { leader_epoch } = op { leader_epoch } else { -1 };
                read::PartitionData::default().with_partition(index).with_leader_epoch(leader_epoch)
            };
            let topic = |id, rows| read::ReadStateData::default().with_topic_id(id).with_partitions(rows);
            ReadShareGroupStateRequest::default().with_group_id(group).with_topics(by_topic(ops, row, topic)).into()
        }
        StateApi::Write => {
            let row = |index, op| match op {
                StateOp::Write(state) => write_row(index, &state),
                _ => write::PartitionData::default().with_partition(index),
            };
            let topic = |id, rows| write::WriteStateData::default().with_topic_id(id).with_partitions(rows);
            WriteShareGroupStateRequest::default().with_group_id(group).with_topics(by_topic(ops, row, topic)).into()
        }
        StateApi::Delete => {
            let row = |index, _| delete::PartitionData::default().with_partition(index);
            let topic = |id, rows| delete::DeleteStateData::default().with_topic_id(id).with_partitions(rows);
            DeleteShareGroupStateRequest::default().with_group_id(group).with_topics(by_topic(ops, row, topic)).into()
        }
        StateApi::Summary => {
            let row = |index, _| summary::PartitionData::default().with_partition(index);
            let topic = |id, rows| summary::ReadStateSummaryData::default().with_topic_id(id).with_partitions(rows);
            let topics = by_topic(ops, row, topic);
            ReadShareGroupStateSummaryRequest::default().with_group_id(group).with_topics(topics).into()
        }
    }
}

fn write_row(index: i32, state: &ShareState) -> write::PartitionData {
    let batch = |batch: &StateBatch| {
        let row = write::StateBatch::default().with_first_offset(batch.first).with_last_offset(batch.last);
        row.with_delivery_state(batch.delivery_state as i8).with_delivery_count(batch.deliveries)
    };
    let mut row = write::PartitionData::default()
        .with_partition(index)
        .with_state_epoch(state.state_epoch)
        .with_leader_epoch(state.leader_epoch)
        .with_start_offset(state.start_offset)
        .with_state_batches(state.batches.iter().map(batch).collect());
    DELIVERY_COMPLETE_COUNT.set(&mut row.unknown_tagged_fields, i64::from(state.complete));
    row
}

/// Parses a state request into its API, group and operations. Returns `None` for other requests or an invalid delivery state.
pub(crate) fn read_request(body: &RequestKind) -> Option<(StateApi, String, StateOps)> {
    let mut ops = Vec::new();
    let (api, group) = match body {
        RequestKind::InitializeShareGroupState(r) => {
            for topic in &r.topics {
                let op = |p: &initialize::PartitionData| StateOp::Initialize {
                    state_epoch: p.state_epoch,
                    start_offset: p.start_offset,
                };
                ops.extend(topic.partitions.iter().map(|p| ((topic.topic_id, p.partition), op(p))));
            }
            (StateApi::Initialize, &r.group_id)
        }
        RequestKind::ReadShareGroupState(r) => {
            for topic in &r.topics {
                let op = |p: &read::PartitionData| StateOp::Read { leader_epoch: p.leader_epoch };
                ops.extend(topic.partitions.iter().map(|p| ((topic.topic_id, p.partition), op(p))));
            }
            (StateApi::Read, &r.group_id)
        }
        RequestKind::WriteShareGroupState(r) => {
            for topic in &r.topics {
                for p in &topic.partitions {
                    ops.push(((topic.topic_id, p.partition), StateOp::Write(read_write_row(p)?)));
                }
            }
            (StateApi::Write, &r.group_id)
        }
        RequestKind::DeleteShareGroupState(r) => {
            for topic in &r.topics {
                ops.extend(topic.partitions.iter().map(|p| ((topic.topic_id, p.partition), StateOp::Delete)));
            }
            (StateApi::Delete, &r.group_id)
        }
        RequestKind::ReadShareGroupStateSummary(r) => {
            for topic in &r.topics {
                ops.extend(topic.partitions.iter().map(|p| ((topic.topic_id, p.partition), StateOp::Summary)));
            }
            (StateApi::Summary, &r.group_id)
        }
        _ => return None,
    };
    Some((api, group.to_string(), ops))
}

fn read_write_row(row: &write::PartitionData) -> Option<ShareState> {
    let batch = |batch: &write::StateBatch| {
        let delivery_state = DeliveryState::from_id(batch.delivery_state)?;
        let deliveries = batch.delivery_count;
        Some(StateBatch { first: batch.first_offset, last: batch.last_offset, delivery_state, deliveries })
    };
    Some(ShareState {
        state_epoch: row.state_epoch,
        leader_epoch: row.leader_epoch,
        start_offset: row.start_offset,
        complete: DELIVERY_COMPLETE_COUNT.get(&row.unknown_tagged_fields) as i32,
        batches: row.state_batches.iter().map(batch).collect::<Option<_>>()?,
    })
}

/// The error code and message of a result.
fn error_fields(result: &StateResult) -> (i16, Option<ottla_wire::StrBytes>) {
    let err = result.as_ref().err();
    (err.map_or(0, |err| err.error.code()), err.map(|err| str_bytes(&err.text)))
}

/// Builds the response to a state request.
pub(crate) fn response(api: StateApi, rows: Vec<(TopicIdPartition, StateResult)>) -> ResponseKind {
    match api {
        StateApi::Initialize => {
            let row = |index, result| {
                let (code, message) = error_fields(&result);
                let row = initialized::PartitionResult::default().with_partition(index);
                row.with_error_code(code).with_error_message(message)
            };
            let topic =
                |id, rows| initialized::InitializeStateResult::default().with_topic_id(id).with_partitions(rows);
            InitializeShareGroupStateResponse::default().with_results(by_topic(rows, row, topic)).into()
        }
        StateApi::Read => {
            let topic = |id, rows| read_result::ReadStateResult::default().with_topic_id(id).with_partitions(rows);
            ReadShareGroupStateResponse::default().with_results(by_topic(rows, state_row, topic)).into()
        }
        StateApi::Write => {
            let row = |index, result| {
                let (code, message) = error_fields(&result);
                let row = written::PartitionResult::default().with_partition(index);
                row.with_error_code(code).with_error_message(message)
            };
            let topic = |id, rows| written::WriteStateResult::default().with_topic_id(id).with_partitions(rows);
            WriteShareGroupStateResponse::default().with_results(by_topic(rows, row, topic)).into()
        }
        StateApi::Delete => {
            let row = |index, result| {
                let (code, message) = error_fields(&result);
                let row = deleted::PartitionResult::default().with_partition(index);
                row.with_error_code(code).with_error_message(message)
            };
            let topic = |id, rows| deleted::DeleteStateResult::default().with_topic_id(id).with_partitions(rows);
            DeleteShareGroupStateResponse::default().with_results(by_topic(rows, row, topic)).into()
        }
        StateApi::Summary => {
            let topic =
                |id, rows| summary_result::ReadStateSummaryResult::default().with_topic_id(id).with_partitions(rows);
            ReadShareGroupStateSummaryResponse::default().with_results(by_topic(rows, summary_row, topic)).into()
        }
    }
}

fn state_row(index: i32, result: StateResult) -> read_result::PartitionResult {
    let (code, message) = error_fields(&result);
    let batch = |batch: &StateBatch| {
        let row = read_result::StateBatch::default().with_first_offset(batch.first).with_last_offset(batch.last);
        row.with_delivery_state(batch.delivery_state as i8).with_delivery_count(batch.deliveries)
    };
    let state = result.unwrap_or_default();
    read_result::PartitionResult::default()
        .with_partition(index)
        .with_error_code(code)
        .with_error_message(message)
        .with_state_epoch(state.state_epoch)
        .with_start_offset(state.start_offset)
        .with_state_batches(state.batches.iter().map(batch).collect())
}

fn summary_row(index: i32, result: StateResult) -> summary_result::PartitionResult {
    let (code, message) = error_fields(&result);
    let state = result.unwrap_or_default();
    let mut row = summary_result::PartitionResult::default()
        .with_partition(index)
        .with_error_code(code)
        .with_error_message(message)
        .with_state_epoch(state.state_epoch)
        .with_leader_epoch(state.leader_epoch)
        .with_start_offset(state.start_offset);
    DELIVERY_COMPLETE_COUNT.set(&mut row.unknown_tagged_fields, i64::from(state.complete));
    row
}

/// Parses a state response into per-partition results. Returns an empty map for other responses.
pub(crate) fn read_response(body: &ResponseKind) -> OrderedMap<TopicIdPartition, StateResult> {
    fn row(code: i16, message: Option<&ottla_wire::StrBytes>, state: ShareState) -> StateResult {
        match ErrorCode::from_code(code) {
            ErrorCode::None => Ok(state),
            error => {
                Err(RequestError::new(error, message.map_or_else(|| error.message().to_owned(), ToString::to_string)))
            }
        }
    }
    macro_rules! rows {
        ($response:expr, $state:expr) => {
            $response
                .results
                .iter()
                .flat_map(|topic| topic.partitions.iter().map(|p| (topic.topic_id, p)))
                .map(|(id, p)| ((id, p.partition), row(p.error_code, p.error_message.as_ref(), $state(p))))
                .collect()
        };
    }
    match body {
        ResponseKind::InitializeShareGroupState(r) => {
            rows!(r, |_: &initialized::PartitionResult| ShareState::default())
        }
        ResponseKind::WriteShareGroupState(r) => rows!(r, |_: &written::PartitionResult| ShareState::default()),
        ResponseKind::DeleteShareGroupState(r) => rows!(r, |_: &deleted::PartitionResult| ShareState::default()),
        ResponseKind::ReadShareGroupState(r) => rows!(r, |p: &read_result::PartitionResult| {
            let batch = |batch: &read_result::StateBatch| {
                let delivery_state = DeliveryState::from_id(batch.delivery_state)?;
                let deliveries = batch.delivery_count;
                Some(StateBatch { first: batch.first_offset, last: batch.last_offset, delivery_state, deliveries })
            };
            let batches = p.state_batches.iter().filter_map(batch).collect();
            ShareState { state_epoch: p.state_epoch, start_offset: p.start_offset, batches, ..ShareState::default() }
        }),
        ResponseKind::ReadShareGroupStateSummary(r) => rows!(r, |p: &summary_result::PartitionResult| ShareState {
            state_epoch: p.state_epoch,
            leader_epoch: p.leader_epoch,
            start_offset: p.start_offset,
            complete: DELIVERY_COMPLETE_COUNT.get(&p.unknown_tagged_fields) as i32,
            batches: Vec::new(),
        }),
        _ => OrderedMap::new(),
    }
}
