//! `kafka-transactions` (`TransactionsCommand`, KIP-664): inspects and aborts transactions through coordinators and partition
//! leaders.

mod hanging;
mod options;

use super::{
    admin::{AdminCommand, AdminTool, Answer, Step},
    sub_commands::{admin_config, read},
    table::table,
};
use crate::java::argparse::Arguments;
use hanging::Search;
pub use options::TOOL;
use ottla_client::{AdminRequest, AdminResponse, JavaError, ProducerState, TopicPartition, TransactionDescription};
use std::collections::BTreeMap;

const MISSING_START: &str = "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with \
                             --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)";

/// kafka-transactions.
#[derive(Clone, Debug, Default)]
pub struct Transactions {
    arguments: Arguments,
    search: Search,
    /// A description of the abort marker, for error messages.
    marker: String,
}

/// A fatal error message for standard error.
type Failure = String;

/// Formats a failed operation and its cause, as Kafka does.
fn failure(what: &str, error: &JavaError) -> Failure {
    format!("{what}: {}. Enable debug logging for additional detail.", error.text())
}

impl AdminCommand for Transactions {
    const CLASS: &'static str = "TransactionsCommand";

    fn start(&mut self, io: &mut AdminTool<'_, '_, '_>) -> Step {
        self.arguments = match read(io.tool, &TOOL, 1) {
            Ok(arguments) => arguments,
            Err(code) => return Step::Exit(code),
        };
        let config = match admin_config(io.tool, &self.arguments, self.arguments.text("command-config")) {
            Ok(config) => config,
            Err(error) => {
                return self.exit_on_error(io, Err(failure("Failed to load admin client properties", &error)));
            }
        };
        if let Err(error) = io.open(&config) {
            io.tool.uncaught(&error);
            return Step::Exit(1);
        }
        let first = self.first();
        self.exit_on_error(io, first)
    }

    fn answer(&mut self, io: &mut AdminTool<'_, '_, '_>, answer: Answer) -> Step {
        let next = self.next(io, answer);
        self.exit_on_error(io, next)
    }
}

impl Transactions {
    fn exit_on_error(&self, io: &mut AdminTool<'_, '_, '_>, next: Result<Step, Failure>) -> Step {
        next.unwrap_or_else(|message| {
            io.tool.eprintln(message);
            Step::Exit(1)
        })
    }

    fn partition(&self) -> TopicPartition {
        let partition = self.arguments.number("partition");
        TopicPartition::new(self.arguments.text("topic").unwrap_or_default(), partition.unwrap_or(0))
    }

    fn broker(&self) -> Option<i32> {
        self.arguments.number("broker-id")
    }

    /// Builds the subcommand's first request.
    fn first(&mut self) -> Result<Step, Failure> {
        let arguments = &self.arguments;
        let request = match arguments.command {
            "list" => AdminRequest::ListTransactions {
                running_longer_than_ms: arguments.number("duration-filter"),
                producer_ids: Vec::new(),
                pattern: arguments.text("transactional-id-pattern").map(str::to_owned),
            },
            "describe" => AdminRequest::DescribeTransactions {
                ids: arguments.text("transactional-id").map(str::to_owned).into_iter().collect(),
            },
            "describe-producers" => {
                AdminRequest::DescribeProducers { partitions: vec![self.partition()], broker: self.broker() }
            }
            "abort" => return self.abort(),
            "find-hanging" => return self.search.start(arguments, self.broker()).map(Step::Ask),
            _ => AdminRequest::FenceProducers {
                ids: arguments.text("transactionalId").map(str::to_owned).into_iter().collect(),
                // The default request timeout (`FenceProducersHandler`).
                timeout_ms: 30_000,
            },
        };
        Ok(Step::Ask(request))
    }

    fn abort(&mut self) -> Result<Step, Failure> {
        let (arguments, partition) = (&self.arguments, self.partition());
        if arguments.text("start-offset").is_some() {
            return Ok(Step::Ask(AdminRequest::DescribeProducers { partitions: vec![partition], broker: None }));
        }
        let Some(producer_id) = arguments.number("producer-id") else { return Err(MISSING_START.to_owned()) };
        let needed = |name: &str| {
            let number: Option<i64> = arguments.number(name);
            number.ok_or_else(|| format!("Missing required argument --{name}"))
        };
        let (epoch, coordinator) = (needed("producer-epoch")?, needed("coordinator-epoch")?.max(0));
        Ok(self.write_marker(partition, producer_id, epoch, coordinator))
    }

    fn write_marker(&mut self, partition: TopicPartition, producer_id: i64, epoch: i64, coordinator: i64) -> Step {
        self.marker = format!(
            "AbortTransactionSpec(topicPartition={partition}, producerId={producer_id}, producerEpoch={epoch}, \
             coordinatorEpoch={coordinator})"
        );
        Step::Ask(AdminRequest::AbortTransaction {
            partition,
            producer_id,
            producer_epoch: i16::try_from(epoch).unwrap_or(-1),
            coordinator_epoch: i32::try_from(coordinator).unwrap_or(0),
        })
    }

