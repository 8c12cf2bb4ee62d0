//! Error responses to ACL requests without an authorizer, SASL requests outside a login, and changes to a static quorum
//! (`KafkaApis`, `ControllerApis`). The error codes match Kafka's.

use super::{NO_TIMESTAMP, token_error};
use crate::ANONYMOUS_USER;
use ottla_security::acl::AUTHORIZER_CLASS_NAME;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        AddRaftVoterResponse, CreateAclsResponse, DeleteAclsResponse, DescribeAclsResponse, RemoveRaftVoterResponse,
        SaslAuthenticateResponse, SaslHandshakeResponse, create_acls_response::AclCreationResult,
        delete_acls_response::DeleteAclsFilterResult,
    },
    str_bytes,
};
use std::collections::BTreeMap;

/// Whether a server with these settings has an authorizer, and so serves the ACL requests.
pub fn has_authorizer(settings: &BTreeMap<String, String>) -> bool {
    settings.get(AUTHORIZER_CLASS_NAME).is_some_and(|class| !class.trim().is_empty())
}

/// The error response to an ACL, SASL, delegation token or voter change request. Returns `None` for other requests.
pub fn refusal(version: i16, request: &RequestKind) -> Option<ResponseKind> {
    let illegal_sasl_state = ErrorCode::IllegalSaslState.code();
    let static_quorum_error = |action: &str| {
        let text = format!("Cluster doesn't support {action} voter because the kraft.version feature is 0");
        (ErrorCode::UnsupportedVersion.code(), Some(str_bytes(&text)))
    };
    let security_disabled = ErrorCode::SecurityDisabled.code();
    // ACL changes are forwarded, so this is the controller's message.
    let controller_message = Some(str_bytes("No Authorizer is configured."));
    Some(match request {
        RequestKind::CreateAcls(body) => {
            let result =
                AclCreationResult::default().with_error_code(security_disabled).with_error_message(controller_message);
            CreateAclsResponse::default().with_results(vec![result; body.creations.len()]).into()
        }
        RequestKind::DeleteAcls(body) => {
            let result = DeleteAclsFilterResult::default().with_error_code(security_disabled);
            let result = result.with_error_message(controller_message);
            DeleteAclsResponse::default().with_filter_results(vec![result; body.filters.len()]).into()
        }
        RequestKind::DescribeAcls(_) => {
            let text = Some(str_bytes("No Authorizer is configured on the broker"));
            DescribeAclsResponse::default().with_error_code(security_disabled).with_error_message(text).into()
        }
        RequestKind::SaslHandshake(_) => SaslHandshakeResponse::default().with_error_code(illegal_sasl_state).into(),
        RequestKind::SaslAuthenticate(_) => {
            let text = "SaslAuthenticate request received after successful authentication";
            let response = SaslAuthenticateResponse::default().with_error_code(illegal_sasl_state);
            response.with_error_message(Some(str_bytes(text))).into()
        }
        RequestKind::AddRaftVoter(_) => {
            let (code, text) = static_quorum_error("adding");
            AddRaftVoterResponse::default().with_error_code(code).with_error_message(text).into()
        }
        RequestKind::RemoveRaftVoter(_) => {
            let (code, text) = static_quorum_error("removing");
            RemoveRaftVoterResponse::default().with_error_code(code).with_error_message(text).into()
        }
        _ => {
            return token_error(
                version,
                request,
                ANONYMOUS_USER,
                (ErrorCode::DelegationTokenRequestNotAllowed, NO_TIMESTAMP),
            );
        }
    })
}

/// Whether an ACL request contains an `UNKNOWN` (0) enum value, which makes it fail to parse in Kafka.
pub fn has_unknown_kind(request: &RequestKind) -> bool {
    match request {
        RequestKind::CreateAcls(body) => body
            .creations
            .iter()
            .any(|c| [c.resource_type, c.resource_pattern_type, c.operation, c.permission_type].contains(&0)),
        RequestKind::DeleteAcls(body) => body
            .filters
            .iter()
            .any(|f| [f.resource_type_filter, f.pattern_type_filter, f.operation, f.permission_type].contains(&0)),
        RequestKind::DescribeAcls(f) => {
            [f.resource_type_filter, f.pattern_type_filter, f.operation, f.permission_type].contains(&0)
        }
        _ => false,
    }
}
