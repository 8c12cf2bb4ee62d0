//! Requests about settings and quotas, for which a broker reads ZooKeeper first (`ZkConfigRepository`, `ZkAdminManager`).
//!
//! Serves clients. Invariant: such a request is decided by what stands in `/config`, not by what this broker has heard of it: who has changed
//! something finds it at every broker, and without ZooKeeper there is no answer. What is read here does not act; only a notice makes it (`news`).

use super::Errand;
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
/// Below these stand the quotas.
const QUOTAS: [&str; 3] = [USERS, "/config/clients", "/config/ips"];

/// A request that waits for ZooKeeper.
#[derive(Clone, Debug)]
pub(super) struct Reading {
    asker: RequestId,
    body: RequestKind,
    /// Questions without an answer.
    left: usize,
    /// What was read; nothing for a node that is not there.
    nodes: BTreeMap<Entity, Option<Bytes>>,
}

impl Broker {
    /// Answers a request about settings or quotas once ZooKeeper has said what they are.
    pub(crate) fn read_settings_for(&mut self, cx: &mut Context<'_>, asker: RequestId, body: RequestKind) {
        let mut reading = Reading { asker, body, left: 0, nodes: BTreeMap::new() };
        let questions = match &reading.body {
            RequestKind::DescribeClientQuotas(_) | RequestKind::AlterClientQuotas(_) => {
                // Those whose nodes are not found are gone.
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

    /// Asks what is still to be read; if that is nothing and all is answered, so is the client.
    fn read_on(&mut self, cx: &mut Context<'_>, mut reading: Reading, questions: Vec<Question>) {
        reading.left += questions.len();
        if reading.left == 0 {
            return self.all_is_read(cx, reading);
        }
        let Some(beside) = self.beside() else { return };
        beside.ask_all(&Errand::Read(reading.asker), questions);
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

    /// The session is over, and nobody will answer what it was asked: the next one is.
    pub(super) fn read_again(&mut self, cx: &mut Context<'_>) {
        let readings = self.beside().map(|beside| std::mem::take(&mut beside.readings)).unwrap_or_default();
        readings.into_values().for_each(|reading| self.read_settings_for(cx, reading.asker, reading.body));
    }

    fn all_is_read(&mut self, cx: &mut Context<'_>, Reading { asker, body, nodes, .. }: Reading) {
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

/// Those of a request's resources whose nodes are read: topics that there are, and brokers unless they are only described.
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
