//! Queries on the Schema Registry and on Avro records, for predicates and measures.

use crate::Facts;
use ottla_collections::OrderedMap;
use ottla_schema::{Schema, Value, decode, wire};
use ottla_view::schemas::{SubjectRow, VersionRow};

/// A record whose value the running registry can decode.
pub(crate) struct AvroRecord {
    pub(crate) offset: i64,
    pub(crate) fields: Vec<(String, Value)>,
}

impl AvroRecord {
    pub(crate) fn has(&self, field: &str) -> bool {
        self.fields.iter().any(|(name, _)| name == field)
    }

    pub(crate) fn id(&self) -> Option<String> {
        self.value("id")
    }

    /// A field's string without its quotes, or any other value as JSON.
    pub(crate) fn value(&self, field: &str) -> Option<String> {
        let json = self.fields.iter().find(|(name, _)| name == field)?.1.to_plain_json();
        Some(json.as_str().map_or_else(|| json.to_string(), str::to_owned))
    }
}

impl Facts<'_> {
    /// The schema ID in each of a topic's values that is not null, with its offset. It is `None` if the value has no wire format header.
    pub(crate) fn schema_ids(&self, topic: &str) -> Vec<(i64, Option<i32>)> {
        let records = self.records_of(topic).unwrap_or_default().into_iter();
        records
            .filter_map(|(_, record)| Some((record.offset, wire::split(&record.value?).ok().map(|(id, _)| id))))
            .collect()
    }

    pub(crate) fn avro_records(&self, topic: &str) -> Vec<AvroRecord> {
        let subjects = self.view.registry().into_iter().flat_map(|registry| &registry.subjects);
        let texts: OrderedMap<i32, &str> =
            subjects.flat_map(|subject| &subject.versions).map(|row| (row.id, &*row.schema.text)).collect();
        let mut schemas = OrderedMap::new();
        let records = self.records_of(topic).unwrap_or_default();
        let decoded = records.iter().filter_map(|(_, record)| {
            let (schema_id, payload) = wire::split(record.value.as_deref()?).ok()?;
            let schema = schemas.entry(schema_id).or_insert_with(|| Schema::parse(texts.get(&schema_id)?).ok());
            let Value::Record(fields) = decode(schema.as_ref()?, payload).ok()? else { return None };
            Some(AvroRecord { offset: record.offset, fields })
        });
        decoded.collect()
    }

    /// The subject of a topic's values: `TOPIC-value`, or else one that has the schema of one of its records.
    pub(crate) fn subject_of(&self, topic: &str) -> Option<&SubjectRow> {
        let mut subjects = self.view.registry()?.subjects.iter().filter(|subject| !subject.versions.is_empty());
        subjects.clone().find(|subject| subject.name.strip_suffix("-value") == Some(topic)).or_else(|| {
            let ids = self.schema_ids(topic);
            subjects.find(|subject| subject.versions.iter().any(|row| ids.iter().any(|(_, id)| *id == Some(row.id))))
        })
    }

    pub(crate) fn latest_version(&self, topic: &str) -> Option<&VersionRow> {
        self.subject_of(topic)?.versions.iter().rfind(|row| !row.is_deleted)
    }

    /// The level that applies to a topic's subject: its own, or else the global one.
    pub(crate) fn compatibility(&self, topic: &str) -> Option<&str> {
        let global = &self.view.registry()?.level;
        Some(self.subject_of(topic)?.level.as_ref().unwrap_or(global))
    }
}
