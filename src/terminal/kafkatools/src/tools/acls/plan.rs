//! Turns the options into the resources and entries that a command is about.

use ottla_client::JavaError;
use ottla_java::{options::Parsed, throwable};
use ottla_security::acl::{
    AccessControlEntry,
    AclOperation::{self, *},
    AclPermissionType, CLUSTER_NAME, PatternType, ResourcePattern, ResourceType, WILDCARD,
};
use ottla_wire::KafkaVersion;
use std::collections::BTreeSet;

/// The options that name resources, in the order in which Kafka reads them.
const RESOURCES: [(&str, ResourceType); 6] = [
    ("topic", ResourceType::Topic),
    ("cluster", ResourceType::Cluster),
    ("group", ResourceType::Group),
    ("transactional-id", ResourceType::TransactionalId),
    ("delegation-token", ResourceType::DelegationToken),
    ("user-principal", ResourceType::User),
];
/// For `--producer` and `--consumer`, the option that enables each set of operations.
const ROLES: [(&str, ResourceType, &[AclOperation]); 5] = [
    ("producer", ResourceType::Topic, &[Write, Describe, Create]),
    ("producer", ResourceType::TransactionalId, &[Write, Describe]),
    ("idempotent", ResourceType::Cluster, &[IdempotentWrite]),
    ("consumer", ResourceType::Topic, &[Read, Describe]),
    ("consumer", ResourceType::Group, &[Read]),
];

/// A pattern with the entries to add or remove. For a removal, the pattern type can be a filter's.
pub(super) type Target = (ResourcePattern, BTreeSet<AccessControlEntry>);

/// An error that causes exit code 1.
pub(super) enum CommandError {
    /// A usage error, printed with the help.
    Usage(String),
    /// An exception.
    Exception(JavaError),
}

impl From<JavaError> for CommandError {
    fn from(error: JavaError) -> CommandError {
        CommandError::Exception(error)
    }
}

fn illegal_argument(message: impl Into<String>) -> CommandError {
    throwable("java.lang.IllegalArgumentException", message).into()
}

fn pattern_type(parsed: &Parsed) -> Result<PatternType, JavaError> {
    let name = parsed.one_of("resource-pattern-type", &["ANY", "MATCH", "LITERAL", "PREFIXED"])?;
    Ok(name.map_or(PatternType::Literal, PatternType::from_name))
}

/// The resources that the options name, without duplicates.
pub(super) fn patterns(parsed: &Parsed) -> Result<Vec<ResourcePattern>, JavaError> {
    let (pattern_type, mut patterns) = (pattern_type(parsed)?, Vec::new());
    let has_cluster = pattern_type == PatternType::Literal && (parsed.has("cluster") || parsed.has("idempotent"));
    for (option, resource_type) in RESOURCES {
        let names: Vec<&str> = match resource_type {
            ResourceType::Cluster => has_cluster.then_some(CLUSTER_NAME).into_iter().collect(),
            ResourceType::TransactionalId => parsed.values(option).iter().map(String::as_str).collect(),
            _ => parsed.values(option).iter().map(|name| name.trim()).collect(),
        };
        for pattern in names.into_iter().map(|name| ResourcePattern { resource_type, name: name.into(), pattern_type })
        {
            if !patterns.contains(&pattern) {
                patterns.push(pattern);
            }
        }
    }
    Ok(patterns)
}

/// The values of an option that takes principals.
pub(super) fn principals<'a>(parsed: &'a Parsed, option: &str) -> Result<BTreeSet<&'a str>, CommandError> {
    let check = |text: &'a String| match text.trim() {
        text if text.contains(':') => Ok(text),
        text => {
            Err(illegal_argument(format!("expected a string in format principalType:principalName but got {text}")))
        }
    };
    parsed.values(option).iter().map(check).collect()
}

