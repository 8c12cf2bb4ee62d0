//! Servers that a person starts by hand, on the machine where the terminals are. Serves `kafka-server-start`; invariant: such a
//! server is the same broker and the same controller that every lab has, with what its configuration file says.

mod beside;
mod cluster_id;
mod discovery;
mod listeners;
mod node;
mod plan;
mod restart;
mod said;
mod start;

pub(crate) use beside::ZooKeeperServer;
pub(crate) use node::ServerNode;
pub(crate) use plan::ServerPlan;
pub(crate) use restart::from_edited_file;
pub(crate) use start::unpack;
