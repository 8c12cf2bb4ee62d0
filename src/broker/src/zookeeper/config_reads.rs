//! Config and quota requests, for which a broker first reads ZooKeeper (`ZkConfigRepository`, `ZkAdminManager`).
//!
//! These requests use the contents of `/config` rather than the broker's cached configs. A change is therefore visible
//! through every broker at once, and there is no response without ZooKeeper. Values read here do not take effect; only
//! a change notification applies them (see `news`).

use super::PendingRequest;
use crate::{connections::RequestId, node::Broker};
use bytes::Bytes;
use ottla_controller::{
    MetadataImage,
    image::ConfigResource,
    znodes::{Entity, config_records},
};
use ottla_wire::RequestKind;
use ottla_world::Context;
use ottla_zookeeper::{Answer, Request as Question, ZkError, child_of};
use std::{collections::BTreeMap, sync::Arc};

const USERS: &str = "/config/users";
/// The parent znodes of the quotas.
const QUOTAS: [&str; 3] = [USERS, "/config/clients", "/config/ips"];

/// A request that waits for ZooKeeper.
#[derive(Clone, Debug)]
pub(super) struct PendingRead {
    asker: RequestId,
    body: RequestKind,
    /// The number of pending reads.
    left: usize,
    /// The data that was read, or `None` for a znode that does not exist.
    nodes: BTreeMap<Entity, Option<Bytes>>,
}

impl Broker {
    /// Reads the relevant znodes, then handles a config or quota request.
    pub(crate) fn read_settings_for(&mut self, cx: &mut Context<'_>, asker: RequestId, body: RequestKind) {
        let mut reading = PendingRead { asker, body, left: 0, nodes: BTreeMap::new() };
        let questions = match &reading.body {
            RequestKind::DescribeClientQuotas(_) | RequestKind::AlterClientQuotas(_) => {
                // Cached quotas count as deleted unless their znodes are found.
                for entity in self.image.quotas().keys() {
                    reading.nodes.insert(Entity::Quota(entity.clone()), None);
                }
                QUOTAS.map(|parent| Question::children(parent, false)).to_vec()
            }
            body => {
                let paths = resources(&self.image, body).into_iter().filter_map(|of| Entity::Resource(of).path());
                paths.map(|path| Question::get(format!("/config/{path}"), false)).collect()
            }
        };
        self.read_on(cx, reading, questions);
    }

    /// Issues further reads, or handles the request if none is pending.
    fn read_on(&mut self, cx: &mut Context<'_>, mut reading: PendingRead, questions: Vec<Question>) {
        reading.left += questions.len();
        if reading.left == 0 {
            return self.all_is_read(cx, reading);
        }
        let Some(beside) = self.beside() else { return };
        beside.ask_all(&PendingRequest::Read(reading.asker), questions);
        beside.readings.insert(reading.asker, reading);
    }

    pub(super) fn reading_answered(
        &mut self,
        cx: &mut Context<'_>,
        asker: RequestId,
        question: &Question,
        answer: Result<Answer, ZkError>,
    ) {
        let Some(mut reading) = self.beside().and_then(|beside| beside.readings.remove(&asker)) else { return };
        reading.left -= 1;
        let mut next = Vec::new();
        match (question, answer) {
            (Question::GetChildren { path: parent, .. }, Ok(Answer::Children { names, .. })) => {
                for path in names.iter().map(|name| child_of(parent, name)) {
                    if parent == USERS {
                        next.push(Question::children(child_of(&path, "clients"), false));
                    }
                    next.push(Question::get(path, false));
                }
            }
            (Question::GetData { path, .. }, answer) => {
                let data = if let Ok(Answer::Data { data, .. }) = answer { data } else { None };
                if let Some(entity) = path.strip_prefix("/config/").and_then(Entity::parse) {
                    reading.nodes.insert(entity, data);
                }
            }
            _ => {}
        }
        self.read_on(cx, reading, next);
    }

    /// Restarts the pending reads after the session has expired.
    pub(super) fn read_again(&mut self, cx: &mut Context<'_>) {
        let readings = self.beside().map(|beside| std::mem::take(&mut beside.readings)).unwrap_or_default();
        readings.into_values().for_each(|reading| self.read_settings_for(cx, reading.asker, reading.body));
    }

    fn all_is_read(&mut self, cx: &mut Context<'_>, PendingRead { asker, body, nodes, .. }: PendingRead) {
        let mut image = self.image.clone();
        for (entity, data) in &nodes {
            for record in config_records(&self.image, entity, data.as_deref()) {
                Arc::make_mut(&mut image).replay(self.image.offset(), &record);
            }
        }
        match body {
            RequestKind::DescribeConfigs(body) => self.describe_configs(cx, asker, &image, &body),
            RequestKind::DescribeClientQuotas(body) => self.describe_client_quotas(cx, asker, &image, &body),
            body => self.change_cluster(cx, Some(asker), &image, body),
        }
    }
}

/// The resources whose znodes must be read for a request: existing topics, and brokers unless they are only being
/// described.
fn resources(image: &MetadataImage, body: &RequestKind) -> Vec<ConfigResource> {
    let of = ConfigResource::from_parts;
    let mut named: Vec<ConfigResource> = match body {
        RequestKind::DescribeConfigs(r) => r.resources.iter().map(|r| of(r.resource_type, &r.resource_name)).collect(),
        RequestKind::AlterConfigs(r) => r.resources.iter().map(|r| of(r.resource_type, &r.resource_name)).collect(),
        RequestKind::IncrementalAlterConfigs(r) => {
            r.resources.iter().map(|r| of(r.resource_type, &r.resource_name)).collect()
        }
        _ => Vec::new(),
    };
    named.retain(|resource| match resource {
        ConfigResource::Topic(name) => image.topic(name).is_some(),
        _ => !matches!(body, RequestKind::DescribeConfigs(_)),
    });
    named
}
