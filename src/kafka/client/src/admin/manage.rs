//! Admin calls for quotas, SCRAM credentials, features, API versions and node removal.

use super::body::VersionedRequest;
use super::call::{CallError, CallResult, Operation};
use super::request::{AdminRequest, ConfigResource, ConfigResourceType, NewCredential, QuotaMatch};
use super::response::{AdminResponse, QuotaEntry};
use crate::JavaError;
use bytes::Bytes;
use ottla_wire::{
    BrokerId, ErrorCode, RequestKind, ResponseKind,
    messages::{
        AlterClientQuotasRequest, AlterUserScramCredentialsRequest, ApiVersionsRequest, DescribeClientQuotasRequest,
        DescribeUserScramCredentialsRequest, ListConfigResourcesRequest, RemoveRaftVoterRequest,
        UnregisterBrokerRequest, UpdateFeaturesRequest, UpdateFeaturesResponse, alter_client_quotas_request as alter,
        alter_user_scram_credentials_request::{ScramCredentialDeletion, ScramCredentialUpsertion},
        describe_client_quotas_request::ComponentData,
        describe_client_quotas_response::EntryData,
        describe_user_scram_credentials_request::UserName,
        describe_user_scram_credentials_response::CredentialInfo,
        update_features_request::FeatureUpdateKey,
    },
    scram::ScramMechanism,
    str_bytes,
};

/// Builds the request for a management operation. Returns `None` for other operations.
pub(super) fn build_request(request: &AdminRequest, timeout_ms: i32) -> Option<VersionedRequest> {
    Some(match request {
        AdminRequest::DescribeClientQuotas { components, strict } => {
            let component = |(entity_type, quota_match): &(String, QuotaMatch)| {
                let (match_type, name) = match quota_match {
                    QuotaMatch::Exact(name) => (0, Some(str_bytes(name))),
                    QuotaMatch::Default => (1, None),
                    QuotaMatch::Any => (2, None),
                };
                let component = ComponentData::default().with_entity_type(str_bytes(entity_type));
                component.with_match_type(match_type).with_match(name)
            };
            let body = DescribeClientQuotasRequest::default()
                .with_components(components.iter().map(component).collect())
                .with_strict(*strict);
            (RequestKind::DescribeClientQuotas(body), (0, 1))
        }
        AdminRequest::AlterClientQuotas { entity, ops } => {
            (RequestKind::AlterClientQuotas(alter_quotas(entity, ops)), (0, 1))
        }
        AdminRequest::DescribeUserScramCredentials { users } => {
            let user = |user: &String| UserName::default().with_name(str_bytes(user));
            let body = DescribeUserScramCredentialsRequest::default();
            let body = body.with_users(Some(users.iter().map(user).collect()));
            (RequestKind::DescribeUserScramCredentials(body), (0, 0))
        }
        AdminRequest::AlterUserScramCredentials { user, deletions, upsertions } => {
            let body = alter_credentials(user, deletions, upsertions);
            (RequestKind::AlterUserScramCredentials(body), (0, 0))
        }
        AdminRequest::ListConfigResources { types } => {
            let types = types.iter().map(|kind| kind.code()).collect();
            let body = ListConfigResourcesRequest::default().with_resource_types(types);
            (RequestKind::ListConfigResources(body), (1, 1))
        }
        AdminRequest::RemoveRaftVoter { controller, directory } => {
            let body = RemoveRaftVoterRequest::default().with_voter_id(*controller);
            (RequestKind::RemoveRaftVoter(body.with_voter_directory_id(*directory)), (0, 0))
        }
        AdminRequest::UnregisterBroker { broker } => {
            let body = UnregisterBrokerRequest::default().with_broker_id(BrokerId(*broker));
            (RequestKind::UnregisterBroker(body), (0, 0))
        }
        AdminRequest::UpdateFeatures { updates, validate_only } => {
            let update = |(name, level, upgrade_type): &(String, i16, i8)| {
                let update = FeatureUpdateKey::default().with_feature(str_bytes(name));
                update.with_max_version_level(*level).with_upgrade_type(*upgrade_type)
            };
            let body = UpdateFeaturesRequest::default()
                .with_timeout_ms(timeout_ms)
                .with_feature_updates(updates.iter().map(update).collect())
                .with_validate_only(*validate_only);
            (RequestKind::UpdateFeatures(body), (1, 2))
        }
        AdminRequest::ApiVersions { .. } => {
            let body = ApiVersionsRequest::default()
                .with_client_software_name(str_bytes("apache-kafka-java"))
                .with_client_software_version(str_bytes("4.3.1"));
            (RequestKind::ApiVersions(body), (3, 4))
        }
        AdminRequest::DescribeAcls
        | AdminRequest::DescribeMatchingAcls { .. }
        | AdminRequest::CreateAcls { .. }
        | AdminRequest::DeleteAcls { .. }
        | AdminRequest::DeleteMatchingAcls { .. } => return super::acls::build_request(request),
        _ => return None,
    })
}

fn alter_quotas(entity: &[(String, Option<String>)], ops: &[(String, Option<u64>)]) -> AlterClientQuotasRequest {
    let entity_data = |(entity_type, name): &(String, Option<String>)| {
        let entity_data = alter::EntityData::default().with_entity_type(str_bytes(entity_type));
        entity_data.with_entity_name(name.as_deref().map(str_bytes))
    };
    let op = |(key, bits): &(String, Option<u64>)| {
        let op = alter::OpData::default().with_key(str_bytes(key)).with_remove(bits.is_none());
        op.with_value(bits.map_or(0.0, f64::from_bits))
    };
    let entry = alter::EntryData::default()
        .with_entity(entity.iter().map(entity_data).collect())
        .with_ops(ops.iter().map(op).collect());
    AlterClientQuotasRequest::default().with_entries(vec![entry])
}

