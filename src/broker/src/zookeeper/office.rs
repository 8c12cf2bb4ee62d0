//! The controller, which runs in the elected broker (`KafkaController`) and performs one step at a time.
//!
//! A step is written to ZooKeeper first, then applied to the image, then sent to the brokers. Every write is
//! conditional on the controller epoch. After a failed write, the controller reloads everything except its set of known
//! brokers.

use super::{
    BesideZooKeeper, Channels, Errand,
    admin::Asker,
    mirror::Mirror,
    plan,
    upward::{self, Upwards},
    words, written,
};
use crate::{BrokerConfig, node::Broker};
use ottla_controller::{
    ControllerConfig, MetadataImage, MetadataRecord,
    control::{greetings, orders},
    controller::Controller,
    decision_of,
    record::{Config, Partition, Topic},
    znodes::{BROKER_IDS, BrokerNode, CONTROLLER_EPOCH, PartitionNode, TOPICS, TopicNode, Write, decided, state_path},
};
use ottla_fact::{ControllerFact, Fact, Reason};
use ottla_wire::{
    ErrorCode, RequestKind, ResponseKind, Uuid,
    messages::AlterPartitionResponse,
    zk::{self, ControlledShutdownResponse, RemainingPartition},
};
use ottla_world::{ConnectionId, Context, Time};
use ottla_zookeeper::{Answer, Request, WatchedEvent, ZkError};
use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Arc,
};

/// The partition states in ZooKeeper, with their znode versions.
type States = BTreeMap<(String, i32), (PartitionNode, i32)>;

/// A request to the controller from a broker or a client.
#[derive(Clone, Debug)]
pub(super) enum Wish {
    Kafka(Box<RequestKind>),
    /// A broker requests a controlled shutdown.
    Stop {
        broker: i32,
        epoch: i64,
    },
}

/// The response to send once a step is complete.
#[derive(Clone, Debug)]
enum Reply {
    Kafka(Box<ResponseKind>),
    /// The partitions that this broker still leads.
    Remaining(i32),
}

/// A step whose writes are in flight.
#[derive(Clone, Debug)]
struct Step {
    reason: Reason,
    records: Vec<MetadataRecord>,
    paths: Vec<String>,
    left: usize,
    failed: bool,
    reply: Option<(Asker, Reply)>,
}

/// The controller's initialization stage.
#[derive(Clone, Debug)]
enum Stage {
    /// Reading the live brokers and the topics.
    Nodes,
    /// Reading the partition states.
    States {
        open: usize,
        read: States,
    },
    Ready(Box<Controller>),
}

/// The state of the active controller.
#[derive(Clone, Debug)]
pub(super) struct Office {
    epoch: i32,
    /// The version of the `/controller_epoch` znode. It changes when another controller is elected.
    epoch_version: i32,
    pub(super) mirror: Mirror,
    stage: Stage,
    /// The brokers that were known before a reload. One that restarted meanwhile may have lost the end of its log, so
    /// its departure must still be processed.
    known: Vec<MetadataRecord>,
    /// Whether the cache and the image are unchanged since planning last found nothing to do.
    is_content: bool,
    wishes: VecDeque<(Asker, Wish)>,
    step: Option<Step>,
    pub(super) orders: Channels<()>,
    /// The pending requests to its own broker.
    own_orders: Vec<zk::Request>,
    /// Topics that brokers were told are deleted but that are still in ZooKeeper.
    doomed: BTreeSet<Uuid>,
    /// The time of the next preferred leader rebalance, and the interval in milliseconds.
    balance: Option<(Time, u64)>,
    offset: i64,
}

impl Office {
    pub(super) fn new(config: &BrokerConfig, epoch: i32, epoch_version: i32, now: Time) -> Office {
        let every_ms = config.number("leader.imbalance.check.interval.seconds").max(1).saturating_mul(1000);
        let balances = config.flag("auto.leader.rebalance.enable");
        Office {
            epoch,
            epoch_version,
            mirror: Mirror::default(),
            stage: Stage::Nodes,
            known: Vec::new(),
            is_content: false,
            wishes: VecDeque::new(),
            step: None,
            orders: Channels::new(config.version, config.node_id),
            own_orders: Vec::new(),
            doomed: BTreeSet::new(),
            balance: balances.then(|| (now.plus_millis(every_ms), every_ms)),
            offset: 0,
        }
    }

