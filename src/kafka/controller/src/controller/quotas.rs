//! Client quotas (`ClientQuotaControlManager`). A quota must be positive and its key valid for the entity type.

use super::active::Controller;
use super::result::{ApiError, ControllerResult};
use crate::image::{QuotaEntity, quota_entity_hash};
use crate::record::{ClientQuota, MetadataRecord};
use ottla_collections::OrderedMap;
use ottla_wire::messages::alter_client_quotas_request::{EntryData, OpData};
use ottla_wire::messages::alter_client_quotas_response as response;
use ottla_wire::messages::{AlterClientQuotasRequest, AlterClientQuotasResponse};
use ottla_wire::{
    ErrorCode, StrBytes,
    java::{order_by_hash, string_hash},
    str_bytes,
};
use std::net::IpAddr;

/// The quota keys for users and client IDs, and whether each value must be an integer.
const CLIENT_KEYS: &[(&str, bool)] = &[
    ("producer_byte_rate", true),
    ("consumer_byte_rate", true),
    ("request_percentage", false),
    ("controller_mutation_rate", false),
];
/// The quota keys for IP addresses.
const IP_KEYS: &[(&str, bool)] = &[("connection_creation_rate", true)];

impl Controller {
    /// Handles AlterClientQuotas. Each entity succeeds or fails independently.
    pub fn alter_client_quotas(
        &self,
        request: &AlterClientQuotasRequest,
    ) -> ControllerResult<AlterClientQuotasResponse> {
        let mut records = Vec::new();
        let mut results: OrderedMap<QuotaEntity, Result<(), ApiError>> = OrderedMap::new();
        for entry in &request.entries {
            let entity = entity_of(entry);
            let is_duplicate = |op: &OpData| entry.ops.iter().filter(|other| other.key == op.key).count() > 1;
            let outcome = match results.contains_key(&entity) || entry.ops.iter().any(is_duplicate) {
                true => {
                    let text =
                        format!("Ignoring duplicate entity ClientQuotaEntity(entries={})", format_entity(&entity));
                    Err(ApiError::new(ErrorCode::InvalidRequest, text))
                }
                false => self.alter_quota(&entity, entry).map(|changes| records.extend(changes)),
            };
            results.insert(entity, outcome);
        }
        if request.validate_only {
            records.clear();
        }
        let mut results: Vec<_> = results.into_iter().collect();
        order_by_hash(&mut results, |(entity, _)| quota_entity_hash(entity), 16);
        let part = |(entity_type, name): (String, Option<String>)| {
            let part = response::EntityData::default().with_entity_type(str_bytes(&entity_type));
            part.with_entity_name(name.as_deref().map(str_bytes))
        };
        let entry = |(mut entity, outcome): (QuotaEntity, Result<(), ApiError>)| {
            order_by_hash(&mut entity, |(entity_type, _)| string_hash(entity_type), 4);
            let entry = response::EntryData::default().with_entity(entity.into_iter().map(part).collect());
            match outcome {
                Ok(()) => entry.with_error_message(None),
                Err(error) => entry.with_error_code(error.code.code()).with_error_message(error.text()),
            }
        };
        let entries = results.into_iter().map(entry).collect();
        ControllerResult::new(records, AlterClientQuotasResponse::default().with_entries(entries))
    }

    fn alter_quota(&self, entity: &QuotaEntity, entry: &EntryData) -> Result<Vec<MetadataRecord>, ApiError> {
        check_entity(entity)?;
        let is_ip = entity.iter().any(|(entity_type, _)| entity_type == "ip");
        let existing = self.image.quotas().get(entity);
        let mut records = Vec::new();
        for op in &entry.ops {
            check_op(op, if is_ip { IP_KEYS } else { CLIENT_KEYS })?;
            let bits = op.value.to_bits();
            let current = existing.and_then(|quotas| quotas.get(op.key.as_str())).copied();
            let is_changed = if op.remove { current.is_some() } else { current != Some(bits) };
            if is_changed {
                records.push(MetadataRecord::ClientQuota(ClientQuota {
                    entity: entity.clone(),
                    key: op.key.to_string(),
                    value_bits: if op.remove { 0 } else { bits },
                    remove: op.remove,
                }));
            }
        }
        Ok(records)
    }
}

/// The entity's components, sorted by type. If a type is repeated, the last one wins.
fn entity_of(entry: &EntryData) -> QuotaEntity {
    let name = |name: &StrBytes| name.to_string();
    let parts = entry.entity.iter().map(|part| (part.entity_type.to_string(), part.entity_name.as_ref().map(name)));
    parts.collect::<OrderedMap<_, _>>().into_iter().collect()
}

/// Formats an entity like Java's `Map.toString`.
fn format_entity(entity: &QuotaEntity) -> String {
    let parts = entity.iter().map(|(key, name)| format!("{key}={}", name.as_deref().unwrap_or("null")));
    format!("{{{}}}", parts.collect::<Vec<_>>().join(", "))
}

fn check_entity(entity: &QuotaEntity) -> Result<(), ApiError> {
    let invalid = |message: &str| Err(ApiError::new(ErrorCode::InvalidRequest, message));
    for (entity_type, name) in entity {
        if !matches!(entity_type.as_str(), "user" | "client-id" | "ip") {
            return invalid(&format!("Unhandled client quota entity type: {entity_type}"));
        }
        if name.as_ref().is_some_and(String::is_empty) {
            return invalid(&format!("Empty {entity_type} not supported"));
        }
    }
    match entity.as_slice() {
        [] => invalid("Invalid empty client quota entity"),
        [(entity_type, Some(host))] if entity_type == "ip" && !is_host(host) => {
            invalid(&format!("{host} is not a valid IP or resolvable host."))
        }
        [_] => Ok(()),
        // The typo is in Kafka's message.
        components if components.iter().any(|(entity_type, _)| entity_type == "ip") => {
            invalid("Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId")
        }
        _ => Ok(()),
    }
}

/// Whether `text` is an IP address or `localhost`.
fn is_host(text: &str) -> bool {
    text == "localhost" || text.parse::<IpAddr>().is_ok()
}

fn check_op(op: &OpData, keys: &[(&str, bool)]) -> Result<(), ApiError> {
    let invalid = |message: String| Err(ApiError::new(ErrorCode::InvalidRequest, message));
    let key = op.key.as_str();
    if op.remove {
        return Ok(());
    }
    let Some((_, is_integer)) = keys.iter().find(|(name, _)| *name == key) else {
        return invalid(format!("Invalid configuration key {key}"));
    };
    if op.value.is_nan() || op.value <= 0.0 {
        return invalid(format!("Quota {key} must be greater than 0"));
    }
    if *is_integer && op.value.fract() != 0.0 {
        return invalid(format!("{key} cannot be a fractional value."));
    }
    Ok(())
}
