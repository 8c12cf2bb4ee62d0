//! Compares what the authorizer would decide for a user with the access that a lesson lists.
//!
//! An entry of such a list is `OPERATIONS TYPE NAME`, as in `Read,Write Topic orders`. A name that ends with `*` is a prefix.

use crate::{Facts, messages::msg};
use ottla_security::{
    KafkaPrincipal,
    acl::{Access, AclBinding, AclOperation, CLUSTER_NAME, PatternType, ResourceType, Rule, WILDCARD},
};

/// Appended to a prefix to form a name that no literal ACL matches. That name represents all others with the prefix.
const ANY_SUFFIX: char = '…';
/// The address of the terminals' machine.
const CLIENT_HOST: &str = "127.0.0.1";
/// An address that represents all hosts that no ACL names.
const OTHER_HOST: &str = "192.0.2.1";

const RESOURCE_TYPES: [ResourceType; 6] = [
    ResourceType::Topic,
    ResourceType::Group,
    ResourceType::Cluster,
    ResourceType::TransactionalId,
    ResourceType::DelegationToken,
    ResourceType::User,
];

/// One operation on one resource, or on those with a prefix.
struct Entry {
    operation: AclOperation,
    resource_type: ResourceType,
    /// A prefix ends with [`ANY_SUFFIX`].
    name: String,
}

impl Entry {
    fn parse_all(texts: &[String]) -> Result<Vec<Entry>, String> {
        let mut entries = Vec::new();
        for text in texts {
            let invalid = || msg!(goal_invalid_access, text);
            let [operations, resource_type, name] = text.split(' ').collect::<Vec<_>>()[..] else {
                return Err(invalid());
            };
            let resource_type = ResourceType::from_pascal_name(resource_type);
            let name = name.strip_suffix('*').map_or(name.to_owned(), with_any_suffix);
            for operation in operations.split(',').map(AclOperation::from_pascal_name) {
                if !resource_type.operations().contains(&operation) {
                    return Err(invalid());
                }
                entries.push(Entry { operation, resource_type, name: name.clone() });
            }
        }
        Ok(entries)
    }

    fn covers(&self, other: &Entry) -> bool {
        let has_name =
            self.name.strip_suffix(ANY_SUFFIX).map_or(self.name == other.name, |prefix| other.name.starts_with(prefix));
        let has_operation = self.operation == other.operation || self.operation.implies(other.operation);
        self.resource_type == other.resource_type && has_name && has_operation
    }

    fn decide(&self, facts: &Facts<'_>, principal: &KafkaPrincipal, host: &str) -> Result<Rule, String> {
        let access =
            Access { principal, host, operation: self.operation, resource_type: self.resource_type, name: &self.name };
        facts.lab.security().decide(&access).ok_or_else(|| msg!(goal_no_authorizer).to_owned())
    }

    /// A phrase such as "Read on the topic orders".
    fn describe(&self) -> String {
        let (scope, name) = match self.name.strip_suffix(ANY_SUFFIX) {
            _ if self.resource_type == ResourceType::Cluster => ("cluster", ""),
            Some("") => ("all", ""),
            Some(prefix) => ("prefix", prefix),
            None => ("one", &*self.name),
        };
        let kind = self.resource_type.name().to_lowercase().replace('_', " ");
        msg!(goal_access, scope, operation = self.operation.pascal_name(), kind, name)
    }
}

/// Fails with the first entry that the user is not allowed.
pub(crate) fn require_allowed(facts: &Facts<'_>, user: &str, access: &[String]) -> Result<(), String> {
    let (principal, acls) = (KafkaPrincipal::user(user), facts.lab.security().acls());
    let listed = Entry::parse_all(access)?;
    let narrower: Vec<Entry> = listed.iter().flat_map(|entry| narrower_prefixes(facts, &acls, entry)).collect();
    for entry in listed.iter().chain(&narrower) {
        match entry.decide(facts, &principal, CLIENT_HOST)? {
            rule if rule.is_allowed() => {}
            Rule::Acl(_) => return Err(msg!(goal_denied_by_acl, user, access = entry.describe())),
            _ => return Err(msg!(goal_not_allowed, user, access = entry.describe())),
        }
    }
    Ok(())
}

/// Fails with the first entry that the user is allowed, from any host.
pub(crate) fn require_denied(facts: &Facts<'_>, user: &str, access: &[String]) -> Result<(), String> {
    require_all_denied(facts, user, &Entry::parse_all(access)?)
}

