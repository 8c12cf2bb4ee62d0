//! A broker's own requests in ZooKeeper mode: ISR changes, controlled shutdown and producer id blocks.
//!
//! A request to a controller that has gone is retried with the next one.

use super::{Channels, PendingRequest, ZkBroker, admin::Requester, controller::ControllerRequest};
use crate::{BrokerConfig, BrokerStateName, node::Broker, replica::TopicIdPartition};
use bytes::Bytes;
use ottla_controller::{
    MetadataImage,
    controller::PRODUCER_ID_BLOCK_SIZE,
    znodes::{PRODUCER_IDS, producer_ids, producer_ids_json},
};
use ottla_wire::{
    BrokerId, KafkaVersion, RequestKind,
    messages::{
        AlterPartitionRequest, AlterPartitionResponse, alter_partition_request as asked,
        alter_partition_response as altered,
    },
    zk::{
        AlterIsrPartition, AlterIsrRequest, AlterIsrResponse, AlterIsrTopic, AlteredIsrPartition, AlteredIsrTopic,
        ControlledShutdownRequest, Request, Response,
    },
};
use ottla_world::{Context, Time};
use ottla_zookeeper::{Answer, Request as ZkRequest, ZkError};

/// The purpose of a pending request to the controller.
#[derive(Clone, Copy, Debug)]
pub(super) enum ControllerCall {
    /// An ISR for a partition, proposed at this partition epoch.
    Isr(TopicIdPartition, i32),
    Stop,
}

/// The broker's channel to the controller and its controlled shutdown state.
#[derive(Clone, Debug)]
pub(super) struct ControllerClient {
    pub(super) channels: Channels<ControllerCall>,
    /// The remaining controlled shutdown attempts (`controlled.shutdown.max.retries`), and the time of the next one.
    tries_left: u64,
    stop_at: Option<Time>,
    backoff_ms: u64,
    /// Whether the controller has told this broker to stop fetching.
    pub(super) is_stopped: bool,
}

impl ControllerClient {
    pub(super) fn new(config: &BrokerConfig) -> ControllerClient {
        let number = |key: &str, default: u64| {
            config.settings.get(key).and_then(|text| text.trim().parse().ok()).unwrap_or(default)
        };
        ControllerClient {
            channels: Channels::new(config.version, config.node_id),
            tries_left: number("controlled.shutdown.max.retries", 3),
            stop_at: None,
            backoff_ms: number("controlled.shutdown.retry.backoff.ms", 5000),
            is_stopped: false,
        }
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        self.channels.next_wakeup().into_iter().chain(self.stop_at).min()
    }
}

impl ZkBroker {
    /// Whether this broker is shutting down and has stopped fetching.
    pub(crate) fn is_stopped(&self) -> bool {
        self.controller_client.is_stopped
    }
}

impl Broker {
    /// Proposes an ISR to the controller. Returns the request if it should be sent as `AlterPartition`, as in KRaft and
    /// in 3.9.
    pub(crate) fn propose_isr_in_zk_mode(
        &mut self,
        now: Time,
        (place, partition_epoch): (TopicIdPartition, i32),
        request: AlterPartitionRequest,
    ) -> Option<AlterPartitionRequest> {
        let purpose = ControllerCall::Isr(place, partition_epoch);
        let Some(zk_broker) = self.observer.zookeeper_mut() else { return Some(request) };
        let is_asked = match zk_broker.controller {
            None => false,
            Some(controller) if controller.node_id == zk_broker.me => self.submit_to_zk_controller(
                Requester::Own(purpose),
                ControllerRequest::Kafka(Box::new(RequestKind::AlterPartition(request))),
            ),
            Some(_) if zk_broker.version != KafkaVersion::V2_8 => return Some(request),
            Some(controller) => {
                let request = Request::AlterIsr(alter_isr(&self.image, &request));
                let host = self.config.controller_host(&self.image, controller.node_id);
                zk_broker.controller_client.channels.call(
                    controller.node_id,
                    (&host, controller.port),
                    purpose,
                    request,
                );
                true
            }
        };
        if !is_asked {
            self.proposal_unanswered(now, place, partition_epoch);
        }
        None
    }

