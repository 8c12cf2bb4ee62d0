//! Predicates about produced and consumed records. A record counts as produced when it is acknowledged, and as consumed
//! when a fetch response delivers it.

use super::{Verdict, done_if, topics::no_topic};
use crate::{Facts, messages::msg};
use ottla_collections::OrderedMap;
use ottla_world::Time;
use serde::Deserialize;

/// A predicate about records.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum RecordPredicate {
    /// At least `at_least` records of the topic were acknowledged.
    RecordsWritten {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// At least `at_least` records with this key were acknowledged. Only small batches are counted.
    KeyWritten {
        /// The topic's name.
        topic: String,
        /// The key.
        key: String,
        /// The minimum count.
        at_least: u32,
    },
    /// One consumer received at least `at_least` records of the topic.
    RecordsRead {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// The topic has at least `partitions` partitions, and each has a record.
    RecordsOnEveryPartition {
        /// The topic's name.
        topic: String,
        /// The minimum number of partitions.
        partitions: u32,
    },
    /// At least `at_least` records of the topic were acknowledged, and none is lost.
    NothingLost {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
}

impl RecordPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use RecordPredicate as P;
        match self {
            P::RecordsWritten { topic, at_least } => {
                msg!(goal_holds_records_written, topic, count = at_least)
            }
            P::KeyWritten { topic, key, at_least } => {
                msg!(goal_holds_key_written, topic, count = at_least, key)
            }
            P::RecordsRead { topic, at_least } => {
                msg!(goal_holds_records_read, count = at_least, topic)
            }
            P::RecordsOnEveryPartition { topic, .. } => msg!(goal_holds_records_on_every_partition, topic),
            P::NothingLost { topic, .. } => msg!(goal_holds_nothing_lost, topic),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            RecordPredicate::RecordsWritten { topic, at_least } => {
                let acknowledged = facts.acknowledged_count(topic, Time::ZERO);
                done_if(acknowledged >= u64::from(*at_least), || {
                    msg!(goal_records_acknowledged, topic, count = acknowledged, wanted = at_least)
                })
            }
            RecordPredicate::KeyWritten { topic, key, at_least } => {
                let acknowledged =
                    facts.acknowledged_since_created(topic).filter(|record| record.key.as_ref() == Some(key)).count()
                        as u64;
                let missing = || msg!(goal_key_acknowledged, count = acknowledged, wanted = at_least, key);
                done_if(acknowledged >= u64::from(*at_least), missing)
            }
            RecordPredicate::RecordsRead { topic, at_least } => {
                let read = facts.max_consumed_count(topic);
                let missing = || msg!(goal_records_read, count = read, wanted = at_least);
                done_if(read >= u64::from(*at_least), missing)
            }
            RecordPredicate::RecordsOnEveryPartition { topic, partitions } => {
                facts.on_every_partition(topic, *partitions)
            }
            RecordPredicate::NothingLost { topic, at_least } => facts.nothing_lost(topic, *at_least),
        }
    }
}

impl Facts<'_> {
    /// The number of the topic's records that were acknowledged from `after` on.
    pub(super) fn acknowledged_count(&self, topic: &str, after: Time) -> u64 {
        self.ledger.acknowledged(topic).filter(|batch| batch.at >= after).map(|batch| batch.records).sum()
    }

    fn max_consumed_count(&self, topic: &str) -> u64 {
        let mut by_consumer: OrderedMap<u32, u64> = OrderedMap::new();
        for read in self.activity.reads().iter().filter(|record| record.topic == topic) {
            *by_consumer.entry(read.pid.0).or_default() += 1;
        }
        by_consumer.into_values().max().unwrap_or(0)
    }

    fn on_every_partition(&self, topic: &str, partitions: u32) -> Verdict {
        let Some(row) = self.topic(topic) else { return Verdict::Missing(no_topic(topic)) };
        if (row.partitions.len() as u64) < u64::from(partitions) {
            return Verdict::Missing(msg!(
                goal_too_few_partitions,
                topic,
                count = row.partitions.len(),
                wanted = partitions
            ));
        }
        let has_record = |partition: i32| {
            let replicas = self.view.brokers.iter().flat_map(|broker| &broker.replicas);
            replicas
                .filter(|replica| replica.topic == topic && replica.partition == partition)
                .any(|replica| replica.high_watermark > replica.log_start_offset)
        };
        let empty: Vec<String> = row
            .partitions
            .iter()
            .map(|partition| partition.partition)
            .filter(|partition| !has_record(*partition))
            .map(|partition| partition.to_string())
            .collect();
        done_if(empty.is_empty(), || msg!(goal_partitions_empty, partitions = empty.join(", ")))
    }

    fn nothing_lost(&self, topic: &str, at_least: u32) -> Verdict {
        // Losses are forgotten when a topic is recreated, so its earlier acknowledgements must not count either.
        let acknowledged = self.acknowledged_count(topic, self.created_at(topic));
        let lost = self.ledger.lost_in(topic);
        if lost > 0 {
            return Verdict::Missing(msg!(goal_records_lost, count = lost, topic));
        }
        done_if(acknowledged >= u64::from(at_least), || {
            msg!(goal_records_acknowledged, topic, count = acknowledged, wanted = at_least)
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn records_of_a_deleted_topic_do_not_count_as_safe() {
        let create = "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t";
        let steps = [
            create,
            "[1] seq 2 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[1] kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic t",
            create,
        ];
        let missing = "No record has been written to t yet.";
        let when = r#"{ nothing_lost = { topic = "t", at_least = 2 } }"#;
        check(&steps, &[Row { when, before: missing, after: missing }]);
    }

    #[test]
    fn verdicts_before_and_after_the_steps() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 2",
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[1] one",
            "[1] two",
            "[2] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning",
        ];
        let row = |when, before, after| Row { when, before, after };
        check(
            &steps,
            &[
                row(
                    r#"{ records_written = { topic = "t", at_least = 2 } }"#,
                    "No record has been written to t yet.",
                    "done",
                ),
                row(
                    r#"{ records_read = { topic = "t", at_least = 2 } }"#,
                    "No consumer has read a record yet.",
                    "done",
                ),
                row(
                    r#"{ records_read = { topic = "t", at_least = 3 } }"#,
                    "No consumer has read a record yet.",
                    "One consumer has read 2 records, and this step needs 3.",
                ),
                row(
                    r#"{ records_on_every_partition = { topic = "t", partitions = 3 } }"#,
                    "Topic t does not exist.",
                    "t has 2 partitions; it needs at least 3.",
                ),
                row(
                    r#"{ nothing_lost = { topic = "t", at_least = 2 } }"#,
                    "No record has been written to t yet.",
                    "done",
                ),
            ],
        );
    }
}