fn alter_credentials(
    user: &str,
    deletions: &[ScramMechanism],
    upsertions: &[NewCredential],
) -> AlterUserScramCredentialsRequest {
    let name = str_bytes(user);
    let deletion = |mechanism: &ScramMechanism| {
        ScramCredentialDeletion::default().with_name(name.clone()).with_mechanism(mechanism.code())
    };
    let upsertion = |credential: &NewCredential| {
        ScramCredentialUpsertion::default()
            .with_name(name.clone())
            .with_mechanism(credential.mechanism.code())
            .with_iterations(credential.iterations)
            .with_salt(Bytes::copy_from_slice(&credential.salt))
            .with_salted_password(Bytes::copy_from_slice(&credential.salted_password))
    };
    AlterUserScramCredentialsRequest::default()
        .with_deletions(deletions.iter().map(deletion).collect())
        .with_upsertions(upsertions.iter().map(upsertion).collect())
}

pub(super) fn check_error(code: i16, message: Option<&str>) -> CallResult {
    match ErrorCode::from_code(code) {
        ErrorCode::None => Ok(()),
        error => Err(CallError::from_code(error, message)),
    }
}

/// Handles the response to a management operation. Returns `None` for other operations.
pub(super) fn handle_response(operation: &mut Operation, response: &ResponseKind) -> Option<CallResult> {
    use AdminResponse as A;
    use ResponseKind as R;
    Some(match (&mut operation.pending_response, response) {
        (A::ClientQuotas(entries), R::DescribeClientQuotas(response)) => {
            *entries = response.entries.iter().flatten().map(to_quota_entry).collect();
            check_error(response.error_code, response.error_message.as_deref())
        }
        (A::Done, R::AlterClientQuotas(response)) => {
            first_error(response.entries.iter().map(|entry| (entry.error_code, entry.error_message.as_deref())))
        }
        (A::Credentials(users), R::DescribeUserScramCredentials(response)) => {
            let successful = response.results.iter().filter(|result| result.error_code == 0);
            let info = |info: &CredentialInfo| Some((ScramMechanism::from_code(info.mechanism)?, info.iterations));
            users
                .extend(successful.map(|result| {
                    (result.user.to_string(), result.credential_infos.iter().filter_map(info).collect())
                }));
            check_error(response.error_code, response.error_message.as_deref())
        }
        (A::Done, R::AlterUserScramCredentials(response)) => {
            first_error(response.results.iter().map(|result| (result.error_code, result.error_message.as_deref())))
        }
        (A::Done, R::RemoveRaftVoter(response)) => check_error(response.error_code, response.error_message.as_deref()),
        (A::Done, R::UnregisterBroker(response)) => check_error(response.error_code, response.error_message.as_deref()),
        (pending, R::DescribeAcls(_) | R::CreateAcls(_) | R::DeleteAcls(_)) => {
            super::acls::handle_response(pending, response)
        }
        (A::ConfigResources(resources), R::ListConfigResources(response)) => {
            use ConfigResourceType::{Broker, BrokerLogger, ClientMetrics, Group, Topic};
            for resource in &response.config_resources {
                let resource_types = [Topic, Broker, BrokerLogger, ClientMetrics, Group];
                if let Some(kind) = resource_types.into_iter().find(|kind| kind.code() == resource.resource_type) {
                    let name = resource.resource_name.to_string();
                    resources.push(ConfigResource { resource_type: kind, name });
                }
            }
            check_error(response.error_code, None)
        }
        (A::FeaturesUpdated(result_map), R::UpdateFeatures(response)) => {
            if let AdminRequest::UpdateFeatures { updates, .. } = &operation.request {
                let names = updates.iter().map(|(name, ..)| name.clone());
                result_map.extend(names.map(|name| (name.clone(), feature_result(response, &name))));
            }
            Ok(())
        }
        (A::ApiVersions(ranges), R::ApiVersions(response)) => {
            *ranges = response.api_keys.iter().map(|key| (key.api_key, key.min_version, key.max_version)).collect();
            check_error(response.error_code, None)
        }
        _ => return None,
    })
}

pub(super) fn first_error<'a>(mut errors: impl Iterator<Item = (i16, Option<&'a str>)>) -> CallResult {
    errors.try_for_each(|(code, message)| check_error(code, message))
}

fn feature_result(response: &UpdateFeaturesResponse, name: &str) -> Result<(), JavaError> {
    let top_level_error = JavaError::from_code(response.error_code, response.error_message.as_deref());
    let feature_entry = response.results.iter().find(|result| &*result.feature == name);
    let feature_error =
        || feature_entry.and_then(|result| JavaError::from_code(result.error_code, result.error_message.as_deref()));
    top_level_error.or_else(feature_error).map_or(Ok(()), Err)
}

fn to_quota_entry(entry: &EntryData) -> QuotaEntry {
    let entity_data = |entity_data: &ottla_wire::messages::describe_client_quotas_response::EntityData| {
        (entity_data.entity_type.to_string(), entity_data.entity_name.as_ref().map(ToString::to_string))
    };
    QuotaEntry {
        entity: entry.entity.iter().map(entity_data).collect(),
        values: entry.values.iter().map(|value| (value.key.to_string(), value.value.to_bits())).collect(),
    }
}
