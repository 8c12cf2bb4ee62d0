//! The controller, which runs in the elected broker (`KafkaController`) and performs one step at a time.
//!
//! A step is written to ZooKeeper first, then applied to the image, then sent to the brokers. Only a topic's
//! deletion starts at the brokers. Every write is conditional on the controller epoch. After a failed write, the controller
//! reloads everything except its set of known brokers.

use super::{
    Channels, PendingRequest, ZkBroker,
    admin::Requester,
    error_messages, plan,
    recovery::{self, States},
    to_controller::{self, ControllerCall},
    to_zk_request,
    znode_cache::ZnodeCache,
};
use crate::{BrokerConfig, node::Broker};
use ottla_collections::{OrderedMap, OrderedSet};
use ottla_controller::{
    ControllerConfig, MetadataImage, MetadataRecord,
    control::{initial_requests, requests_for_records},
    controller::Controller,
    decision_of,
    znodes::{
        CONTROLLER_EPOCH, DELETED_TOPICS, PartitionNode, TOPICS, TopicNode, Write, controller_writes, state_path,
    },
};
use ottla_fact::{ControllerFact, Fact, Reason};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid,
    messages::AlterPartitionResponse,
    zk::{self, ControlledShutdownResponse, RemainingPartition},
};
use ottla_world::{ConnectionId, Context, Time};
use ottla_zookeeper::{Answer, Request, WatchedEvent, ZkError};
use std::{collections::VecDeque, sync::Arc};

/// A request to the controller from a broker or a client.
#[derive(Clone, Debug)]
pub(super) enum ControllerRequest {
    Kafka(Box<RequestKind>),
    /// A broker requests a controlled shutdown.
    Shutdown {
        broker: i32,
        epoch: i64,
    },
}

/// The response to send once a step is complete.
#[derive(Clone, Debug)]
enum Reply {
    Kafka(Box<ResponseKind>),
    /// A ControlledShutdown response with the partitions that the given broker still leads.
    Remaining(i32),
}

/// A step whose writes are in flight.
#[derive(Clone, Debug)]
struct Step {
    reason: Reason,
    records: Vec<MetadataRecord>,
    paths: Vec<String>,
    pending_ops: usize,
    /// The error of the first write that failed.
    error: Option<ZkError>,
    reply: Option<(Requester, Reply)>,
}

/// The controller's initialization stage.
#[derive(Clone, Debug)]
enum Stage {
    /// Reading the live brokers and the topics.
    Nodes,
    /// Reading the partition states.
    States {
        pending_states: usize,
        read: States,
    },
    Ready(Box<Controller>),
}

/// The state of the active controller.
#[derive(Clone, Debug)]
pub(super) struct ZkController {
    epoch: i32,
    /// The version of the `/controller_epoch` znode. It changes when another controller is elected.
    epoch_version: i32,
    pub(super) cache: ZnodeCache,
    stage: Stage,
    /// The brokers that were known before a reload. One that restarted meanwhile may have lost the end of its log, so
    /// its departure must still be processed.
    known_brokers: Vec<MetadataRecord>,
    /// Whether planning has found nothing to do, and nothing that it depends on has changed since.
    is_up_to_date: bool,
    queue: VecDeque<(Requester, ControllerRequest)>,
    step: Option<Step>,
    pub(super) channels: Channels<()>,
    /// Pending requests from the controller to the broker in which it runs.
    local_requests: Vec<zk::Request>,
    /// Topics whose deletion was sent to the brokers, but that are still in ZooKeeper.
    pending_deletions: OrderedSet<Uuid>,
    /// The time of the next preferred leader rebalance, and the interval in milliseconds.
    next_rebalance: Option<(Time, u64)>,
    offset: i64,
}

impl ZkController {
    pub(super) fn new(config: &BrokerConfig, epoch: i32, epoch_version: i32, now: Time) -> ZkController {
        let interval_ms = config.number("leader.imbalance.check.interval.seconds").max(1).saturating_mul(1000);
        let balances = config.flag("auto.leader.rebalance.enable");
        ZkController {
            epoch,
            epoch_version,
            cache: ZnodeCache::default(),
            stage: Stage::Nodes,
            known_brokers: Vec::new(),
            is_up_to_date: false,
            queue: VecDeque::new(),
            step: None,
            channels: Channels::new(config.version, config.node_id),
            local_requests: Vec::new(),
            pending_deletions: OrderedSet::new(),
            next_rebalance: balances.then(|| (now.plus_millis(interval_ms), interval_ms)),
            offset: 0,
        }
    }

