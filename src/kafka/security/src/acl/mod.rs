//! Access control lists: Kafka's model of an ACL, an index of a cluster's ACLs, and the authorizer that applies them.

mod authorizer;
mod binding;
mod codes;
mod filter;
mod index;
mod matching;
mod rule;
pub mod wire;
pub mod zookeeper;

#[cfg(test)]
mod tests;

pub use authorizer::{AUTHORIZER_CLASS_NAME, Authorizer, AuthorizerError, AuthorizerKind};
pub use binding::{AccessControlEntry, AclBinding, CLUSTER_NAME, ResourcePattern, WILDCARD, WILDCARD_PRINCIPAL};
pub use codes::{AclOperation, AclPermissionType, PatternType, ResourceType};
pub use filter::{AccessControlEntryFilter, AclBindingFilter, ResourcePatternFilter};
pub use index::Acls;
pub use matching::{Access, Mismatch};
pub use rule::Rule;
