//! Updates to the cluster's feature levels (`FeatureControlManager.updateFeatures`, KIP-584).
//!
//! Every registered node must support a new level. The updates in a request are applied atomically.

use super::active::Controller;
use super::result::{ApiError, ControllerResult};
use crate::record::{Config, FeatureLevel, FeatureRange, MetadataRecord};
use ottla_wire::messages::update_features_request::FeatureUpdateKey;
use ottla_wire::messages::update_features_response::UpdatableFeatureResult;
use ottla_wire::messages::{UpdateFeaturesRequest, UpdateFeaturesResponse};
use ottla_wire::{ErrorCode, str_bytes};
use std::collections::BTreeMap;

/// The features of Kafka 4.3 as (name, minimum level, maximum level, level in a new cluster), in the order in which a
/// controller registers them.
pub(crate) const FEATURES: &[(&str, i16, i16, i16)] = &[
    ("group.version", 0, 1, 1),
    ("kraft.version", 0, 1, 0),
    (METADATA_VERSION, 7, 30, 30),
    ("share.version", 0, 1, 1),
    ("streams.version", 0, 1, 1),
    ("transaction.version", 0, 2, 2),
    (ELR_VERSION, 0, 1, 1),
];

const METADATA_VERSION: &str = "metadata.version";
const ELR_VERSION: &str = "eligible.leader.replicas.version";
/// `MetadataVersion.IBP_4_0_IV1`, the first version that supports eligible leader replicas.
const ELR_MIN_METADATA_VERSION: i16 = 23;
/// The `metadata.version` levels that changed the record format (`MetadataVersion.didMetadataChange`). Downgrading past one
/// might lose metadata.
const METADATA_CHANGE_LEVELS: &[i16] = &[7, 8, 11, 13, 14, 15, 17, 23, 30];

/// The direction of a feature update (`FeatureUpdate.UpgradeType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpgradeType {
    Upgrade,
    SafeDowngrade,
    UnsafeDowngrade,
    Unknown,
}

fn upgrade_type(update: &FeatureUpdateKey, version: i16) -> UpgradeType {
    match (version, update.allow_downgrade, update.upgrade_type) {
        (0, true, _) | (1.., _, 2) => UpgradeType::SafeDowngrade,
        (0, false, _) | (1.., _, 1) => UpgradeType::Upgrade,
        (1.., _, 3) => UpgradeType::UnsafeDowngrade,
        _ => UpgradeType::Unknown,
    }
}

impl Controller {
    /// Handles UpdateFeatures. `version` is the request's API version.
    pub fn update_features(
        &self,
        request: &UpdateFeaturesRequest,
        version: i16,
    ) -> ControllerResult<UpdateFeaturesResponse> {
        let mut proposed = self.image.features().clone();
        proposed.extend(request.feature_updates.iter().map(|u| (u.feature.to_string(), u.max_version_level)));
        let mut records = Vec::new();
        for update in &request.feature_updates {
            match self.update_feature(update, upgrade_type(update, version), &proposed) {
                Ok(changes) => records.extend(changes),
                Err(message) => {
                    let text = format!(
                        "The update failed for all features since the following feature had an error: {message}"
                    );
                    let response = UpdateFeaturesResponse::default()
                        .with_error_code(ErrorCode::InvalidUpdateVersion.code())
                        .with_error_message(Some(str_bytes(&text)));
                    return ControllerResult::unchanged(response);
                }
            }
        }
        if request.validate_only {
            records.clear();
        }
        let result = |update: &FeatureUpdateKey| {
            let result = UpdatableFeatureResult::default().with_feature(update.feature.clone());
            result.with_error_message(Some(str_bytes("NONE")))
        };
        let results = if version <= 1 { request.feature_updates.iter().map(result).collect() } else { Vec::new() };
        let response = UpdateFeaturesResponse::default().with_error_message(None).with_results(results);
        ControllerResult::new(records, response)
    }

