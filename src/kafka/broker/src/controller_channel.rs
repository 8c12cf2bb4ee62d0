//! The channel to the active controller (`NodeToControllerChannelManager`), used for registration, heartbeats, ISR changes and
//! forwarding.
//!
//! A request completes at most once, with a response or a timeout. When the controller changes, in-flight requests are resent
//! to the new one.

use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_controller::ControllerAddress;
use ottla_wire::{Request, RequestKind, ResponseKind};
use ottla_world::{ConnectionId, Context, Input, Time};
use std::{
    collections::VecDeque,
    mem::{Discriminant, discriminant},
};

/// Why a request was sent, which determines how its response is handled.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Purpose {
    Register,
    Heartbeat,
    /// An ISR for a partition, proposed at this partition epoch.
    AlterPartition(crate::replica::TopicIdPartition, i32),
    ProducerIds,
    /// Assigns this broker's replicas to its log directory.
    Directories,
    /// A forwarded request, whose response is relayed to the client.
    Forward(crate::connections::RequestId, Box<Request>),
    /// Automatic topic creation.
    AutoCreate,
    /// The creation of a streams group's internal topics. A topic that fails is not retried for `backoff_ms`.
    InternalTopics {
        backoff_ms: u64,
    },
}

#[derive(Clone, Debug)]
struct Call {
    purpose: Purpose,
    version: i16,
    body: RequestKind,
    deadline: Time,
}

/// A summary of the queued and in-flight requests. A reassignment can cause thousands, and every event asks about them.
#[derive(Clone, Debug, Default)]
struct Outstanding {
    by_deadline: OrderedMap<Time, u32>,
    by_kind: Vec<(Discriminant<Purpose>, u32)>,
}

impl Outstanding {
    fn add(&mut self, call: &Call) {
        *self.by_deadline.entry(call.deadline).or_default() += 1;
        match self.count_mut(&call.purpose) {
            Some(count) => *count += 1,
            None => self.by_kind.push((discriminant(&call.purpose), 1)),
        }
    }

    fn remove(&mut self, call: &Call) {
        match self.by_deadline.get_mut(&call.deadline) {
            Some(count @ 2..) => *count -= 1,
            _ => _ = self.by_deadline.remove(&call.deadline),
        }
        if let Some(count) = self.count_mut(&call.purpose) {
            *count -= 1;
        }
    }

    fn count_mut(&mut self, purpose: &Purpose) -> Option<&mut u32> {
        self.by_kind.iter_mut().find(|(kind, _)| *kind == discriminant(purpose)).map(|(_, count)| count)
    }
}

/// The connection to the active controller, with its queued and in-flight requests.
#[derive(Clone, Debug, Default)]
pub(crate) struct ControllerChannel {
    client_id: String,
    target: Option<ControllerAddress>,
    connection: Option<ConnectionId>,
    open: bool,
    queue: VecDeque<Call>,
    in_flight: OrderedMap<i32, Call>,
    outstanding: Outstanding,
    next_correlation_id: i32,
    retry_at: Option<Time>,
}

/// The backoff after a lost connection or a `NOT_CONTROLLER` error, in milliseconds (`retry.backoff.ms`).
const BACKOFF_MS: u64 = 50;

impl ControllerChannel {
    pub(crate) fn new(node_id: i32) -> ControllerChannel {
        ControllerChannel { client_id: format!("broker-{node_id}"), ..ControllerChannel::default() }
    }

    /// Queues a request for the active controller. The request times out after `timeout_ms`.
    pub(crate) fn call(&mut self, now: Time, purpose: Purpose, version: i16, body: RequestKind, timeout_ms: u64) {
        let call = Call { purpose, version, body, deadline: now.plus_millis(timeout_ms) };
        self.outstanding.add(&call);
        self.queue.push_back(call);
    }

    /// Whether a request with this kind of purpose is queued or in flight.
    pub(crate) fn has(&self, purpose: &Purpose) -> bool {
        self.outstanding.by_kind.iter().any(|(kind, count)| *kind == discriminant(purpose) && *count > 0)
    }

