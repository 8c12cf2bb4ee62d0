//! Predicates about the Schema Registry and Avro records. They name a topic, so that any subject name strategy counts.

use super::{Verdict, connect::quote, topics::no_topic};
use crate::{Facts, messages::msg, schemas::AvroRecord};
use ottla_lab::{Action, ActionId};
use serde::Deserialize;

/// A predicate about schemas.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum SchemaPredicate {
    /// A Schema Registry serves requests.
    RegistryRunning {},
    /// The topic has an Avro record with all fields in `with` (`NAME` or `NAME=VALUE`) and none in `without`. With
    /// `id`, only the first record whose field `id` has this value counts.
    AvroProduced {
        /// The topic's name.
        topic: String,
        /// The fields that it must have.
        #[serde(default)]
        with: Vec<String>,
        /// The fields that it must not have.
        #[serde(default)]
        without: Vec<String>,
        /// The value of its field `id`.
        id: Option<String>,
    },
    /// The latest version of the topic's subject has the field. `has_default`, if given, says whether the field must
    /// have a default or must have none.
    SchemaHas {
        /// The topic's name.
        topic: String,
        /// The field's name.
        field: String,
        /// Whether the field has a default.
        has_default: Option<bool>,
    },
    /// The registry refused to add a schema to the topic's subject because of this field.
    SchemaRejected {
        /// The topic's name.
        topic: String,
        /// The field's name.
        field: String,
    },
    /// The compatibility level of the topic's subject is not `NONE`, and no schema that one of its records uses is deleted.
    SubjectEnforced {
        /// The topic's name.
        topic: String,
    },
    /// The `id` of each Avro record of the topic is an order in the external ledger.
    AvroCharged {
        /// The topic's name.
        topic: String,
    },
    /// A consumer of the topic exited with a failure, after it printed the words `error`.
    ConsumerFailed {
        /// The topic's name.
        topic: String,
        /// A part of its output.
        error: String,
    },
}

impl SchemaPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use SchemaPredicate as P;
        match self {
            P::RegistryRunning {} => msg!(goal_holds_registry_running).to_owned(),
            P::AvroProduced { topic, .. } => msg!(goal_holds_avro_produced, topic),
            P::SchemaHas { topic, field, .. } => msg!(goal_holds_schema_has, topic, field),
            P::SchemaRejected { field, .. } => msg!(goal_holds_schema_rejected, field),
            P::SubjectEnforced { topic } => msg!(goal_holds_subject_enforced, topic),
            P::AvroCharged { topic } => msg!(goal_holds_avro_charged, topic),
            P::ConsumerFailed { topic, error } => msg!(goal_holds_consumer_failed, topic, error),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        facts.schema_problem(self).map_or(Verdict::Done, Verdict::Missing)
    }
}

