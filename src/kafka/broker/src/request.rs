//! Decodes a request, checks its version, and passes it through the authorizer and the injected faults to its handler.

use crate::{authorization, connections::InFlightRequest, faults, node::Broker, security};
use bytes::Bytes;
use ottla_controller::{api_versions, zk_mode_api_versions};
use ottla_wire::{
    ApiKey, KafkaVersion, Request, WireError, api,
    messages::{ApiVersionsRequest, ApiVersionsResponse},
};
use ottla_world::{ConnectionId, Context};

impl Broker {
    pub(crate) fn handle_request(&mut self, cx: &mut Context<'_>, connection: ConnectionId, frame: &Bytes) {
        if self.control_request(cx, connection, frame) {
            return;
        }
        match ottla_wire::decode_request(frame) {
            Ok(mut request) if self.is_served(&request) => {
                self.connections.identify(connection, request.client_id.as_ref());
                let has_quotas = !self.image.quotas().is_empty();
                let waiting = InFlightRequest {
                    connection,
                    correlation_id: request.correlation_id,
                    version: request.version,
                    kind: crate::RequestType::Api(request.api_key),
                    client_id: request.client_id.as_ref().filter(|_| has_quotas).cloned().unwrap_or_default(),
                    size_bytes: request.size_bytes,
                    started: cx.now(),
                    fetch_type: crate::RequestType::for_fetch(&request.body),
                };
                let id = self.connections.begin(waiting);
                if self.authorization.is_none() || authorization::authorize_request(self, cx, id, &mut request) {
                    match faults::pending::has_faults(cx) {
                        true => faults::apply::dispatch(self, cx, id, request),
                        false => self.dispatch(cx, id, request),
                    }
                }
            }
            // ApiVersions gets a response even in an unsupported version.
            Ok(request) if request.api_key == ApiKey::ApiVersions => {
                self.reject_api_versions(cx, connection, request.correlation_id, frame);
            }
            Ok(request) => {
                cx.note(format!("{:?} in version {} is not served", request.api_key, request.version));
                self.close_connection(cx, connection);
            }
            Err(WireError::UnsupportedVersion { api_key, correlation_id, .. })
                if api_key == ApiKey::ApiVersions as i16 =>
            {
                self.reject_api_versions(cx, connection, correlation_id, frame);
            }
            Err(error) => match ottla_wire::streams::decode_request(frame) {
                Ok(request) => self.streams_request(cx, connection, request, frame.len() as u64),
                Err(streams_error) => {
                    let error = if matches!(error, WireError::UnknownApi { .. }) { streams_error } else { error };
                    cx.note(format!("a request that can't be read: {error}"));
                    if let Some(size) = ottla_security::tls_record_size(frame) {
                        security::log_tls_handshake(self, cx, connection, size);
                    }
                    self.close_connection(cx, connection);
                }
            },
        }
    }

    /// Responds to an ApiVersions request with an unsupported version (KIP-511).
    fn reject_api_versions(
        &mut self,
        cx: &mut Context<'_>,
        connection: ConnectionId,
        correlation_id: i32,
        frame: &Bytes,
    ) {
        let (api_key, client_id, size_bytes) = (ApiKey::ApiVersions, String::new(), frame.len() as u64);
        let waiting = InFlightRequest {
            connection,
            correlation_id,
            version: 0,
            kind: crate::RequestType::Api(api_key),
            client_id,
            size_bytes,
            started: cx.now(),
            fetch_type: None,
        };
        let id = self.connections.begin(waiting);
        let response = self.api_versions(None);
        self.respond(cx, id, response.into());
    }

    /// Whether this broker supports the request's API and version (`ApiVersionManager.isApiEnabled`).
    fn is_served(&self, request: &Request) -> bool {
        match self.config.version {
            KafkaVersion::V4_3 => api::is_supported(api::Role::Broker, request.api_key, request.version),
            older => api::is_served_in_zk_mode(older, request.api_key as i16, request.version),
        }
    }

    /// Builds the ApiVersions response.
    pub(crate) fn api_versions(&self, request: Option<(i16, &ApiVersionsRequest)>) -> ApiVersionsResponse {
        match self.config.version {
            KafkaVersion::V4_3 => api_versions(api::Role::Broker, &self.image, request),
            older => zk_mode_api_versions(older, request),
        }
    }
}
