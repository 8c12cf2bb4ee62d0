//! A broker's requests in progress that a fault has affected, or still may.

use super::{BrokerFaults, RequestFault};
use crate::connections::RequestId;
use ottla_collections::OrderedMap;
use ottla_wire::{ErrorCode, Request, ResponseKind};
use ottla_world::{Context, Time};

/// What remains to be done with a request.
#[derive(Clone, Debug)]
pub(super) enum Pending {
    /// The request is being handled. The first of these faults that still applies will affect its response. The string is the
    /// request's `client.id`.
    Watched(Vec<RequestFault>, String),
    /// Its batches are rejected: those of one topic, or all.
    Rejected(ErrorCode, Option<String>),
    /// The request is delayed, and is handled at this time.
    Handle(Time, Box<Request>),
    /// The response is sent at this time.
    Respond(Time, Box<ResponseKind>),
    /// The response is lost, and the connection is closed at this time.
    Disconnect(Time),
}

impl Pending {
    pub(super) fn due(&self) -> Option<Time> {
        match self {
            Pending::Handle(at, _) | Pending::Respond(at, _) | Pending::Disconnect(at) => Some(*at),
            Pending::Watched(..) | Pending::Rejected(..) => None,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct PendingFaults(pub(super) OrderedMap<RequestId, Pending>);

impl PendingFaults {
    pub(crate) fn has(&self, id: RequestId) -> bool {
        self.0.contains_key(&id)
    }

    /// The error for a topic's batches in a Produce request.
    pub(crate) fn rejection(&self, id: RequestId, topic: &str) -> Option<ErrorCode> {
        let Pending::Rejected(error, only) = self.0.get(&id)? else { return None };
        only.as_ref().is_none_or(|only| only == topic).then_some(*error)
    }

    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.0.values().filter_map(Pending::due).min()
    }
}

/// Whether a fault has ever been injected. Until then the broker does not call `apply`, which is loaded lazily.
pub(crate) fn has_faults(cx: &mut Context<'_>) -> bool {
    cx.process_faults::<BrokerFaults>().is_some()
}
