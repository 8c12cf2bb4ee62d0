//! Creates the repartition and changelog topics of streams groups, and reports failures in heartbeat responses.

use super::metadata::{CREATE_TOPICS_VERSION, creation_failures};
use crate::{connections::RequestId, controller_channel::Purpose, node::Broker};
use ottla_collections::OrderedMap;
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind,
    messages::{
        CreateTopicsRequest,
        create_topics_request::{CreatableTopic, CreatableTopicConfig},
    },
    str_bytes,
    streams::{KeyValue, Status, StreamsGroupHeartbeatResponse, TopicInfo},
    topic_name,
};
use ottla_world::Time;

const TIMEOUT_MS: u16 = 30_000;
/// The number of failed topics that a status names.
const MAX_REPORTED: usize = 3;

/// The error message of each topic whose creation failed, and the time from which it may be retried.
pub(crate) type CreationErrors = OrderedMap<String, (String, Time)>;

impl Broker {
    /// Requests the topics that are not being created and have not failed recently. Adds recent failures to the response.
    pub(super) fn create_internal_topics(
        &mut self,
        now: Time,
        (id, missing): (RequestId, &[TopicInfo]),
        response: &mut StreamsGroupHeartbeatResponse,
    ) {
        self.creation_errors.retain(|_, (_, retry_at)| now < *retry_at);
        let (mut topics, mut failures) = (Vec::new(), Vec::new());
        for topic in missing {
            if let Some((message, _)) = self.creation_errors.get(&topic.name) {
                failures.push(format!("{} ({message})", topic.name));
            } else if self.creating.insert(topic.name.clone()) {
                topics.push(creatable(topic));
            }
        }
        if !topics.is_empty() {
            let purpose =
                Purpose::InternalTopics { backoff_ms: 2 * u64::from(response.heartbeat_interval_ms.unsigned_abs()) };
            let request = CreateTopicsRequest::default().with_topics(topics).with_timeout_ms(TIMEOUT_MS.into());
            let request = RequestKind::CreateTopics(request);
            self.send_forwarded(now, (purpose, id), (CREATE_TOPICS_VERSION, None), &request, TIMEOUT_MS.into());
        }
        let status = response.status.iter_mut().flatten().find(|s| s.status_code == Status::MISSING_INTERNAL_TOPICS);
        if let Some(status) = status.filter(|_| !failures.is_empty()) {
            let (shown, rest) = failures.split_at(failures.len().min(MAX_REPORTED));
            let more = if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
            status.status_detail += &format!("; Creation failed: {}{more}.", shown.join(", "));
        }
    }

    pub(crate) fn handle_internal_topics_response(&mut self, response: &ResponseKind, retry_at: Time) {
        self.creating.clear();
        for result in creation_failures(response) {
            let message = result.error_message.as_deref().filter(|message| !message.is_empty());
            let message = message.unwrap_or(ErrorCode::from_code(result.error_code).message());
            self.creation_errors.insert(result.name.to_string(), (message.to_owned(), retry_at));
        }
    }
}

fn creatable(topic: &TopicInfo) -> CreatableTopic {
    let config = |KeyValue { key, value }: &KeyValue| {
        CreatableTopicConfig::default().with_name(str_bytes(key)).with_value(Some(str_bytes(value)))
    };
    CreatableTopic::default()
        .with_name(topic_name(&topic.name))
        .with_num_partitions(topic.partitions)
        .with_replication_factor(if topic.replication_factor == 0 { -1 } else { topic.replication_factor })
        .with_configs(topic.topic_configs.iter().map(config).collect())
}
