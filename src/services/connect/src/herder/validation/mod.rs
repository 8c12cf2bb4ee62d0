//! Validates a connector's configuration before it is stored (`AbstractHerder.validateConnectorConfig`).

mod definitions;
mod infos;
mod overrides;
mod version;

pub(crate) use infos::ConfigInfos;
pub(crate) use overrides::check_override_policy;

use super::{ConfigMap, RequestConfig, not_found};
use crate::config::{Mode, WorkerConfig};
use crate::connectors::ConnectorPlugin;
use crate::errors::bad_request;
use crate::messages::msg;
use crate::worker::Properties;
use ottla_client::JavaError;
use ottla_connect_data::{ConfigDef, enrich, plugins, with_prefix};
use ottla_java::Tool;
use ottla_schema::Json;
use ottla_view::connect::ConnectorType;
use ottla_wire::java::{order_by_hash, string_hash};

const DEAD_LETTER_TOPIC: &str = "errors.deadletterqueue.topic.name";
const MAX_SETTINGS: usize = 1000;

/// A setting's value, unless it is blank.
fn setting<'a>(properties: &'a Properties, name: &str) -> Option<&'a str> {
    properties.get(name).map(|value| value.trim()).filter(|value| !value.is_empty())
}

/// Checks every setting. An error means that the configuration could not be validated at all.
pub(crate) fn validate(
    tool: &Tool<'_, '_>,
    config: &WorkerConfig,
    request: &RequestConfig,
) -> Result<ConfigInfos, JavaError> {
    if request.len() > MAX_SETTINGS {
        return Err(bad_request(msg!(rest_too_many_settings, limit = MAX_SETTINGS)));
    }
    let properties = config.resolve(tool, &ConfigMap::from_request(request).to_properties())?;
    let class = properties.get("connector.class").ok_or_else(|| missing_class(request))?;
    let plugin = config.plugins().connector(class).map_err(|error| bad_request(error.text()).caused_by(error))?;
    let mismatch = version::mismatch(plugin, properties.get("connector.plugin.version"))?;
    let context = mismatch.is_none().then_some((config, &properties));
    let mut keys = definitions::common(plugin, context);
    keys.extend(context.iter().flat_map(|_| definitions::by_type(plugin.kind)));
    let mut infos = ConfigInfos::new(&enrich(ConfigDef::new(keys), &properties, false)?, &properties);
    infos.class.clone_from(class);
    if let Some(message) = mismatch {
        ["connector.class", "connector.plugin.version"].iter().for_each(|name| infos.add_error(name, &message));
        return Ok(infos);
    }
    if plugin.kind == ConnectorType::Sink {
        check_topics(&properties, &mut infos);
    }
    match plugin.kind {
        _ if config.mode() == Mode::Standalone => {}
        ConnectorType::Sink => check_group(config, &properties, &mut infos),
        ConnectorType::Source => check_exactly_once(plugin, &properties, &mut infos),
    }
    for (name, _) in request.iter().filter(|(_, value)| value.is_none()) {
        infos.add_error(name, "Null value can not be supplied as the configuration value.");
    }
    infos.merge(ConfigInfos::new(&plugin.config_def(), &properties));
    overrides::validate(config, plugin.kind, &properties, &mut infos)?;
    check_converters(&properties, &mut infos);
    Ok(infos)
}

fn missing_class(request: &RequestConfig) -> JavaError {
    let mut entries: Vec<_> = request.iter().collect();
    order_by_hash(&mut entries, |(name, _)| string_hash(name), 16);
    let entry = |(name, value): &(String, Option<String>)| format!("{name}={}", value.as_deref().unwrap_or("null"));
    let entries: Vec<String> = entries.into_iter().map(entry).collect();
    bad_request(format!("Connector config {{{}}} contains no connector type", entries.join(", ")))
}

