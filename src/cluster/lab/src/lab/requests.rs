//! Answers what processes ask of the lab: `fault`, `broker`, `docker`, `systemctl`, the start scripts, JMX and the editor.

use super::{
    Lab,
    faults::{exit_with, requests::wait},
};
use crate::{
    machines::{NodeKind, docker, hosts},
    messages::msg,
};
use ottla_view::EditRequest;
use ottla_world::{HostRequest, Pid};

impl Lab {
    pub(super) fn handle_host_request(&mut self, pid: Pid, request: HostRequest) {
        if request != HostRequest::BindJmxPort {
            self.xray.mark_host_request(pid);
        }
        if let Some((code, text)) = self.respond(pid, request) {
            self.machines.world.answer(pid, code, text);
        }
    }

    /// The exit code and output of the `broker` command.
    fn resize(&mut self, args: &[String]) -> (u8, String) {
        let brokers = |lab: &Lab| Vec::from_iter(lab.cluster().ids(NodeKind::Broker));
        let (before, result) = (brokers(self), self.machines.run_broker_command(args));
        let after = brokers(self);
        if let Some(id) = after.iter().find(|id| !before.contains(id)) {
            self.record_intervention(msg!(report_broker_added, id));
        }
        if let Some(id) = before.iter().find(|id| !after.contains(id)) {
            self.record_intervention(msg!(report_broker_removed, id));
        }
        result.map_or_else(|text| (1, format!("broker: {text}\n")), |text| (0, text + "\n"))
    }

    /// The exit code and output, or `None` if the process continues as a server or gets its response later.
    fn respond(&mut self, pid: Pid, request: HostRequest) -> Option<(u8, String)> {
        match request {
            HostRequest::Docker(request) => docker::answer(&mut self.machines, pid, request),
            HostRequest::Edit { file, text } => {
                self.edit_requests.push(EditRequest { pid: pid.0, file, text });
                None
            }
            HostRequest::Fault(args) => {
                let args: Vec<&str> = args.iter().map(String::as_str).collect();
                match args.as_slice() {
                    ["wait", rest @ ..] => wait(self, pid, rest).err().map(|error| exit_with(Err(error))),
                    ["restart", rest @ ..] => self.begin_restart(pid, rest).err().map(|error| exit_with(Err(error))),
                    args => Some(exit_with(self.run_fault_line(args))),
                }
            }
            HostRequest::Broker(args) => Some(self.resize(&args)),
            HostRequest::Jmx { port, with_requests } => Some(self.answer_jmx(&port, with_requests)),
            HostRequest::MachineTool { name, args } => hosts::answer(&mut self.machines, pid, &name, &args),
            HostRequest::StartKafka { file, properties } => {
                self.machines.start_server(pid, &file, properties).err().map(|log| (1, log))
            }
            HostRequest::StartZooKeeper { file, properties } => {
                self.machines.start_zookeeper(pid, &file, properties).err()
            }
            HostRequest::BindJmxPort => {
                self.bind_jmx_ports();
                None
            }
        }
    }
}
