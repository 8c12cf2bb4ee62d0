//! The metadata record of a saved lab, and how labs from any release are identified.
//!
//! `format`, `lab`, `aside`, `saved_ms` and `bytes` must mean the same in all future formats, so that an older page can
//! list, set aside and delete a lab that it cannot open without losing any of its fields.

use crate::messages::msg;
use std::collections::BTreeSet;

use ottla_lab::{ENGINE_VERSION, LabConfig};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use thiserror::Error;

use super::LabKey;

/// The format that this release writes. Format 1 stored whole extents, used the lab's name as the key, and had no
/// record.
pub const FORMAT: u32 = 2;

/// The reason that a saved lab cannot be opened.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum Unreadable {
    /// The record is malformed.
    #[error("{}", msg!(error_lab_metadata, reason = _0))]
    Record(String),
    /// A later release saved it, in this format.
    #[error("{}", msg!(error_lab_newer, format = _0))]
    Newer(u64),
    /// The configuration is invalid or has fields that this release does not know.
    #[error("{}", msg!(error_lab_cluster, reason = _0))]
    Cluster(String),
    /// A block of disk changes is damaged or missing.
    #[error("{}", msg!(error_lab_disk_damaged))]
    Entry,
    /// A chunk of the disks is missing.
    #[error("{}", msg!(error_lab_disk_missing))]
    Chunk,
}

/// The lab state that is saved in addition to the disks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Meta {
    /// The lab's configuration.
    pub config: LabConfig,
    /// Virtual time, in microseconds.
    pub now_us: u64,
    /// How many terminals were open.
    pub terminals: u32,
    /// The goals reached. An entry such as `@revision:2752916132` holds the revision of the lab's lesson.
    pub goals: BTreeSet<String>,
}

/// A saved state of a lab, made of the blocks `from..to`.
///
/// The format allows a lab to have several states, and several labs to share chunks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavePoint {
    /// The first block.
    pub from: u64,
    /// The block after the last one.
    pub to: u64,
    /// The state's metadata.
    #[serde(flatten)]
    pub meta: Meta,
}

/// The record of a saved lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabRecord {
    /// [`FORMAT`].
    pub format: u32,
    /// The release that wrote it.
    pub release: String,
    /// The lesson's id, or `sandbox`.
    pub lab: String,
    /// The reason that it was set aside, so that its lesson does not open it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aside: Option<String>,
    /// When it was written, in milliseconds since the Unix epoch.
    pub saved_ms: i64,
    /// The total size of its files, in bytes.
    pub bytes: u64,
    /// Its states, with the current one last.
    pub moments: Vec<SavePoint>,
}

impl LabRecord {
    /// Creates a record with a single state.
    pub fn new(lab: &str, saved_ms: i64, bytes: u64, save_point: SavePoint) -> LabRecord {
        let (lab, release) = (lab.to_owned(), ENGINE_VERSION.to_owned());
        LabRecord { format: FORMAT, release, lab, aside: None, saved_ms, bytes, moments: vec![save_point] }
    }

    /// Serializes the record.
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("a record has string keys only")
    }

    /// Parses a stored record and returns its current state.
    ///
    /// # Errors
    /// Fails if this release cannot open the record.
    pub fn present(text: &str) -> Result<SavePoint, Unreadable> {
        let damaged = |error: serde_json::Error| Unreadable::Record(error.to_string());
        let value: Value = serde_json::from_str(text).map_err(damaged)?;
        if let Some(format) = value["format"].as_u64().filter(|format| *format > u64::from(FORMAT)) {
            return Err(Unreadable::Newer(format));
        }
        let config =
            value["moments"].as_array().and_then(|all| all.last()).map(|save_point| save_point["config"].clone());
        let config = config.ok_or_else(|| Unreadable::Record(msg!(error_lab_no_state).to_owned()))?;
        let config: LabConfig = serde_json::from_value(config).map_err(|e| Unreadable::Cluster(e.to_string()))?;
        config.check().map_err(|e| Unreadable::Cluster(e.to_string()))?;
        let mut record: LabRecord = serde_json::from_value(value).map_err(damaged)?;
        record.moments.pop().ok_or_else(|| Unreadable::Record(msg!(error_lab_no_state).to_owned()))
    }
}

/// The fields that a saved lab from any release has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The lesson's id, or `sandbox`. Empty if it is unreadable.
    pub lab: String,
    /// The reason that it was set aside, so that its lesson does not open it.
    pub aside: Option<String>,
    /// When it was written, in milliseconds since the Unix epoch.
    pub saved_ms: i64,
    /// The total size of its files, in bytes.
    pub bytes: u64,
}

