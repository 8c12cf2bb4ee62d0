//! The bodies of requests. `None` stands for a body that is empty or `null`.

mod reader;
#[cfg(test)]
mod tests;

use crate::errors::bad_request;
use crate::herder::{ConfigMap, RequestConfig, null_pointer, unique};
use crate::worker::{ConnectorOffset, TargetState};
use ottla_client::JavaError;
use reader::Reader;
use serde_json::Value;

pub(super) const CREATE_REQUEST: &str = "org.apache.kafka.connect.runtime.rest.entities.CreateConnectorRequest";
const OFFSET: &str = "org.apache.kafka.connect.runtime.rest.entities.ConnectorOffset";

/// The body of `POST /connectors`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct CreateRequest {
    pub name: Option<String>,
    pub config: Option<RequestConfig>,
    pub initial_state: Option<TargetState>,
}

pub(crate) fn create_request(bytes: &[u8], ignore_unknown: bool) -> Result<Option<CreateRequest>, JavaError> {
    Reader::document(bytes, |reader| {
        let mut request = CreateRequest::default();
        let properties = (&["config", "name", "initial_state"][..], ignore_unknown);
        let is_present = reader.record(CREATE_REQUEST, properties, |reader, property| {
            match property {
                "name" => request.name = reader.text("java.lang.String")?,
                "config" => request.config = reader.string_map()?.map(unique),
                _ => {
                    request.initial_state = reader.constant(&format!("{CREATE_REQUEST}$InitialState"), initial_state)?
                }
            }
            Ok(())
        })?;
        Ok(is_present.then_some(request))
    })
}

fn initial_state(name: &str) -> Result<TargetState, String> {
    match name.to_uppercase().as_str() {
        "RUNNING" => Ok(TargetState::Started),
        "PAUSED" => Ok(TargetState::Paused),
        "STOPPED" => Ok(TargetState::Stopped),
        other => Err(format!("No enum constant {CREATE_REQUEST}.InitialState.{other}")),
    }
}

/// An object of settings. Numbers and booleans become their text.
pub(crate) fn string_map(bytes: &[u8]) -> Result<Option<RequestConfig>, JavaError> {
    Ok(Reader::document(bytes, Reader::string_map)?.map(unique))
}

/// Fails as Kafka does when it looks up a setting in a `variable` that is `null`.
pub(super) fn require(config: Option<RequestConfig>, variable: &str) -> Result<RequestConfig, JavaError> {
    config.ok_or_else(|| null_pointer("java.util.Map.get(Object)", variable))
}

/// The task configurations that a follower sends to the leader.
pub(super) fn task_configs(bytes: &[u8]) -> Result<Vec<ConfigMap>, JavaError> {
    let class = "java.util.Map<java.lang.String,java.lang.String>";
    let tasks = Reader::document(bytes, |reader| reader.list(class, Reader::string_map))?.into_iter().flatten();
    Ok(tasks.map(|task| ConfigMap::from_request(&unique(task.unwrap_or_default()))).collect())
}

/// The body of `PATCH /connectors/NAME/offsets`.
pub(super) fn offsets(bytes: &[u8]) -> Result<Vec<ConnectorOffset>, JavaError> {
    let class = format!("{OFFSET}s");
    let offsets = Reader::document(bytes, |reader| {
        let mut offsets = None;
        let bind = |reader: &mut Reader, _: &str| reader.list(OFFSET, offset).map(|list| offsets = list);
        Ok(reader.record(&class, (&["offsets"], false), bind)?.then(|| offsets.unwrap_or_default()))
    })?;
    let offsets = offsets.ok_or_else(|| null_pointer(&format!("{class}.offsets()"), "offsets"))?;
    if offsets.is_empty() {
        return Err(bad_request("Partitions / offsets need to be provided for an alter offsets request"));
    }
    offsets.into_iter().collect::<Option<_>>().ok_or_else(|| null_pointer(&format!("{OFFSET}.partition()"), "offset"))
}

fn offset(reader: &mut Reader) -> Result<Option<ConnectorOffset>, JavaError> {
    let mut entry = ConnectorOffset { partition: Value::Null, offset: Value::Null };
    let is_present = reader.record(OFFSET, (&["partition", "offset"], false), |reader, property| {
        let field = if property == "partition" { &mut entry.partition } else { &mut entry.offset };
        reader.untyped_map().map(|map| *field = map)
    })?;
    Ok(is_present.then_some(entry))
}