/// Fails with something that the user is allowed and `access` does not cover.
pub(crate) fn require_only(facts: &Facts<'_>, user: &str, access: &[String]) -> Result<(), String> {
    let (listed, acls) = (Entry::parse_all(access)?, facts.lab.security().acls());
    let mut others = Vec::new();
    for resource_type in RESOURCE_TYPES {
        for name in distinct_names(facts, &acls, resource_type) {
            let entry = |operation: &AclOperation| Entry { operation: *operation, resource_type, name: name.clone() };
            others.extend(resource_type.operations().iter().map(entry));
        }
    }
    others.retain(|other| !listed.iter().any(|entry| entry.covers(other)));
    require_all_denied(facts, user, &others)
}

fn require_all_denied(facts: &Facts<'_>, user: &str, entries: &[Entry]) -> Result<(), String> {
    let (principal, acls) = (KafkaPrincipal::user(user), facts.lab.security().acls());
    let mut hosts = vec![CLIENT_HOST];
    for host in acls.iter().map(|acl| if acl.entry.host == WILDCARD { OTHER_HOST } else { &acl.entry.host }) {
        if !hosts.contains(&host) {
            hosts.push(host);
        }
    }
    for (host, entry) in hosts.into_iter().flat_map(|host| entries.iter().map(move |entry| (host, entry))) {
        match entry.decide(facts, &principal, host)? {
            Rule::SuperUser => return Err(msg!(goal_super_user, user)),
            ref rule @ Rule::Acl(ref acl) if rule.is_allowed() && is_general(acl) && host == CLIENT_HOST => {
                let (principal, operation) = (&acl.entry.principal, acl.entry.operation.pascal_name());
                return Err(msg!(goal_too_wide_acl, user, access = entry.describe(), principal, operation));
            }
            rule if rule.is_allowed() => {
                let host = if host == CLIENT_HOST { "own" } else { "other" };
                return Err(msg!(goal_too_wide, user, access = entry.describe(), host));
            }
            _ => {}
        }
    }
    Ok(())
}

/// Whether an ACL applies to all users or to all operations. Feedback names such an ACL, because a learner who searches
/// the ACLs for their user and operation would miss it.
fn is_general(acl: &AclBinding) -> bool {
    acl.entry.operation == AclOperation::All || acl.entry.principal == "User:*"
}

/// An entry for each prefixed ACL pattern that `entry` covers, because a Deny ACL for `pay.c` removes a part of
/// `pay.*`. A prefix that equals an existing topic's name is skipped, so that a learner may use it to deny that one
/// topic.
fn narrower_prefixes(facts: &Facts<'_>, acls: &[AclBinding], entry: &Entry) -> Vec<Entry> {
    let patterns = acls.iter().map(|acl| &acl.pattern).filter(|pattern| {
        pattern.pattern_type == PatternType::Prefixed
            && facts.view.topics.iter().all(|topic| topic.name != pattern.name)
    });
    let entries = patterns.map(|pattern| Entry {
        operation: entry.operation,
        resource_type: pattern.resource_type,
        name: with_any_suffix(&pattern.name),
    });
    entries.filter(|narrower| entry.covers(narrower)).collect()
}

/// A name for each set of resources that the ACLs can tell apart. Existing topics come first, as the clearest examples.
fn distinct_names(facts: &Facts<'_>, acls: &[AclBinding], resource_type: ResourceType) -> Vec<String> {
    if resource_type == ResourceType::Cluster {
        return vec![CLUSTER_NAME.to_owned()];
    }
    let is_topic = resource_type == ResourceType::Topic;
    let topics = facts.view.topics.iter().filter(|topic| is_topic && !topic.internal);
    let mut names: Vec<String> = topics.map(|topic| topic.name.clone()).collect();
    names.push(with_any_suffix(""));
    for pattern in acls.iter().map(|acl| &acl.pattern).filter(|pattern| pattern.resource_type == resource_type) {
        // No topic can have a name such as `orders.*`.
        if pattern.name == WILDCARD || (is_topic && pattern.name.contains('*')) {
            continue;
        }
        if pattern.pattern_type == PatternType::Prefixed {
            names.push(with_any_suffix(&pattern.name));
        }
        names.push(pattern.name.clone());
    }
    names
}

fn with_any_suffix(prefix: &str) -> String {
    format!("{prefix}{ANY_SUFFIX}")
}
