//! `cp-schema-registry`.

use super::{Script, confluent};
use crate::{ComposeError, RefusalCause, messages::msg};

const BOOTSTRAP: &str = "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS";
const CONNECTION_URL: &str = "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL";

pub(super) fn configure(script: &mut Script<'_>) -> Result<(), ComposeError> {
    "/etc/schema-registry/schema-registry.properties".clone_into(&mut script.server.config_path);
    script.output.push_str("===> Configuring ...\n");
    script.set_all();
    script.set_default("listeners", "http://0.0.0.0:8081");
    if let Some(key) = secured_by(script) {
        return Err(ComposeError::out_of_scope(script.line_of(key), msg!(scope_security, service = script.service())));
    }
    let url = script.get(CONNECTION_URL);
    if !script.image.is_before(8, 0) {
        confluent::ensure(script, BOOTSTRAP, None);
    } else if script.get(BOOTSTRAP).or(url).is_none() {
        script.refuse_missing(&confluent::ensure_either_output(CONNECTION_URL, BOOTSTRAP), BOOTSTRAP, None);
    }
    confluent::ensure(script, "SCHEMA_REGISTRY_HOST_NAME", Some(script.definition.service.name.clone()));
    if let Some(variable) = script.get("SCHEMA_REGISTRY_PORT") {
        let explanation = msg!(refusal_deprecated, name = variable.name, replacement = "SCHEMA_REGISTRY_LISTENERS");
        script.refuse_forbidden(
            "PORT is deprecated. Please use SCHEMA_REGISTRY_LISTENERS instead.",
            variable,
            explanation,
        );
    }
    if let Some(url) = url.filter(|_| script.get(BOOTSTRAP).is_none() && !script.image.is_before(7, 0)) {
        let output = "===> Launching schema-registry ... \nio.confluent.common.config.ConfigException: No supported Kafka \
            endpoints are configured. kafkastore.bootstrap.servers must have at least one endpoint matching \
            kafkastore.security.protocol.";
        let cause = RefusalCause::MissingVariable { name: BOOTSTRAP.to_owned(), value: None };
        script.refuse(output, url.line, msg!(refusal_registry_zookeeper), cause);
    }
    Ok(())
}

/// The property that turns on TLS or authentication, if there is one.
fn secured_by(script: &Script<'_>) -> Option<&'static str> {
    let differs = |key, plain: &str| script.server.property(key).is_some_and(|it| it.value.trim() != plain);
    let checks = [
        ("listeners", script.server.list("listeners").any(|listener| listener.starts_with("https:"))),
        ("kafkastore.security.protocol", differs("kafkastore.security.protocol", "PLAINTEXT")),
        ("authentication.method", differs("authentication.method", "NONE")),
    ];
    checks.into_iter().find(|(_, is_secured)| *is_secured).map(|(key, _)| key)
}