    /// The controller epoch and metadata image, once initialization is complete.
    pub(super) fn zk_controller_metadata(&self) -> Option<(i32, &Arc<MetadataImage>)> {
        match &self.stage {
            Stage::Ready(controller) => Some((self.epoch, controller.image())),
            Stage::Nodes | Stage::States { .. } => None,
        }
    }

    /// Whether a topic is reported as deleted while some brokers still have its replicas.
    pub(super) fn is_pending_deletion(&self, topic_id: &Uuid) -> bool {
        self.pending_deletions.contains(topic_id)
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        // No decision is possible while a ZooKeeper request is pending, and its response wakes the controller.
        let next_rebalance = self.next_rebalance.filter(|_| self.is_idle() && matches!(self.stage, Stage::Ready(_)));
        self.channels.next_wakeup().into_iter().chain(next_rebalance.map(|(at, _)| at)).min()
    }

    /// Whether no step is being written and the znode cache is loaded.
    fn is_idle(&self) -> bool {
        self.step.is_none() && self.cache.is_loaded()
    }

    /// Handles a watch event and returns the follow-up reads.
    pub(super) fn on_watch_event(&mut self, event: &WatchedEvent) -> Vec<Request> {
        self.is_up_to_date = false;
        self.cache.on_watch_event(event)
    }

    /// Applies config records, which leader elections depend on.
    pub(super) fn apply_configs(&mut self, now: Time, records: &[MetadataRecord]) {
        self.is_up_to_date = false;
        if let Stage::Ready(controller) = &mut self.stage {
            for record in records.iter().filter(|record| matches!(record, MetadataRecord::Config(_))) {
                controller.replay(now, self.offset, record);
            }
        }
    }

    /// Asks the brokers to delete a topic that is still in ZooKeeper.
    fn announce_deletion(&mut self, config: &BrokerConfig, before: &MetadataImage, topic_id: Uuid) {
        let (removed, mut after) = ([MetadataRecord::RemoveTopic { topic_id }], before.clone());
        after.replay(after.offset(), &removed[0]);
        let requests = requests_for_records(before, &after, (config.node_id, self.epoch), &removed);
        queue_broker_requests(self, config, &after, requests);
        self.pending_deletions.insert(topic_id);
    }

    /// Makes a write conditional on the controller epoch.
    fn request(&self, write: Write) -> Request {
        let epoch = Request::Check { path: CONTROLLER_EPOCH.to_owned(), version: self.epoch_version };
        Request::Multi(vec![epoch, to_zk_request(write)])
    }
}

/// The topic that a deletion marker names. A step that deletes a topic ends with that znode.
fn deleted_topic(path: &str) -> Option<&str> {
    path.strip_prefix(DELETED_TOPICS)?.strip_prefix('/')
}

/// The error of a failed write, if any. Deleting a znode that does not exist counts as success.
fn write_error(request: &Request, result: &Result<Answer, ZkError>) -> Option<ZkError> {
    let error = match result {
        Ok(Answer::Multi(parts)) => {
            parts.iter().find_map(|part| part.as_ref().err().filter(|e| **e != ZkError::RolledBack))
        }
        Ok(_) => None,
        Err(error) => Some(error),
    };
    let deletes = matches!(request, Request::Multi(parts) if matches!(parts.last(), Some(Request::Delete { .. })));
    error.copied().filter(|error| !(deletes && *error == ZkError::NoNode))
}

impl Broker {
    /// Whether this broker is the controller and has finished initializing.
    pub(crate) fn is_controller(&self) -> bool {
        let zk_controller = self.observer.zookeeper().and_then(|zk_broker| zk_broker.zk_controller.as_ref());
        zk_controller.is_some_and(|zk_controller| matches!(zk_controller.stage, Stage::Ready(_)))
    }

