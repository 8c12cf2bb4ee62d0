//! The paths and contents of the ACL znodes.

use crate::acl::{
    AccessControlEntry, AclBinding, AclOperation, AclPermissionType, PatternType, ResourcePattern, ResourceType,
};
use ottla_wire::KafkaVersion;
use ottla_zookeeper::{CreateMode, Request, child_of};
use serde_json::Value;
use std::collections::BTreeSet;

const EXTENDED: &str = "/kafka-acl-extended";
/// For each pattern type, the parent of its ACLs and the parent of its change notifications.
pub(super) const STORES: [(PatternType, &str, &str); 2] = [
    (PatternType::Literal, "/kafka-acl", "/kafka-acl-changes"),
    (PatternType::Prefixed, "/kafka-acl-extended/prefixed", "/kafka-acl-extended-changes"),
];

/// Whether `AclAuthorizer` accepts an ACL: all its codes are known, and its name can be one segment of a path.
pub fn is_storable(AclBinding { pattern, entry }: &AclBinding) -> bool {
    let codes = [
        pattern.resource_type.code(),
        pattern.pattern_type.code(),
        entry.operation.code(),
        entry.permission_type.code(),
    ];
    !codes.contains(&0) && !pattern.name.contains('/')
}

/// The parents of the patterns' znodes, such as `/kafka-acl/Topic`.
pub(super) fn type_paths(version: KafkaVersion) -> Vec<String> {
    let last = if version == KafkaVersion::V2_8 { ResourceType::DelegationToken } else { ResourceType::User };
    let types = ResourceType::VALUES.iter().filter(|value| (ResourceType::Topic..=last).contains(value));
    types.flat_map(|value| STORES.map(|(_, root, _)| child_of(root, &value.pascal_name()))).collect()
}

/// The requests that create the znodes above the patterns and the notifications.
pub(super) fn create_parents(version: KafkaVersion) -> impl Iterator<Item = Request> {
    let roots = [EXTENDED].into_iter().chain(STORES.into_iter().flat_map(|(_, root, changes)| [root, changes]));
    roots.map(str::to_owned).chain(type_paths(version)).map(|path| Request::create(path, None, CreateMode::Persistent))
}

fn store_of(pattern: &ResourcePattern) -> (PatternType, &'static str, &'static str) {
    STORES[usize::from(pattern.pattern_type != PatternType::Literal)]
}

/// The path of a pattern's znode.
pub fn path_of(pattern: &ResourcePattern) -> String {
    format!("{}/{}/{}", store_of(pattern).1, pattern.resource_type.pascal_name(), pattern.name)
}

/// The pattern whose znode has this path.
pub(super) fn pattern_at(path: &str) -> Option<ResourcePattern> {
    STORES.into_iter().find_map(|(pattern_type, root, _)| {
        let (resource_type, name) = path.strip_prefix(root)?.strip_prefix('/')?.split_once('/')?;
        Some(ResourcePattern {
            resource_type: ResourceType::from_pascal_name(resource_type),
            name: name.into(),
            pattern_type,
        })
    })
}

/// The contents of a pattern's znode, with the fields in the order in which each version writes them.
pub(super) fn encode_entries(version: KafkaVersion, entries: &BTreeSet<AccessControlEntry>) -> String {
    let join = |a: &str, b: &str| if version == KafkaVersion::V2_8 { format!("{a},{b}") } else { format!("{b},{a}") };
    let field = |name: &str, value: &str| format!(r#""{name}":{}"#, Value::from(value));
    let encode = |entry: &AccessControlEntry| {
        let permission = field("permissionType", &entry.permission_type.pascal_name());
        let rest = join(&field("operation", &entry.operation.pascal_name()), &field("host", &entry.host));
        format!("{{{},{permission},{rest}}}", field("principal", &entry.principal))
    };
    let acls = format!(r#""acls":[{}]"#, entries.iter().map(encode).collect::<Vec<_>>().join(","));
    format!("{{{}}}", join(r#""version":1"#, &acls))
}

/// The entries in a znode. As in Kafka, data that is not JSON has none. An incomplete entry is skipped.
pub(super) fn decode_entries(data: &[u8]) -> BTreeSet<AccessControlEntry> {
    let json: Value = serde_json::from_slice(data).unwrap_or_default();
    let decode = |entry: &Value| {
        Some(AccessControlEntry {
            principal: entry["principal"].as_str()?.to_owned(),
            host: entry["host"].as_str()?.to_owned(),
            operation: AclOperation::from_pascal_name(entry["operation"].as_str()?),
            permission_type: AclPermissionType::from_pascal_name(entry["permissionType"].as_str()?),
        })
    };
    json["acls"].as_array().into_iter().flatten().filter_map(decode).collect()
}

/// The request that creates a change notification, so that brokers reload the ACLs of a pattern.
pub(super) fn notification_request(pattern: &ResourcePattern) -> Request {
    let ResourcePattern { resource_type, name, pattern_type } = pattern;
    let data = match pattern_type {
        PatternType::Literal => format!("{resource_type}:{name}"),
        _ => format!(
            r#"{{"version":1,"resourceType":"{resource_type}","name":{},"patternType":"{pattern_type}"}}"#,
            Value::from(name.as_str())
        ),
    };
    Request::create(child_of(store_of(pattern).2, "acl_changes_"), Some(data.into()), CreateMode::PersistentSequential)
}

/// The pattern that a change notification of either format names.
pub(super) fn parse_notification(data: &[u8]) -> Option<ResourcePattern> {
    if let Ok(json) = serde_json::from_slice::<Value>(data) {
        let resource_type = ResourceType::from_name(json["resourceType"].as_str()?);
        return Some(ResourcePattern::prefixed(resource_type, json["name"].as_str()?));
    }
    let (resource_type, name) = str::from_utf8(data).ok()?.split_once(':')?;
    Some(ResourcePattern::literal(ResourceType::from_name(resource_type), name))
}
