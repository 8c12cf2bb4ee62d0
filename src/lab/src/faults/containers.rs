//! The host side of `docker stop`, `kill` and `start`, which act on a container's broker as `fault` does.

use super::{FaultCommand, FaultTarget};
use crate::{
    Lab,
    protocol::{NodeAction, NodeState},
};
use ottla_shell::CONTAINER_STOPPING;

impl Lab {
    /// Applies a request to the brokers in these containers, and returns a response code and an error message.
    /// A request to stop or kill them is repeated until they have exited.
    pub(super) fn control_containers(&mut self, request: &str, names: &[&str]) -> (u8, String) {
        let is_named = |id: &i32| self.config().container_name(*id).is_some_and(|name| names.contains(&name.as_str()));
        let brokers: Vec<i32> = self.config().broker_ids().filter(is_named).collect();
        let mut is_stopping = false;
        for id in brokers {
            let state = self.cluster.state(&self.world, id);
            let is_down = matches!(state, NodeState::Down | NodeState::NoPower);
            is_stopping |= request != "start" && !is_down;
            let action = match request {
                "start" if is_down => NodeAction::Start,
                "stop" if state == NodeState::Running => NodeAction::Stop,
                "kill" if !is_down => NodeAction::Kill,
                _ => continue,
            };
            if let Err(message) = self.obey(&FaultCommand::Node(FaultTarget::Node(id), action)) {
                return (1, message);
            }
        }
        (if is_stopping { CONTAINER_STOPPING } else { 0 }, String::new())
    }
}
