//! The connector files on a standalone worker's command line.

use super::{ConfigMap, PutConnector};
use crate::errors::connect_exception;
use crate::files::read_text;
use crate::rest::body;
use ottla_client::JavaError;
use ottla_java::{Tool, json::hint as json_hint};

/// Reads a connector file: a JSON configuration, the JSON of `POST /connectors`, or properties.
pub(super) fn read(tool: &mut Tool<'_, '_>, path: &str) -> Result<PutConnector, JavaError> {
    let text = read_text(tool, path)
        .map_err(|_| JavaError::new("java.io.FileNotFoundException", format!("{path} (No such file or directory)")))?;
    let flat = body::string_map(text.as_bytes()).ok().flatten();
    if flat.is_none()
        && let Ok(Some(request)) = body::create_request(text.as_bytes(), true)
        && let (Some(name), Some(config)) = (request.name, request.config)
    {
        let config = PutConnector::with_name(config, &name).map_err(|_| {
            connect_exception(format!(
                "Connector name configuration in 'config' doesn't match the one specified in 'name' at '{path}'"
            ))
        })?;
        return Ok(PutConnector { name, config, initial_state: request.initial_state, allow_replace: false });
    }
    let config = flat.unwrap_or_else(|| ConfigMap::from_properties(tool.parse_properties(path, &text)).to_request());
    let name = ConfigMap::from_request(&config).get("name").map(str::to_owned).ok_or_else(|| {
        // Kafka reads malformed JSON as properties.
        let cause = text.trim_start().starts_with('{').then(|| json_hint(path, &text)).flatten();
        let cause = cause.map(|line| format!("\n{}", line.trim_end())).unwrap_or_default();
        connect_exception(format!(
            "Connector configuration at '{path}' is missing the mandatory 'name' configuration{cause}"
        ))
    })?;
    Ok(PutConnector { name, config, initial_state: None, allow_replace: false })
}