    /// Tracks controller changes and sends controlled shutdown requests.
    pub(super) fn poll_controller_link(&mut self, cx: &mut Context<'_>) {
        let (now, stops) = (cx.now(), self.lifecycle.state() == BrokerStateName::ControlledShutdown);
        let Some(zk_broker) = self.observer.zookeeper_mut() else { return };
        let controller = zk_broker.controller;
        let given_up = zk_broker.controller_client.channels.keep(cx, |id| controller.is_some_and(|c| c.node_id == id));
        if stops && zk_broker.controller_client.stop_at.is_none_or(|at| at <= now) {
            if zk_broker.controller_client.tries_left == 0 {
                return self.end(cx);
            }
            zk_broker.controller_client.tries_left -= 1;
            zk_broker.controller_client.stop_at = Some(now.plus_millis(zk_broker.controller_client.backoff_ms));
            let (broker_id, broker_epoch) = (zk_broker.me, zk_broker.broker_epoch);
            if controller.is_some_and(|controller| controller.node_id == broker_id) {
                let controller_request = ControllerRequest::Stop { broker: broker_id, epoch: broker_epoch };
                self.submit_to_zk_controller(Requester::Own(ControllerCall::Stop), controller_request);
            } else if let Some(controller) = controller {
                let request = Request::ControlledShutdown(ControlledShutdownRequest { broker_id, broker_epoch });
                let host = self.config.controller_host(&self.image, controller.node_id);
                zk_broker.controller_client.channels.call(
                    controller.node_id,
                    (&host, controller.port),
                    ControllerCall::Stop,
                    request,
                );
            }
        }
        self.zk_broker().into_iter().for_each(|zk_broker| zk_broker.controller_client.channels.poll(cx));
        for purpose in given_up {
            if let ControllerCall::Isr(place, at) = purpose {
                self.proposal_unanswered(now, place, at);
            }
        }
    }

    pub(super) fn handle_controller_response(
        &mut self,
        cx: &mut Context<'_>,
        purpose: ControllerCall,
        response: Response,
    ) {
        match (purpose, response) {
            (ControllerCall::Isr(place, at), Response::AlterIsr(response)) => {
                let response = alter_partition_answer(&self.image, &response);
                self.partition_altered(cx, (place, at), &response);
            }
            (ControllerCall::Stop, Response::ControlledShutdown(response))
                if response.error_code == 0 && response.remaining.is_empty() =>
            {
                self.end(cx);
            }
            _ => {}
        }
    }

    /// Allocates the next block of producer ids (`ZkProducerIdManager`).
    pub(crate) fn take_producer_ids(&mut self) {
        let Some(zk_broker) = self.observer.zookeeper_mut() else { return };
        let is_asked = |purpose: &PendingRequest| {
            matches!(purpose, PendingRequest::ProducerIds | PendingRequest::ProducerIdsTaken(_))
        };
        if !zk_broker.pending.values().any(|(purpose, _)| is_asked(purpose)) {
            zk_broker.send(PendingRequest::ProducerIds, ZkRequest::get(PRODUCER_IDS, false));
        }
    }

    pub(super) fn producer_ids_answered(&mut self, purpose: &PendingRequest, answer: Result<Answer, ZkError>) {
        let Some(zk_broker) = self.observer.zookeeper_mut() else { return };
        let size = i64::from(PRODUCER_ID_BLOCK_SIZE);
        match (purpose, answer) {
            (PendingRequest::ProducerIds, Ok(Answer::Data { data, stat })) => {
                let first = producer_ids(&data.unwrap_or_default());
                let block = Bytes::from(producer_ids_json(zk_broker.me, first, size));
                zk_broker
                    .send(PendingRequest::ProducerIdsTaken(first), ZkRequest::set(PRODUCER_IDS, block, stat.version));
            }
            (PendingRequest::ProducerIdsTaken(first), Ok(_)) => self.producer_ids = *first..*first + size,
            // Another broker took this block.
            (PendingRequest::ProducerIdsTaken(_), Err(_)) => {
                zk_broker.send(PendingRequest::ProducerIds, ZkRequest::get(PRODUCER_IDS, false));
            }
            _ => {}
        }
    }
}

