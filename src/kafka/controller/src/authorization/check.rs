//! Authorization checks for one request (`AuthHelper`). Callers name the resources, and the API's [`Requirement`] gives the ACL
//! operations.

use super::Caller;
use crate::{CLIENT_ADDRESS, MetadataImage};
use ottla_security::{
    Denial, KafkaPrincipal,
    acl::{Access, AclOperation, Authorizer, CLUSTER_NAME, ResourceType, Rule},
    authorization::{Requirement, Server},
};
use ottla_wire::ApiKey;

/// The effect of a denial on the request, which determines how the denial is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The client gets an error.
    Refused,
    /// The client gets an error, and Kafka logs nothing.
    RefusedWithoutLog,
    /// The resource is left out of the response. This is only logged.
    Hidden,
}

/// Authorizes one request's access to resources, and collects the denials.
#[derive(Debug)]
pub struct Check<'a> {
    /// The server that received the request.
    pub server: Server,
    /// The metadata, with the ACLs.
    pub image: &'a MetadataImage,
    /// The ACL operations that the request's API requires.
    pub requirement: &'static Requirement,
    pub(super) authorizer: &'a Authorizer,
    pub(super) caller: &'a Caller,
    pub(super) principal: &'a KafkaPrincipal,
    pub(super) denials: Vec<(Denial, Outcome)>,
}

impl Check<'_> {
    /// Whether the client is in `super.users`.
    pub fn is_super_user(&self) -> bool {
        self.authorizer.is_super_user(self.principal)
    }

    /// Whether the request is authorized for a resource. Records a denial if it is not.
    pub fn allows(&mut self, resource_type: ResourceType, name: &str) -> bool {
        self.decide(self.requirement, (resource_type, name), 1, Outcome::Refused)
    }

    /// Whether the request is authorized for the cluster resource.
    pub fn allows_cluster(&mut self) -> bool {
        self.allows(ResourceType::Cluster, CLUSTER_NAME)
    }

    /// Whether the request is authorized for a topic. `partitions` is the reference count that a denial reports.
    pub fn allows_partitions(&mut self, topic: &str, partitions: usize) -> bool {
        self.decide(self.requirement, (ResourceType::Topic, topic), partitions, Outcome::Refused)
    }

    /// Like [`Check::allows`], but checks the operation that `api` requires.
    pub fn allows_as(&mut self, api: ApiKey, resource_type: ResourceType, name: &str) -> bool {
        let requirement = Requirement::of(self.server, api as i16);
        requirement.is_some_and(|requirement| self.decide(requirement, (resource_type, name), 1, Outcome::Refused))
    }

    /// Whether the response may list a resource.
    pub fn shows(&mut self, resource_type: ResourceType, name: &str) -> bool {
        self.decide(self.requirement, (resource_type, name), 1, Outcome::Hidden)
    }

    /// Whether the response may reveal that a topic exists.
    pub(super) fn reveals(&mut self, topic: &str) -> bool {
        let requirement = Requirement::of(self.server, ApiKey::Metadata as i16);
        let resource = (ResourceType::Topic, topic);
        self.has_cluster_alternative(self.requirement)
            || requirement.is_some_and(|requirement| self.decide(requirement, resource, 1, Outcome::Hidden))
    }

    /// Whether a request of this API could use a resource. A denial is not logged (`logIfDenied = false`).
    pub fn would_allow(&self, api: ApiKey, resource_type: ResourceType, name: &str) -> bool {
        Requirement::of(self.server, api as i16).is_some_and(|requirement| {
            let operation = requirement.operation_on(resource_type);
            self.has_cluster_alternative(requirement)
                || operation.is_some_and(|operation| self.is_authorized(operation, resource_type, name))
        })
    }

    /// Whether the client may get a producer ID without a transactional ID.
    pub fn allows_idempotence(&mut self) -> bool {
        let on_any_topic = |operation| {
            let acls = self.image.acls();
            self.authorizer.authorize_by_resource_type(
                acls,
                self.principal,
                CLIENT_ADDRESS,
                operation,
                ResourceType::Topic,
            )
        };
        self.requirement.operation_on(ResourceType::Topic).is_some_and(on_any_topic)
            || self.decide(self.requirement, (ResourceType::Cluster, CLUSTER_NAME), 1, Outcome::RefusedWithoutLog)
    }

    /// The bit field of the operations that the client may do on a resource (`AuthHelper.authorizedOperations`).
    pub fn operations(&self, resource_type: ResourceType, name: &str) -> i32 {
        let is_supported = |operation: &&AclOperation| {
            let is_configs = matches!(operation, AclOperation::DescribeConfigs | AclOperation::AlterConfigs);
            !(is_configs && resource_type == ResourceType::Group && self.server.has_zookeeper())
        };
        let supported = resource_type.operations().iter().filter(is_supported);
        let allowed = supported.filter(|operation| self.is_authorized(**operation, resource_type, name));
        allowed.fold(0, |bits, operation| bits | (1 << operation.code()))
    }

    /// The bit field of authorized operations on the cluster. It is 0 for a client that may not describe the cluster.
    pub fn cluster_operations(&mut self) -> i32 {
        let requirement = Requirement::of(self.server, ApiKey::Metadata as i16);
        let cluster = (ResourceType::Cluster, CLUSTER_NAME);
        match requirement.is_some_and(|requirement| self.decide(requirement, cluster, 1, Outcome::Hidden)) {
            true => self.operations(ResourceType::Cluster, CLUSTER_NAME),
            false => 0,
        }
    }

    fn rule(&self, operation: AclOperation, resource_type: ResourceType, name: &str) -> Rule {
        let access = Access { principal: self.principal, host: CLIENT_ADDRESS, operation, resource_type, name };
        self.authorizer.authorize(self.image.acls(), &access)
    }

    fn is_authorized(&self, operation: AclOperation, resource_type: ResourceType, name: &str) -> bool {
        self.rule(operation, resource_type, name).is_allowed()
    }

    fn has_cluster_alternative(&self, requirement: &Requirement) -> bool {
        requirement
            .cluster_alternative
            .is_some_and(|operation| self.is_authorized(operation, ResourceType::Cluster, CLUSTER_NAME))
    }

    fn decide(
        &mut self,
        requirement: &Requirement,
        (resource_type, name): (ResourceType, &str),
        references: usize,
        outcome: Outcome,
    ) -> bool {
        let Some(operation) = requirement.operation_on(resource_type) else { return false };
        let rule = self.rule(operation, resource_type, name);
        if rule.is_allowed() || self.has_cluster_alternative(requirement) {
            return true;
        }
        let denial = Denial {
            connection: self.caller.connection,
            is_forwarded: self.caller.is_forwarded,
            principal: self.principal.clone(),
            host: CLIENT_ADDRESS.to_owned(),
            operation,
            resource_type,
            resource_name: name.to_owned(),
            api_key: self.caller.api_key,
            references,
            rule,
            authorizer: self.authorizer.kind(),
        };
        self.denials.push((denial, outcome));
        false
    }
}
