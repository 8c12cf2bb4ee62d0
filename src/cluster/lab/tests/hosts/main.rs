//! `ssh`, `systemctl`, `iptables` and the disks of the nodes' machines.

mod deletion;
mod disks;
mod network;
mod nodes;
mod services;

use ottla_lab::{Lab, LabConfig, protocol::LabInput};

const TOPICS: &str = "kafka-topics.sh --bootstrap-server localhost:9092";

fn start_with(config: LabConfig) -> Lab {
    let mut lab = Lab::new(config).unwrap();
    assert!(lab.settle());
    lab
}

/// Three brokers and one controller.
fn start() -> Lab {
    start_with(LabConfig { brokers: 3, controllers: 1, ..LabConfig::default() })
}

/// Runs a script, and returns its standard output followed by its standard error.
fn run(lab: &mut Lab, text: &str) -> String {
    let spawned = lab.apply(&LabInput::Run { script: text.to_owned(), stdin: None }).unwrap();
    let limit = lab.now().plus_millis(600_000);
    while lab.exit_code(&spawned).is_none() {
        assert!(lab.now() < limit, "{text} does not end");
        lab.run_for_ms(100);
    }
    let (stdout, stderr) = lab.take_output(&spawned);
    stdout + &stderr
}

/// Runs a script, and checks that its output has these parts in this order.
#[track_caller]
fn expect(lab: &mut Lab, script: &str, parts: &[&str]) {
    let output = run(lab, script);
    let mut rest = output.as_str();
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part:?} in the output of {script}:\n{output}")).1;
    }
}
