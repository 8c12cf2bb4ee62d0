//! The differences between the tools of Kafka 2.8 and 3.9 and the current ones, mostly as per-version tables.

mod acls;
mod configs;
mod elections;
mod options;
mod preferred;
mod reassign;
mod topics;
mod znodes;
mod zookeeper_shell;

pub(crate) use options::LEGACY_OPTIONS;

use crate::tools::{self, AdminMain, java_process};
use ottla_command::program::{Invocation, Program};
use ottla_java::{STARTUP_US, legacy::translate_args, version_of};
use ottla_wire::KafkaVersion;
use ottla_world::Process;
use znodes::ZnodeMain;

fn has_option(invocation: &Invocation, option: &str) -> bool {
    let matches_option =
        |word: &String| word.strip_prefix(option).is_some_and(|rest| rest.is_empty() || rest.starts_with('='));
    invocation.args.iter().any(matches_option)
}

/// Creates the `zookeeper-shell` process.
pub(crate) fn zookeeper_shell(invocation: &Invocation) -> Box<dyn Process> {
    java_process(zookeeper_shell::ZooKeeperShell::new(version_of(invocation)), invocation)
}

/// Creates the `kafka-preferred-replica-election` process.
pub(crate) fn preferred_election(invocation: &Invocation) -> Box<dyn Process> {
    let has = |option| has_option(invocation, option);
    match has("--bootstrap-server") && !has("--zookeeper") && !has("--help") {
        true => java_process(AdminMain::<elections::PreferredThroughBroker>::default(), invocation),
        false => java_process(ZnodeMain::<preferred::PreferredElection>::default(), invocation),
    }
}

/// Creates the version-specific form of a tool, or returns `None` if the current implementation applies.
pub(crate) fn program(version: KafkaVersion, name: &str, invocation: &Invocation) -> Option<Program> {
    let uses_zookeeper = has_option(invocation, "--zookeeper");
    let process = match (name, version) {
        ("kafka-acls", _) if has_option(invocation, "--authorizer-properties") => {
            java_process(ZnodeMain::<acls::ZkAcls>::default(), invocation)
        }
        ("kafka-topics", KafkaVersion::V2_8) if uses_zookeeper => {
            java_process(ZnodeMain::<topics::Topics>::default(), invocation)
        }
        ("kafka-configs", _) if uses_zookeeper => java_process(ZnodeMain::<configs::Configs>::default(), invocation),
        ("kafka-reassign-partitions", KafkaVersion::V2_8) if uses_zookeeper => {
            java_process(ZnodeMain::<reassign::Reassign>::default(), invocation)
        }
        ("kafka-leader-election", KafkaVersion::V2_8) => {
            java_process(AdminMain::<elections::Elections>::default(), invocation)
        }
        ("kafka-producer-perf-test" | "kafka-verifiable-consumer" | "kafka-verifiable-producer", _) => {
            let args = translate_args(&[], options::TEST_NAMES, &invocation.args);
            return tools::program(name, &Invocation { args, ..invocation.clone() });
        }
        _ => return None,
    };
    Some(Program { process, reads_stdin: true, startup_us: STARTUP_US })
}
