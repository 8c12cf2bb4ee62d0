//! Predicates about topics and their configs, judged by the cluster metadata.

use super::{Verdict, done_if};
use crate::{Facts, messages::msg};
use ottla_view::TopicRow;
use serde::Deserialize;

/// A predicate about topics. Where a variant has an alias, lessons use the alias.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum TopicPredicate {
    /// The topic exists.
    TopicExists {
        /// Its name.
        topic: String,
    },
    /// The topic has at least `at_least` partitions.
    TopicHasPartitions {
        /// Its name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// Every partition of the topic has at least `at_least` replicas.
    TopicReplicated {
        /// Its name.
        topic: String,
        /// The minimum count.
        at_least: u32,
    },
    /// At least `at_least` topics were created automatically and then produced to.
    AutoCreated {
        /// The minimum count.
        at_least: u32,
    },
    /// The topic's own configuration sets `key` to `value`.
    TopicSetting {
        /// Its name.
        topic: String,
        /// The config key.
        key: String,
        /// Its value, as text.
        value: String,
    },
}

impl TopicPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use TopicPredicate as P;
        match self {
            P::TopicExists { topic } => msg!(goal_holds_topic_exists, topic),
            P::TopicHasPartitions { topic, at_least } => {
                msg!(goal_holds_topic_has_partitions, topic, count = at_least)
            }
            P::TopicReplicated { topic, at_least } => {
                msg!(goal_holds_topic_replicated, topic, count = at_least)
            }
            P::AutoCreated { at_least } => msg!(goal_holds_made_by_writing, count = at_least),
            P::TopicSetting { topic, key, value } => {
                msg!(goal_holds_topic_setting, topic, key, value)
            }
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        match self {
            TopicPredicate::TopicExists { topic } => done_if(facts.topic(topic).is_some(), || no_topic(topic)),
            TopicPredicate::TopicHasPartitions { topic, at_least } => facts.require_count(
                topic,
                *at_least,
                |row| row.partitions.len(),
                |count| msg!(goal_too_few_partitions, topic, count, wanted = at_least),
            ),
            TopicPredicate::TopicReplicated { topic, at_least } => {
                let replicas =
                    |row: &TopicRow| row.partitions.iter().map(|partition| partition.replicas.len()).min().unwrap_or(0);
                facts.require_count(topic, *at_least, replicas, |count| {
                    msg!(goal_replication_factor_low, topic, count, wanted = at_least)
                })
            }
            TopicPredicate::AutoCreated { at_least } => {
                let created = facts.auto_created_topics();
                done_if(created >= u64::from(*at_least), || {
                    msg!(goal_topics_auto_created, count = created, wanted = at_least)
                })
            }
            TopicPredicate::TopicSetting { topic, key, value } => {
                if facts.topic(topic).is_none() {
                    return Verdict::Missing(no_topic(topic));
                }
                let configured = facts.lab.topic_setting(topic, key);
                done_if(configured.as_ref() == Some(value), || match &configured {
                    Some(other) => msg!(goal_topic_config_differs, topic, key, value = other),
                    None => msg!(goal_topic_config_unset, key, topic),
                })
            }
        }
    }
}

/// The message for a topic that does not exist.
pub(super) fn no_topic(topic: &str) -> String {
    msg!(goal_no_topic, topic)
}

impl Facts<'_> {
    /// Looks up a topic in the metadata.
    pub(crate) fn topic(&self, name: &str) -> Option<&TopicRow> {
        self.view.topics.iter().find(|topic| topic.name == name)
    }

    /// Whether a client asked to create the topic.
    pub(crate) fn was_created_explicitly(&self, topic: &str) -> bool {
        let mut creations = self.activity.client_history().creations().iter();
        creations.any(|creation| creation.topics.iter().any(|name| name == topic))
    }

    fn auto_created_topics(&self) -> u64 {
        let written = self.ledger.acknowledged_topics().into_iter();
        written.filter(|topic| self.topic(topic).is_some() && !self.was_created_explicitly(topic)).count() as u64
    }

    fn require_count(
        &self,
        topic: &str,
        wanted: u32,
        count: impl Fn(&TopicRow) -> usize,
        missing: impl Fn(usize) -> String,
    ) -> Verdict {
        let Some(row) = self.topic(topic) else { return Verdict::Missing(no_topic(topic)) };
        let actual = count(row);
        done_if(actual as u64 >= u64::from(wanted), || missing(actual))
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    #[test]
    fn verdicts_before_and_after_the_steps() {
        let create = "[1] kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --partitions 2 --replication-factor 3 --config retention.ms=5000";
        let row = |when, before, after| Row { when, before, after };
        let steps = [
            create,
            "[1] kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic nowhere --timeout-ms 2000 \
             --command-property allow.auto.create.topics=false",
            "[2] kafka-console-producer.sh --bootstrap-server localhost:9092 --topic somewhere",
            "[2] x",
        ];
        check(
            &steps,
            &[
                row(
                    "{ auto_created = { at_least = 1 } }",
                    "No producer has created a topic automatically yet.",
                    "done",
                ),
                row(r#"{ topic_exists = { topic = "t" } }"#, "Topic t does not exist.", "done"),
                row(r#"{ topic_has_partitions = { topic = "t", at_least = 2 } }"#, "Topic t does not exist.", "done"),
                row(
                    r#"{ topic_has_partitions = { topic = "t", at_least = 3 } }"#,
                    "Topic t does not exist.",
                    "t has 2 partitions; it needs at least 3.",
                ),
                row(
                    r#"{ topic_setting = { topic = "t", key = "retention.ms", value = "5000" } }"#,
                    "Topic t does not exist.",
                    "done",
                ),
                row(
                    r#"{ topic_setting = { topic = "t", key = "cleanup.policy", value = "compact" } }"#,
                    "Topic t does not exist.",
                    "cleanup.policy is not set on topic t.",
                ),
                row(r#"{ topic_replicated = { topic = "t", at_least = 3 } }"#, "Topic t does not exist.", "done"),
            ],
        );
    }
}