    /// Handles an input. Returns `None` if it is not for this channel, and `Some(Some(_))` if it completes a request.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<Option<(Purpose, ResponseKind)>> {
        match input {
            Input::Connected { connection } if self.connection == Some(*connection) => {
                self.open = true;
                Some(None)
            }
            Input::ConnectFailed { connection, .. } | Input::Closed { connection }
                if self.connection == Some(*connection) =>
            {
                self.on_disconnect(cx.now());
                Some(None)
            }
            Input::Frame { connection, frame } if self.connection == Some(*connection) => {
                Some(self.handle_response(cx, frame))
            }
            _ => None,
        }
    }

    fn handle_response(&mut self, cx: &mut Context<'_>, frame: &Bytes) -> Option<(Purpose, ResponseKind)> {
        let call = ottla_wire::peek_correlation_id(frame).and_then(|id| self.in_flight.remove(&id))?;
        let api_key = ottla_wire::request_api_key(&call.body);
        match ottla_wire::decode_response(api_key, call.version, frame) {
            Ok((_, response)) if is_not_controller(&response) => {
                self.queue.push_front(call);
                self.retry_at = Some(cx.now().plus_millis(BACKOFF_MS));
                None
            }
            Ok((_, response)) => {
                self.outstanding.remove(&call);
                Some((call.purpose, response))
            }
            Err(error) => {
                self.outstanding.remove(&call);
                cx.note(format!("bad answer of the controller: {error}"));
                None
            }
        }
    }

    fn on_disconnect(&mut self, now: Time) {
        self.connection = None;
        self.open = false;
        self.retry_at = Some(now.plus_millis(BACKOFF_MS));
        for (_, call) in std::mem::take(&mut self.in_flight).into_iter().rev() {
            self.queue.push_front(call);
        }
    }

    /// Connects to the active controller and sends queued requests. Returns the purposes of requests that timed out.
    pub(crate) fn poll(
        &mut self,
        cx: &mut Context<'_>,
        controller: Option<ControllerAddress>,
        host_of: impl FnOnce(i32) -> String,
    ) -> Vec<Purpose> {
        let now = cx.now();
        if controller.is_some() && controller != self.target {
            self.target = controller;
            self.disconnect(cx);
            self.retry_at = None;
        }
        let in_flight = self.in_flight.len();
        let expired = if self.next_deadline().is_some_and(|at| at <= now) { self.expire(now) } else { Vec::new() };
        let timed_out = self.in_flight.len() < in_flight;
        // Also reconnect if the connection never opened, because its first TCP segment may have been lost.
        if timed_out || (!self.open && !expired.is_empty()) {
            self.disconnect(cx);
        }
        if self.retry_at.is_some_and(|at| at > now) {
            return expired;
        }
        self.retry_at = None;
        let Some(target) = self.target else { return expired };
        if self.connection.is_none() && !self.queue.is_empty() {
            self.connection = Some(cx.connect(&host_of(target.node_id), target.port));
        }
        if let (true, Some(connection)) = (self.open, self.connection) {
            while let Some(call) = self.queue.pop_front() {
                let id = self.next_correlation_id;
                self.next_correlation_id = id.wrapping_add(1) & i32::MAX;
                match ottla_wire::encode_request(call.version, id, Some(&self.client_id), &call.body) {
                    Ok(frame) => {
                        cx.send(connection, frame);
                        self.in_flight.insert(id, call);
                    }
                    Err(error) => {
                        self.outstanding.remove(&call);
                        cx.note(format!("can't ask the controller: {error}"));
                    }
                }
            }
        }
        expired
    }

    fn disconnect(&mut self, cx: &mut Context<'_>) {
        if let Some(connection) = self.connection {
            cx.close(connection);
            self.on_disconnect(cx.now());
        }
    }

    fn expire(&mut self, now: Time) -> Vec<Purpose> {
        let mut expired = Vec::new();
        let mut keep = |call: &Call| {
            let timed_out = call.deadline <= now;
            if timed_out {
                self.outstanding.remove(call);
                expired.push(call.purpose.clone());
            }
            !timed_out
        };
        self.queue.retain(&mut keep);
        self.in_flight.retain(|_, call| keep(call));
        expired
    }

    /// When `poll` must next be called.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        [self.retry_at.filter(|_| !self.queue.is_empty()), self.next_deadline()].into_iter().flatten().min()
    }

    fn next_deadline(&self) -> Option<Time> {
        self.outstanding.by_deadline.first_key_value().map(|(deadline, _)| *deadline)
    }
}

/// Whether the response has the error `NOT_CONTROLLER`.
fn is_not_controller(response: &ResponseKind) -> bool {
    let code = match response {
        ResponseKind::Envelope(r) => r.error_code,
        ResponseKind::BrokerRegistration(r) => r.error_code,
        ResponseKind::BrokerHeartbeat(r) => r.error_code,
        ResponseKind::AlterPartition(r) => r.error_code,
        ResponseKind::AllocateProducerIds(r) => r.error_code,
        ResponseKind::AssignReplicasToDirs(r) => r.error_code,
        _ => 0,
    };
    code == ottla_wire::ErrorCode::NotController.code()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_follows_requests_until_they_expire() {
        let mut channel = ControllerChannel::new(1);
        let isr_change = |partition| Purpose::AlterPartition((uuid::Uuid::nil(), partition), 0);
        for (purpose, timeout_ms) in
            [(isr_change(0), 30), (Purpose::Heartbeat, 10), (isr_change(1), 10), (Purpose::Register, 20)]
        {
            channel.call(
                Time::from_millis(0),
                purpose,
                0,
                RequestKind::BrokerHeartbeat(Default::default()),
                timeout_ms,
            );
        }
        for (now_ms, expired, next_ms, has) in [
            (9, 0, Some(10), [true, true, true]),
            (10, 2, Some(20), [false, true, true]),
            (20, 1, Some(30), [false, false, true]),
            (30, 1, None, [false, false, false]),
        ] {
            assert_eq!(channel.expire(Time::from_millis(now_ms)).len(), expired);
            assert_eq!(channel.next_wakeup(), next_ms.map(Time::from_millis));
            assert_eq!(
                [Purpose::Heartbeat, Purpose::Register, isr_change(0)].map(|purpose| channel.has(&purpose)),
                has
            );
        }
    }
}
