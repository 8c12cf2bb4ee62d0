//! Applies the authorizer to a controller's requests and responses (`ControllerApis`).
//!
//! The controller calls this module only if it has an authorizer.

use super::running::Running;
use crate::{
    authorization::{Caller, Check, Screening, admin, error_response, whole_request_error},
    controller::ApiError,
    security::SecurityLogLine,
};
use ottla_fact::LogLine;
use ottla_wire::{ErrorCode, Request, RequestKind, ResponseKind, api::api_name};
use ottla_world::Context;

const NOT_READY: &str = "org.apache.kafka.common.errors.AuthorizerNotReadyException";
const NOT_AUTHORIZED: &str = "org.apache.kafka.common.errors.ClusterAuthorizationException";

/// Whether a metadata fetch is allowed. If not, [`screen`] refuses and reports it.
pub(super) fn allows_fetch(running: &Running, caller: &Caller) -> bool {
    let check = running
        .authorization
        .as_ref()
        .and_then(|authorization| authorization.unreported_check(&running.committed, caller));
    check.is_some_and(|mut check| check.is_super_user() || (running.has_caught_up() && check.allows_cluster()))
}

/// Authorizes a request, or the request inside an Envelope.
pub(super) fn screen(running: &mut Running, cx: &mut Context<'_>, caller: &Caller, request: &mut Request) -> Screening {
    let (acls_loaded, node_id) = (running.has_caught_up(), running.config.node_id);
    let Some(authorization) = &mut running.authorization else { return Screening::Allowed };
    // Use the same image as the handler. With an older one, a new topic's ID would not resolve and would escape the check.
    let image = running.active.as_ref().map_or(&running.committed, |active| active.controller.image());
    let (mut is_loading, mut denied_operation) = (false, None);
    let screening = authorization.check(cx, image, caller, |check: &mut Check<'_>| {
        if check.is_super_user() || check.requirement.operations.is_empty() {
            return Screening::Allowed;
        }
        // The quorum must work before the ACLs can be read from its log. Until then, only super users are served.
        is_loading = !acls_loaded;
        let not_ready = is_loading.then(|| ApiError::silent(ErrorCode::UnknownServerError));
        match not_ready.or_else(|| whole_request_error(check, &request.body)) {
            Some(error) => {
                denied_operation = check.requirement.cluster_operation().map(|operation| operation.to_string());
                Screening::refused(error_response(request.version, &request.body, &error))
            }
            // A standby controller rejects every item with `NOT_CONTROLLER`.
            None if running.active.is_none() && check.requirement.is_forwarded => Screening::Allowed,
            None => admin::screen(check, request.version, &mut request.body),
        }
    });
    if is_loading {
        let api = api_name(caller.api_key);
        let text = format!("[ControllerApis nodeId={node_id}] Unexpected error handling request {api} ...");
        cx.log(LogLine::error("kafka.server.ControllerApis", text).with_exception(NOT_READY.to_owned()));
    } else if let (Some(operation), Some(api)) = (denied_operation, registration_api(&request.body)) {
        let principal = caller.principal.as_ref().map_or_else(|| "User:ANONYMOUS".to_owned(), ToString::to_string);
        let text = format!(
            "[ControllerApis nodeId={node_id}] Unexpected error handling request RequestHeader(apiKey={api}, ...) with \
             context RequestContext(..., principal={principal}, ...)"
        );
        let exception = format!("{NOT_AUTHORIZED}: Request Request(...) needs {operation} permission.");
        cx.log(SecurityLogLine(LogLine::error("kafka.server.ControllerApis", text).with_exception(exception)));
    }
    screening.unwrap_or(Screening::Closed)
}

/// The API name of a broker or controller registration, or `None` for other requests.
fn registration_api(body: &RequestKind) -> Option<&'static str> {
    match body {
        RequestKind::BrokerRegistration(_) => Some("BROKER_REGISTRATION"),
        RequestKind::ControllerRegistration(_) => Some("CONTROLLER_REGISTRATION"),
        _ => None,
    }
}

/// Completes a response: hides what the client may not see, and adds the errors for the items that were refused.
pub(super) fn complete(
    running: &mut Running,
    cx: &mut Context<'_>,
    (caller, item_errors): (&Caller, Option<Box<ResponseKind>>),
    response: &mut ResponseKind,
) {
    if let Some(authorization) = &mut running.authorization {
        authorization.check(cx, &running.committed, caller, |check| admin::filter(check, response));
    }
    if let Some(errors) = item_errors {
        admin::merge(response, *errors);
    }
}
