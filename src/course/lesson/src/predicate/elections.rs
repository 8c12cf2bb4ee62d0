//! Predicates about leader and controller elections. An election is unclean if the new leader was neither in the ISR
//! nor an eligible leader replica immediately before.

use super::{Verdict, done_if, replication::NOTED_MS, topics::no_topic};
use crate::{Facts, messages::msg};
use ottla_collections::OrderedMap;
use ottla_lab::{PartitionStep, protocol::NodeState};
use ottla_world::{Fault, Signal, Time};
use serde::Deserialize;

/// A predicate about elections.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ElectionPredicate {
    /// The topic's partitions changed leader `exactly` this many times in total.
    LeaderChanges {
        /// The topic's name.
        topic: String,
        /// The number of leader changes.
        exactly: u32,
    },
    /// A partition of the topic had no leader for some time.
    WentLeaderless {
        /// The topic's name.
        topic: String,
    },
    /// A replica that was neither in the ISR nor an eligible leader replica became leader.
    UncleanElection {
        /// The topic's name.
        topic: String,
    },
    /// A partition without a leader elected a replica that had all committed records.
    CleanElection {
        /// The topic's name.
        topic: String,
    },
    /// At least `at_least` acknowledged records of the topic are no longer in the leaders' logs.
    AcknowledgedLost {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// A consumer that started after an unclean election has consumed at least `at_least` records of the topic.
    ReadSinceUncleanElection {
        /// The topic's name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// A replica of the topic truncated records that the leader does not have.
    TailTruncated {
        /// The topic's name.
        topic: String,
    },
    /// Leadership moved away from the preferred replicas, and all of it has returned.
    PreferredLeaderBack {
        /// The topic's name.
        topic: String,
    },
    /// The active controller was killed or lost power.
    ActiveControllerKilled {},
    /// Another controller became active after the active one was killed.
    ControllerMoved {},
    /// A majority of the controllers is down.
    ControllerMajorityDown {},
    /// A topic could not be created, while records were still being acknowledged.
    CreateFailedWhileRecordsFlowed {},
}

impl ElectionPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use ElectionPredicate as P;
        match self {
            P::LeaderChanges { topic, exactly } => msg!(goal_holds_leader_changes, topic, count = exactly),
            P::WentLeaderless { topic } => msg!(goal_holds_went_leaderless, topic),
            P::UncleanElection { topic } => {
                msg!(goal_holds_unclean_election, topic)
            }
            P::CleanElection { topic } => msg!(goal_holds_clean_election, topic),
            P::AcknowledgedLost { topic, at_least } => {
                msg!(goal_holds_acknowledged_lost, topic, count = at_least)
            }
            P::ReadSinceUncleanElection { topic, at_least } => {
                msg!(goal_holds_read_since_unclean_election, topic, count = at_least)
            }
            P::TailTruncated { topic } => msg!(goal_holds_tail_truncated, topic),
            P::PreferredLeaderBack { topic } => msg!(goal_holds_preferred_leader_back, topic),
            P::ActiveControllerKilled {} => msg!(goal_holds_active_controller_killed).to_owned(),
            P::ControllerMoved {} => msg!(goal_holds_controller_moved).to_owned(),
            P::ControllerMajorityDown {} => msg!(goal_holds_controller_majority_down).to_owned(),
            P::CreateFailedWhileRecordsFlowed {} => msg!(goal_holds_create_failed_while_records_flowed).to_owned(),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        use ElectionPredicate as P;
        match self {
            P::LeaderChanges { topic, exactly } => {
                let changes = facts.leader_changes(topic);
                done_if(changes == u64::from(*exactly), || msg!(goal_leader_changes, topic, count = changes, exactly))
            }
            P::WentLeaderless { topic } => {
                let without = facts.steps(topic).any(|s| s.after.leader.is_none());
                done_if(without, || msg!(goal_never_leaderless, topic))
            }
            P::UncleanElection { topic } => {
                done_if(facts.unclean_at(topic).is_some(), || msg!(goal_no_unclean_election, topic))
            }
            P::CleanElection { topic } => {
                done_if(facts.steps(topic).any(is_clean), || msg!(goal_no_clean_election, topic))
            }
            P::AcknowledgedLost { topic, at_least } => {
                let lost = facts.ledger.lost_in(topic);
                done_if(lost >= u64::from(*at_least), || msg!(goal_acknowledged_lost, count = lost, wanted = at_least))
            }
            P::ReadSinceUncleanElection { topic, at_least } => facts.read_since_unclean(topic, *at_least),
            P::TailTruncated { topic } => {
                let truncated = facts.activity.truncations().iter().any(|t| t.from > t.to && t.topic == *topic);
                done_if(truncated, || msg!(goal_not_truncated, topic))
            }
            P::PreferredLeaderBack { topic } => facts.preferred_back(topic),
            P::ActiveControllerKilled {} => done_if(facts.active_killed().is_some(), || facts.still_active()),
            P::ControllerMoved {} => facts.controller_moved(),
            P::ControllerMajorityDown {} => {
                let all = facts.view.controllers.len();
                let running = facts.view.controllers.iter().filter(|c| c.state == NodeState::Running).count();
                done_if(running * 2 <= all, || msg!(goal_quorum_has_majority, running, all))
            }
            P::CreateFailedWhileRecordsFlowed {} => facts.create_failed_while_flowing(),
        }
    }
}

