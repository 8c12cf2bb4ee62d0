//! Predicates about followers, high watermarks and rejected writes. They distinguish a replica that left the ISR
//! because it died from one that only lagged.

use super::{Verdict, comma_separated, done_if, topics::no_topic};
use crate::{Facts, messages::msg};
use ottla_collections::OrderedMap;
use ottla_lab::{Acknowledged, EmptyFetch};
use ottla_world::{Fault, Signal, Time};
use serde::Deserialize;

/// A predicate about replication. Where a variant has an alias, lessons use the alias.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ReplicationPredicate {
    /// A follower whose process is alive left the ISR. With `by_leader`, the leader removed it and it was not fenced.
    FollowerLeftIsr {
        /// The topic's name.
        topic: String,
        /// Whether the leader must have removed it, rather than the controller fencing it.
        #[serde(default)]
        by_leader: bool,
    },
    /// A follower that left the ISR while alive has rejoined it without a restart. With `by_leader`, the leader had
    /// removed it.
    FollowerBackInIsr {
        /// The topic's name.
        topic: String,
        /// Whether the leader must have removed it.
        #[serde(default)]
        by_leader: bool,
    },
    /// A record of the topic was acknowledged with these `acks` (1, or -1 for all).
    AcknowledgedWith {
        /// The topic's name.
        topic: String,
        /// 1, or -1 for all.
        acks: i16,
    },
    /// At least `at_least` records were acknowledged while a live follower was out of the ISR.
    WrittenWhileFollowerOut {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// A broker with a replica of the topic was killed, was stopped or lost power.
    ReplicaDied {
        /// The topic's name.
        topic: String,
    },
    /// All replicas of the topic are alive, in sync and have the leader's whole log, and one partition has at least
    /// `at_least` records.
    FullyReplicated {
        /// The topic's name.
        topic: String,
        /// The minimum number of records.
        at_least: u32,
    },
    /// A consumer's fetch returned nothing because the record was in the leader's log but above the high watermark.
    WaitedAtHighWatermark {
        /// The topic's name.
        topic: String,
    },
    /// A record that a consumer waited for at the high watermark was consumed later.
    ReadAfterWaiting {
        /// The topic's name.
        topic: String,
    },
    /// A produce request failed with this Kafka error.
    WriteRefused {
        /// The topic's name.
        topic: String,
        /// The error's Kafka name.
        error: String,
    },
    /// After a produce request failed with this Kafka error, a record was acknowledged with `acks=all`.
    AcceptedAfterRefusal {
        /// The topic's name.
        topic: String,
        /// The error's Kafka name.
        error: String,
    },
}

impl ReplicationPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use ReplicationPredicate as P;
        match self {
            P::FollowerLeftIsr { topic, .. } => msg!(goal_holds_follower_left_isr, topic),
            P::FollowerBackInIsr { topic, .. } => msg!(goal_holds_follower_back_in_isr, topic),
            P::AcknowledgedWith { topic, acks } => msg!(goal_holds_acknowledged_with, topic, acks),
            P::WrittenWhileFollowerOut { topic, at_least } => {
                msg!(goal_holds_written_while_follower_out, topic, count = at_least)
            }
            P::ReplicaDied { topic } => msg!(goal_holds_replica_died, topic),
            P::FullyReplicated { topic, .. } => msg!(goal_holds_copied_everywhere, topic),
            P::WaitedAtHighWatermark { topic } => {
                msg!(goal_holds_waited_at_high_watermark, topic)
            }
            P::ReadAfterWaiting { topic } => {
                msg!(goal_holds_read_after_waiting, topic)
            }
            P::WriteRefused { topic, error } => msg!(goal_holds_write_refused, topic, error),
            P::AcceptedAfterRefusal { topic, error } => {
                msg!(goal_holds_accepted_after_refusal, topic, error)
            }
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        use ReplicationPredicate as P;
        match self {
            P::FollowerLeftIsr { topic, by_leader } => facts.follower_left(topic, *by_leader),
            P::FollowerBackInIsr { topic, by_leader } => facts.follower_rejoined(topic, *by_leader),
            P::AcknowledgedWith { topic, acks } => {
                done_if(facts.acknowledged_with(topic, *acks), || msg!(goal_not_acknowledged_with, topic, acks))
            }
            P::WrittenWhileFollowerOut { topic, at_least } => {
                let departures = facts.departures(topic);
                let written: u64 =
                    departures.iter().map(|departure| facts.acknowledged_while_out(topic, departure)).sum();
                done_if(written >= u64::from(*at_least), || {
                    msg!(goal_acknowledged_while_out, count = written, wanted = at_least)
                })
            }
            P::ReplicaDied { topic } => done_if(facts.replica_died(topic), || msg!(goal_all_replicas_up, topic)),
            P::FullyReplicated { topic, at_least } => facts.fully_replicated(topic, *at_least),
            P::WaitedAtHighWatermark { topic } => {
                done_if(!facts.high_watermark_waits(topic).is_empty(), || msg!(goal_no_wait_at_watermark, topic))
            }
            P::ReadAfterWaiting { topic } => facts.read_after_waiting(topic),
            P::WriteRefused { topic, error } => {
                done_if(facts.refused_at(topic, error).is_some(), || msg!(goal_not_rejected, topic, error))
            }
            P::AcceptedAfterRefusal { topic, error } => facts.accepted_after_refusal(topic, error),
        }
    }
}