    /// Queues a request for the controller in this broker. Returns `false` if this broker is not the controller.
    pub(super) fn submit_to_zk_controller(
        &mut self,
        requester: Requester,
        controller_request: ControllerRequest,
    ) -> bool {
        let zk_controller = self.zk_broker().and_then(|zk_broker| zk_broker.zk_controller.as_mut());
        zk_controller.map(|zk_controller| zk_controller.queue.push_back((requester, controller_request))).is_some()
    }

    /// Resigns as the controller.
    pub(super) fn resign(&mut self, cx: &mut Context<'_>) {
        let Some(mut zk_controller) = self.zk_broker().and_then(|zk_broker| zk_broker.zk_controller.take()) else {
            return;
        };
        self.zk_broker().into_iter().for_each(ZkBroker::drop_controller_requests);
        cx.note(Fact::Controller(self.config.node_id, ControllerFact::NoLongerActive));
        zk_controller.channels.retain_brokers(cx, |_| false);
        let step = zk_controller.step.and_then(|step| step.reply).map(|(requester, _)| requester);
        for requester in step.into_iter().chain(zk_controller.queue.into_iter().map(|(requester, _)| requester)) {
            self.reject_request(cx, requester, ErrorCode::NotController);
        }
    }

    /// Runs the controller until it has to wait.
    pub(super) fn poll_zk_controller(&mut self, cx: &mut Context<'_>) {
        while let Some(mut zk_controller) = self.zk_broker().and_then(|zk_broker| zk_broker.zk_controller.take()) {
            let made_progress = self.step_zk_controller(cx, &mut zk_controller);
            if let Some(zk_broker) = self.zk_broker() {
                zk_broker.zk_controller = Some(zk_controller);
            }
            if !made_progress {
                break;
            }
        }
        let Some(zk_controller) = self.zk_broker().and_then(|zk_broker| zk_broker.zk_controller.as_mut()) else {
            return;
        };
        zk_controller.channels.poll(cx);
        let mut requests = std::mem::take(&mut zk_controller.local_requests);
        // Kafka's controller sends its own broker these requests over the network too.
        if !requests.is_empty() && !self.config.reaches_itself(cx.resolver()) {
            requests.clear();
        }
        for broker_request in requests {
            self.handle_control_request(broker_request);
        }
    }

    /// Performs one unit of work. Returns `false` if nothing more can be done for now.
    fn step_zk_controller(&mut self, cx: &mut Context<'_>, zk_controller: &mut ZkController) -> bool {
        if !zk_controller.is_idle() {
            return false;
        }
        match &mut zk_controller.stage {
            Stage::Nodes => {
                let states = zk_controller.cache.child_nodes(TOPICS).flat_map(|(name, (data, _))| {
                    let partitions = TopicNode::from_json(data).unwrap_or_default().partitions;
                    partitions.into_keys().map(|id| (name.to_owned(), id)).collect::<Vec<_>>()
                });
                let states: Vec<(String, i32)> = states.collect();
                zk_controller.stage = Stage::States { pending_states: states.len(), read: OrderedMap::new() };
                for (topic, id) in states {
                    let path = state_path(&topic, id);
                    self.zk_broker()
                        .map(|zk_broker| zk_broker.send(PendingRequest::State(topic, id), Request::get(path, false)));
                }
                let reads = zk_controller.cache.list_marked_topics();
                if let Some(zk_broker) = self.zk_broker() {
                    zk_broker.send_all(&PendingRequest::CacheRead, reads);
                }
                true
            }
            Stage::States { pending_states: 1.., .. } => false,
            Stage::States { read, .. } => {
                let states = std::mem::take(read);
                self.activate_zk_controller(cx, zk_controller, &states);
                true
            }
            Stage::Ready(controller) => {
                let generate = || plan::topic_id(|| cx.rng().uuid_bytes());
                if !zk_controller.is_up_to_date
                    && let Some(plan) = plan::next(controller, &zk_controller.cache, generate)
                {
                    self.begin_step(cx, zk_controller, plan, None);
                    return true;
                }
                zk_controller.is_up_to_date = true;
                if let Some(topic_id) =
                    plan::next_pending_deletion(controller, &zk_controller.cache, &zk_controller.pending_deletions)
                {
                    let image = controller.image().clone();
                    zk_controller.announce_deletion(&self.config, &image, topic_id);
                    return true;
                }
                let (cache, pending_deletions) = (&zk_controller.cache, &zk_controller.pending_deletions);
                if let Some(plan) =
                    plan::deletion(controller, cache, pending_deletions, |id| zk_controller.channels.is_idle(id))
                        .or_else(|| plan::take_offline(controller, cache, pending_deletions))
                {
                    self.begin_step(cx, zk_controller, plan, None);
                    return true;
                }
                if let Some((at, interval_ms)) = zk_controller.next_rebalance.filter(|(at, _)| *at <= cx.now()) {
                    zk_controller.next_rebalance = Some((at.plus_millis(interval_ms), interval_ms));
                    let records = controller.balance_leaders().records;
                    let plan = plan::Plan { reason: Reason::PreferredElection, records, writes: Vec::new() };
                    self.begin_step(cx, zk_controller, plan, None);
                    return true;
                }
                let Some((requester, controller_request)) = zk_controller.queue.pop_front() else { return false };
                self.process_controller_request(cx, zk_controller, requester, &controller_request);
                true
            }
        }
    }

