//! Decodes the frames on a real client's connection. Frames that cannot be decoded are skipped.

use super::{Outside, positions::Fetches, producers::SentBatch};
use crate::observers::activity::{Activity, streams_groups::HEARTBEAT_KEY};
use bytes::Bytes;
use ottla_controller::MetadataImage;
use ottla_wire::{
    ApiKey, RequestKind, ResponseKind, Uuid,
    streams::{self, StreamsRequest},
};
use ottla_world::{Pid, Time};
use std::collections::VecDeque;

/// The maximum number of pending requests to track per connection. The oldest are dropped.
const MAX_PENDING: usize = 1000;

/// A client's `client.id` and software version. Two instances of an application usually share both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ClientName {
    pub(super) client_id: String,
    pub(super) software: String,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Connection {
    pub(super) id: ottla_world::ConnectionId,
    pub(super) node: i32,
    pub(super) name: ClientName,
    /// The producer and the group member that used it last.
    pub(super) producer: Option<Pid>,
    pub(super) member: Option<Pid>,
    pub(super) fetches: Fetches,
    /// The `Produce`, `JoinGroup` and `Fetch` requests that await a response, each with its correlation ID and version.
    pub(super) pending: VecDeque<(i32, i16, Pending)>,
}

#[derive(Clone, Debug)]
pub(super) enum Pending {
    Produce(Pid, Vec<SentBatch>),
    /// A `JoinGroup` request, with its group ID.
    JoinGroup(String),
    Fetch,
}

impl Connection {
    pub(super) fn new(id: ottla_world::ConnectionId, node: i32) -> Connection {
        Connection { id, node, ..Connection::default() }
    }
}

/// The name of a topic that exists. Newer versions of a request have only its ID.
pub(super) fn topic_name<'a>(image: &'a MetadataImage, name: &str, id: Uuid) -> Option<&'a str> {
    image.topic_by_id(id).or_else(|| image.topic(name)).map(|topic| topic.name.as_str())
}

impl Outside {
    pub(super) fn request(
        &mut self,
        activity: &mut Activity,
        (at, image): (Time, &MetadataImage),
        connection: &mut Connection,
        frame: &Bytes,
    ) -> Option<()> {
        if ottla_wire::peek_api(frame)?.0 == HEARTBEAT_KEY {
            let StreamsRequest::Heartbeat(request) = streams::decode_request(frame).ok()?.body else { return None };
            return self.heartbeat(at, connection, (&request.group_id, &request.member_id), request.member_epoch);
        }
        let request = ottla_wire::decode_request(frame).ok()?;
        connection.name.client_id = request.client_id.unwrap_or_default();
        let pending = match request.body {
            RequestKind::ApiVersions(r) if !r.client_software_name.is_empty() => {
                connection.name.software = format!("{} {}", r.client_software_name, r.client_software_version);
                return None;
            }
            RequestKind::Produce(r) => self.produce(activity, (at, image), connection, (request.correlation_id, &r))?,
            RequestKind::Fetch(r) => {
                self.report_skips(activity, (at, image), connection, &r);
                connection.fetches.request(at, image, &r);
                Pending::Fetch
            }
            RequestKind::JoinGroup(r) => {
                self.register_member(at, connection, &r.group_id, &r.member_id);
                Pending::JoinGroup(r.group_id.to_string())
            }
            RequestKind::Heartbeat(r) => {
                return self.heartbeat(at, connection, (&r.group_id, &r.member_id), r.generation_id);
            }
            RequestKind::ConsumerGroupHeartbeat(r) => {
                return self.heartbeat(at, connection, (&r.group_id, &r.member_id), r.member_epoch);
            }
            RequestKind::ShareGroupHeartbeat(r) => {
                return self.heartbeat(at, connection, (&r.group_id, &r.member_id), r.member_epoch);
            }
            _ => return None,
        };
        if connection.pending.len() == MAX_PENDING {
            connection.pending.pop_front();
        }
        connection.pending.push_back((request.correlation_id, request.version, pending));
        Some(())
    }

    pub(super) fn response(
        &mut self,
        activity: &mut Activity,
        (at, image): (Time, Option<&MetadataImage>),
        connection: &mut Connection,
        frame: &Bytes,
    ) -> Option<()> {
        let correlation_id = ottla_wire::peek_correlation_id(frame)?;
        let (_, version, pending) = connection.pending.pop_front_if(|(id, ..)| *id == correlation_id)?;
        let decode = |api| ottla_wire::decode_response(api, version, frame).ok().map(|(_, response)| response);
        match pending {
            Pending::Produce(pid, batches) if let ResponseKind::Produce(response) = decode(ApiKey::Produce)? => {
                self.record_produce_response(activity, (at, pid, connection.node), &batches, &response)
            }
            Pending::Fetch if let ResponseKind::Fetch(response) = decode(ApiKey::Fetch)? => {
                self.record_received(image?, connection, &response);
                Some(())
            }
            Pending::JoinGroup(group) if let ResponseKind::JoinGroup(response) = decode(ApiKey::JoinGroup)? => {
                self.register_member(at, connection, &group, &response.member_id)?;
                self.groups.get_mut(&group)?.assignor =
                    response.protocol_name.filter(|name| !name.is_empty())?.to_string();
                Some(())
            }
            _ => None,
        }
    }
}