impl Facts<'_> {
    fn schema_problem(&self, predicate: &SchemaPredicate) -> Option<String> {
        use SchemaPredicate as P;
        match predicate {
            P::ConsumerFailed { topic, error } => self.why_no_consumer_failed(topic, error),
            _ if !self.view.registry().is_some_and(|registry| registry.is_ready) => self.why_no_registry(),
            P::RegistryRunning {} => None,
            P::AvroProduced { topic, with, without, id } => self.why_not_produced(topic, with, without, id.as_ref()),
            P::SchemaHas { topic, field, has_default } => self.why_no_field(topic, field, *has_default),
            P::SchemaRejected { topic, field } => self.why_not_rejected(topic, field),
            P::SubjectEnforced { topic } => self.why_not_enforced(topic),
            P::AvroCharged { topic } => {
                let records = self.avro_records(topic);
                let entries = self.lab.order_ledger().map_or(&[][..], |ledger| ledger.entries());
                let mut orders = records.iter().filter_map(|record| Some((record.id()?, record.offset)));
                match orders.find(|(id, _)| entries.iter().all(|entry| entry.order != *id)) {
                    Some((id, offset)) => Some(msg!(goal_order_not_charged, topic, id, offset)),
                    None => records.is_empty().then(|| msg!(goal_no_avro_record, topic)),
                }
            }
        }
    }

    /// Why no registry serves requests; `None` if one does.
    fn why_no_registry(&self) -> Option<String> {
        match self.view.registry() {
            Some(registry) => (!registry.is_ready).then(|| msg!(goal_registry_not_ready).to_owned()),
            None => Some(msg!(goal_no_registry).to_owned()),
        }
    }

    /// Why a topic's values have no subject; `None` if they have one.
    pub(crate) fn why_no_subject(&self, topic: &str) -> Option<String> {
        self.why_no_registry().or_else(|| self.subject_of(topic).is_none().then(|| msg!(goal_no_subject, topic)))
    }

    fn why_not_produced(
        &self,
        topic: &str,
        with: &[String],
        without: &[String],
        id: Option<&String>,
    ) -> Option<String> {
        if self.topic(topic).is_none() {
            return Some(no_topic(topic));
        }
        let difference = |record: &AvroRecord| {
            let missing_field = with.iter().find_map(|field| {
                let (field, wanted) =
                    field.split_once('=').map_or((&**field, None), |(name, value)| (name, Some(value)));
                let Some(found) = record.value(field) else { return Some(msg!(goal_avro_lacks, topic, field)) };
                let (wanted, offset) = (wanted.filter(|wanted| *wanted != found)?, record.offset);
                Some(msg!(goal_avro_differs, topic, offset, field, found = quote(&found), wanted))
            });
            let forbidden_field =
                || Some(msg!(goal_avro_has, topic, field = without.iter().find(|field| record.has(field))?));
            let other_id =
                || Some(msg!(goal_no_avro_id, topic, id = id.filter(|id| record.id().as_ref() != Some(id))?));
            other_id().or(missing_field).or_else(forbidden_field)
        };
        let mut records = self.avro_records(topic);
        // An idempotent consumer ignores the later records with the same ID.
        if let Some(first) = id.and_then(|id| records.iter().position(|record| record.id().as_ref() == Some(id))) {
            records.truncate(first + 1);
        }
        if records.iter().any(|record| difference(record).is_none()) {
            return None;
        }
        let problem = records.last().and_then(difference).unwrap_or_else(|| msg!(goal_no_avro_record, topic));
        let is_last_unframed = self.schema_ids(topic).last().is_some_and(|(_, id)| id.is_none());
        Some(if is_last_unframed { msg!(goal_last_record_unframed, problem) } else { problem })
    }

    fn why_no_field(&self, topic: &str, field: &str, has_default: Option<bool>) -> Option<String> {
        let Some(latest) = self.latest_version(topic) else { return Some(msg!(goal_no_subject, topic)) };
        let version = latest.version;
        match latest
            .schema
            .fields
            .iter()
            .find(|candidate| candidate.name == field)
            .map(|candidate| candidate.default.is_some())
        {
            None => Some(msg!(goal_version_lacks, version, field)),
            Some(actual) if has_default.is_none_or(|wanted| wanted == actual) => None,
            Some(true) => Some(msg!(goal_field_has_default, version, field)),
            Some(false) => Some(msg!(goal_field_lacks_default, version, field)),
        }
    }

    fn why_not_rejected(&self, topic: &str, field: &str) -> Option<String> {
        let Some(subject) = self.subject_of(topic) else { return Some(msg!(goal_no_subject, topic)) };
        let mut reasons = subject.rejected.iter().flat_map(|rejected| &rejected.reasons);
        if reasons.any(|reason| reason.field.as_deref() == Some(field)) {
            return None;
        }
        let accepted = self.latest_version(topic).filter(|_| self.why_no_field(topic, field, None).is_none());
        Some(match accepted {
            Some(row) => msg!(goal_schema_accepted, subject = subject.name, version = row.version, field),
            None => msg!(goal_schema_not_rejected, subject = subject.name, field),
        })
    }

    fn why_not_enforced(&self, topic: &str) -> Option<String> {
        let Some(subject) = self.subject_of(topic) else { return Some(msg!(goal_no_subject, topic)) };
        if self.compatibility(topic) == Some("NONE") {
            return Some(msg!(goal_compatibility_off, subject = subject.name));
        }
        let is_version = |id: i32| subject.versions.iter().any(|row| row.id == id && !row.is_deleted);
        let (offset, _) = self.schema_ids(topic).into_iter().find(|(_, id)| id.is_some_and(|id| !is_version(id)))?;
        Some(msg!(goal_schema_not_a_version, subject = subject.name, topic, offset))
    }

    fn why_no_consumer_failed(&self, topic: &str, error: &str) -> Option<String> {
        let mut is_running = false;
        for (_, action) in self.lab.actions_after(ActionId::default()) {
            let Action::Program(run) = action else { continue };
            let Some(behavior) = self.activity.behavior(run.pid) else { continue };
            if behavior.consumer.as_ref().is_some_and(|consumer| consumer.topics.contains(topic)) {
                let has_error = behavior.displayed.contains(error) || behavior.redirected.contains(error);
                if has_error && matches!(run.exit, Some((_, 1..128))) {
                    return None;
                }
                is_running |= run.exit.is_none();
            }
        }
        Some(if is_running {
            msg!(goal_consumer_not_failed, topic)
        } else {
            msg!(goal_no_failed_consumer, topic, error)
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::predicate::table::{Row, check};

    const NO_REGISTRY: &str = "No Schema Registry is running. Start one with schema-registry-start -daemon config/schema-registry.properties.";

    /// Produces a record with the fields `id` and `field`, under the subject `R`.
    fn produce(field: &str) -> String {
        let fields = format!(r#"[{{"name":"id","type":"int"}},{{"name":"{field}","type":"int"}}]"#);
        format!(
            r#"[1] echo '{{"id":1,"{field}":2}}' | kafka-avro-console-producer --bootstrap-server localhost:9092 --topic t --property value.subject.name.strategy=io.confluent.kafka.serializers.subject.RecordNameStrategy --property value.schema='{{"type":"record","name":"R","fields":{fields}}}'"#
        )
    }

    #[test]
    fn schemas_are_found_under_any_subject_name() {
        let row = |when, after| Row { when, before: NO_REGISTRY, after };
        check(
            &[
                "[1] schema-registry-start -daemon config/schema-registry.properties",
                &produce("a"),
                &produce("b"),
                "[1] echo text | kcat -b localhost:9092 -P -t t",
                "[2] kafka-avro-console-consumer --bootstrap-server localhost:9092 --topic t --from-beginning",
                "@ sleep 4",
            ],
            &[
                row("{ registry_running = {} }", "done"),
                row(r#"{ avro_produced = { topic = "t", with = ["a"], without = ["b"], id = "1" } }"#, "done"),
                row(
                    r#"{ avro_produced = { topic = "t", with = ["b"] } }"#,
                    "The last Avro record of t has no field b. The topic's last record was not written by an Avro serializer.",
                ),
                row(
                    r#"{ schema_has = { topic = "t", field = "a", has_default = true } }"#,
                    "In version 1, the field a has no default.",
                ),
                row(
                    r#"{ avro_produced = { topic = "t", with = ["a=3"] } }"#,
                    "The Avro record at offset 0 of t has a=2, and needs 3. The topic's last record was not written by an Avro serializer.",
                ),
                row(r#"{ schema_rejected = { topic = "t", field = "b" } }"#, "done"),
                row(
                    r#"{ schema_rejected = { topic = "t", field = "a" } }"#,
                    "The registry has accepted a schema with the field a, as version 1 of R.",
                ),
                row(r#"{ subject_enforced = { topic = "t" } }"#, "done"),
                row(r#"{ avro_charged = { topic = "t" } }"#, "Order 1, at offset 0 of t, has not been charged."),
                row(r#"["subject t = R", "compatibility t = BACKWARD", "unframed_offset t = 1"]"#, "done"),
                Row {
                    when: r#"{ consumer_failed = { topic = "t", error = "magic byte" } }"#,
                    before: r#"No consumer of t is running, and none has failed with "magic byte"."#,
                    after: "done",
                },
            ],
        );
    }
}
