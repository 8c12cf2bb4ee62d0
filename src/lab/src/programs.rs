//! The client programs that exited most recently, so that the diagram can still name them. Only programs that had a
//! card in the diagram are included.

use crate::{
    Cluster,
    protocol::{EndedClient, LAPTOP},
};
use ottla_collections::OrderedMap;
use ottla_world::{Pid, ProcessInfo, TraceEvent, World};
use std::sync::Arc;

/// The maximum number of exited programs to store.
const MAX_ENDED_PROGRAMS: usize = 40;

/// The programs that have a Kafka client. Checkpoints share them, copy-on-write.
#[derive(Clone, Debug, Default)]
pub(crate) struct Programs {
    running: Arc<OrderedMap<Pid, EndedClient>>,
    ended: Arc<Vec<EndedClient>>,
}

impl Programs {
    /// The programs that have exited, oldest first.
    pub(crate) fn ended(&self) -> &[EndedClient] {
        &self.ended
    }

    /// Records a trace event.
    pub(crate) fn observe(&mut self, world: &World, cluster: &Cluster, shells: &[Pid], event: &TraceEvent) {
        match event {
            TraceEvent::Opened { client, server, .. } if is_node(world, cluster, *server) => {
                self.meet(world, cluster, shells, *client);
            }
            // A client that cannot reach any broker opens no connection, but it prints an error.
            TraceEvent::Printed { pid, .. } if !self.running.contains_key(pid) && has_client(world, *pid) => {
                self.meet(world, cluster, shells, *pid);
            }
            // `Started` for a known process means that another program has replaced it.
            TraceEvent::Started { pid, .. } | TraceEvent::Exited { pid, .. } if self.running.contains_key(pid) => {
                let ended = Arc::make_mut(&mut self.ended);
                ended.extend(Arc::make_mut(&mut self.running).remove(pid));
                let surplus = ended.len().saturating_sub(MAX_ENDED_PROGRAMS);
                ended.drain(..surplus);
            }
            _ => {}
        }
    }

    fn meet(&mut self, world: &World, cluster: &Cluster, shells: &[Pid], pid: Pid) {
        if self.running.contains_key(&pid) {
            return;
        }
        let Some(info) = world.process_info(pid).filter(|info| is_program(cluster, info)) else { return };
        let terminal = terminal_of(world, shells, info);
        let ended = EndedClient { pid: pid.0, command: info.command.clone(), terminal, ..EndedClient::default() };
        Arc::make_mut(&mut self.running).insert(pid, ended);
    }
}

/// Whether a process is a program on the laptop rather than a server.
pub(crate) fn is_program(cluster: &Cluster, info: &ProcessInfo) -> bool {
    info.host == cluster.laptop() && cluster.node_of(info) == LAPTOP
}

/// The terminal of the shell that a process descends from.
pub(crate) fn terminal_of(world: &World, shells: &[Pid], info: &ProcessInfo) -> Option<u32> {
    let mut ancestor = info.parent;
    while let Some(pid) = ancestor {
        if let Some(n) = shells.iter().position(|shell| *shell == pid) {
            return u32::try_from(n).ok();
        }
        ancestor = world.process_info(pid)?.parent;
    }
    None
}

fn is_node(world: &World, cluster: &Cluster, pid: Pid) -> bool {
    world.process_info(pid).is_some_and(|info| cluster.node_of(info) != LAPTOP)
}

fn has_client(world: &World, pid: Pid) -> bool {
    ottla_shell::clients_of(world, pid).is_some_and(|clients| clients.are_there())
}
