//! Handles DescribeClientQuotas, DescribeUserScramCredentials and ListConfigResources from the broker's metadata image. In
//! ZooKeeper mode, quotas and credentials are read from ZooKeeper.

use crate::{connections::RequestId, node::Broker};
use ottla_collections::{OrderedMap, OrderedSet, StableSort};
use ottla_controller::image::{ConfigResource, MetadataImage, quota_entity_hash};
use ottla_wire::{
    ErrorCode, ResponseKind, StrBytes,
    java::{self, order_by_hash, string_hash},
    messages::{
        DescribeClientQuotasRequest, DescribeClientQuotasResponse, DescribeUserScramCredentialsRequest,
        DescribeUserScramCredentialsResponse, ListConfigResourcesRequest, ListConfigResourcesResponse,
        describe_client_quotas_request::ComponentData,
        describe_client_quotas_response::{EntityData, EntryData, ValueData},
        describe_user_scram_credentials_response::{CredentialInfo, DescribeUserScramCredentialsResult},
        list_config_resources_response::ConfigResource as Listed,
    },
    str_bytes,
};
use ottla_world::Context;

type Entity = [(String, Option<String>)];

const CLIENT_METRICS: i8 = 16;

impl Broker {
    /// Handles DescribeClientQuotas (`ClientQuotaCache.describeClientQuotas`).
    pub(crate) fn describe_client_quotas(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        image: &MetadataImage,
        request: &DescribeClientQuotasRequest,
    ) {
        if let Err((error, text)) = check_quota_filter(&request.components) {
            let response = DescribeClientQuotasResponse::default().with_error_code(error.code()).with_entries(None);
            return self.respond(cx, id, response.with_error_message(Some(str_bytes(&text))).into());
        }
        let matches_filter = |entity: &Entity| {
            request.components.iter().all(|component| matches(component, entity))
                && (!request.strict || entity.len() == request.components.len())
        };
        let part = |(entity_type, name): &(String, Option<String>)| {
            let part = EntityData::default().with_entity_type(str_bytes(entity_type));
            part.with_entity_name(name.as_deref().map(str_bytes))
        };
        let value = |(key, bits): (&String, &u64)| {
            ValueData::default().with_key(str_bytes(key)).with_value(f64::from_bits(*bits))
        };
        let mut found: Vec<_> = image.quotas().iter().collect();
        order_by_hash(&mut found, |(entity, _)| quota_entity_hash(entity), 16);
        let entries = found.into_iter().filter(|(entity, _)| matches_filter(entity)).map(|(entity, quotas)| {
            let entry = EntryData::default().with_entity(entity.iter().map(part).collect());
            entry.with_values(quotas.iter().map(value).collect())
        });
        let response = DescribeClientQuotasResponse::default().with_entries(Some(entries.collect()));
        self.respond(cx, id, ResponseKind::DescribeClientQuotas(response));
    }

    /// Returns each user's SCRAM mechanisms and iterations, but never the stored keys (`ScramImage.describe`).
    pub(crate) fn describe_credentials(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        image: &MetadataImage,
        request: &DescribeUserScramCredentialsRequest,
    ) {
        let requested: Vec<&str> = request.users.iter().flatten().map(|user| &*user.name).collect();
        let mut found: OrderedMap<&str, Vec<CredentialInfo>> = OrderedMap::new();
        for credential in image.credentials().values() {
            let info = CredentialInfo::default().with_mechanism(credential.mechanism);
            found.entry(&credential.name).or_default().push(info.with_iterations(credential.iterations));
        }
        let users: OrderedSet<&str> = match requested.as_slice() {
            [] => found.keys().copied().collect(),
            some => some.iter().copied().collect(),
        };
        let result = |user: &str| {
            let result = DescribeUserScramCredentialsResult::default().with_user(str_bytes(user));
            let error_result = |error: ErrorCode, text: String| {
                result.clone().with_error_code(error.code()).with_error_message(Some(str_bytes(&text)))
            };
            let duplicate = "Cannot describe SCRAM credentials for the same user twice in a single request";
            let missing = "Attempt to describe a user credential that does not exist";
            match found.get(user) {
                _ if requested.iter().filter(|other| **other == user).count() > 1 => {
                    error_result(ErrorCode::DuplicateResource, format!("{duplicate}: {user}"))
                }
                None => error_result(ErrorCode::ResourceNotFound, format!("{missing}: {user}")),
                Some(infos) => result.clone().with_credential_infos(infos.clone()),
            }
        };
        // Match Kafka's order: it collects the users in a Java hash map.
        let results = java::unsized_hash_map_order(users).into_iter().map(result).collect();
        let response = DescribeUserScramCredentialsResponse::default().with_results(results);
        self.respond(cx, id, ResponseKind::DescribeUserScramCredentials(response));
    }