    fn update_feature(
        &self,
        update: &FeatureUpdateKey,
        upgrade: UpgradeType,
        proposed: &BTreeMap<String, i16>,
    ) -> Result<Vec<MetadataRecord>, String> {
        let (name, level) = (update.feature.as_str(), update.max_version_level);
        let invalid = |reason: &str| Err(format!("Invalid update version {level} for feature {name}. {reason}"));
        if upgrade == UpgradeType::Unknown {
            return invalid("The controller does not support the given upgrade type.");
        }
        if level < 0 {
            return invalid("A feature version cannot be less than 0.");
        }
        if level == 0 && FEATURES.iter().all(|feature| feature.0 != name) {
            return invalid(&format!("Feature {name} not found."));
        }
        if let Some(reason) = self.reason_not_supported(name, level) {
            return invalid(&reason);
        }
        let current = self.image.features().get(name).copied().unwrap_or(0);
        if level < current && upgrade == UpgradeType::Upgrade {
            return invalid(
                "Can't downgrade the version of this feature without setting the upgrade type to either safe or \
                 unsafe downgrade.",
            );
        }
        if level > current && upgrade != UpgradeType::Upgrade {
            return invalid("Can't downgrade to a newer version.");
        }
        if name == METADATA_VERSION {
            check_metadata_version(level, current, upgrade)?;
        } else if name == ELR_VERSION
            && level >= 1
            && proposed.get(METADATA_VERSION).is_none_or(|l| *l < ELR_MIN_METADATA_VERSION)
        {
            return invalid(&format!(
                "{name} could not be set to {level} because it depends on {METADATA_VERSION} level {ELR_MIN_METADATA_VERSION}"
            ));
        }
        let mut records = Vec::new();
        if name == ELR_VERSION && level >= 1 && current == 0 {
            records.extend(self.elr_safety_records());
        }
        let record = FeatureLevel { name: name.to_owned(), feature_level: level };
        records.push(MetadataRecord::FeatureLevel(record));
        Ok(records)
    }

    /// The reason why a node does not support a level, if any (`reasonNotSupported`). Checks this controller, then the brokers,
    /// then the other controllers.
    fn reason_not_supported(&self, name: &str, level: i16) -> Option<String> {
        let check = |node: String, range: Option<(i16, i16)>| match range.unwrap_or((0, 0)) {
            (min, max) if (min..=max).contains(&level) => None,
            (_, 0) => Some(format!("{node} does not support this feature.")),
            (min, max) => Some(format!("{node} only supports versions {min}-{max}")),
        };
        let local_range = FEATURES.iter().find(|feature| feature.0 == name).map(|(_, min, max, _)| (*min, *max));
        let supported_range = |features: &[FeatureRange]| {
            let range = features.iter().find(|range| range.name == name);
            range.map(|range| (range.min_supported_version, range.max_supported_version))
        };
        let local_id = self.settings.node_id;
        let local = check(format!("Local controller {local_id}"), local_range);
        let brokers = || {
            self.image.brokers().values().find_map(|b| check(format!("Broker {}", b.id), supported_range(&b.features)))
        };
        let registered = self.image.controllers();
        let others = || {
            let mut others = registered.values().filter(|controller| controller.id != local_id);
            others.find_map(|controller| {
                check(format!("Controller {}", controller.id), supported_range(&controller.features))
            })
        };
        let missing = || {
            let id = self.settings.voter_ids.iter().find(|id| **id != local_id && !registered.contains_key(id))?;
            Some(format!("controller {id} has not registered, and may not support this feature"))
        };
        local.or_else(brokers).or_else(others).or_else(missing)
    }

    /// The records that set `min.insync.replicas` cluster-wide if it is unset and remove per-broker overrides, as ELR requires
    /// (`ConfigurationControlManager.maybeGenerateElrSafetyRecords`).
    fn elr_safety_records(&self) -> Vec<MetadataRecord> {
        let key = "min.insync.replicas";
        let record = |resource_name: String, value: Option<String>| {
            MetadataRecord::Config(Config { resource_type: 4, resource_name, name: key.to_owned(), value })
        };
        let cluster = crate::image::ConfigResource::DefaultBroker;
        let mut records = Vec::new();
        if self.image.config(&cluster, key).is_none() {
            let static_value = self.settings.properties.get(key).cloned().unwrap_or_else(|| "1".to_owned());
            records.push(record(String::new(), Some(static_value)));
        }
        let brokers = self.image.configured_resources().filter(|resource| {
            matches!(resource, crate::image::ConfigResource::Broker(_)) && self.image.config(resource, key).is_some()
        });
        records.extend(brokers.map(|resource| record(resource.name(), None)));
        records
    }
}

/// Rejects a `metadata.version` downgrade that might lose metadata (`updateMetadataVersion`).
fn check_metadata_version(level: i16, current: i16, upgrade: UpgradeType) -> Result<(), String> {
    let may_lose_metadata = METADATA_CHANGE_LEVELS.iter().any(|newer| level < *newer && *newer <= current);
    if !may_lose_metadata {
        return Ok(());
    }
    let reason = match upgrade {
        UpgradeType::UnsafeDowngrade => "Unsafe metadata downgrade is not supported in this version.",
        _ => "Refusing to perform the requested downgrade because it might delete metadata information.",
    };
    Err(format!("Unsupported metadata.version downgrade from {current} to {level}. {reason}"))
}

/// Builds an UpdateFeatures error response.
pub(crate) fn update_features_error_response(error: &ApiError) -> UpdateFeaturesResponse {
    UpdateFeaturesResponse::default().with_error_code(error.code.code()).with_error_message(error.text())
}
