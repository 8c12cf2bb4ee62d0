//! The controller of the cluster, in the broker that was elected (`KafkaController`): one step at a time.
//!
//! Serves the node. Invariants: a step is in ZooKeeper before it is in the image, and in the image before a broker hears of it; each write
//! holds only while the controller epoch is this one's. After a write that failed all is read anew, but for which brokers it knew.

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

/// The states of partitions as they stand in ZooKeeper, with their versions.
type States = BTreeMap<(String, i32), (PartitionNode, i32)>;

/// What a broker or a client wants of the controller.
#[derive(Clone, Debug)]
pub(super) enum Wish {
    Kafka(Box<RequestKind>),
    /// A broker is about to stop.
    Stop {
        broker: i32,
        epoch: i64,
    },
}

/// What is answered once a step is done.
#[derive(Clone, Debug)]
enum Reply {
    Kafka(Box<ResponseKind>),
    /// What this broker still leads.
    Remaining(i32),
}

/// A step whose writes are on their way.
#[derive(Clone, Debug)]
struct Step {
    reason: Reason,
    records: Vec<MetadataRecord>,
    paths: Vec<String>,
    left: usize,
    failed: bool,
    reply: Option<(Asker, Reply)>,
}

/// How far the controller is.
#[derive(Clone, Debug)]
enum Stage {
    /// It reads who lives and which topics there are.
    Nodes,
    /// It reads the states of partitions.
    States {
        open: usize,
        read: States,
    },
    Ready(Box<Controller>),
}

/// The controller.
#[derive(Clone, Debug)]
pub(super) struct Office {
    epoch: i32,
    /// The version of the node with that epoch: whoever changes it is the next controller.
    epoch_version: i32,
    pub(super) mirror: Mirror,
    stage: Stage,
    /// The brokers that it knew when it had to read all anew. One that has gone and come meanwhile may have lost the end of its log: it has to be seen going.
    known: Vec<MetadataRecord>,
    /// Neither mirror nor image has changed since they last asked for nothing.
    is_content: bool,
    wishes: VecDeque<(Asker, Wish)>,
    step: Option<Step>,
    pub(super) orders: Channels<()>,
    /// What it tells its own broker.
    own_orders: Vec<zk::Request>,
    /// Topics that brokers were told are gone, and that ZooKeeper still has.
    doomed: BTreeSet<Uuid>,
    /// When leaders are given back to preferred replicas, and how often.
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

    /// What it has decided so far, once it has read what there is, and its epoch.
    pub(super) fn decided(&self) -> Option<(i32, &Arc<MetadataImage>)> {
        match &self.stage {
            Stage::Ready(controller) => Some((self.epoch, controller.image())),
            Stage::Nodes | Stage::States { .. } => None,
        }
    }

    /// Whether clients have heard that a topic is gone that some brokers still have.
    pub(super) fn is_doomed(&self, topic_id: &Uuid) -> bool {
        self.doomed.contains(topic_id)
    }

    pub(super) fn next_wakeup(&self) -> Option<Time> {
        // As long as ZooKeeper owes an answer nothing can be decided, and the answer wakes it.
        let balance = self.balance.filter(|_| self.is_free() && matches!(self.stage, Stage::Ready(_)));
        self.orders.next_wakeup().into_iter().chain(balance.map(|(at, _)| at)).min()
    }

    /// Whether no question to ZooKeeper and no write is open.
    fn is_free(&self) -> bool {
        self.step.is_none() && self.mirror.is_settled()
    }

    /// A watch tells; what to ask now.
    pub(super) fn watched(&mut self, event: &WatchedEvent) -> Vec<Request> {
        self.is_content = false;
        self.mirror.watched(event)
    }

    /// Settings that elections depend on.
    pub(super) fn learn(&mut self, now: Time, records: &[MetadataRecord]) {
        self.is_content = false;
        if let Stage::Ready(controller) = &mut self.stage {
            for record in records.iter().filter(|record| matches!(record, MetadataRecord::Config(_))) {
                controller.replay(now, self.offset, record);
            }
        }
    }

    /// The cluster as ZooKeeper has it, with the settings that this broker knows.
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

    /// What is written, as long as this is the controller.
    fn request(&self, write: Write) -> Request {
        let epoch = Request::Check { path: CONTROLLER_EPOCH.to_owned(), version: self.epoch_version };
        Request::Multi(vec![epoch, written(write)])
    }
}

/// Why a write was not done; the first part of each asks for the epoch.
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
    /// Whether this broker is the controller, and ready to decide.
    pub(super) fn is_controller(&self) -> bool {
        let office = self.observer.zookeeper().and_then(|beside| beside.office.as_ref());
        office.is_some_and(|office| matches!(office.stage, Stage::Ready(_)))
    }

    /// Asks the controller in this broker; false if there is none.
    pub(super) fn wish(&mut self, asker: Asker, wish: Wish) -> bool {
        let office = self.beside().and_then(|beside| beside.office.as_mut());
        office.map(|office| office.wishes.push_back((asker, wish))).is_some()
    }

    /// This broker is controller no more.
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

    /// Does what the controller can do now.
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

    /// One thing; false if nothing can be done before an answer comes.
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

    /// Decides what somebody asked for.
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

    /// What was written counts: the image follows, brokers are told, who asked is answered.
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
        // Who comes hears of all there is, so that it can give up what goes.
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
                    // The first part found another epoch: there is another controller.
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

    /// A write failed: how far the step came stands in ZooKeeper.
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

    /// A question that only the controller answers.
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

    /// An answer to whoever asked, in the way in which he asked.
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

    /// Nothing was decided, for this reason.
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
    /// Who reads all anew counts his own questions only: an answer to one from before would make it look as if he had them all.
    fn forget_questions_of_office(&mut self) {
        let is_of_office = |errand: &Errand| matches!(errand, Errand::Mirrored | Errand::State(..) | Errand::Decided);
        self.errands.retain(|_, (errand, _)| !is_of_office(errand));
    }

    /// The controller's own image, if it is here.
    fn decided_image(&self) -> Option<&MetadataImage> {
        match &self.office.as_ref()?.stage {
            Stage::Ready(controller) => Some(controller.image()),
            _ => None,
        }
    }
}

/// Puts requests on their way; who is not there hears nothing.
fn tell(office: &mut Office, config: &BrokerConfig, image: &MetadataImage, orders: ottla_controller::control::Orders) {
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