    fn next(&mut self, io: &mut AdminTool<'_, '_, '_>, answer: Answer) -> Result<Step, Failure> {
        let now_ms = io.tool.cx.wall_ms();
        if self.arguments.command == "find-hanging" {
            return match self.search.on_response(now_ms, answer)? {
                hanging::Next::Ask(request) => Ok(Step::Ask(request)),
                hanging::Next::Print(rows) => Ok(print(io, &rows)),
            };
        }
        let answer = answer.map_err(|error| failure("Failed to ask the cluster", &error))?;
        match answer {
            AdminResponse::Transactions(each) => {
                let mut rows = vec![texts(&["TransactionalId", "Coordinator", "ProducerId", "TransactionState"])];
                for (broker, listings) in each {
                    let listings = listings.map_err(|error| failure("Failed to list transactions", &error))?;
                    rows.extend(listings.into_iter().map(|listing| {
                        vec![
                            listing.transactional_id,
                            broker.to_string(),
                            listing.producer_id.to_string(),
                            listing.state,
                        ]
                    }));
                }
                Ok(print(io, &rows))
            }
            AdminResponse::TransactionDescriptions(each) => {
                let Some((id, found)) = each.into_iter().next() else { return Ok(Step::Exit(0)) };
                let what = format!("Failed to describe transaction state of transactional-id `{id}`");
                let found = found.map_err(|error| failure(&what, &error))?;
                Ok(print(io, &described(&id, &found, now_ms)))
            }
            AdminResponse::Producers(each) => self.producers(io, each),
            AdminResponse::TransactionAborted(each) => {
                let failed = each.into_values().find_map(Result::err);
                let what = format!("Failed to abort transaction {}", self.marker);
                failed.map_or(Ok(Step::Exit(0)), |error| Err(failure(&what, &error)))
            }
            AdminResponse::ProducersFenced(each) => {
                let failed = each.into_iter().find_map(|(id, result)| result.err().map(|error| (id, error)));
                failed.map_or(Ok(Step::Exit(0)), |(id, error)| {
                    Err(failure(&format!("Failed to force terminate transactionalId `{id}`"), &error))
                })
            }
            _ => Ok(Step::Exit(1)),
        }
    }

    /// Handles the DescribeProducers response: prints it, or for `abort`, aborts the transaction at `--start-offset`.
    fn producers(
        &mut self,
        io: &mut AdminTool<'_, '_, '_>,
        mut each: BTreeMap<TopicPartition, Result<Vec<ProducerState>, JavaError>>,
    ) -> Result<Step, Failure> {
        let partition = self.partition();
        let found = each.remove(&partition).unwrap_or_else(|| Ok(Vec::new()));
        if self.arguments.command == "abort" {
            let what = format!("Failed to validate producer state for partition {partition}");
            let found = found.map_err(|error| failure(&what, &error))?;
            let start = self.arguments.number("start-offset");
            let Some(producer) = found.into_iter().find(|producer| producer.transaction_start_offset == start) else {
                let start = start.unwrap_or(-1);
                return Err(format!(
                    "Could not find any open transactions starting at offset {start} on partition {partition}"
                ));
            };
            let coordinator = i64::from(producer.coordinator_epoch.unwrap_or(0));
            return Ok(self.write_marker(
                partition,
                producer.producer_id,
                i64::from(producer.producer_epoch),
                coordinator,
            ));
        }
        let at = self.broker().map_or_else(|| "leader".to_owned(), |broker| format!("broker {broker}"));
        let what = format!("Failed to describe producers for partition {partition} on {at}");
        let found = found.map_err(|error| failure(&what, &error))?;
        let mut rows = vec![texts(&[
            "ProducerId",
            "ProducerEpoch",
            "LatestCoordinatorEpoch",
            "LastSequence",
            "LastTimestamp",
            "CurrentTransactionStartOffset",
        ])];
        rows.extend(found.into_iter().map(|producer| {
            vec![
                producer.producer_id.to_string(),
                producer.producer_epoch.to_string(),
                producer.coordinator_epoch.unwrap_or(-1).to_string(),
                producer.last_sequence.to_string(),
                producer.last_timestamp_ms.to_string(),
                or_none(producer.transaction_start_offset),
            ]
        }));
        Ok(print(io, &rows))
    }
}

fn texts(all: &[&str]) -> Vec<String> {
    all.iter().map(|text| (*text).to_owned()).collect()
}

fn or_none(number: Option<i64>) -> String {
    number.map_or_else(|| "None".to_owned(), |number| number.to_string())
}

fn print(io: &mut AdminTool<'_, '_, '_>, rows: &[Vec<String>]) -> Step {
    table(rows).into_iter().for_each(|line| io.tool.println(line));
    Step::Exit(0)
}

fn described(id: &str, found: &TransactionDescription, now_ms: i64) -> Vec<Vec<String>> {
    let header = texts(&[
        "CoordinatorId",
        "TransactionalId",
        "ProducerId",
        "ProducerEpoch",
        "TransactionState",
        "TransactionTimeoutMs",
        "CurrentTransactionStartTimeMs",
        "TransactionDurationMs",
        "TopicPartitions",
    ]);
    let partitions: Vec<String> = found.partitions.iter().map(TopicPartition::to_string).collect();
    let row = vec![
        found.coordinator_id.to_string(),
        id.to_owned(),
        found.producer_id.to_string(),
        found.producer_epoch.to_string(),
        found.state.clone(),
        found.timeout_ms.to_string(),
        or_none(found.start_ms),
        or_none(found.start_ms.map(|start_ms| now_ms - start_ms)),
        partitions.join(","),
    ];
    vec![header, row]
}
