//! Whether one ACL applies to one request.

use super::{
    AccessControlEntry, AclBinding, AclOperation, AclPermissionType, ResourceType, WILDCARD, WILDCARD_PRINCIPAL,
};
use crate::KafkaPrincipal;

/// A question to the authorizer: may this client do this operation on this resource?
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Access<'a> {
    /// The client's principal.
    pub principal: &'a KafkaPrincipal,
    /// The client's IP address, such as `127.0.0.1`.
    pub host: &'a str,
    /// The operation.
    pub operation: AclOperation,
    /// The type of the resource.
    pub resource_type: ResourceType,
    /// The name of the resource.
    pub name: &'a str,
}

/// A field in which an ACL differs from a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mismatch {
    /// The ACL is for another type of resource.
    ResourceType,
    /// The ACL's name or prefix does not cover the resource.
    ResourceName,
    /// The ACL is for another principal.
    Principal,
    /// The ACL is for another host.
    Host,
    /// The ACL is for an operation that does not cover the requested one.
    Operation,
}

impl Access<'_> {
    /// The reasons why an ACL does not apply to this request, in the order of [`Mismatch`]. It is empty if the ACL applies.
    pub fn mismatches(&self, acl: &AclBinding) -> Vec<Mismatch> {
        let AclBinding { pattern, entry } = acl;
        let checks = [
            (Mismatch::ResourceType, pattern.resource_type == self.resource_type),
            (Mismatch::ResourceName, pattern.matches(pattern.resource_type, self.name)),
            (Mismatch::Principal, entry.principal == self.principal.as_str() || entry.principal == WILDCARD_PRINCIPAL),
            (Mismatch::Host, self.is_from_host_of(entry)),
            (Mismatch::Operation, self.has_operation_of(entry)),
        ];
        checks.into_iter().filter(|(_, matches)| !matches).map(|(mismatch, _)| mismatch).collect()
    }

    pub(super) fn is_from_host_of(&self, entry: &AccessControlEntry) -> bool {
        entry.host == WILDCARD || entry.host == self.host
    }

    pub(super) fn has_operation_of(&self, entry: &AccessControlEntry) -> bool {
        [AclOperation::All, self.operation].contains(&entry.operation)
            || (entry.permission_type == AclPermissionType::Allow && entry.operation.implies(self.operation))
    }
}
