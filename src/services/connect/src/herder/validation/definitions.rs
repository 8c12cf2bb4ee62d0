//! The settings that all connectors have (Kafka's `ConnectorConfig`, `SourceConnectorConfig` and `SinkConnectorConfig`).

use crate::config::WorkerConfig;
use crate::connectors::ConnectorPlugin;
use crate::messages::msg;
use crate::worker::{MAX_TASKS, Properties};
use ottla_client::JavaError;
use ottla_connect_data::ConfigType::{self, Boolean, Class, Int, List, Long, Short};
use ottla_connect_data::Importance::{self, High, Low, Medium};
use ottla_connect_data::plugins::{self, PluginKind};
use ottla_connect_data::{ConfigKey, ConfigValue, Validator, Width, invalid_value};
use ottla_view::connect::ConnectorType;

const STRING: ConfigType = ConfigType::String;
const COMMON: &str = "Common";
const ERRORS: &str = "Error Handling";
const EXACTLY_ONCE: &str = "Exactly Once Support";
const MAX_NAME_BYTES: usize = 1000;

/// The converters' settings, their labels and their interfaces.
pub(super) const CONVERTERS: [(&str, &str, PluginKind); 3] = [
    ("key", "Key", PluginKind::Converter),
    ("value", "Value", PluginKind::Converter),
    ("header", "Header", PluginKind::HeaderConverter),
];

/// A setting's group, position, width and label. The label also serves as its documentation.
type Form<'a> = (&'a str, i32, Width, &'a str);

fn key(name: &str, ty: ConfigType, default: Option<&str>, importance: Importance, form: Form<'_>) -> ConfigKey {
    let (group, order, width, label) = form;
    ConfigKey::optional(name, ty, default, importance, &format!("{label}.")).in_group(group, order, width, label)
}

fn required(name: &str, (group, order, width, label): Form<'_>) -> ConfigKey {
    ConfigKey::required(name, STRING, High, &format!("{label}.")).in_group(group, order, width, label)
}

/// The settings of any connector. With a `context`, the converters have the worker's defaults.
pub(super) fn common(plugin: &ConnectorPlugin, context: Option<(&WorkerConfig, &Properties)>) -> Vec<ConfigKey> {
    let version = (COMMON, 3, Width::Medium, "Connector version");
    let mut keys = vec![
        required("name", (COMMON, 1, Width::Medium, "Connector name"))
            .validator(Validator::Custom(check_name))
            .validator(Validator::NonEmptyWithoutControlChars),
        required("connector.class", (COMMON, 2, Width::Long, "Connector class")),
        key("connector.plugin.version", STRING, Some(plugin.version()), Medium, version)
            .recommend(vec![plugin.version().to_owned()]),
        key("tasks.max", Int, Some("1"), High, (COMMON, 4, Width::Short, "Tasks max"))
            .validator(Validator::AtLeast(1))
            .validator(Validator::Custom(check_tasks)),
        key("tasks.max.enforce", Boolean, Some("true"), Low, (COMMON, 5, Width::Short, "Enforce tasks max")),
    ];
    for (order, (name, label, kind)) in (6..).step_by(2).zip(CONVERTERS) {
        let name = format!("{name}.converter");
        let default = context.and_then(|(worker, _)| worker.get(&name));
        let class = context.and_then(|(_, properties)| properties.get(&name)).map(|class| class.trim()).or(default);
        let version = class.and_then(|class| plugins::find(kind, class)).map(|plugin| plugin.version());
        let (class_label, version_label) = (format!("{label} converter class"), format!("{label} converter version"));
        let classes = plugins::list(kind).into_iter().map(|plugin| plugin.class).collect();
        let class_key = key(&name, Class, default, Low, (COMMON, order, Width::Short, &class_label));
        keys.push(class_key.validator(Validator::Plugin(kind)).recommend(classes));
        let form = (COMMON, order + 1, Width::Short, version_label.as_str());
        let version_key = key(&format!("{name}.plugin.version"), STRING, version, Low, form);
        keys.push(version_key.recommend(version.map(str::to_owned).into_iter().collect()));
    }
    let aliases = |name, label, order| key(name, List, Some(""), Low, (label, order, Width::Long, label));
    let error =
        |name, ty, default, order, width, label| key(name, ty, Some(default), Medium, (ERRORS, order, width, label));
    keys.extend([
        aliases("transforms", "Transforms", 12).validator(Validator::UniqueAliases),
        aliases("predicates", "Predicates", 13).validator(Validator::UniqueAliases),
        key("config.action.reload", STRING, Some("restart"), Low, (COMMON, 14, Width::Medium, "Reload Action"))
            .validator(Validator::OneOf(&["none", "restart"])),
        error("errors.retry.timeout", Long, "0", 1, Width::Medium, "Retry Timeout for Errors"),
        error("errors.retry.delay.max.ms", Long, "60000", 2, Width::Medium, "Maximum Delay Between Retries for Errors"),
        error("errors.tolerance", STRING, "none", 3, Width::Short, "Error Tolerance")
            .validator(Validator::OneOf(&["none", "all"])),
        error("errors.log.enable", Boolean, "false", 4, Width::Short, "Log Errors"),
        error("errors.log.include.messages", Boolean, "false", 5, Width::Short, "Log Error Details"),
    ]);
    keys
}

