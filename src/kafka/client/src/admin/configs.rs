//! Admin calls that describe and alter the configuration of topics, brokers and groups. Each resource has its own result.

use super::Admin;
use super::body::VersionedRequest;
use super::call::{Call, CallResult};
use super::request::{AdminRequest, AlterConfigOp, ConfigResource, ConfigResourceType};
use super::response::{AdminResponse, ConfigEntry, ConfigSource};
use crate::JavaError;
use ottla_wire::{
    RequestKind,
    messages::describe_configs_request::DescribeConfigsResource,
    messages::describe_configs_response::DescribeConfigsResourceResult,
    messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig},
    messages::{
        DescribeConfigsRequest, DescribeConfigsResponse, IncrementalAlterConfigsRequest,
        IncrementalAlterConfigsResponse,
    },
    str_bytes,
};

/// Builds a DescribeConfigs request.
pub(super) fn build_describe_request(request: &AdminRequest, resources: &[ConfigResource]) -> VersionedRequest {
    let (synonyms, documentation) = match request {
        AdminRequest::DescribeConfigs { include_synonyms, include_documentation, .. } => {
            (*include_synonyms, *include_documentation)
        }
        _ => (false, false),
    };
    let resources = resources.iter().map(|resource| {
        DescribeConfigsResource::default()
            .with_resource_type(resource.resource_type.code())
            .with_resource_name(str_bytes(&resource.name))
            .with_configuration_keys(None)
    });
    let body = DescribeConfigsRequest::default()
        .with_resources(resources.collect())
        .with_include_synonyms(synonyms)
        .with_include_documentation(documentation);
    (RequestKind::DescribeConfigs(body), (if documentation { 3 } else { 1 }, 4))
}

fn to_config_resource(code: i8, name: &str) -> Option<ConfigResource> {
    use ConfigResourceType::{Broker, BrokerLogger, ClientMetrics, Group, Topic};
    let resource_type = [Topic, Broker, BrokerLogger, ClientMetrics, Group].into_iter().find(|t| t.code() == code)?;
    Some(ConfigResource { resource_type, name: name.to_owned() })
}

/// Handles a DescribeConfigs response.
pub(super) fn handle_describe_response(
    admin: &mut Admin,
    call: &Call,
    response: &DescribeConfigsResponse,
) -> CallResult {
    let Some((_, AdminResponse::Configs(result_map))) = admin.partial_response(call) else { return Ok(()) };
    for result in &response.results {
        let Some(resource) = to_config_resource(result.resource_type, &result.resource_name) else { continue };
        let outcome = match JavaError::from_code(result.error_code, result.error_message.as_deref()) {
            Some(error) => Err(error),
            None => Ok(result.configs.iter().map(to_config_entry).collect()),
        };
        result_map.insert(resource, outcome);
    }
    Ok(())
}

fn to_config_entry(config: &DescribeConfigsResourceResult) -> ConfigEntry {
    let text = |value: &Option<ottla_wire::StrBytes>| value.as_ref().map(ToString::to_string);
    ConfigEntry {
        name: config.name.to_string(),
        value: text(&config.value),
        source: ConfigSource::from_code(config.config_source),
        is_read_only: config.read_only,
        is_sensitive: config.is_sensitive,
        synonyms: config
            .synonyms
            .iter()
            .map(|s| (s.name.to_string(), text(&s.value), ConfigSource::from_code(s.source)))
            .collect(),
        config_type: config.config_type,
        documentation: text(&config.documentation),
    }
}

/// Builds an IncrementalAlterConfigs request.
pub(super) fn build_alter_request(
    request: &AdminRequest,
    changes: &[(ConfigResource, Vec<AlterConfigOp>)],
) -> VersionedRequest {
    let validate_only = matches!(request, AdminRequest::IncrementalAlterConfigs { validate_only: true, .. });
    let config = |op: &AlterConfigOp| {
        let (name, code, value) = match op {
            AlterConfigOp::Set(name, value) => (name, 0, Some(value)),
            AlterConfigOp::Delete(name) => (name, 1, None),
            AlterConfigOp::Append(name, value) => (name, 2, Some(value)),
            AlterConfigOp::Subtract(name, value) => (name, 3, Some(value)),
        };
        AlterableConfig::default()
            .with_name(str_bytes(name))
            .with_config_operation(code)
            .with_value(value.map(|value| str_bytes(value)))
    };
    let resources = changes.iter().map(|(resource, ops)| {
        AlterConfigsResource::default()
            .with_resource_type(resource.resource_type.code())
            .with_resource_name(str_bytes(&resource.name))
            .with_configs(ops.iter().map(config).collect())
    });
    let body =
        IncrementalAlterConfigsRequest::default().with_resources(resources.collect()).with_validate_only(validate_only);
    (RequestKind::IncrementalAlterConfigs(body), (0, 1))
}

/// Handles an IncrementalAlterConfigs response.
pub(super) fn handle_alter_response(
    admin: &mut Admin,
    call: &Call,
    response: &IncrementalAlterConfigsResponse,
) -> CallResult {
    let Some((_, AdminResponse::ConfigsAltered(result_map))) = admin.partial_response(call) else { return Ok(()) };
    for result in &response.responses {
        let Some(resource) = to_config_resource(result.resource_type, &result.resource_name) else { continue };
        let error = JavaError::from_code(result.error_code, result.error_message.as_deref());
        result_map.insert(resource, error.map_or(Ok(()), Err));
    }
    Ok(())
}
