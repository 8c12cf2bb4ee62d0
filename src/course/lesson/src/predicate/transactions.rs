//! Predicates about transactions: the records that they block, their outcomes and exactly-once processing. They use the
//! leaders' logs and the records delivered to consumers.

use super::{Verdict, done_if, topics::no_topic};
use crate::{Facts, messages::msg};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_lab::protocol::{RecordCell, ReplicaStrip, TransactionOutcome};
use ottla_world::Pid;
use serde::Deserialize;

/// A predicate about transactions.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum TransactionPredicate {
    /// An open transaction blocks other producers' records: one of them is between the last stable offset and the high
    /// watermark.
    OpenTransactionHides {
        /// The topic's name.
        topic: String,
    },
    /// No open transaction blocks later records.
    #[serde(alias = "no_blocking_transaction")]
    NothingHangs {
        /// The topic's name.
        topic: String,
    },
    /// A consumer received a record of a transaction that was aborted or never ended.
    UncommittedRead {
        /// The topic's name.
        topic: String,
    },
    /// Recent records of the topic include some of an aborted transaction, and no transaction is open.
    TransactionAborted {
        /// The topic's name.
        topic: String,
    },
    /// A consumer received the records before and after an aborted transaction, but none of that transaction.
    AbortedSkipped {
        /// The topic's name.
        topic: String,
    },
    /// Every record of topic `from` is among the committed records of topic `to` exactly once, and there are at least
    /// `at_least`.
    CopiedOnce {
        /// The input topic.
        from: String,
        /// The output topic.
        to: String,
        /// The minimum number of records.
        at_least: u32,
    },
    /// A record of topic `from` is among the committed records of topic `to` more than once.
    CopiedTwice {
        /// The input topic.
        from: String,
        /// The output topic.
        to: String,
    },
}

impl TransactionPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use TransactionPredicate as P;
        match self {
            P::OpenTransactionHides { topic } => msg!(goal_holds_open_transaction_hides, topic),
            P::NothingHangs { topic } => msg!(goal_holds_nothing_hangs, topic),
            P::UncommittedRead { topic } => msg!(goal_holds_uncommitted_read, topic),
            P::TransactionAborted { topic } => msg!(goal_holds_transaction_aborted, topic),
            P::AbortedSkipped { topic } => msg!(goal_holds_aborted_skipped, topic),
            P::CopiedOnce { from, to, .. } => msg!(goal_holds_copied_once, from, to),
            P::CopiedTwice { from, to } => msg!(goal_holds_copied_twice, from, to),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            TransactionPredicate::OpenTransactionHides { topic } => {
                done_if(facts.hides(topic), || msg!(goal_nothing_blocked, topic))
            }
            TransactionPredicate::NothingHangs { topic } => facts.nothing_hangs(topic),
            TransactionPredicate::UncommittedRead { topic } => {
                let loose: OrderedSet<(i32, i64)> =
                    facts.with_fate(topic, |fate| fate != TransactionOutcome::Committed).collect();
                let mut reads = facts.activity.reads().iter().filter(|read| read.topic == *topic);
                done_if(reads.any(|read| loose.contains(&(read.partition, read.offset))), || {
                    msg!(goal_no_uncommitted_read, topic)
                })
            }
            TransactionPredicate::TransactionAborted { topic } => facts.transaction_aborted(topic),
            TransactionPredicate::AbortedSkipped { topic } => facts.aborted_skipped(topic),
            TransactionPredicate::CopiedOnce { from, to, at_least } => facts.copied_once(from, to, *at_least),
            TransactionPredicate::CopiedTwice { from, to } => {
                let twice = facts.copies(from, to).values().any(|times| *times > 1);
                done_if(twice, || msg!(goal_no_duplicate_output, from, to))
            }
        }
    }
}

/// A record's key and value as text.
type KeyAndValue<'a> = (Option<&'a str>, Option<&'a str>);

fn key_and_value(cell: &RecordCell) -> KeyAndValue<'_> {
    (cell.key.as_deref(), cell.value.as_deref())
}