    fn activate_zk_controller(&mut self, cx: &mut Context<'_>, zk_controller: &mut ZkController, states: &States) {
        let image = recovery::image(&zk_controller.cache, states, &zk_controller.known_brokers, &self.image);
        let config = ControllerConfig {
            node_id: self.config.node_id,
            cluster_id: self.config.cluster_id.clone(),
            voters: Vec::new(),
            log_dir: self.config.log_dir.clone(),
            settings: self.config.settings.clone(),
        };
        let brokers: Vec<i32> = image.brokers().keys().copied().collect();
        let requests = initial_requests(&image, (config.node_id, zk_controller.epoch), &brokers);
        queue_broker_requests(zk_controller, &self.config, &image, requests);
        let resumed = plan::resume_reassignments(&image);
        zk_controller.stage = Stage::Ready(Box::new(Controller::new(&config, Arc::new(image), cx.now())));
        if let Some(plan) = resumed {
            self.begin_step(cx, zk_controller, plan, None);
        }
    }

    /// Processes a request from a broker or a client.
    fn process_controller_request(
        &mut self,
        cx: &mut Context<'_>,
        zk_controller: &mut ZkController,
        requester: Requester,
        controller_request: &ControllerRequest,
    ) {
        let Stage::Ready(controller) = &zk_controller.stage else { return };
        let (reason, records, reply) = match controller_request {
            ControllerRequest::Shutdown { broker, epoch } => match controller.check_broker_epoch(*broker, *epoch) {
                Ok(()) => (Reason::Broker, controller.on_controlled_shutdown(*broker), Reply::Remaining(*broker)),
                Err(error) => return self.reject_request(cx, requester, error.code),
            },
            ControllerRequest::Kafka(body) => {
                let result = match &**body {
                    RequestKind::AlterPartition(request) => {
                        let result = controller.alter_partition(request, 3);
                        result.map(|result| result.map(ResponseKind::AlterPartition))
                    }
                    RequestKind::ElectLeaders(request) => controller
                        .elect_leaders(request)
                        .map(|result| result.map(error_messages::rewrite_election_errors)),
                    RequestKind::AlterPartitionReassignments(request) => {
                        let result = controller.alter_reassignments(request);
                        Ok(result.map(ResponseKind::AlterPartitionReassignments))
                    }
                    RequestKind::ListPartitionReassignments(request) => {
                        let response = controller.list_reassignments(request);
                        Ok(ottla_controller::controller::ControllerResult::unchanged(response.into()))
                    }
                    _ => return self.reject_request(cx, requester, ErrorCode::UnsupportedVersion),
                };
                let is_isr = matches!(**body, RequestKind::AlterPartition(_));
                match result {
                    Ok(result) => {
                        let reason = if is_isr { Reason::Leader } else { Reason::Client };
                        (
                            reason,
                            controller.add_reassignment_epoch_bumps(result.records),
                            Reply::Kafka(Box::new(result.response)),
                        )
                    }
                    Err(error) => return self.reject_request(cx, requester, error.code),
                }
            }
        };
        let plan = plan::Plan { reason, records, writes: Vec::new() };
        self.begin_step(cx, zk_controller, plan, Some((requester, reply)));
    }