/// The new leader, if this change elected a different one.
fn new_leader(step: &PartitionStep) -> Option<i32> {
    let before = step.before.as_ref()?;
    step.after.leader.filter(|_| step.after.leader_epoch > before.leader_epoch && step.after.leader != before.leader)
}

fn was_complete(step: &PartitionStep, node: i32) -> bool {
    // If the ISR and ELR are empty, the last known leader is elected when it returns, and no committed record is lost.
    let alone = |set: &[i32]| set == [node];
    step.before.as_ref().is_some_and(|before| {
        let last = before.isr.is_empty() && before.elr.is_empty() && alone(&before.last_known);
        before.isr.contains(&node) || before.elr.contains(&node) || last
    })
}

fn is_clean(step: &PartitionStep) -> bool {
    let leaderless = step.before.as_ref().is_some_and(|before| before.leader.is_none());
    leaderless && new_leader(step).is_some_and(|leader| was_complete(step, leader))
}

impl Facts<'_> {
    /// Changes of the topic's partitions, in order.
    fn steps(&self, topic: &str) -> impl Iterator<Item = &PartitionStep> {
        self.activity.partition_steps().iter().filter(move |step| step.topic == topic)
    }

    fn leader_changes(&self, topic: &str) -> u64 {
        let mut leaders: OrderedMap<i32, i32> = OrderedMap::new();
        let mut changes = 0;
        for step in self.steps(topic) {
            if let Some(leader) = step.after.leader {
                let last = leaders.insert(step.partition, leader);
                changes += u64::from(last.is_some_and(|last| last != leader));
            }
        }
        changes
    }

    fn unclean_at(&self, topic: &str) -> Option<Time> {
        let unclean = |step: &&PartitionStep| new_leader(step).is_some_and(|leader| !was_complete(step, leader));
        self.steps(topic).find(unclean).map(|step| step.at)
    }

    fn read_since_unclean(&self, topic: &str, at_least: u32) -> Verdict {
        let Some(at) = self.unclean_at(topic) else {
            return Verdict::Missing(msg!(goal_no_unclean_election, topic));
        };
        let since = self.activity.commands().iter().filter(|command| command.at.plus_millis(NOTED_MS) > at);
        let of = |pid| self.activity.reads().iter().filter(|r| r.pid == pid && r.topic == topic).count() as u64;
        let max = since.map(|command| of(command.pid)).max().unwrap_or(0);
        done_if(max >= u64::from(at_least), || msg!(goal_read_since_election, count = max, wanted = at_least))
    }

    fn preferred_back(&self, topic: &str) -> Verdict {
        let Some(row) = self.topic(topic) else { return Verdict::Missing(no_topic(topic)) };
        let away =
            self.steps(topic).any(|s| s.after.leader.is_some() && s.after.leader != s.after.replicas.first().copied());
        if !away {
            return Verdict::Missing(msg!(goal_preferred_never_left, topic));
        }
        let other = row.partitions.iter().find(|p| p.leader.is_none() || p.leader != p.replicas.first().copied());
        done_if(other.is_none(), || {
            other.map_or_else(String::new, |p| match p.leader.zip(p.replicas.first()) {
                Some((leader, preferred)) => {
                    msg!(goal_leader_not_preferred, topic, partition = p.partition, leader, preferred)
                }
                None => msg!(goal_partition_leaderless, partition = p.partition),
            })
        })
    }

    fn active_killed(&self) -> Option<i32> {
        let dies = |fault: &Fault| matches!(fault, Fault::Signal { signal: Signal::Kill, .. } | Fault::PowerCut { .. });
        self.activity.node_faults().iter().filter(|f| dies(&f.fault)).find_map(|f| f.active_epoch)
    }

    fn still_active(&self) -> String {
        let active = self.activity.active_controller();
        active.map_or_else(
            || msg!(goal_no_active_controller).to_owned(),
            |(id, _)| msg!(goal_controller_still_active, id),
        )
    }

    fn controller_moved(&self) -> Verdict {
        let Some(epoch) = self.active_killed() else { return Verdict::Missing(self.still_active()) };
        let moved = self.activity.active_controller().is_some_and(|(_, now)| now > epoch);
        done_if(moved, || msg!(goal_no_new_controller, epoch))
    }

    fn create_failed_while_flowing(&self) -> Verdict {
        let failed = self.activity.client_history().creations().iter().filter_map(|creation| {
            let command = self.activity.commands().iter().find(|c| c.pid == creation.pid)?;
            let (ended, code) = command.ended?;
            (code != 0 && creation.answered.is_none()).then_some((creation.at, ended))
        });
        let spans: Vec<(Time, Time)> = failed.collect();
        let batches = || self.activity.acknowledged().values().flatten();
        let flowed = spans.iter().any(|(from, to)| batches().any(|b| b.asked_at > *from && b.at < *to));
        done_if(flowed, || match spans.is_empty() {
            true => msg!(goal_create_not_failed).to_owned(),
            false => msg!(goal_create_failed_idle).to_owned(),
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    fn row(when: &'static str, before: &'static str, after: &'static str) -> Row {
        Row { when, before, after }
    }

    #[test]
    fn unclean() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9093 --create --topic t --replica-assignment 1:3",
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[1] one",
            "@ kill 3",
            "@ sleep 10",
            "[1] two",
            "@ kill 1",
            "@ sleep 10",
            "@ start 3",
            "@ sleep 5",
            "[2] kafka-leader-election.sh --bootstrap-server localhost:9093 --election-type unclean --topic t --partition 0",
            "[2] kafka-console-consumer.sh --bootstrap-server localhost:9093 --topic t --from-beginning",
        ];
        check(
            &steps,
            &[
                row(
                    r#"{ went_leaderless = { topic = "t" } }"#,
                    "No partition of t has been without a leader yet.",
                    "done",
                ),
                row(
                    r#"{ unclean_election = { topic = "t" } }"#,
                    "t has not had an unclean leader election yet.",
                    "done",
                ),
                row(
                    r#"{ clean_election = { topic = "t" } }"#,
                    "No leaderless partition of t has recovered through a clean leader election yet.",
                    "No leaderless partition of t has recovered through a clean leader election yet.",
                ),
                row(
                    r#"{ acknowledged_lost = { topic = "t", at_least = 1 } }"#,
                    "No acknowledged record has been lost yet.",
                    "done",
                ),
                row(
                    r#"{ read_since_unclean_election = { topic = "t", at_least = 1 } }"#,
                    "t has not had an unclean leader election yet.",
                    "done",
                ),
                row(
                    r#"{ leader_changes = { topic = "t", exactly = 1 } }"#,
                    "The leader of t has changed 0 times; the goal is exactly 1.",
                    "done",
                ),
            ],
        );
    }

    #[test]
    fn clean() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9093 --create --topic t --replica-assignment 1",
            "@ kill 1",
            "@ sleep 10",
            "@ start 1",
            "@ sleep 5",
        ];
        check(
            &steps,
            &[
                row(
                    r#"{ clean_election = { topic = "t" } }"#,
                    "No leaderless partition of t has recovered through a clean leader election yet.",
                    "done",
                ),
                row(
                    r#"{ unclean_election = { topic = "t" } }"#,
                    "t has not had an unclean leader election yet.",
                    "t has not had an unclean leader election yet.",
                ),
            ],
        );
    }

    #[test]
    fn controllers() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1",
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic t",
            "[1] one",
            "@ kill controller",
            "[2] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic u",
            "[1] two",
            "@ sleep 60",
            "@ start 11",
        ];
        let majority = "1 of 1 controllers are running, which is still a majority.";
        check(
            &steps,
            &[
                row("{ active_controller_killed = {} }", "Controller 11 is still the active controller.", "done"),
                row("{ controller_moved = {} }", "Controller 11 is still the active controller.", "done"),
                row("{ controller_majority_down = {} }", majority, majority),
                row(
                    "{ create_failed_while_records_flowed = {} }",
                    "No attempt to create a topic has failed yet.",
                    "done",
                ),
            ],
        );
    }

    #[test]
    fn divergent_tail() {
        let steps = [
            "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2:3",
            "[1] kafka-console-producer.sh --bootstrap-server localhost:9092,localhost:9093 --topic t --producer-property acks=1",
            "[1] one",
            "@ cut 1 2",
            "@ cut 1 3",
            "[1] two",
            "@ kill 1",
            "@ sleep 10",
            "[1] three",
            "@ heal 1 2",
            "@ heal 1 3",
            "@ start 1",
            "@ sleep 8",
            "[2] kafka-leader-election.sh --bootstrap-server localhost:9093 --election-type preferred --topic t --partition 0",
        ];
        check(
            &steps,
            &[
                row(r#"{ tail_truncated = { topic = "t" } }"#, "No replica of t has truncated its log yet.", "done"),
                row(r#"{ preferred_leader_back = { topic = "t" } }"#, "Topic t does not exist.", "done"),
            ],
        );
    }
}
