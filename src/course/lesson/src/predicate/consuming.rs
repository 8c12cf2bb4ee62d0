//! Predicates about fetch rates, latency, redelivery and predicted assignments. The external ledger is the service in
//! which order processors record each order. All values are measured in the run, not taken from the configuration.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_lab::{AssignmentSpan, Generation};
use ottla_world::{Pid, Time};
use serde::Deserialize;

/// A predicate about fetching, redelivery and assignments. Where a variant has an alias, lessons use the alias.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ConsumingPredicate {
    /// A consumer that fetched for at least ten seconds averaged at most `fetches` fetch requests per ten seconds. It
    /// received each record within `within_ms` of its timestamp, not counting those produced before or during its first
    /// second.
    #[serde(alias = "few_fetches_low_latency")]
    SeldomAndSoon {
        /// The topic.
        topic: String,
        /// The maximum average number of fetches per ten seconds.
        fetches: u32,
        /// The maximum time from a record's timestamp to its delivery, in milliseconds.
        within_ms: u32,
    },
    /// At least `orders` records of the topic are in the external ledger, and between `at_least` and `at_most` of them
    /// are in it more than once.
    BookedAgain {
        /// The topic.
        topic: String,
        /// The minimum number of records in the ledger.
        orders: u32,
        /// The minimum number of duplicated orders.
        at_least: u32,
        /// The maximum number of duplicated orders.
        #[serde(default = "unlimited")]
        at_most: u32,
    },
    /// The learner produced `ASSIGNOR=NUMBER` to the topic before a group with that assignor had two members, and the
    /// number is the size of the largest assignment.
    #[serde(alias = "largest_assignment_predicted")]
    MostForetold {
        /// The topic that holds the prediction.
        topic: String,
        /// The assignor's protocol name.
        assignor: String,
    },
    /// The learner produced `ASSIGNOR moves=NUMBER` to the topic in advance, and that many partitions moved when the
    /// third member joined.
    #[serde(alias = "moves_predicted")]
    MovesForetold {
        /// The topic that holds the prediction.
        topic: String,
        /// The assignor's protocol name.
        assignor: String,
    },
}

fn unlimited() -> u32 {
    u32::MAX
}

/// The period per which fetches are counted. A consumer must have been fetching for at least this long.
const MEASUREMENT_MS: u64 = 10_000;
/// Records produced up to this long after the first fetch are backlog and do not count toward latency, in milliseconds.
const WARM_UP_MS: i64 = 1000;

/// The owner of each partition.
type Assignment = OrderedMap<(String, i32), Pid>;

impl ConsumingPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use ConsumingPredicate as P;
        match self {
            P::SeldomAndSoon { topic, .. } => msg!(goal_holds_seldom_and_soon, topic),
            P::BookedAgain { topic, at_least, .. } => {
                msg!(goal_holds_booked_again, count = at_least, topic)
            }
            P::MostForetold { assignor, .. } => {
                msg!(goal_holds_most_foretold, assignor)
            }
            P::MovesForetold { assignor, .. } => msg!(goal_holds_moves_foretold, assignor),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            ConsumingPredicate::SeldomAndSoon { topic, fetches, within_ms } => {
                facts.few_fetches_low_latency(topic, u64::from(*fetches), i64::from(*within_ms))
            }
            ConsumingPredicate::BookedAgain { topic, orders, at_least, at_most } => {
                facts.duplicates_in_ledger(topic, *orders, *at_least..=*at_most)
            }
            ConsumingPredicate::MostForetold { topic, assignor } => {
                facts.check_prediction(topic, assignor, assignor, 2, |current, _| {
                    let mut partition_counts: OrderedMap<Pid, i64> = OrderedMap::new();
                    current.values().for_each(|pid| *partition_counts.entry(*pid).or_default() += 1);
                    partition_counts.into_values().max().unwrap_or(0)
                })
            }
            ConsumingPredicate::MovesForetold { topic, assignor } => {
                let name = format!("{assignor} moves");
                facts.check_prediction(topic, assignor, &name, 3, |current, before| {
                    let moved = before
                        .iter()
                        .filter(|(partition, pid)| current.get(*partition).is_some_and(|other| other != *pid));
                    moved.count() as i64
                })
            }
        }
    }
}