    fn begin_step(
        &mut self,
        cx: &mut Context<'_>,
        zk_controller: &mut ZkController,
        plan: plan::Plan,
        reply: Option<(Requester, Reply)>,
    ) {
        let Stage::Ready(controller) = &zk_controller.stage else { return };
        let mut writes = controller_writes(controller.image(), zk_controller.epoch, &plan.records);
        writes.extend(plan.writes);
        if let Some(topic) = writes.last().and_then(|write| deleted_topic(write.path())) {
            let descendants = zk_controller.cache.take_descendants(topic);
            writes.splice(..0, descendants.into_iter().map(|path| Write::Delete { path }));
        }
        let paths: Vec<String> = writes.iter().map(|write| write.path().to_owned()).collect();
        let requests: Vec<Request> = writes.into_iter().map(|write| zk_controller.request(write)).collect();
        let step =
            Step { reason: plan.reason, records: plan.records, paths, pending_ops: requests.len(), error: None, reply };
        match requests.is_empty() {
            true => self.finish_step(cx, zk_controller, step),
            false => {
                zk_controller.step = Some(step);
                self.zk_broker()
                    .into_iter()
                    .for_each(|zk_broker| zk_broker.send_all(&PendingRequest::ControllerWrite, requests.clone()));
            }
        }
    }

    /// Completes a step after its writes: updates the image, notifies the brokers and sends the response.
    fn finish_step(&mut self, cx: &mut Context<'_>, zk_controller: &mut ZkController, step: Step) {
        let Stage::Ready(controller) = &mut zk_controller.stage else { return };
        zk_controller.is_up_to_date &= plan::is_unaffected(controller.image(), &step.records);
        let before = controller.image().affected_by(&step.records);
        if let Some(decision) = decision_of(controller.image(), step.reason, &step.records) {
            cx.note(Fact::MetadataChanged(decision));
        }
        for record in &step.records {
            if ottla_controller::is_unclean_election(controller.image(), record) {
                self.replicas.meters.unclean_elections.mark(cx.now(), 1);
            }
            zk_controller.offset += 1;
            controller.replay(cx.now(), zk_controller.offset, record);
        }
        let after = controller.image().clone();
        let requests = requests_for_records(&before, &after, (self.config.node_id, zk_controller.epoch), &step.records);
        zk_controller.channels.retain_brokers(cx, |id| after.broker(id).is_some());
        // A returning broker must get all topics, so that it can remove those being deleted.
        if step.records.iter().any(|record| matches!(record, MetadataRecord::RegisterBroker(_))) {
            zk_controller.pending_deletions.clear();
        }
        queue_broker_requests(zk_controller, &self.config, &after, requests);
        zk_controller.pending_deletions.retain(|id| after.topic_by_id(*id).is_some());
        let reads = zk_controller.cache.refresh(step.paths.iter().map(String::as_str));
        self.zk_broker()
            .into_iter()
            .for_each(|zk_broker| zk_broker.send_all(&PendingRequest::CacheRead, reads.clone()));
        match step.reply {
            Some((requester, Reply::Kafka(response))) => self.respond_to_requester(cx, &after, requester, *response),
            Some((requester, Reply::Remaining(broker))) => {
                let led_partitions = |topic: &ottla_controller::image::TopicImage| {
                    let led = topic.partitions.iter().filter(|(_, state)| state.leader == broker);
                    led.map(|(index, _)| RemainingPartition { topic: topic.name.clone(), index: *index })
                        .collect::<Vec<_>>()
                };
                let remaining = after.topics().flat_map(led_partitions).collect();
                let response =
                    zk::Response::ControlledShutdown(ControlledShutdownResponse { error_code: 0, remaining });
                match requester {
                    Requester::Broker(to) => self.respond_to_broker(cx, to, &response),
                    Requester::Own(purpose) => self.handle_controller_response(cx, purpose, response),
                    Requester::Client(_) => {}
                }
            }
            None => {}
        }
    }

