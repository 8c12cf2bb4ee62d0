//! Carries out faults. A delayed request or response keeps its connection busy, so responses stay in request order.

use super::{
    BrokerAction, BrokerFaults, FaultHit, RequestEffect, RequestFault,
    errors::{self, Injection},
    pending::Pending,
    subject::{self, Topics},
};
use crate::{
    authorization,
    connections::{InFlightRequest, RequestId},
    group::Disruption,
    handlers,
    node::Broker,
};
use ottla_controller::MetadataImage;
use ottla_wire::{ApiKey, Request, ResponseKind};
use ottla_world::{ConnectionId, Context};

fn affects_response(fault: &RequestFault) -> bool {
    match fault.effect {
        RequestEffect::LoseResponse | RequestEffect::DelayResponse(_) => true,
        RequestEffect::Delay(_) => false,
        RequestEffect::Error(error) => errors::injection(fault.api, error) == Some(Injection::ReplaceResult),
    }
}

fn matches(fault: &RequestFault, image: &MetadataImage, request: &Request) -> bool {
    // Within a fetch session, only the response names every topic that has records.
    let topic = fault.topic.as_ref().filter(|_| fault.api != ApiKey::Fetch || !affects_response(fault));
    fault.is_armed()
        && fault.api == request.api_key
        && !subject::is_from_broker(request.version, &request.body)
        && (fault.client_id.is_none() || fault.client_id == request.client_id)
        && topic.is_none_or(|topic| subject::has_topic(image, &request.body, topic))
        && fault.group.as_ref().is_none_or(|group| subject::has_group(&request.body, group))
        && !matches!(fault.effect, RequestEffect::Error(error) if !errors::is_possible(&request.body, error))
}

/// Counts and reports a hit. Returns `false` if the fault has ended.
fn record_hit(
    cx: &mut Context<'_>,
    id: u32,
    (connection, client_id): (ConnectionId, &str),
    stored: Option<(String, i32, i64)>,
) -> bool {
    let mut all = cx.process_faults::<BrokerFaults>().into_iter().flat_map(|faults| &mut faults.requests);
    let Some(fault) = all.find(|fault| fault.id == id && fault.is_armed()) else { return false };
    fault.hits += 1;
    let hit = FaultHit { fault: fault.clone(), connection, client_id: client_id.to_owned(), stored };
    cx.note(hit);
    true
}

/// Dispatches a request, unless a fault delays or refuses it.
pub(crate) fn dispatch(broker: &mut Broker, cx: &mut Context<'_>, id: RequestId, mut request: Request) {
    let Some(connection) = broker.connections.connection_of(id) else { return };
    handlers::resolve_topic_names(&broker.image, request.version, &mut request.body);
    let all = cx.process_faults::<BrokerFaults>().into_iter().flat_map(|faults| &faults.requests);
    let (watching, others): (Vec<_>, Vec<_>) =
        all.filter(|fault| matches(fault, &broker.image, &request)).cloned().partition(affects_response);
    let client_id = request.client_id.clone().unwrap_or_default();
    for fault in &others {
        let pending = match fault.effect {
            RequestEffect::Delay(ms) => Some(Pending::Handle(cx.now().plus_millis(ms), Box::new(request.clone()))),
            RequestEffect::Error(error) => match errors::injection(fault.api, error) {
                Some(Injection::RejectBatches) => Some(Pending::Rejected(error, fault.topic.clone())),
                Some(Injection::Refuse) => authorization::error_response(request.version, &request.body, &error.into())
                    .map(|response| Pending::Respond(cx.now(), Box::new(response))),
                Some(injection) if disrupt_member(broker, cx, &request, injection) => None,
                _ => continue,
            },
            _ => continue,
        };
        record_hit(cx, fault.id, (connection, &client_id), None);
        let is_held = pending.as_ref().and_then(Pending::due).is_some();
        broker.faults.0.extend(pending.map(|pending| (id, pending)));
        if !is_held {
            broker.dispatch(cx, id, request);
        }
        return;
    }
    if !watching.is_empty() {
        broker.faults.0.insert(id, Pending::Watched(watching, client_id));
    }
    broker.dispatch(cx, id, request);
}

