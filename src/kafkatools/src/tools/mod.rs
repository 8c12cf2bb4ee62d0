//! Kafka's own command-line tools, as processes on the client crate.
//!
//! Serves the shell. Invariant: a tool talks to a cluster only over the wire, and prints what the real tool prints.

mod acls;
mod admin;
mod broker_api_versions;
mod client_metrics;
mod cluster;

pub mod configs;
pub mod console_consumer;
pub mod console_producer;
mod console_share_consumer;
pub(crate) mod consumer_groups;
mod delete_records;
pub(crate) mod dump_log;
mod end_to_end;
mod features;
pub mod get_offsets;
mod groups;
mod kcat;
pub mod leader_election;
mod log_dirs;
mod metadata_quorum;
mod old_options;
pub(crate) mod perf;
pub mod reassign;
mod run_class;
mod scram;
mod server;
mod share_groups;
mod storage;
mod streams_groups;
mod sub_commands;
mod table;
mod tool;
pub mod topics;
mod transactions;
mod verifiable;

use crate::{
    java::{OptionSpec, argparse::CommandSpec},
    manual,
    messages::msg,
};
pub(crate) use admin::{AdminCommand, AdminMain, AdminTool, Answer, Step};
use ottla_command::{
    catalogue::{CommandInfo, CommandKind, Section},
    program::{Invocation, Program},
};
use ottla_wire::KafkaVersion;
use ottla_world::Process;
pub use server::{START_SERVER, START_ZOOKEEPER};
pub use tool::{Clients, JavaProcess, Main, STARTUP_US, Tool};

const fn info(name: &'static str, summary: &'static str) -> CommandInfo {
    CommandInfo { name, summary, kind: CommandKind::Kafka }
}

/// Kafka's tools, by name without `.sh`.
pub const COMMANDS: &[CommandInfo] = &[
    info("kafka-acls", msg!(summary_kafka_acls)),
    info("kafka-broker-api-versions", msg!(summary_kafka_broker_api_versions)),
    info("kafka-client-metrics", msg!(summary_kafka_client_metrics)),
    info("kafka-cluster", msg!(summary_kafka_cluster)),
    info("kafka-configs", msg!(summary_kafka_configs)),
    info("kafka-console-consumer", msg!(summary_kafka_console_consumer)),
    info("kafka-console-producer", msg!(summary_kafka_console_producer)),
    info("kafka-console-share-consumer", msg!(summary_kafka_console_share_consumer)),
    info("kafka-consumer-groups", msg!(summary_kafka_consumer_groups)),
    info("kafka-consumer-perf-test", msg!(summary_kafka_consumer_perf_test)),
    info("kafka-delete-records", msg!(summary_kafka_delete_records)),
    info("kafka-dump-log", msg!(summary_kafka_dump_log)),
    info("kafka-e2e-latency", msg!(summary_kafka_e2e_latency)),
    info("kafka-features", msg!(summary_kafka_features)),
    info("kafka-get-offsets", msg!(summary_kafka_get_offsets)),
    info("kafka-groups", msg!(summary_kafka_groups)),
    info("kafka-leader-election", msg!(summary_kafka_leader_election)),
    info("kafka-log-dirs", msg!(summary_kafka_log_dirs)),
    info("kafka-metadata-quorum", msg!(summary_kafka_metadata_quorum)),
    info("kafka-producer-perf-test", msg!(summary_kafka_producer_perf_test)),
    info("kafka-reassign-partitions", msg!(summary_kafka_reassign_partitions)),
    info("kafka-run-class", msg!(summary_kafka_run_class)),
    info("kafka-server-start", msg!(summary_kafka_server_start)),
    info("kafka-server-stop", msg!(summary_kafka_server_stop)),
    info("kafka-share-groups", msg!(summary_kafka_share_groups)),
    info("kafka-storage", msg!(summary_kafka_storage)),
    info("kafka-streams-groups", msg!(summary_kafka_streams_groups)),
    info("kafka-topics", msg!(summary_kafka_topics)),
    info("kafka-transactions", msg!(summary_kafka_transactions)),
    info("kafka-verifiable-consumer", msg!(summary_kafka_verifiable_consumer)),
    info("kafka-verifiable-producer", msg!(summary_kafka_verifiable_producer)),
    info("kafkacat", msg!(summary_kafkacat)),
    info("kcat", msg!(summary_kcat)),
];
/// How long a program without a Java machine takes to come up, in microseconds.
const NATIVE_STARTUP_US: u64 = 10_000;

/// Kafka's tools with their pages and classes.
pub const SECTION: Section = Section {
    commands: COMMANDS,
    program: |name, invocation| program(plain(name), invocation),
    page: |name| Some(manual::page(name)?.text()),
    class: run_class::class_of,
    release: None,
};

