//! Forwards admin requests to the controller in an Envelope and relays the responses (`ForwardingManager`).

use crate::{connections::RequestId, controller_channel::Purpose, node::Broker};
use bytes::Bytes;
use ottla_controller::acls::{creation_result, deletion_result};
use ottla_controller::{controller_listener, listener_protocol, serialize_principal};
use ottla_security::SecurityProtocol;
use ottla_wire::{
    ApiKey, ErrorCode, Request, RequestKind, ResponseKind,
    messages::{
        AlterClientQuotasResponse, AlterConfigsResponse, AlterPartitionReassignmentsResponse,
        AlterUserScramCredentialsResponse, CreateAclsResponse, CreatePartitionsResponse, CreateTopicsResponse,
        DeleteAclsResponse, DeleteTopicsResponse, DescribeQuorumResponse, ElectLeadersResponse, EnvelopeRequest,
        EnvelopeResponse, IncrementalAlterConfigsResponse, ListPartitionReassignmentsResponse,
        UnregisterBrokerResponse, UpdateFeaturesResponse, alter_client_quotas_response::EntryData,
        alter_user_scram_credentials_response::AlterUserScramCredentialsResult,
        create_partitions_response::CreatePartitionsTopicResult, create_topics_response::CreatableTopicResult,
        delete_topics_response::DeletableTopicResult,
    },
};
use ottla_world::{Context, Time};

/// The timeout of a forwarded request in milliseconds (`request.timeout.ms`).
const FORWARD_MS: u64 = 60_000;

impl Broker {
    pub(crate) fn forward(&mut self, cx: &mut Context<'_>, id: RequestId, request: Request) {
        if self.observer.zookeeper().is_some() {
            return self.handle_zk_admin_request(cx, id, request);
        }
        let purpose = Purpose::Forward(id, Box::new(request.clone()));
        let client = request.client_id.as_deref();
        self.send_forwarded(cx.now(), (purpose, id), (request.version, client), &request.body, FORWARD_MS);
    }

    /// Sends a request to the controller with the principal of the pending request `id`.
    pub(crate) fn send_forwarded(
        &mut self,
        now: Time,
        (purpose, id): (Purpose, RequestId),
        (version, client): (i16, Option<&str>),
        body: &RequestKind,
        timeout_ms: u64,
    ) {
        let principal = self.connections.authenticated_principal(id).map(serialize_principal).unwrap_or_default();
        if let Some(envelope) = envelope(principal, (version, client), body) {
            self.controller_client.call(now, purpose, 0, envelope, timeout_ms);
        }
    }

    /// Sends a request to the controller with the broker's own principal.
    pub(crate) fn send_as_broker(
        &mut self,
        now: Time,
        purpose: Purpose,
        version: i16,
        body: RequestKind,
        timeout_ms: u64,
    ) {
        let settings = &self.config.settings;
        if listener_protocol(settings, &controller_listener(settings)) != SecurityProtocol::Plaintext {
            self.controller_client.call(now, purpose, version, body, timeout_ms);
        } else if let Some(envelope) = envelope(Bytes::new(), (version, None), &body) {
            // Kafka sends no Envelope here either. The broker is anonymous both ways, and saved runs depend on this frame.
            self.controller_client.call(now, purpose, 0, envelope, timeout_ms);
        }
    }

    /// Relays the controller's response to the client.
    pub(crate) fn handle_envelope_response(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        request: &Request,
        r: &EnvelopeResponse,
    ) {
        let data = r.response_data.clone().filter(|_| r.error_code == 0).unwrap_or_default();
        let response = match ottla_wire::decode_response(request.api_key, request.version, &data) {
            Ok((_, response)) => response,
            Err(_) => error_response(request, ErrorCode::UnknownServerError),
        };
        let response = self.with_preprocessed(id, response);
        self.respond(cx, id, response);
    }

