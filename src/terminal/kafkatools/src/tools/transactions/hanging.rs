//! `kafka-transactions.sh find-hanging` (`FindHangingTransactionsCommand`): finds transactions that are open on a partition,
//! idle for longer than the maximum timeout, and unknown to their coordinator.

use super::{Failure, failure, to_strings};
use crate::argparse::Arguments;
use ottla_client::{AdminRequest, AdminResponse, JavaError, ProducerState, TopicPartition};
use std::collections::BTreeMap;

/// The state of the search.
#[derive(Clone, Debug, Default)]
pub(super) struct Search {
    broker: Option<i32>,
    max_timeout_ms: i64,
    /// Producers whose open transaction has been idle for too long.
    candidates: Vec<(TopicPartition, ProducerState)>,
    /// Transactional ids by producer id.
    ids: BTreeMap<i64, String>,
}

/// The search's next step.
pub(super) enum Next {
    Send(AdminRequest),
    Print(Vec<Vec<String>>),
}

impl Search {
    /// Builds the first request. Requires `--topic` or `--broker-id`.
    pub(super) fn start(&mut self, arguments: &Arguments, broker: Option<i32>) -> Result<AdminRequest, Failure> {
        let topic = arguments.text("topic");
        let partition = arguments.number("partition");
        if topic.is_none() && broker.is_none() {
            let text =
                "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search";
            return Err(text.to_owned());
        }
        self.broker = broker;
        self.max_timeout_ms = arguments.number("max-transaction-timeout").unwrap_or(15i64).saturating_mul(60_000);
        match (topic, partition) {
            (None, Some(_)) => Err("The --partition argument requires --topic to be provided".to_owned()),
            (None, None) => Ok(AdminRequest::ListTopics { list_internal: true }),
            (Some(topic), None) => Ok(AdminRequest::DescribeTopics { topics: vec![topic.to_owned()] }),
            (Some(topic), Some(partition)) => {
                Ok(AdminRequest::DescribeProducers { partitions: vec![TopicPartition::new(topic, partition)], broker })
            }
        }
    }

    pub(super) fn on_response(
        &mut self,
        now_ms: i64,
        result: Result<AdminResponse, JavaError>,
    ) -> Result<Next, Failure> {
        match result.map_err(|error| failure("Failed to search", &error))? {
            AdminResponse::Topics(topics) => {
                Ok(Next::Send(AdminRequest::DescribeTopics { topics: topics.into_keys().collect() }))
            }
            AdminResponse::TopicDescriptions(results) => {
                let (count, mut partitions) = (results.len(), Vec::new());
                for (name, topic) in results {
                    let topic =
                        topic.map_err(|error| failure(&format!("Failed to describe {count} topics"), &error))?;
                    let on_broker =
                        topic.partitions.iter().filter(|p| self.broker.is_none_or(|id| p.replicas.contains(&id)));
                    partitions.extend(on_broker.map(|p| TopicPartition::new(name.clone(), p.partition)));
                }
                match partitions.is_empty() {
                    true => Ok(self.report_hanging(&BTreeMap::new(), now_ms)),
                    false => Ok(Next::Send(AdminRequest::DescribeProducers { partitions, broker: self.broker })),
                }
            }
            AdminResponse::Producers(results) => {
                // Format the broker ID like Java's `Optional.toString`.
                let broker = self.broker.map_or("Optional.empty".to_owned(), |id| format!("Optional[{id}]"));
                let context =
                    format!("Failed to describe producers for {} partitions on broker {broker}", results.len());
                for (partition, producers) in results {
                    let producers = producers.map_err(|error| failure(&context, &error))?;
                    let is_old = |producer: &ProducerState| {
                        producer.transaction_start_offset.is_some()
                            && now_ms - producer.last_timestamp_ms > self.max_timeout_ms
                    };
                    let old = producers.into_iter().filter(is_old);
                    self.candidates.extend(old.map(|producer| (partition.clone(), producer)));
                }
                let producer_ids: Vec<i64> = self.candidates.iter().map(|(_, producer)| producer.producer_id).collect();
                match producer_ids.is_empty() {
                    true => Ok(self.report_hanging(&BTreeMap::new(), now_ms)),
                    false => Ok(Next::Send(AdminRequest::ListTransactions {
                        running_longer_than_ms: None,
                        producer_ids,
                        pattern: None,
                    })),
                }
            }
            AdminResponse::Transactions(results) => {
                for listings in results.into_values() {
                    let listings = listings.map_err(|error| failure("Failed to list transactions", &error))?;
                    self.ids
                        .extend(listings.into_iter().map(|listing| (listing.producer_id, listing.transactional_id)));
                }
                match self.ids.is_empty() {
                    true => Ok(self.report_hanging(&BTreeMap::new(), now_ms)),
                    false => {
                        Ok(Next::Send(AdminRequest::DescribeTransactions { ids: self.ids.values().cloned().collect() }))
                    }
                }
            }
            AdminResponse::TransactionDescriptions(results) => {
                let known = results.into_iter().filter_map(|(id, found)| Some((id, found.ok()?.partitions)));
                Ok(self.report_hanging(&known.collect(), now_ms))
            }
            _ => Ok(self.report_hanging(&BTreeMap::new(), now_ms)),
        }
    }

    /// Lists the candidates that no coordinator tracks. `known` maps transactional IDs to their partitions.
    fn report_hanging(
        &self,
        known: &BTreeMap<String, std::collections::BTreeSet<TopicPartition>>,
        now_ms: i64,
    ) -> Next {
        let is_known = |partition: &TopicPartition, producer: &ProducerState| {
            let id = self.ids.get(&producer.producer_id);
            id.and_then(|id| known.get(id)).is_some_and(|partitions| partitions.contains(partition))
        };
        let mut rows = vec![to_strings(&[
            "Topic",
            "Partition",
            "ProducerId",
            "ProducerEpoch",
            "CoordinatorEpoch",
            "StartOffset",
            "LastTimestamp",
            "Duration(min)",
        ])];
        let hanging = self.candidates.iter().filter(|(partition, producer)| !is_known(partition, producer));
        rows.extend(hanging.map(|(partition, producer)| {
            vec![
                partition.topic.clone(),
                partition.partition.to_string(),
                producer.producer_id.to_string(),
                producer.producer_epoch.to_string(),
                producer.coordinator_epoch.unwrap_or(-1).to_string(),
                producer.transaction_start_offset.unwrap_or(-1).to_string(),
                producer.last_timestamp_ms.to_string(),
                ((now_ms - producer.last_timestamp_ms) / 60_000).to_string(),
            ]
        }));
        Next::Print(rows)
    }
}
