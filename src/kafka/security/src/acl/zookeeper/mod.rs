//! How `AclAuthorizer` stores ACLs in ZooKeeper. Brokers and `kafka-acls.sh --authorizer-properties` share this code.
//!
//! Each pattern has one znode with its entries. A writer also creates a change notification, which makes every reader fetch that
//! znode again.

mod store;
mod znodes;

#[cfg(test)]
mod tests;

pub use store::{AclChange, ChangeOutcome, Purpose, ZkAclStore};
pub use znodes::{is_storable, path_of};
