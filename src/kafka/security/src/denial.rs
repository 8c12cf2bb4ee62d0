//! The event that a server reports when its authorizer refuses an operation.

use crate::{
    KafkaPrincipal,
    acl::{Access, AclOperation, AuthorizerKind, ResourceType, Rule},
};
use ottla_wire::api::api_name;
use ottla_world::ConnectionId;
use std::fmt::{Display, Formatter, Result};

/// A refusal by a broker's or controller's authorizer, reported with `Context::note`. `Display` prints its log message.
///
/// Clients retry, so a node reports a connection's refusal only once in 10 seconds; its log has every one. A resource that is
/// only left out of a list is not reported. An idempotent producer without Write on any topic is reported as lacking
/// IdempotentWrite on the cluster, which Kafka does not log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denial {
    /// The connection on which the request arrived. For a forwarded request, it is the broker's connection to the controller.
    pub connection: ConnectionId,
    /// Whether a broker forwarded the request for its client.
    pub is_forwarded: bool,
    /// The client's principal, also for a forwarded request.
    pub principal: KafkaPrincipal,
    /// The client's IP address.
    pub host: String,
    /// The operation that was refused.
    pub operation: AclOperation,
    /// The type of the resource.
    pub resource_type: ResourceType,
    /// The name of the resource.
    pub resource_name: String,
    /// The API key of the request.
    pub api_key: i16,
    /// How often the request names the resource (`resourceRefCount`).
    pub references: usize,
    /// The Deny ACL that decided, or [`Rule::DefaultDeny`].
    pub rule: Rule,
    /// The authorizer that decided.
    pub authorizer: AuthorizerKind,
}

impl Denial {
    /// What the client asked for.
    pub fn access(&self) -> Access<'_> {
        let Denial { principal, host, operation, resource_type, resource_name, .. } = self;
        Access { principal, host, operation: *operation, resource_type: *resource_type, name: resource_name }
    }
}

impl Display for Denial {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(&self.rule.log_message(self.authorizer, &self.access(), api_name(self.api_key), self.references))
    }
}
