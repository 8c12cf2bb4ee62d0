//! The authorizer's answer, and its line in the log.

use super::{Access, AclBinding, AuthorizerKind};
use std::{
    fmt::{Display, Formatter, Result},
    sync::Arc,
};

/// The rule that decided a request. `Display` prints it as `StandardAuthorizer` logs it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// Allowed: the principal is in `super.users`.
    SuperUser,
    /// Allowed or denied by this ACL.
    Acl(Arc<AclBinding>),
    /// Allowed: the resource has no ACLs, and `allow.everyone.if.no.acl.found` is `true`.
    DefaultAllow,
    /// Denied: no ACL allows it.
    DefaultDeny,
}

impl Rule {
    /// Whether the request is allowed.
    pub fn is_allowed(&self) -> bool {
        match self {
            Rule::SuperUser | Rule::DefaultAllow => true,
            Rule::Acl(acl) => acl.is_allow(),
            Rule::DefaultDeny => false,
        }
    }

    /// The message of `kafka.authorizer.logger` for this decision. `api` is a name such as `Metadata`, and `references` is how
    /// often the request names the resource.
    pub fn log_message(&self, kind: AuthorizerKind, access: &Access<'_>, api: &str, references: usize) -> String {
        let Access { principal, host, operation, resource_type, name } = *access;
        let result = if self.is_allowed() { "Allowed" } else { "Denied" };
        let (operation, rule) = match kind {
            AuthorizerKind::Standard => (format!("operation = {operation}"), format!(" based on rule {self}")),
            AuthorizerKind::ZooKeeper => (format!("Operation = {}", operation.pascal_name()), String::new()),
        };
        format!(
            "Principal = {principal} is {result} {operation} from host = {host} on resource = {}:LITERAL:{name} \
             for request = {api} with resourceRefCount = {references}{rule}",
            resource_type.pascal_name()
        )
    }
}

impl Display for Rule {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let AclBinding { pattern, entry } = match self {
            Rule::SuperUser => return f.write_str("SuperUser"),
            Rule::DefaultAllow => return f.write_str("DefaultAllow"),
            Rule::DefaultDeny => return f.write_str("DefaultDeny"),
            Rule::Acl(acl) => &**acl,
        };
        write!(
            f,
            "MatchingAcl(acl=StandardAcl[resourceType={}, resourceName={}, patternType={}, principal={}, host={}, \
             operation={}, permissionType={}])",
            pattern.resource_type,
            pattern.name,
            pattern.pattern_type,
            entry.principal,
            entry.host,
            entry.operation,
            entry.permission_type
        )
    }
}