/// A follower's departure from the ISR.
struct IsrDeparture {
    partition: i32,
    node: i32,
    /// When it had last joined the ISR.
    joined: Time,
    at: Time,
    returned: Option<Time>,
    by_leader: bool,
}

/// The maximum delay between a metadata change being committed and being recorded, in milliseconds. An idle cluster is
/// only inspected at its next event.
pub(crate) const OBSERVATION_DELAY_MS: u64 = 600;
/// The time after a produce request from which an empty fetch counts as waiting for the record, in milliseconds. It is
/// longer than a healthy cluster takes to replicate.
const MIN_WAIT_MS: u64 = 300;

fn ends_process(fault: &Fault) -> bool {
    matches!(fault, Fault::Signal { signal: Signal::Kill | Signal::Terminate, .. } | Fault::PowerCut { .. })
}

impl Facts<'_> {
    /// The departures from the topic's ISRs, except those of followers that died.
    fn departures(&self, topic: &str) -> Vec<IsrDeparture> {
        let mut departures: Vec<IsrDeparture> = Vec::new();
        let mut joined: OrderedMap<(i32, i32), Time> = OrderedMap::new();
        for change in self.activity.partition_steps().iter().filter(|change| change.topic == topic) {
            let Some(before) = &change.before else { continue };
            for node in change.after.isr.iter().filter(|node| !before.isr.contains(node)) {
                joined.insert((change.partition, *node), change.at);
                let is_still_out = |departure: &&mut IsrDeparture| {
                    (departure.partition, departure.node) == (change.partition, *node) && departure.returned.is_none()
                };
                if let Some(departure) = departures.iter_mut().find(is_still_out) {
                    departure.returned = Some(change.at);
                }
            }
            let left = before.isr.iter().filter(|node| !change.after.isr.contains(node));
            for node in left.filter(|node| change.after.replicas.contains(node)) {
                departures.push(IsrDeparture {
                    partition: change.partition,
                    node: *node,
                    joined: joined.get(&(change.partition, *node)).copied().unwrap_or(Time::ZERO),
                    at: change.at,
                    returned: None,
                    by_leader: !change.fenced.contains(node),
                });
            }
        }
        departures.retain(|departure| !self.follower_died(departure));
        departures
    }

    fn follower_died(&self, departure: &IsrDeparture) -> bool {
        let deaths = self
            .activity
            .node_faults()
            .iter()
            .filter(|injected| injected.node == departure.node && ends_process(&injected.fault));
        deaths
            .map(|injected| injected.at)
            .any(|at| at > departure.joined && departure.returned.is_none_or(|returned| at < returned))
    }

    fn replica_died(&self, topic: &str) -> bool {
        let Some(row) = self.topic(topic) else { return false };
        let has_replica = |node: i32| row.partitions.iter().any(|partition| partition.replicas.contains(&node));
        self.activity.node_faults().iter().any(|injected| ends_process(&injected.fault) && has_replica(injected.node))
    }

    fn follower_left(&self, topic: &str, by_leader: bool) -> Verdict {
        let Some(row) = self.topic(topic) else { return Verdict::Missing(no_topic(topic)) };
        let left = self.departures(topic).iter().any(|departure| departure.by_leader || !by_leader);
        done_if(left, || {
            let isr = |partition: &ottla_view::PartitionRow| {
                msg!(
                    goal_partition_isr,
                    partition = partition.partition,
                    replicas = comma_separated(&partition.replicas),
                    isr = comma_separated(&partition.isr)
                )
            };
            let missing = if by_leader { msg!(goal_no_follower_removed) } else { msg!(goal_no_follower_left) };
            std::iter::once(missing.to_owned()).chain(row.partitions.iter().map(isr)).collect::<Vec<_>>().join(" ")
        })
    }

    fn acknowledged_with(&self, topic: &str, acks: i16) -> bool {
        self.ledger.acknowledged(topic).any(|batch| batch.acks == acks)
    }

    fn follower_rejoined(&self, topic: &str, by_leader: bool) -> Verdict {
        let mut departures = self.departures(topic);
        departures.retain(|departure| departure.by_leader || !by_leader);
        done_if(departures.iter().any(|departure| departure.returned.is_some()), || match departures.last() {
            Some(departure) => {
                msg!(goal_follower_still_out, broker = departure.node, topic, partition = departure.partition)
            }
            None => msg!(goal_no_follower_left_topic, topic),
        })
    }

    fn acknowledged_while_out(&self, topic: &str, departure: &IsrDeparture) -> u64 {
        let batches = self.ledger.acknowledged_in(topic, departure.partition);
        let is_while_out = |batch: &&Acknowledged| {
            batch.at.plus_millis(OBSERVATION_DELAY_MS) >= departure.at
                && departure.returned.is_none_or(|returned| batch.at < returned)
        };
        batches.filter(is_while_out).map(|batch| batch.records).sum()
    }

    fn fully_replicated(&self, topic: &str, at_least: u32) -> Verdict {
        let Some(row) = self.topic(topic) else { return Verdict::Missing(no_topic(topic)) };
        let mut max = 0;
        for partition in &row.partitions {
            let replicas = self
                .view
                .brokers
                .iter()
                .flat_map(|broker| broker.replicas.iter().map(move |replica| (broker.id, replica)));
            let log_end_offsets: OrderedMap<i32, i64> = replicas
                .filter(|(_, replica)| replica.topic == topic && replica.partition == partition.partition)
                .map(|(id, replica)| (id, replica.log_end_offset))
                .collect();
            let end = partition.leader.and_then(|leader| log_end_offsets.get(&leader)).copied();
            let behind = partition.replicas.iter().find(|id| end.is_none() || log_end_offsets.get(id).copied() != end);
            if let Some(id) = behind.or_else(|| partition.replicas.iter().find(|id| !partition.isr.contains(id))) {
                return Verdict::Missing(msg!(
                    goal_replica_behind,
                    topic,
                    partition = partition.partition,
                    broker = id
                ));
            }
            max = max.max(end.unwrap_or(0));
        }
        let max = u64::try_from(max).unwrap_or(0);
        done_if(max >= u64::from(at_least), || msg!(goal_records_replicated, count = max, wanted = at_least))
    }

    /// Each empty fetch for a record that was already in the leader's log, with its partition and the high watermark at that time.
    fn high_watermark_waits(&self, topic: &str) -> Vec<(i32, i64, &EmptyFetch)> {
        let partitions = self.activity.client_history().empty_fetches().iter().filter(|((name, _), _)| name == topic);
        let all = partitions.flat_map(|(partition, waits)| {
            waits.iter().map(move |(high_watermark, fetch)| (partition, *high_watermark, fetch))
        });
        let was_in_log = |partition: &(String, i32), high_watermark: i64, fetch: &EmptyFetch| {
            self.ledger
                .acknowledged_in(topic, partition.1)
                .any(|batch| batch.base_offset >= high_watermark && fetch.at >= batch.asked_at.plus_millis(MIN_WAIT_MS))
        };
        all.filter(|(partition, offset, fetch)| was_in_log(partition, *offset, fetch))
            .map(|(partition, offset, fetch)| (partition.1, offset, fetch))
            .collect()
    }

    fn read_after_waiting(&self, topic: &str) -> Verdict {
        let waits = self.high_watermark_waits(topic);
        // Any read must have come after the wait, because the record was above the high watermark until then.
        let read = |&(partition, offset, _): &(i32, i64, &EmptyFetch)| {
            let mut reads = self.activity.reads().iter();
            reads.any(|record| (record.partition, record.offset) == (partition, offset) && record.topic == topic)
        };
        done_if(waits.iter().any(read), || match waits.first() {
            Some((partition, offset, _)) => {
                msg!(goal_awaited_record_unread, offset, topic, partition)
            }
            None => msg!(goal_no_wait_at_watermark, topic),
        })
    }

    fn refused_at(&self, topic: &str, error: &str) -> Option<Time> {
        let mut refusals = self.activity.client_history().refusals().iter();
        refusals
            .find(|refusal| refusal.api == "Produce" && refusal.topic == topic && refusal.error == error)
            .map(|refusal| refusal.at)
    }

    fn accepted_after_refusal(&self, topic: &str, error: &str) -> Verdict {
        let Some(at) = self.refused_at(topic, error) else {
            return Verdict::Missing(msg!(goal_not_rejected, topic, error));
        };
        let mut later = self.ledger.acknowledged(topic).filter(|batch| batch.at > at);
        done_if(later.any(|batch| batch.acks == -1), || msg!(goal_not_accepted_since, topic))
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    const CREATE: &str = "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2:3 --config min.insync.replicas=3";
    const PRODUCE: &str = "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t";

    fn row(when: &'static str, before: &'static str, after: &'static str) -> Row {
        Row { when, before, after }
    }

    #[test]
    fn a_paused_follower_leaves_the_isr_and_writes_are_rejected_until_it_rejoins() {
        let steps = [
            CREATE,
            PRODUCE,
            "@ pause 3",
            "@ sleep 10",
            "[1] no",
            "[1] no again",
            "@ resume 3",
            "@ sleep 5",
            "[1] yes",
        ];
        let refused = r#"{ write_refused = { topic = "t", error = "NOT_ENOUGH_REPLICAS" } }"#;
        let accepted = r#"{ accepted_after_refusal = { topic = "t", error = "NOT_ENOUGH_REPLICAS" } }"#;
        check(
            &steps,
            &[
                row(r#"{ follower_left_isr = { topic = "t" } }"#, "Topic t does not exist.", "done"),
                row(
                    r#"{ follower_left_isr = { topic = "t", by_leader = true } }"#,
                    "Topic t does not exist.",
                    "No leader has removed a lagging follower from the ISR yet. Partition 0 has replicas 1,2,3 and ISR 1,2,3.",
                ),
                row(
                    r#"{ follower_back_in_isr = { topic = "t" } }"#,
                    "No running follower has dropped out of the ISR of t yet.",
                    "done",
                ),
                row(refused, "No produce request to t has been rejected with NOT_ENOUGH_REPLICAS yet.", "done"),
                row(accepted, "No produce request to t has been rejected with NOT_ENOUGH_REPLICAS yet.", "done"),
                row(r#"{ fully_replicated = { topic = "t", at_least = 1 } }"#, "Topic t does not exist.", "done"),
                row(
                    r#"{ replica_died = { topic = "t" } }"#,
                    "All brokers with a replica of t are still running.",
                    "All brokers with a replica of t are still running.",
                ),
            ],
        );
    }

    #[test]
    fn a_rejected_batch_leaves_a_sequence_gap_that_fails_one_more_batch() {
        let steps = [CREATE, PRODUCE, "[1] first", "@ pause 3", "@ sleep 10", "[1] no", "@ resume 3", "@ sleep 5"];
        let steps: Vec<&str> = steps.into_iter().chain(["[1] no again", "[1] yes"]).collect();
        let refused = r#"{ write_refused = { topic = "t", error = "OUT_OF_ORDER_SEQUENCE_NUMBER" } }"#;
        let accepted = r#"{ accepted_after_refusal = { topic = "t", error = "OUT_OF_ORDER_SEQUENCE_NUMBER" } }"#;
        check(
            &steps,
            &[
                row(
                    refused,
                    "No produce request to t has been rejected with OUT_OF_ORDER_SEQUENCE_NUMBER yet.",
                    "done",
                ),
                row(
                    accepted,
                    "No produce request to t has been rejected with OUT_OF_ORDER_SEQUENCE_NUMBER yet.",
                    "done",
                ),
                row(
                    r#"{ records_written = { topic = "t", at_least = 3 } }"#,
                    "No record has been written to t yet.",
                    "2 records have been written to t, and this step needs 3.",
                ),
            ],
        );
    }

    #[test]
    fn a_killed_follower_does_not_count_as_lagging() {
        check(
            &[CREATE, "@ kill 3", "@ sleep 10", "@ start 3", "@ sleep 10"],
            &[
                row(
                    r#"{ follower_back_in_isr = { topic = "t" } }"#,
                    "No running follower has dropped out of the ISR of t yet.",
                    "No running follower has dropped out of the ISR of t yet.",
                ),
                row(
                    r#"{ replica_died = { topic = "t" } }"#,
                    "All brokers with a replica of t are still running.",
                    "done",
                ),
            ],
        );
    }

    #[test]
    fn an_awaited_record_may_be_consumed_by_another_consumer() {
        let produce =
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t --producer-property acks=1";
        let consume = "[2] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning";
        let waits = [CREATE, produce, consume, "[1] one", "@ cut 1 2", "[1] two", "@ sleep 2", "[2]^C", "@ heal 1 2"];
        let read = r#"{ read_after_waiting = { topic = "t" } }"#;
        let unread = "A consumer waited for offset 1 of t-0, but no consumer has read it yet.";
        check(&waits, &[row(read, "No consumer of t has waited for a record above the high watermark yet.", unread)]);
        let steps = [&waits[..], &[consume]].concat();
        check(&steps, &[row(read, "No consumer of t has waited for a record above the high watermark yet.", "done")]);
    }

    #[test]
    fn a_cut_link_stalls_the_high_watermark_and_the_leader_shrinks_the_isr() {
        let produce =
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t --producer-property acks=1";
        let consume = "[2] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning";
        let steps =
            [CREATE, produce, consume, "[1] one", "@ cut 1 2", "[1] two", "@ sleep 50", "[1] three", "@ heal 1 2"];
        check(
            &steps,
            &[
                row(r#"{ follower_left_isr = { topic = "t", by_leader = true } }"#, "Topic t does not exist.", "done"),
                row(
                    r#"{ written_while_follower_out = { topic = "t", at_least = 1 } }"#,
                    "No record has been acknowledged while a running follower was out of the ISR.",
                    "done",
                ),
                row(
                    r#"{ acknowledged_with = { topic = "t", acks = 1 } }"#,
                    "No record of t has been acknowledged with acks=1 yet.",
                    "done",
                ),
                row(
                    r#"{ acknowledged_with = { topic = "t", acks = -1 } }"#,
                    "No record of t has been acknowledged with acks=-1 yet.",
                    "No record of t has been acknowledged with acks=-1 yet.",
                ),
                row(
                    r#"{ follower_back_in_isr = { topic = "t", by_leader = true } }"#,
                    "No running follower has dropped out of the ISR of t yet.",
                    "done",
                ),
                row(
                    r#"{ waited_at_high_watermark = { topic = "t" } }"#,
                    "No consumer of t has waited for a record above the high watermark yet.",
                    "done",
                ),
                row(
                    r#"{ read_after_waiting = { topic = "t" } }"#,
                    "No consumer of t has waited for a record above the high watermark yet.",
                    "done",
                ),
            ],
        );
    }
}