    /// The controller epoch and metadata image, once initialization is complete.
    pub(super) fn decided(&self) -> Option<(i32, &Arc<MetadataImage>)> {
        match &self.stage {
            Stage::Ready(controller) => Some((self.epoch, controller.image())),
            Stage::Nodes | Stage::States { .. } => None,
        }
    }

    /// Whether a topic is reported as deleted while some brokers still have its replicas.
    pub(super) fn is_doomed(&self, topic_id: &Uuid) -> bool {
        self.doomed.contains(topic_id)
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        // No decision is possible while a ZooKeeper request is pending, and its response wakes the controller.
        let balance = self.balance.filter(|_| self.is_free() && matches!(self.stage, Stage::Ready(_)));
        self.orders.next_wakeup().into_iter().chain(balance.map(|(at, _)| at)).min()
    }

    /// Whether no ZooKeeper read or write is pending.
    fn is_free(&self) -> bool {
        self.step.is_none() && self.mirror.is_settled()
    }

    /// Handles a watch event and returns the follow-up reads.
    pub(super) fn watched(&mut self, event: &WatchedEvent) -> Vec<Request> {
        self.is_content = false;
        self.mirror.watched(event)
    }

    /// Applies config records, which leader elections depend on.
    pub(super) fn learn(&mut self, now: Time, records: &[MetadataRecord]) {
        self.is_content = false;
        if let Stage::Ready(controller) = &mut self.stage {
            for record in records.iter().filter(|record| matches!(record, MetadataRecord::Config(_))) {
                controller.replay(now, self.offset, record);
            }
        }
    }

    /// Builds an image from ZooKeeper's state and the configs that this broker knows.
    fn image(&self, own: &MetadataImage, states: &States) -> MetadataImage {
        let mut records: Vec<MetadataRecord> = Vec::new();
        for (name, (data, stat)) in self.mirror.below(BROKER_IDS) {
            if let (Ok(id), Some(node)) = (name.parse(), BrokerNode::from_json(data)) {
                records.push(MetadataRecord::RegisterBroker(node.registration(id, stat.czxid)));
            }
        }
        records.extend(self.known.iter().cloned());
        for (name, (data, _)) in self.mirror.below(TOPICS) {
            let Some(TopicNode { id: Some(topic_id), partitions, adding, removing }) = TopicNode::from_json(data)
            else {
                continue;
            };
            records.push(MetadataRecord::Topic(Topic { name: name.to_owned(), topic_id }));
            for (partition_id, replicas) in partitions {
                let Some((state, version)) = states.get(&(name.to_owned(), partition_id)) else { continue };
                records.push(MetadataRecord::Partition(Partition {
                    partition_id,
                    topic_id,
                    replicas,
                    isr: state.isr.clone(),
                    adding_replicas: adding.get(&partition_id).cloned().unwrap_or_default(),
                    removing_replicas: removing.get(&partition_id).cloned().unwrap_or_default(),
                    leader: state.leader,
                    leader_recovery_state: state.leader_recovery_state,
                    leader_epoch: state.leader_epoch,
                    partition_epoch: *version,
                    ..Partition::default()
                }));
            }
        }
        let is_setting = |record: &MetadataRecord| matches!(record, MetadataRecord::Config(Config { .. }));
        records.extend(own.to_records().into_iter().filter(is_setting));
        MetadataImage::from_records(&records, 0)
    }

    /// Makes a write conditional on the controller epoch.
    fn request(&self, write: Write) -> Request {
        let epoch = Request::Check { path: CONTROLLER_EPOCH.to_owned(), version: self.epoch_version };
        Request::Multi(vec![epoch, written(write)])
    }
}