    pub(super) fn on_zk_controller_response(
        &mut self,
        cx: &mut Context<'_>,
        purpose: PendingRequest,
        request: &Request,
        result: Result<Answer, ZkError>,
    ) {
        let Some(mut zk_controller) = self.zk_broker().and_then(|zk_broker| zk_broker.zk_controller.take()) else {
            return;
        };
        zk_controller.is_up_to_date &= matches!(purpose, PendingRequest::ControllerWrite);
        let mut is_fenced = false;
        match purpose {
            PendingRequest::CacheRead => {
                let next = zk_controller.cache.handle_response(request, result);
                self.zk_broker()
                    .into_iter()
                    .for_each(|zk_broker| zk_broker.send_all(&PendingRequest::CacheRead, next.clone()));
            }
            PendingRequest::State(topic, id) => {
                if let Stage::States { pending_states, read } = &mut zk_controller.stage {
                    *pending_states -= 1;
                    if let Ok(Answer::Data { data, stat }) = result
                        && let Some(state) = PartitionNode::from_json(&data.unwrap_or_default())
                    {
                        read.insert((topic, id), (state, stat.version));
                    }
                }
            }
            _ => {
                if let Some(step) = &mut zk_controller.step {
                    step.pending_ops -= 1;
                    step.error = step.error.or(write_error(request, &result));
                    // The epoch check failed, so there is another controller.
                    is_fenced = matches!(&result, Ok(Answer::Multi(parts)) if parts.first().is_some_and(|part| {
                        matches!(part, Err(ZkError::BadVersion | ZkError::NoNode))
                    }));
                }
                if let Some(step) = zk_controller.step.take_if(|step| step.pending_ops == 0) {
                    match step.error {
                        None => self.finish_step(cx, &mut zk_controller, step),
                        Some(_) => self.reload_controller(cx, &mut zk_controller, step),
                    }
                }
            }
        }
        if let Some(zk_broker) = self.zk_broker() {
            zk_broker.zk_controller = Some(zk_controller);
        }
        if is_fenced {
            self.resign(cx);
            self.watch_controller(cx);
        }
    }

    /// Reloads from ZooKeeper after a failed write, because the step may have been applied in part.
    fn reload_controller(&mut self, cx: &mut Context<'_>, zk_controller: &mut ZkController, step: Step) {
        zk_controller.is_up_to_date = false;
        if let Stage::Ready(controller) = std::mem::replace(&mut zk_controller.stage, Stage::Nodes) {
            zk_controller.known_brokers = controller.image().to_records();
            zk_controller.known_brokers.retain(|record| matches!(record, MetadataRecord::RegisterBroker(_)));
        }
        // A topic with unexpected znodes has outlasted its marker. The reload lists them if the topic is marked again.
        let is_left = |path: &&String| step.error == Some(ZkError::NotEmpty) && deleted_topic(path).is_some();
        let marker = step.paths.last().filter(is_left).map(|path| Write::Create { path: path.clone(), data: None });
        let reads = zk_controller.cache.begin();
        self.zk_broker().into_iter().for_each(|zk_broker| {
            zk_broker.drop_controller_requests();
            if let Some(marker) = marker.clone() {
                zk_broker.send(PendingRequest::Ignored, zk_controller.request(marker));
            }
            zk_broker.send_all(&PendingRequest::CacheRead, reads.clone());
        });
        if let Some((requester, _)) = step.reply {
            self.reject_request(cx, requester, ErrorCode::RequestTimedOut);
        }
    }

    /// Handles a broker's request that only the controller can serve.
    pub(super) fn handle_broker_request(
        &mut self,
        cx: &mut Context<'_>,
        to: (ConnectionId, i16, i32),
        request: zk::Request,
    ) {
        let controller_request = match request {
            zk::Request::ControlledShutdown(request) => {
                Some(ControllerRequest::Shutdown { broker: request.broker_id, epoch: request.broker_epoch })
            }
            zk::Request::AlterIsr(request) => {
                let image = self.observer.zookeeper().and_then(ZkBroker::controller_image);
                let request = image.map(|image| to_controller::alter_partition(image, &request));
                request.map(|request| ControllerRequest::Kafka(Box::new(RequestKind::AlterPartition(request))))
            }
            _ => None,
        };
        let requester = Requester::Broker((to, matches!(controller_request, Some(ControllerRequest::Shutdown { .. }))));
        let submitted = controller_request
            .is_some_and(|controller_request| self.submit_to_zk_controller(requester, controller_request));
        if !submitted {
            self.reject_request(cx, requester, ErrorCode::NotController);
        }
    }

