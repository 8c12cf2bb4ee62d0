//! Config, quota and SCRAM requests, for which a broker first reads ZooKeeper (`ZkConfigRepository`, `ZkAdminManager`).
//!
//! These requests use the contents of `/config` rather than the broker's cached configs, except when they describe broker
//! configs. A change is therefore visible through every broker at once, and the requests wait while ZooKeeper is unavailable.
//! Reading a value here does not apply it to the broker; `metadata_updates` does that.

use super::PendingRequest;
use crate::{connections::RequestId, node::Broker};
use bytes::Bytes;
use ottla_collections::OrderedMap;
use ottla_controller::{
    MetadataImage,
    image::ConfigResource,
    znodes::{Entity, config_records},
};
use ottla_wire::RequestKind;
use ottla_world::Context;
use ottla_zookeeper::{Answer, Request as ZkRequest, ZkError, child_of};
use std::sync::Arc;

const USERS: &str = "/config/users";
/// The parent znodes of the quotas.
const QUOTAS: [&str; 3] = [USERS, "/config/clients", "/config/ips"];

/// A request that waits for ZooKeeper.
#[derive(Clone, Debug)]
pub(super) struct PendingRead {
    requester: RequestId,
    body: RequestKind,
    /// The number of pending reads.
    pending_ops: usize,
    /// The data that was read, or `None` for a znode that does not exist.
    nodes: OrderedMap<Entity, Option<Bytes>>,
}

impl Broker {
    /// Reads the relevant znodes, then handles a config or quota request.
    pub(crate) fn start_config_read(&mut self, cx: &mut Context<'_>, requester: RequestId, body: RequestKind) {
        let mut pending_read = PendingRead { requester, body, pending_ops: 0, nodes: OrderedMap::new() };
        let zk_requests = match &pending_read.body {
            RequestKind::DescribeClientQuotas(_) | RequestKind::AlterClientQuotas(_) => {
                // Cached quotas count as deleted unless their znodes are found.
                for entity in self.image.quotas().keys() {
                    pending_read.nodes.insert(Entity::Quota(entity.clone()), None);
                }
                QUOTAS.map(|parent| ZkRequest::children(parent, false)).to_vec()
            }
            RequestKind::DescribeUserScramCredentials(_) | RequestKind::AlterUserScramCredentials(_) => {
                // So do cached credentials.
                pending_read.nodes.extend(self.image.credentials().keys().map(|(user, _)| (Entity::user(user), None)));
                vec![ZkRequest::children(USERS, false)]
            }
            body => {
                let paths =
                    resources(&self.image, body).into_iter().filter_map(|resource| Entity::Resource(resource).path());
                paths.map(|path| ZkRequest::get(format!("/config/{path}"), false)).collect()
            }
        };
        self.continue_config_read(cx, pending_read, zk_requests);
    }

    /// Issues further reads, or handles the request if none is pending.
    fn continue_config_read(
        &mut self,
        cx: &mut Context<'_>,
        mut pending_read: PendingRead,
        zk_requests: Vec<ZkRequest>,
    ) {
        pending_read.pending_ops += zk_requests.len();
        if pending_read.pending_ops == 0 {
            return self.finish_config_read(cx, pending_read);
        }
        let Some(zk_broker) = self.zk_broker() else { return };
        zk_broker.send_all(&PendingRequest::Read(pending_read.requester), zk_requests);
        zk_broker.pending_reads.insert(pending_read.requester, pending_read);
    }

    pub(super) fn handle_config_read_response(
        &mut self,
        cx: &mut Context<'_>,
        requester: RequestId,
        zk_request: &ZkRequest,
        result: Result<Answer, ZkError>,
    ) {
        let Some(mut pending_read) = self.zk_broker().and_then(|zk_broker| zk_broker.pending_reads.remove(&requester))
        else {
            return;
        };
        pending_read.pending_ops -= 1;
        let mut next = Vec::new();
        match (zk_request, result) {
            (ZkRequest::GetChildren { path: parent, .. }, Ok(Answer::Children { names, .. })) => {
                for path in names.iter().map(|name| child_of(parent, name)) {
                    if parent == USERS {
                        next.push(ZkRequest::children(child_of(&path, "clients"), false));
                    }
                    next.push(ZkRequest::get(path, false));
                }
            }
            (ZkRequest::GetData { path, .. }, result) => {
                let data = if let Ok(Answer::Data { data, .. }) = result { data } else { None };
                if let Some(name) = path.strip_prefix("/config/")
                    && let Some(entity) = Entity::parse(name)
                {
                    // Stored data can have a user's znode with a name that is not URL-encoded. Changes go to the encoded one.
                    let is_current = data.is_some() && entity.path().as_deref() == Some(name);
                    let node = pending_read.nodes.entry(entity).or_default();
                    if is_current || node.is_none() {
                        *node = data;
                    }
                }
            }
            _ => {}
        }
        self.continue_config_read(cx, pending_read, next);
    }

    /// Restarts the pending reads after the session has expired.
    pub(super) fn restart_config_reads(&mut self, cx: &mut Context<'_>) {
        let pending_reads =
            self.zk_broker().map(|zk_broker| std::mem::take(&mut zk_broker.pending_reads)).unwrap_or_default();
        pending_reads
            .into_values()
            .for_each(|pending_read| self.start_config_read(cx, pending_read.requester, pending_read.body));
    }

    fn finish_config_read(&mut self, cx: &mut Context<'_>, PendingRead { requester, body, nodes, .. }: PendingRead) {
        let mut image = self.image.clone();
        for (entity, data) in &nodes {
            for record in config_records(&self.image, entity, data.as_deref()) {
                Arc::make_mut(&mut image).replay(self.image.offset(), &record);
            }
        }
        match body {
            RequestKind::DescribeConfigs(body) => self.describe_configs(cx, requester, &image, &body),
            RequestKind::DescribeClientQuotas(body) => self.describe_client_quotas(cx, requester, &image, &body),
            RequestKind::DescribeUserScramCredentials(body) => self.describe_credentials(cx, requester, &image, &body),
            body => self.apply_admin_request(cx, Some(requester), &image, body),
        }
    }
}

/// The resources whose znodes must be read for a request: existing topics, and brokers unless they are only being
/// described.
fn resources(image: &MetadataImage, body: &RequestKind) -> Vec<ConfigResource> {
    let to_resource = ConfigResource::from_parts;
    let mut named: Vec<ConfigResource> = match body {
        RequestKind::DescribeConfigs(r) => {
            r.resources.iter().map(|r| to_resource(r.resource_type, &r.resource_name)).collect()
        }
        RequestKind::AlterConfigs(r) => {
            r.resources.iter().map(|r| to_resource(r.resource_type, &r.resource_name)).collect()
        }
        RequestKind::IncrementalAlterConfigs(r) => {
            r.resources.iter().map(|r| to_resource(r.resource_type, &r.resource_name)).collect()
        }
        _ => Vec::new(),
    };
    named.retain(|resource| match resource {
        ConfigResource::Topic(name) => image.topic(name).is_some(),
        _ => !matches!(body, RequestKind::DescribeConfigs(_)),
    });
    named
}
