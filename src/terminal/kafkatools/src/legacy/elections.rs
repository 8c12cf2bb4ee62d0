//! Kafka 2.8's output for `kafka-leader-election` and `kafka-preferred-replica-election --bootstrap-server`.
//!
//! As in 2.8, the "already elected" message lists the newly elected partitions.

use super::options::PREFERRED;
use super::preferred::{DEPRECATED, partitions};
use crate::tools::leader_election::LeaderElection;
use crate::tools::{AdminCommand, AdminResult, AdminTool, Step};
use ottla_client::{AdminRequest, AdminResponse, ElectionType, JavaError, TopicPartition};
use ottla_java::{options::Parsed, stack_trace};
use std::collections::BTreeMap;

/// The wording that differs between the two tools.
struct Wording {
    election: String,
    valid: &'static str,
    replicas: &'static str,
}

type Results = BTreeMap<TopicPartition, Result<(), JavaError>>;

fn report(io: &mut AdminTool<'_, '_, '_>, wording: &Wording, results: Results) -> Step {
    let (mut elected, mut is_valid, mut failed) = (Vec::new(), false, Vec::new());
    for (partition, result) in results {
        match result {
            Ok(()) => elected.push(partition.to_string()),
            Err(error) if error.is("ElectionNotNeededException") => is_valid = true,
            Err(error) => failed.push((partition, error)),
        }
    }
    let (election, names) = (&wording.election, elected.join(", "));
    if !elected.is_empty() {
        io.tool.println(format!("Successfully completed {election} for partitions {names}"));
    }
    if is_valid {
        io.tool.println(format!("{} replica already elected for partitions {names}", wording.valid));
    }
    if failed.is_empty() {
        return Step::Exit(0);
    }
    let message = format!("{} {} could not be elected", failed.len(), wording.replicas);
    let root = JavaError::new("kafka.common.AdminCommandFailedException", message);
    let mut trace = stack_trace(&root);
    for (partition, error) in failed {
        io.tool.println(format!("Error completing {election} for partition: {partition}: {error}"));
        trace.push_str(&format!("\tSuppressed: {error}\n"));
    }
    let text = format!("Exception in thread \"main\" {trace}");
    io.tool.report(ottla_world::Fd::Stderr, &text, None, ottla_java::Cause::from_exception(&root));
    Step::Exit(1)
}

/// Kafka 2.8's `kafka-leader-election`.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections(LeaderElection);

impl AdminCommand for Elections {
    const CLASS: &'static str = LeaderElection::CLASS;

    fn start(&mut self, io: &mut AdminTool<'_, '_, '_>) -> Step {
        self.0.start(io)
    }

    fn handle_response(&mut self, io: &mut AdminTool<'_, '_, '_>, response: AdminResult) -> Step {
        match response {
            Ok(AdminResponse::LeadersElected(results)) => {
                let election = format!("leader election ({})", self.0.election_type());
                report(io, &Wording { election, valid: "Valid", replicas: "replica(s)" }, results)
            }
            other => self.0.handle_response(io, other),
        }
    }
}

/// kafka-preferred-replica-election with `--bootstrap-server`.
#[derive(Clone, Debug, Default)]
pub(super) struct PreferredThroughBroker;

fn begin(io: &mut AdminTool<'_, '_, '_>) -> Result<Step, JavaError> {
    let parsed = Parsed::parse(&PREFERRED, &io.tool.invocation.args.clone())?;
    let selected = match parsed.value("path-to-json-file")? {
        None => None,
        Some(path) => Some(partitions(io.tool, path)?),
    };
    let mut config = match parsed.value("admin.config")? {
        Some(path) => io.tool.load_properties(path)?,
        None => BTreeMap::new(),
    };
    let servers = parsed.value("bootstrap-server")?.unwrap_or_default();
    config.insert("bootstrap.servers".to_owned(), servers.to_owned());
    io.open(&config)?;
    Ok(Step::Send(AdminRequest::ElectLeaders { election_type: ElectionType::Preferred, partitions: selected }))
}

impl AdminCommand for PreferredThroughBroker {
    const CLASS: &'static str = "PreferredReplicaLeaderElectionCommand";

    fn start(&mut self, io: &mut AdminTool<'_, '_, '_>) -> Step {
        io.tool.println(DEPRECATED);
        begin(io).unwrap_or_else(|error| {
            io.tool.uncaught(&error);
            Step::Exit(1)
        })
    }

    fn handle_response(&mut self, io: &mut AdminTool<'_, '_, '_>, response: AdminResult) -> Step {
        match response {
            Ok(AdminResponse::LeadersElected(results)) => {
                let election = "preferred leader election".to_owned();
                report(io, &Wording { election, valid: "Preferred", replicas: "preferred replica(s)" }, results)
            }
            Ok(_) => Step::Exit(1),
            Err(error) => {
                if error.is("TimeoutException") {
                    io.tool.println("Timeout waiting for election results");
                }
                let failed = JavaError::new("kafka.common.AdminCommandFailedException", "null");
                io.tool.uncaught(&failed.caused_by(error));
                Step::Exit(1)
            }
        }
    }
}
