//! The configurations and statuses of connectors: in memory for a standalone worker, and in two topics for a cluster.

mod config_record;
mod config_state;
mod config_store;
mod status;
mod status_store;
#[cfg(test)]
mod tests;

pub(crate) use config_record::{ConfigRecord, RestartRequest, SessionKey};
pub(crate) use config_state::{ClusterConfigState, ConfigUpdate};
pub(crate) use config_store::{ConfigStore, ConfigStoreEvent, Write};
pub(crate) use status::{Status, state_name};
pub(crate) use status_store::StatusStore;

use crate::worker::ConnectorTaskId;
use ottla_client::JavaError;
use ottla_schema::Json;

/// Parses `NAME-0`.
fn parse_task_id(text: &str) -> Option<ConnectorTaskId> {
    let (connector, task) = text.rsplit_once('-')?;
    Some(ConnectorTaskId::new(connector, task.parse().ok()?))
}

/// Parses a record's value. A tombstone is `null`.
fn parse_value(value: Option<&[u8]>) -> Result<Json, JavaError> {
    value.map_or(Ok(Json::Null), |bytes| Json::parse(&String::from_utf8_lossy(bytes))).map_err(|_| {
        let text = "Converting byte[] to Kafka Connect data failed due to serialization error: ";
        JavaError::new("org.apache.kafka.connect.errors.DataException", text)
    })
}
