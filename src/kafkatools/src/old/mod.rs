//! Kafka's tools as they were beside ZooKeeper. Serves the terminals of labs of those versions; invariant: what a version did not do otherwise
//! than today's tool is not here, and what differs between versions stands in tables by version.

mod clients;
mod configs;
mod elections;
mod options;
mod preferred;
mod reassign;
mod renamed;
mod topics;
mod words;
mod znodes;
mod zookeeper_shell;

pub(crate) use clients::{client_settings, producer};
pub(crate) use options::forget_later;
pub(crate) use renamed::{parse, table};
pub(crate) use words::{logs, release, said, warning};

use crate::{
    messages::msg,
    tools::{self, AdminMain, JavaProcess, STARTUP_US, plain},
};
use ottla_command::{
    catalogue::{CommandInfo, CommandKind, Section},
    program::{Invocation, Program},
};
use ottla_wire::KafkaVersion;
use znodes::ZnodeMain;

const COMMANDS: &[CommandInfo] = &[START, STOP, SHELL];
const START: CommandInfo = CommandInfo {
    name: "zookeeper-server-start",
    summary: msg!(summary_zookeeper_server_start_about),
    kind: CommandKind::Kafka,
};
const STOP: CommandInfo = CommandInfo {
    name: "zookeeper-server-stop",
    summary: msg!(summary_zookeeper_server_stop_about),
    kind: CommandKind::Kafka,
};
const SHELL: CommandInfo =
    CommandInfo { name: "zookeeper-shell", summary: msg!(summary_zookeeper_shell_about), kind: CommandKind::Kafka };
const COMMANDS_2_8: &[CommandInfo] = &[
    CommandInfo {
        name: "kafka-preferred-replica-election",
        summary: msg!(summary_kafka_preferred_replica_election_about),
        kind: CommandKind::Kafka,
    },
    START,
    STOP,
    SHELL,
];

/// The tools that Kafka 2.8 had otherwise, for the catalogue.
pub const TOOLS_2_8: Section = Section {
    commands: COMMANDS_2_8,
    program: |name, invocation| program(KafkaVersion::V2_8, plain(name), invocation),
    page: |_| None,
    class: |_| None,
    release: Some("2.8"),
};

/// The same of Kafka 3.9.
pub const TOOLS_3_9: Section = Section {
    program: |name, invocation| program(KafkaVersion::V3_9, plain(name), invocation),
    commands: COMMANDS,
    release: Some("3.9"),
    ..TOOLS_2_8
};

fn program(version: KafkaVersion, name: &str, invocation: &Invocation) -> Option<Program> {
    let has = |option: &str| {
        let is_it =
            |word: &String| word.strip_prefix(option).is_some_and(|rest| rest.is_empty() || rest.starts_with('='));
        invocation.args.iter().any(is_it)
    };
    let asks_zookeeper = has("--zookeeper");
    let asks_broker = has("--bootstrap-server") && !asks_zookeeper && !has("--help");
    if name.starts_with("zookeeper-server-") {
        return tools::program(name, invocation);
    }
    let process = match (name, version) {
        ("zookeeper-shell", _) => JavaProcess::boxed(zookeeper_shell::ZooKeeperShell::new(version), invocation),
        ("kafka-topics", KafkaVersion::V2_8) if asks_zookeeper => {
            JavaProcess::boxed(ZnodeMain::<topics::Topics>::default(), invocation)
        }
        ("kafka-configs", _) if asks_zookeeper => {
            JavaProcess::boxed(ZnodeMain::<configs::Configs>::default(), invocation)
        }
        ("kafka-reassign-partitions", KafkaVersion::V2_8) if asks_zookeeper => {
            JavaProcess::boxed(ZnodeMain::<reassign::Reassign>::default(), invocation)
        }
        ("kafka-leader-election", KafkaVersion::V2_8) => {
            JavaProcess::boxed(AdminMain::<elections::Elections>::default(), invocation)
        }
        ("kafka-preferred-replica-election", KafkaVersion::V2_8) if asks_broker => {
            JavaProcess::boxed(AdminMain::<elections::PreferredThroughBroker>::default(), invocation)
        }
        ("kafka-preferred-replica-election", KafkaVersion::V2_8) => {
            JavaProcess::boxed(ZnodeMain::<preferred::PreferredElection>::default(), invocation)
        }
        ("kafka-producer-perf-test" | "kafka-verifiable-consumer" | "kafka-verifiable-producer", _) => {
            let args = renamed::translated(&[], options::TEST_NAMES, &invocation.args);
            return tools::program(name, &Invocation { args, ..invocation.clone() });
        }
        _ => return None,
    };
    Some(Program { process, reads_stdin: true, startup_us: STARTUP_US })
}