    fn respond_to_broker(
        &mut self,
        cx: &mut Context<'_>,
        ((connection, version, id), _): super::admin::ReplyAddress,
        response: &zk::Response,
    ) {
        if self.connections.has(connection) {
            self.connections.send_frame(cx, connection, zk::encode_response(version, id, response));
        }
    }

    /// Sends a response by the route and in the format of its request.
    fn respond_to_requester(
        &mut self,
        cx: &mut Context<'_>,
        image: &MetadataImage,
        requester: Requester,
        response: ResponseKind,
    ) {
        match (requester, response) {
            (Requester::Client(id), response) => self.respond(cx, id, response),
            (Requester::Broker(to), ResponseKind::AlterPartition(response)) => {
                let response = to_controller::to_alter_isr_response(image, &response);
                self.respond_to_broker(cx, to, &zk::Response::AlterIsr(response));
            }
            (Requester::Own(ControllerCall::Isr(topic_partition, epoch)), ResponseKind::AlterPartition(response)) => {
                self.handle_alter_partition_response(cx, (topic_partition, epoch), &response);
            }
            _ => {}
        }
    }

    /// Rejects a request with an error.
    pub(super) fn reject_request(&mut self, cx: &mut Context<'_>, requester: Requester, error: ErrorCode) {
        match requester {
            Requester::Client(id) => self.respond_with_error(cx, id, error),
            Requester::Own(ControllerCall::Isr(topic_partition, epoch)) => {
                self.schedule_isr_retry(cx.now(), topic_partition, epoch)
            }
            Requester::Own(ControllerCall::Shutdown) => {}
            Requester::Broker(to) if to.1 => {
                let response = ControlledShutdownResponse { error_code: error.code(), remaining: Vec::new() };
                self.respond_to_broker(cx, to, &zk::Response::ControlledShutdown(response));
            }
            Requester::Broker(to) => {
                let response = AlterPartitionResponse::default().with_error_code(error.code());
                let response = to_controller::to_alter_isr_response(&MetadataImage::default(), &response);
                self.respond_to_broker(cx, to, &zk::Response::AlterIsr(response));
            }
        }
    }
}

impl ZkBroker {
    /// Forgets the controller's pending ZooKeeper requests. A reload counts its responses, so a stale one would make it
    /// finish early.
    fn drop_controller_requests(&mut self) {
        let is_for_controller = |purpose: &PendingRequest| {
            matches!(purpose, PendingRequest::CacheRead | PendingRequest::State(..) | PendingRequest::ControllerWrite)
        };
        self.pending.retain(|_, (purpose, _)| !is_for_controller(purpose));
    }

    /// The controller's image, if this broker is the controller.
    fn controller_image(&self) -> Option<&MetadataImage> {
        match &self.zk_controller.as_ref()?.stage {
            Stage::Ready(controller) => Some(controller.image()),
            _ => None,
        }
    }
}

/// Queues the controller's requests. Brokers that are not registered are skipped.
fn queue_broker_requests(
    zk_controller: &mut ZkController,
    config: &BrokerConfig,
    image: &MetadataImage,
    requests: ottla_controller::control::BrokerRequests,
) {
    for (broker, mut request) in requests {
        match &mut request {
            zk::Request::LeaderAndIsr(request) => {
                request.topics.retain(|topic| !zk_controller.pending_deletions.contains(&topic.id))
            }
            zk::Request::UpdateMetadata(request) => {
                request.topics.retain(|topic| !zk_controller.pending_deletions.contains(&topic.id))
            }
            _ => {}
        }
        if broker == config.node_id {
            zk_controller.local_requests.push(request);
        } else if let Some(address) = image.address(broker, config.inter_broker_listener()) {
            zk_controller.channels.call(broker, address, (), request);
        }
    }
}
