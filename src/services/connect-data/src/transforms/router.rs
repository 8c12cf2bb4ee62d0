//! `RegexRouter` and `TimestampRouter`, which change a record's topic.

use super::{Class, Operation};
use crate::config::{ConfigKey, ConfigType, Importance, Validator};
use crate::data::{ConnectRecord, SchemaAndValue};
use crate::error::{Result, data_exception};
use crate::java::Pattern;
use ottla_java::format_date;
use std::sync::Arc;

/// The longest name, and template for a name, that a router accepts. A chain of routers could otherwise double it at every stage.
const MAX_TOPIC_BYTES: usize = 1000;

fn check_length(topic: &str) -> Result<()> {
    match topic.len() {
        ..=MAX_TOPIC_BYTES => Ok(()),
        length => {
            Err(data_exception(format!("Topic name length ({length}) exceeds the maximum allowed ({MAX_TOPIC_BYTES})")))
        }
    }
}

pub(super) const REGEX_ROUTER: Class = Class {
    name: "RegexRouter",
    has_sides: false,
    keys: || {
        let key = |name, doc| ConfigKey::required(name, ConfigType::String, Importance::High, doc);
        let regex = key("regex", "The pattern that the whole topic must match.").validator(Validator::Regex);
        vec![regex, key("replacement", "The new topic, with $1 for the first group.")]
    },
    configure: |config| {
        check_length(config.text("replacement"))?;
        Ok(Arc::new(RegexRouter {
            regex: Pattern::new(config.text("regex"))?,
            replacement: config.text("replacement").to_owned(),
        }))
    },
};

#[derive(Debug)]
struct RegexRouter {
    regex: Pattern,
    replacement: String,
}

impl Operation for RegexRouter {
    fn apply(&self, _: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        check_length(&record.topic)?;
        if self.regex.matches(&record.topic)? {
            record.topic = self.regex.replace_first(&record.topic, &self.replacement)?;
        }
        Ok(())
    }
}

pub(super) const TIMESTAMP_ROUTER: Class = Class {
    name: "TimestampRouter",
    has_sides: false,
    keys: || {
        let key =
            |name, default, doc| ConfigKey::optional(name, ConfigType::String, Some(default), Importance::High, doc);
        vec![
            key("topic.format", "${topic}-${timestamp}", "The new topic."),
            key("timestamp.format", "yyyyMMdd", "A SimpleDateFormat pattern."),
        ]
    },
    configure: |config| {
        let [topic_format, pattern] = ["topic.format", "timestamp.format"].map(|name| config.text(name).to_owned());
        check_length(&topic_format)?;
        Ok(Arc::new(TimestampRouter { topic_format, pattern }))
    },
};

#[derive(Debug)]
struct TimestampRouter {
    topic_format: String,
    pattern: String,
}

impl Operation for TimestampRouter {
    fn apply(&self, data: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()> {
        let Some(timestamp_ms) = record.timestamp_ms else {
            let record = ConnectRecord { value: data.clone(), ..record.clone() };
            return Err(data_exception(format!("Timestamp missing on record: {record}")));
        };
        let timestamp = format_date(&self.pattern, timestamp_ms)?;
        check_length(&record.topic).and(check_length(&timestamp))?;
        record.topic = self.topic_format.replace("${topic}", &record.topic).replace("${timestamp}", &timestamp);
        Ok(())
    }
}