impl Facts<'_> {
    fn leading(&self, topic: &str) -> impl Iterator<Item = &ReplicaStrip> + use<'_> {
        let topic = topic.to_owned();
        self.view.brokers.iter().flat_map(|b| &b.replicas).filter(move |r| r.is_leader && r.topic == topic)
    }

    fn with_fate(
        &self,
        topic: &str,
        is_meant: impl Fn(TransactionOutcome) -> bool,
    ) -> impl Iterator<Item = (i32, i64)> {
        let cells = self.leading(topic).flat_map(|r| r.cells.iter().map(|cell| (r.partition, cell)));
        let meant = cells.filter(move |(_, cell)| cell.fate.is_some_and(&is_meant));
        meant.map(|(partition, cell)| (partition, cell.offset))
    }

    fn hides(&self, topic: &str) -> bool {
        self.leading(topic).any(|replica| {
            let Some(stable) = replica.last_stable_offset else { return false };
            let behind = |cell: &&RecordCell| (stable..replica.high_watermark).contains(&cell.offset);
            replica.cells.iter().filter(behind).any(|cell| cell.fate != Some(TransactionOutcome::Open))
        })
    }

    fn nothing_hangs(&self, topic: &str) -> Verdict {
        if self.topic(topic).is_none() {
            return Verdict::Missing(no_topic(topic));
        }
        let waits = |replica: &ReplicaStrip| {
            let stable = replica.last_stable_offset.filter(|stable| *stable < replica.high_watermark)?;
            Some((replica.partition, stable))
        };
        match self.leading(topic).find_map(waits) {
            None => Verdict::Done,
            Some((partition, offset)) => Verdict::Missing(msg!(goal_blocked_by_transaction, topic, partition, offset)),
        }
    }

    fn transaction_aborted(&self, topic: &str) -> Verdict {
        if self.with_fate(topic, |fate| fate == TransactionOutcome::Open).next().is_some() {
            return Verdict::Missing(msg!(goal_transaction_open, topic));
        }
        let aborted = self.with_fate(topic, |fate| fate == TransactionOutcome::Aborted).next();
        done_if(aborted.is_some(), || msg!(goal_no_transaction_aborted, topic))
    }

    fn aborted_skipped(&self, topic: &str) -> Verdict {
        let aborted: OrderedSet<(i32, i64)> =
            self.with_fate(topic, |fate| fate == TransactionOutcome::Aborted).collect();
        let mut read: OrderedMap<Pid, OrderedSet<(i32, i64)>> = OrderedMap::new();
        for record in self.activity.reads().iter().filter(|read| read.topic == topic) {
            read.entry(record.pid).or_default().insert((record.partition, record.offset));
        }
        let skipped = read.values().any(|read| {
            aborted.iter().all(|place| !read.contains(place))
                && aborted.iter().any(|(partition, offset)| {
                    let of = |at: &&(i32, i64)| at.0 == *partition;
                    read.iter().filter(of).any(|at| at.1 < *offset) && read.iter().filter(of).any(|at| at.1 > *offset)
                })
        });
        done_if(skipped, || msg!(goal_aborted_not_skipped, topic))
    }

    /// How often each record of `from` occurs among the committed records of `to`, by key and value.
    fn copies(&self, from: &str, to: &str) -> OrderedMap<KeyAndValue<'_>, u64> {
        let read = self.leading(from).flat_map(|r| &r.cells);
        let mut copies: OrderedMap<KeyAndValue<'_>, u64> = read.map(|cell| (key_and_value(cell), 0)).collect();
        for cell in self.leading(to).flat_map(|r| &r.cells) {
            if matches!(cell.fate, None | Some(TransactionOutcome::Committed))
                && let Some(times) = copies.get_mut(&key_and_value(cell))
            {
                *times += 1;
            }
        }
        copies
    }

    fn copied_once(&self, from: &str, to: &str, at_least: u32) -> Verdict {
        for topic in [from, to] {
            if self.topic(topic).is_none() {
                return Verdict::Missing(no_topic(topic));
            }
        }
        let copies = self.copies(from, to);
        let (once, twice) =
            (copies.values().filter(|times| **times == 1).count(), copies.values().filter(|times| **times > 1).count());
        if twice > 0 {
            return Verdict::Missing(msg!(goal_duplicate_output, count = twice, from, to));
        }
        let all = once == copies.len() && once as u64 >= u64::from(at_least);
        done_if(all, || msg!(goal_records_forwarded, count = once, wanted = at_least.max(copies.len() as u32), to))
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn open_hidden_and_aborted() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 1 --replication-factor 3",
            "[1] echo first | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[1] kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic t --num-records 100 --throughput 0.001 --payload-monotonic --transactional-id x --transaction-duration-ms 600000",
            "[2] echo last | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[2] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning --max-messages 4",
        ];
        let row = |when, before, after| Row { when, before, after };
        let hides = row(
            r#"{ open_transaction_hides = { topic = "t" } }"#,
            "No record of t is blocked by an open transaction yet.",
            "done",
        );
        let read = row(
            r#"{ uncommitted_read = { topic = "t" } }"#,
            "No consumer has received an uncommitted record from t yet.",
            "done",
        );
        let aborted = row(
            r#"{ transaction_aborted = { topic = "t" } }"#,
            "No transaction on t has been aborted yet.",
            "A transaction on t is still open.",
        );
        let hangs = row(
            r#"{ nothing_hangs = { topic = "t" } }"#,
            "Topic t does not exist.",
            "An open transaction holds the last stable offset of t-0 at 1.",
        );
        check(&steps, &[hides, read, aborted, hangs]);
        let mut ended = steps.to_vec();
        ended.extend([
            "[2] kafka-transactions.sh --bootstrap-server localhost:9092 forceTerminateTransaction --transactionalId x",
            "[2] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning --max-messages 2 --isolation-level read_committed",
            "@ sleep 5",
        ]);
        let aborted =
            row(r#"{ transaction_aborted = { topic = "t" } }"#, "No transaction on t has been aborted yet.", "done");
        let skipped = row(
            r#"{ aborted_skipped = { topic = "t" } }"#,
            "No consumer of t has skipped aborted records yet.",
            "done",
        );
        let once = row(
            r#"{ copied_once = { from = "t", to = "t", at_least = 4 } }"#,
            "Topic t does not exist.",
            "2 records have been written to t, and this step needs 4.",
        );
        let hangs = row(r#"{ nothing_hangs = { topic = "t" } }"#, "Topic t does not exist.", "done");
        check(&ended, &[aborted, skipped, once, hangs]);
    }
}