impl Facts<'_> {
    fn few_fetches_low_latency(&self, topic: &str, fetches: u64, within_ms: i64) -> Verdict {
        // The difference between the run's wall clock and its virtual time.
        let clock_offset_ms = self.view.wall_ms - (self.view.now_us / 1000) as i64;
        let mut missing = msg!(goal_fetches_not_measured, topic);
        for (pid, fetching) in self.activity.members().fetching() {
            let warm_up_end_ms = fetching.first.as_millis() as i64 + clock_offset_ms + WARM_UP_MS;
            let duration_ms = fetching.last.as_millis() - fetching.first.as_millis();
            let delivered = self
                .delivered_records(topic)
                .filter(|record| record.pid == *pid && record.timestamp_ms >= warm_up_end_ms);
            let max_latency_ms =
                delivered.map(|record| record.at.as_millis() as i64 + clock_offset_ms - record.timestamp_ms).max();
            let Some(max_latency_ms) = max_latency_ms.filter(|_| duration_ms >= MEASUREMENT_MS) else { continue };
            let in_ten_seconds = fetching.requests * MEASUREMENT_MS / duration_ms;
            if in_ten_seconds <= fetches && max_latency_ms <= within_ms {
                return Verdict::Done;
            }
            missing = msg!(goal_fetches_measured, count = in_ten_seconds, latest = max_latency_ms);
        }
        Verdict::Missing(missing)
    }

    fn duplicates_in_ledger(&self, topic: &str, orders: u32, wanted: std::ops::RangeInclusive<u32>) -> Verdict {
        let mut counts: OrderedMap<&str, u32> = OrderedMap::new();
        for record in
            self.lab.order_ledger().into_iter().flat_map(|ledger| ledger.entries()).map(|entry| entry.record.as_str())
        {
            if record.rsplit_once('-').is_some_and(|(name, _)| name == topic) {
                *counts.entry(record).or_default() += 1;
            }
        }
        let (recorded, duplicated) = (counts.len(), counts.values().filter(|count| **count > 1).count());
        let has_all = recorded as u64 >= u64::from(orders);
        let fits = u32::try_from(duplicated).is_ok_and(|duplicated| wanted.contains(&duplicated));
        done_if(has_all && fits, || match has_all {
            false => msg!(goal_orders_partly_booked, booked = recorded, orders, topic, twice = duplicated),
            true => msg!(goal_orders_all_booked, topic, twice = duplicated),
        })
    }

    /// Compares the last prediction under `name` with the actual value for a group that has this assignor and number of
    /// members.
    fn check_prediction(
        &self,
        topic: &str,
        assignor: &str,
        name: &str,
        members: usize,
        actual: impl Fn(&Assignment, &Assignment) -> i64,
    ) -> Verdict {
        let prediction_before = |before: Time| {
            let mut written = self
                .acknowledged_since_created(topic)
                .filter(|record| record.at < before)
                .collect::<Vec<_>>()
                .into_iter()
                .rev();
            written.find_map(|record| {
                record.value.trim().strip_prefix(name)?.strip_prefix('=')?.trim().parse::<i64>().ok()
            })
        };
        let mut missing = match prediction_before(Time::MAX) {
            None => msg!(goal_prediction_missing, assignor, name, topic),
            Some(number) => {
                msg!(goal_prediction_pending, name, number, assignor, members)
            }
        };
        let groups: OrderedSet<&str> = self.generations(assignor).map(|generation| generation.group.as_str()).collect();
        for group in groups {
            let Some((at, current, before)) = self.assignment_of(group, members) else { continue };
            let actual = actual(&current, &before);
            match prediction_before(at) {
                Some(number) if number == actual => return Verdict::Done,
                Some(number) => missing = msg!(goal_prediction_wrong, name, number, group),
                None => missing = msg!(goal_prediction_late, group, members, assignor),
            }
        }
        Verdict::Missing(missing)
    }

    fn generations(&self, assignor: &str) -> impl Iterator<Item = &Generation> {
        self.activity.members().generations().iter().filter(move |generation| generation.assignor == assignor)
    }

    /// The first complete assignment of a group with at least `members` owners: its time, the assignment, and the
    /// previous one.
    fn assignment_of(&self, group: &str, members: usize) -> Option<(Time, Assignment, Assignment)> {
        let spans = self.assignment_spans(group);
        let assignment_at = |moment: Time| -> Assignment {
            let is_active = |span: &&&AssignmentSpan| span.from <= moment && span.to.is_none_or(|to| to > moment);
            spans.iter().filter(is_active).map(|span| ((span.topic.clone(), span.partition), span.pid)).collect()
        };
        let moments: OrderedSet<Time> = spans.iter().map(|span| span.from).collect();
        let partition_count = spans.iter().map(|span| (&span.topic, span.partition)).collect::<OrderedSet<_>>().len();
        let mut before = Assignment::new();
        for moment in moments {
            let current = assignment_at(moment);
            // Members receive their assignments one at a time, so skip partial states.
            if current.len() < partition_count {
                continue;
            }
            if current.values().collect::<OrderedSet<_>>().len() >= members {
                return Some((moment, current, before));
            }
            before = current;
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    fn row(when: &'static str, before: &'static str, after: &'static str) -> Row {
        Row { when, before, after }
    }

    #[test]
    fn verdicts_on_redelivery_predicted_assignments_and_fetch_rates() {
        check(
            &[
                "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 3",
                "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic predictions --partitions 1",
                "[1] ledger serve &",
                "[2] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic predictions",
                "[2] range=2",
                "[1] order-producer --topic t --count 6 --rate 0 --quiet",
                "[1] order-processor --topic t --group a --crash-at before-commit &",
                "[1] order-processor --topic t --group b &",
                "[1] order-processor --topic t --group b &",
                "@ sleep 12",
            ],
            &[
                row(
                    r#"{ booked_again = { topic = "t", orders = 6, at_least = 4 } }"#,
                    "The ledger has 0 of the 6 orders from t.",
                    "done",
                ),
                row(
                    r#"{ booked_again = { topic = "t", orders = 6, at_least = 1, at_most = 3 } }"#,
                    "The ledger has 0 of the 6 orders from t.",
                    "All orders from t are in the ledger, 4 of them twice.",
                ),
                row(
                    r#"{ most_foretold = { topic = "predictions", assignor = "range" } }"#,
                    "There is no prediction for range yet. Produce range=NUMBER to predictions.",
                    "done",
                ),
                row(
                    r#"{ moves_foretold = { topic = "predictions", assignor = "range" } }"#,
                    "There is no prediction for range yet. Produce range moves=NUMBER to predictions.",
                    "There is no prediction for range yet. Produce range moves=NUMBER to predictions.",
                ),
                row(
                    r#"{ seldom_and_soon = { topic = "nothing", fetches = 1, within_ms = 1 } }"#,
                    "No consumer has read nothing for 10 seconds yet.",
                    "No consumer has read nothing for 10 seconds yet.",
                ),
            ],
        );
    }
}
