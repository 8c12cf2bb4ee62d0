//! Admin calls for ACLs.

use super::body::VersionedRequest;
use super::call::CallResult;
use super::manage::{check_error, first_error};
use super::request::{AclBinding, AdminRequest};
use super::response::AdminResponse;
use ottla_security::acl::{self, AccessControlEntry, AclBindingFilter, ResourcePattern, wire};
use ottla_wire::{
    RequestKind, ResponseKind,
    messages::{CreateAclsRequest, DeleteAclsRequest},
};

impl From<&acl::AclBinding> for AclBinding {
    fn from(acl::AclBinding { pattern, entry }: &acl::AclBinding) -> AclBinding {
        AclBinding {
            resource_type: pattern.resource_type.code(),
            resource_name: pattern.name.clone(),
            pattern_type: pattern.pattern_type.code(),
            principal: entry.principal.clone(),
            host: entry.host.clone(),
            operation: entry.operation.code(),
            permission_type: entry.permission_type.code(),
        }
    }
}

fn decode(acl: &AclBinding) -> acl::AclBinding {
    acl::AclBinding {
        pattern: ResourcePattern::from_codes(acl.resource_type, &acl.resource_name, acl.pattern_type),
        entry: AccessControlEntry::from_codes(&acl.principal, &acl.host, acl.operation, acl.permission_type),
    }
}

/// Builds the request for an ACL operation. Returns `None` for other operations.
pub(super) fn build_request(request: &AdminRequest) -> Option<VersionedRequest> {
    let describe = |filter| RequestKind::DescribeAcls(wire::to_describe_request(filter));
    let delete = |filters: &[AclBindingFilter]| {
        RequestKind::DeleteAcls(
            DeleteAclsRequest::default().with_filters(filters.iter().map(wire::to_delete_filter).collect()),
        )
    };
    let body = match request {
        AdminRequest::DescribeAcls => describe(&AclBindingFilter::ANY),
        AdminRequest::DescribeMatchingAcls { filter } => describe(filter),
        AdminRequest::CreateAcls { bindings } => {
            let creations = bindings.iter().map(|acl| wire::to_creation(&decode(acl))).collect();
            RequestKind::CreateAcls(CreateAclsRequest::default().with_creations(creations))
        }
        AdminRequest::DeleteAcls { bindings } => {
            delete(&bindings.iter().map(|acl| decode(acl).into()).collect::<Vec<_>>())
        }
        AdminRequest::DeleteMatchingAcls { filters } => delete(filters),
        _ => return None,
    };
    Some((body, (1, 3)))
}

/// Handles the response to an ACL operation.
pub(super) fn handle_response(pending: &mut AdminResponse, response: &ResponseKind) -> CallResult {
    match response {
        ResponseKind::DescribeAcls(response) => {
            *pending = AdminResponse::Acls(wire::from_resources(&response.resources));
            check_error(response.error_code, response.error_message.as_deref())
        }
        ResponseKind::CreateAcls(response) => {
            first_error(response.results.iter().map(|result| (result.error_code, result.error_message.as_deref())))
        }
        ResponseKind::DeleteAcls(response) => response.filter_results.iter().try_for_each(|result| {
            check_error(result.error_code, result.error_message.as_deref())?;
            first_error(result.matching_acls.iter().map(|acl| (acl.error_code, acl.error_message.as_deref())))
        }),
        _ => Ok(()),
    }
}
