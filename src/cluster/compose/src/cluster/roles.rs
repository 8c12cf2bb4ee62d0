//! Decides what one service runs.

use super::broker_detection;
use crate::{
    ComposeError, Role, SkipReason,
    file::Definition,
    image::{self, Context, ImageName, Program},
    limits::{MAX_VALUE_BYTES, exceeded},
    messages::msg,
    notices::{Notices, shown},
    yaml::Entry,
};

/// Returns a service's role. A skipped service may come with the error to report if the brokers turn out to need it.
///
/// # Errors
/// The service is a broker that cannot run, or a server with an error in its variables.
pub(super) fn decide(
    definition: &Definition<'_>,
    all: &[Definition<'_>],
    context: &Context,
    notices: &mut Notices,
) -> Result<(Role, Option<ComposeError>), ComposeError> {
    if !definition.is_active {
        return Ok((Role::Skipped(SkipReason::InactiveProfile), None));
    }
    if matches!(definition.replicas, Some((0, _))) {
        return Ok((Role::Skipped(SkipReason::ScaledToZero), None));
    }
    let obstacle = obstacle(definition);
    let has_build = definition.node.get("build").is_some();
    let Some(image) = ImageName::recognize(&definition.service.image) else {
        if broker_detection::is_foreign_broker(definition, all) {
            return Err(broker_detection::explain_unsupported(definition));
        }
        let reason = match has_build {
            true => SkipReason::OwnCode,
            false if broker_detection::is_connect(definition) => SkipReason::Connect,
            false => SkipReason::OtherImage,
        };
        let is_cause = has_build || definition.service.image.is_empty();
        return Ok((Role::Skipped(reason), obstacle.or_else(|| definition.error.clone()).filter(|_| is_cause)));
    };
    let is_kafka = image.program == Program::Kafka;
    if own_command(definition).is_some() && !(is_kafka && broker_detection::starts_broker(definition)) {
        return Ok((Role::Skipped(if has_build { SkipReason::OwnCode } else { SkipReason::OwnCommand }), obstacle));
    }
    match obstacle.map_or_else(|| configure(definition, image, context, notices), Err) {
        Ok(role) => Ok((role, None)),
        Err(error @ ComposeError::OutOfScope { .. }) if !is_kafka => {
            Ok((Role::Skipped(if has_build { SkipReason::OwnCode } else { SkipReason::Unsupported }), Some(error)))
        }
        Err(error) => Err(error),
    }
}

fn configure(
    definition: &Definition<'_>,
    image: ImageName<'_>,
    context: &Context,
    notices: &mut Notices,
) -> Result<Role, ComposeError> {
    if let Some(error) = &definition.error {
        return Err(error.clone());
    }
    if let Some(variable) = definition.service.environment.iter().find(|it| it.value.len() > MAX_VALUE_BYTES) {
        return Err(exceeded(msg!(limit_value, name = shown(&variable.name), kibibytes = MAX_VALUE_BYTES >> 10)));
    }
    let (server, own_notices) = image::configure(definition, image, context)?;
    own_notices.into_iter().for_each(|notice| notices.push(notice));
    if let Some(hook) = definition.node.entry("post_start") {
        notices.add(hook.line, msg!(notice_hook));
    }
    Ok(match image.program {
        Program::Kafka => Role::Kafka(server),
        Program::ZooKeeper => Role::ZooKeeper(server),
        Program::SchemaRegistry => Role::SchemaRegistry(server),
    })
}

/// The service's `entrypoint` or `command`.
pub(crate) fn own_command<'a>(definition: &Definition<'a>) -> Option<&'a Entry> {
    let is_given = |entry: &&Entry| entry.node.one_or_many().iter().any(|word| word.text() != Some(""));
    ["entrypoint", "command"].into_iter().find_map(|key| definition.node.entry(key).filter(is_given))
}

/// The first attribute that makes a server differ from its image in a way that cannot be modelled.
pub(super) fn obstacle(definition: &Definition<'_>) -> Option<ComposeError> {
    let service = shown(&definition.service.name);
    let line_of = |key| definition.node.entry(key).map(|entry| entry.line);
    let (line, message) = if let Some(line) = line_of("build") {
        (line, msg!(scope_build, service))
    } else if let Some(line) = line_of("extends") {
        (line, msg!(scope_extends, service))
    } else if let Some(entry) = own_command(definition) {
        (entry.line, msg!(scope_command, service, key = entry.key))
    } else if let Some(line) = line_of("network_mode") {
        (line, msg!(scope_network_mode, service))
    } else {
        (definition.replicas.filter(|(count, _)| *count > 1)?.1, msg!(scope_replicas, service))
    };
    Some(ComposeError::out_of_scope(line, message))
}