impl Summary {
    /// Reads the fields that every release writes.
    pub fn parse(text: &str) -> Summary {
        let value: Value = serde_json::from_str(text).unwrap_or_default();
        Summary {
            lab: value["lab"].as_str().unwrap_or_default().to_owned(),
            aside: value["aside"].as_str().map(str::to_owned),
            saved_ms: value["saved_ms"].as_i64().unwrap_or(0),
            bytes: value["bytes"].as_u64().unwrap_or(0),
        }
    }
}

/// The saved lab that a lesson or the sandbox opens: the newest that was not set aside.
pub fn current<'a>(labs: &'a [(LabKey, String)], lab: &str) -> Option<&'a (LabKey, String)> {
    let numbered = labs.iter().rev().find(|(key, text)| {
        let summary = Summary::parse(text);
        matches!(key, LabKey::Number(_)) && summary.lab == lab && summary.aside.is_none()
    });
    numbered.or_else(|| labs.iter().find(|(key, _)| *key == LabKey::First(lab.to_owned())))
}

/// Sets or clears a record's `aside` reason. All other fields are preserved, including unknown ones.
pub fn set_aside(text: &str, lab: &str, reason: Option<&str>) -> String {
    let mut value = match serde_json::from_str(text) {
        Ok(Value::Object(record)) => record,
        _ => [("lab".to_owned(), json!(lab)), ("damaged".to_owned(), json!(text))].into_iter().collect(),
    };
    match reason {
        Some(reason) => value.insert("aside".to_owned(), json!(reason)),
        None => value.remove("aside"),
    };
    Value::Object(value).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record() -> LabRecord {
        let meta = Meta { config: LabConfig::default(), now_us: 5, terminals: 2, goals: BTreeSet::new() };
        LabRecord::new("acks", 7, 9, SavePoint { from: 1, to: 3, meta })
    }

    #[test]
    fn a_record_round_trips() {
        assert_eq!(LabRecord::present(&record().to_text()).unwrap(), record().moments[0]);
    }

    #[test]
    fn a_lesson_opens_its_newest_lab() {
        let text = |lab: &str, aside: Option<&str>| {
            let text = record().to_text().replace("\"acks\"", &format!("\"{lab}\""));
            aside.map_or(text.clone(), |reason| set_aside(&text, lab, Some(reason)))
        };
        let first = |lab: &str| (LabKey::First(lab.to_owned()), "{}".to_owned());
        let labs = [
            (LabKey::Number(1), text("acks", None)),
            (LabKey::Number(2), text("acks", None)),
            (LabKey::Number(3), text("acks", Some("damaged"))),
            (LabKey::Number(4), text("isr", Some("damaged"))),
            first("acks"),
            first("isr"),
        ];
        let opened = |lab| current(&labs, lab).map(|(key, _)| key.clone());
        assert_eq!(opened("acks"), Some(LabKey::Number(2)));
        assert_eq!(opened("isr"), Some(LabKey::First("isr".to_owned())));
        assert_eq!(opened("sandbox"), None);
    }

    #[test]
    fn an_unreadable_record_gives_a_reason_and_is_set_aside_without_loss() {
        let text = record().to_text();
        let cases = [
            ("{", "metadata is damaged"),
            ("[1]", "no saved state"),
            (&text.replace("\"format\":2", "\"format\":3"), "newer version"),
            (&text.replace("\"brokers\":3", "\"brokers\":3,\"version\":\"5.0\""), "unsupported Kafka version"),
            (&text.replace("\"brokers\":3", "\"brokers\":3,\"zones\":2"), "zones"),
            (&text.replace("\"brokers\":3", "\"brokers\":30"), "1 to 9 brokers"),
        ];
        for (text, reason) in cases {
            let error = LabRecord::present(text).unwrap_err().to_string();
            assert!(error.contains(reason), "{error}");
            let aside = set_aside(text, "acks", Some(&error));
            assert_eq!(Summary::parse(&aside).aside, Some(error));
            assert_eq!(Summary::parse(&aside).lab, "acks");
        }
        let newer = text.replace("\"format\":2", "\"format\":3,\"branches\":[{\"name\":\"acks=1\"}]");
        let back = set_aside(&set_aside(&newer, "acks", Some("why")), "acks", None);
        assert_eq!(serde_json::from_str::<Value>(&back).unwrap(), serde_json::from_str::<Value>(&newer).unwrap());
    }
}