/// The name as it stands here: people type it with `.sh`, too.
pub fn plain(name: &str) -> &str {
    name.strip_suffix(".sh").unwrap_or(name)
}

/// The name of the tool that is called, whatever path leads to it.
pub(crate) fn command_of(invocation: &Invocation) -> &str {
    plain(invocation.name.rsplit('/').next().unwrap_or_default())
}

/// What a tool's command line may hold.
#[derive(Clone, Copy, Debug)]
pub enum Syntax {
    /// Options.
    Options(&'static [OptionSpec]),
    /// Commands with options of their own, or options that are read as those are.
    Commands(&'static CommandSpec),
}

/// What the command line of a Kafka tool may hold; `None` if there is none of that name.
pub fn syntax(name: &str) -> Option<Syntax> {
    use Syntax::{Commands, Options};
    Some(match name {
        "kafka-acls" => Options(acls::TABLE),
        "kafka-broker-api-versions" => Options(broker_api_versions::TABLE),
        "kafka-client-metrics" => Options(client_metrics::TABLE),
        "kafka-cluster" => Commands(&cluster::TOOL),
        "kafka-configs" => Options(configs::TABLE),
        "kafka-console-consumer" => Options(console_consumer::TABLE),
        "kafka-console-producer" => Options(console_producer::TABLE),
        "kafka-console-share-consumer" => Options(console_share_consumer::TABLE),
        "kafka-consumer-groups" => Options(consumer_groups::TABLE),
        "kafka-consumer-perf-test" => Options(perf::TABLE),
        "kafka-delete-records" => Options(delete_records::TABLE),
        "kafka-dump-log" => Options(dump_log::TABLE),
        "kafka-e2e-latency" => Options(end_to_end::TABLE),
        "kafka-features" => Commands(&features::TOOL),
        "kafka-get-offsets" => Options(get_offsets::TABLE),
        "kafka-groups" => Options(groups::TABLE),
        "kafka-leader-election" => Options(leader_election::TABLE),
        "kafka-log-dirs" => Options(log_dirs::TABLE),
        "kafka-metadata-quorum" => Commands(&metadata_quorum::TOOL),
        "kafka-producer-perf-test" => Commands(&perf::PRODUCER),
        "kafka-reassign-partitions" => Options(reassign::TABLE),
        "kafka-run-class" => Options(&[]),
        "kafka-server-start" => Options(server::START),
        "kafka-server-stop" => Options(server::STOP),
        "kafka-share-groups" => Options(share_groups::TABLE),
        "kafka-storage" => Commands(&storage::TOOL),
        "kafka-streams-groups" => Options(streams_groups::TABLE),
        "kafka-topics" => Options(topics::TABLE),
        "kafka-transactions" => Commands(&transactions::TOOL),
        "kafka-verifiable-consumer" => Commands(&verifiable::CONSUMER),
        "kafka-verifiable-producer" => Commands(&verifiable::PRODUCER),
        "kafkacat" | "kcat" => Options(kcat::TABLE),
        _ => return None,
    })
}

/// The options of a Kafka tool, for completion: its own, and those of its command if one is named.
pub fn options(name: &str, command: Option<&str>) -> Vec<&'static OptionSpec> {
    match syntax(plain(name)) {
        Some(Syntax::Options(options)) => options.iter().collect(),
        Some(Syntax::Commands(tool)) => {
            let command = tool.commands.iter().find(|known| Some(known.name) == command);
            tool.options.iter().chain(command.into_iter().flat_map(|command| command.options)).collect()
        }
        None => Vec::new(),
    }
}

/// The commands of a Kafka tool, for completion: `describe` of `kafka-metadata-quorum`.
pub fn commands_of(name: &str) -> Vec<&'static str> {
    match syntax(plain(name)) {
        Some(Syntax::Commands(tool)) => tool.commands.iter().map(|command| command.name).collect(),
        _ => Vec::new(),
    }
}

/// The version whose tools are called.
pub fn version_of(invocation: &Invocation) -> KafkaVersion {
    invocation.env.catalogue.release().and_then(|release| release.parse().ok()).unwrap_or_default()
}

fn admin_tool<C: AdminCommand + Default>(invocation: &Invocation) -> Box<dyn Process> {
    JavaProcess::boxed(AdminMain::<C>::default(), invocation)
}