    /// Fails a forwarded request that timed out.
    pub(crate) fn forward_timed_out(&mut self, cx: &mut Context<'_>, id: RequestId, request: &Request) {
        let response = self.with_preprocessed(id, error_response(request, ErrorCode::RequestTimedOut));
        self.respond(cx, id, response);
    }
}

/// Wraps a request. An empty principal stands for `User:ANONYMOUS`.
fn envelope(principal: Bytes, (version, client): (i16, Option<&str>), body: &RequestKind) -> Option<RequestKind> {
    let envelope = EnvelopeRequest::default()
        .with_request_data(ottla_wire::encode_request(version, 0, client, body).ok()?)
        .with_request_principal(Some(principal))
        .with_client_host_address(Bytes::from_static(&[127, 0, 0, 1]));
    Some(envelope.into())
}

/// Fails every item of a request by name, so that the client can match the error to it.
fn error_response(request: &Request, error: ErrorCode) -> ResponseKind {
    crate::authorization::error_response(request.version, &request.body, &error.into())
        .unwrap_or_else(|| failure(request.api_key, error))
}

/// Builds a minimal error response for a forwarded API, without the request's items.
pub(crate) fn failure(key: ApiKey, error: ErrorCode) -> ResponseKind {
    let code = error.code();
    match key {
        ApiKey::CreateTopics => ResponseKind::CreateTopics(
            CreateTopicsResponse::default().with_topics(vec![CreatableTopicResult::default().with_error_code(code)]),
        ),
        ApiKey::DeleteTopics => ResponseKind::DeleteTopics(
            DeleteTopicsResponse::default().with_responses(vec![DeletableTopicResult::default().with_error_code(code)]),
        ),
        ApiKey::CreatePartitions => ResponseKind::CreatePartitions(
            CreatePartitionsResponse::default()
                .with_results(vec![CreatePartitionsTopicResult::default().with_error_code(code)]),
        ),
        ApiKey::ElectLeaders => ResponseKind::ElectLeaders(ElectLeadersResponse::default().with_error_code(code)),
        ApiKey::CreateAcls => {
            CreateAclsResponse::default().with_results(vec![creation_result(Some(&error.into()))]).into()
        }
        ApiKey::DeleteAcls => {
            DeleteAclsResponse::default().with_filter_results(vec![deletion_result(Err(&error.into()))]).into()
        }
        ApiKey::AlterConfigs => AlterConfigsResponse::default().into(),
        ApiKey::IncrementalAlterConfigs => {
            ResponseKind::IncrementalAlterConfigs(IncrementalAlterConfigsResponse::default())
        }
        ApiKey::AlterPartitionReassignments => ResponseKind::AlterPartitionReassignments(
            AlterPartitionReassignmentsResponse::default().with_error_code(code).with_error_message(None),
        ),
        ApiKey::DescribeQuorum => ResponseKind::DescribeQuorum(
            DescribeQuorumResponse::default().with_error_code(code).with_error_message(None),
        ),
        ApiKey::AlterClientQuotas => {
            let entry = EntryData::default().with_error_code(code).with_error_message(None);
            ResponseKind::AlterClientQuotas(AlterClientQuotasResponse::default().with_entries(vec![entry]))
        }
        ApiKey::AlterUserScramCredentials => {
            let result = AlterUserScramCredentialsResult::default().with_error_code(code).with_error_message(None);
            AlterUserScramCredentialsResponse::default().with_results(vec![result]).into()
        }
        ApiKey::UpdateFeatures => ResponseKind::UpdateFeatures(
            UpdateFeaturesResponse::default().with_error_code(code).with_error_message(None),
        ),
        ApiKey::UnregisterBroker => ResponseKind::UnregisterBroker(
            UnregisterBrokerResponse::default().with_error_code(code).with_error_message(None),
        ),
        _ => ResponseKind::ListPartitionReassignments(
            ListPartitionReassignmentsResponse::default().with_error_code(code).with_error_message(None),
        ),
    }
}