/// An entry for each combination of principal, host and operation.
fn entries(parsed: &Parsed, operations: &[AclOperation]) -> Result<BTreeSet<AccessControlEntry>, CommandError> {
    let sides = [
        (principals(parsed, "allow-principal")?, "allow-host", AclPermissionType::Allow),
        (principals(parsed, "deny-principal")?, "deny-host", AclPermissionType::Deny),
    ];
    let mut entries = BTreeSet::new();
    for (principals, host_option, permission_type) in sides {
        let given = parsed.values(host_option).iter().map(|host| host.trim());
        let hosts = given.chain((!parsed.has(host_option)).then_some(WILDCARD));
        for (principal, host) in principals.into_iter().flat_map(|name| hosts.clone().map(move |host| (name, host))) {
            entries.extend(operations.iter().map(|&operation| AccessControlEntry {
                principal: principal.to_owned(),
                host: host.to_owned(),
                operation,
                permission_type,
            }));
        }
    }
    match entries.iter().any(|entry| entry.operation == Any) {
        true => Err(illegal_argument("operation must not be ANY")),
        false => Ok(entries),
    }
}

/// The targets of `--producer` and `--consumer`.
fn role_targets(parsed: &Parsed, patterns: &[ResourcePattern]) -> Result<Vec<Target>, CommandError> {
    let (cluster, mut targets) =
        ([ResourcePattern::literal(ResourceType::Cluster, CLUSTER_NAME)], Vec::<Target>::new());
    for (_, resource_type, operations) in ROLES.into_iter().filter(|(option, ..)| parsed.has(option)) {
        let patterns = if resource_type == ResourceType::Cluster { &cluster[..] } else { patterns };
        for pattern in patterns.iter().filter(|pattern| pattern.resource_type == resource_type) {
            let entries = entries(parsed, operations)?;
            match targets.iter_mut().find(|(other, _)| other == pattern) {
                Some((_, earlier)) => earlier.extend(entries),
                None => targets.push((pattern.clone(), entries)),
            }
        }
    }
    Ok(targets)
}

/// The targets of `--add` or `--remove`.
pub(super) fn targets(parsed: &Parsed, version: KafkaVersion) -> Result<Vec<Target>, CommandError> {
    let usage = |text: &str| Err(CommandError::Usage(text.to_owned()));
    let pattern_type = pattern_type(parsed)?;
    if parsed.has("add") && matches!(pattern_type, PatternType::Any | PatternType::Match) {
        return usage(&format!("A '--resource-pattern-type' value of '{pattern_type}' is not valid when adding acls."));
    }
    let patterns = patterns(parsed)?;
    let targets = if parsed.has("producer") || parsed.has("consumer") {
        role_targets(parsed, &patterns)?
    } else {
        let given = parsed.values("operation").iter().map(|name| AclOperation::from_pascal_name(name.trim()));
        let entries = entries(parsed, &given.chain((!parsed.has("operation")).then_some(All)).collect::<Vec<_>>())?;
        patterns.iter().map(|pattern| (pattern.clone(), entries.clone())).collect()
    };
    if patterns.is_empty() {
        return usage(
            "You must provide at least one resource: --topic <topic> or --cluster or --group <group> or \
             --delegation-token <Delegation Token ID>",
        );
    }
    targets.iter().try_for_each(|target| check_operations(target, version))?;
    if parsed.has("add") && targets.iter().any(|(_, entries)| entries.is_empty()) {
        return usage("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.");
    }
    Ok(targets)
}

fn check_operations((pattern, entries): &Target, version: KafkaVersion) -> Result<(), CommandError> {
    let supported = [pattern.resource_type.operations_in(version), &[All]].concat();
    if entries.iter().all(|entry| supported.contains(&entry.operation)) {
        return Ok(());
    }
    let list =
        |name: fn(&AclOperation) -> String, separator| supported.iter().map(name).collect::<Vec<_>>().join(separator);
    let list = match version {
        KafkaVersion::V2_8 => list(ToString::to_string, ","),
        KafkaVersion::V3_9 => list(|operation| operation.pascal_name(), ", "),
        KafkaVersion::V4_3 => format!("[{}]", list(ToString::to_string, ", ")),
    };
    Err(CommandError::Usage(format!("ResourceType {} only supports operations {list}", pattern.resource_type)))
}
