//! The settings of a worker that Ottla reads. The clients validate their own.

use super::Mode;
use ottla_client::JavaError;
use ottla_connect_data::{
    ConfigDef, ConfigKey,
    ConfigType::{self, Boolean, Class, Int, List, Long, Short},
    ConfigValue, HeaderConverter, Importance, Validator, invalid_value,
};

const STRING: ConfigType = ConfigType::String;

/// Validates a number of partitions or a replication factor.
pub(crate) const COUNT: Validator = Validator::Custom(check_count);

fn required(name: &str, ty: ConfigType) -> ConfigKey {
    ConfigKey::required(name, ty, Importance::High, "")
}

fn optional(name: &str, ty: ConfigType, default: &str) -> ConfigKey {
    ConfigKey::optional(name, ty, Some(default), Importance::Low, "")
}

fn nullable(name: &str, ty: ConfigType) -> ConfigKey {
    ConfigKey::optional(name, ty, None, Importance::Low, "")
}

/// The settings in Kafka's order, which decides the error when several are wrong.
pub(super) fn config_def(mode: Mode) -> ConfigDef {
    let list = |allow_null| Validator::List { allow_empty: false, allow_null };
    let discovery = Validator::OneOfIgnoreCase(&["ONLY_SCAN", "SERVICE_LOAD", "HYBRID_WARN", "HYBRID_FAIL"]);
    let mut keys = vec![
        required("bootstrap.servers", List).validator(list(false)),
        required("key.converter", Class),
        required("value.converter", Class),
        optional("task.shutdown.graceful.timeout.ms", Long, "5000"),
        optional("offset.flush.interval.ms", Long, "60000"),
        optional("offset.flush.timeout.ms", Long, "5000"),
        nullable("plugin.path", List).validator(list(true)),
        optional("plugin.discovery", STRING, "hybrid_warn").validator(discovery),
        optional("header.converter", Class, HeaderConverter::DEFAULT_CLASS),
        optional("connector.client.config.override.policy", STRING, "All"),
        optional("topic.creation.enable", Boolean, "true"),
        optional("topic.tracking.enable", Boolean, "true"),
        optional("topic.tracking.allow.reset", Boolean, "true"),
        optional("listeners", List, "http://:8083"),
        nullable("rest.advertised.host.name", STRING),
        nullable("rest.advertised.port", Int),
    ];
    match mode {
        Mode::Standalone => keys.push(required("offset.storage.file.filename", STRING)),
        Mode::Distributed => keys.extend(distributed_keys()),
    }
    ConfigDef::new(keys)
}

fn distributed_keys() -> Vec<ConfigKey> {
    let partitions = |name, default| optional(name, Int, default).validator(COUNT);
    let factor = |name| optional(name, Short, "3").validator(COUNT);
    let duration = |name, default| optional(name, Int, default).validator(Validator::Between(0, i32::MAX.into()));
    let exactly_once = Validator::OneOfIgnoreCase(&["DISABLED", "ENABLED", "PREPARING"]);
    vec![
        required("group.id", STRING),
        optional("session.timeout.ms", Int, "10000"),
        optional("rebalance.timeout.ms", Int, "60000"),
        optional("heartbeat.interval.ms", Int, "3000"),
        optional("exactly.once.source.support", STRING, "disabled").validator(exactly_once),
        optional("client.id", STRING, ""),
        optional("retry.backoff.ms", Long, "100").validator(Validator::AtLeast(0)),
        optional("request.timeout.ms", Int, "40000").validator(Validator::AtLeast(0)),
        optional("worker.sync.timeout.ms", Int, "3000"),
        optional("worker.unsync.backoff.ms", Int, "300000"),
        required("offset.storage.topic", STRING),
        partitions("offset.storage.partitions", "25"),
        factor("offset.storage.replication.factor"),
        required("config.storage.topic", STRING),
        factor("config.storage.replication.factor"),
        required("status.storage.topic", STRING),
        partitions("status.storage.partitions", "5"),
        factor("status.storage.replication.factor"),
        optional("connect.protocol", STRING, "sessioned").validator(Validator::Custom(check_protocol)),
        duration("scheduled.rebalance.max.delay.ms", "300000"),
        duration("inter.worker.key.ttl.ms", "3600000"),
    ]
}

fn check_count(name: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    let Some(count) = value.and_then(ConfigValue::number).filter(|count| *count != -1 && *count < 1) else {
        return Ok(());
    };
    let rule = match name.ends_with("partitions") {
        true => "Number of partitions must be positive",
        false => "Replication factor must be positive and not larger than the number of brokers in the Kafka cluster",
    };
    Err(invalid_value(name, count, format!("{rule}, or -1 to use the broker's default")))
}

fn check_protocol(name: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    let protocol = value.map(ConfigValue::to_config_text).unwrap_or_default();
    let is_known = ["eager", "compatible", "sessioned"].iter().any(|known| known.eq_ignore_ascii_case(&protocol));
    if is_known { Ok(()) } else { Err(invalid_value(name, protocol, "Invalid Connect protocol compatibility")) }
}
