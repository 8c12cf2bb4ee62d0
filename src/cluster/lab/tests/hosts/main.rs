//! `ssh`, `systemctl`, `iptables` and the disks of the nodes' machines.

#[path = "../common/mod.rs"]
mod common;
mod deletion;
mod disks;
mod network;
mod nodes;
mod services;

use common::{Shell, Wait, ready_lab};
use ottla_lab::{Lab, LabConfig};

const SHELL: Shell = Shell::new(Wait::PollMs(100), 600_000);
const TOPICS: &str = "kafka-topics.sh --bootstrap-server localhost:9092";

/// Three brokers and one controller.
fn three_broker_lab() -> Lab {
    ready_lab(LabConfig { brokers: 3, controllers: 1, ..LabConfig::default() })
}

/// Runs a script, and checks that its output has these parts in this order.
#[track_caller]
fn expect(lab: &mut Lab, script: &str, parts: &[&str]) {
    let output = SHELL.run(lab, script);
    let mut rest = output.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part:?} in the output of {script}:\n{output}")).1;
    }
}
