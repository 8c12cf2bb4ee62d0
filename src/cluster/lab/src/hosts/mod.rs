//! The machines of a lab as an operator sees them: the lab's side of `ssh`, `systemctl`, `journalctl` and `iptables`.
//!
//! A machine is identified by the ID of its node, or by 0 for the laptop, which runs the terminals.

mod firewall;
mod jobs;
mod services;
pub(crate) mod state;
mod status;
mod systemctl;
mod unit;
mod unit_file;

use crate::{Lab, messages::msg};
use ottla_shell::{flags_of, getopt::Args};
use ottla_world::Pid;

/// A tool's exit code and output.
#[derive(Clone, Debug, Default)]
struct Reply {
    code: u8,
    stdout: String,
    stderr: String,
}

impl Reply {
    fn success(stdout: String) -> Reply {
        Reply { stdout, ..Reply::default() }
    }

    fn error(code: u8, message: &str) -> Reply {
        Reply { code, stdout: String::new(), stderr: format!("{message}\n") }
    }

    /// Adds the outcome for another operand. The first failure decides the exit code.
    fn add(&mut self, other: &Reply) {
        self.code = if self.code == 0 { other.code } else { self.code };
        self.stdout += &other.stdout;
        self.stderr += &other.stderr;
    }

    fn encode(&self) -> (u8, String) {
        (self.code, format!("{}\0{}", self.stdout, self.stderr))
    }
}

/// Handles a tool's request. Returns `None` if the response is sent later.
pub(crate) fn answer(lab: &mut Lab, pid: Pid, tool: &str, words: &[String]) -> Option<(u8, String)> {
    let machine = lab.cluster.node_owning(lab.world.process_info(pid)?.host).unwrap_or(0);
    if tool == "ssh" {
        return Some(connect(lab, words.first()?).encode());
    }
    let args = match Args::parse(tool, flags_of(tool), words) {
        Ok(args) => args,
        Err(message) => {
            return Some(Reply::error(1 + u8::from(tool == "iptables"), &format!("{tool}: {message}")).encode());
        }
    };
    match tool {
        "iptables" => Some(firewall::iptables(lab, machine, &args).encode()),
        "journalctl" => Some(status::journalctl(lab, machine, &args)),
        _ => jobs::respond(lab, pid, |lab| systemctl::systemctl(lab, (pid, machine), &args)),
    }
}

/// Responds to `ssh` with the number of the destination's host.
fn connect(lab: &Lab, name: &str) -> Reply {
    let fail = |reason: &str| Reply::error(1, &format!("ssh: connect to host {name} port 22: {reason}"));
    match find_machine(lab, name).and_then(|machine| lab.cluster.host(machine)) {
        Some(host) if host == lab.cluster.laptop() => fail("Connection refused"),
        Some(host) if !lab.world.host_is_up(host) => fail("No route to host"),
        Some(host) => Reply::success(host.0.to_string()),
        None => {
            let names: Vec<&str> = machines(lab).skip(1).map(|machine| host_name(lab, machine)).collect();
            let advice = if names.is_empty() {
                msg!(host_no_nodes).to_owned()
            } else {
                msg!(host_names, names = names.join(", "))
            };
            Reply::error(1, &format!("ssh: Could not resolve hostname {name}: Name or service not known\n{advice}"))
        }
    }
}

/// The laptop, followed by the nodes that have a machine of their own.
fn machines(lab: &Lab) -> impl Iterator<Item = i32> {
    [0].into_iter().chain(lab.cluster.nodes.iter().filter(|(_, node)| node.is_built_in()).map(|(id, _)| *id))
}

fn host_name(lab: &Lab, machine: i32) -> &str {
    lab.world.host_name(lab.cluster.host(machine).unwrap_or(lab.cluster.laptop()))
}

/// The machine with this host name, address or node ID.
fn find_machine(lab: &Lab, name: &str) -> Option<i32> {
    let id = name.strip_prefix("kafka-").or(name.strip_prefix("node-")).unwrap_or(name);
    let id = if matches!(name, "clients" | "localhost") { Some(0) } else { id.parse().ok() };
    machines(lab).find(|machine| {
        id == Some(*machine) || host_name(lab, *machine) == name || name.parse() == Ok(state::address(*machine))
    })
}