    /// Handles ListConfigResources (`KafkaApis.handleListConfigResources`).
    pub(crate) fn list_config_resources(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &ListConfigResourcesRequest,
    ) {
        const ALL: [i8; 5] = [32, CLIENT_METRICS, 8, 4, 2];
        let known = if version == 0 { &[CLIENT_METRICS][..] } else { &ALL };
        if request.resource_types.iter().any(|kind| !known.contains(kind)) {
            let response = ListConfigResourcesResponse::default().with_error_code(ErrorCode::UnsupportedVersion.code());
            return self.respond(cx, id, response.into());
        }
        let is_requested = |kind: &&i8| request.resource_types.is_empty() || request.resource_types.contains(kind);
        let mut found: Vec<(i8, String)> = Vec::new();
        for kind in known.iter().filter(is_requested) {
            match kind {
                2 => {
                    // Kafka stores topics in a tree ordered by hash code.
                    let mut names: Vec<&String> = self.image.topic_ids().keys().collect();
                    names.stable_sort_by_key(|name| string_hash(name));
                    found.extend(names.into_iter().map(|name| (2, name.clone())));
                }
                4 | 8 => found.extend(self.image.brokers().keys().map(|broker| (*kind, broker.to_string()))),
                other => found.extend(self.image.configured_resources().filter_map(|resource| match resource {
                    ConfigResource::Other(resource_type, name) if resource_type == other => {
                        Some((*resource_type, name.clone()))
                    }
                    _ => None,
                })),
            }
        }
        let listed =
            |(kind, name)| Listed::default().with_resource_type(kind).with_resource_name(StrBytes::from_string(name));
        let resources = found.into_iter().map(listed).collect();
        let response = ListConfigResourcesResponse::default().with_config_resources(resources);
        self.respond(cx, id, ResponseKind::ListConfigResources(response));
    }
}

/// Validates a quota filter (`ClientQuotasImage.describe`).
fn check_quota_filter(components: &[ComponentData]) -> Result<(), (ErrorCode, String)> {
    let invalid = |text: &str| Err((ErrorCode::InvalidRequest, text.to_owned()));
    for (at, component) in components.iter().enumerate() {
        let entity_type = component.entity_type.as_str();
        if entity_type.is_empty() {
            return invalid("Invalid empty entity type.");
        }
        if components[..at].iter().any(|other| other.entity_type == component.entity_type) {
            return invalid(&format!("Entity type {entity_type} cannot appear more than once in the filter."));
        }
        if !matches!(entity_type, "user" | "client-id" | "ip") {
            return Err((ErrorCode::UnsupportedVersion, format!("Unsupported entity type {entity_type}")));
        }
        match (component.match_type, &component._match) {
            (0, None) => return invalid("Request specified MATCH_TYPE_EXACT, but set match string to null."),
            (1, Some(_)) => return invalid("Request specified MATCH_TYPE_DEFAULT, but also specified a match string."),
            (2, Some(_)) => {
                return invalid("Request specified MATCH_TYPE_SPECIFIED, but also specified a match string.");
            }
            (0..=2, _) => {}
            (other, _) => return invalid(&format!("Unknown match type {other}")),
        }
    }
    match components.len() > 1 && components.iter().any(|component| &*component.entity_type == "ip") {
        true => invalid(
            "Invalid entity filter component combination. IP filter component should not be used with user or clientId \
             filter component.",
        ),
        false => Ok(()),
    }
}

/// Whether an entity matches a filter component. The match types are exact (0), default (1) and any (2).
fn matches(component: &ComponentData, entity: &Entity) -> bool {
    let part = entity.iter().find(|(entity_type, _)| *entity_type == *component.entity_type);
    match (component.match_type, part) {
        (_, None) => false,
        (0, Some((_, name))) => name.as_deref() == component._match.as_deref(),
        (1, Some((_, name))) => name.is_none(),
        (_, Some(_)) => true,
    }
}
