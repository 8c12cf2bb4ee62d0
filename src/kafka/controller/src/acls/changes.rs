//! Handles CreateAcls and DeleteAcls on the active controller (`AclControlManager`).

use super::validation::{creation_result, deletion_result, invalid, validate_creations};
use crate::{
    MetadataImage, MetadataRecord,
    controller::{ApiError, ControllerResult, RandomSource, random_id},
};
use ottla_collections::OrderedSet;
use ottla_security::acl::{
    AclBinding, AclBindingFilter, AclOperation, AclPermissionType, PatternType, ResourceType, wire,
};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{CreateAclsRequest, CreateAclsResponse, DeleteAclsRequest, DeleteAclsResponse},
};
use std::sync::Arc;

/// The most records that one request can write (`QuorumController.MAX_RECORDS_PER_USER_OP`).
pub(super) const MAX_RECORDS: usize = 10_000;

type Outcome = Result<ControllerResult<ResponseKind>, ApiError>;

/// Handles CreateAcls. Creating an ACL that exists succeeds and writes nothing.
pub(crate) fn create_acls(
    image: &MetadataImage,
    random: &mut dyn RandomSource,
    request: &CreateAclsRequest,
) -> Outcome {
    let acls: Vec<_> = validate_creations(request).into_iter().map(|acl| acl.and_then(validate_acl)).collect();
    let mut seen = OrderedSet::new();
    let new: Vec<_> = acls.iter().flatten().filter(|acl| !image.acls().contains(acl) && seen.insert(*acl)).collect();
    if new.len() > MAX_RECORDS {
        return Err(ApiError::new(ErrorCode::PolicyViolation, "Unable to perform excessively large batch operation."));
    }
    let record =
        |acl: &AclBinding| MetadataRecord::AccessControlEntry { id: random_id(random), acl: Arc::new(acl.clone()) };
    let results = acls.iter().map(|acl| creation_result(acl.as_ref().err())).collect();
    let response = CreateAclsResponse::default().with_results(results);
    Ok(ControllerResult::new(new.into_iter().map(record).collect(), response.into()))
}

fn validate_acl(acl: AclBinding) -> Result<AclBinding, ApiError> {
    let AclBinding { pattern, entry } = &acl;
    let unknown = [
        ("resourceType", pattern.resource_type == ResourceType::Unknown),
        ("patternType", pattern.pattern_type == PatternType::Unknown),
        ("operation", entry.operation == AclOperation::Unknown),
        ("permissionType", entry.permission_type == AclPermissionType::Unknown),
    ];
    if let Some((field, _)) = unknown.iter().find(|(_, is_unknown)| *is_unknown) {
        return Err(invalid(format!("Invalid {field} UNKNOWN")));
    }
    if !entry.principal.contains(':') {
        return Err(invalid(format!(
            "Could not parse principal from `{}` (no colon is present separating the principal type from the principal name)",
            entry.principal
        )));
    }
    Ok(acl)
}

/// Handles DeleteAcls. An ACL that several filters select is reported for each, and removed once.
pub(crate) fn delete_acls(image: &MetadataImage, request: &DeleteAclsRequest) -> Outcome {
    let (mut ids, mut results) = (OrderedSet::new(), Vec::new());
    for filter in request.filters.iter().map(wire::from_delete_filter) {
        if let Err(error) = validate_filter(&filter) {
            results.push(deletion_result(Err(&error)));
            continue;
        }
        let mut deleted = Vec::new();
        for (id, acl) in image.acls_by_id().filter(|(_, acl)| filter.matches(acl)) {
            if ids.len() >= MAX_RECORDS {
                return Err(invalid(format!(
                    "Cannot remove more than {MAX_RECORDS} acls in a single delete operation."
                )));
            }
            ids.insert(*id);
            deleted.push(wire::to_deleted(acl));
        }
        results.push(deletion_result(Ok(deleted)));
    }
    let records = ids.into_iter().map(|id| MetadataRecord::RemoveAccessControlEntry { id }).collect();
    Ok(ControllerResult::new(records, DeleteAclsResponse::default().with_filter_results(results).into()))
}

fn validate_filter(AclBindingFilter { pattern, entry }: &AclBindingFilter) -> Result<(), ApiError> {
    if pattern.resource_type == ResourceType::Unknown || pattern.pattern_type == PatternType::Unknown {
        return Err(invalid("Unknown patternFilter."));
    }
    if entry.operation == AclOperation::Unknown || entry.permission_type == AclPermissionType::Unknown {
        return Err(invalid("Unknown entryFilter."));
    }
    Ok(())
}
