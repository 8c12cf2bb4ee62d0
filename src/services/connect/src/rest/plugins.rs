//! The endpoints below `/connector-plugins` (Kafka's `ConnectorPluginsResource`).

use super::{Action, body};
use crate::errors::{bad_request, execution_exception};
use crate::herder::entities::{object, type_name};
use crate::herder::{AbstractHerder, ConfigMap, HerderError, Reply, validation};
use ottla_client::JavaError;
use ottla_connect_data::plugins::{self, PluginKind};
use ottla_http::Request;
use ottla_java::Tool;
use ottla_schema::Json;

pub(super) fn run(
    tool: &Tool<'_, '_>,
    herder: &AbstractHerder,
    request: &Request,
    path: &[&str],
) -> Result<Action, HerderError> {
    Ok(Action::Reply(Reply::Entity(match path {
        [] => list(herder, request.parameter("connectorsOnly").is_none_or(|value| value.eq_ignore_ascii_case("true"))),
        [name, _] => validation::plugin_config(&herder.config, name)?,
        [name, ..] => validate(tool, herder, name, &request.body)?,
    })))
}

fn list(herder: &AbstractHerder, connectors_only: bool) -> Json {
    let info = |class: &str, kind: &str, version: &str| {
        object([("class", class.into()), ("type", kind.into()), ("version", version.into())])
    };
    let connectors =
        herder.config.plugins().connectors().map(|plugin| info(plugin.class, type_name(plugin.kind), plugin.version()));
    let others = PluginKind::ALL.into_iter().filter(|_| !connectors_only).flat_map(plugins::list);
    let others = others.filter(|plugin| herder.config.plugins().is_listed(&plugin.class));
    Json::Array(
        connectors.chain(others.map(|plugin| info(&plugin.class, plugin.kind.name(), plugin.version()))).collect(),
    )
}

fn validate(tool: &Tool<'_, '_>, herder: &AbstractHerder, plugin: &str, bytes: &[u8]) -> Result<Json, JavaError> {
    let config = body::require(body::string_map(bytes)?, "connectorConfig")?;
    let differs = |class: &&str| !class.trim_end_matches("Connector").ends_with(plugin.trim_end_matches("Connector"));
    if let Some(class) = ConfigMap::from_request(&config).get("connector.class").filter(differs) {
        return Err(bad_request(format!("Included connector type {class} does not match request type {plugin}")));
    }
    // Kafka does not unwrap this exception, so even a bad request gets status 500.
    Ok(validation::validate(tool, &herder.config, &config).map_err(execution_exception)?.to_json())
}
