//! Responses to delegation token requests, from a server without `delegation.token.secret.key`.

use crate::ANONYMOUS_USER;
use ottla_security::{KafkaPrincipal, authorization::Server};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        CreateDelegationTokenRequest, CreateDelegationTokenResponse, DescribeDelegationTokenResponse,
        ExpireDelegationTokenResponse, RenewDelegationTokenResponse,
    },
    str_bytes,
};

const USER_TYPE: &str = "User";
pub(crate) const NO_TIMESTAMP: i64 = -1;

/// Whether a client on a secured listener has authenticated. A TLS client without a certificate is anonymous.
pub(crate) fn can_request_tokens(principal: &KafkaPrincipal) -> bool {
    principal.name() != ANONYMOUS_USER
}

/// The response to a token request from an authenticated client. Returns `None` for other requests and clients.
pub fn token_refusal(
    server: Server,
    principal: Option<&KafkaPrincipal>,
    version: i16,
    request: &RequestKind,
) -> Option<ResponseKind> {
    let user = principal.filter(|principal| can_request_tokens(principal))?.name();
    let has_invalid_renewer = matches!(request, RequestKind::CreateDelegationToken(request)
        if request.renewers.iter().any(|renewer| &*renewer.principal_type != USER_TYPE));
    let error = match has_invalid_renewer && server != Server::Controller {
        true => (ErrorCode::InvalidPrincipalType, NO_TIMESTAMP),
        // A KRaft controller leaves the timestamps at their default.
        false => (ErrorCode::DelegationTokenAuthDisabled, if server.has_zookeeper() { NO_TIMESTAMP } else { 0 }),
    };
    token_error(version, request, user, error)
}

/// The error response to a user's token request. Returns `None` for other requests.
pub(crate) fn token_error(
    version: i16,
    request: &RequestKind,
    user: &str,
    (error, timestamp_ms): (ErrorCode, i64),
) -> Option<ResponseKind> {
    let code = error.code();
    Some(match request {
        RequestKind::CreateDelegationToken(request) => with_principals(version, request, user)
            .with_error_code(code)
            .with_issue_timestamp_ms(timestamp_ms)
            .with_expiry_timestamp_ms(timestamp_ms)
            .with_max_timestamp_ms(timestamp_ms)
            .into(),
        RequestKind::RenewDelegationToken(_) => {
            RenewDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(timestamp_ms).into()
        }
        RequestKind::ExpireDelegationToken(_) => {
            ExpireDelegationTokenResponse::default().with_error_code(code).with_expiry_timestamp_ms(timestamp_ms).into()
        }
        RequestKind::DescribeDelegationToken(_) => {
            DescribeDelegationTokenResponse::default().with_error_code(code).into()
        }
        _ => return None,
    })
}

/// A response that names the token's owner and requester.
fn with_principals(version: i16, request: &CreateDelegationTokenRequest, user: &str) -> CreateDelegationTokenResponse {
    let (kind, name) = (str_bytes(USER_TYPE), str_bytes(user));
    let owner = request.owner_principal_name.as_ref().filter(|name| !name.is_empty());
    let response = CreateDelegationTokenResponse::default()
        .with_principal_type(owner.and(request.owner_principal_type.clone()).unwrap_or_else(|| kind.clone()))
        .with_principal_name(owner.cloned().unwrap_or_else(|| name.clone()));
    match version {
        3.. => response.with_token_requester_principal_type(kind).with_token_requester_principal_name(name),
        _ => response,
    }
}
