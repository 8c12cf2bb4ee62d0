//! Kafka's two authorizers. They apply the same rules in the same order: super users, Deny ACLs, Allow ACLs, the default.

use super::{
    Access, AclBinding, AclOperation, Acls, PatternType, ResourceType, Rule, WILDCARD, WILDCARD_PRINCIPAL,
    index::{PatternAcls, acls_for_principal},
};
use crate::{KafkaPrincipal, messages::msg};
use ottla_wire::KafkaVersion;
use std::sync::Arc;

/// The setting that turns authorization on.
pub const AUTHORIZER_CLASS_NAME: &str = "authorizer.class.name";
/// The resource that `StandardAuthorizer` tries first when it is asked about a whole resource type.
const PROBE_NAME: &str = "hardcode";

/// Which of Kafka's authorizers a server runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AuthorizerKind {
    /// `StandardAuthorizer`, whose ACLs are in the metadata log.
    Standard,
    /// `AclAuthorizer`, whose ACLs are in ZooKeeper.
    ZooKeeper,
}

impl AuthorizerKind {
    /// The authorizer of the lab's clusters of this version.
    pub fn for_version(version: KafkaVersion) -> AuthorizerKind {
        if version.has_zookeeper() { Self::ZooKeeper } else { Self::Standard }
    }

    /// The value of `authorizer.class.name`.
    pub const fn class_name(self) -> &'static str {
        match self {
            Self::Standard => "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            Self::ZooKeeper => "kafka.security.authorizer.AclAuthorizer",
        }
    }
}

/// Why a server cannot create its authorizer. `Display` prints the Java exception.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AuthorizerError {
    /// This version of Kafka has no such authorizer.
    #[error("java.lang.ClassNotFoundException: {class}")]
    ClassNotFound {
        /// The value of `authorizer.class.name`.
        class: String,
        /// The authorizer that this version has.
        available: AuthorizerKind,
    },
    /// An entry of `super.users` has no type.
    #[error("java.lang.IllegalArgumentException: expected a string in format principalType:principalName but got {0}")]
    InvalidSuperUser(String),
    /// `allow.everyone.if.no.acl.found` is not a boolean. Only `AclAuthorizer` checks this.
    #[error("java.lang.IllegalArgumentException: For input string: \"{0}\"")]
    InvalidBoolean(String),
}

impl AuthorizerError {
    /// Ottla's hint on how to fix the setting.
    pub fn hint(&self) -> String {
        match self {
            Self::ClassNotFound { available, .. } => msg!(acl_hint_class, class = available.class_name()),
            Self::InvalidSuperUser(_) => msg!(acl_hint_super_users).to_owned(),
            Self::InvalidBoolean(_) => msg!(acl_hint_boolean).to_owned(),
        }
    }
}

/// A server's authorizer. It holds the settings; the ACLs are an argument of each decision. It is cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Authorizer {
    kind: AuthorizerKind,
    super_users: Arc<[String]>,
    allows_if_no_acl: bool,
}