/// Converts `AlterPartition` to 2.8's `AlterIsr`, which has topic names and no broker epochs in the ISR.
fn alter_isr(image: &MetadataImage, request: &AlterPartitionRequest) -> AlterIsrRequest {
    let partition = |data: &asked::PartitionData| AlterIsrPartition {
        index: data.partition_index,
        leader_epoch: data.leader_epoch,
        isr: data.new_isr_with_epochs.iter().map(|state| state.broker_id.0).collect(),
        partition_epoch: data.partition_epoch,
    };
    let topic = |topic: &asked::TopicData| AlterIsrTopic {
        name: image.topic_by_id(topic.topic_id).map(|topic| topic.name.clone()).unwrap_or_default(),
        partitions: topic.partitions.iter().map(partition).collect(),
    };
    AlterIsrRequest {
        broker_id: request.broker_id.0,
        broker_epoch: request.broker_epoch,
        topics: request.topics.iter().map(topic).collect(),
    }
}

/// Converts `AlterIsr` to `AlterPartition`, for the controller.
pub(super) fn alter_partition(image: &MetadataImage, request: &AlterIsrRequest) -> AlterPartitionRequest {
    let member = |id: &i32| asked::BrokerState::default().with_broker_id(BrokerId(*id)).with_broker_epoch(-1);
    let partition = |partition: &AlterIsrPartition| {
        asked::PartitionData::default()
            .with_partition_index(partition.index)
            .with_leader_epoch(partition.leader_epoch)
            .with_new_isr_with_epochs(partition.isr.iter().map(member).collect())
            .with_partition_epoch(partition.partition_epoch)
    };
    let topic = |topic: &AlterIsrTopic| {
        asked::TopicData::default()
            .with_topic_id(image.topic(&topic.name).map(|topic| topic.id).unwrap_or_default())
            .with_partitions(topic.partitions.iter().map(partition).collect())
    };
    AlterPartitionRequest::default()
        .with_broker_id(BrokerId(request.broker_id))
        .with_broker_epoch(request.broker_epoch)
        .with_topics(request.topics.iter().map(topic).collect())
}

/// Converts the controller's response to 2.8's `AlterIsr` response.
pub(super) fn alter_isr_answer(image: &MetadataImage, response: &AlterPartitionResponse) -> AlterIsrResponse {
    let partition = |data: &altered::PartitionData| AlteredIsrPartition {
        index: data.partition_index,
        error_code: data.error_code,
        leader: data.leader_id.0,
        leader_epoch: data.leader_epoch,
        isr: data.isr.iter().map(|id| id.0).collect(),
        partition_epoch: data.partition_epoch,
    };
    let topic = |topic: &altered::TopicData| AlteredIsrTopic {
        name: image.topic_by_id(topic.topic_id).map(|topic| topic.name.clone()).unwrap_or_default(),
        partitions: topic.partitions.iter().map(partition).collect(),
    };
    AlterIsrResponse {
        throttle_time_ms: 0,
        error_code: response.error_code,
        topics: response.topics.iter().map(topic).collect(),
    }
}

/// Converts an `AlterIsr` response to an `AlterPartition` response, for the leader.
fn alter_partition_answer(image: &MetadataImage, response: &AlterIsrResponse) -> AlterPartitionResponse {
    let partition = |partition: &AlteredIsrPartition| {
        altered::PartitionData::default()
            .with_partition_index(partition.index)
            .with_error_code(partition.error_code)
            .with_leader_id(BrokerId(partition.leader))
            .with_leader_epoch(partition.leader_epoch)
            .with_isr(partition.isr.iter().copied().map(BrokerId).collect())
            .with_partition_epoch(partition.partition_epoch)
    };
    let topic = |topic: &AlteredIsrTopic| {
        altered::TopicData::default()
            .with_topic_id(image.topic(&topic.name).map(|topic| topic.id).unwrap_or_default())
            .with_partitions(topic.partitions.iter().map(partition).collect())
    };
    AlterPartitionResponse::default()
        .with_error_code(response.error_code)
        .with_topics(response.topics.iter().map(topic).collect())
}
