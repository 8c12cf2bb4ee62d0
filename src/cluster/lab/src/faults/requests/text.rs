//! Describes request faults and their hits.

use crate::messages::msg;
use ottla_broker::faults::{FaultHit, RequestEffect, RequestFault};
use ottla_wire::api::api_name;

/// What a fault does, such as "lose the response to the next Produce request for topic orders".
pub(crate) fn describe(fault: &RequestFault) -> String {
    let api = api_name(fault.api as i16);
    let requests = [
        Some(fault.count.map_or_else(|| msg!(fault_every_request, api), |count| msg!(fault_next_requests, api, count))),
        fault.topic.as_ref().map(|topic| msg!(fault_for_topic, topic)),
        fault.group.as_ref().map(|group| msg!(fault_of_group, group)),
        fault.client_id.as_ref().map(|client| msg!(fault_from_client, client)),
    ];
    let requests = Vec::from_iter(requests.into_iter().flatten()).join(" ");
    match fault.effect {
        RequestEffect::Delay(ms) => msg!(fault_delays_request, requests, ms),
        RequestEffect::DelayResponse(ms) => msg!(fault_delays_response, requests, ms),
        RequestEffect::Error(error) => msg!(fault_fails_request, requests, error = error.name()),
        _ => msg!(fault_loses_response, requests),
    }
}

/// A line with a fault's hits and state.
pub(crate) fn status(fault: &RequestFault) -> String {
    let state = match (fault.is_armed(), fault.is_cancelled) {
        (true, _) => msg!(fault_armed),
        (_, true) => msg!(fault_cancelled),
        _ => msg!(fault_finished),
    };
    msg!(fault_request_status, id = fault.id, count = fault.hits, state, what = describe(fault)) + "\n"
}

/// The event for a hit on a broker.
pub(crate) fn hit_event(hit: &FaultHit, broker: i32) -> String {
    let (api, client) = (api_name(hit.fault.api as i16), &hit.client_id);
    match (hit.fault.effect, &hit.stored) {
        (RequestEffect::Delay(ms), _) => msg!(fault_hit_delayed, broker, api, client, ms),
        (RequestEffect::DelayResponse(ms), _) => msg!(fault_hit_response_delayed, broker, api, client, ms),
        (RequestEffect::Error(error), _) => msg!(fault_hit_failed, broker, api, client, error = error.name()),
        (_, Some((topic, partition, offset))) => msg!(fault_hit_acknowledgement, topic, partition, offset),
        (_, None) => msg!(fault_hit_lost, broker, api, client),
    }
}
