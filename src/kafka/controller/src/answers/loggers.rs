//! Runtime log levels (`RuntimeLoggerManager`, KIP-412).
//!
//! Levels are local to one server and are lost on restart. They can be altered and described, but do not filter the event log.

use crate::controller::ApiError;
use ottla_wire::ErrorCode;
use std::collections::BTreeMap;

const ROOT: &str = "root";
const ROOT_LEVEL: &str = "INFO";
const LEVELS: [&str; 6] = ["DEBUG", "ERROR", "FATAL", "INFO", "TRACE", "WARN"];

/// Whether `name` is accepted as a logger: `root`, or any name under `kafka.` or `org.apache.kafka.`. Kafka names its loggers
/// after their classes.
fn exists(name: &str) -> bool {
    name == ROOT || ["kafka.", "org.apache.kafka."].iter().any(|package| name.starts_with(package))
}

/// A config change: name, operation (0 set, 1 delete, 2 append, 3 subtract) and value.
pub type Change<'a> = (&'a str, i8, Option<&'a str>);

/// The log levels that were set at runtime, by logger name.
#[derive(Clone, Debug, Default)]
pub struct Loggers(BTreeMap<String, String>);

impl Loggers {
    /// Sets or deletes log levels atomically. `local_id` is this node's ID and `node` is the resource name in the request.
    pub fn alter(
        &mut self,
        local_id: i32,
        node: &str,
        changes: &[Change<'_>],
        validate_only: bool,
    ) -> Result<(), ApiError> {
        let invalid = |text: String| Err(ApiError::new(ErrorCode::InvalidRequest, text));
        match node.parse::<i32>() {
            Ok(id) if id == local_id => {}
            Ok(id) => return invalid(format!("Unexpected node id. Expected {local_id}, but received {id}")),
            Err(_) => return invalid(format!("Node id must be an integer, but it is: {node}")),
        }
        changes.iter().try_for_each(validate_change)?;
        if !validate_only {
            for (name, operation, level) in changes {
                match level.filter(|_| *operation == 0) {
                    Some(level) => drop(self.0.insert((*name).to_owned(), level.to_owned())),
                    None => drop(self.0.remove(*name)),
                }
            }
        }
        Ok(())
    }

    /// The root logger and every logger with an explicit level.
    pub fn levels(&self) -> impl Iterator<Item = (&str, &str)> {
        let root = (!self.0.contains_key(ROOT)).then_some((ROOT, ROOT_LEVEL));
        root.into_iter().chain(self.0.iter().map(|(name, level)| (name.as_str(), level.as_str())))
    }
}

fn validate_change((name, operation, level): &Change<'_>) -> Result<(), ApiError> {
    let fail = |error, text: String| Err(ApiError::new(error, text));
    let level = level.unwrap_or_default();
    match *operation {
        0 | 1 if !exists(name) => fail(ErrorCode::InvalidConfig, format!("Logger {name} does not exist!")),
        0 if !LEVELS.contains(&level) => {
            let valid = LEVELS.join(", ");
            let text = format!(
                "Cannot set the log level of {name} to {level} as it is not a supported log level. Valid log levels are {valid}"
            );
            fail(ErrorCode::InvalidConfig, text)
        }
        1 if *name == ROOT => {
            fail(ErrorCode::InvalidRequest, format!("Removing the log level of the {ROOT} logger is not allowed"))
        }
        0 | 1 => Ok(()),
        other => {
            let operation_name = match other {
                2 => "APPEND operation".to_owned(),
                3 => "SUBTRACT operation".to_owned(),
                other => format!("Unknown operation type {other}"),
            };
            fail(ErrorCode::InvalidRequest, format!("{operation_name} is not allowed for the BROKER_LOGGER resource"))
        }
    }
}
