//! Decodes the frames that can be part of a moment.

use crate::{lab::Lab, machines::NodeKind, observers::activity::FrameKind};
use bytes::Bytes;
use ottla_fact::TopicPartition;
use ottla_records::{Batches, Limits};
use ottla_view::{
    RecordCell,
    moments::{Endpoint, Message, MessageKind},
};
use ottla_wire::{ApiKey, RequestKind, ResponseKind};
use ottla_world::{ConnectionId, Pid, TraceEvent};

/// The maximum number of records that a message lists, and of bytes of a key or value.
const MAX_RECORDS: usize = 5;
const MAX_FIELD_BYTES: usize = 64;

/// A frame that has arrived, or that a link holds up.
pub(super) struct Frame {
    pub(super) connection: ConnectionId,
    pub(super) from: Endpoint,
    pub(super) to: Endpoint,
    pub(super) has_arrived: bool,
    pub(super) request: Option<RequestKind>,
    pub(super) response: Option<ResponseKind>,
}

impl Frame {
    pub(super) fn decode(lab: &Lab, event: &TraceEvent, kind: FrameKind) -> Option<Frame> {
        let (TraceEvent::Sent { arrives: None, connection, from, to, frame, .. }
        | TraceEvent::Delivered { connection, from, to, frame, .. }) = event
        else {
            return None;
        };
        let api_key = match kind {
            FrameKind::Request => ottla_wire::peek_api(frame)?.0,
            FrameKind::Response { api_key, .. } => api_key,
        };
        let api_key = ApiKey::try_from(api_key).ok()?;
        let (from, to) = (endpoint(lab, *from, api_key), endpoint(lab, *to, api_key));
        // Most frames of an idle cluster replicate the metadata log.
        if [from, to].contains(&Endpoint::Controller) && api_key != ApiKey::BrokerHeartbeat {
            return None;
        }
        let (request, response) = match kind {
            FrameKind::Request => (Some(ottla_wire::decode_request(frame).ok()?.body), None),
            FrameKind::Response { version, .. } => {
                (None, Some(ottla_wire::decode_response(api_key, version, frame).ok()?.1))
            }
        };
        let has_arrived = matches!(event, TraceEvent::Delivered { .. });
        Some(Frame { connection: *connection, from, to, has_arrived, request, response })
    }

    /// Its two ends, if they are a client and a broker.
    pub(super) fn client_and_broker(&self) -> Option<(Pid, i32)> {
        match (self.from, self.to) {
            (Endpoint::Program(pid), Endpoint::Broker(id)) | (Endpoint::Broker(id), Endpoint::Program(pid)) => {
                Some((Pid(pid), id))
            }
            _ => None,
        }
    }

    /// The message that draws what this frame says about a partition.
    pub(super) fn message(&self, label: impl Into<String>, partition: &TopicPartition) -> Message {
        let kind = match (self.has_arrived, &self.request) {
            (false, _) => MessageKind::Lost,
            (true, Some(_)) => MessageKind::Request,
            (true, None) => MessageKind::Response,
        };
        let mut message = Message::new(kind, self.from, self.to, label.into());
        message.partition = Some(partition.to_string());
        message
    }
}

fn endpoint(lab: &Lab, pid: Pid, api_key: ApiKey) -> Endpoint {
    match lab.cluster().kafka_server(pid) {
        Some(id) if api_key == ApiKey::Vote => Endpoint::Voter(id),
        Some(id) if lab.cluster().ids(NodeKind::Broker).any(|broker| broker == id) => Endpoint::Broker(id),
        Some(_) => Endpoint::Controller,
        None => Endpoint::Program(pid.0),
    }
}

/// Adds the records of some batches to a message, from the offset `first` on. Returns the offset of the last one.
pub(super) fn add_records(
    message: &mut Message,
    lab: &Lab,
    partition: &TopicPartition,
    batches: Option<&Bytes>,
    first: i64,
) -> Option<i64> {
    let text = |field: &[u8]| String::from_utf8_lossy(&field[..field.len().min(MAX_FIELD_BYTES)]).into_owned();
    let (producer_of, mut last) = (lab.ledger().producers_of(&partition.topic, partition.partition), None);
    for batch in Batches::new(batches?.clone()).map_while(Result::ok).filter(|batch| !batch.header.is_control()) {
        let writer = match message.from {
            Endpoint::Program(pid) => Some(pid),
            _ => producer_of(&batch.header).0.map(|pid| pid.0),
        };
        for record in batch.records(&mut Limits::default()).iter().flatten().filter(|record| record.offset >= first) {
            last = Some(record.offset);
            message.record_count += 1;
            if message.records.len() < MAX_RECORDS {
                let (key, value) = (record.key.as_deref().map(text), record.value.as_deref().map(text));
                message.records.push(RecordCell { offset: record.offset, key, value, writer, ..RecordCell::default() });
            }
        }
    }
    last
}