/// The error of a failed write, if any. Its first operation is always the epoch check.
fn refusal(request: &Request, answer: &Result<Answer, ZkError>) -> Option<ZkError> {
    let error = match answer {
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
    pub(super) fn is_controller(&self) -> bool {
        let office = self.observer.zookeeper().and_then(|beside| beside.office.as_ref());
        office.is_some_and(|office| matches!(office.stage, Stage::Ready(_)))
    }

    /// Queues a request for the controller in this broker. Returns `false` if this broker is not the controller.
    pub(super) fn wish(&mut self, asker: Asker, wish: Wish) -> bool {
        let office = self.beside().and_then(|beside| beside.office.as_mut());
        office.map(|office| office.wishes.push_back((asker, wish))).is_some()
    }

    /// Resigns as the controller.
    pub(super) fn resign(&mut self, cx: &mut Context<'_>) {
        let Some(mut office) = self.beside().and_then(|beside| beside.office.take()) else { return };
        self.beside().into_iter().for_each(BesideZooKeeper::forget_questions_of_office);
        cx.note(Fact::Controller(self.config.node_id, ControllerFact::NoLongerActive));
        office.orders.keep(cx, |_| false);
        let step = office.step.and_then(|step| step.reply).map(|(asker, _)| asker);
        for asker in step.into_iter().chain(office.wishes.into_iter().map(|(asker, _)| asker)) {
            self.refuse_asker(cx, asker, ErrorCode::NotController);
        }
    }

    /// Runs the controller until it has to wait.
    pub(super) fn tend_office(&mut self, cx: &mut Context<'_>) {
        while let Some(mut office) = self.beside().and_then(|beside| beside.office.take()) {
            let goes_on = self.work_in_office(cx, &mut office);
            if let Some(beside) = self.beside() {
                beside.office = Some(office);
            }
            if !goes_on {
                break;
            }
        }
        let Some(office) = self.beside().and_then(|beside| beside.office.as_mut()) else { return };
        office.orders.poll(cx);
        for order in std::mem::take(&mut office.own_orders) {
            self.take_order(order);
        }
    }

    /// Performs one unit of work. Returns `false` if nothing more can be done for now.
    fn work_in_office(&mut self, cx: &mut Context<'_>, office: &mut Office) -> bool {
        if !office.is_free() {
            return false;
        }
        match &mut office.stage {
            Stage::Nodes => {
                let states = office.mirror.below(TOPICS).flat_map(|(name, (data, _))| {
                    let partitions = TopicNode::from_json(data).unwrap_or_default().partitions;
                    partitions.into_keys().map(|id| (name.to_owned(), id)).collect::<Vec<_>>()
                });
                let states: Vec<(String, i32)> = states.collect();
                office.stage = Stage::States { open: states.len(), read: BTreeMap::new() };
                for (topic, id) in states {
                    let path = state_path(&topic, id);
                    self.beside().map(|beside| beside.ask(Errand::State(topic, id), Request::get(path, false)));
                }
                true
            }
            Stage::States { open: 1.., .. } => false,
            Stage::States { read, .. } => {
                let states = std::mem::take(read);
                self.open_office(cx, office, &states);
                true
            }
            Stage::Ready(controller) => {
                let draw = || plan::topic_id(|| cx.rng().uuid_bytes());
                if !office.is_content
                    && let Some(plan) = plan::next(controller, &office.mirror, draw)
                {
                    self.begin_step(cx, office, plan, None);
                    return true;
                }
                office.is_content = true;
                if let Some(topic_id) = plan::doomed(controller, &office.mirror, &office.doomed) {
                    let gone = [MetadataRecord::RemoveTopic { topic_id }];
                    let (before, mut after) = (controller.image().clone(), controller.image().as_ref().clone());
                    after.replay(after.offset(), &gone[0]);
                    let told = orders(&before, &after, (self.config.node_id, office.epoch), &gone);
                    tell(office, &self.config, &after, told);
                    office.doomed.insert(topic_id);
                    return true;
                }
                if let Some(plan) = plan::take_offline(controller, &office.mirror, &office.doomed) {
                    self.begin_step(cx, office, plan, None);
                    return true;
                }
                if let Some((at, every_ms)) = office.balance.filter(|(at, _)| *at <= cx.now()) {
                    office.balance = Some((at.plus_millis(every_ms), every_ms));
                    let records = controller.balance_leaders().records;
                    let plan = plan::Plan { reason: Reason::Balance, records, writes: Vec::new() };
                    self.begin_step(cx, office, plan, None);
                    return true;
                }
                let Some((asker, wish)) = office.wishes.pop_front() else { return false };
                self.grant(cx, office, asker, &wish);
                true
            }
        }
    }

    fn open_office(&mut self, cx: &mut Context<'_>, office: &mut Office, states: &States) {
        let image = office.image(&self.image, states);
        let config = ControllerConfig {
            node_id: self.config.node_id,
            cluster_id: self.config.cluster_id.clone(),
            voters: Vec::new(),
            log_dir: self.config.log_dir.clone(),
            settings: self.config.settings.clone(),
        };
        let brokers: Vec<i32> = image.brokers().keys().copied().collect();
        let told = greetings(&image, (config.node_id, office.epoch), &brokers);
        tell(office, &self.config, &image, told);
        office.stage = Stage::Ready(Box::new(Controller::new(&config, Arc::new(image), cx.now())));
    }

    /// Processes a request from a broker or a client.
    fn grant(&mut self, cx: &mut Context<'_>, office: &mut Office, asker: Asker, wish: &Wish) {
        let Stage::Ready(controller) = &office.stage else { return };
        let (reason, records, reply) = match wish {
            Wish::Stop { broker, epoch } => match controller.check_broker_epoch(*broker, *epoch) {
                Ok(()) => (Reason::Broker, controller.broker_stops(*broker), Reply::Remaining(*broker)),
                Err(error) => return self.refuse_asker(cx, asker, error.code),
            },
            Wish::Kafka(body) => {
                let decided = match &**body {
                    RequestKind::AlterPartition(request) => {
                        let decided = controller.alter_partition(request, 3);
                        decided.map(|decided| decided.map(ResponseKind::AlterPartition))
                    }
                    RequestKind::ElectLeaders(request) => {
                        controller.elect_leaders(request).map(|decided| decided.map(words::elected))
                    }
                    RequestKind::AlterPartitionReassignments(request) => {
                        let decided = controller.alter_reassignments(request);
                        Ok(decided.map(ResponseKind::AlterPartitionReassignments))
                    }
                    RequestKind::ListPartitionReassignments(request) => {
                        let response = controller.list_reassignments(request);
                        Ok(ottla_controller::controller::ControllerResult::unchanged(response.into()))
                    }
                    _ => return self.refuse_asker(cx, asker, ErrorCode::UnsupportedVersion),
                };
                let is_isr = matches!(**body, RequestKind::AlterPartition(_));
                match decided {
                    Ok(decided) => {
                        let reason = if is_isr { Reason::Leader } else { Reason::Client };
                        (reason, controller.with_moves(decided.records), Reply::Kafka(Box::new(decided.response)))
                    }
                    Err(error) => return self.refuse_asker(cx, asker, error.code),
                }
            }
        };
        let plan = plan::Plan { reason, records, writes: Vec::new() };
        self.begin_step(cx, office, plan, Some((asker, reply)));
    }

    fn begin_step(
        &mut self,
        cx: &mut Context<'_>,
        office: &mut Office,
        plan: plan::Plan,
        reply: Option<(Asker, Reply)>,
    ) {
        let Stage::Ready(controller) = &office.stage else { return };
        let mut writes = decided(controller.image(), office.epoch, &plan.records);
        writes.extend(plan.writes);
        let paths: Vec<String> = writes.iter().map(|write| write.path().to_owned()).collect();
        let requests: Vec<Request> = writes.into_iter().map(|write| office.request(write)).collect();
        let step =
            Step { reason: plan.reason, records: plan.records, paths, left: requests.len(), failed: false, reply };
        match requests.is_empty() {
            true => self.finish_step(cx, office, step),
            false => {
                office.step = Some(step);
                self.beside().into_iter().for_each(|beside| beside.ask_all(&Errand::Decided, requests.clone()));
            }
        }
    }

    /// Completes a step after its writes: updates the image, notifies the brokers and sends the response.
    fn finish_step(&mut self, cx: &mut Context<'_>, office: &mut Office, step: Step) {
        let Stage::Ready(controller) = &mut office.stage else { return };
        office.is_content = false;
        let before = controller.image().clone();
        if let Some(decision) = decision_of(&before, step.reason, &step.records) {
            cx.note(Fact::Decided(decision));
        }
        for record in &step.records {
            if ottla_controller::is_unclean_election(controller.image(), record) {
                self.replicas.meters.unclean_elections.mark(cx.now(), 1);
            }
            office.offset += 1;
            controller.replay(cx.now(), office.offset, record);
        }
        let after = controller.image().clone();
        let told = orders(&before, &after, (self.config.node_id, office.epoch), &step.records);
        office.orders.keep(cx, |id| after.broker(id).is_some());
        // A returning broker must get all topics, so that it can remove those being deleted.
        let renews = |record: &MetadataRecord| {
            matches!(record, MetadataRecord::RegisterBroker(_) | MetadataRecord::RemoveTopic { .. })
        };
        if step.records.iter().any(renews) {
            office.doomed.clear();
        }
        tell(office, &self.config, &after, told);
        let again = office.mirror.written(step.paths.iter().map(String::as_str));
        self.beside().into_iter().for_each(|beside| beside.ask_all(&Errand::Mirrored, again.clone()));
        match step.reply {
            Some((asker, Reply::Kafka(response))) => self.answer_asker(cx, &after, asker, *response),
            Some((asker, Reply::Remaining(broker))) => {
                let of = |topic: &ottla_controller::image::TopicImage| {
                    let led = topic.partitions.iter().filter(|(_, state)| state.leader == broker);
                    led.map(|(index, _)| RemainingPartition { topic: topic.name.clone(), index: *index })
                        .collect::<Vec<_>>()
                };
                let remaining = after.topics().flat_map(of).collect();
                let response =
                    zk::Response::ControlledShutdown(ControlledShutdownResponse { error_code: 0, remaining });
                match asker {
                    Asker::Broker(to) => self.answer_broker(cx, to, &response),
                    Asker::Own(errand) => self.controller_says(cx, errand, response),
                    Asker::Client(_) => {}
                }
            }
            None => {}
        }
    }

    pub(super) fn office_answered(
        &mut self,
        cx: &mut Context<'_>,
        errand: Errand,
        request: &Request,
        answer: Result<Answer, ZkError>,
    ) {
        let Some(mut office) = self.beside().and_then(|beside| beside.office.take()) else { return };
        office.is_content = false;
        let mut is_over = false;
        match errand {
            Errand::Mirrored => {
                let next = office.mirror.answered(request, answer);
                self.beside().into_iter().for_each(|beside| beside.ask_all(&Errand::Mirrored, next.clone()));
            }
            Errand::State(topic, id) => {
                if let Stage::States { open, read } = &mut office.stage {
                    *open -= 1;
                    if let Ok(Answer::Data { data, stat }) = answer
                        && let Some(state) = PartitionNode::from_json(&data.unwrap_or_default())
                    {
                        read.insert((topic, id), (state, stat.version));
                    }
                }
            }
            _ => {
                if let Some(step) = &mut office.step {
                    step.left -= 1;
                    let refused = refusal(request, &answer);
                    step.failed |= refused.is_some();
                    // The epoch check failed, so there is another controller.
                    is_over = matches!(&answer, Ok(Answer::Multi(parts)) if parts.first().is_some_and(|part| {
                        matches!(part, Err(ZkError::BadVersion | ZkError::NoNode))
                    }));
                }
                if let Some(step) = office.step.take_if(|step| step.left == 0) {
                    match step.failed {
                        false => self.finish_step(cx, &mut office, step),
                        true => self.start_over(cx, &mut office, step),
                    }
                }
            }
        }
        if let Some(beside) = self.beside() {
            beside.office = Some(office);
        }
        if is_over {
            self.resign(cx);
            self.look_for_controller(cx);
        }
    }

    /// Reloads from ZooKeeper after a failed write, because the step may have been applied in part.
    fn start_over(&mut self, cx: &mut Context<'_>, office: &mut Office, step: Step) {
        if let Stage::Ready(controller) = std::mem::replace(&mut office.stage, Stage::Nodes) {
            office.known = controller.image().to_records();
            office.known.retain(|record| matches!(record, MetadataRecord::RegisterBroker(_)));
        }
        let first = office.mirror.begin();
        self.beside().into_iter().for_each(|beside| {
            beside.forget_questions_of_office();
            beside.ask_all(&Errand::Mirrored, first.clone());
        });
        if let Some((asker, _)) = step.reply {
            self.refuse_asker(cx, asker, ErrorCode::RequestTimedOut);
        }
    }

    /// Handles a broker's request that only the controller can serve.
    pub(super) fn asked_as_controller(
        &mut self,
        cx: &mut Context<'_>,
        to: (ConnectionId, i16, i32),
        request: zk::Request,
    ) {
        let wish = match request {
            zk::Request::ControlledShutdown(request) => {
                Some(Wish::Stop { broker: request.broker_id, epoch: request.broker_epoch })
            }
            zk::Request::AlterIsr(request) => {
                let image = self.observer.zookeeper().and_then(BesideZooKeeper::decided_image);
                let request = image.map(|image| upward::alter_partition(image, &request));
                request.map(|request| Wish::Kafka(Box::new(RequestKind::AlterPartition(request))))
            }
            _ => None,
        };
        let asker = Asker::Broker((to, matches!(wish, Some(Wish::Stop { .. }))));
        let asked = wish.is_some_and(|wish| self.wish(asker, wish));
        if !asked {
            self.refuse_asker(cx, asker, ErrorCode::NotController);
        }
    }

    fn answer_broker(
        &mut self,
        cx: &mut Context<'_>,
        ((connection, version, id), _): super::admin::To,
        response: &zk::Response,
    ) {
        if self.connections.has(connection) {
            self.connections.answered(cx, connection, zk::encode_response(version, id, response));
        }
    }

    /// Sends a response by the route and in the format of its request.
    fn answer_asker(&mut self, cx: &mut Context<'_>, image: &MetadataImage, asker: Asker, response: ResponseKind) {
        match (asker, response) {
            (Asker::Client(id), response) => self.respond(cx, id, response),
            (Asker::Broker(to), ResponseKind::AlterPartition(response)) => {
                let response = upward::alter_isr_answer(image, &response);
                self.answer_broker(cx, to, &zk::Response::AlterIsr(response));
            }
            (Asker::Own(Upwards::Isr(place, at)), ResponseKind::AlterPartition(response)) => {
                self.partition_altered(cx, (place, at), &response);
            }
            _ => {}
        }
    }

    /// Rejects a request with an error.
    pub(super) fn refuse_asker(&mut self, cx: &mut Context<'_>, asker: Asker, error: ErrorCode) {
        match asker {
            Asker::Client(id) => self.refuse_client(cx, id, error),
            Asker::Own(Upwards::Isr(place, at)) => self.proposal_unanswered(cx.now(), place, at),
            Asker::Own(Upwards::Stop) => {}
            Asker::Broker(to) if to.1 => {
                let response = ControlledShutdownResponse { error_code: error.code(), remaining: Vec::new() };
                self.answer_broker(cx, to, &zk::Response::ControlledShutdown(response));
            }
            Asker::Broker(to) => {
                let response = AlterPartitionResponse::default().with_error_code(error.code());
                let response = upward::alter_isr_answer(&MetadataImage::default(), &response);
                self.answer_broker(cx, to, &zk::Response::AlterIsr(response));
            }
        }
    }
}

impl BesideZooKeeper {
    /// Forgets the controller's pending ZooKeeper requests. A reload counts its responses, so a stale one would make it
    /// finish early.
    fn forget_questions_of_office(&mut self) {
        let is_of_office = |errand: &Errand| matches!(errand, Errand::Mirrored | Errand::State(..) | Errand::Decided);
        self.errands.retain(|_, (errand, _)| !is_of_office(errand));
    }

    /// The controller's image, if this broker is the controller.
    fn decided_image(&self) -> Option<&MetadataImage> {
        match &self.office.as_ref()?.stage {
            Stage::Ready(controller) => Some(controller.image()),
            _ => None,
        }
    }
}

/// Queues the controller's requests. Brokers that are not registered are skipped.
fn tell(
    office: &mut Office,
    config: &BrokerConfig,
    image: &MetadataImage,
    orders: ottla_controller::control::BrokerRequests,
) {
    for (broker, mut request) in orders {
        match &mut request {
            zk::Request::LeaderAndIsr(request) => request.topics.retain(|topic| !office.doomed.contains(&topic.id)),
            zk::Request::UpdateMetadata(request) => request.topics.retain(|topic| !office.doomed.contains(&topic.id)),
            _ => {}
        }
        if broker == config.node_id {
            office.own_orders.push(request);
        } else if let Some(address) = image.address(broker, config.inter_broker_listener()) {
            office.orders.call(broker, address, (), request);
        }
    }
}