/// The program of a Kafka tool; `None` if there is none of that name.
pub fn program(name: &str, invocation: &Invocation) -> Option<Program> {
    if ["kcat", "kafkacat"].contains(&name) {
        let process = JavaProcess::boxed(kcat::Kcat::default(), invocation);
        return Some(Program { process, reads_stdin: true, startup_us: NATIVE_STARTUP_US });
    }
    if let ("kafka-run-class", Some((class, args))) = (name, invocation.args.split_first())
        && let Some(tool) = run_class::tool_in(version_of(invocation), class)
    {
        // By the catalogue: a version may have the tool otherwise.
        let call = Invocation { name: tool.to_owned(), args: args.to_vec(), ..invocation.clone() };
        return call.program().or_else(|| program(tool, &call));
    }
    let (process, reads_stdin) = match name {
        "kafka-run-class" => (JavaProcess::boxed(run_class::NoClass, invocation), false),
        "kafka-e2e-latency" => (JavaProcess::boxed(end_to_end::EndToEnd::default(), invocation), false),
        "kafka-acls" => (admin_tool::<acls::Acls>(invocation), true),
        "kafka-broker-api-versions" => (admin_tool::<broker_api_versions::BrokerApiVersions>(invocation), false),
        "kafka-configs" => (admin_tool::<configs::Configs>(invocation), false),
        "kafka-consumer-groups" => (admin_tool::<consumer_groups::ConsumerGroups>(invocation), false),
        "kafka-delete-records" => (admin_tool::<delete_records::DeleteRecords>(invocation), false),
        "kafka-producer-perf-test" => (JavaProcess::boxed(perf::ProducerPerf::default(), invocation), false),
        "kafka-consumer-perf-test" => (JavaProcess::boxed(perf::ConsumerPerf::default(), invocation), false),
        "kafka-verifiable-producer" => {
            (JavaProcess::boxed(verifiable::VerifiableProducer::default(), invocation), false)
        }
        "kafka-verifiable-consumer" => {
            (JavaProcess::boxed(verifiable::VerifiableConsumer::default(), invocation), false)
        }
        "kafka-server-start" | "zookeeper-server-start" => (JavaProcess::boxed(server::ServerStart, invocation), false),
        "kafka-server-stop" | "zookeeper-server-stop" => (JavaProcess::boxed(server::ServerStop, invocation), false),
        "kafka-storage" => (JavaProcess::boxed(storage::Storage, invocation), false),
        "kafka-dump-log" => (JavaProcess::boxed(dump_log::DumpLog, invocation), false),
        "kafka-get-offsets" => (admin_tool::<get_offsets::GetOffsets>(invocation), false),
        "kafka-leader-election" => (admin_tool::<leader_election::LeaderElection>(invocation), false),
        "kafka-metadata-quorum" => (admin_tool::<metadata_quorum::MetadataQuorum>(invocation), false),
        "kafka-reassign-partitions" => (admin_tool::<reassign::Reassign>(invocation), false),
        "kafka-client-metrics" => (admin_tool::<client_metrics::ClientMetrics>(invocation), false),
        "kafka-streams-groups" => (admin_tool::<streams_groups::StreamsGroups>(invocation), false),
        "kafka-cluster" => (admin_tool::<cluster::Cluster>(invocation), false),
        "kafka-features" => (admin_tool::<features::Features>(invocation), false),
        "kafka-groups" => (admin_tool::<groups::Groups>(invocation), false),
        "kafka-log-dirs" => (admin_tool::<log_dirs::LogDirs>(invocation), false),
        "kafka-topics" => (admin_tool::<topics::Topics>(invocation), false),
        "kafka-transactions" => (admin_tool::<transactions::Transactions>(invocation), false),
        "kafka-console-producer" => {
            (JavaProcess::boxed(console_producer::ConsoleProducer::default(), invocation), true)
        }
        "kafka-console-consumer" => {
            (JavaProcess::boxed(console_consumer::ConsoleConsumer::default(), invocation), false)
        }
        "kafka-console-share-consumer" => {
            (JavaProcess::boxed(console_share_consumer::ConsoleShareConsumer::default(), invocation), false)
        }
        "kafka-share-groups" => (admin_tool::<share_groups::ShareGroups>(invocation), false),
        _ => return None,
    };
    Some(Program { process, reads_stdin, startup_us: STARTUP_US })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::java::argparse::usage;

    /// The usages of the real tools, in their words.
    const USAGES: &str = include_str!("usages.txt");

    #[test]
    fn commands_and_options_are_those_of_kafka() {
        let tools = COMMANDS.iter().filter_map(|info| match syntax(info.name) {
            Some(Syntax::Commands(tool)) => Some(tool),
            _ => None,
        });
        let of = |tool: &'static CommandSpec| {
            let of_commands = tool.commands.iter().map(move |command| usage(tool, Some(command)));
            std::iter::once(usage(tool, None)).chain(of_commands)
        };
        let ours: Vec<String> = tools.flat_map(of).collect();
        let theirs: Vec<String> = USAGES.split("\n\n").map(|text| format!("{}\n", text.trim_end())).collect();
        for (ours, theirs) in ours.iter().zip(&theirs) {
            assert_eq!(ours, theirs);
        }
        assert_eq!(ours.len(), theirs.len());
    }
}
