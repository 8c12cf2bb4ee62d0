//! The filters that select ACLs to list or delete. In a filter, `*` is not a wildcard: it selects the ACLs whose own field is
//! `*`.

use super::{
    AccessControlEntry, AclBinding, AclOperation, AclPermissionType, PatternType, ResourcePattern, ResourceType,
};
use std::fmt::{Display, Formatter, Result};

/// Selects ACLs by their pattern.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ResourcePatternFilter {
    /// A type, or `Any`.
    pub resource_type: ResourceType,
    /// A name, or `None` for every name.
    pub name: Option<String>,
    /// A pattern type, `Any` or `Match`.
    pub pattern_type: PatternType,
}

impl ResourcePatternFilter {
    /// The filter that selects every pattern.
    pub const ANY: Self = Self { resource_type: ResourceType::Any, name: None, pattern_type: PatternType::Any };

    /// Whether the filter selects a pattern.
    pub fn matches(&self, pattern: &ResourcePattern) -> bool {
        if ![ResourceType::Any, pattern.resource_type].contains(&self.resource_type) {
            return false;
        }
        let name = self.name.as_deref();
        match self.pattern_type {
            PatternType::Match => name.is_none_or(|name| pattern.matches(pattern.resource_type, name)),
            filter_type => {
                [PatternType::Any, pattern.pattern_type].contains(&filter_type)
                    && name.is_none_or(|name| name == pattern.name)
            }
        }
    }
}

impl From<ResourcePattern> for ResourcePatternFilter {
    fn from(ResourcePattern { resource_type, name, pattern_type }: ResourcePattern) -> Self {
        ResourcePatternFilter { resource_type, name: Some(name), pattern_type }
    }
}

impl Display for ResourcePatternFilter {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let ResourcePatternFilter { resource_type, name, pattern_type } = self;
        let name = name.as_deref().unwrap_or("<any>");
        write!(f, "ResourcePattern(resourceType={resource_type}, name={name}, patternType={pattern_type})")
    }
}

/// Selects ACLs by their entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AccessControlEntryFilter {
    /// A principal, or `None` for every principal.
    pub principal: Option<String>,
    /// A host, or `None` for every host.
    pub host: Option<String>,
    /// An operation, or `Any`.
    pub operation: AclOperation,
    /// A permission type, or `Any`.
    pub permission_type: AclPermissionType,
}

impl AccessControlEntryFilter {
    /// The filter that selects every entry.
    pub const ANY: Self =
        Self { principal: None, host: None, operation: AclOperation::Any, permission_type: AclPermissionType::Any };

    /// Whether the filter selects an entry.
    pub fn matches(&self, entry: &AccessControlEntry) -> bool {
        self.principal.as_ref().is_none_or(|principal| *principal == entry.principal)
            && self.host.as_ref().is_none_or(|host| *host == entry.host)
            && [AclOperation::Any, entry.operation].contains(&self.operation)
            && [AclPermissionType::Any, entry.permission_type].contains(&self.permission_type)
    }
}

impl From<AccessControlEntry> for AccessControlEntryFilter {
    fn from(AccessControlEntry { principal, host, operation, permission_type }: AccessControlEntry) -> Self {
        AccessControlEntryFilter { principal: Some(principal), host: Some(host), operation, permission_type }
    }
}

/// Selects ACLs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AclBindingFilter {
    /// The condition on the pattern.
    pub pattern: ResourcePatternFilter,
    /// The condition on the entry.
    pub entry: AccessControlEntryFilter,
}

impl AclBindingFilter {
    /// The filter that selects every ACL.
    pub const ANY: Self = Self { pattern: ResourcePatternFilter::ANY, entry: AccessControlEntryFilter::ANY };

    /// Whether the filter selects an ACL.
    pub fn matches(&self, acl: &AclBinding) -> bool {
        self.pattern.matches(&acl.pattern) && self.entry.matches(&acl.entry)
    }
}

impl From<AclBinding> for AclBindingFilter {
    fn from(acl: AclBinding) -> Self {
        AclBindingFilter { pattern: acl.pattern.into(), entry: acl.entry.into() }
    }
}
