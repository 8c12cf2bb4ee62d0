//! `fault restart`: restarts the brokers or a group's consumers one at a time, as a deployment does.

use super::exit_with;
use crate::{lab::Lab, machines::NodeKind, messages::msg};
use ottla_shell::{JavaProcess, program::Invocation};
use ottla_view::{NodeAction, NodeState};
use ottla_world::{Pid, Signal, Sink, SpawnSpec, Stdio, Time};
use std::collections::VecDeque;

const POLL_MS: u64 = 250;
/// How long a member gets to stop, or to be ready again.
const TIMEOUT_MS: u64 = 120_000;
/// The pause before the next member stops.
const PAUSE_MS: u64 = 2_000;

#[derive(Clone, Debug)]
enum Member {
    Broker(i32),
    Consumer(Pid, Box<Invocation>, Stdio),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Due,
    Stopping,
    Starting,
}

/// A `fault restart` that is running in a terminal.
#[derive(Clone, Debug)]
pub(crate) struct RollingRestart {
    pid: Pid,
    /// The first is being restarted.
    members: VecDeque<Member>,
    count: usize,
    stage: Stage,
    since: Time,
    next_poll: Time,
}

impl Lab {
    pub(crate) fn begin_restart(&mut self, pid: Pid, words: &[&str]) -> Result<(), String> {
        let (members, text): (VecDeque<Member>, _) = match words {
            ["brokers"] => {
                let brokers = self.cluster().ids(NodeKind::Broker).filter(|id| self.node_is_alive(*id));
                (brokers.map(Member::Broker).collect(), msg!(report_restart_brokers).to_owned())
            }
            ["group", group] => (self.consumers_in(group)?, msg!(report_restart_group, group)),
            _ => return Err(msg!(fault_restart_usage).to_owned()),
        };
        if members.is_empty() {
            return Err(msg!(fault_restart_nothing).to_owned());
        }
        self.record_intervention(text);
        let (count, now) = (members.len(), self.now());
        self.restarts.push(RollingRestart { pid, members, count, stage: Stage::Due, since: now, next_poll: now });
        Ok(())
    }

    fn consumers_in(&self, group: &str) -> Result<VecDeque<Member>, String> {
        let world = self.world();
        let is_member = |pid: &Pid| {
            ottla_shell::all_clients_of(world, *pid)
                .iter()
                .any(|it| it.consumer.is_some_and(|it| it.group() == Some(group)))
        };
        let member = |pid: Pid| {
            let invocation = world.process::<JavaProcess>(pid).ok_or(msg!(fault_restart_python))?.invocation();
            // A pipe ends with its writer.
            let keep = |sink: &Sink| if matches!(sink, Sink::Pipe(_)) { Sink::Null } else { sink.clone() };
            let stdio = world.stdio(pid).map(|old| Stdio {
                stdout: keep(&old.stdout),
                stderr: keep(&old.stderr),
                ..Stdio::null()
            });
            Ok(Member::Consumer(pid, Box::new(invocation.clone()), stdio.unwrap_or_else(Stdio::null)))
        };
        world.processes().map(|info| info.pid).filter(is_member).map(member).collect()
    }

    /// Advances the restarts that are due. Returns whether there were any.
    pub(crate) fn poll_restarts(&mut self) -> bool {
        let now = self.now();
        let Some(index) = self.restarts.iter().position(|restart| restart.next_poll <= now) else { return false };
        let mut restart = self.restarts.remove(index);
        restart.next_poll = now.plus_millis(POLL_MS);
        match self.advance_restart(&mut restart) {
            Some(result) => {
                let (code, text) = exit_with(result);
                self.machines.world.answer(restart.pid, code, text);
            }
            None => {
                self.machines.world.set_alarm(restart.next_poll);
                self.restarts.push(restart);
            }
        }
        true
    }

    /// Returns the command's result once it is over. After Ctrl-C, the member that has stopped is still started.
    fn advance_restart(&mut self, restart: &mut RollingRestart) -> Option<Result<String, String>> {
        let (now, machines) = (self.now(), &mut self.machines);
        let is_wanted = restart.stage == Stage::Stopping || machines.world.is_alive(restart.pid);
        let Some(member) = restart.members.front_mut().filter(|_| is_wanted) else {
            return Some(Ok(msg!(fault_restarted, count = restart.count) + "\n"));
        };
        let next = match (restart.stage, member) {
            (Stage::Due, Member::Broker(id)) => {
                _ = machines.command_node(*id, NodeAction::Stop);
                Stage::Stopping
            }
            (Stage::Due, Member::Consumer(pid, ..)) => {
                machines.world.signal(*pid, Signal::Terminate);
                Stage::Stopping
            }
            (Stage::Stopping, Member::Broker(id)) if !machines.is_alive(*id) => {
                _ = machines.command_node(*id, NodeAction::Start);
                Stage::Starting
            }
            (Stage::Stopping, Member::Consumer(pid, invocation, stdio)) if !machines.world.is_alive(*pid) => {
                let Some(program) = invocation.program() else {
                    return Some(Err(msg!(fault_restart_python).to_owned()));
                };
                let (process, host, command) = (program.process, machines.cluster.laptop(), invocation.command_line());
                let (stdio, delay_us) = (stdio.clone(), program.startup_us);
                *pid = machines.world.spawn(SpawnSpec { process, host, stdio, command, reads_stdin: false, delay_us });
                Stage::Starting
            }
            (Stage::Starting, member) if self.is_back(member) => {
                restart.members.pop_front();
                restart.next_poll = now.plus_millis(if restart.members.is_empty() { POLL_MS } else { PAUSE_MS });
                Stage::Due
            }
            _ => {
                let done = restart.count - restart.members.len();
                return (now.millis_since(restart.since) > TIMEOUT_MS)
                    .then(|| Err(msg!(fault_restart_stuck, done, count = restart.count)));
            }
        };
        (restart.stage, restart.since) = (next, now);
        None
    }

    /// Whether a broker is in all its ISRs again, or a consumer has joined its group.
    fn is_back(&self, member: &Member) -> bool {
        match member {
            Member::Broker(id) => {
                let is_ready = self.cluster().state(self.world(), *id) == NodeState::Running
                    && self.cluster().broker(self.world(), *id).is_some_and(ottla_broker::BrokerNode::is_ready);
                let is_in_sync = |image: std::sync::Arc<ottla_controller::MetadataImage>| {
                    let mut partitions = image.topics_by_name().flat_map(|topic| topic.partitions.values());
                    partitions.all(|state| !state.replicas.contains(id) || state.isr.contains(id))
                };
                is_ready && self.metadata().is_some_and(is_in_sync)
            }
            Member::Consumer(pid, ..) => ottla_shell::all_clients_of(self.world(), *pid)
                .iter()
                .any(|it| it.consumer.is_some_and(|it| it.is_stable())),
        }
    }
}
