//! An ACL: a pattern of resources, and an entry that allows or denies one operation on them. `Display` prints what Java's
//! `toString` does.

use super::{AclOperation, AclPermissionType, PatternType, ResourceType};
use std::fmt::{Display, Formatter, Result};

/// The literal resource name, or the host, that matches all.
pub const WILDCARD: &str = "*";
/// The principal that matches all users.
pub const WILDCARD_PRINCIPAL: &str = "User:*";
/// The name of the cluster resource.
pub const CLUSTER_NAME: &str = "kafka-cluster";

/// The resources that an ACL applies to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ResourcePattern {
    /// The type of the resources.
    pub resource_type: ResourceType,
    /// A name, a prefix or [`WILDCARD`].
    pub name: String,
    /// `Literal` or `Prefixed`.
    pub pattern_type: PatternType,
}

impl ResourcePattern {
    /// The pattern of one resource, or of all if the name is [`WILDCARD`].
    pub fn literal(resource_type: ResourceType, name: &str) -> ResourcePattern {
        ResourcePattern { resource_type, name: name.to_owned(), pattern_type: PatternType::Literal }
    }

    /// The pattern of the resources whose names start with `prefix`.
    pub fn prefixed(resource_type: ResourceType, prefix: &str) -> ResourcePattern {
        ResourcePattern { resource_type, name: prefix.to_owned(), pattern_type: PatternType::Prefixed }
    }

    /// Whether the pattern applies to a resource.
    pub fn matches(&self, resource_type: ResourceType, name: &str) -> bool {
        self.resource_type == resource_type
            && match self.pattern_type {
                PatternType::Literal => self.name == name || self.name == WILDCARD,
                PatternType::Prefixed => name.starts_with(&self.name),
                _ => false,
            }
    }
}

impl Display for ResourcePattern {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let ResourcePattern { resource_type, name, pattern_type } = self;
        write!(f, "ResourcePattern(resourceType={resource_type}, name={name}, patternType={pattern_type})")
    }
}

/// The principal, host and operation that an ACL allows or denies. Entries sort by principal first, which the index relies on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AccessControlEntry {
    /// A type and a name, such as `User:billing`, or [`WILDCARD_PRINCIPAL`].
    pub principal: String,
    /// The client's IP address, or [`WILDCARD`].
    pub host: String,
    /// The operation, or `All`.
    pub operation: AclOperation,
    /// `Allow` or `Deny`.
    pub permission_type: AclPermissionType,
}

impl AccessControlEntry {
    /// An entry that allows an operation from every host.
    pub fn allow(principal: &str, operation: AclOperation) -> AccessControlEntry {
        let (principal, host) = (principal.to_owned(), WILDCARD.to_owned());
        AccessControlEntry { principal, host, operation, permission_type: AclPermissionType::Allow }
    }

    /// An entry that denies an operation from every host.
    pub fn deny(principal: &str, operation: AclOperation) -> AccessControlEntry {
        AccessControlEntry { permission_type: AclPermissionType::Deny, ..Self::allow(principal, operation) }
    }
}

impl Display for AccessControlEntry {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let AccessControlEntry { principal, host, operation, permission_type } = self;
        write!(f, "(principal={principal}, host={host}, operation={operation}, permissionType={permission_type})")
    }
}

/// One ACL.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AclBinding {
    /// The resources.
    pub pattern: ResourcePattern,
    /// What is allowed or denied on them.
    pub entry: AccessControlEntry,
}

impl AclBinding {
    /// Whether the ACL allows, rather than denies.
    pub fn is_allow(&self) -> bool {
        self.entry.permission_type == AclPermissionType::Allow
    }
}

impl Display for AclBinding {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "(pattern={}, entry={})", self.pattern, self.entry)
    }
}
