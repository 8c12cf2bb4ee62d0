//! Predicates about fetch rates, latency, redelivery and predicted assignments. All values are measured in the run, not
//! taken from the configuration.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_lab::{AssignmentSpan, Generation};
use ottla_world::{Pid, Time};
use serde::Deserialize;

/// A predicate about consumers at work.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ConsumingPredicate {
    /// Over ten seconds, a consumer sent at most `fetches` fetch requests and received each record within `within_ms`
    /// of its timestamp.
    #[serde(alias = "few_fetches_low_latency")]
    SeldomAndSoon {
        /// The topic.
        topic: String,
        /// The maximum number of fetches in ten seconds.
        fetches: u32,
        /// The maximum time from a record's timestamp to its delivery, in milliseconds.
        within_ms: u32,
    },
    /// All `orders` orders of the topic are in the external ledger, and between `at_least` and `at_most` of them are in
    /// it twice.
    BookedAgain {
        /// The topic.
        topic: String,
        /// The number of orders.
        orders: u32,
        /// The minimum number of duplicated orders.
        at_least: u32,
        /// The maximum number of duplicated orders.
        #[serde(default = "any_number")]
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

fn any_number() -> u32 {
    u32::MAX
}

/// The minimum time that a consumer must have been fetching, in milliseconds.
const MEASURED_MS: u64 = 10_000;
/// Records produced up to this long after the first fetch are backlog and do not count toward latency, in milliseconds.
const SETTLED_MS: i64 = 1000;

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
                facts.seldom_and_soon(topic, u64::from(*fetches), i64::from(*within_ms))
            }
            ConsumingPredicate::BookedAgain { topic, orders, at_least, at_most } => {
                facts.booked_again(topic, *orders, *at_least..=*at_most)
            }
            ConsumingPredicate::MostForetold { topic, assignor } => {
                facts.check_prediction(topic, assignor, assignor, 2, |now, _| {
                    let mut of: OrderedMap<Pid, i64> = OrderedMap::new();
                    now.values().for_each(|pid| *of.entry(*pid).or_default() += 1);
                    of.into_values().max().unwrap_or(0)
                })
            }
            ConsumingPredicate::MovesForetold { topic, assignor } => {
                let name = format!("{assignor} moves");
                facts.check_prediction(topic, assignor, &name, 3, |now, before| {
                    let moved = before.iter().filter(|(place, pid)| now.get(*place).is_some_and(|other| other != *pid));
                    moved.count() as i64
                })
            }
        }
    }
}

impl Facts<'_> {
    fn seldom_and_soon(&self, topic: &str, fetches: u64, within_ms: i64) -> Verdict {
        // The difference between the run's wall clock and its virtual time.
        let offset_ms = self.view.wall_ms - (self.view.now_us / 1000) as i64;
        let mut missing = msg!(goal_fetches_not_measured, topic);
        for (pid, fetching) in self.activity.members().fetching() {
            let began_ms = fetching.first.as_millis() as i64 + offset_ms + SETTLED_MS;
            let took_ms = fetching.last.as_millis() - fetching.first.as_millis();
            let read = self.handed(topic).filter(|r| r.pid == *pid && r.timestamp_ms >= began_ms);
            let latest = read.map(|r| r.at.as_millis() as i64 + offset_ms - r.timestamp_ms).max();
            let Some(latest) = latest.filter(|_| took_ms >= MEASURED_MS) else { continue };
            let in_ten_seconds = fetching.requests * MEASURED_MS / took_ms;
            if in_ten_seconds <= fetches && latest <= within_ms {
                return Verdict::Done;
            }
            missing = msg!(goal_fetches_measured, count = in_ten_seconds, latest);
        }
        Verdict::Missing(missing)
    }

    fn booked_again(&self, topic: &str, orders: u32, wanted: std::ops::RangeInclusive<u32>) -> Verdict {
        let mut times: OrderedMap<&str, u32> = OrderedMap::new();
        for record in self.lab.book().into_iter().flat_map(|book| book.entries()).map(|entry| entry.record.as_str()) {
            if record.rsplit_once('-').is_some_and(|(of, _)| of == topic) {
                *times.entry(record).or_default() += 1;
            }
        }
        let (booked, twice) = (times.len(), times.values().filter(|times| **times > 1).count());
        let all = booked as u64 >= u64::from(orders);
        let fits = u32::try_from(twice).is_ok_and(|twice| wanted.contains(&twice));
        done_if(all && fits, || match all {
            false => msg!(goal_orders_partly_booked, booked, orders, topic, twice),
            true => msg!(goal_orders_all_booked, topic, twice),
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
        truth: impl Fn(&Assignment, &Assignment) -> i64,
    ) -> Verdict {
        let said = |before: Time| {
            let mut written =
                self.written_since_created(topic).filter(|r| r.at < before).collect::<Vec<_>>().into_iter().rev();
            written.find_map(|r| r.value.trim().strip_prefix(name)?.strip_prefix('=')?.trim().parse::<i64>().ok())
        };
        let mut missing = match said(Time::MAX) {
            None => msg!(goal_prediction_missing, assignor, name, topic),
            Some(number) => {
                msg!(goal_prediction_pending, name, number, assignor, members)
            }
        };
        let groups: OrderedSet<&str> = self.generations(assignor).map(|one| one.group.as_str()).collect();
        for group in groups {
            let Some((at, now, before)) = self.assignment_of(group, members) else { continue };
            let truth = truth(&now, &before);
            match said(at) {
                Some(number) if number == truth => return Verdict::Done,
                Some(number) => missing = msg!(goal_prediction_wrong, name, number, group),
                None => missing = msg!(goal_prediction_late, group, members, assignor),
            }
        }
        Verdict::Missing(missing)
    }

    fn generations(&self, assignor: &str) -> impl Iterator<Item = &Generation> {
        self.activity.members().generations().iter().filter(move |one| one.assignor == assignor)
    }

    /// The first complete assignment of a group with at least `members` owners: its time, the assignment, and the
    /// previous one.
    fn assignment_of(&self, group: &str, members: usize) -> Option<(Time, Assignment, Assignment)> {
        let holds = self.holds(group);
        let at = |moment: Time| -> Assignment {
            let then = |hold: &&&AssignmentSpan| hold.from <= moment && hold.to.is_none_or(|to| to > moment);
            holds.iter().filter(then).map(|hold| ((hold.topic.clone(), hold.partition), hold.pid)).collect()
        };
        let moments: OrderedSet<Time> = holds.iter().map(|hold| hold.from).collect();
        let whole = holds.iter().map(|hold| (&hold.topic, hold.partition)).collect::<OrderedSet<_>>().len();
        let mut before = Assignment::new();
        for moment in moments {
            let now = at(moment);
            // Members receive their assignments one at a time, so skip partial states.
            if now.len() < whole {
                continue;
            }
            if now.values().collect::<OrderedSet<_>>().len() >= members {
                return Some((moment, now, before));
            }
            before = now;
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
    fn what_reading_brings_about() {
        check(
            &[
                "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 3",
                "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic said --partitions 1",
                "[1] ledger serve &",
                "[2] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic said",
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
                    r#"{ most_foretold = { topic = "said", assignor = "range" } }"#,
                    "There is no prediction for range yet. Produce range=NUMBER to said.",
                    "done",
                ),
                row(
                    r#"{ moves_foretold = { topic = "said", assignor = "range" } }"#,
                    "There is no prediction for range yet. Produce range moves=NUMBER to said.",
                    "There is no prediction for range yet. Produce range moves=NUMBER to said.",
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
