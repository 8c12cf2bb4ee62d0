//! Converts ACLs and filters to and from the messages of CreateAcls, DeleteAcls and DescribeAcls. A code that this version does
//! not know becomes `Unknown`.

use super::{
    AccessControlEntry, AccessControlEntryFilter, AclBinding, AclBindingFilter, AclOperation, AclPermissionType,
    PatternType, ResourcePattern, ResourcePatternFilter, ResourceType,
};
use ottla_wire::{
    StrBytes,
    messages::{
        DescribeAclsRequest,
        create_acls_request::AclCreation,
        delete_acls_request::DeleteAclsFilter,
        delete_acls_response::DeleteAclsMatchingAcl,
        describe_acls_response::{AclDescription, DescribeAclsResource},
    },
    str_bytes,
};

impl ResourcePattern {
    /// The pattern with these codes.
    pub fn from_codes(resource_type: i8, name: &str, pattern_type: i8) -> ResourcePattern {
        ResourcePattern {
            resource_type: ResourceType::from_code(resource_type),
            name: name.to_owned(),
            pattern_type: PatternType::from_code(pattern_type),
        }
    }
}

impl AccessControlEntry {
    /// The entry with these codes.
    pub fn from_codes(principal: &str, host: &str, operation: i8, permission_type: i8) -> AccessControlEntry {
        AccessControlEntry {
            principal: principal.to_owned(),
            host: host.to_owned(),
            operation: AclOperation::from_code(operation),
            permission_type: AclPermissionType::from_code(permission_type),
        }
    }
}

/// The ACL that a CreateAcls request asks for.
pub fn from_creation(acl: &AclCreation) -> AclBinding {
    AclBinding {
        pattern: ResourcePattern::from_codes(acl.resource_type, &acl.resource_name, acl.resource_pattern_type),
        entry: AccessControlEntry::from_codes(&acl.principal, &acl.host, acl.operation, acl.permission_type),
    }
}

/// An ACL in a CreateAcls request.
pub fn to_creation(AclBinding { pattern, entry }: &AclBinding) -> AclCreation {
    AclCreation::default()
        .with_resource_type(pattern.resource_type.code())
        .with_resource_name(str_bytes(&pattern.name))
        .with_resource_pattern_type(pattern.pattern_type.code())
        .with_principal(str_bytes(&entry.principal))
        .with_host(str_bytes(&entry.host))
        .with_operation(entry.operation.code())
        .with_permission_type(entry.permission_type.code())
}

/// Declares the conversions of a filter. DeleteAcls and DescribeAcls have the same fields in different types.
macro_rules! filter_conversions {
    ($message:ident, $from:ident, $to:ident) => {
        #[doc = concat!("The filter in a `", stringify!($message), "`.")]
        pub fn $from(message: &$message) -> AclBindingFilter {
            let text = |field: &Option<StrBytes>| field.as_deref().map(str::to_owned);
            AclBindingFilter {
                pattern: ResourcePatternFilter {
                    resource_type: ResourceType::from_code(message.resource_type_filter),
                    name: text(&message.resource_name_filter),
                    pattern_type: PatternType::from_code(message.pattern_type_filter),
                },
                entry: AccessControlEntryFilter {
                    principal: text(&message.principal_filter),
                    host: text(&message.host_filter),
                    operation: AclOperation::from_code(message.operation),
                    permission_type: AclPermissionType::from_code(message.permission_type),
                },
            }
        }

        #[doc = concat!("A filter as a `", stringify!($message), "`.")]
        pub fn $to(AclBindingFilter { pattern, entry }: &AclBindingFilter) -> $message {
            $message::default()
                .with_resource_type_filter(pattern.resource_type.code())
                .with_resource_name_filter(pattern.name.as_deref().map(str_bytes))
                .with_pattern_type_filter(pattern.pattern_type.code())
                .with_principal_filter(entry.principal.as_deref().map(str_bytes))
                .with_host_filter(entry.host.as_deref().map(str_bytes))
                .with_operation(entry.operation.code())
                .with_permission_type(entry.permission_type.code())
        }
    };
}

filter_conversions!(DeleteAclsFilter, from_delete_filter, to_delete_filter);
filter_conversions!(DescribeAclsRequest, from_describe_request, to_describe_request);

/// A deleted ACL in a DeleteAcls response.
pub fn to_deleted(AclBinding { pattern, entry }: &AclBinding) -> DeleteAclsMatchingAcl {
    DeleteAclsMatchingAcl::default()
        .with_error_message(None)
        .with_resource_type(pattern.resource_type.code())
        .with_resource_name(str_bytes(&pattern.name))
        .with_pattern_type(pattern.pattern_type.code())
        .with_principal(str_bytes(&entry.principal))
        .with_host(str_bytes(&entry.host))
        .with_operation(entry.operation.code())
        .with_permission_type(entry.permission_type.code())
}

/// The ACLs in a DescribeAcls response.
pub fn from_resources(resources: &[DescribeAclsResource]) -> Vec<AclBinding> {
    let mut acls = Vec::new();
    for resource in resources {
        acls.extend(resource.acls.iter().map(|acl| AclBinding {
            pattern: ResourcePattern::from_codes(
                resource.resource_type,
                &resource.resource_name,
                resource.pattern_type,
            ),
            entry: AccessControlEntry::from_codes(&acl.principal, &acl.host, acl.operation, acl.permission_type),
        }));
    }
    acls
}

/// ACLs for a DescribeAcls response. Those with the same pattern must be adjacent, as they are in [`Acls`](super::Acls).
pub fn to_resources(acls: &[&AclBinding]) -> Vec<DescribeAclsResource> {
    let description = |acl: &&AclBinding| {
        AclDescription::default()
            .with_principal(str_bytes(&acl.entry.principal))
            .with_host(str_bytes(&acl.entry.host))
            .with_operation(acl.entry.operation.code())
            .with_permission_type(acl.entry.permission_type.code())
    };
    let resource = |acls: &[&AclBinding]| {
        let pattern = &acls[0].pattern;
        DescribeAclsResource::default()
            .with_resource_type(pattern.resource_type.code())
            .with_resource_name(str_bytes(&pattern.name))
            .with_pattern_type(pattern.pattern_type.code())
            .with_acls(acls.iter().map(description).collect())
    };
    acls.chunk_by(|a, b| a.pattern == b.pattern).map(resource).collect()
}
