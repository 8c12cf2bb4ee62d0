//! Predicates about operating a cluster: metrics and restarts.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_lab::{
    ActionId,
    metrics::{MetricOwner, catalog},
};
use ottla_world::Pid;
use serde::{Deserialize, Deserializer, de::Error};

/// A predicate about operating a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum OperationPredicate {
    /// The metric is at least `value` now. It is summed over all running processes, unless a `node` or a `client` ID is given.
    MetricAtLeast {
        /// The metric's name.
        #[serde(deserialize_with = "metric_name")]
        name: String,
        /// The threshold.
        value: u32,
        /// Only this broker or controller counts.
        #[serde(default)]
        node: Option<i32>,
        /// Only clients with this `client.id` count.
        #[serde(default)]
        client: Option<String>,
    },
    /// The broker is running and unfenced, in a process that started after the learner's first action.
    BrokerRestarted {
        /// The broker.
        broker: i32,
    },
}

fn metric_name<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let name = String::deserialize(deserializer)?;
    match catalog().iter().any(|info| info.name == name) {
        true => Ok(name),
        false => Err(D::Error::custom(format!("there is no metric {name}; see docs/metrics.md"))),
    }
}

impl OperationPredicate {
    pub(super) fn describe(&self) -> String {
        match self {
            OperationPredicate::MetricAtLeast { name, value, .. } => msg!(goal_holds_metric, name, value),
            OperationPredicate::BrokerRestarted { broker } => msg!(goal_holds_broker_restarted, broker),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            OperationPredicate::MetricAtLeast { name, value, node, client } => {
                let is_selected = |owner: &MetricOwner| match owner {
                    MetricOwner::Node(id) => client.is_none() && node.is_none_or(|node| node == *id),
                    MetricOwner::Client { client_id, .. } => {
                        node.is_none() && client.as_ref().is_none_or(|client| client == client_id)
                    }
                };
                let values = facts.lab.metric_values(name);
                let sum =
                    values.iter().filter(|(owner, _)| is_selected(owner)).map(|(_, value)| value).sum::<f64>() as u64;
                done_if(sum >= u64::from(*value), || msg!(goal_metric_below, name, actual = sum, value))
            }
            OperationPredicate::BrokerRestarted { broker } => {
                let card = facts.view.brokers.iter().find(|card| card.id == *broker && card.unfenced);
                let process = card.and_then(|card| facts.lab.world().process_info(Pid(card.pid?)));
                let first_action_at = facts.lab.actions_after(ActionId::default()).next().map(|(id, _)| id.at());
                let is_new = process
                    .zip(first_action_at)
                    .is_some_and(|(process, first_action_at)| process.started >= first_action_at);
                done_if(is_new, || msg!(goal_broker_not_restarted, broker))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn verdicts_before_and_after_the_steps() {
        let row = |when, before, after| Row { when, before, after };
        let (below, broker_2_pending) =
            ("UnderReplicatedPartitions is 0, which is below 1.", "Broker 2 has not restarted yet.");
        let broker_3_pending = "Broker 3 has not restarted yet.";
        check(
            &[
                "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2:3",
                "@ stop 2",
                "@ start 2",
                "@ stop 3",
            ],
            &[
                row(r#"{ metric_at_least = { name = "UnderReplicatedPartitions", value = 1 } }"#, below, "done"),
                row(
                    r#"{ metric_at_least = { name = "UnderReplicatedPartitions", value = 1, node = 2 } }"#,
                    below,
                    below,
                ),
                row("{ broker_restarted = { broker = 2 } }", broker_2_pending, "done"),
                row("{ broker_restarted = { broker = 3 } }", broker_3_pending, broker_3_pending),
            ],
        );
    }
}
