//! The predicates that decide whether a transform sees a record.

use crate::config::{ConfigKey, ConfigType, Importance, Props, Validator};
use crate::data::ConnectRecord;
use crate::error::Result;
use crate::java::Pattern;
use crate::plugins::Plugin;

/// The class names, without the package.
pub(crate) const PREDICATES: [&str; 3] = ["HasHeaderKey", "RecordIsTombstone", "TopicNameMatches"];

pub(super) fn keys(class: &str) -> Vec<ConfigKey> {
    let key = |name, doc| {
        ConfigKey::required(name, ConfigType::String, Importance::Medium, doc).validator(Validator::NonEmptyString)
    };
    match class {
        "HasHeaderKey" => vec![key("name", "The header's name.")],
        "TopicNameMatches" => {
            vec![key("pattern", "The pattern that the whole topic must match.").validator(Validator::Regex)]
        }
        _ => Vec::new(),
    }
}

#[derive(Clone, Debug)]
pub(super) enum Predicate {
    HasHeaderKey(String),
    RecordIsTombstone,
    TopicNameMatches(Pattern),
}

impl Predicate {
    pub(super) fn new(plugin: &Plugin, props: &Props) -> Result<Predicate> {
        let config = plugin.config_def().parse(props)?;
        Ok(match plugin.short_name() {
            "HasHeaderKey" => Predicate::HasHeaderKey(config.text("name").to_owned()),
            "TopicNameMatches" => Predicate::TopicNameMatches(Pattern::new(config.text("pattern"))?),
            _ => Predicate::RecordIsTombstone,
        })
    }

    pub(super) fn test(&self, record: &ConnectRecord) -> Result<bool> {
        Ok(match self {
            Predicate::HasHeaderKey(name) => record.headers.iter().any(|header| header.key == *name),
            Predicate::RecordIsTombstone => record.value.value.is_null(),
            Predicate::TopicNameMatches(pattern) => pattern.matches(&record.topic)?,
        })
    }
}