/// The settings of all sources, or of all sinks.
pub(super) fn by_type(kind: ConnectorType) -> Vec<ConfigKey> {
    let dead_letter = |suffix, ty, default, order, label| {
        let name = format!("errors.deadletterqueue.{suffix}");
        key(&name, ty, Some(default), Medium, (ERRORS, order, Width::Medium, label))
    };
    let exactly_once = |order, label| (EXACTLY_ONCE, order, Width::Short, label);
    match kind {
        ConnectorType::Sink => vec![
            key("topics", List, Some(""), High, (COMMON, 4, Width::Long, "Topics"))
                .validator(Validator::List { allow_empty: true, allow_null: false }),
            key("topics.regex", STRING, Some(""), High, (COMMON, 4, Width::Long, "Topics regex"))
                .validator(Validator::Regex),
            dead_letter("topic.name", STRING, "", 6, "Dead Letter Queue Topic Name"),
            dead_letter("topic.replication.factor", Short, "3", 7, "Dead Letter Queue Topic Replication Factor"),
            dead_letter("context.headers.enable", Boolean, "false", 8, "Enable Error Context Headers"),
        ],
        ConnectorType::Source => vec![
            key(
                "topic.creation.groups",
                List,
                Some(""),
                Low,
                ("Topic Creation", 1, Width::Long, "Topic Creation Groups"),
            )
            .validator(Validator::UniqueAliases),
            key("exactly.once.support", STRING, Some("requested"), Medium, exactly_once(2, "Exactly once support"))
                .validator(Validator::OneOfIgnoreCase(&["REQUESTED", "REQUIRED"])),
            key("transaction.boundary", STRING, Some("poll"), Medium, exactly_once(3, "Transaction Boundary"))
                .validator(Validator::OneOfIgnoreCase(&["POLL", "INTERVAL", "CONNECTOR"])),
            key("transaction.boundary.interval.ms", Long, None, Low, exactly_once(4, "Transaction boundary interval"))
                .validator(Validator::Custom(check_interval)),
            key("offsets.storage.topic", STRING, None, Low, ("offsets.topic", 1, Width::Long, "Offsets topic"))
                .validator(Validator::NonEmptyString),
        ],
    }
}

fn check_name(_: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    match value.is_some_and(|name| name.to_config_text().len() > MAX_NAME_BYTES) {
        true => Err(JavaError::config(msg!(rest_name_too_long, limit = MAX_NAME_BYTES))),
        false => Ok(()),
    }
}

fn check_tasks(name: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    let tasks = value.and_then(ConfigValue::number).filter(|tasks| *tasks > MAX_TASKS);
    tasks.map_or(Ok(()), |tasks| Err(invalid_value(name, tasks, msg!(rest_too_many_tasks, limit = MAX_TASKS))))
}

fn check_interval(name: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    let interval_ms = value.and_then(ConfigValue::number).filter(|ms| *ms < 0);
    interval_ms.map_or(Ok(()), |ms| Err(invalid_value(name, ms, "Value must be at least 0")))
}