/// A sink needs exactly one of `topics` and `topics.regex`, and must not consume its own dead letters.
fn check_topics(properties: &Properties, infos: &mut ConfigInfos) {
    let (topics, regex) = (setting(properties, "topics"), setting(properties, "topics.regex"));
    if topics.is_some() == regex.is_some() {
        let message = match topics {
            Some(_) => "topics and topics.regex are mutually exclusive options, but both are set.",
            None => "Must configure one of topics or topics.regex",
        };
        ["topics", "topics.regex"].iter().for_each(|name| infos.add_error(name, message));
    }
    let Some(dead_letters) = setting(properties, DEAD_LETTER_TOPIC) else { return };
    let topics: Vec<&str> = topics.iter().flat_map(|topics| topics.split(',')).map(str::trim).collect();
    let message = |rule: &str| format!("The DLQ topic '{dead_letters}' may not be {rule} consumed by the connector");
    if topics.contains(&dead_letters) {
        infos.add_error(
            "topics",
            message(&format!("included in the list of topics ('topics=[{}]')", topics.join(", "))),
        );
    }
    let matches =
        |pattern: &&str| ottla_java::Pattern::new(pattern).and_then(|regex| regex.matches(dead_letters)) == Ok(true);
    if let Some(regex) = regex.filter(matches) {
        infos.add_error(
            "topics.regex",
            message(&format!("matched by the regex for the topics ('topics.regex={regex}')")),
        );
    }
}

/// A sink's consumer group must differ from the workers' group.
fn check_group(config: &WorkerConfig, properties: &Properties, infos: &mut ConfigInfos) {
    const OVERRIDE: &str = "consumer.override.group.id";
    let (group, name) = (config.get("group.id").unwrap_or_default(), setting(properties, "name").unwrap_or("null"));
    let conflict = |what: &str| format!("Consumer group {what} conflicts with Connect worker group {group}");
    match properties.get(OVERRIDE) {
        Some(own) if own == group => infos.add_error(OVERRIDE, conflict(own)),
        None if group.strip_prefix("connect-") == Some(name) => {
            infos.add_error("name", conflict(&format!("for sink connector named {name}")));
        }
        _ => {}
    }
}

/// Rejects `exactly.once.support=required` and `transaction.boundary=connector`, which Ottla does not support.
fn check_exactly_once(plugin: &ConnectorPlugin, properties: &Properties, infos: &mut ConfigInfos) {
    let is = |name, value: &str| setting(properties, name).is_some_and(|given| given.eq_ignore_ascii_case(value));
    if is("exactly.once.support", "required") {
        infos.add_error("exactly.once.support", "This worker does not have exactly-once source support enabled.");
        // Standard input has no offsets.
        if plugin.config_def().key("file").is_some() && setting(properties, "file").is_none() {
            let message = "The connector does not support exactly-once semantics with the provided configuration.";
            infos.add_error("exactly.once.support", message);
        }
    }
    if is("transaction.boundary", "connector") {
        let message = "The connector does not support connector-defined transaction boundaries with the given \
                       configuration. Please reconfigure it to use a different transaction boundary definition.";
        infos.add_error("transaction.boundary", message);
    }
}

/// Adds the settings of the converters that the connector names itself.
fn check_converters(properties: &Properties, infos: &mut ConfigInfos) {
    let [key, value, header] = definitions::CONVERTERS;
    for (role, _, kind) in [header, key, value] {
        let (name, prefix) = (format!("{role}.converter"), format!("{role}.converter."));
        let class = setting(properties, &name).filter(|_| !infos.has_error(&name));
        let Some(plugin) = class.and_then(|class| plugins::find(kind, class)) else { continue };
        let mut own = with_prefix(properties, &prefix);
        own.entry("converter.type".to_owned()).or_insert_with(|| role.to_owned());
        let mut converter = ConfigInfos::new(&plugin.config_def(), &own);
        order_by_hash(&mut converter.entries, |(_, value)| string_hash(&value.name), 16);
        infos.append(&prefix, converter);
    }
}

/// The definitions of any plugin's settings. A connector's own come first.
pub(crate) fn plugin_config(config: &WorkerConfig, name: &str) -> Result<Json, JavaError> {
    let (own, common) = match (config.plugins().connector(name), plugins::find_any(name)) {
        (Ok(plugin), _) => {
            (plugin.config_def(), [definitions::common(plugin, None), definitions::by_type(plugin.kind)].concat())
        }
        (_, Some(plugin)) => (plugin.config_def(), Vec::new()),
        _ => return Err(not_found(format!("Unknown plugin {name}."))),
    };
    let keys = own.keys().iter().chain(common.iter().filter(|key| own.key(&key.name).is_none()));
    Ok(Json::Array(keys.map(infos::definition_json).collect()))
}
