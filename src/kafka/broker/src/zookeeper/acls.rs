//! `AclAuthorizer` in a broker: copies the ACLs from ZooKeeper into the metadata image, and writes those that clients create or
//! delete. Any broker can do so; the controller is not involved.

use super::{PendingRequest, ZkBroker};
use crate::{connections::RequestId, node::Broker};
use ottla_collections::OrderedMap;
use ottla_controller::{
    MetadataRecord,
    acls::{creation_result, deletion_result, validate_creations},
    controller::ApiError,
};
use ottla_security::acl::{
    AclBinding, ResourcePattern, wire,
    zookeeper::{AclChange, ChangeOutcome, Purpose, ZkAclStore, is_storable},
};
use ottla_wire::{
    ErrorCode, KafkaVersion, RequestKind, ResponseKind, Uuid,
    messages::{CreateAclsResponse, DeleteAclsResponse},
};
use ottla_world::Context;
use ottla_zookeeper::{Answer, ZkError};
use std::{collections::VecDeque, sync::Arc};

/// What the response to a client needs besides the outcome of its change.
#[derive(Clone, Debug)]
enum PendingChange {
    Create(Vec<Result<AclBinding, ApiError>>),
    Delete { filters: usize },
}

/// The state of a broker that has an authorizer.
#[derive(Clone, Debug)]
pub(super) struct ZkAcls {
    pub(super) store: ZkAclStore,
    /// The clients that wait for their changes, in the store's order.
    waiting: VecDeque<(RequestId, PendingChange)>,
    /// The IDs under which each pattern's ACLs are in the image. ZooKeeper has no such IDs, so they are a counter.
    ids: OrderedMap<ResourcePattern, Vec<Uuid>>,
    next_id: u128,
}

impl ZkAcls {
    pub(super) fn new(version: KafkaVersion) -> ZkAcls {
        ZkAcls { store: ZkAclStore::new(version), waiting: VecDeque::new(), ids: OrderedMap::new(), next_id: 0 }
    }

    /// The records that bring the image up to date with the store.
    fn take_records(&mut self) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        for pattern in self.store.take_changed() {
            let old = self.ids.remove(&pattern).unwrap_or_default();
            records.extend(old.into_iter().map(|id| MetadataRecord::RemoveAccessControlEntry { id }));
            for acl in self.store.acls().with_pattern(&pattern) {
                self.next_id += 1;
                let id = Uuid::from_u128(self.next_id);
                self.ids.entry(pattern.clone()).or_default().push(id);
                records.push(MetadataRecord::AccessControlEntry { id, acl: Arc::clone(acl) });
            }
        }
        records
    }

    fn take_response(&mut self) -> Option<(RequestId, ResponseKind)> {
        let ChangeOutcome { failed, deleted } = self.store.take_outcome()?;
        let (id, change) = self.waiting.pop_front()?;
        let failure = ApiError::silent(ErrorCode::UnknownServerError);
        let error_of = |acl: &AclBinding| failed.contains(&acl.pattern).then_some(&failure);
        let response = match change {
            PendingChange::Create(acls) => {
                let results = acls.iter().map(|acl| creation_result(acl.as_ref().map_or_else(Some, error_of)));
                CreateAclsResponse::default().with_results(results.collect()).into()
            }
            PendingChange::Delete { filters } => {
                let mut results = vec![deletion_result(Ok(Vec::new())); filters];
                for (acl, filter) in &deleted {
                    let code = error_of(acl).map_or(0, |error| error.code.code());
                    results[*filter].matching_acls.push(wire::to_deleted(acl).with_error_code(code));
                }
                DeleteAclsResponse::default().with_filter_results(results).into()
            }
        };
        Some((id, response))
    }
}

/// Sends the store's requests to ZooKeeper.
pub(super) fn send_requests(zk: &mut ZkBroker) {
    for (purpose, request) in zk.acls.as_mut().map(|acls| acls.store.take_requests()).unwrap_or_default() {
        zk.send(PendingRequest::Acls(Box::new(purpose)), request);
    }
}

/// Handles CreateAcls or DeleteAcls.
pub(super) fn handle_request(broker: &mut Broker, cx: &mut Context<'_>, id: RequestId, body: &RequestKind) {
    let (change, pending) = match body {
        RequestKind::CreateAcls(request) => {
            let acls: Vec<_> = validate_creations(request)
                .into_iter()
                .map(|acl| acl.and_then(|acl| validate(broker.config.version, acl)))
                .collect();
            (AclChange::Create(acls.iter().flatten().cloned().collect()), PendingChange::Create(acls))
        }
        RequestKind::DeleteAcls(request) => {
            let filters = request.filters.iter().map(wire::from_delete_filter).collect();
            (AclChange::Delete(filters), PendingChange::Delete { filters: request.filters.len() })
        }
        _ => return,
    };
    let Some(acls) = broker.zk_broker().and_then(|zk| zk.acls.as_mut()) else { return };
    acls.waiting.push_back((id, pending));
    acls.store.submit(change);
    flush(broker, cx);
}

fn validate(version: KafkaVersion, acl: AclBinding) -> Result<AclBinding, ApiError> {
    match acl {
        // Kafka 2.8 does not check the name, and ZooKeeper refuses the path.
        _ if version == KafkaVersion::V2_8 && acl.pattern.name.contains('/') => {
            Err(ErrorCode::UnknownServerError.into())
        }
        _ if !is_storable(&acl) => Err(ApiError::new(ErrorCode::InvalidRequest, "Failed to create ACL")),
        _ if !acl.entry.principal.contains(':') => Err(ApiError::silent(ErrorCode::UnknownServerError)),
        acl => Ok(acl),
    }
}

/// Handles ZooKeeper's response to a request of the store.
pub(super) fn handle_response(
    broker: &mut Broker,
    cx: &mut Context<'_>,
    purpose: Purpose,
    result: Result<Answer, ZkError>,
) {
    let Some(acls) = broker.zk_broker().and_then(|zk| zk.acls.as_mut()) else { return };
    let was_loaded = acls.store.is_loaded();
    acls.store.handle_response(purpose, result);
    let has_just_loaded = !was_loaded && acls.store.is_loaded();
    flush(broker, cx);
    if has_just_loaded {
        broker.register_in_zookeeper(cx);
    }
}

/// Updates the image before it responds, so that a client's next request sees its change.
fn flush(broker: &mut Broker, cx: &mut Context<'_>) {
    let Some(zk) = broker.zk_broker() else { return };
    send_requests(zk);
    let records = zk.acls.as_mut().map(|acls| acls.take_records()).unwrap_or_default();
    if !records.is_empty() {
        zk.unapplied.extend(records);
        broker.apply_metadata(cx);
    }
    while let Some((id, response)) = broker.zk_broker().and_then(|zk| zk.acls.as_mut()?.take_response()) {
        broker.respond(cx, id, response);
    }
}
