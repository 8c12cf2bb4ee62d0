//! Decodes keys and values in Confluent's wire format, with the schemas of the running registry.

use super::services::{find_registry, registry_view};
use crate::Lab;
use bytes::Bytes;
use ottla_shell::registry::{Decoded, decode_to_json, schema_of};
use ottla_world::Pid;
use serde::Serialize;

/// The work of a failed attempt to decode, which leaves no text to measure. It is counted like bytes of JSON.
const FAILURE_COST: usize = 16 << 10;

/// What is known of a key or value that starts with the magic byte. Without `json` and `error`, its schema is unknown.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Avro {
    id: i32,
    /// The start of the data, in Avro's JSON encoding.
    json: Option<String>,
    /// Why the data does not match the schema.
    error: Option<String>,
    /// A subject and version that have the schema.
    version: Option<(String, i32)>,
}

pub(super) struct Decoder<'a> {
    lab: &'a Lab,
    registry: Option<Pid>,
    /// The bytes of JSON that `replace` has produced.
    work: usize,
}

impl<'a> Decoder<'a> {
    pub(super) fn new(lab: &'a Lab) -> Decoder<'a> {
        Decoder { lab, registry: find_registry(lab).map(|(pid, _)| pid), work: 0 }
    }

    fn decode(&self, bytes: &[u8]) -> Option<Decoded> {
        decode_to_json(bytes, &|id| schema_of(&self.lab.world, self.registry?, id))
    }

    /// Replaces an Avro key or value with its JSON, and returns whether it did.
    pub(super) fn replace(&mut self, field: &mut Option<Bytes>) -> bool {
        let Some(result) = field.as_deref().and_then(|bytes| self.decode(bytes)?.json) else { return false };
        self.work += result.as_ref().map_or(FAILURE_COST, String::len);
        result.map(|json| *field = Some(json.into())).is_ok()
    }

    pub(super) fn take_work(&mut self) -> usize {
        std::mem::take(&mut self.work)
    }

    /// Describes a key or value. If several subjects have its schema, `subject` is preferred.
    pub(super) fn describe(&self, bytes: &[u8], subject: &str, max_bytes: usize) -> Option<Avro> {
        let Decoded { id, json } = self.decode(bytes)?;
        let subjects = registry_view(self.lab).map(|registry| registry.subjects).unwrap_or_default();
        let versions = subjects.iter().flat_map(|row| row.versions.iter().map(move |version| (&row.name, version)));
        let found = versions.filter(|(_, version)| version.id == id).min_by_key(|(name, _)| *name != subject);
        let start = |json: &String| String::from_utf8_lossy(&json.as_bytes()[..json.len().min(max_bytes)]).into_owned();
        Some(Avro {
            id,
            json: json.as_ref().and_then(|result| result.as_ref().ok()).map(start),
            error: json.and_then(Result::err).map(|error| error.to_string()),
            version: found.map(|(name, version)| (name.clone(), version.version)),
        })
    }
}
