//! Limits a consumer group's regex subscriptions to the topics that the member whose heartbeat resolves them may describe
//! (`TopicRegexResolver`).

use super::{BrokerAuthorization, caller_on};
use crate::{connections::RequestId, group::TopicLookup, node::Broker};
use ottla_controller::MetadataImage;
use ottla_security::acl::ResourceType;
use ottla_wire::{ApiKey, RequestKind, Uuid};

/// Stores the identity of a heartbeat's sender, because the coordinator resolves regexes in a timer.
pub(super) fn record_subscriber(broker: &mut Broker, id: RequestId, body: &RequestKind) {
    let RequestKind::ConsumerGroupHeartbeat(request) = body else { return };
    let Some(connection) = broker.connections.connection_of(id) else { return };
    let caller = caller_on(broker, connection, ApiKey::ConsumerGroupHeartbeat as i16);
    if let Some(authorization) = &mut broker.authorization {
        authorization.subscribers.insert(request.group_id.to_string(), caller);
    }
}

impl BrokerAuthorization {
    /// Forgets the senders of heartbeats. The coordinator's timers that are due must have run.
    pub(crate) fn forget_subscribers(&mut self) {
        self.subscribers.clear();
    }
}

/// The coordinator's view of the metadata on a broker with an authorizer.
pub(crate) struct AuthorizedTopics<'a> {
    pub(crate) image: &'a MetadataImage,
    pub(crate) authorization: &'a BrokerAuthorization,
}

impl TopicLookup for AuthorizedTopics<'_> {
    fn subscribable_topics(&self, group: &str) -> Vec<String> {
        let BrokerAuthorization { shared, subscribers, .. } = self.authorization;
        let check = subscribers.get(group).and_then(|caller| shared.unreported_check(self.image, caller));
        let mut names = self.image.subscribable_topics(group);
        let api = ApiKey::ConsumerGroupHeartbeat;
        names.retain(|name| check.as_ref().is_some_and(|check| check.would_allow(api, ResourceType::Topic, name)));
        names
    }

    fn topic_id(&self, topic: &str) -> Option<Uuid> {
        TopicLookup::topic_id(self.image, topic)
    }

    fn topic_name(&self, id: Uuid) -> Option<String> {
        TopicLookup::topic_name(self.image, id)
    }

    fn has_partition(&self, topic: &str, partition: i32) -> bool {
        TopicLookup::has_partition(self.image, topic, partition)
    }

    fn partition_count(&self, id: Uuid) -> i32 {
        TopicLookup::partition_count(self.image, id)
    }

    fn racks(&self, id: Uuid, partition: i32) -> Vec<String> {
        TopicLookup::racks(self.image, id, partition)
    }

    fn version(&self) -> i64 {
        TopicLookup::version(self.image)
    }

    fn group_setting(&self, group: &str, key: &str) -> Option<String> {
        TopicLookup::group_setting(self.image, group, key)
    }
}