/// Removes the request's sender from its group, or starts a rebalance. Returns `false` if the sender is not a member of a group
/// that this broker coordinates, or if the group's type does not support the fault.
fn disrupt_member(broker: &mut Broker, cx: &mut Context<'_>, request: &Request, injection: Injection) -> bool {
    subject::member(&request.body).is_some_and(|(group, member)| match injection {
        Injection::Rebalance => disrupt(broker, cx, group, Disruption::RebalanceWith(member)),
        _ => disrupt(broker, cx, group, Disruption::Remove(member)),
    })
}

fn disrupt(broker: &mut Broker, cx: &mut Context<'_>, group: &str, disruption: Disruption<'_>) -> bool {
    let decision = broker.groups.disrupt((cx.now(), cx.wall_ms()), broker.image.as_ref(), group, disruption);
    decision.map(|decision| broker.apply_decision(cx, decision)).is_some()
}

/// Sends a response, unless a fault loses or delays it.
pub(crate) fn respond(broker: &mut Broker, cx: &mut Context<'_>, id: RequestId, mut response: ResponseKind) {
    let Some(&InFlightRequest { version, connection, .. }) = broker.connections.waiting(id) else { return };
    let (faults, client_id) = match broker.faults.0.remove(&id) {
        Some(Pending::Watched(faults, client_id)) => (faults, client_id),
        _ => Default::default(),
    };
    for fault in faults {
        let topics = Topics { image: &broker.image, only: fault.topic.as_deref() };
        if !topics.has_result(&response)
            || !record_hit(cx, fault.id, (connection, &client_id), topics.first_stored_batch(&response))
        {
            continue;
        }
        let pending = match fault.effect {
            RequestEffect::Error(error) => {
                topics.replace_result(version, &mut response, error);
                break;
            }
            RequestEffect::DelayResponse(ms) => Pending::Respond(cx.now().plus_millis(ms), Box::new(response)),
            _ => Pending::Disconnect(cx.now()),
        };
        broker.faults.0.insert(id, pending);
        return;
    }
    broker.connections.respond(cx, id, response);
}

/// Whether this is a delayed request that writes records, offsets or a transaction's outcome. As in Kafka's request queue, such a
/// request takes effect even if its client has given up.
fn is_delayed_write(pending: &Pending) -> bool {
    use ApiKey::{EndTxn, OffsetCommit, Produce, TxnOffsetCommit};
    matches!(pending, Pending::Handle(_, request) if matches!(request.api_key, Produce | OffsetCommit | TxnOffsetCommit | EndTxn))
}

/// Carries out the broker's actions, and continues the requests whose delay has ended.
pub(crate) fn poll(broker: &mut Broker, cx: &mut Context<'_>) {
    let (pid, now, mut closing) = (cx.pid(), cx.now(), Vec::new());
    let Some(faults) = cx.process_faults::<BrokerFaults>() else { return };
    for (_, action) in Vec::from_iter(faults.actions.extract_if(.., |(target, _)| *target == pid)) {
        match action {
            BrokerAction::Rebalance(group) => drop(disrupt(broker, cx, &group, Disruption::Rebalance)),
            BrokerAction::Disconnect(client_id) => {
                let own = broker.connections.client_ids().filter(|(_, other)| *other == client_id);
                closing.extend(own.map(|(connection, _)| connection));
            }
        }
    }
    broker.faults.0.retain(|id, pending| broker.connections.is_waiting(*id) || is_delayed_write(pending));
    let due = broker.faults.0.iter().filter(|(_, pending)| pending.due().is_some_and(|at| at <= now));
    for id in Vec::from_iter(due.map(|(id, _)| *id)) {
        match broker.faults.0.remove(&id) {
            Some(Pending::Handle(_, request)) => broker.dispatch(cx, id, *request),
            Some(Pending::Respond(_, response)) => broker.connections.respond(cx, id, *response),
            _ => closing.extend(broker.connections.connection_of(id)),
        }
    }
    for connection in closing {
        broker.close_connection(cx, connection);
        broker.on_connection_closed(cx, connection);
    }
}