impl Authorizer {
    /// Reads `authorizer.class.name`, `super.users` and `allow.everyone.if.no.acl.found` with `setting`. Returns `None` if the
    /// first is missing or blank.
    pub fn from_settings<'a>(
        version: KafkaVersion,
        setting: &dyn Fn(&str) -> Option<&'a str>,
    ) -> Result<Option<Authorizer>, AuthorizerError> {
        let setting = |key| setting(key).map(str::trim);
        let Some(class) = setting(AUTHORIZER_CLASS_NAME).filter(|class| !class.is_empty()) else { return Ok(None) };
        let kind = AuthorizerKind::for_version(version);
        // Kafka 2.8 still has the predecessor of `AclAuthorizer`, as a wrapper around it.
        let is_predecessor = version == KafkaVersion::V2_8 && class == "kafka.security.auth.SimpleAclAuthorizer";
        if class != kind.class_name() && !is_predecessor {
            return Err(AuthorizerError::ClassNotFound { class: class.to_owned(), available: kind });
        }
        let super_users = setting("super.users").unwrap_or_default().split(';').map(str::trim);
        let super_users: Arc<[String]> = super_users.filter(|user| !user.is_empty()).map(str::to_owned).collect();
        if let Some(user) = super_users.iter().find(|user| !user.contains(':')) {
            return Err(AuthorizerError::InvalidSuperUser(user.clone()));
        }
        let default = setting("allow.everyone.if.no.acl.found").unwrap_or("false");
        let allows_if_no_acl = default.eq_ignore_ascii_case("true");
        if kind == AuthorizerKind::ZooKeeper && !allows_if_no_acl && !default.eq_ignore_ascii_case("false") {
            return Err(AuthorizerError::InvalidBoolean(default.to_owned()));
        }
        Ok(Some(Authorizer { kind, super_users, allows_if_no_acl }))
    }

    /// Which authorizer this is.
    pub fn kind(&self) -> AuthorizerKind {
        self.kind
    }

    /// The principals in `super.users`.
    pub fn super_users(&self) -> &[String] {
        &self.super_users
    }

    /// Whether a principal is in `super.users`, where `User:*` is not a wildcard.
    pub fn is_super_user(&self, principal: &KafkaPrincipal) -> bool {
        self.super_users.iter().any(|user| user == principal.as_str())
    }

    /// The value of `allow.everyone.if.no.acl.found`.
    pub fn allows_everyone_if_no_acl_found(&self) -> bool {
        self.allows_if_no_acl
    }

    /// Decides a request. Of several ACLs that could decide it, the rule names one with the most specific pattern.
    pub fn authorize(&self, acls: &Acls, access: &Access<'_>) -> Rule {
        if self.is_super_user(access.principal) {
            return Rule::SuperUser;
        }
        let (mut has_acls, mut allow) = (false, None);
        for pattern in acls.applying_to(access.resource_type, access.name) {
            has_acls = true;
            let applying = || acls_for_client(pattern, access).filter(|acl| access.has_operation_of(&acl.entry));
            // Kafka's log names the first Deny in this order.
            let denials = applying().filter(|acl| !acl.is_allow());
            if let Some(deny) = denials.min_by_key(|acl| (acl.entry.operation, &acl.entry.principal)) {
                return Rule::Acl(deny.clone());
            }
            allow = allow.or_else(|| applying().next());
        }
        match allow {
            Some(acl) => Rule::Acl(acl.clone()),
            None if self.allows_if_no_acl && !has_acls => Rule::DefaultAllow,
            None => Rule::DefaultDeny,
        }
    }

    /// Whether a client may do an operation on at least one resource of a type (`authorizeByResourceType`). An idempotent
    /// producer needs this for Write on topics. Implied operations do not count.
    pub fn authorize_by_resource_type(
        &self,
        acls: &Acls,
        principal: &KafkaPrincipal,
        host: &str,
        operation: AclOperation,
        resource_type: ResourceType,
    ) -> bool {
        let access = Access { principal, host, operation, resource_type, name: PROBE_NAME };
        let is_standard = self.kind == AuthorizerKind::Standard;
        if self.is_super_user(principal) || (is_standard && self.authorize(acls, &access).is_allowed()) {
            return true;
        }
        let has_operation = |acl: &&Arc<AclBinding>| [AclOperation::All, operation].contains(&acl.entry.operation);
        let client_acls = acls
            .for_resource_type(resource_type)
            .flat_map(|pattern| acls_for_client(pattern, &access))
            .filter(has_operation);
        let (allows, denials): (Vec<_>, Vec<_>) = client_acls.partition(|acl| acl.is_allow());
        let is_wildcard =
            |acl: &AclBinding| acl.pattern.pattern_type == PatternType::Literal && acl.pattern.name == WILDCARD;
        if denials.iter().any(|deny| is_wildcard(deny)) {
            return false;
        }
        let is_overruled = |allow: &AclBinding| {
            denials.iter().any(|deny| match deny.pattern.pattern_type {
                PatternType::Prefixed => allow.pattern.name.starts_with(&deny.pattern.name),
                _ => allow.pattern == deny.pattern,
            })
        };
        (!is_standard && self.allows_if_no_acl) || allows.iter().any(|allow| is_wildcard(allow) || !is_overruled(allow))
    }
}

/// The ACLs of one pattern that apply to a request's principal and host.
fn acls_for_client<'a>(pattern: &'a PatternAcls, access: &Access<'_>) -> impl Iterator<Item = &'a Arc<AclBinding>> {
    let (for_principal, for_wildcard) =
        (acls_for_principal(pattern, access.principal.as_str()), acls_for_principal(pattern, WILDCARD_PRINCIPAL));
    for_principal.iter().chain(for_wildcard).filter(|acl| access.is_from_host_of(&acl.entry))
}
