//! The checks and results of CreateAcls and DeleteAcls that do not depend on where the ACLs are stored.

use crate::controller::ApiError;
use ottla_security::acl::{AclBinding, AclOperation, AclPermissionType, CLUSTER_NAME, PatternType, ResourceType, wire};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        CreateAclsRequest, CreateAclsResponse, DeleteAclsResponse, DescribeAclsResponse,
        create_acls_response::AclCreationResult,
        delete_acls_response::{DeleteAclsFilterResult, DeleteAclsMatchingAcl},
    },
};

/// Each ACL of a request, or the reason why it is invalid (`AclApis.handleCreateAcls`).
pub fn validate_creations(request: &CreateAclsRequest) -> Vec<Result<AclBinding, ApiError>> {
    let acls: Vec<_> = request.creations.iter().map(wire::from_creation).collect();
    // Kafka cannot construct a binding with the filter-only values `ANY` and `MATCH`, and the exception fails the whole
    // request.
    let has_filter_value = acls.iter().any(|AclBinding { pattern, entry }| {
        pattern.resource_type == ResourceType::Any
            || matches!(pattern.pattern_type, PatternType::Any | PatternType::Match)
            || entry.operation == AclOperation::Any
            || entry.permission_type == AclPermissionType::Any
    });
    let validate = |acl: AclBinding| match &acl.pattern {
        _ if has_filter_value => Err(ApiError::silent(ErrorCode::UnknownServerError)),
        pattern if pattern.resource_type == ResourceType::Cluster && pattern.name != CLUSTER_NAME => {
            Err(invalid(format!("The only valid name for the CLUSTER resource is {CLUSTER_NAME}")))
        }
        pattern if pattern.name.is_empty() => Err(invalid("Invalid empty resource name")),
        _ => Ok(acl),
    };
    acls.into_iter().map(validate).collect()
}

pub(super) fn invalid(message: impl Into<String>) -> ApiError {
    ApiError::new(ErrorCode::InvalidRequest, message)
}

/// The result of one creation, which failed if there is an error.
pub fn creation_result(error: Option<&ApiError>) -> AclCreationResult {
    let result = AclCreationResult::default();
    match error {
        Some(error) => result.with_error_code(error.code.code()).with_error_message(error.text()),
        None => result,
    }
}

/// The result of one filter of a DeleteAcls request.
pub fn deletion_result(deleted: Result<Vec<DeleteAclsMatchingAcl>, &ApiError>) -> DeleteAclsFilterResult {
    let result = DeleteAclsFilterResult::default();
    match deleted {
        Ok(acls) => result.with_error_message(None).with_matching_acls(acls),
        Err(error) => result.with_error_code(error.code.code()).with_error_message(error.text()),
    }
}

/// The response that fails every item of an ACL request, or `None` for another request.
pub fn error_response(request: &RequestKind, error: &ApiError) -> Option<ResponseKind> {
    Some(match request {
        RequestKind::CreateAcls(request) => CreateAclsResponse::default()
            .with_results(vec![creation_result(Some(error)); request.creations.len()])
            .into(),
        RequestKind::DeleteAcls(request) => {
            let results = vec![deletion_result(Err(error)); request.filters.len()];
            DeleteAclsResponse::default().with_filter_results(results).into()
        }
        RequestKind::DescribeAcls(_) => {
            DescribeAclsResponse::default().with_error_code(error.code.code()).with_error_message(error.text()).into()
        }
        _ => return None,
    })
}
