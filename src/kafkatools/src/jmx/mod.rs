//! What `kafka-jmx.sh` and the lab exchange in place of JMX's protocol.
//!
//! The tool asks its host with [`QUERY`] and a port. The answer is status 0 and all attributes of the process on that port,
//! or one of the other statuses here.

use crate::tools::JavaProcess;
use ottla_world::{Pid, World};

/// The first word of the question.
pub const QUERY: &str = "jmx";
/// No process listens on the port.
pub const REFUSED: u8 = 1;
/// The process is paused or unreachable.
pub const NO_RESPONSE: u8 = 2;

/// One attribute of an MBean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attribute {
    /// The MBean's object name.
    pub object: String,
    /// The attribute's name.
    pub name: String,
    /// Its value, as Java prints it.
    pub value: String,
}

/// The text of an answer. Names and values contain no tabs or line breaks.
pub fn encode(attributes: &[Attribute]) -> String {
    attributes.iter().map(|Attribute { object, name, value }| format!("{object}\t{name}\t{value}\n")).collect()
}

/// The `JMX_PORT` that a Java program was started with.
pub fn port_of(world: &World, pid: Pid) -> Option<u16> {
    world.process::<JavaProcess>(pid)?.variable("JMX_PORT")?.parse().ok()
}

/// The attributes of the producer and the consumer in a Java program.
pub fn client_attributes(_world: &World, _pid: Pid) -> Vec<Attribute> {
    Vec::new()
}
